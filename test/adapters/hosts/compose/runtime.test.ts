import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { inspectProject } from '#adapters/hosts/compose/inspect-project.js';
import { checkPublishedPorts } from '#adapters/hosts/compose/published-ports.js';
import { compose } from '#adapters/hosts/compose/runtime.js';
import { missingPeerAddress } from '#adapters/hosts/compose/server-settings.js';
import { known } from '#core/state/observed/known.js';
import { sketchFleet } from '../../../helpers/inventory.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

const SERVICES = known({ server: { name: 'k3s', guarded: true, state: 'running' }, agent: { state: 'stopped' } });

/** Skips delays, except in the watchdog of `ask_docker`, which would otherwise race the request and report a hang. */
const SLEEP = 'request=; sleep() { [ -z "$request" ] || exec sleep "$@"; }';
/** A failed backup restarts the server through `setsid`, which would reach the real `docker`. */
const SETSID = 'setsid() { :; }';

/** The first of three servers. Its scripts run in a real shell, in which `docker` is the given function body. */
async function server(docker: string, variables = {}) {
  const dir = await temporaryFolder('compose-runtime');
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [host] = sketchFleet('commit', { hosts: { n1: { dir, ...variables }, n2: {}, n3: {} } }).clusters[0].hosts;
  mkdirSync(join(dir, 'fleet-role.d'));
  writeFileSync(join(dir, 'fleet-role.d/role'), 'server\n');
  const run = async (script: string) => {
    const { status, stdout, stderr } = spawnSync(
      'sh',
      ['-c', `${SLEEP}\n${SETSID}\ndocker() { ${docker}; }\n${script}`],
      {
        encoding: 'utf8',
      },
    );
    return { kind: status === 0 ? 'done' : 'exited', code: status, stdout, stderr };
  };
  return {
    host,
    run,
    env: join(dir, '.env'),
    servers: `${host.tlsSans.join(' ')}\n`,
    read: (name: string) => readFileSync(join(dir, 'fleet-role.d', name), 'utf8'),
    execute: (step) =>
      compose.executeStep(
        { connection: { run }, host },
        { ...step, host: 'n1' },
        { services: SERVICES, datastore: known('none') },
        null,
      ),
  };
}

test.each([
  { container: 'reads the new file', docker: 'cat fleet-role.d/role', result: { ok: true } },
  {
    container: 'still reads the old role',
    docker: 'echo server',
    result: { ok: false, reason: expect.stringContaining('does not see the change') },
  },
  {
    container: 'cannot be asked',
    docker: 'return 1',
    result: { ok: false, reason: expect.stringContaining('does not see the change') },
  },
])('a fence counts only if the container sees it: the container $container', async ({ docker, result }) => {
  const mounts = `[{"Source":"'$PWD'/fleet-role.d","Destination":"/etc/github-runner"}]`;
  const { execute } = await server(`case "$*" in
    'inspect --type container '*) echo 'container {"id":"a1","name":"/k3s","image":"k3s","imageName":"k3s","state":"running","command":["agent"],"environment":{},"mounts":${mounts}}' ;;
    *State.Status*) echo running ;;
    'exec k3s '*) ${docker} ;;
  esac`);
  expect(await execute({ action: 'write-role', role: 'nobody' })).toEqual(result);
});

test('adoption records the servers although the role file is right already', async () => {
  const { execute, read, servers } = await server('return 1');
  expect(await execute({ action: 'write-identity', identity: 'uid' })).toEqual({ ok: true });
  expect(read('servers')).toBe(servers);
});

test('the restart of a server records the servers of its new SAN list', async () => {
  const { execute, read, servers } = await server(`case "$*" in
    *'config --no-interpolate'*) echo '{"services":{"k3s":{"command":"server"}}}' ;;
    'restart '*) echo "$4" ;;
  esac`);
  await execute({ action: 'restart-service', role: 'server' });
  expect(read('servers')).toBe(servers);
});

test('the stop before a migration to etcd backs up the stopped datastore', async () => {
  const { execute, read } = await server(`case "$*" in
    'run --rm --volumes-from a1 '*)
      until [ "$1" = check ] || [ "$1" = copy ] || [ "$1" = publish ]; do shift; done
      echo "$1" >>fleet-role.d/calls
      [ "$1" != publish ] || echo 'backup /copy' ;;
    *'config --no-interpolate'*) echo '{"services":{"k3s":{"command":"server"}}}' ;;
    'ps '*) echo a1 ;;
    'inspect --type container '*) echo 'container {"id":"a1","name":"/k3s","image":"k3s","imageName":"k3s","state":"running","command":["server"],"environment":{}}' ;;
    'stop '*) echo stop >>fleet-role.d/calls ;;
    *State.Running*) echo false ;;
  esac`);
  const result = await execute({ action: 'stop-service', role: 'server', backsUp: true });
  expect(result).toEqual({ ok: true, backup: '/copy' });
  expect(read('calls')).toBe('check\nstop\ncopy\npublish\n');
});

test.each([
  ['/etc/github-runner', ''],
  ['/elsewhere', 'https://n2:6443'],
])('the first server that mounts its role directory at %s joins with %j in .env', async (target, inEnv) => {
  const volumes = [{ type: 'bind', source: './fleet-role.d', target }];
  const { execute, env, read } = await server(`case "$*" in
    *'cat /etc/github-runner/join-url') cat fleet-role.d/join-url ;;
    *'config --no-interpolate'*) echo '${JSON.stringify({ services: { k3s: { command: 'server', volumes } } })}' ;;
    'inspect --type container '*) echo 'container {"id":"a1","name":"/k3s","imageName":"k3s","state":"exited","command":["server"],"environment":{}}' ;;
  esac`);
  writeFileSync(env, 'K3S_JOIN_SERVER_URL=\n');
  const step = { action: 'prepare-service', role: 'server', joinUrl: 'https://n2:6443', tlsSans: [] };
  expect(await execute(step)).toEqual({ ok: true });
  expect([read('join-url'), readFileSync(env, 'utf8')]).toEqual([
    'https://n2:6443\n',
    `K3S_JOIN_SERVER_URL=${inEnv}\n`,
  ]);
});

describe('with etcd over the LAN', () => {
  const DOCKER = `case "$*" in
    *'cat /etc/github-runner/join-url') cat fleet-role.d/join-url ;;
    *'config --no-interpolate'*) echo '{"services":{"k3s":{"command":"server"},"k3s-agent":{"command":"agent"}}}' ;;
    'inspect --type container '*) echo 'container {"id":"a1","name":"/k3s","imageName":"k3s","state":"exited","command":["server"],"environment":{}}' ;;
  esac`;
  const ENV = 'K3S_ETCD_LAN_ADDRESS=192.0.2.1\nK3S_ETCD_PEER_ADDRESS=192.0.2.1\n';
  const LAN = { etcd_peers_over_lan: true };
  const DECLARED = { ...LAN, etcd_lan_address: '192.0.2.1' };

  async function prepare(role: string, variables: object, text: string) {
    const { execute, env, host, run } = await server(DOCKER, variables);
    writeFileSync(env, text);
    const obstacle = missingPeerAddress({ ...host, role }, await inspectProject({ connection: { run }, host }));
    const result = await execute({ action: 'prepare-service', role, joinUrl: 'https://n2:6443', tlsSans: [] });
    expect(result).toEqual({ ok: true });
    return { obstacle, text: readFileSync(env, 'utf8') };
  }

  test.each([LAN, DECLARED, { voter_eligible: true }])(
    'a demotion to %j leaves no peer address, and its revert restores it',
    async (variables) => {
      const { text } = await prepare('agent', variables, ENV);
      // The collection's tasks/etcd_lan.yml searches for this, and its Compose file requires the other variable.
      expect(text).not.toMatch(/^K3S_ETCD_PEER_ADDRESS=./m);
      expect(text).toContain('K3S_ETCD_LAN_ADDRESS=192.0.2.1');
      expect(await prepare('server', DECLARED, text)).toEqual({ obstacle: null, text: ENV });
    },
  );

  test("a standby keeps its peer address, with which the collection's controller promotes it", async () => {
    expect((await prepare('agent', { ...DECLARED, voter_eligible: true }, ENV)).text).toBe(ENV);
  });

  test.each([
    { playbook: 'wrote another address', text: 'K3S_ETCD_LAN_ADDRESS=192.0.2.9\nK3S_ETCD_PEER_ADDRESS=\n' },
    { playbook: 'has not moved etcd to the LAN', text: 'K3S_ETCD_LAN_ADDRESS=192.0.2.1\n' },
  ])('a promotion is refused if the playbook $playbook', async ({ text }) => {
    expect(await prepare('server', DECLARED, text)).toEqual({
      obstacle: expect.stringContaining('Run the playbook'),
      text,
    });
  });
});

test('a server whose only TLS SAN is its own name still probes the other servers before a bootstrap', async () => {
  const { execute, read } = await server('return 1', { tls_sans: ['n1'] });
  await execute({ action: 'write-identity', identity: 'id' });
  expect(read('servers')).toBe('n1 n2 n3\n');
});

test.each(['unknown flag: --project-name', "docker: 'compose' is not a docker command."])(
  'the error "%s" is reported as a missing plugin',
  async (error) => {
    const { host, run } = await server(`[ "$1" != compose ] || { echo "${error}" >&2; return 125; }`);
    expect((await inspectProject({ host, connection: { run } })).composeError).toContain('no Compose plugin');
  },
);

test.each([
  ['k3d 80/tcp, 0.0.0.0:6443->443/tcp, :::6443->443/tcp', '', 'the container k3d'],
  ['range 127.0.0.1:6440-6450->6440-6450/tcp', '', 'the container range'],
  ['', 'tcp46 0 0 *.6443 *.* LISTEN', 'another program'],
  ['other 0.0.0.0:16443->6443/tcp, 0.0.0.0:6443->6443/udp, 6443/tcp', 'tcp4 0 0 127.0.0.1.6444 *.* LISTEN', null],
  ['own 0.0.0.0:6443->6443/tcp', 'tcp46 0 0 *.6443 *.* LISTEN', null],
])('with the container "%s" and the socket "%s", the API port is taken by %s', async (containers, sockets, holder) => {
  const config = JSON.stringify({ services: { k3s: { ports: [{ target: 6443, published: '6443' }] } } }, null, 2);
  const { host, run } = await server(`if [ "$1" = ps ]; then echo '${containers}'; else echo '${config}'; fi`);
  const connection = { run: (script) => run(`ss() { return 127; }; netstat() { echo '${sockets}'; }\n${script}`) };
  const project = {
    definitions: { server: { service: 'k3s', publishesPorts: true } },
    containers: { server: { name: 'own' }, agent: null },
  };
  const problems = await checkPublishedPorts({ host, connection }, project, 'server');
  expect(problems.map(({ evidence }) => /but (.*) has/.exec(evidence)[1])).toEqual(holder ? [holder] : []);
});
