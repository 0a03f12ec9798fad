import { expect, it, onTestFinished, vi } from 'vitest';
import { standInNodeImage } from '../test-fleet/engine.js';
import { createFleet, type Fleet, type FleetOptions, isNative, TOOL_NAMES } from '../test-fleet/fleet.js';
import { k3sSource } from '../test-fleet/programs.js';
import { file } from '../test-fleet/tools/tool.js';

// Tests of the test fleet itself: its machines must behave like hosts, and the stand-in like k3s.

const SERVERS = ['mini-1', 'mini-2', 'mini-3'];
const DATABASE = '/var/lib/rancher/k3s/server/db';

async function startFleet(options: FleetOptions): Promise<Fleet> {
  const fleet = await createFleet(options);
  onTestFinished(() => fleet.close());
  return fleet;
}

it('runs workloads, and reschedules them after the server with the controllers fails', async () => {
  const fleet = await startFleet({ tool: 'k3s-ansible', servers: 3, agents: 1, workloads: true });
  await Promise.all([fleet.startRunner('job', 'mini-4'), fleet.deploy('web', 'mini-4')]);
  const holder = await fleet.kubectl(
    'get lease -n kube-system kube-controller-manager -o jsonpath={.spec.holderIdentity}',
  );
  const [leader = ''] = (holder ?? '').split('_');
  const survivors = SERVERS.filter((name) => name !== leader);
  await fleet.kubectl(`cordon ${leader}`);
  await fleet.machine(leader).kill();

  await fleet.finishRunner('job');
  expect(await fleet.kubectl('drain mini-4', survivors[0])).toMatch(/pod\/web-\S+ evicted/);
  await fleet.until('web runs again', async () => (await fleet.pods('web'))[0]?.phase === 'Running');
  expect(await fleet.pods('web')).toMatchObject([{ node: expect.toBeOneOf(survivors) }]);
  expect(await fleet.pods('job')).toEqual([]);
});

it('migrates SQLite to etcd, and follows k3s on bind-address, snapshots and Node deletion', async () => {
  const fleet = await startFleet({
    tool: 'k3s-ansible',
    servers: 1,
    agents: 1,
    k3sConfig: (node) => ({ 'bind-address': node.address }),
  });
  const server = fleet.machine('mini-1');
  const snapshot = (args: string) => server.try(`k3s etcd-snapshot ${args}`);
  const identity = () => server.run('kubectl get namespace kube-system -o jsonpath={.metadata.uid}');
  const before = await identity();
  expect((await snapshot('save')).stderr).toContain('etcd datastore disabled');

  await server.put({ '/etc/rancher/k3s/config.yaml.d/init.yaml': file('cluster-init: true\n') });
  await server.run('systemctl restart k3s');
  expect(await identity()).toBe(before);
  expect(await fleet.voters()).toEqual(['mini-1']);
  expect(await server.run(`ls ${DATABASE}`)).toContain('state.db.migrated');

  expect((await server.try('kubectl get --raw /db/info')).stderr).toContain('Forbidden');
  expect(await server.run('kubectl --server=https://127.0.0.1:6443 get --raw /db/info')).toContain('"name":"mini-1-');

  const [, saved] = /Snapshot (ours-mini-1-\d+) saved\./.exec((await snapshot('save --name ours')).stderr) ?? [];
  await server.run(`cd ${DATABASE}/snapshots && cp ${saved} ours-mini-1-1 && cp ${saved} theirs-mini-1-2`);
  await snapshot('prune --name ours --snapshot-retention 1');
  expect((await snapshot('list')).stdout.match(/^\S+/gm)).toEqual(['Name', 'theirs-mini-1-2', saved]);
  await snapshot(`delete ${saved}`);
  expect(await server.run(`ls ${DATABASE}/snapshots`)).toBe('theirs-mini-1-2\n');
  expect((await snapshot('save --etcd-server=https://127.0.0.1:7443')).stderr).toContain('failed to get CA certs');

  const secrets = () => server.run('kubectl get secrets -n kube-system -o name');
  expect(await secrets()).toContain('mini-2.node-password.k3s');
  await server.run('kubectl delete node mini-2');
  expect(await secrets()).not.toContain('mini-2.node-password.k3s');
});

it.each(['k3s-ansible', 'collection-compose'] as const)('uses the supplied k3s on %s', async (tool) => {
  const image = await standInNodeImage();
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('FLEET_ROLE_K3S_BINARY', 'test/test-fleet/k3s/k3s');
  vi.stubEnv('FLEET_ROLE_K3S_IMAGE', image);
  vi.stubEnv('FLEET_ROLE_K3S_REHEARSAL', '1');
  const server = (await startFleet({ tool, servers: 1, agents: 0 })).machine('mini-1');
  if (isNative(tool)) expect(await server.run('readlink /usr/local/bin/k3s')).toBe('/opt/k3s/k3s\n');
  else {
    const parent = await server.run("docker image inspect -f '{{.Parent}}' github-runner-k3s");
    expect(parent).toBe(await server.run(`docker image inspect -f '{{.Id}}' ${image}`));
  }
});

it('does not fall back to the stand-in when real k3s is only partly supplied', () => {
  expect(() => k3sSource(false, { FLEET_ROLE_K3S_IMAGE: 'k3s' })).toThrow('needs FLEET_ROLE_K3S_BINARY');
  expect(() => k3sSource(false, { FLEET_ROLE_K3S_BINARY: '/missing' })).toThrow('/missing, which does not exist');
});

it.each(TOOL_NAMES)('%s forms a cluster, and its enabled services return after a reboot', async (tool) => {
  const fleet = await startFleet({ tool, servers: 3, agents: 1 });
  for (const name of SERVERS) expect(await fleet.voters(name)).toEqual(SERVERS);
  expect(await fleet.ready()).toEqual([...SERVERS, 'mini-4']);

  const [server, agent] = [fleet.machine('mini-3'), fleet.machine('mini-4')];
  const [unit] = fleet.leaves('mini-4').enabled;
  if (unit === undefined) {
    const { stderr } = await server.try('docker exec github-runner-k3s k3s kubectl get nodes');
    expect(stderr).toContain('unknown command "kubectl"');
    await agent.run('docker stop github-runner-k3s-agent');
  } else {
    expect(await server.run('k3s kubectl get nodes')).toContain('mini-4');
    await agent.put({ [`/etc/systemd/system/${unit}.d/no.conf`]: file('[Service]\nExecCondition=/bin/false\n') });
  }
  await Promise.all([server.reboot(), agent.reboot()]);
  await fleet.untilVoters(SERVERS, 'mini-3');
  await fleet.until('only the agent is not Ready', async () => String(await fleet.ready('mini-3')) === String(SERVERS));
  if (unit === undefined) return;
  const state = (await agent.run(`systemctl show --property ActiveState,Result ${unit}`)).split('\n');
  expect(state).toEqual(expect.arrayContaining(['ActiveState=inactive', 'Result=exec-condition']));
});
