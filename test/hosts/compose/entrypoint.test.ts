import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parseCriticalFlags } from '../../../src/fleet/critical-flags.js';
import { compose } from '../../../src/hosts/compose/runtime.js';
import { fleetOf } from '../../helpers/inventory.js';
import { temporaryFolder } from '../../helpers/temporary.js';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const OURS = read('src/node/node-entrypoint.sh');
const COLLECTION = read('test/test-fleet/tools/collection/node-entrypoint.sh');
const INSTALLED = '/etc/github-runner/node-entrypoint.sh';

/** Answers each command with the file that has its name. */
const DOCKER = 'docker() { [ "$1$2" = inspect--format ] || cat "$1.answer"; }';

/** A Compose host that runs an agent through `script` at the path `running`. Its scripts run in a real shell. */
async function composeHost({ script, running = '/entry', defined = running, server = {}, env = '' }) {
  const dir = await temporaryFolder('compose-entrypoint');
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const volumes = [{ target: '/etc/github-runner' }];
  const container = {
    id: 'a1',
    name: '/k3s',
    state: 'running',
    restarts: 0,
    command: [running, 'agent'],
    environment: {},
  };
  const services = {
    k3s: { entrypoint: [defined, 'server'], volumes, ...server },
    'k3s-agent': { entrypoint: [defined, 'agent'], volumes },
  };
  const files = {
    '.env': env,
    'ps.answer': 'a1\n',
    'inspect.answer': `container ${JSON.stringify(container)}\n`,
    'image.answer': '',
    'volume.answer': '',
    'compose.answer': JSON.stringify({ services }),
    'exec.answer': 'runs k3s\nend\n',
    'cp.answer': script,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
  const [host] = fleetOf('commit', { hosts: { n1: { dir } } }).clusters[0].hosts;
  const scripts: string[] = [];
  const run = async (text: string) => {
    scripts.push(text);
    return { kind: 'done', stdout: spawnSync('sh', ['-c', `${DOCKER}\n${text}`], { encoding: 'utf8' }).stdout };
  };
  return { host, connection: { run }, scripts };
}

describe('the critical flags of a server that has no container yet', () => {
  const script = (lines: string) => `# fleet-role-guards\n${lines}\n`;

  test.each([
    ["the collection's entrypoint", { script: COLLECTION }, '--disable-network-policy'],
    ['our entrypoint', { script: OURS, server: { command: '--disable servicelb' } }, '--disable=servicelb'],
    ['our entrypoint from the next start', { script: COLLECTION, defined: INSTALLED }, ''],
    [
      'a script with quotes and comments',
      {
        script: script(
          `# --embedded-registry\nset -- '--disable' "a,servicelb" \\\n\t--secrets-encryption "$@"; x # --supervisor-metrics`,
        ),
      },
      '--disable=servicelb --secrets-encryption',
    ],
    ['a script with a variable', { script: script('k3s --cluster-cidr="$CIDR"') }, '--cluster-cidr=$UNKNOWN'],
    ['a variable among the arguments', { script: OURS, server: { command: '$EXTRA' } }, null],
    ['a configuration file', { script: OURS, server: { volumes: [{ target: '/etc/rancher/k3s/config.yaml' }] } }, null],
    ['another entrypoint than the agent has', { script: COLLECTION, defined: '/other' }, null],
  ])('with %s', async (_, setup, args) => {
    const { host, connection } = await composeHost(setup);
    const { server } = (await compose.observe(connection, host)).services.value;
    expect(server.criticalFlags).toEqual(args === null ? undefined : parseCriticalFlags(args.split(' ')));
  });
});
