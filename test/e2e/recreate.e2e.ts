import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import { docker } from '../helpers/docker.js';
import type { Stored } from '../helpers/kubectl.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { createFleet, type Fleet } from '../test-fleet/fleet.js';
import { PODS, singlePod } from '../test-fleet/workloads.js';
import { stages } from './scenario.js';

// What a real kubelet does with the pods that a drain leaves on a node whose container is replaced. The table in
// docs/reference/drains.md rests on this. The Compose layouts cannot run pods, so Compose takes over a systemd machine.

const NODE = 'mini-2';
const RESTARTING = ['always', 'onfailure'];
const stage = stages();

let fleet: Fleet;
let folder: string;
let image: string;
/** The machine's container as the fleet has made it. */
let original: Stored;
let uids: readonly string[];

const compose = (...args: string[]) => docker(['compose', '-p', image, '-f', join(folder, 'compose.json'), ...args]);
const getPod = (name: string) => fleet.get(`${PODS}/${name}`);
const listUids = () => Promise.all(RESTARTING.map(async (name) => (await getPod(name))?.metadata.uid));

/** Each service has its own volumes, as the server and the agent of a Compose host have. */
function declareService(name: string): Promise<void> {
  const { container, address } = fleet.machine(NODE);
  const { CapAdd, SecurityOpt, Tmpfs, Binds } = original.HostConfig;
  const service = {
    image,
    container_name: container,
    hostname: NODE,
    tty: true,
    cgroup: 'private',
    // The pods in a k3s container get no signal when it stops.
    stop_signal: 'SIGKILL',
    cap_add: CapAdd,
    security_opt: SecurityOpt,
    tmpfs: Object.keys(Tmpfs),
    volumes: [...Binds, `${name}:/var/lib/containerd`],
    networks: { fleet: { ipv4_address: address } },
  };
  const networks = { fleet: { external: true, name: Object.keys(original.NetworkSettings.Networks)[0] } };
  const project = { services: { [name]: service }, volumes: { agent: {}, server: {} }, networks };
  return writeFile(join(folder, 'compose.json'), JSON.stringify(project));
}

/** At each start, the pod adds a line to a file in its `emptyDir` and in its `hostPath`. */
function createPod(restartPolicy: string): Promise<void> {
  const name = restartPolicy.toLowerCase();
  const script = 'echo start >>/empty/starts; echo start >>/host/starts; /busybox sleep 86400';
  const volumeMounts = ['empty', 'host'].map((each) => ({ name: each, mountPath: `/${each}` }));
  const volumes = [
    { name: 'empty', emptyDir: {} },
    { name: 'host', hostPath: { path: `/srv/${name}`, type: 'DirectoryOrCreate' } },
  ];
  const container = { command: ['/busybox', 'sh', '-c', script], volumeMounts };
  return fleet.create(PODS, singlePod(name, { nodeName: NODE, restartPolicy, volumes }, container));
}

/** Waits until these pods run, and returns how many starts their volumes remember. */
function countStarts(names: readonly string[]) {
  const count = async (path: string) => (await fleet.machine(NODE).read(`${path}/starts`))?.match(/start/g)?.length;
  const countFor = async (name: string) => {
    // No replacement of the container keeps the `hostPath`, so its file shows a new start.
    await fleet.until(`${name} has started`, async () => (await count(`/srv/${name}`)) !== undefined);
    const { uid } = (await getPod(name)).metadata;
    const emptyDir = await count(`/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~empty-dir/empty`);
    return { emptyDir, hostPath: await count(`/srv/${name}`) };
  };
  return Promise.all(names.map(countFor));
}

beforeAll(async () => {
  fleet = await createFleet({ tool: 'k3s-ansible', servers: 1, agents: 1, workloads: true });
  folder = await temporaryFolder('recreate');
  image = `fleet-role-recreate-${process.pid}`;
  const machine = fleet.machine(NODE);
  [original] = JSON.parse(await docker(['inspect', machine.container]));
  await machine.stop();
  // rancher/k3s declares these volumes.
  const volumes = ['/var/lib/kubelet', '/var/lib/cni', '/var/log'].flatMap((path) => ['--change', `VOLUME ${path}`]);
  await docker(['commit', ...volumes, machine.container, image]);
  await docker(['rm', '--volumes', machine.container]);
  await declareService('agent');
  await compose('up', '--detach');
});
afterAll(async () => {
  try {
    await compose('down', '--volumes');
  } finally {
    await fleet?.close();
    await Promise.all([docker(['rmi', image]), rm(folder, { recursive: true })]);
  }
});

stage('in a recreated container, pods restart with their emptyDir unless their restartPolicy is Never', async () => {
  for (const restartPolicy of ['Always', 'OnFailure', 'Never']) await createPod(restartPolicy);
  expect(await countStarts([...RESTARTING, 'never'])).toEqual(Array(3).fill({ emptyDir: 1, hostPath: 1 }));
  await fleet.kubectl('wait pod --all --for=condition=Ready --timeout=90s');
  uids = await listUids();
  await fleet.kubectl(`cordon ${NODE}`);

  await compose('up', '--detach', '--force-recreate');
  expect(await countStarts(RESTARTING)).toEqual(Array(2).fill({ emptyDir: 2, hostPath: 1 }));
  expect(await listUids()).toEqual(uids);
  await fleet.until('never has failed', async () => (await getPod('never')).status.phase === 'Failed');
  expect(await fleet.machine(NODE).read('/srv/never/starts')).toBeNull();
});

stage('when another service takes over, they restart without any of their data', async () => {
  await compose('stop');
  await docker(['rm', '--volumes', fleet.machine(NODE).container]);
  await declareService('server');
  await compose('up', '--detach');
  expect(await countStarts(RESTARTING)).toEqual(Array(2).fill({ emptyDir: 1, hostPath: 1 }));
  expect(await listUids()).toEqual(uids);
});

stage('Kubernetes deletes them once their node has been down for five minutes', async () => {
  await compose('stop');
  const stoppedAt = Date.now();
  const isDeleted = async () => (await getPod('always')).metadata.deletionTimestamp !== undefined;
  await expect.poll(isDeleted, { timeout: 600_000, interval: 5000 }).toBe(true);
  expect(Date.now() - stoppedAt).toBeGreaterThan(300_000);
  await compose('start');
  await fleet.until('the pods are gone', async () => (await listUids()).every((uid) => uid === undefined));
});
