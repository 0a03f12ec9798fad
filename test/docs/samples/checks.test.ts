import { expect } from 'vitest';
import { observeWorkloads } from '#adapters/kubernetes/pods/workloads.js';
import { FakeCluster, N1 } from '../../adapters/kubernetes/fake-cluster.js';
import { putPod, READY } from '../../adapters/kubernetes/objects.js';
import { minis, testSpecialCase } from './operator.js';

/** A database whose only replica runs on mini4, with a PodDisruptionBudget. */
function database(minAvailable: number) {
  const cluster = new FakeCluster(1);
  for (const name of minis(1, 2, 3, 4, 5)) cluster.node(name);
  putPod(cluster, 'db-0', { owner: 'StatefulSet', spec: { nodeName: 'mini4' }, status: READY });
  cluster.put('poddisruptionbudgets.policy', {
    metadata: { name: 'db', namespace: 'apps' },
    spec: { minAvailable, selector: { matchLabels: { app: 'db' } } },
    status: { disruptionsAllowed: 1 - minAvailable, expectedPods: 1, desiredHealthy: minAvailable, currentHealthy: 1 },
  });
  return () => observeWorkloads(cluster.kubectlOn(N1), 'app=runner');
}

testSpecialCase('a failed check changes nothing, and the apply passes once the cause is fixed', async (operator) => {
  await operator.adopt();
  await operator.run('move mini3 mini4');
  const before = operator.session.state;
  expect(await operator.commitAndApply({ workloads: database(1), fails: true })).toContain('disruption-budgets');
  expect(operator.session.state).toEqual(before);
  await operator.run('apply', { workloads: database(0) });
  await operator.expectRoles([1, 2, 4], [3, 5]);
});
