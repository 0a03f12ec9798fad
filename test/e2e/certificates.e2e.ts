import { X509Certificate } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, inject } from 'vitest';
import type { ClusterStatus } from '#core/status/status-json.js';
import { validStatus } from '../helpers/status-schema.js';
import { type Fleet, isNative } from '../test-fleet/fleet.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { CONTAINERS, instances, runInNode } from './host-state.js';
import { moveOwnHost } from './inside-host.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectRefusal, expectResult, stages } from './scenario.js';

// A cluster that is left alone until its certificates near their expiry, and then until they have expired. It has three
// servers, because the first one to be restarted cannot start until a second one has been.

const tool = inject('tool');
const stage = stages();
const DATA = '/var/lib/rancher/k3s';
const DAY = 86_400_000;
const SERVERS = ['mini-1', 'mini-2', 'mini-3'];
const HOSTS = [...SERVERS, 'mini-4'];
/** fleet-role does not judge the certificates of a k3s that started less than 30 seconds ago. */
const SETTLING_MS = 32_000;

let managed: ManagedFleet;
let fleet: Fleet;
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 1 });
  fleet = managed.fleet;
  expectResult(await managed.dispatch({}), 'applied');
});
afterAll(() => managed?.close());

const roleOf = (name: string) => (name === 'mini-4' ? 'agent' : 'server');
const inNode = (name: string, script: string) => runInNode(fleet.machine(name), tool, roleOf(name), script);

async function daysLeft(name: string): Promise<number> {
  const path = roleOf(name) === 'agent' ? 'agent/client-kubelet.crt' : 'server/tls/etcd/peer-server-client.crt';
  const { validTo } = new X509Certificate(await inNode(name, `cat ${DATA}/${path}`));
  return Math.round((Date.parse(validTo) - Date.now()) / DAY);
}

/** A Node stays Ready for a while without k3s, so this waits for a heartbeat from every node. */
async function untilWorking(): Promise<void> {
  type Leases = { items: readonly { spec: { renewTime: string } }[] };
  const since = Date.now();
  for (const server of SERVERS)
    await fleet.until(`${server} is ready`, async () => (await fleet.kubectl('get --raw /readyz', server)) !== null);
  await fleet.until('every node works', async () => {
    const leases = await fleet.get<Leases>('/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases');
    const renewed = leases?.items.filter(({ spec }) => Date.parse(spec.renewTime) > since);
    return renewed?.length === HOSTS.length && (await fleet.ready()).length === HOSTS.length;
  });
}

/** Restarts every node with certificates that expire at `time`, as if it had been running for almost a year. */
async function runUntil(time: number): Promise<void> {
  const restart = async (name: string): Promise<void> => {
    const role = roleOf(name);
    const unit = role === 'agent' ? 'k3s-agent' : 'k3s';
    await inNode(name, `echo ${new Date(time).toISOString()} >${DATA}/next-expiry`);
    await fleet.machine(name).run(isNative(tool) ? `systemctl restart ${unit}` : `docker restart ${CONTAINERS[role]}`);
  };
  await Promise.all(HOSTS.map(restart));
  await Promise.all([untilWorking(), sleep(SETTLING_MS)]);
}

/** The problems in the status, except the missing snapshot of a new cluster. */
async function problems(result: 'healthy' | 'unhealthy'): Promise<ClusterStatus['problems']> {
  const { outputs, log } = await managed.dispatch({}, { mode: 'status' });
  expect.soft(outputs.result, log).toBe(result);
  const cluster = validStatus(outputs.status).clusters[0] as ClusterStatus;
  return cluster.problems.filter(({ code }) => code !== 'no-recent-snapshot');
}

stage('status warns before the expiry, and its command renews the certificates', async () => {
  await runUntil(Date.now() + 20 * DAY);
  expect(await problems('healthy')).toMatchObject([
    { code: 'certificate-expiring', hosts: HOSTS, commands: [{ host: null, command: 'fleet-role restart' }] },
  ]);
  expectResult(await managed.dispatch({}, { mode: 'restart' }), 'applied');
  expect(await Promise.all(HOSTS.map(daysLeft))).toEqual([365, 365, 365, 365]);
});

stage('after the expiry, a restart is refused and changes nothing', async () => {
  const expiry = Date.now() + 60_000;
  await runUntil(expiry);
  const before = await instances(fleet, tool);
  await sleep(expiry + 2000 - Date.now());
  await expect(inNode('mini-1', `${isNative(tool) ? 'k3s ' : ''}kubectl get nodes`)).rejects.toThrow(/has expired/);
  expectRefusal(await managed.dispatch({}, { mode: 'restart' }), 'certificate-expired', SERVERS);
  expect(await instances(fleet, tool)).toEqual(before);
});

stage('after the expiry, the commands in the status bring the cluster back', async () => {
  const found = await problems('unhealthy');
  expect.soft(found).toMatchObject([
    { code: 'certificate-expired', hosts: SERVERS },
    { code: 'certificate-expired', hosts: ['mini-4'] },
  ]);
  const commands = found.flatMap((problem) => problem.commands);
  expect(commands.map(({ host }) => host)).toEqual(HOSTS);
  for (const { host, command } of commands) {
    await fleet.machine(host ?? '').run(command);
    if (host !== 'mini-1') continue;
    // An operator who checks half-way must not be sent to a recovery, or back to the server that is waiting.
    await sleep(SETTLING_MS);
    expect.soft(await fleet.kubectl('get --raw /readyz', 'mini-1')).toBeNull();
    const halfWay = await problems('unhealthy');
    const advised = halfWay.flatMap((problem) => problem.commands);
    expect.soft(advised).toEqual(commands.slice(1));
  }
  await untilWorking();
  expect(await Promise.all(HOSTS.map(daysLeft))).toEqual([365, 365, 365, 365]);
  expect(await problems('healthy')).toEqual([]);
  if (tool === 'collection-mac') expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
});

// This stage only shares the fleet.
stage('the CLI on a host refuses a command for that host, but demotes and promotes it', () =>
  moveOwnHost(managed, tool),
);
