import { memoize } from '#core/cache/memoize.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { addDisruptionWarnings } from './advice/disruption-warnings.js';
import { certificateExpired, certificatesExpiring, serverCertificatesExpired } from './certificates.js';
import { wrongClocks } from './cluster/clocks.js';
import { headscaleServer } from './cluster/headscale.js';
import { noLogin } from './cluster/no-login.js';
import { nodePressure } from './cluster/pressure.js';
import { inactiveGuards, pendingRollout } from './cluster/rollouts.js';
import { secondCluster } from './cluster/second-cluster.js';
import { staleCommit } from './cluster/stale-commit.js';
import { unfinishedMigration } from './cluster/unfinished-migration.js';
import * as unknownState from './cluster/unknown-state.js';
import * as unlisted from './cluster/unlisted.js';
import { offlineForMaintenance, takenOutNodes } from './drain.js';
import type { ClusterDetector, ClusterFinding, Finding, HostDetector } from './finding.js';
import * as access from './host/access.js';
import * as agent from './host/agent.js';
import { notInstalled } from './host/installation.js';
import * as role from './host/role.js';
import * as service from './host/service.js';
import * as unfinished from './host/unfinished-work.js';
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

// The order of the two tables below means nothing, because each view has its own.
//
// `withReplacementAdvice` wraps the conditions that can put a node beyond repair although its address answers SSH. For
// such a node, it adds to the fix how to do without it.
const HOST_DETECTORS = {
  // The node is down after `fleet-role drain` has handed it to the operator.
  'offline-for-maintenance': offlineForMaintenance,
  unreachable: withReplacementAdvice(access.unreachable),
  // The edit declares the host lost, but the run cannot confirm that.
  'loss-unconfirmed': lossUnconfirmed,
  // The Docker engine does not respond.
  'engine-down': withReplacementAdvice(access.engineDown),
  // The k3s containers have been removed, as by `docker compose down`.
  'taken-down': access.takenDown,
  'services-unknown': withReplacementAdvice(access.servicesUnknown),
  'datastore-unknown': withReplacementAdvice(access.datastoreUnknown),
  // An obstacle keeps fleet-role from changing the host, as a read-only disk does.
  obstacle: withReplacementAdvice(access.obstacle),
  'down-with-obstacle': withReplacementAdvice(access.downWithObstacle),
  'not-installed': notInstalled,
  // The machine at the host's address may be a different node.
  'wrong-machine': withReplacementAdvice(wrongMachine),
  // A renamed server has got its name back, but has not been restarted since.
  'former-name': formerName,
  // k3s runs, but the host has neither a Node nor an etcd member.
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
  'role-file-differs': unfinished.roleFileDiffers,
  'removal-requested': unfinished.removalRequested,
  'left-cordoned': unfinished.leftCordoned,
  'missing-services': unfinished.missingServices,
  'readable-secret': unfinished.readableSecret,
} satisfies Record<string, HostDetector>;

const CLUSTER_DETECTORS = {
  // The SSH login has failed on every host.
  'no-login': noLogin,
  'unfinished-migration': unfinishedMigration,
  // A server lacks its etcd member, its API server or its Node.
  'split-server': unknownState.splitServers,
  'server-certificates-expired': serverCertificatesExpired,
  'certificates-expiring': certificatesExpiring,
  'kubectl-failed': unknownState.kubectlFailed,
  'second-cluster': secondCluster,
  'slow-api': unknownState.slowApi,
  'stale-commit': staleCommit,
  'members-untrusted': unknownState.membersUntrusted,
  'nodes-unknown': unknownState.nodesUnknown,
  // An etcd member belongs to no host of the inventory.
  'ghost-member': unlisted.ghostMembers,
  'unstarted-member': unlisted.unstartedMembers,
  'unlisted-node': unlisted.unlistedNodes,
  // `fleet-role drain` has handed a node to the operator.
  'taken-out': takenOutNodes,
  'node-pressure': nodePressure,
  'wrong-clock': wrongClocks,
  'inactive-guards': inactiveGuards,
  'pending-rollout': pendingRollout,
  'headscale-server': headscaleServer,
} satisfies Record<string, ClusterDetector>;

type HostCondition = keyof typeof HOST_DETECTORS;
type ClusterCondition = keyof typeof CLUSTER_DETECTORS;

export interface HostRow {
  /** Narrows the condition to the cases that matter to the view. */
  readonly applies?: (facts: Facts, host: HostFacts) => boolean;
  /** Replaces the condition's usual detector in this view. */
  readonly detect?: HostDetector;
}

export interface ClusterRow {
  /** Narrows the condition to the cases that matter to the view. */
  readonly applies?: (facts: Facts) => boolean;
}

/** A row for each condition, with the keys in order of priority. Null means that the view ignores the condition. */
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

/** Any of the four kinds of view above. */
type View<Condition extends string, Row> = Readonly<Partial<Record<Condition, Row | null>>>;

type OrderedRows<Condition, Row> = readonly (readonly [condition: Condition, row: Row])[];

/** The conditions that a view reports, in the order of its keys. */
export const listRows = memoize(
  <Condition extends string, Row>(view: View<Condition, Row>): OrderedRows<Condition, Row> => {
    // `Object.entries` types every key as a plain string.
    const entries = Object.entries(view) as [Condition, Row | null][];
    return entries.filter((entry): entry is [Condition, Row] => entry[1] !== null);
  },
);

/** The first of the conditions in `rows` that the host has. Later ones usually follow from it. */
export function detectFirstOnHost<Row extends HostRow>(
  rows: OrderedRows<HostCondition, Row>,
  facts: Facts,
  host: HostFacts,
): (Finding & { readonly row: Row }) | null {
  for (const [condition, row] of rows) {
    if (row.applies?.(facts, host) === false) continue;
    const found = (row.detect ?? HOST_DETECTORS[condition])(facts, host);
    if (found !== null) return { ...found, fix: addDisruptionWarnings(facts, found.fix), row };
  }
  return null;
}

/** The findings of all conditions in `rows`, in that order. */
export function detectAllInCluster<Row extends ClusterRow>(
  rows: OrderedRows<ClusterCondition, Row>,
  facts: Facts,
): readonly (ClusterFinding & { readonly row: Row })[] {
  return rows.flatMap(([condition, row]) => {
    if (row.applies?.(facts) === false) return [];
    return detectInCluster(condition, facts).map((found) => ({ ...found, row }));
  });
}
