import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parseCriticalFlags } from '../../../src/fleet/critical-flags.js';
import { composeWithEntrypoint } from '../../../src/hosts/compose/entrypoint.js';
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
    mounts: [{ Source: dir, Destination: '/etc/github-runner' }],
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
  const run = async (text: string) => {
    return { kind: 'done', stdout: spawnSync('sh', ['-c', `${DOCKER}\n${text}`], { encoding: 'utf8' }).stdout };
  };
  return { host, connection: { run }, dir };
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

describe('an entrypoint without guards', () => {
  const script = 'exec k3s "$1" --disable-network-policy\n';
  const env = 'K3S_CONTAINER_NAME=k3s\n';
  const INSTALL = { action: 'install-guards', host: 'n1', why: '' } as const;

  test.each([
    ['by default', compose, '/entry'],
    ['with install-guards: always', composeWithEntrypoint, '/entry'],
    ['while a replacement is pending', composeWithEntrypoint, INSTALLED],
  ])("in the collection's project asks only for an update %s", async (_, runtime, defined) => {
    const { host, connection, dir } = await composeHost({ script, env, defined });
    const observed = await runtime.observe(connection, host);
    expect(observed.obstacle).toMatch(/ignores the role file\. Update the collection .* and run its playbook\.$/);
    await runtime.executeStep(connection, host, INSTALL, { ...observed, obstacle: null }, null);
    expect(existsSync(join(dir, 'fleet-role.d/node-entrypoint.sh'))).toBe(false);
  });

  test('in another project is replaced with install-guards: always', async () => {
    const { host, connection, dir } = await composeHost({ script });
    const observed = await composeWithEntrypoint.observe(connection, host);
    expect(observed).toMatchObject({ obstacle: null, hasGuards: false });
    await composeWithEntrypoint.executeStep(connection, host, INSTALL, observed, null);
    expect(readFileSync(join(dir, 'fleet-role.d/node-entrypoint.sh'), 'utf8')).toBe(OURS);
  });

  test("that an earlier release has replaced in the collection's project stays replaced", async () => {
    const { host, connection } = await composeHost({ script: OURS, env, running: INSTALLED });
    for (const runtime of [compose, composeWithEntrypoint])
      expect(await runtime.observe(connection, host)).toMatchObject({ obstacle: null, hasGuards: true });
  });
});
