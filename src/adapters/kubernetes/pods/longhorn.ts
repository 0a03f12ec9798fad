// The kubectl queries for Longhorn's volumes. The meaning of each field is that of longhorn-manager 1.13.

import { type Known, known } from '#core/state/observed/known.js';
import type { Longhorn } from '#core/state/pods/longhorn.js';
import { keyOf } from '#core/state/pods/workloads.js';
import type { Kubectl } from '../kubectl/kubectl.js';
import { parseIfInstalled, query } from '../kubectl/query.js';

const REPLICAS = query(
  ['replicas.longhorn.io', '--all-namespaces'],
  {
    volume: '.spec.volumeName',
    node: '.spec.nodeID',
    healthyAt: '.spec.healthyAt',
    failedAt: '.spec.failedAt',
    // A replica that waits for its turn to be rebuilt does not run yet, so its actual state would hide it.
    desired: '.spec.desireState',
  },
  ({ volume, node, healthyAt, failedAt, desired }) => ({
    volume,
    node,
    isHealthy: failedAt === '' && healthyAt !== '',
    isBuilding: failedAt === '' && healthyAt === '' && node !== '' && desired === 'running',
  }),
);

const VOLUMES = query(
  ['volumes.longhorn.io', '--all-namespaces'],
  {
    name: '.metadata.name',
    namespace: '.status.kubernetesStatus.namespace',
    claim: '.status.kubernetesStatus.pvcName',
    attachedTo: '.status.currentNodeID',
    locality: '.spec.dataLocality',
    robustness: '.status.robustness',
    scheduled: '.status.conditions[?(@.type=="Scheduled")].status',
  },
  (cells) => cells,
);

const POLICY = query(
  ['settings.longhorn.io', '--all-namespaces', '--field-selector=metadata.name=node-drain-policy'],
  { value: '.value' },
  ({ value }) => value,
);

export async function observeLonghorn(kubectl: Kubectl): Promise<Known<Longhorn>> {
  const results = await kubectl.run([REPLICAS, VOLUMES, POLICY]);
  const [replicas, volumes] = [parseIfInstalled(REPLICAS, results[0]), parseIfInstalled(VOLUMES, results[1])];
  const policy = parseIfInstalled(POLICY, results[2]);
  if (replicas.kind === 'unknown') return replicas;
  if (volumes.kind === 'unknown') return volumes;
  if (policy.kind === 'unknown') return policy;
  const byName = new Map(volumes.value.map((volume) => [volume.name, volume]));
  return known({
    policy: policy.value.join(),
    volumes: [...Map.groupBy(replicas.value, ({ volume }) => volume)].map(([name, own]) => {
      const { namespace = '', claim, attachedTo = '', locality, robustness, scheduled } = byName.get(name) ?? {};
      return {
        name: claim ? keyOf({ namespace, name: claim }) : name,
        healthyOn: own.flatMap(({ node, isHealthy }) => (isHealthy ? node : [])),
        attachedTo,
        isPinned: locality === 'strict-local',
        isRebuilding: own.some(({ isBuilding }) => isBuilding) || (robustness === 'degraded' && scheduled !== 'False'),
      };
    }),
  });
}
