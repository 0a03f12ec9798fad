import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { memoize } from '../state/memoize.js';
import { addDisruptionWarnings } from './advice/disruption-warnings.js';
import { certificateExpired, certificatesExpiring, serverCertificatesExpired } from './certificates.js';
import { wrongClocks } from './cluster/clocks.js';
import { nodePressure } from './cluster/pressure.js';
import { inactiveGuards, pendingRollout } from './cluster/rollouts.js';
import { secondCluster } from './cluster/second-cluster.js';
import { staleCommit } from './cluster/stale-commit.js';
import * as unknownState from './cluster/unknown-state.js';
import * as unlisted from './cluster/unlisted.js';
import { offlineForMaintenance, takenOutNodes } from './drain.js';
import type { ClusterDetector, ClusterFinding, Finding, HostDetector } from './finding.js';
import * as access from './host/access.js';
import * as agent from './host/agent.js';
import { notInstalled } from './host/installation.js';
import * as role from './host/role.js';
import * as service from './host/service.js';
import * as leftovers from './host/unfinished-work.js';
import { withReplacementAdvice } from './lost-hosts/beyond-repair.js';
import { lossUnconfirmed } from './lost-hosts/unconfirmed-loss.js';
import { formerName, wrongMachine } from './node-names/conflicts.js';
import * as identity from './node-names/missing-node.js';

// Everything that can be wrong with a host or a cluster. Each condition has one detector, which supplies its cause and
// its fix. A view is a table in views/ that says what the conditions mean to one kind of report. The views that decide
// whether a run is safe, has succeeded or is healthy must list every condition, so that a new one cannot be overlooked.
//
// For example, a voter whose disk was wiped has the conditions `datastore-lost`, `stopped` and `node-not-ready`. Status
// reports only the first, as `needs-rejoin`, because starting k3s would be the wrong fix. The same condition blocks an
// apply on that host. The end-state check fails on `stopped`, as `unhealthy-voter`.

const HOST_DETECTORS = {
  'offline-for-maintenance': offlineForMaintenance,
  unreachable: withReplacementAdvice(access.unreachable),
  'loss-unconfirmed': lossUnconfirmed,
  'engine-down': withReplacementAdvice(access.engineDown),
  'taken-down': access.takenDown,
  'services-unknown': withReplacementAdvice(access.servicesUnknown),
  'datastore-unknown': withReplacementAdvice(access.datastoreUnknown),
  obstacle: withReplacementAdvice(access.obstacle),
  'down-with-obstacle': withReplacementAdvice(access.downWithObstacle),
  'not-installed': notInstalled,
  'wrong-machine': withReplacementAdvice(wrongMachine),
  'former-name': formerName,
  unregistered: identity.unregistered,
  'node-name-unknown': identity.nodeNameUnknown,
  'foreign-datastore': role.foreignDatastore,
  'left-inventory': role.leftInventory,
  'runs-other-role': role.runsOtherRole,
  'still-member': role.stillMember,
  'not-member': role.notMember,
  'datastore-lost': role.datastoreLost,
  'server-leftovers': agent.serverLeftovers,
  'server-labels': agent.serverLabels,
  'foreign-ca': agent.foreignCa,
  'other-node-password': agent.otherNodePassword,
  'outdated-join-url': agent.outdatedJoinUrl,
  'no-token': agent.noToken,
  'certificate-expired': certificateExpired,
  'crash-looping': service.crashLooping,
  starting: service.starting,
  stopped: service.stopped,
  learner: service.learner,
  'not-voter': service.notVoter,
  'api-not-ready': service.apiNotReady,
  'node-not-ready': service.nodeNotReady,
  'role-file-differs': leftovers.roleFileDiffers,
  'removal-requested': leftovers.removalRequested,
  'left-cordoned': leftovers.leftCordoned,
  'missing-services': leftovers.missingServices,
  'readable-secret': leftovers.readableSecret,
} satisfies Record<string, HostDetector>;

const CLUSTER_DETECTORS = {
  'split-server': unknownState.splitServers,
  'server-certificates-expired': serverCertificatesExpired,
  'certificates-expiring': certificatesExpiring,
  'kubectl-failed': unknownState.kubectlFailed,
  'second-cluster': secondCluster,
  'slow-api': unknownState.slowApi,
  'stale-commit': staleCommit,
  'members-untrusted': unknownState.membersUntrusted,
  'nodes-unknown': unknownState.nodesUnknown,
  'ghost-member': unlisted.ghostMembers,
  'unstarted-member': unlisted.unstartedMembers,
  'unlisted-node': unlisted.unlistedNodes,
  'taken-out': takenOutNodes,
  'node-pressure': nodePressure,
  'wrong-clock': wrongClocks,
  'inactive-guards': inactiveGuards,
  'pending-rollout': pendingRollout,
} satisfies Record<string, ClusterDetector>;

export type HostCondition = keyof typeof HOST_DETECTORS;
export type ClusterCondition = keyof typeof CLUSTER_DETECTORS;

export interface HostRow {
  /** Narrows the condition to the cases that matter to the view. */
  readonly applies?: (facts: Facts, host: HostFacts) => boolean;
}

export interface ClusterRow {
  /** Narrows the condition to the cases that matter to the view. */
  readonly applies?: (facts: Facts) => boolean;
}

/** A row for each condition, in order of priority. Null means that the view ignores the condition. */
export type HostView<Row extends HostRow> = { readonly [C in HostCondition]: Row | null };
export type ClusterView<Row extends ClusterRow> = { readonly [C in ClusterCondition]: Row | null };

/** A view for which it is safe to ignore a condition. It lists only those that it reports, in order of priority. */
export type PartialHostView<Row extends HostRow> = { readonly [C in HostCondition]?: Row };
export type PartialClusterView<Row extends ClusterRow> = { readonly [C in ClusterCondition]?: Row };

export function detectInCluster(condition: ClusterCondition, facts: Facts): readonly ClusterFinding[] {
  return CLUSTER_DETECTORS[condition](facts).map((found) => ({
    ...found,
    fix: addDisruptionWarnings(facts, found.fix),
  }));
}

/** The conditions that a view does not ignore, in its order. */
export const listRows = memoize(
  <C extends string, Row>(view: Readonly<Partial<Record<C, Row | null>>>): readonly (readonly [C, Row])[] =>
    (Object.entries(view) as [C, Row | null][]).filter((entry): entry is [C, Row] => entry[1] !== null),
);

/** The first of the conditions in `rows` that the host has. Later ones usually follow from it. */
export function detectFirstOnHost<Row extends HostRow>(
  rows: readonly (readonly [HostCondition, Row])[],
  facts: Facts,
  host: HostFacts,
): (Finding & { readonly row: Row }) | null {
  for (const [condition, row] of rows) {
    if (row.applies?.(facts, host) === false) continue;
    const found = HOST_DETECTORS[condition](facts, host);
    if (found !== null) return { ...found, fix: addDisruptionWarnings(facts, found.fix), row };
  }
  return null;
}

/** The findings of all conditions in `rows`, in that order. */
export function detectAllInCluster<Row extends ClusterRow>(
  rows: readonly (readonly [ClusterCondition, Row])[],
  facts: Facts,
): readonly (ClusterFinding & { readonly row: Row })[] {
  return rows.flatMap(([condition, row]) => {
    if (row.applies?.(facts) === false) return [];
    return detectInCluster(condition, facts).map((found) => ({ ...found, row }));
  });
}
