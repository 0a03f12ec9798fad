import { buildLostPodNotes, listServersGivenUp } from '#core/diagnosis/lost-hosts/pods.js';
import type { Note } from '#core/operations/refusal.js';
import { quoteCommands, STATUS } from '#core/operations/remedy.js';
import type { Preflight } from '#core/preflight/check.js';
import type { Facts } from '#core/state/facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { describeUnschedulable } from '#core/state/pods/unschedulable.js';
import type { Workloads } from '#core/state/pods/workloads.js';

/** After these steps, a pod may no longer fit the node that it ran on. */
const CHANGES_PLACEMENT = ['sync-taints', 'sync-labels', 'clean-node', 'delete-node'] as const;

/**
 * The wait for a node's workloads skips the pods that the node no longer admits, because a later step may make room for
 * them. This names those that still have no node at the end of the run, and those that are still on a lost server.
 */
export async function checkForUnschedulablePods(
  facts: Facts,
  preflight: Preflight,
  readWorkloads: () => Promise<Workloads>,
): Promise<readonly Note[]> {
  if (!mayHaveUnschedulablePods(facts, preflight)) return [];
  const workloads = await readWorkloads();
  const message = describeUnschedulablePods(workloads);
  const notes = [...buildLostPodNotes(facts, valueOr(workloads.pods, []))];
  if (message !== null) notes.push({ code: 'pods-stranded', message, hosts: [] });
  return notes;
}

function mayHaveUnschedulablePods(facts: Facts, { results }: Preflight): boolean {
  return (
    listServersGivenUp(facts).length > 0 ||
    results.some(({ code, effect }) => code === 'pod-placement' && effect !== 'none') ||
    facts.hosts.some((host) => CHANGES_PLACEMENT.some((action) => host.did(action)))
  );
}

/** Null if every pod has a node. */
function describeUnschedulablePods(workloads: Workloads): string | null {
  const { pods, nodes, volumes, scaleSets } = workloads;
  const unread = [pods, nodes, volumes, scaleSets].find((list) => list.kind === 'unknown');
  if (unread === undefined) return describeUnschedulable(workloads);
  return `Whether every pod has a node could not be checked: ${unread.why}. Run ${quoteCommands(STATUS)}.`;
}
