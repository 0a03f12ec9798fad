import type { Refusal, RefusalCode } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { findAbsence } from '#core/state/lost-hosts/absence.js';
import { hasLostNode } from '#core/state/lost-hosts/deferred-work.js';
import { rejoinTarget } from '#core/state/run-kind.js';
import { mayStillMigrate } from '../cluster/unfinished-migration.js';
import {
  type ClusterRow,
  type ClusterView,
  detectAllInCluster,
  detectFirstOnHost,
  type HostRow,
  type HostView,
  listRows,
} from '../conditions.js';
import { findingToNotice } from '../finding.js';

// The conditions that forbid every step on a host, or in a cluster, and the codes of their refusals. The rows are in
// order of priority, and only the first that holds is reported.

/**
 * What a blocker puts in doubt. A caller names the concerns that its steps depend on.
 *
 * - `access`: whether fleet-role can inspect and change the host.
 * - `installation`: whether k3s is installed.
 * - `machine`: whether the host's address leads to the right machine.
 * - `node`: which Node is the host's.
 * - `files`: whether the host's datastore could be inspected.
 * - `datastore`: whether an etcd member still has its data.
 */
type HostConcern = 'access' | 'installation' | 'machine' | 'node' | 'files' | 'datastore';

interface HostBlocker extends HostRow {
  readonly code: RefusalCode;
  readonly concern: HostConcern;
}

/** An unreachable host is never assumed to match the inventory, unless it has left or the operator calls it lost. */
function mustBeReached(facts: Facts, host: HostFacts): boolean {
  return host.observation !== null && findAbsence(facts, host)?.treatment !== 'removed';
}

const HOST_BLOCKERS: HostView<HostBlocker> = {
  'offline-for-maintenance': { code: 'taken-out', concern: 'access' },
  'loss-unconfirmed': { code: 'unreachable', concern: 'access' },
  unreachable: { code: 'unreachable', concern: 'access', applies: mustBeReached },
  'not-installed': {
    code: 'not-provisioned',
    concern: 'installation',
    // A new Mac has no Compose project. That is an obstacle too, but the installation is its fix.
    applies: ({ state }, { desiredRole, current }) =>
      state.observed.isLive && (desiredRole === 'server' || (desiredRole === 'agent' && current?.obstacle != null)),
  },
  'engine-down': { code: 'obstacle', concern: 'access' },
  'taken-down': { code: 'obstacle', concern: 'access' },
  'services-unknown': { code: 'obstacle', concern: 'access' },
  obstacle: { code: 'obstacle', concern: 'access' },
  'wrong-machine': { code: 'unknown-node', concern: 'machine' },
  'former-name': { code: 'unknown-node', concern: 'node' },
  unregistered: { code: 'unknown-node', concern: 'node', applies: (facts, host) => !hasLostNode(facts, host) },
  'datastore-unknown': { code: 'unknown-state', concern: 'files' },
  'node-name-unknown': { code: 'unknown-node', concern: 'node' },
  'datastore-lost': {
    code: 'needs-rejoin',
    concern: 'datastore',
    // A server that this run rejoins has no datastore until it has started and joined.
    applies: (_, host) => host.isMember && !host.needsRejoin && !host.did('start-service'),
  },
  // A run repairs the rest, or fails at its end.
  'foreign-datastore': null,
  'left-inventory': null,
  'runs-other-role': null,
  'still-member': null,
  'not-member': null,
  'server-leftovers': null,
  'server-labels': null,
  'foreign-ca': null,
  'other-node-password': null,
  'outdated-join-url': null,
  'no-token': null,
  'certificate-expired': null,
  'crash-looping': null,
  'down-with-obstacle': null,
  starting: null,
  stopped: null,
  learner: null,
  'not-voter': null,
  'api-not-ready': null,
  'node-not-ready': null,
  'role-file-differs': null,
  'removal-requested': null,
  'left-cordoned': null,
  'missing-services': null,
  'readable-secret': null,
};

/** Returns a function that gives a host's first blocker among those with these concerns, or null. */
export function createHostBlockerCheck(
  ...concerns: readonly HostConcern[]
): (facts: Facts, host: HostFacts) => Refusal | null {
  const rows = listRows(HOST_BLOCKERS).filter(([, { concern }]) => concerns.includes(concern));
  return (facts, host) => {
    const found = detectFirstOnHost(rows, facts, host);
    if (found === null) return null;
    return findingToNotice(found.row.code, { ...found, hosts: [host.name, ...(found.others ?? [])] });
  };
}

/**
 * What a blocker of the cluster puts in doubt.
 *
 * - `login`: whether anything could be observed at all.
 * - `migration`: whether the only server runs on the datastore that has the cluster's data.
 * - `layout`: whether every server runs etcd, an API server and a kubelet.
 * - `kubectl`: whether kubectl works on the servers.
 * - `identity`: which cluster is the managed one.
 * - `readiness`: whether a server that has not answered is busy or has failed.
 * - `commit`: whether this run's commit may be applied.
 * - `lists`: the lists of etcd members and of Nodes.
 */
export type ClusterConcern =
  'login' | 'migration' | 'layout' | 'kubectl' | 'identity' | 'readiness' | 'commit' | 'lists';

interface ClusterBlocker extends ClusterRow {
  readonly code: RefusalCode;
  readonly concern: ClusterConcern;
  /** Set if the blocker also puts the findings on single hosts in doubt. The refusal passes it on to the report. */
  readonly situation?: Refusal['situation'];
  /** Whether a run waits for the blocker to clear instead of giving up. */
  readonly mayClear?: (facts: Facts) => boolean;
}

/** The API may be briefly unavailable after any step. */
const hasTakenStep = ({ state }: Facts): boolean => state.observed.done.length > 0;

/** A rejoin of one of a second cluster's servers is the way to end that cluster. */
function rejoinsForeignServer(facts: Facts): boolean {
  const target = facts.host(rejoinTarget(facts.state.intent) ?? '');
  if (target === undefined || !facts.members.isApiUp) return false;
  return facts.members.servesForeignCluster(target.name) || target.did('stop-service');
}

const CLUSTER_BLOCKERS: ClusterView<ClusterBlocker> = {
  'no-login': { code: 'unreachable', concern: 'login' },
  'unfinished-migration': { code: 'unfinished-migration', concern: 'migration', mayClear: mayStillMigrate },
  'split-server': { code: 'unsupported-server', concern: 'layout' },
  'server-certificates-expired': { code: 'certificate-expired', concern: 'kubectl' },
  'kubectl-failed': { code: 'kubectl-failed', concern: 'kubectl', mayClear: hasTakenStep },
  'second-cluster': { code: 'two-identities', concern: 'identity', applies: (facts) => !rejoinsForeignServer(facts) },
  'slow-api': { code: 'unknown-state', concern: 'readiness', mayClear: () => true, situation: 'slow-api' },
  'stale-commit': { code: 'rollback', concern: 'commit', situation: 'stale-commit' },
  'members-untrusted': { code: 'untrusted-members', concern: 'lists', mayClear: hasTakenStep },
  'nodes-unknown': { code: 'unknown-state', concern: 'lists', mayClear: hasTakenStep },
  // These do not forbid every step.
  'taken-out': null,
  'node-pressure': null,
  'wrong-clock': null,
  'certificates-expiring': null,
  'ghost-member': null,
  'unstarted-member': null,
  'unlisted-node': null,
  'inactive-guards': null,
  'pending-rollout': null,
  'headscale-server': null,
};

/** The refusals of the cluster's first blocker with this concern; empty if it has none. */
export function findClusterBlockers(facts: Facts, concern: ClusterConcern): readonly Refusal[] {
  const rows = listRows(CLUSTER_BLOCKERS).filter(([, row]) => row.concern === concern);
  const found = detectAllInCluster(rows, facts);
  const firstRow = found[0]?.row;
  return found
    .filter(({ row }) => row === firstRow)
    .map(({ row, ...each }) => {
      let refusal: Refusal = findingToNotice(row.code, each);
      if (row.situation !== undefined) refusal = { ...refusal, situation: row.situation };
      return row.mayClear?.(facts) ? { ...refusal, retryable: true } : refusal;
    });
}
