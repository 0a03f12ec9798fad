import { mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { compose as runtime } from '#adapters/hosts/compose/runtime.js';
import { type Connection, createConnector } from '#adapters/hosts/ssh/connection.js';
import type { Host, Role } from '#core/fleet/fleet.js';
import type { HostAction } from '#core/operations/step.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { command } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { sketchFleet } from '../helpers/inventory.js';
import { RecordingLogger } from '../helpers/recording-logger.js';
import { standInImage } from '../helpers/stand-in.js';
import { temporaryFolder } from '../helpers/temporary.js';

// The Compose runtime on this machine's Docker, without a cluster. A process that is named k3s stands for the node.

const DATA = '/var/lib/rancher/k3s';
const ENTRYPOINT = `# fleet-role-guards
[ "$(cat /etc/github-runner/role)" = "$1" ] || exec sleep 600
cp /bin/sleep /tmp/k3s && exec /tmp/k3s 600
`;
const FENCE = { action: 'write-role', role: 'nobody' } as const;
const stop = (role: Role) => ({ action: 'stop-service', role }) as const;
const carry = (role: Role) => ({ action: 'carry-volumes', role }) as const;
const allow = (role: Role) => ({ action: 'write-role', role }) as const;
const write = (path: string, text: string) => `mkdir -p storage/${path} && echo ${text} >storage/${path}/f`;

/** A running agent with a volume. The server has neither a container nor a Docker volume. */
async function agent({ serverData = 'server', serverVolume = {} } = {}) {
  const dir = await temporaryFolder('volumes');
  const project = basename(dir).toLowerCase();
  const compose = (...args: string[]) => docker(['compose', '-p', project, ...args], { cwd: dir });
  const image = await standInImage();
  const service = (role: Role, data: string) => ({
    image,
    container_name: `${project}-${role}`,
    network_mode: 'none',
    stop_signal: 'SIGKILL',
    entrypoint: ['/bin/sh', '/start.sh', role],
    volumes: ['./start.sh:/start.sh:ro', './fleet-role.d:/etc/github-runner:ro', `${data}:${DATA}`, './both:/both'],
  });
  const services = { 'k3s-server': service('server', serverData), 'k3s-agent': service('agent', 'agent') };
  const setFile = (name: string, text: string) => writeFile(join(dir, 'fleet-role.d', name), text);
  await mkdir(join(dir, 'fleet-role.d'));
  await setFile('role', 'agent');
  await writeFile(join(dir, 'start.sh'), ENTRYPOINT);
  await writeFile(
    join(dir, 'docker-compose.yml'),
    stringify({ services, volumes: { agent: {}, server: serverVolume } }),
  );
  const ssh = { privateKeys: [], knownHosts: null, sshUser: null, useInventoryKeyFiles: false };
  const connector = createConnector({ temp: dir, logger: new RecordingLogger(), ...ssh });
  onTestFinished(async () => {
    await compose('down', '--volumes');
    await connector.close();
    await rm(dir, { recursive: true });
  });
  const names = { container_name: `${project}-server`, agent_container_name: `${project}-agent` };
  const variables = { ansible_connection: 'local', dir, compose_project: project, ...names };
  const host = sketchFleet('head', { hosts: { n1: variables } }).clusters[0]?.hosts[0] as Host;
  const connection = connector.connect('n1', host.connection);
  const attempt = async (action: HostAction, through: Connection = connection) =>
    runtime.executeStep(
      { connection: through, host },
      { host: 'n1', why: '', ...action },
      await runtime.observe({ connection, host }),
      null,
    );
  const start = (role: Role) => compose('up', '--detach', `k3s-${role}`);
  const inside = (role: Role, script: string) => docker(['exec', '-w', DATA, `${project}-${role}`, 'sh', '-c', script]);
  await start('agent');
  await inside('agent', write('db', 'first'));
  return {
    peer: { host, connection },
    compose,
    setFile,
    attempt,
    start,
    inside,
    files: (role: Role) => inside(role, 'grep -rs . storage* | sort'),
    async execute(...actions: HostAction[]) {
      for (const action of actions) expect(await attempt(action), action.action).toMatchObject({ ok: true });
    },
    /** A connection that passes the script with this operation of storage.sh through `edit`. */
    editing: (operation: string, edit: (script: string) => string): Connection => ({
      ...connection,
      run: (script, ...rest) => connection.run(script.includes(`'${operation}'`) ? edit(script) : script, ...rest),
    }),
  };
}

test('a rollback gets the newest data, and a repeated step copies nothing over it', async () => {
  const node = await agent({ serverData: './server data' });
  await node.inside('agent', 'ln -s /opt storage/link');
  const paths = [`${DATA}/storage/db`, `${DATA}/storage/link/db`, '/both/db', '/bin'];
  const inspect = (request) => runtime.inspectStorage(node.peer, { paths, ...request });
  expect((await inspect({ role: 'agent', isRestart: true, paths: [...paths, `${DATA}/other`] })).value).toMatchObject({
    copy: null,
    lostPaths: [{ path: paths[1] }, { path: '/bin' }],
    lostImages: [],
  });
  expect((await inspect({ role: 'server', isBrief: true })).value.copy.bytes).toBeGreaterThan(0);
  // containerd lists a pulled image by digest as well.
  await node.inside(
    'agent',
    `echo 'printf "%s\\n" a/own:1 a/pulled:1 a/pulled@sha256:1 sha256:2' >/bin/ctr; chmod +x /bin/ctr`,
  );
  expect((await inspect({ role: 'server' })).value.lostImages).toEqual(['a/own:1']);
  await node.inside('agent', 'mkdir -p agent/images && touch agent/images/app.tar');
  const { value } = await inspect({ role: 'server' });
  expect(value).toMatchObject({
    lostPaths: [
      { path: paths[1], isEmpty: true },
      { path: '/bin', isEmpty: false },
    ],
    lostImages: ['agent/images/app.tar'],
  });
  await node.execute(FENCE, stop('agent'));
  expect(await node.attempt(carry('server'))).toEqual({ ok: true });
  await node.execute(allow('server'));
  await node.start('server');
  await node.inside('server', 'echo second >>storage/db/f');
  expect(await node.attempt(carry('server'))).toEqual({ ok: true, wasIdle: true });
  await node.execute(FENCE, stop('server'), carry('server'), allow('agent'));
  await node.start('agent');
  const served = 'storage/db/f:first\nstorage/db/f:second\n';
  expect(await node.files('agent')).toBe(`storage.retired/db/f:first\n${served}`);
  expect((await runtime.listLeftoverVolumes(node.peer, 'agent')).value).toEqual([]);
  await command('sh', ['-c', value.copy.reclaimCommand]);
  expect(await node.files('agent')).toBe(served);
});

test.each([
  { when: 'before the copy counts', operation: 'stage', edit: (script) => `${script}exit 1` },
  { when: 'before the renames', operation: 'publish', edit: (script) => script.replace(/^run_job /m, 'exit 1; ') },
])('a change that ends $when can be reverted', async ({ operation, edit }) => {
  const node = await agent();
  await node.execute(FENCE, stop('agent'));
  expect(await node.attempt(carry('server'), node.editing(operation, edit))).toMatchObject({ ok: false });
  // As a reboot or a playbook would.
  await node.start('server');
  expect(await node.files('server')).toBe('storage.partial/db/f:first\n');
  await node.execute(allow('agent'));
  await node.start('agent');
  expect(await node.files('agent')).toContain('storage/db/f:first');
  expect(await node.files('server')).not.toMatch(/storage\/|partial/);
});

test('nothing is copied while k3s runs, or without the space for it', async () => {
  const node = await agent({ serverVolume: { driver_opts: { type: 'tmpfs', device: 'tmpfs', o: 'size=1m' } } });
  await node.inside('agent', 'head -c 2M /dev/urandom >storage/db/large');
  await node.execute(FENCE);
  expect((await node.attempt(carry('server'))).reason).toContain('despite the fence');
  await node.execute(stop('agent'));
  expect((await node.attempt(allow('server'))).reason).toContain('they need 3 MiB, and 1 MiB are free');
  await node.execute(allow('agent'));
  await node.start('agent');
  expect(await node.inside('agent', 'cat storage/db/f')).toBe('first\n');
});

test('what an earlier release left is never guessed at, and the advised commands restore it', async () => {
  const node = await agent();
  await node.inside('agent', `${write(`"-it's a"`, 'only')} && chown 999 storage/-*`);
  await node.compose('stop');
  await node.setFile('role', '');
  await node.start('server');
  await node.inside('server', write('db', 'second'));
  expect((await node.attempt(carry('server'))).reason).toContain('nothing shows which are newer');
  await node.setFile('volumes', 'server\n');
  await node.execute(carry('server'), allow('server'));
  await node.compose('rm', '--force', '--volumes', 'k3s-agent');

  const { value } = await runtime.listLeftoverVolumes(node.peer, 'server');
  expect(value).toMatchObject([
    { names: ["-it's a"], isDuplicate: false, source: expect.stringMatching(/_agent$/) },
    { names: ['db'], isDuplicate: true },
  ]);
  const items = [{ code: null, text: 'Run:', commands: value.map((each) => ({ host: 'n1', command: each.command })) }];
  const printed = toTerminal([{ kind: 'list', title: 'Warnings', items }], { columns: 80, colours: false });
  await command('sh', ['-ec', printed.slice(printed.indexOf('# on n1'))]);
  expect(await node.files('server')).toBe("storage/-it's a/f:only\nstorage/db/f:second\n");
  expect(await node.inside('server', 'stat -c %u storage/-*')).toBe('999\n');
  expect((await runtime.listLeftoverVolumes(node.peer, 'server')).value).toEqual([]);
});
