import type { Demand, Workload } from '../state/baseline.js';
import { type Known, known } from '../state/observation.js';
import type { NamespacedName } from '../state/workloads.js';
import { type Query, query } from './query.js';
import type { Servers } from './servers.js';
import { NAME_FIELDS } from './workloads.js';

const RESOURCES: ReadonlyMap<string, string> = new Map([
  ['Deployment', 'deployments.apps'],
  ['ReplicaSet', 'replicasets.apps'],
  ['StatefulSet', 'statefulsets.apps'],
  ['DaemonSet', 'daemonsets.apps'],
  ['Node', 'nodes'],
]);

/** Operators whose work ends, such as Tekton and Argo Workflows, report that with a completion time or a phase. */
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
  phase: '.status.phase',
};

const countOf = (cell: string): number | null => (/^\d+$/.test(cell) ? Number(cell) : null);

/** kubectl also finds a resource by `KIND.GROUP`. */
function demandQuery(kind: string): Query<Demand & NamespacedName> {
  const hasStatus = ({ observed }: typeof FIELDS): boolean => kind === 'Deployment' && observed !== '';
  return query([RESOURCES.get(kind) ?? kind, '--all-namespaces'], FIELDS, (cells) => ({
    namespace: cells.namespace,
    name: cells.name,
    replicas: countOf(cells.replicas),
    daemons: countOf(cells.daemons),
    isEditPending: hasStatus(cells) && cells.observed !== cells.generation,
    ready: hasStatus(cells) ? Number(cells.ready) : null,
    isOver: Boolean(cells.deleted || cells.completed || cells.finished) || cells.phase === 'Succeeded',
  }));
}

/** Reads the object of each workload, with one list for each kind. The demand is null if the object does not exist. */
export async function readDemands<T extends Workload>(
  servers: Servers,
  workloads: readonly T[],
): Promise<readonly (readonly [T, Known<Demand | null>])[]> {
  const lists = [...Map.groupBy(workloads, ({ kind }) => kind)].map(([kind, own]) => ({ ...demandQuery(kind), own }));
  const results = lists.length === 0 ? [] : await servers.run(lists);
  return lists.flatMap(({ parse, own }, index) => {
    const listed = parse(results[index]);
    return own.map((workload) => {
      // A pod's owner can be cluster-scoped.
      const isIt = ({ namespace, name }: NamespacedName): boolean =>
        name === workload.name && ['', workload.namespace].includes(namespace);
      return [workload, listed.kind === 'unknown' ? listed : known(listed.value.find(isIt) ?? null)] as const;
    });
  });
}
