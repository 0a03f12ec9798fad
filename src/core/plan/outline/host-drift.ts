import { findUnmetEndState } from '#core/diagnosis/views/end-state.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';

/**
 * Describes the drift of a host whose inventory entry has not changed, by what the steps correct there. The result is a
 * list of clauses, such as "the role file is missing". An update of the guards to this release is not drift.
 */
export function describeHostDrift(facts: Facts, host: HostFacts, steps: readonly Step[]): readonly string[] {
  const clauses = new Set<string>();
  const unmet = findUnmetEndState(facts, host);
  if (unmet !== null) clauses.add(asClause(unmet.cause));
  let hasDrained = false;
  for (const step of steps) {
    hasDrained ||= step.action === 'drain';
    // After a drain, these steps only undo the run's own cordon and fence.
    if (hasDrained && (step.action === 'uncordon' || step.action === 'write-role')) continue;
    for (const clause of [describeCorrection(host, step)].flat()) clauses.add(clause);
  }
  return [...clauses];
}

function asClause(sentence: string): string {
  return sentence.replace(/^The /, 'the ').replace(/\.$/, '');
}

/** What one step corrects, as one clause, several or none. */
function describeCorrection(host: HostFacts, step: Step): string | readonly string[] {
  const { current, desiredRole } = host;
  if (current === null) return [];
  switch (step.action) {
    case 'install-guards':
      if (current.hasEarlierGuards) return [];
      return current.guardDifferences?.length ? current.guardDifferences : 'the guards are not installed';
    case 'write-role':
      if (current.roleFile === desiredRole) return [];
      if (current.roleFile === null) return 'the role file is missing';
      return host.hasFenceFile ? 'the host is fenced' : `the role file says ${current.roleFile}`;
    case 'write-join-url':
      // A plan may change the URL and later change it back.
      if (current.joinUrl === step.url) return [];
      return `the join URL is ${current.joinUrl || 'empty'} instead of ${step.url || 'empty'}`;
    case 'write-tls-sans':
      return "the TLS SANs are not the inventory's";
    case 'write-identity':
      return current.clusterId === step.identity
        ? 'a promotion was not finished'
        : "this cluster's identity is not recorded";
    case 'clean-agent':
      if (host.isSteady) return [];
      return (current.serverLeftovers ?? []).map((each) => `a server's configuration remains (${each})`);
    case 'protect-secrets':
      return `other users can read a secret in ${step.paths.join(', ')}`;
    case 'stop-service':
      if (step.role === desiredRole) return [];
      return step.isIdle ? `the ${step.role} container is up and idle` : `the k3s ${step.role} has been started`;
    case 'restart-service': {
      if (!host.service(step.role)?.guarded) return 'the guards are not active';
      const outdated = current.hasStaleJoinUrl ? [...host.staleSettings, 'join URL'] : host.staleSettings;
      return outdated.map((setting) => `k3s runs with an earlier ${setting}`);
    }
    case 'sync-taints':
      // Before a role starts, its taints are set whatever the Node has.
      if (host.runningRole !== desiredRole) return [];
      return [
        ...step.add.map((each) => `the Node lacks the taint ${each}`),
        ...step.remove.map((each) => `the Node has the taint ${each}`),
      ];
    case 'uncordon':
      return 'fleet-role has left the Node cordoned';
    case 'cancel-removal':
      return 'its removal from etcd has been requested';
    case 'reset-node-password':
      return 'the cluster has the node password of another machine';
    case 'record-recovery':
    case 'unmark-recovery':
      return 'the files of the latest recovery are out of date';
    // The host's unmet end state, or another step, explains these.
    case 'prepare-service':
    case 'sync-labels':
    case 'start-service':
    case 'carry-volumes':
    case 'set-datastore-aside':
    case 'purge-keys':
    case 'remove-guards':
    case 'mark-recovery':
    case 'back-up-datastore':
    case 'reset-cluster':
    case 'undo-reset':
    case 'snapshot':
    case 'drain':
    case 'remove-member':
    case 'confirm-removed':
    case 'delete-node':
    case 'await-voter':
    case 'await-ready':
    case 'await-workloads':
    case 'settle':
    case 'clean-node':
    case 'run-command':
    case 'await-deadline':
    case 'take-out':
    case 'take-back':
    case 'record-node':
    case 'record-maintenance':
    case 'end-maintenance':
      return [];
  }
}
