import { afterAll, beforeAll, expect } from 'vitest';
import { stringify } from 'yaml';
import { compose } from '#adapters/hosts/compose/runtime.js';
import type { ConnectedHost, PrepareStep } from '#adapters/hosts/runtime.js';
import type { Connector } from '#adapters/hosts/ssh/connection.js';
import { known } from '#core/state/observed/known.js';
import { createFleet, type Fleet } from '../test-fleet/fleet.js';
import { file } from '../test-fleet/tools/tool.js';
import { ComposeHost } from './compose-host.js';
import { connectorFor } from './connect.js';
import { CONTAINERS } from './host-state.js';
import { stages } from './scenario.js';

// What moves with the server role under Compose. A second project on the same machine serves as the peer.

const DATA = '/var/lib/rancher/k3s';
const VIRTUAL_ADDRESS = '192.0.2.10';
const KUBE_VIP = stringify({
  env: [
    { name: 'cp_enable', value: 'true' },
    { name: 'address', value: VIRTUAL_ADDRESS },
  ],
});
const PREPARE: PrepareStep = {
  action: 'prepare-service',
  host: 'mini-1',
  why: '',
  role: 'server',
  like: null,
  joinUrl: 'https://mini-1:6443',
  tlsSans: [],
};
const stage = stages();

let fleet: Fleet;
let connector: Connector;
let host: ComposeHost;
let peer: ConnectedHost;
let volume: string;
beforeAll(async () => {
  fleet = await createFleet({ tool: 'example', servers: 1, agents: 0 });
  connector = await connectorFor(fleet);
  host = new ComposeHost(fleet, connector, 'mini-1');
  const inspect = async (format: string) =>
    (await host.shell(`docker inspect --format '${format}' ${CONTAINERS.server}`)).trim();
  volume = await inspect(`{{range .Mounts}}{{if eq .Destination "${DATA}"}}{{.Source}}{{end}}{{end}}`);
  await host.shell(`docker cp -L ${CONTAINERS.server}:/etc/rancher/k3s /tmp/k3s`);
  const k3s = {
    image: await inspect('{{.Config.Image}}'),
    network_mode: 'none',
    environment: { K3S_NODE_NAME: 'peer' },
    entrypoint: ['/bin/sh', '/start.sh', 'server', '--node-taint=CriticalAddonsOnly=true:NoExecute'],
    volumes: [
      './start.sh:/start.sh',
      `./data:${DATA}`,
      './config.yaml:/etc/rancher/k3s/config.yaml',
      // A mounted static pod belongs to its host, and is not copied.
      `./start.sh:${DATA}/agent/pod-manifests/headscale.yaml`,
    ],
  };
  await host.machine.put({
    '/opt/peer/docker-compose.yml': file(stringify({ services: { k3s } })),
    '/opt/peer/start.sh': file('sleep 3600\n'),
    '/opt/peer/config.yaml': file(
      'node-taint:\n  - node-role.kubernetes.io/etcd:NoSchedule\n  - gpu=yes:NoSchedule\n# - k3s-controlplane:NoExecute\n',
    ),
    '/opt/peer/data/server/manifests/traefik.yaml.skip': file(''),
    '/opt/peer/data/agent/pod-manifests/kube-vip.yaml': file('# current\n'),
    '/opt/peer/data/agent/pod-manifests/router.yaml': file('nodeName: peer\n'),
  });
  await host.machine.run('cd /opt/peer && docker compose up --detach');
  const containers = { k3s: 'peer-k3s-1', 'k3s-agent': 'peer-k3s-agent-1' };
  peer = {
    ...host.peer,
    host: { ...host.peer.host, name: 'peer', directory: '/opt/peer', composeProject: 'peer', containers },
  };
});
afterAll(async () => {
  await connector?.close();
  await fleet?.close();
});

const manifests = async (): Promise<readonly string[]> =>
  (await host.machine.run(`cd ${volume} && find * -type f -path '*manifests*' | LC_ALL=C sort`)).trim().split('\n');

stage("role taints are read from a container's configuration and arguments", async () => {
  const taints = ['node-role.kubernetes.io/etcd:NoSchedule', 'CriticalAddonsOnly=true:NoExecute'];
  expect(await compose.observe(peer)).toMatchObject({
    services: { value: { server: { taints } } },
    nodePasswords: [],
  });
});

stage('the node password is read from a running and from a stopped container', async () => {
  const password = await host.shell('cat node/password');
  expect((await host.observe()).nodePasswords).toEqual([password]);
  await host.execute({ action: 'stop-service', role: 'server' });
  expect((await host.observe()).nodePasswords).toEqual([password]);
  await host.shell('rm node/password');
  expect((await host.observe()).nodePasswords).toEqual([]);
});

stage('a demotion releases the virtual address and sets the manifests aside', async () => {
  await host.machine.run(
    `cd ${volume} && mkdir -p agent/pod-manifests && touch server/manifests/app.yaml && cat >agent/pod-manifests/kube-vip.yaml`,
    KUBE_VIP,
  );
  await host.machine.run(`ip addr add ${VIRTUAL_ADDRESS}/32 dev eth0`);
  await host.execute({ action: 'set-datastore-aside' }, { ...PREPARE, role: 'agent' });
  expect(await host.machine.run('ip -o addr')).not.toContain(VIRTUAL_ADDRESS);
  expect(await manifests()).toEqual(['agent/pod-manifests.demoted/kube-vip.yaml', 'server/manifests.demoted/app.yaml']);
});

stage("the check reports a static pod that names the peer, and a promotion copies the peer's manifests", async () => {
  const { connection, host: own } = host.peer;
  expect(await compose.checkConfig({ connection, host: own }, PREPARE, peer)).toMatchObject(
    known([{ reason: 'peer-identity' }]),
  );
  await host.machine.run('rm /opt/peer/data/agent/pod-manifests/router.yaml');
  expect(await compose.checkConfig({ connection, host: own }, PREPARE, peer)).toEqual(known([]));
  expect(await compose.executeStep({ connection, host: own }, PREPARE, await host.observe(), peer)).toEqual({
    ok: true,
  });
  expect((await manifests()).filter((path) => !path.includes('.demoted'))).toEqual([
    'agent/pod-manifests/kube-vip.yaml',
    'server/manifests/traefik.yaml.skip',
  ]);
});

stage('a datastore on its own mount is set aside within that mount', async () => {
  await host.machine.run(`cd ${volume}/server && mkdir db && mount -t tmpfs tmpfs db && mkdir -p db/etcd/member/wal`);
  await host.execute({ action: 'set-datastore-aside' });
  expect(await host.machine.run(`cd ${volume}/server && mountpoint -q db && ls db && ls db.demoted/`)).toBe('etcd\n');
});

const purge = async (): Promise<void> => {
  const { value } = await compose.listKeys(host.peer);
  await host.execute({ action: 'purge-keys', paths: value.paths });
  expect(await compose.listKeys(host.peer)).toMatchObject({ value: { paths: [] } });
};

stage(
  "a purge empties that mount and the container's own kubeconfig, and spares a mounted snapshot share",
  async () => {
    const share = 'server/db.demoted.1/snapshots';
    await host.machine.run(
      `cd ${volume} && mkdir -p ${share} /opt/share && echo data >/opt/share/snapshot && mount --bind /opt/share ${share}`,
    );
    await host.shell('docker compose --profile agent create k3s-agent');
    // The promotion above has replaced the container in which k3s wrote its kubeconfig.
    await host.shell(`docker cp /tmp/k3s ${CONTAINERS.server}:/etc/rancher/`);
    const kubeconfig = () =>
      host.shell(`docker cp -L ${CONTAINERS.server}:/etc/rancher/k3s/k3s.yaml - 2>/dev/null | tar -xOf - || true`);
    expect(await kubeconfig()).toContain('server:');
    expect(await compose.listKeys(host.peer)).toMatchObject({ value: { external: [`${DATA}/${share}`] } });
    await purge();
    expect(await kubeconfig()).toBe('');
    expect(await host.machine.run(`cd ${volume} && find server/db* server/tls* -type f -o -name wal || true`)).toBe(
      `${share}/snapshot\n`,
    );
  },
);

stage('the keys are also found and purged if the server has no container', async () => {
  await host.machine.run(
    `docker rm ${CONTAINERS.server} && cd ${volume}/server && mkdir tls.demoted && echo key >tls.demoted/a.key`,
  );
  await purge();
  expect(await host.machine.read(`${volume}/server/tls.demoted/a.key`)).toBeNull();
});
