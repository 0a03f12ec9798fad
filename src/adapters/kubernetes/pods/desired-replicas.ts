// Reads how many pods a workload wants, from its own object. A Deployment that was scaled down during a drain, for
// example, will never have as many ready pods as before, so the run must not wait for them.

import { type Known, known } from '#core/state/observed/known.js';
import type { Workload } from '#core/state/pods/baseline.js';
import type { DesiredReplicas } from '#core/state/pods/comparison.js';
import type { NamespacedName } from '#core/state/pods/workloads.js';
import type { Servers } from '../kubectl/failover.js';
import { parseIfInstalled, type Query, query } from '../kubectl/query.js';
import { NAME_FIELDS } from './workloads.js';

const RESOURCES: ReadonlyMap<string, string> = new Map([
  ['Deployment', 'deployments.apps'],
  ['ReplicaSet', 'replicasets.apps'],
  ['StatefulSet', 'statefulsets.apps'],
  ['DaemonSet', 'daemonsets.apps'],
  ['Node', 'nodes'],
]);

/** Operators whose work ends, such as Tekton, Argo Workflows and Velero, report that with a time or a phase. */
const FIELDS = {
  ...NAME_FIELDS,
  deleted: '.metadata.deletionTimestamp',
  generation: '.metadata.generation',
  observed: '.status.observedGeneration',
  ready: '.status.readyReplicas',
  replicas: '.spec.replicas',
  daemons: '.status.desiredNumberScheduled',
  completed: '.status.completionTime',
  finished: '.status.finishedAt',
  ended: '.status.completionTimestamp',
  phase: '.status.phase',
};

const parseCount = (cell: string): number | null => (/^\d+$/.test(cell) ? Number(cell) : null);

/** Lists the objects of one kind. A custom resource's kind is `KIND.GROUP`, by which kubectl finds it as well. */
function desiredReplicasQuery(kind: string): Query<DesiredReplicas & NamespacedName> {
  // Only a Deployment's status is used, and it has none until its controller has seen it.
  const hasStatus = ({ observed }: typeof FIELDS): boolean => kind === 'Deployment' && observed !== '';
  return query([RESOURCES.get(kind) ?? kind, '--all-namespaces'], FIELDS, (cells) => ({
    namespace: cells.namespace,
    name: cells.name,
    replicas: parseCount(cells.replicas),
    daemons: parseCount(cells.daemons),
    isEditPending: hasStatus(cells) && cells.observed !== cells.generation,
    ready: hasStatus(cells) ? Number(cells.ready) : null,
    isOver: Boolean(cells.deleted || cells.completed || cells.finished || cells.ended) || cells.phase === 'Succeeded',
  }));
}

/** Pairs each workload with what its object says, or with null if that object does not exist. Lists each kind once. */
export async function readDesiredReplicas<T extends Workload>(
  servers: Servers,
  workloads: readonly T[],
): Promise<readonly (readonly [T, Known<DesiredReplicas | null>])[]> {
  const byKind = Map.groupBy(workloads, ({ kind }) => kind);
  const lists = [...byKind].map(([kind, own]) => ({ ...desiredReplicasQuery(kind), own }));
  const results = lists.length === 0 ? [] : await servers.run(lists);
  return lists.flatMap(({ own, ...request }, index) => {
    const listed = parseIfInstalled(request, results[index]);
    return own.map((workload): readonly [T, Known<DesiredReplicas | null>] => {
      if (listed.kind === 'unknown') return [workload, listed];
      // A pod's owner can be cluster-scoped, in which case it has no namespace.
      const object = listed.value.find(
        ({ namespace, name }) => name === workload.name && ['', workload.namespace].includes(namespace),
      );
      return [workload, known(object ?? null)];
    });
  });
}
