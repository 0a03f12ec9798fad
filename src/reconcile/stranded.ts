import { lostPodNotes, serversGivenUp } from '../diagnosis/cluster/lost-pods.js';
import type { Note } from '../operations/refusal.js';
import { quoteCommands, STATUS } from '../operations/remedy.js';
import type { Preflight } from '../preflight/check.js';
import type { Facts } from '../state/facts.js';
import { valueOr } from '../state/observation.js';
import { describeStranded } from '../state/stranded.js';
import type { Clients } from './observe.js';

/**
 * The wait for a node's workloads skips the pods that the node no longer admits, because a later step may make room for
 * them. This names those that still have no node at the end of the run, and those that are still on a lost server.
 */
export async function strandedNotes(facts: Facts, { results }: Preflight, clients: Clients): Promise<readonly Note[]> {
  const mayHaveStranded =
    serversGivenUp(facts).length > 0 ||
    results.some(({ code, effect }) => code === 'pod-placement' && effect !== 'none') ||
    facts.hosts.some(
      (host) => host.did('sync-taints') || host.did('sync-labels') || host.did('clean-node') || host.did('delete-node'),
    );
  if (!mayHaveStranded) return [];
  const workloads = await clients.cluster.observeWorkloads(facts.members.apiServers);
  const unread = [workloads.pods, workloads.nodes, workloads.volumes, workloads.scaleSets].find(
    (each) => each.kind === 'unknown',
  );
  const message =
    unread === undefined
      ? describeStranded(workloads)
      : `Whether every pod has a node could not be checked: ${unread.why}. Run ${quoteCommands(STATUS)}.`;
  const lost = lostPodNotes(facts, valueOr(workloads.pods, []));
  return message === null ? lost : [...lost, { code: 'pods-stranded', message, hosts: [] }];
}
