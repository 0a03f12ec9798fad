import { inlineCommands } from '#core/operations/advice.js';
import type { Refusal, RefusalCode } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeferred } from '#core/state/lost-hosts/absence.js';
import { isDriftCheck } from '#core/state/run-kind.js';
import { listsWholeCluster } from '../cluster/unlisted.js';
import {
  type ClusterRow,
  type ClusterView,
  detectAllInCluster,
  detectFirstOnHost,
  type HostRow,
  type HostView,
  listRows,
} from '../conditions.js';
import { type Finding, findingToAdvice, findingToNotice } from '../finding.js';
import { findRootCause } from './status.js';

// The conditions that a successful run must not leave behind. A plan applies this check to the predicted state, and a
// run to the observed one. It does not depend on the planner, so a host that has no step cannot pass unnoticed.

const unhealthyCode = ({ member }: HostFacts): RefusalCode => (member === 'voter' ? 'unhealthy-voter' : 'not-ready');

interface EndStateRow extends HostRow {
  readonly code: RefusalCode | typeof unhealthyCode;
  /** k3s may get past the condition by itself, so a run that has taken a step waits for that. */
  readonly mayClear?: true;
  /** The condition does not fail a run whose change leaves the host alone. */
  readonly isMinor?: (host: HostFacts) => boolean;
}

const hasLeft = ({ desiredRole, isMember, runningRole, node }: HostFacts): boolean =>
  desiredRole === 'nobody' && !isMember && runningRole === null && node === null;

const HOST_END_STATE: HostView<EndStateRow> = {
  'offline-for-maintenance': { code: 'taken-out' },
  'left-inventory': { code: 'pending-change' },
  'still-member': { code: 'pending-change' },
  unreachable: { code: 'unreachable' },
  'services-unknown': { code: 'unreachable' },
  // An added agent awaits the playbook.
  'not-installed': { code: 'not-provisioned', isMinor: ({ desiredRole, node }) => desiredRole === 'agent' && !node },
  'runs-other-role': { code: unhealthyCode },
  stopped: { code: unhealthyCode },
  'crash-looping': { code: unhealthyCode, mayClear: true },
  starting: { code: unhealthyCode, mayClear: true },
  'not-voter': { code: 'pending-change', mayClear: true },
  'api-not-ready': { code: 'unhealthy-voter', mayClear: true },
  'foreign-ca': { code: 'not-ready' },
  'server-leftovers': { code: 'not-ready' },
  'server-labels': { code: 'not-ready' },
  'node-not-ready': { code: 'not-ready', mayClear: true, isMinor: () => true },
  // These explain one of the conditions above.
  'loss-unconfirmed': null,
  'engine-down': null,
  'taken-down': null,
  'certificate-expired': null,
  'foreign-datastore': null,
  'not-member': null,
  'datastore-lost': null,
  learner: null,
  'other-node-password': null,
  'outdated-join-url': null,
  'former-name': null,
  unregistered: null,
  // With these, the node works.
  'datastore-unknown': null,
  obstacle: null,
  'down-with-obstacle': null,
  'wrong-machine': null,
  'node-name-unknown': null,
  'no-token': null,
  'role-file-differs': null,
  'removal-requested': null,
  'left-cordoned': null,
  'missing-services': null,
  'readable-secret': null,
};

const CLUSTER_END_STATE: ClusterView<ClusterRow & { readonly code: RefusalCode }> = {
  'ghost-member': { code: 'ghost-member', applies: listsWholeCluster },
  // These block the run before it ends.
  'unfinished-migration': null,
  'split-server': null,
  'server-certificates-expired': null,
  'kubectl-failed': null,
  'second-cluster': null,
  'slow-api': null,
  'stale-commit': null,
  'members-untrusted': null,
  'nodes-unknown': null,
  // With these, the cluster works.
  'taken-out': null,
  'node-pressure': null,
  'no-login': null,
  'wrong-clock': null,
  'certificates-expiring': null,
  'unstarted-member': null,
  'unlisted-node': null,
  'inactive-guards': null,
  'pending-rollout': null,
  'headscale-server': null,
};

const HOST_ROWS = listRows(HOST_END_STATE);

type UnmetEndState = Finding & { readonly row: EndStateRow };

/** Null if the host is observed to work in its declared role, or to have left. */
export function findUnmetEndState(facts: Facts, host: HostFacts): UnmetEndState | null {
  return hasLeft(host) ? null : detectFirstOnHost(HOST_ROWS, facts, host);
}

/** Whether the run may succeed regardless. A drift check tolerates only an agent that is left to a later run. */
export function isTolerated(facts: Facts, host: HostFacts, { row }: UnmetEndState): boolean {
  if (isDriftCheck(facts.state.intent)) return isDeferred(facts, host);
  return isDeferred(facts, host) || (row.isMinor?.(host) === true && !host.isAffected);
}

/** The code says what the run has missed. The message gives the root cause, whose fix has to come first. */
export function refuseUnmet(facts: Facts, host: HostFacts, unmet: UnmetEndState): Refusal {
  const { code, mayClear } = unmet.row;
  const problem = inlineCommands(findRootCause(facts, host)?.advice ?? findingToAdvice(unmet));
  const refusal: Refusal = { code: typeof code === 'string' ? code : code(host), hosts: [host.name], ...problem };
  // A run that has changed nothing has no reason to expect an improvement.
  const hasTakenStep = facts.state.observed.done.length > 0;
  return mayClear && hasTakenStep ? { ...refusal, retryable: true } : refusal;
}

/**
 * Why a run that ends in this state has not succeeded; empty if it has. The etcd voters must be the declared servers,
 * each server's own API must be ready, and the nodes that the change affects must be Ready in their roles. `hosts` are
 * those that the run is responsible for. The cluster's member and Node lists must have been read.
 */
export function checkEndState(facts: Facts, hosts: readonly HostFacts[] = facts.hosts): readonly Refusal[] {
  return [...checkHostEndStates(facts, hosts), ...checkCluster(facts)];
}

export function checkHostEndStates(facts: Facts, hosts: readonly HostFacts[]): readonly Refusal[] {
  return hosts.flatMap((host) => {
    const unmet = findUnmetEndState(facts, host);
    return unmet === null || isTolerated(facts, host, unmet) ? [] : refuseUnmet(facts, host, unmet);
  });
}

function checkCluster(facts: Facts): readonly Refusal[] {
  return detectAllInCluster(listRows(CLUSTER_END_STATE), facts).map(({ row, ...found }) =>
    findingToNotice(row.code, found),
  );
}
