import { afterAll, beforeAll, expect, inject } from 'vitest';
import type { ClusterStatus } from '#core/status/status-json.js';
import { validStatus } from '../helpers/status-schema.js';
import { type Fleet, isNative } from '../test-fleet/fleet.js';
import { CONTAINERS, fileTimes, instances, runInNode } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { stages } from './scenario.js';

// The status of a cluster that fleet-role has never changed, from healthy to the loss of every datastore.

const tool = inject('tool');
const stage = stages();
const DATA = '/var/lib/rancher/k3s';
const SNAPSHOTS = `${DATA}/saved snapshots`;

let managed: ManagedFleet;
let fleet: Fleet;
let snapshotPath: string;
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 1 });
  fleet = managed.fleet;
});
afterAll(() => managed?.close());

async function status(result: 'healthy' | 'unhealthy'): Promise<ClusterStatus> {
  const { outputs, exitCode, log } = await managed.dispatch({}, { mode: 'status' });
  expect.soft(outputs, log).toMatchObject({ result, changed: 'false', plan: '' });
  expect.soft(exitCode).toBe(result === 'healthy' ? 0 : 1);
  // A job's log has no terminal, so it is wrapped at the logger's default width.
  expect.soft(log.split('\n').filter((line) => line.length > 120 && !line.startsWith('::'))).toEqual([]);
  return validStatus(outputs.status).clusters[0] as ClusterStatus;
}

const codesOf = ({ problems }: ClusterStatus): readonly string[] => problems.map(({ code }) => code);
const stop = (name: string): Promise<string> =>
  fleet.machine(name).run(isNative(tool) ? 'systemctl stop k3s' : `docker stop -t 5 ${CONTAINERS.server}`);

async function runFix({ problems: [first] }: ClusterStatus): Promise<void> {
  expect(first?.commands).toHaveLength(1);
  for (const { host, command } of first?.commands ?? []) await fleet.machine(host ?? '').run(command);
}

stage('with the controller off, it reports the cluster and writes nothing', async () => {
  const state = () => Promise.all([fileTimes(fleet), instances(fleet, tool)]);
  const before = await state();
  await managed.setController(false);
  const cluster = await status('healthy');
  expect.soft(cluster).toMatchObject({
    enabled: false,
    faultTolerance: 1,
    alarms: [],
    databaseBytes: expect.toSatisfy((bytes) => bytes > 0),
    snapshot: { state: 'none' },
    lastApplied: { state: 'none' },
    lock: { state: 'free' },
    candidates: [{ host: 'mini-4', verdict: 'pass' }],
  });
  expect.soft(cluster.hosts.map(({ etcd }) => etcd).sort()).toEqual(['leader', 'none', 'voter', 'voter']);
  expect.soft(await state()).toEqual(before);
  expect.soft(await fleet.kubectl('get leases,configmaps --all-namespaces --output=name')).not.toContain('fleet-');
  // A cluster that is only minutes old cannot have had a snapshot yet.
  expect(codesOf(cluster)).toEqual([]);
});

stage('an old snapshot is a warning, whose command saves a new one', async () => {
  const directory = `${DATA}/server/db/snapshots`;
  const create = `mkdir -p ${directory} && touch ${directory}/etcd-snapshot-mini-2-1700000000`;
  await runInNode(fleet.machine('mini-2'), tool, 'server', create);
  const cluster = await status('healthy');
  expect(codesOf(cluster)).toEqual(['no-recent-snapshot']);
  await runFix(cluster);
});

stage('before adoption, it finds the snapshot and does not wait for the lock', async () => {
  const lease = {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name: 'fleet-role', namespace: 'kube-system' },
    spec: { holderIdentity: 'another run', leaseDurationSeconds: 3600 },
  };
  const create = `echo '${JSON.stringify(lease)}' | kubectl create --validate=false --filename=-`;
  await runInNode(fleet.machine('mini-1'), tool, 'server', create);
  await managed.setController(true);
  const cluster = await status('healthy');
  expect.soft(cluster.snapshot).toMatchObject({ host: 'mini-1', path: expect.stringContaining('/db/snapshots/') });
  expect.soft(cluster.lock).toEqual({ state: 'held', holder: 'another run' });
  expect.soft(codesOf(cluster)).toEqual(['locked', 'not-adopted']);
  await fleet.kubectl('delete lease fleet-role --namespace=kube-system');
});

stage('it names the host whose clock is wrong, and the one that is under pressure', async () => {
  const inNode = (script: string) => runInNode(fleet.machine('mini-3'), tool, 'server', script);
  const setPressure = (status: string) => {
    const patch = JSON.stringify({ status: { conditions: [{ type: 'DiskPressure', status }] } });
    return inNode(`kubectl patch node mini-2 --subresource=status --patch '${patch}'`);
  };
  // The machines share the kernel's clock, so only what `date` prints can differ.
  await inNode(`mkdir /bin/real && cp -L /bin/date /bin/real/date && mv /bin/date /bin/real/original
printf '%s\\n' '#!/bin/sh' '[ $# = 1 ] || exec /bin/real/date "$@"' \\
  'exec /bin/real/date -d "@$(($(/bin/real/date +%s) - 1080))" "$@"' >/bin/date
chmod +x /bin/date`);
  await setPressure('True');
  const { problems, candidates } = await status('healthy');
  await inNode('mv /bin/real/original /bin/date');
  await setPressure('False');
  const found = (wanted: string) => problems.filter(({ code }) => code === wanted);
  const message = expect.stringMatching(/^The clock of mini-3 is about 18 minutes behind/);
  expect.soft(found('wrong-clock')).toMatchObject([{ hosts: ['mini-3'], message }]);
  expect.soft(candidates[0]?.findings.filter(({ code }) => code === 'clock-skew')).toMatchObject([{ message }]);
  expect.soft(found('node-pressure')).toMatchObject([{ hosts: ['mini-2'], message: expect.stringContaining('disk') }]);
});

stage('a server that is down leaves no fault tolerance', async () => {
  await fleet.machine('mini-3').kill();
  for (const name of ['mini-1', 'mini-2'])
    await fleet.until(`${name} is ready`, async () => (await fleet.kubectl('get --raw /readyz', name)) !== null);
  const cluster = await status('unhealthy');
  expect.soft(cluster).toMatchObject({ quorum: true, faultTolerance: 0, candidates: [{ verdict: 'pass' }] });
  expect.soft(cluster.problems[0]).toMatchObject({ code: 'unreachable', hosts: ['mini-3'] });
});

stage("without quorum, it reads a stopped server's etcd-snapshot-dir, and its fix restores quorum", async () => {
  const script = `mkdir -p /etc/rancher/k3s/config.yaml.d
echo 'etcd-snapshot-dir: "${SNAPSHOTS}" # moved' >/etc/rancher/k3s/config.yaml.d/snapshots.yaml
mv ${DATA}/server/db/snapshots '${SNAPSHOTS}' && echo '${SNAPSHOTS}'/*`;
  snapshotPath = (await runInNode(fleet.machine('mini-1'), tool, 'server', script)).trim();
  await stop('mini-1');
  // Without quorum, k3s on mini-2 exits and starts again. Its etcd has no metrics meanwhile, so its state is unknown.
  let cluster = await status('unhealthy');
  for (let attempt = 1; attempt < 5 && cluster.quorum === null; attempt++) cluster = await status('unhealthy');
  expect.soft(cluster).toMatchObject({ quorum: false, snapshot: { path: snapshotPath }, lock: { state: 'unknown' } });
  expect.soft(cluster.hosts.map(({ etcd }) => etcd)).toEqual(['stopped', 'no-leader', 'unknown', 'none']);
  expect.soft(cluster.hosts[3]?.k3sVersion).toMatch(/^v1\./);
  await runFix(cluster);
  await fleet.until('quorum is restored', async () => (await fleet.kubectl('get --raw /readyz', 'mini-1')) !== null);
});

stage('with one server left, it advises a recovery', async () => {
  await fleet.machine('mini-2').kill();
  const { problems } = await status('unhealthy');
  expect.soft(problems[0]?.commands).toEqual([{ host: null, command: 'fleet-role recover mini-1' }]);
});

stage('with no datastore left, it advises a recovery from the snapshot', async () => {
  await stop('mini-1');
  const volume = `$(docker inspect --format '{{range .Mounts}}{{if eq .Destination "${DATA}"}}{{.Source}}{{end}}{{end}}' ${CONTAINERS.server})`;
  await fleet.machine('mini-1').run(`rm -r "${isNative(tool) ? DATA : volume}/server/db"`);
  const { problems } = await status('unhealthy');
  const command = `fleet-role recover mini-1 --snapshot ${snapshotPath.replace(' ', '\\ ')}`;
  expect(problems[0]?.commands).toEqual([{ host: null, command }]);
});
