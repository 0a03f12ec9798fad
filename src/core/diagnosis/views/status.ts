import type { Diagnostic } from '#core/messages/diagnostic.js';
import type { Advice } from '#core/operations/advice.js';
import type { NoteCode } from '#core/operations/code-properties.js';
import { listUnseenHosts } from '#core/state/adoption.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDeferred } from '#core/state/lost-hosts/absence.js';
import { wasServer } from '#core/state/lost-hosts/deferred-work.js';
import { adviseLog } from '../advice/host-commands.js';
import { knowsAllNodeNames } from '../cluster/unlisted.js';
import {
  type ClusterRow,
  type ClusterView,
  detectAllInCluster,
  detectFirstOnHost,
  type HostRow,
  type HostView,
  listRows,
} from '../conditions.js';
import { findingToAdvice } from '../finding.js';

// What a status reports, with root causes first. The order is the order in which the fixes are safe: for example, a
// server without its datastore must rejoin and must not be started. Refusals therefore take their advice from here too.

/**
 * How far a host gets before the problem shows.
 *
 * - `access`: the state of k3s cannot be judged.
 * - `health`: k3s does not work in the declared role.
 * - `leftover`: k3s works, but something would go wrong later.
 */
type Stage = 'access' | 'health' | 'leftover';

interface StatusRow extends Pick<Diagnostic<NoteCode>, 'code'> {
  readonly severity: 'error' | 'warning';
}

type HostStatusRow = StatusRow &
  HostRow & {
    readonly stage: Stage;
    /** The cases in which an error is only a warning. */
    readonly isMinor?: HostRow['applies'];
  };

function error(stage: Stage, code: StatusRow['code'], applies?: HostRow['applies']): HostStatusRow {
  const row: HostStatusRow = { stage, code, severity: 'error' };
  return applies === undefined ? row : { ...row, applies };
}

function warning(code: StatusRow['code']): HostStatusRow {
  return { stage: 'leftover', code, severity: 'warning' };
}

/** A former server that can be fenced leaves etcd before k3s is installed there again. */
const leavesFirst = (host: HostFacts): boolean =>
  host.isMember && host.desiredRole !== 'server' && host.current?.obstacle === null;

/**
 * A voter has no datastore, as after the restore of a disk image from before its promotion. An apply refuses such a
 * host whichever role it runs, so the lost datastore is reported instead of the wrong role.
 */
const hasLostDatastore = (host: HostFacts): boolean =>
  host.desiredRole === 'server' && host.member === 'voter' && !host.hasEtcdDatastore;

/** If kubectl cannot run on a server, its health is unknown, and the cluster has the condition `kubectl-failed`. */
const hasKubectl = ({ state }: Facts, { name }: HostFacts): boolean => !state.observed.servers.get(name)?.kubectlError;

const HOST_PROBLEMS: HostView<HostStatusRow> = {
  'offline-for-maintenance': { ...error('access', 'taken-out'), isMinor: isDeferred },
  'loss-unconfirmed': error('access', 'unreachable'),
  unreachable: {
    ...error('access', 'unreachable'),
    isMinor: (facts, host) =>
      (!host.answersSsh || wasServer(host)) && isDeferred(facts, host) && !listUnseenHosts(facts).includes(host),
  },
  'wrong-machine': error('access', 'unknown-node'),
  'engine-down': error('access', 'unknown-state'),
  'taken-down': error('access', 'not-running'),
  'services-unknown': error('access', 'unknown-state'),
  'datastore-unknown': error('access', 'unknown-state'),
  'down-with-obstacle': error('access', 'obstacle'),
  'not-installed': error('access', 'not-provisioned', (_, host) => !leavesFirst(host)),
  'foreign-datastore': error('health', 'two-identities'),
  'left-inventory': error('health', 'role-differs'),
  'runs-other-role': error('health', 'role-differs', (_, host) => !hasLostDatastore(host)),
  'still-member': error('health', 'role-differs'),
  'not-member': error('health', 'needs-rejoin'),
  'datastore-lost': error('health', 'needs-rejoin'),
  'server-leftovers': error('health', 'role-differs'),
  'foreign-ca': error('health', 'two-identities'),
  'certificate-expired': error('health', 'certificate-expired'),
  'other-node-password': error('health', 'not-ready'),
  'outdated-join-url': error('health', 'not-ready'),
  'crash-looping': error('health', 'not-running'),
  starting: error('health', 'not-running'),
  stopped: error('health', 'not-running'),
  learner: error('health', 'pending-change', hasKubectl),
  'api-not-ready': error('health', 'unhealthy-voter', (facts, host) => host.isMember && hasKubectl(facts, host)),
  'former-name': error('health', 'unknown-node'),
  unregistered: error('health', 'unknown-node'),
  'node-name-unknown': error('health', 'unknown-node'),
  'node-not-ready': error('health', 'not-ready', ({ members }) => members.nodes !== null),
  'role-file-differs': error('leftover', 'pending-change'),
  'removal-requested': error('leftover', 'pending-change'),
  'left-cordoned': warning('left-cordoned'),
  obstacle: warning('obstacle'),
  'no-token': warning('no-token'),
  'readable-secret': warning('readable-secret'),
  'missing-services': warning('missing-services'),
  // Another condition of the host or the cluster has the reason.
  'not-voter': null,
  'server-labels': null,
};

type Diagnosis = StatusRow & Pick<Diagnostic, 'hosts'> & { readonly advice: Advice };

/** Returns a function that gives a host's first problem among those of these stages, or null. */
export function createHostProblemCheck(
  ...stages: readonly Stage[]
): (facts: Facts, host: HostFacts) => Diagnosis | null {
  const rows = listRows(HOST_PROBLEMS).filter(([, { stage }]) => stages.includes(stage));
  return (facts, host) => {
    const found = detectFirstOnHost(rows, facts, host);
    if (found === null) return null;
    const severity = found.row.isMinor?.(facts, host) ? 'warning' : found.row.severity;
    return { ...found.row, severity, hosts: [host.name, ...(found.others ?? [])], advice: findingToAdvice(found) };
  };
}

/** Why the host does not work in its declared role; null if no reason was observed. */
export const findRootCause = createHostProblemCheck('access', 'health');

/** The cause and the fix, for a refusal that an unhealthy host causes. */
export function adviseHostRepair(facts: Facts, host: HostFacts): Advice {
  return findRootCause(facts, host)?.advice ?? adviseLog(host);
}

/**
 * Where a status reports a problem of the cluster.
 *
 * - `outage`: it explains why servers do not work, and replaces the general advice on that.
 * - `adoption`: a status decides between it and the advice to adopt the cluster.
 * - `always`: it stands by itself.
 */
type ClusterStage = 'outage' | 'adoption' | 'always';

const CLUSTER_PROBLEMS: ClusterView<StatusRow & ClusterRow & { readonly stage: ClusterStage }> = {
  'unfinished-migration': { stage: 'outage', code: 'unfinished-migration', severity: 'error' },
  'server-certificates-expired': { stage: 'outage', code: 'certificate-expired', severity: 'error' },
  'ghost-member': { stage: 'always', code: 'ghost-member', severity: 'error', applies: knowsAllNodeNames },
  'unstarted-member': { stage: 'always', code: 'pending-change', severity: 'error', applies: knowsAllNodeNames },
  'unlisted-node': { stage: 'always', code: 'unlisted-node', severity: 'warning' },
  'inactive-guards': { stage: 'adoption', code: 'guards-not-in-force', severity: 'warning' },
  'pending-rollout': { stage: 'always', code: 'restart-pending', severity: 'warning' },
  'headscale-server': { stage: 'always', code: 'hosts-headscale', severity: 'warning' },
  'taken-out': { stage: 'always', code: 'taken-out', severity: 'warning' },
  'node-pressure': { stage: 'always', code: 'node-pressure', severity: 'warning' },
  'wrong-clock': { stage: 'always', code: 'wrong-clock', severity: 'warning' },
  'certificates-expiring': { stage: 'always', code: 'certificate-expiring', severity: 'warning' },
  // A status reports these as the refusal that an apply would get.
  'no-login': null,
  'split-server': null,
  'kubectl-failed': null,
  'second-cluster': null,
  'slow-api': null,
  'stale-commit': null,
  'members-untrusted': null,
  'nodes-unknown': null,
};

export function diagnoseCluster(facts: Facts, stage: ClusterStage): readonly Diagnosis[] {
  const rows = listRows(CLUSTER_PROBLEMS).filter(([, row]) => row.stage === stage);
  return detectAllInCluster(rows, facts).map((found) => ({
    ...found.row,
    hosts: found.hosts,
    advice: findingToAdvice(found),
  }));
}
