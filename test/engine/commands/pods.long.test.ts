import { beforeEach, expect, test } from 'vitest';
import { observeWorkloads } from '#adapters/kubernetes/pods/workloads.js';
import { FakeCluster, N1 } from '../../adapters/kubernetes/fake-cluster.js';
import { putDnsDeployment, putDnsPod, putPod, waiting } from '../../adapters/kubernetes/objects.js';
import { powerOff } from '../../model/events.js';
import { machineOf, quiesce } from '../../model/fleet.js';
import { adopted, flat, MOVE } from './five-hosts.js';

let cluster: FakeCluster;
beforeEach(() => {
  cluster = new FakeCluster(3);
  for (const name of ['n4', 'n5']) cluster.node(name);
});
const read = () => observeWorkloads(cluster.kubectlOn(N1), 'app=runner');

test('a move that strands a pod is refused, and with the override its result and status name the pod', async () => {
  const nodeSelector = { 'node-role.kubernetes.io/etcd': 'true', disk: 'ssd' };
  const workloads = (state) => {
    const isServer = machineOf(state, 'n3').server === 'runs';
    cluster.node('n3', { labels: isServer ? nodeSelector : { disk: 'ssd' } });
    putPod(cluster, 'db-0', { spec: { nodeName: isServer ? 'n3' : undefined, nodeSelector } });
    return read();
  };
  const session = await adopted();
  session.edit(MOVE);
  session.commit();
  for (const command of ['apply --dry-run', 'apply'])
    expect(flat(await session.run(command, { workloads, exitCode: 1 }))).toMatch(
      /for good: apps\/db-0 .*--ignore-preflight pod-placement/,
    );
  const applied = flat(await session.run('apply --ignore-preflight pod-placement', { workloads }));
  expect(applied).toMatch(/No node can run these pods: apps\/db-0 .*Applied/);
  expect(flat(await session.run('status', { workloads }))).toContain('No node can run these pods: apps/db-0');
});

test('status fails while cluster DNS is down or cannot be read', async () => {
  const session = await adopted();
  const status = async (exitCode: number) => flat(await session.run('status', { workloads: read, exitCode }));
  expect(await status(0)).not.toContain('DNS');
  putDnsDeployment(cluster, { a: 0 }, 0);
  expect(await status(1)).toMatch(/scaled to 0.*# on n1 .*kubectl scale deployment .* --replicas=1/);
  putDnsDeployment(cluster, { a: 1 });
  expect(await status(1)).toMatch(/Cluster DNS is down.*has no pod.*kubectl describe deployment/);
  putDnsPod(cluster, 'coredns-a-1', 'n2', waiting('ImagePullBackOff'));
  expect(await status(1)).toMatch(/coredns-a-1 on n2 is in ImagePullBackOff.*kubectl describe pod/);
  putDnsPod(cluster, 'coredns-a-1', 'n2');
  expect(await status(0)).not.toContain('DNS');
  cluster.down.add('n1');
  expect(await status(1)).toContain('[api-unavailable] The Kubernetes API is too slow or failing');
});

test('a move whose pods cannot be listed at the end says that it has not checked them', async () => {
  const workloads = (state) => {
    if (machineOf(state, 'n3').server !== 'runs') cluster.down.add('n1');
    return read();
  };
  const session = await adopted();
  session.edit(MOVE);
  session.commit();
  expect(flat(await session.run('apply', { workloads }))).toMatch(
    /every pod has a node could not be checked: .*fleet-role status/,
  );
});

test('the replacement of a server that has only just died says what is still down, and how to move it', async () => {
  const session = await adopted();
  session.state = quiesce(powerOff(session.state, 'n3'));
  putDnsDeployment(cluster, { a: 1 });
  putDnsPod(cluster, 'coredns-a-1', 'n3');
  putPod(cluster, 'logs', { owner: 'DaemonSet', spec: { nodeName: 'n3' } });
  await session.run('move n3 n4 --lost');
  session.commit();
  expect
    .soft(flat(await session.run('apply', { workloads: read })))
    .toMatch(
      /Cluster DNS is down\. These pods are down with n3: kube-system\/coredns-a-1\. .*delete pod .*spec.nodeName=n3/,
    );
  cluster.put('nodes', { metadata: { name: 'n3' }, status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } });
  expect(flat(await session.run('status', { workloads: read, exitCode: 1 }))).toMatch(
    /whose Node is not Ready.*delete pod -n kube-system coredns-a-1 --wait=false/,
  );
});
