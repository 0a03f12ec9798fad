import { optionValue } from '../../options.js';
import { matchesNode } from '../../state/scheduling.js';
import { keyOf, type Volume } from '../../state/workloads.js';
import type { Displaced } from './end-state.js';
import { type Finding, fail, type Subject, unread, warn } from './subject.js';

export function checkVolumes(
  { workloads, node, isRemoved, removed, pods }: Subject,
  displaced: readonly Displaced[],
): readonly Finding[] {
  const { volumes, nodes } = workloads;
  if (volumes.kind === 'unknown') return unread('PersistentVolumes', volumes, { isRequired: isRemoved });
  if (nodes.kind === 'unknown') return unread('Nodes', nodes, { isRequired: isRemoved });
  if (workloads.pods.kind === 'unknown') return unread('pods', workloads.pods, { isRequired: isRemoved });
  const ephemeral = new Set(
    workloads.pods.value.flatMap(({ namespace, ephemeralClaims }) =>
      ephemeralClaims.map((name) => keyOf({ namespace, name })),
    ),
  );
  const isConfined = (terms: NonNullable<Volume['nodeAffinity']>): boolean => {
    const names = nodes.value.filter((each) => matchesNode(terms, each)).map(({ name }) => name);
    return names.includes(node) && names.every((name) => name === node || removed.includes(name));
  };
  const local = volumes.value.flatMap(({ name, claim, nodeAffinity, isHostPath }) => {
    if (claim === null || ephemeral.has(keyOf(claim))) return [];
    const users = pods.filter((pod) => pod.namespace === claim.namespace && pod.claims.includes(claim.name));
    if (!isRemoved && users.length === 0) return [];
    // Without node affinity, only its pods show where a hostPath volume has its data.
    if (!(nodeAffinity === null ? isHostPath && users.length > 0 : isConfined(nodeAffinity))) return [];
    return `${name} (${[`claim ${keyOf(claim)}`, ...users.map((pod) => `pod ${keyOf(pod)}`)].join(', ')})`;
  });
  if (!isRemoved) {
    const isShutOut = displaced.some((each) => each.node === node && each.placeable.claims.length > 0);
    return warn(
      `These volumes exist only on ${node}, so their pods cannot use them until it ${isShutOut ? 'admits them again' : 'is uncordoned'}`,
      local,
      'Plan for the downtime, or move the data to replicated storage.',
    );
  }
  return fail(
    `${node} is being removed, but these volumes exist only there`,
    local,
    `Move the data and delete the claims. To abandon the data, set ${optionValue('ignore-preflight', 'local-volumes')}.`,
  ).map((each) => ({ ...each, namesOverride: true }));
}
