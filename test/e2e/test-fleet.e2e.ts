import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { standInBaseImage } from '../test-fleet/engine.js';
import { createFleet, type Fleet, type FleetOptions, isNative, TOOL_NAMES } from '../test-fleet/fleet.js';
import { k3sSource } from '../test-fleet/programs.js';
import { DIRECTORY, K3S_PIN, publishBaseImage } from '../test-fleet/tools/collection-compose.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { file } from '../test-fleet/tools/tool.js';
import { ComposeHost } from './compose-host.js';
import { connectorFor } from './connect.js';
import { roleDirectory } from './host-state.js';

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

  expect(await snapshot('save --dir /missing')).toMatchObject({ code: 1 });
  expect(await snapshot('save --dir /opt/stand-in/k3s')).toMatchObject({
    code: 0,
    stderr: expect.not.stringContaining('saved'),
  });

  const secrets = () => server.run('kubectl get secrets -n kube-system -o name');
  expect(await secrets()).toContain('mini-2.node-password.k3s');
  await server.run('kubectl delete node mini-2');
  expect(await secrets()).not.toContain('mini-2.node-password.k3s');
});

it('resets the etcd membership and restores snapshots', async () => {
  const fleet = await startFleet({ tool: 'install-script', servers: 2, agents: 1 });
  const [lost, survivor] = [fleet.machine('mini-1'), fleet.machine('mini-2')];
  const directory = '/var/lib/rancher/k3s/server';
  const agentCa = '/var/lib/rancher/k3s/agent/server-ca.crt';
  const etcdctl = '/opt/stand-in/k3s/etcdctl';
  const reset = 'k3s server --cluster-reset --server=';
  const restore = `${reset} --cluster-reset-restore-path`;
  const done = 'membership has been reset';
  const expectExit = async (script: string, code: number, message: string, machine = survivor): Promise<void> =>
    expect(await machine.try(script), script).toMatchObject({ code, stderr: expect.stringContaining(message) });
  const clusterId = (machine = survivor) => machine.run(`${etcdctl} endpoint status -w fields | grep ClusterID`);
  const password = () =>
    survivor.run('kubectl get secret -n kube-system mini-2.node-password.k3s -o jsonpath={.metadata.uid}');
  const name = () => survivor.read(`${DATABASE}/etcd/name`);

  const ca = await lost.run(`cat ${directory}/tls/server-ca.crt`);
  for (const machine of fleet.machines.values()) expect(await machine.read(agentCa)).toBe(ca);
  const hash = createHash('sha256').update(fleet.cluster.token).digest('hex').slice(0, 12);
  expect(await survivor.run(`${etcdctl} get --prefix --keys-only /bootstrap`)).toBe(`/bootstrap/${hash}\n\n`);
  const before = { id: await clusterId(), password: await password(), name: await name() };
  await lost.run(`k3s etcd-snapshot save && mv ${DATABASE}/snapshots/* ${directory}/saved`);
  await survivor.run('kubectl create namespace later');
  await expectExit(reset, 1, 'address already in use');
  await Promise.all([lost, survivor].map((machine) => machine.run('systemctl stop k3s')));

  await expectExit('k3s server --cluster-reset', 1, 'server URL is set');
  await expectExit(`${reset} --server=https://mini-1:6443`, 1, 'server URL is set');
  await expectExit('K3S_URL=https://mini-2:6443 k3s server --cluster-reset', 1, 'server URL is set', lost);
  await expectExit(`${reset} -s=`, 1, 'two forms of the same flag');
  await expectExit('k3s server --cluster-reset-restore-path=saved', 1, '--cluster-reset required');

  // Neither the exit status nor the flag proves that a reset has finished.
  const interrupted = await survivor.try(
    `${reset} & until [ -e ${DATABASE}/reset-flag ]; do sleep 0.05; done; kill $!; wait $!`,
  );
  expect(interrupted).toMatchObject({ code: 0, stderr: expect.not.stringContaining(done) });
  await expectExit(reset, 1, 'was previously reset');

  // etcd listens only on loopback, so the reset succeeds with an address that the machine does not have.
  await expectExit(`rm ${DATABASE}/reset-flag; ${reset} --node-ip=${fleet.cluster.virtual}`, 0, done);
  await survivor.run('systemctl start --no-block k3s');
  await fleet.until('the membership test fails', async () =>
    (await survivor.run('journalctl -u k3s')).includes(`=https://${fleet.cluster.virtual}:2380], expect`),
  );
  await expectExit(`systemctl stop k3s; K3S_URL=https://mini-1:6443 ${reset}`, 0, done);
  await survivor.run('systemctl start k3s && kubectl get namespace later');
  expect(await fleet.voters('mini-2')).toEqual(['mini-2']);
  expect(await clusterId()).toBe(before.id);
  expect(await name()).not.toBe(before.name);
  expect(await password()).not.toBe(before.password);
  expect(await survivor.read(`${DATABASE}/reset-flag`)).toBeNull();

  // The old member learns of its removal. A reset then discards its data.
  await expectExit('k3s server', 1, 'has been removed from the cluster', lost);
  await survivor.run('systemctl stop k3s');
  await expectExit(reset, 0, done, lost);
  expect(await lost.run(`ls ${DATABASE}/etcd-backup-*`)).toContain('tombstone');

  await expectExit(`${restore}=saved --etcd-s3`, 1, 'from S3', lost);
  await expectExit(`cd /etc; ${restore}=hostname`, 1, 'snapshot path does not exist', lost);
  await lost.run(`cd ${directory}; { head -c -32 saved; head -c 32 /dev/zero; } >corrupt`);
  await expectExit(`${restore}=corrupt`, 1, 'expected sha256', lost);
  expect(await lost.run(`ls -d ${DATABASE}/*/member/wal`)).toMatch(/^\S+etcd-backup-\S+\n\S+etcd-old-\d+\S+\n$/);

  await lost.run(`cd ${directory}; rm -r db tls cred ${agentCa}; mv token /root/token`);
  await expectExit(`${restore}=saved --token= --token-file=/root/token`, 1, 'please pass --token', lost);
  await expectExit(`cp /root/token ${directory}; ${restore}=saved --token=`, 1, 'encrypted with different token', lost);
  expect(await lost.read(`${directory}/token`)).not.toContain(fleet.cluster.token);
  await expectExit(`${restore}=saved --token=wrong --token-file=/root/token`, 0, done, lost);
  expect(await lost.run('systemctl start k3s && kubectl get namespaces')).not.toContain('later');
  expect(await fleet.kubectl('get nodes')).toContain('mini-2');
  expect(await lost.read(agentCa)).toBe(ca);
  expect(await clusterId(lost)).not.toBe(before.id);

  await survivor.run(`mv ${DATABASE} ${DATABASE}.old && systemctl start k3s`);
  expect(await fleet.voters()).toEqual(['mini-1', 'mini-2']);
});

it.each(['k3s-ansible', 'collection-compose'] as const)('uses the supplied k3s on %s', async (tool) => {
  const image = await standInBaseImage();
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('FLEET_ROLE_K3S_BINARY', 'test/test-fleet/k3s/k3s');
  vi.stubEnv('FLEET_ROLE_K3S_IMAGE', image);
  vi.stubEnv('FLEET_ROLE_K3S_REHEARSAL', '1');
  const server = (await startFleet({ tool, servers: 1, agents: 0 })).machine('mini-1');
  if (isNative(tool))
    expect(await server.read('/usr/local/bin/k3s')).toBe(readFileSync(process.env.FLEET_ROLE_K3S_BINARY, 'utf8'));
  else {
    await publishBaseImage(server, 'next', image);
    for (const node of [K3S_PIN, 'next'].map((pin) => `localhost/rancher/k3s:${pin}`)) {
      const parent = await server.run(`docker image inspect -f '{{.Parent}}' ${node}`);
      expect(parent).toBe(await server.run(`docker image inspect -f '{{.Id}}' ${image}`));
      // The entrypoint takes the node's address from Tailscale, and k3s does not start with an empty one.
      const address = await server.run(`docker run --rm --network host --entrypoint tailscale ${node} ip -4`);
      expect(address).toBe(`${server.address}\n`);
    }
    const { code, stderr } = await server.try(`docker run --rm --network none ${image} agent --node-ip=`);
    expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining('invalid node-ip') });
  }
});

it('exits without quorum, restores its certificates from etcd, and distrusts another cluster', async () => {
  const fleet = await startFleet({ tool: 'k3s-ansible', servers: 2, agents: 1 });
  const [first, second, agent] = fleet.cluster.nodes.map(({ name }) => fleet.machine(name));
  const directory = '/var/lib/rancher/k3s/server';
  const untilLogged = (machine: typeof first, text: string) =>
    fleet.until(`${machine.name} logs "${text}"`, async () => (await machine.logs(200)).includes(text));
  const token = await first.read(`${directory}/token`);

  await first.run(`systemctl stop k3s; rm -r ${directory}/tls; touch /opt/stand-in/api-down`);
  await untilLogged(second, 'leaderelection lost');
  await first.run('systemctl start --no-block k3s');
  await fleet.untilVoters(['mini-1', 'mini-2']);
  await second.run('systemctl start k3s');
  expect(await first.read(`${directory}/token`)).toBe(token);
  expect(await fleet.kubectl('get --raw /readyz')).toBeNull();

  await second.run('systemctl stop k3s');
  await first.run(`systemctl stop k3s; rm -r ${directory} /opt/stand-in/api-down; systemctl start k3s`);
  const foreign = await second.try(`kubectl --server=https://${first.address}:6443 get --raw /readyz`);
  expect(foreign.stderr).toContain('certificate signed by unknown authority');
  const join = await second.try(`rm -r ${directory}; k3s server --token=${token}`);
  expect(join.stderr).toContain('token CA hash does not match');
  expect(await fleet.ready()).not.toContain(agent.name);

  await fleet.uninstall(agent.name);
  expect((await agent.try('command -v k3s; ls -d /var/lib/rancher/k3s /etc/systemd/system/k3s*')).stdout).toBe('');
});

it('has macOS-like hosts that build their own images and honour the regrading level', async () => {
  const fleet = await startFleet({ tool: 'collection-mac', servers: 1, agents: 1, eligible: ['mini-2'] });
  const connector = await connectorFor(fleet);
  onTestFinished(() => connector.close());
  const standby = new ComposeHost(fleet, connector, 'mini-2');
  const script = `echo "$SHELL \${BASH_VERSION%.*}"; docker context show; ls -d /proc /var/run/docker.sock
    for name in sudo timeout setsid docker; do command -v $name; done; sed -i s/a/b/ none | cat; docker volume ls -qf name=k3s-data`;
  expect(await standby.peer.connection.run(script, '', 120)).toEqual({
    kind: 'done',
    stdout: '/bin/zsh 4.4\ncolima\n/opt/homebrew/bin/docker\ngithub-runner_k3s-data\n',
  });
  expect(await rejectedOptions(fleet.machines.values())).toEqual(['sed: illegal option -i']);

  // The playbook takes an empty role file on an eligible host for none, and deletes the directory of release 2.
  const roles = await roleDirectory(standby.machine);
  await standby.shell(`: >${roles}/role && mkdir fleet-role.d && cd fleet-role.d && echo url | tee join-url >cluster`);
  await fleet.provision('mini-2', {});
  expect(await standby.shell(`[ ! -e fleet-role.d ] && cd ${roles} && grep '' *`)).toBe('join-url:url\nrole:agent\n');

  expect(await standby.shell('docker images --quiet github-runner-k3s')).toBe('');
  const build = `cd ${DIRECTORY} && K3S_VERSION=v1.35.0-k3s1 docker compose build k3s`;
  expect(await standby.peer.connection.run(build, '', 120)).toMatchObject({ kind: 'exited' });
  await publishBaseImage(standby.machine, 'v1.35.0-k3s1');
  expect(await standby.peer.connection.run(build, '', 120)).toEqual({ kind: 'done', stdout: expect.any(String) });
  expect(await standby.shell('docker run --rm github-runner-k3s --version')).toContain('v1.35.0+k3s1');

  const server = fleet.machine('mini-1');
  const inServer = (command: string) => server.try('docker exec -i github-runner-k3s sh', command);
  expect((await inServer('timeout 60 dd --version')).stdout).toContain('coreutils');
  await inServer('echo etcd-only >/var/lib/rancher/k3s/regrade-level');
  await server.run('docker restart github-runner-k3s');
  await fleet.untilVoters(['mini-1']);
  expect((await inServer('kubectl get --raw /readyz')).stderr).toContain('apiserver disabled');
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
