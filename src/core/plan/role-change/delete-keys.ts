import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { hasAgentToken } from '#core/state/purge-keys.js';
import { snapshotFirst } from '../etcd/snapshot.js';
import { step } from '../host-plan.js';

// A demoted server has the CA keys and an archive of its datastore, which a privileged job could read. If the agents
// join with the server token, a job on any of them can fetch those keys anyway, and the archive is kept as a backup.
// If they have a token of their own, the demotion deletes both before it starts the agent.

/** Empty if the archive stays. A resumed demotion has no snapshot of its own yet, so it saves one. */
export function deleteKeysSteps(facts: Facts, host: HostFacts): readonly Step[] {
  if (!hasAgentToken(facts) || !isDemotedMember(facts, host) || !isDataSafeElsewhere(facts)) return [];
  return [
    ...snapshotFirst(facts, `The datastore on ${host.name} is about to be deleted.`),
    step(host, { action: 'purge-keys' }, "A job on an agent must not find the cluster's keys."),
  ];
}

/**
 * The datastore must be a copy of the cluster's. That of a reinstalled machine, or of a server that a recovery has left
 * behind, may hold data that no snapshot has. The former has another identity, and the latter was not removed.
 */
function isDemotedMember({ members, state }: Facts, host: HostFacts): boolean {
  const { rollsBack, recovery } = state.intent;
  // A rollback finishes a demotion, but also undoes a promotion, whose plan has shown no deletion.
  const isPlanned = recovery === undefined && (rollsBack === undefined || host.entry.before?.role === 'server');
  // If the leaving server ran k3s's etcd controller, the Node records the removal only after another has taken over.
  const wasRemoved = host.did('confirm-removed') || host.node?.previouslyRemoved === true;
  return host.desiredRole === 'agent' && isPlanned && wasRemoved && host.current?.clusterId === members.identity;
}

/** The way back from an unfinished upgrade may be a snapshot in the archive. */
function isDataSafeElsewhere({ members, hosts }: Facts): boolean {
  const hasRemainingServer = hosts.some(
    ({ isHealthyVoter, desiredRole }) => isHealthyVoter && desiredRole === 'server',
  );
  const isEtcdHealthy = members.healthyVoters.length === members.all.length;
  return hasRemainingServer && isEtcdHealthy && members.record?.maintenance === undefined;
}
