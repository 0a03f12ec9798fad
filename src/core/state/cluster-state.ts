import type { Role } from '#core/fleet/fleet.js';
import type { AnsibleRun } from '#core/fleet/tools/ansible-run.js';
import type { Mode } from '#core/operations/command-properties.js';
import type { MaintenanceMode, NodeBeforeRestart } from '#core/operations/restart-record.js';
import type { Rollout } from '#core/operations/rollout.js';
import type { Desired } from './desired.js';
import type { Observation } from './observed/observation.js';
import type { RecoveryRequest } from './recovery/request.js';

/** The complete input of the planner, for one cluster. */
export interface ClusterState {
  /** What the inventory declares. */
  readonly desired: Desired;
  /** What the hosts and the cluster show. */
  readonly observed: Observation;
  /** What the run was asked to do. */
  readonly intent: Intent;
}

/** The options and context of a run that do not come from the inventory. */
export interface Intent {
  // --- The command

  readonly mode: Mode;
  /** The HOST argument, an inventory name. */
  readonly host: string | null;
  /** Set for `recover`, once the hosts have been inspected. It selects the planner of recoveries. */
  readonly recovery?: RecoveryRequest;
  /** Set only for `restart` and `upgrade`, and selects their planner. `drain` and `uncordon` do not set it. */
  readonly maintenance?: MaintenanceRequest;
  /** `rolloutScope` combines this with the inventory's setting. */
  readonly rollout: Rollout;

  // --- What the operator allows

  /** When set, only the role and membership changes that it includes are allowed. */
  readonly review?: Review | undefined;
  /** The hosts whose archive a demotion may delete. Absent if no check or prompt has preceded the run. */
  readonly announcedDeletions?: readonly string[] | undefined;
  /** Whether a drain waits for runner jobs, evicts them at once, or is skipped. */
  readonly drain: 'wait' | 'evict' | 'none';
  /** How long such a wait may take. */
  readonly drainTimeoutSeconds: number;
  /** The codes of the preflight checks that do not block this run. */
  readonly ignorePreflight?: readonly string[];
  /** Allow the removal of an unreachable server. */
  readonly forceUnreachable: boolean;
  /** Allow a commit that does not descend from the last applied commit. It has nothing to do with `rollsBack`. */
  readonly allowRollback: boolean;

  // --- The commit

  /** The commit that this run applies, and its repository. */
  readonly head: string;
  readonly repository: string;
  /** The commit that the hosts' `before` comes from. It need not be the last applied one. */
  readonly baseCommit?: string | null;
  /** The head's ancestry relative to the last applied commit. */
  readonly relation: Relation;
  /** Set if the head does not descend from what was applied. The refusal of a stale commit describes it. */
  readonly appliedCommit?: AppliedCommit;
  /** Set if the commit of a workflow's event may no longer be meant. The run is then refused before it begins. */
  readonly supersession?: Supersession | undefined;
  /** Set if the edit's lost hosts may no longer be meant. The removal of their members is then refused. */
  readonly withdrawal?: Withdrawal | undefined;

  // --- The run itself

  /** Set while failed role changes are rolled back: their hosts. No other host changes its role meanwhile. */
  readonly rollsBack?: readonly string[];
  /** Set while the upgrade of a node is rolled back. It selects the planner of that rollback. */
  readonly revertsUpgrade?: NodeUpgrade;
  /** The hosts on which a step of this run has failed. Absent until one has. */
  readonly failedHosts?: readonly string[];
  /** The nodes of this run's runner and workflow pods; empty if it is not in a pod of this cluster. */
  readonly runsOn: readonly string[];
  /** Set if the search for those pods failed: the reason. The run may then be on any node that a step would stop. */
  readonly runnerUnknown?: string | undefined;
  /** The run only shows what a change would do, so it also warns of what would get in the way of later ones. */
  readonly isDryRun?: boolean;
  /** Absent on a workstation. */
  readonly workflow?: WorkflowAccess | undefined;
}

/** The upgrade of one node, which this run has begun and not finished. */
export interface NodeUpgrade {
  readonly host: string;
  readonly release: string;
  /** The node as it was before the first attempt. */
  readonly before: NodeBeforeRestart;
  /** How many steps the run had completed when that upgrade stopped. */
  readonly doneCount: number;
}

/** Where a workflow's SSH settings come from, for the advice on a failed login. */
export interface WorkflowAccess {
  /** The input `ssh-private-key` is not empty. */
  readonly hasKey: boolean;
  readonly keySecret: string;
  readonly knownHostsVariable: string;
}

/** The last applied commit, or a later one whose apply is unfinished. */
interface AppliedCommit {
  readonly commit: string;
  readonly repository: string;
  readonly place: CommitPlace;
  /** Set for an unfinished commit: the head's ancestry relative to the last one whose apply was completed. */
  readonly relationToCompleted?: Relation;
}

/** The edit declares `hosts` lost. A newer commit of the fleet branch no longer does, or that could not be checked. */
export type Withdrawal = { readonly hosts: readonly string[] } & (
  | { readonly kind: 'withdrawn'; readonly commit: string; readonly place: CommitPlace }
  | { readonly kind: 'unknown'; readonly why: string }
);

/** The role and membership changes that count as reviewed. */
export interface Review {
  includes(cluster: string, host: string, change: Role | 'nobody' | 'lost' | 'purge'): boolean;
  /** A sentence that says why any other change counts as unreviewed. */
  readonly reason: string;
  /** A manual run would need no review. */
  readonly exemptsManualRuns?: boolean;
}

/** The fleet branch has a commit with another inventory than the head's, or it could not be read. */
export type Supersession = { readonly commit: string } | { readonly why: string };

/** `none`: there is no apply record. `unknown`: the ancestry could not be determined. */
export type Relation = 'none' | 'forward' | 'same' | 'behind' | 'diverged' | 'unknown';

/**
 * Where the operator's clone has a commit that the head lacks.
 * - `upstream`: on the remote branch that the current one tracks, so a pull brings it in.
 * - `branch`: on another local branch. `unreferenced`: on none, as after a reset.
 * - `rewritten`: the head has its changes under other IDs, as after a rebase, a squash or a new commit message.
 * - `replaced`: the current branch used to have it, and has other changes in its place, as after an amended edit.
 * - `missing`: nowhere, and `canPull` if the branch could be fast-forwarded to its upstream.
 * - `shallow`: the clone has too little history to tell.
 * - `no-checkout`: the head is not checked out, as in a workflow or with `ref`, so no git command would change it.
 */
export type CommitPlace =
  | { readonly kind: 'upstream' | 'unreferenced' | 'rewritten' | 'replaced' | 'shallow' | 'no-checkout' }
  | { readonly kind: 'missing'; readonly canPull: boolean }
  | { readonly kind: 'branch'; readonly name: string };

/** What a restart or an upgrade was asked to do. */
export interface MaintenanceRequest {
  readonly mode: MaintenanceMode;
  /** Null selects every host. */
  readonly host: string | null;
  /** Every cluster that the invocation covers. */
  readonly clusters: readonly string[];
  /**
   * The operator has given a command, such as a reboot, that runs for each host instead of fleet-role's own restart.
   */
  readonly usesCommand: boolean;
  /** The command need not restart k3s. */
  readonly allowsUnchanged: boolean;
  /** Only the nodes that do not run a declared k3s setting are selected, and they must run it afterwards. */
  readonly onlyOutdated?: boolean | undefined;
  /** Give up the unfinished restart or upgrade instead of continuing it. */
  readonly abandons: boolean;
  /** The upgrade ends an apply, because of `fleet_role_upgrade`. Its commit may have nothing to do with the version. */
  readonly followsApply?: boolean;
  /** The command's time limit for one host. */
  readonly timeoutSeconds: number;
  /** What the command runs; null without a command. */
  readonly ansibleRun: AnsibleRun | null;
}
