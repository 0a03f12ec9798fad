import type { Situation } from '#core/diagnosis/situation.js';
import type { DriftRating } from '#core/diagnosis/views/drift.js';
import type { Change } from '#core/fleet/diff/change.js';
import type { Cluster } from '#core/fleet/fleet.js';
import type { Mode } from '#core/operations/command-properties.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import { isBlocked, NOT_RUN, type Preflight } from '#core/preflight/check.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { hasOutdatedSettings, listComparedFlags } from '#core/state/restart/outdated-settings.js';
import { runsVersion } from '#core/state/upgrade/progress.js';
import { namesOf } from '#core/text/lists.js';
import type { Goal } from './outline/goals.js';
import { type Impact, NO_IMPACT } from './outline/impact.js';
import type { PlannedStep, Voters } from './planned-step.js';
import { preflightRefusals } from './rules/preflight.js';

// A plan is what fleet-role shows before it changes anything: for each cluster, the steps that it would take, or why it
// refuses. It compares two commits of the inventory. The "head" is the one to apply, and the "base" is the earlier one.
//
// `make-plan.ts` builds a plan, and `simulate-run.ts` computes its steps.

export interface ClusterPlan {
  /** The cluster as declared at the head commit. */
  readonly cluster: Cluster;
  /** fleet-role is disabled, and the steps show what it would do if enabled. */
  readonly preview: boolean;
  /** The base commit; null if there is none. */
  readonly base: string | null;
  /**
   * Set if the apply may be the cluster's adoption, although the plan shows no step for that. The report then says so.
   *
   * For example, an inventory has `fleet_role_enabled: true`, but no apply has ever run. `fleet-role init` then adds
   * the workflow and `fleet_role_clusters`, which names the cluster's groups. The offline plan of that commit cannot
   * see whether the hosts have guards, so it takes the newly named groups as a sign that this is the first apply.
   */
  readonly mayAdopt?: boolean;
  /** The run restarts no node at its end, so it also leaves out the upgrade of `fleet_role_upgrade`. */
  readonly postponesUpgrade?: boolean;
  /** Set if an apply cannot record the adoption: the servers whose guards are still not active after its steps. */
  readonly adoptionAwaits?: readonly string[];
  /** Set if `fleet-role rejoin` names a healthy voter, which needs no step: the name of that host. */
  readonly healthyRejoinTarget?: string;
  /** Set if the run, once it succeeds, forgets removed hosts that are unreachable. That needs no step. */
  readonly forgottenHosts?: readonly string[];
  /** Set if the hosts were observed and need no step. */
  readonly unconfirmed?: UnconfirmedHosts;
  /** What the steps are for, such as a promotion or a rollout. */
  readonly purpose: readonly Goal[];
  /** What the steps disrupt. */
  readonly impact: Impact;
  /** How each host differs from the base commit or, if the hosts were observed, from what it runs. */
  readonly changes: readonly Change[];
  readonly steps: readonly PlannedStep[];
  readonly refusals: readonly Refusal[];
  /** Information for the operator that affects no step. */
  readonly notes: readonly Note[];
  readonly preflight: Preflight;
  /** Set only by `fleet-role drift`: its verdict on the differences that it has found. */
  readonly drift?: DriftRating;
  /** Set only by `fleet-role drift`, if one circumstance explains or qualifies its findings, such as a slow API. */
  readonly situation?: Situation;
  /** For a drift check, or a refusal that advises an apply: the nodes that an apply of the head may restart. */
  readonly mayRestart?: readonly string[];
  /** The servers as a finished run has last observed them. Absent if another run may have changed them since. */
  readonly health?: ClusterHealth | undefined;
  /** Set if this plan joins an apply and the upgrade that ends it. */
  readonly parts?: PlanParts;
  /** Set if the run has failed on a node after it began to install a k3s release there. */
  readonly failedUpgrade?: FailedUpgrade | undefined;
  /** Set if this is the offline plan of a merge that starts an apply. */
  readonly basis?: MergeBasis | undefined;
}

/** The hosts that were not seen to run what the inventory declares. */
interface UnconfirmedHosts {
  readonly release: readonly string[];
  /** Those with outdated k3s settings. Absent if no host's settings could be compared. */
  readonly settings?: readonly string[];
}

export interface MergeBasis {
  /** The hosts that no step restarts, but whose release is not on record, or on which a run has left work. */
  readonly mayRestart: readonly string[];
  /** A run that changes hosts has not ended. */
  readonly isAtWork: boolean;
  /** Absent if the cluster has no state record. */
  readonly record?: RecordBasis;
}

/** What the plan of a merge owes to the state record. */
interface RecordBasis {
  /** In milliseconds since 1970. */
  readonly takenAt: number;
  /** A later run has left no record. */
  readonly isOutdated: boolean;
  readonly awaitsRemoval: boolean;
  /** The edit changes no host and no version, but the plan upgrades nodes. */
  readonly isCatchingUp: boolean;
  /** The recorded state is why the plan is refused. */
  readonly isRefused: boolean;
  /** The cause is one that only the forecast of a run shows, such as a pod. An apply would meet it too. */
  readonly isForecast: boolean;
  /** The edit's version is out of reach, because the nodes do not run the one of the base branch yet. */
  readonly awaitsUpgrade: boolean;
  readonly offBranch: OffBranchCommit | undefined;
  /** The hosts that were unreachable or blocked, and without which the merge is refused. */
  readonly awaited: readonly string[];
  readonly areUnreachable: boolean;
  /** The merge is refused for lack of such a host, or of the last applied commit, although its plan is not. */
  readonly lacksPrerequisite: boolean;
  /** The edit may be needed to end the recorded fault, so the check stays green although the merge is refused. */
  readonly mayBeRepair: boolean;
}

/** The last applied commit, if the base branch lacks it. */
export interface OffBranchCommit {
  readonly commit: string;
  /** Unknown if the repository lacks the commit too. An apply is refused in that case as well. */
  readonly isInMerge: 'yes' | 'no' | 'unknown';
}

interface FailedUpgrade {
  readonly kind: 'upgrade' | 'downgrade';
  readonly host: string;
  readonly release: string;
  /** The release that the run has put back, and has seen work. Null if it has not. */
  readonly restored: string | null;
  /** How to try the release again, and how to give it up if that can help, each in whole sentences. */
  readonly choices: readonly string[];
}

export interface ClusterHealth {
  readonly isApiUp: boolean;
  readonly servers: number;
  /** The target of a rejoin is a server too, but has no vote. */
  readonly lacksMember?: boolean;
  readonly healthy: number;
  /** The servers that are known to be neither healthy nor broken. */
  readonly unknown: readonly string[];
}

export interface PlanParts {
  readonly apply: ClusterPlan;
  readonly upgrade: ClusterPlan;
}

export interface Plan {
  /** The command, such as `plan` or `apply`. */
  readonly mode: Mode;
  /** The base commit of all clusters; null if there is none, or if they have different ones. */
  readonly base: string | null;
  readonly head: string;
  readonly inventory: string | null;
  /** Whether the hosts were contacted. False for an offline plan. */
  readonly observed: boolean;
  readonly clusters: readonly ClusterPlan[];
}

export function hasBegunSteps({ steps }: ClusterPlan): boolean {
  return steps.some(({ state }) => state !== 'to-come');
}

/** The number of further server failures that etcd tolerates after a step; negative if quorum is lost. */
export function toleranceOf({ after, healthy }: Voters): number {
  return healthy - quorumOf(after.length);
}

export function findUnconfirmedHosts({ hosts }: Facts): UnconfirmedHosts {
  const release = namesOf(hosts.filter((host) => !host.entry.leaving && !runsVersion(host)));
  if (!hosts.some((host) => listComparedFlags(host).length > 0)) return { release };
  return { release, settings: namesOf(hosts.filter(hasOutdatedSettings)) };
}

/** The servers whose guards a rollout has yet to activate. Adoption is complete only when there are none. */
export function unguardedServers(state: ClusterState): readonly string[] {
  const { hosts } = new Facts(state);
  return hosts.filter((host) => isUnguardedServer(host) && !host.needsManualRestart).map(({ name }) => name);
}

/** False if the host was not reached, or if its services could not be read. */
function isUnguardedServer({ desiredRole, current }: HostFacts): boolean {
  if (desiredRole !== 'server' || current === null) return false;
  const services = valueOr(current.services, null);
  return services?.server.guarded === false;
}

/** Adds the results of the preflight checks to a plan, with a refusal for each result that blocks it. */
export function withPreflight(plan: ClusterPlan, preflight: Preflight): ClusterPlan {
  // The note `leftover-keys` warns that a demoted server keeps the cluster's keys on its disk. If the checks block the
  // plan, no server is demoted, so that note is dropped.
  const notes = isBlocked(preflight) ? plan.notes.filter(({ code }) => code !== 'leftover-keys') : plan.notes;
  return { ...plan, preflight, notes, refusals: [...plan.refusals, ...preflightRefusals(preflight)] };
}

/** A plan that changes and reports nothing. */
export function emptyPlan(cluster: Cluster): ClusterPlan {
  return {
    cluster,
    preview: false,
    base: null,
    purpose: [],
    impact: NO_IMPACT,
    changes: [],
    steps: [],
    refusals: [],
    notes: [],
    preflight: NOT_RUN,
  };
}
