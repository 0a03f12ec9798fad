import { formatIgnoreOption } from '#core/messages/option-names.js';
import { matchesNode } from '#core/state/pods/scheduling.js';
import { keyOf, type Pod, type SchedulingNode, type Volume } from '#core/state/pods/workloads.js';
import type { Disruption } from './disruption.js';
import type { Displaced } from './end-state.js';
import { failIfAny, type NodeResult, reportUnread, warnIfAny } from './results.js';

/**
 * Checks the claimed volumes whose data exists only on this node. A drain makes them unavailable for a while, which is
 * a warning. Removing the node would lose the data, which is a failure.
 */
export function checkVolumes(disruption: Disruption, displaced: readonly Displaced[]): readonly NodeResult[] {
  const { workloads, node, isRemoved } = disruption;
  const { volumes, nodes, pods } = workloads;
  if (volumes.kind === 'unknown') return reportUnread('PersistentVolumes', volumes, { isRequired: isRemoved });
  if (nodes.kind === 'unknown') return reportUnread('Nodes', nodes, { isRequired: isRemoved });
  if (pods.kind === 'unknown') return reportUnread('pods', pods, { isRequired: isRemoved });
  const localVolumes = describeLocalVolumes(disruption, volumes.value, nodes.value, pods.value);

  if (isRemoved) {
    const override = formatIgnoreOption('local-volumes');
    const fix = `Move the data and delete the claims. To abandon the data, set ${override}.`;
    const failures = failIfAny(`${node} is being removed, but these volumes exist only there`, localVolumes, fix);
    return failures.map((failure) => ({ ...failure, namesOverride: true }));
  }
  const rejectsPodsAfterwards = displaced.some((each) => each.node === node && each.placeable.claims.length > 0);
  const until = rejectsPodsAfterwards ? 'admits them again' : 'is uncordoned';
  return warnIfAny(
    `These volumes exist only on ${node}, so their pods cannot use them until it ${until}`,
    localVolumes,
    'Plan for the downtime, or move the data to replicated storage.',
  );
}

/** Each affected volume with its claim and its pods, such as `pv-1 (claim db/data, pod db/postgres-0)`. */
function describeLocalVolumes(
  { node, isRemoved, removedNodes, evictedPods }: Disruption,
  volumes: readonly Volume[],
  nodes: readonly SchedulingNode[],
  allPods: readonly Pod[],
): readonly string[] {
  // The data of an ephemeral claim ends with its pod anyway.
  const ephemeralClaims = new Set(
    allPods.flatMap(({ namespace, ephemeralClaims }) => ephemeralClaims.map((name) => keyOf({ namespace, name }))),
  );
  const existsOnlyHere = ({ nodeAffinity, isHostPath }: Volume, users: readonly Pod[]): boolean => {
    // Without node affinity, only its pods show where a hostPath volume has its data.
    if (nodeAffinity === null) return isHostPath && users.length > 0;
    const names = nodes.filter((each) => matchesNode(nodeAffinity, each)).map(({ name }) => name);
    return names.includes(node) && names.every((name) => name === node || removedNodes.includes(name));
  };
  return volumes.flatMap((volume) => {
    const { claim } = volume;
    if (claim === null || ephemeralClaims.has(keyOf(claim))) return [];
    const users = evictedPods.filter((pod) => pod.namespace === claim.namespace && pod.claims.includes(claim.name));
    const isAffected = isRemoved || users.length > 0;
    if (!isAffected || !existsOnlyHere(volume, users)) return [];
    const details = [`claim ${keyOf(claim)}`, ...users.map((pod) => `pod ${keyOf(pod)}`)];
    return `${volume.name} (${details.join(', ')})`;
  });
}
