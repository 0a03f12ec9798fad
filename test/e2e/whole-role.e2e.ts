import { afterAll, beforeAll, expect } from 'vitest';
import { stringify } from 'yaml';
import type { Fleet, Roles } from '../test-fleet/fleet.js';
import { file, SYSTEMD } from '../test-fleet/tools/tool.js';
import { STATEFUL_SETS, statefulSet, WORKLOAD_IMAGE } from '../test-fleet/workloads.js';
import { ManagedFleet } from './managed-fleet.js';
import { readyPods } from './ready-pods.js';
import { expectRefusal, expectResult, stages, stepsOf } from './scenario.js';

// What moves with the server role besides k3s itself, on a fleet with tainted servers and real pods.

const DATA = '/var/lib/rancher/k3s';
const TAINT = 'node-role.kubernetes.io/master';
const VIRTUAL_ADDRESS = '192.0.2.10';
const AGENT_ARGS = '--node-label=pool=runners --kubelet-arg=max-pods=250 --node-taint=ci=true:PreferNoSchedule';
const MOVED: Roles = { 'mini-2': 'agent', 'mini-3': 'server' };
const stage = stages();

let managed: ManagedFleet;
let fleet: Fleet;
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool: 'techno-tim', servers: 2, agents: 1, workloads: true });
  fleet = managed.fleet;
  await managed.addFile('inventory/group_vars/node.yml', stringify({ extra_agent_args: AGENT_ARGS }));
});
afterAll(() => managed?.close());

/** A static pod whose process has the pod's name as its last argument. */
function staticPod(name: string, variables: Readonly<Record<string, string>> = {}) {
  const command = ['/busybox', 'sh', '-c', 'trap exit TERM; /busybox sleep 86400 & wait', name];
  const env = Object.entries(variables).map(([variable, value]) => ({ name: variable, value }));
  const containers = [{ name, image: WORKLOAD_IMAGE, imagePullPolicy: 'Never', command, env }];
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers } };
  return { [`${DATA}/agent/pod-manifests/${name}.yaml`]: file(stringify(pod)) };
}

const processOf = async (host: string, pod: string): Promise<string> =>
  (await fleet.machine(host).try(`pgrep -f '^/busybox sh .* ${pod}$'`)).stdout;
const untilRunning = (host: string, pod: string): Promise<void> =>
  fleet.until(`${pod} runs on ${host}`, async () => (await processOf(host, pod)) !== '');

async function taintsOf(name: string): Promise<readonly string[]> {
  const node = await fleet.get<{ spec: { taints?: { key: string }[] } }>(`/api/v1/nodes/${name}`);
  return (node?.spec.taints ?? []).map(({ key }) => key).filter((key) => !key.startsWith('node.kubernetes.io/'));
}

async function passwordSecret(name: string): Promise<string | undefined> {
  const path = `/api/v1/namespaces/kube-system/secrets/${name}.node-password.k3s`;
  return (await fleet.get<{ metadata: { uid: string } }>(path))?.metadata.uid;
}

stage('a promotion is refused if its taint would keep a pod from its local-path volume', async () => {
  await fleet.create(STATEFUL_SETS, statefulSet('db', { tolerations: [] }));
  expectResult(await managed.dispatch({}), 'applied');
  await fleet.until('db-0 is ready', async () => (await readyPods(fleet, 'db')) === 1);
  const volume = `cd ${DATA}/storage/pvc-*_default_data-db-0 && stat -c %a .. . && cat starts`;
  expect(await fleet.machine('mini-3').run(volume)).toBe('700\n777\nstarted\n');
  const before = await fleet.pods('db');

  const run = await managed.dispatch(MOVED);

  expectRefusal(run, 'preflight', [fleet.calls('mini-3')]);
  for (const text of ['pod-placement', 'default/db-0', TAINT]) expect(run.outputs['failure-reason']).toContain(text);
  expect(await fleet.pods('db')).toEqual(before);
  await fleet.machine('mini-1').run('k3s kubectl delete statefulset/db pod/db-0 pvc/data-db-0');
});

stage('flags, taints, manifests, static pods and named files move with the role', async () => {
  const [demoted, promoted] = [fleet.machine('mini-2'), fleet.machine('mini-3')];
  const siteFiles = (text: string) => ({
    [`${DATA}/server/manifests/app.yaml`]: file(text),
    [`${DATA}/server/audit.yaml`]: file(text),
    ...staticPod('logger'),
  });
  await promoted.put(siteFiles('# old\n'));
  for (const server of [fleet.machine('mini-1'), demoted]) {
    const args = [`audit-policy-file=${DATA}/server/audit.yaml`, `advertise-address=${server.address}`];
    await server.put({
      ...siteFiles('# new\n'),
      ...staticPod('kube-vip', { cp_enable: 'true', address: VIRTUAL_ADDRESS }),
      [`${DATA}/server/manifests/traefik.yaml.skip`]: file(''),
      '/etc/rancher/k3s/config.yaml': file(stringify({ 'kube-apiserver-arg': args })),
    });
  }
  await promoted.run(`sed -i 's/--flannel-iface/${AGENT_ARGS} --node-label disk=slow &/' ${SYSTEMD}/k3s-node.service &&
    systemctl daemon-reload`);
  await fleet.kubectl('label node mini-3 pool=runners disk=slow');
  await fleet.kubectl('taint node mini-3 disk=slow:PreferNoSchedule ci=true:PreferNoSchedule');
  await Promise.all([untilRunning('mini-2', 'kube-vip'), untilRunning('mini-2', 'logger')]);
  await demoted.run(`ip addr add ${VIRTUAL_ADDRESS}/32 dev eth0`);
  const secrets = () => Promise.all(['mini-2', 'mini-3'].map(passwordSecret));
  const [before, logger] = [await secrets(), await processOf('mini-2', 'logger')];

  expectResult(await managed.dispatch(MOVED), 'applied');

  expect
    .soft({ demoted: await taintsOf('mini-2'), promoted: await taintsOf('mini-3') })
    .toEqual({ demoted: ['ci'], promoted: ['disk', TAINT] });
  expect.soft(await fleet.kubectl('get nodes -o name -l pool=runners')).toBe('node/mini-2\n');
  expect.soft(await fleet.kubectl('get nodes -o name -l disk=slow')).toBe('node/mini-3\n');
  expect.soft(await demoted.read(`${SYSTEMD}/k3s-node.service`)).toMatch(/pool=runners.*max-pods=250.*ci=true/s);
  expect.soft((await promoted.read(`${SYSTEMD}/k3s.service`))?.match(/pool=|max-pods|ci=|disk=/g)).toEqual(['disk=']);
  expect
    .soft(await promoted.run(`cd ${DATA}/server; cat manifests/traefik.yaml.skip manifests/app.yaml audit.yaml`))
    .toBe('# new\n# new\n');
  expect
    .soft(await promoted.run(`cd ${DATA}/server; cat manifests.demoted/app.yaml audit.yaml.replaced`))
    .toBe('# old\n# old\n');
  expect.soft(await promoted.read('/etc/rancher/k3s/config.yaml')).toContain(`advertise-address=${promoted.address}`);
  await untilRunning('mini-3', 'kube-vip');
  expect.soft(await demoted.read(`${DATA}/server/manifests/app.yaml`)).toBeNull();
  expect
    .soft({ kubeVip: await processOf('mini-2', 'kube-vip'), logger: await processOf('mini-2', 'logger') })
    .toEqual({ kubeVip: '', logger });
  expect.soft(await demoted.run('ip -o addr')).not.toContain(VIRTUAL_ADDRESS);
  expect.soft(await secrets()).toEqual(before);
});

stage('drift sees a server taint on an agent and a replaced machine, and an apply repairs both', async () => {
  const before = await passwordSecret('mini-2');
  await fleet.kubectl(`taint node mini-2 ${TAINT}=true:NoSchedule`);
  await fleet.machine('mini-2').run('rm /etc/rancher/node/password; systemctl restart --no-block k3s-node');
  await fleet.until('mini-2 is rejected', async () => String(await fleet.ready()) === 'mini-1,mini-3');
  const repairs = ['reset-node-password', 'await-ready', 'sync-taints'].map(
    (action) => `${action} ${fleet.calls('mini-2')}`,
  );
  expect.soft(stepsOf(await managed.dispatch(MOVED, { mode: 'drift' }))).toEqual(repairs);

  expectResult(await managed.dispatch(MOVED), 'applied');
  expect(await fleet.ready()).toContain('mini-2');
  expect(await taintsOf('mini-2')).toEqual(['ci']);
  expect([before, undefined]).not.toContain(await passwordSecret('mini-2'));
});

stage('no pod keeps running on a removed host', async () => {
  await untilRunning('mini-2', 'logger');
  expectResult(await managed.dispatch({ ...MOVED, 'mini-2': 'gone' }), 'applied');
  expect(await fleet.machine('mini-2').run('ps -e -o comm')).not.toMatch(/busybox|containerd/);
});
