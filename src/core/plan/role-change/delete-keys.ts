import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { losesServerToken } from '#core/state/purge-keys.js';
import { mayHoldWayBack } from '#core/state/upgrade/way-back.js';
import { snapshotFirst } from '../etcd/snapshot.js';
import { step } from '../host-plan.js';

// A demoted server has the CA keys and an archive of its datastore, which a privileged job could read. The demotion
// deletes both before it starts the agent, if that keeps the keys from such a job, if the operator was shown the
// deletion, and if the cluster can do without the archive.

/** Empty if the archive stays. A resumed demotion has no snapshot of its own yet, so it saves one. */
export function deleteKeysSteps(facts: Facts, host: HostFacts): readonly Step[] {
  if (!losesServerToken(facts, host) || facts.state.intent.announcedDeletions?.includes(host.name) === false) return [];
  if (!isDemotedMember(facts, host) || !isDataSafeElsewhere(facts) || mayHoldWayBack(facts, host)) return [];
  return [
    ...snapshotFirst(facts, `The datastore on ${host.name} is about to be deleted.`),
    step(host, { action: 'purge-keys' }, "A job on an agent must not find the cluster's keys."),
  ];
}

/**
 * A reinstalled machine, or a server that a recovery has left behind, may hold data that no snapshot has. So the host
 * must have this cluster's identity, and must have left etcd through the removal of its member.
 */
function isDemotedMember({ members, state }: Facts, host: HostFacts): boolean {
  const { rollsBack, recovery } = state.intent;
  // A rollback finishes a demotion, but also undoes a promotion, whose plan has shown no deletion.
  const isPlanned = recovery === undefined && (rollsBack === undefined || host.entry.before?.role === 'server');
  // k3s records the removal on the Node. If this host ran that controller, the record waits for a leader election.
  const wasRemoved = host.did('confirm-removed') || host.node?.previouslyRemoved === true;
  return host.desiredRole === 'agent' && isPlanned && wasRemoved && host.current?.clusterId === members.identity;
}

function isDataSafeElsewhere({ members, hosts }: Facts): boolean {
  const hasRemainingServer = hosts.some(
    ({ isHealthyVoter, desiredRole }) => isHealthyVoter && desiredRole === 'server',
  );
  const isEtcdHealthy = members.healthyVoters.length === members.all.length;
  return hasRemainingServer && isEtcdHealthy;
}
