import { expect, test } from 'vitest';
import { inspectScript, parseProject } from '#adapters/hosts/compose/inspect-project.js';
import { compose } from '#adapters/hosts/compose/runtime.js';
import { staleServerSettings } from '#adapters/hosts/compose/server-settings.js';
import { createHosts } from '#adapters/hosts/hosts.js';
import { issue } from '../../../helpers/certificates.js';
import { factsFor } from '../../../helpers/node-facts.js';
import { desiredOf } from '../../../model/run.js';

const observe = (connection, host) => compose.observe({ connection, host });

const CONTAINER = {
  id: 'a1',
  name: '/k3s',
  imageName: 'k3s',
  state: 'running',
  restarts: 3,
  command: ['/entry', 'server'],
  environment: {},
};
const EXITED = 'server Error response from daemon: Container a1 is restarting\n';
const PROBED = 'server there db/etcd/member/wal\nserver end\n';

test.each([
  ['once is observed again', [EXITED, PROBED], { kind: 'known', value: 'etcd' }],
  ['every time stays unknown', [], { kind: 'unknown' }],
])('a container that exits during its probe %s', async (_, probes, datastore) => {
  const run = async (script: string) => ({
    kind: 'done',
    stdout: script.includes('docker exec') ? (probes.shift() ?? EXITED) : `container ${JSON.stringify(CONTAINER)}\n`,
  });
  expect(await observe({ run }, desiredOf(['SS']).hosts[0].host)).toMatchObject({ datastore });
});

test.each([
  { restarts: 0, services: { kind: 'unknown', why: expect.stringContaining('the container k3s') } },
  { restarts: 3, services: { value: { server: { state: 'starting' } } } },
])(
  'a running container that cannot be probed is never called idle: $restarts restarts',
  async ({ restarts, services }) => {
    const run = async (script: string) => ({
      kind: 'done',
      stdout: script.includes('docker exec') ? EXITED : `container ${JSON.stringify({ ...CONTAINER, restarts })}\n`,
    });
    expect(await observe({ run }, desiredOf(['SS']).hosts[0].host)).toMatchObject({ services });
  },
);

test('a local host without the project directory is unknown, not unprovisioned', async () => {
  const run = async () => ({ kind: 'done', stdout: 'missing /srv/node\n' });
  const host = { ...desiredOf(['SS']).hosts[0].host, directory: '/srv/node', connection: { type: 'local' } };
  expect(await observe({ run }, host)).toMatchObject({
    services: { why: expect.stringContaining('/srv/node') },
    obstacle: expect.stringContaining('/srv/node'),
  });
});

test.each([
  { inEnv: '', obstacle: expect.stringContaining('K3S_ETCD_PEER_ADDRESS') },
  { inEnv: '192.0.2.9', obstacle: expect.stringContaining('K3S_ETCD_PEER_ADDRESS') },
  { inEnv: '192.0.2.4', obstacle: null },
])('with etcd over the LAN, a new member needs its own peer address: $inEnv', async ({ inEnv, obstacle }) => {
  const config = JSON.stringify({ services: { k3s: { command: 'server' } } });
  const project = `env 1:K3S_ETCD_PEER_ADDRESS=${inEnv}\ncontainer ${JSON.stringify(CONTAINER)}\nconfig\n${config}`;
  const run = async (script: string) => ({
    kind: 'done',
    stdout: script.includes('docker exec') ? 'server obeys\nserver end\n' : project,
  });
  const host = { ...desiredOf(['SS']).hosts[0].host, etcdLan: { isDeclared: true, address: '192.0.2.4' } };
  expect(await observe({ run }, host)).toMatchObject({ obstacle });
});

test.each([
  { stored: 'sha256:old', image: 'sha256:old' },
  { stored: 'sha256:rebuilt', image: 'node' },
])('temporary containers use $image if the engine has $stored', ({ stored, image }) => {
  const stdout = `image ${stored}\ncontainer ${JSON.stringify({ ...CONTAINER, image: 'sha256:old', imageName: 'node' })}`;
  expect(parseProject({ stdout }).containers.server.image).toBe(image);
});

test.each([
  { list: 'a old', stale: ['K3S_TLS_SAN_LIST'] },
  { list: 'a b old', stale: ['K3S_TLS_SAN_LIST'] },
  { list: 'a b virtual', stale: [] },
  { list: 'virtual', stale: [] },
])('with the servers a and b, the SAN list "$list" makes $stale outdated', ({ list, stale }) => {
  const container = JSON.stringify({ ...CONTAINER, environment: { K3S_TLS_SAN_LIST: list } });
  const project = parseProject({ stdout: `servers a old\nenv 1:K3S_TLS_SAN_LIST=${list}\ncontainer ${container}` });
  expect(
    staleServerSettings({ role: 'server', address: 'a', tlsSans: ['a', 'b'], serverAddresses: ['a', 'b'] }, project),
  ).toEqual(stale);
});

test.each(['\r', '\u2028'])('a variable of .env whose value contains %j is read whole', (character) => {
  const { env } = parseProject({ kind: 'done', stdout: `env 1:K3S_TLS_SAN_LIST="a${character}b"` });
  expect(env).toEqual([{ line: 1, name: 'K3S_TLS_SAN_LIST', value: `a${character}b` }]);
});

test("the observation has the certificates that the container's probe found", async () => {
  const { cert } = await issue({ until: '2031-01-01' });
  const paths = ['server/tls/client-admin.crt', 'server/tls/server-ca.crt', 'agent/server-ca.crt'];
  const facts = await factsFor(Object.fromEntries(paths.map((path) => [path, cert])));
  const probe = `runs k3s\n${facts}uptime 600.00 1.00\nstarted 10000\nend`.replace(/^|\n/g, '$&server ');
  const run = async (script: string) => ({
    kind: 'done',
    stdout: script.includes('docker exec') ? probe : `container ${JSON.stringify(CONTAINER)}\n`,
  });
  expect(await observe({ run }, desiredOf(['SS']).hosts[0].host)).toMatchObject({
    firstExpiry: { expiresAt: Date.parse('2031-01-01') },
    trustedBundle: { keys: [expect.any(String)] },
    serverBundle: { keys: [expect.any(String)] },
  });
});

const TIMED_OUT = { kind: 'timed-out', seconds: 60 };
const LOST = { kind: 'unreachable', message: 'The connection was lost.' };
const DONE = { kind: 'done', stdout: '' };

test.each([
  { name: 'inspection fails', results: [{ kind: 'exited', code: 1, stdout: '', stderr: '' }], answersSsh: true },
  { name: 'inspection times out', results: [TIMED_OUT, DONE], answersSsh: true },
  { name: 'probe times out', results: [DONE, TIMED_OUT, DONE], answersSsh: true },
  { name: 'login shell hangs', results: [TIMED_OUT, TIMED_OUT], answersSsh: true },
  { name: 'connection drops', results: [LOST], answersSsh: undefined },
  { name: 'inspection times out because it sleeps', results: [TIMED_OUT, LOST], answersSsh: undefined },
  { name: 'probe times out because it sleeps', results: [DONE, TIMED_OUT, LOST], answersSsh: undefined },
])('a host whose $name has answersSsh $answersSsh', async ({ results, answersSsh }) => {
  const observed = await observe({ run: async () => results.shift() }, desiredOf(['SS']).hosts[0].host);
  expect({ kind: observed.kind, answersSsh: observed.answersSsh }).toEqual({ kind: 'unreachable', answersSsh });
});

/** The services and profiles of the collection's docker-compose.yml. */
const COLLECTION = {
  k3s: { entrypoint: ['/bin/sh', '/usr/local/bin/github-runner-node', 'server'], profiles: ['server'] },
  'k3s-agent': { entrypoint: ['/bin/sh', '/usr/local/bin/github-runner-node', 'agent'], profiles: ['agent'] },
  'docker-prune': { image: 'docker:cli', profiles: ['server', 'agent'] },
  regrade: { build: { context: './regrade' }, profiles: ['regrade'] },
};

async function missingOn({ created = ['k3s'], lines = '', services = {}, labels = {} }) {
  const { host } = desiredOf(['SS']).hosts[0];
  const containers = created.map((service) => {
    const own = { 'com.docker.compose.project': 'fleet', 'com.docker.compose.service': service };
    const container = { ...CONTAINER, state: 'exited', labels: { ...own, ...labels[service] } };
    return `container ${JSON.stringify(service === 'k3s' ? container : { ...container, command: ['sleep'] })}\n`;
  });
  const stdout = `${lines}\n${containers.join('')}config\n${JSON.stringify({ services: { ...COLLECTION, ...services } })}`;
  const project = { directory: '~/node', composeProject: 'fleet', composeFiles: [] };
  return (await observe({ run: async () => ({ kind: 'done', stdout }) }, { ...host, ...project })).missingServices;
}

test('a missing service comes with a command that names only that service', async () => {
  expect(await missingOn({})).toEqual({
    names: ['docker-prune'],
    command: 'cd ~/node && docker compose -p fleet --profile server up --detach --no-deps docker-prune',
  });
});

const healthy = ['k3s', 'docker-prune'];
const metrics = { metrics: { profiles: ['agent'] } };

test.each([
  { name: 'a healthy host', created: healthy },
  { name: 'a service without a profile', created: healthy, services: { proxy: {} }, names: ['proxy'] },
  { name: "the other role's service", created: healthy, services: metrics },
  { name: 'the role in the role file', created: healthy, services: metrics, lines: 'role agent', names: ['metrics'] },
  { name: 'COMPOSE_PROFILES', created: healthy, lines: 'env 1:COMPOSE_PROFILES=server, regrade', names: ['regrade'] },
  { name: 'every profile', lines: 'env 1:COMPOSE_PROFILES=*', names: ['docker-prune', 'regrade'] },
  { name: 'profiles from a variable', lines: 'env 1:COMPOSE_PROFILES=server,$MORE' },
  { name: 'no replicas', created: healthy, services: { a: { scale: 0 }, b: { deploy: { replicas: '$COUNT' } } } },
  {
    name: 'a container of "compose run"',
    created: healthy,
    labels: { 'docker-prune': { 'com.docker.compose.oneoff': 'True' } },
    names: ['docker-prune'],
  },
  { name: 'a node in another project', labels: { k3s: { 'com.docker.compose.project': 'other' } } },
  { name: 'a fenced host', lines: 'role ' },
  { name: 'a project that was taken down', created: [], lines: 'volume data fleet_data', names: ['docker-prune'] },
  { name: 'an engine that has nothing of the project', created: [] },
])('the missing services with $name are $names', async ({ names, ...project }) => {
  expect((await missingOn(project))?.names).toEqual(names);
});

test('the commands that recreate a container name its service, which activates its profile', async () => {
  const stdout = `config\n${JSON.stringify({ services: COLLECTION })}`;
  const project = { directory: '~/node', composeProject: 'fleet', composeFiles: ['extra.yml'] };
  const host = { ...desiredOf(['AA']).hosts[0].host, ...project };
  const up = 'cd ~/node && docker compose -p fleet -f docker-compose.yml -f extra.yml up --detach';
  expect((await observe({ run: async () => ({ kind: 'done', stdout }) }, host)).recreateCommands).toEqual({
    server: `${up} k3s`,
    agent: `${up} k3s-agent`,
  });
});

test.each([
  { list: 'a b', stale: ['K3S_TLS_SAN_LIST'] },
  { list: 'a', stale: [] },
  { list: 'a b virtual', stale: [] },
])('before adoption, a server that declares only its own name finds $stale outdated in "$list"', ({ list, stale }) => {
  const container = JSON.stringify({ ...CONTAINER, environment: { K3S_TLS_SAN_LIST: list } });
  const project = parseProject({ stdout: `env 1:K3S_TLS_SAN_LIST=${list}\ncontainer ${container}` });
  const host = { role: 'server', address: 'a', tlsSans: ['a'], serverAddresses: ['a', 'b'] };
  expect(staleServerSettings(host, project)).toEqual(stale);
});

test.each([
  ['a status uses its observation', true, 1],
  ['an apply inspects the project again', false, 6],
])('for the checks of a Compose host, %s', async (_, isStatus, inspections) => {
  const host = { ...desiredOf(['SS']).hosts[0].host, runtime: 'compose' } as const;
  let count = 0;
  const run = async (script: string) => {
    if (script !== inspectScript(host)) return { kind: 'done', stdout: PROBED };
    count += 1;
    return { kind: 'done', stdout: `container ${JSON.stringify(CONTAINER)}\n` };
  };
  const hosts = createHosts({ connect: () => ({ run }) }, { isStatus });
  const step = { action: 'prepare-service', role: 'agent' } as const;
  await hosts.observe(host);
  await hosts.listKeys(host);
  await hosts.listLeftoverVolumes(host, 'server');
  await hosts.checkConfig(host, step, null);
  await hosts.inspectStart(host, { step }, null);
  await hosts.inspectStorage(host, { role: 'agent', paths: [], isRestart: false });
  expect(count).toBe(inspections);
  await hosts.observe(host);
  expect(count).toBe(inspections + 1);
});

test("the clock of a Compose host is its container's", async () => {
  const host = { ...desiredOf(['SS']).hosts[0].host, runtime: 'compose' } as const;
  const run = async (script: string) => ({
    kind: 'done',
    stdout:
      script === inspectScript(host)
        ? `container ${JSON.stringify(CONTAINER)}\n`
        : `server time ${Math.floor(Date.now() / 1000) - 1080}\n${PROBED}`,
  });
  const { clockOffset } = await createHosts({ connect: () => ({ run }) }).observe(host);
  expect(clockOffset.min).toBeLessThanOrEqual(-1_080_000);
  expect(clockOffset.max).toBeGreaterThanOrEqual(-1_080_000);
});
