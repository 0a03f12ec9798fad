// Decides what a run does, from the GitHub event that started it. With `mode: auto`:
//
//   pull request               plan of its merge, compared with the base branch
//   merge queue, manual run    plan
//   push to the fleet branch   apply, compared with the last applied commit
//   push to another branch     plan
//   schedule                   drift
//
// Only merged commits may change hosts, so a mode that does is refused anywhere but on the fleet branch.

import { branchName, branchRef, fleetBranchRef } from '#adapters/git/refs.js';
import { UserError } from '#core/messages/errors.js';
import {
  bareOptionValue,
  byFrontEnd,
  commandFor,
  optionNamed,
  optionNoun,
  optionValue,
} from '#core/messages/option-names.js';
import { COMMANDS, changesHosts, type Mode, modesWhere, needsHosts } from '#core/operations/command-properties.js';
import type { Settings } from '#core/settings/settings.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The webhook fields that fleet-role reads. Scheduled runs omit most of them. */
export interface Payload {
  /** What happened to the pull request, such as `closed`. */
  readonly action?: string;
  /** For a push, the branch's previous and new commit, and whether the branch was deleted. */
  readonly before?: string;
  readonly after?: string;
  readonly deleted?: boolean;
  readonly head_commit?: { readonly id: string } | null;
  readonly repository?: { readonly default_branch?: string };
  readonly merge_group?: { readonly base_sha: string; readonly base_ref?: string };
  readonly pull_request?: {
    readonly number: number;
    /** The repository is null once the fork is deleted. */
    readonly head: { readonly sha: string; readonly repo: { readonly full_name: string } | null };
    readonly base: { readonly sha: string; readonly ref: string; readonly repo: { readonly full_name: string } };
  };
}

export type EventInputs = Pick<Settings, 'mode' | 'repository' | 'ref' | 'baseRef' | 'branch' | 'observe'>;

export type EventContext = NothingToDo | RunContext;

/** A deleted branch or a closed pull request: the run ends with `unchanged`. */
interface NothingToDo {
  readonly kind: 'nothing';
  readonly reason: string;
}

export interface RunContext {
  readonly kind: 'run';
  readonly mode: Mode;
  /** If false, no host is contacted in any mode. */
  readonly contactsHosts: boolean;
  /** False for pull requests, whose inventory must not select private key files or local connections. */
  readonly trustsInventory: boolean;
  /** True unless a workflow reads another repository, whose lines cannot be annotated. */
  readonly isOwnRepository: boolean;
  /** The head is the event's commit of another branch than the fleet branch, as when a manual run tests an edit. */
  readonly isOnOtherBranch?: boolean;
  /** A SHA or ref in the fleet repository. Null selects the working tree, including uncommitted changes. */
  readonly head: string | null;
  readonly base: BaseSpec;
  /** For a pull request or a merge queue of the fleet repository: the branch that gets the merge, and the fleet branch. */
  readonly mergeTarget?: { readonly branch: string; readonly fleetBranch: string } | undefined;
  /** The commit in the workflow's repository that receives the check run. Null outside a workflow. */
  readonly checkCommit: string | null;
}

/** Describes how to find the commit that the head is compared with. */
export type BaseSpec =
  /** A SHA or ref name. */
  | { readonly kind: 'ref'; readonly ref: string; readonly isMergeQueue?: true }
  /** The merge base of the local branch and the default branch. */
  | { readonly kind: 'fork' }
  | PullRequestBase
  /**
   * Each cluster's last applied commit, if it is the head or an ancestor. Without a record, `before` is used if it is a
   * known ancestor. Otherwise there is no base, and every host counts as added.
   */
  | { readonly kind: 'record'; readonly before: string | null };

/** The base branch of a pull request. `selectPullRequestCommits` chooses the commit. */
export interface PullRequestBase {
  readonly kind: 'pull-request';
  readonly branch: string;
  /** The branch's commit according to the event. */
  readonly tip: string;
  /** The refs and commits that may be GitHub's test merge of the pull request, newest first. */
  readonly testMerges: readonly string[];
}

/** The base is each cluster's last applied commit, with no fallback. */
const RECORD: BaseSpec = { kind: 'record', before: null };

/**
 * Derives the mode, commits and trust level from the event. Without GITHUB_EVENT_NAME, the run is local. The `ref` and
 * `base-ref` inputs override the head and base, but not the check run's commit.
 * @throws UserError if the event needs an explicit mode or does not permit the requested one.
 */
export function readEvent(env: Environment, payload: Payload, inputs: EventInputs): EventContext {
  const event = env.GITHUB_EVENT_NAME;
  if (!event) return localRun(inputs);
  const ref = env.GITHUB_REF ?? '';
  const pull = payload.pull_request;
  const isPullRequest = pull !== undefined || event.startsWith('pull_request');
  if (event === 'push' && payload.deleted) return { kind: 'nothing', reason: `the push deleted ${ref}` };

  const fleetRef = findFleetRef(event, ref, payload, inputs);
  const mode = inputs.mode === 'auto' ? defaultMode(event, ref === fleetRef) : inputs.mode;
  if (COMMANDS[mode].isDestructive && event !== 'workflow_dispatch')
    throw new UserError(
      `Cannot run ${mode} on the ${event} event. Start it by hand, with workflow_dispatch or the CLI.`,
    );
  const writes = changesHosts(mode);
  if (!writes && isPullRequest && payload.action === 'closed') {
    return { kind: 'nothing', reason: `pull request ${pull?.number} is closed` };
  }

  if (writes) requireFleetBranch(mode, event, isPullRequest, ref, fleetRef);
  const isOwnRepository = readsOwnRepository(env, inputs);
  const commit = findEventCommit(event, env, payload);
  const contactsHosts =
    pull === undefined ? needsHosts(COMMANDS[mode], inputs.observe) : pullRequestContactsHosts(pull, mode, inputs);
  // The event's commits are those of the workflow's repository. Of another one, the run reads the fleet branch.
  const head = isOwnRepository ? commit : fleetBranchRef(inputs.branch);
  const base = isOwnRepository ? chooseBase(env, payload, mode) : RECORD;
  // A scheduled workflow cannot choose its branch, so it is never a test of one.
  const isOtherRef = event !== 'schedule' && fleetRef !== null && ref !== fleetRef;
  return {
    kind: 'run',
    mode,
    contactsHosts,
    trustsInventory: !isPullRequest,
    isOwnRepository,
    isOnOtherBranch: isOwnRepository && inputs.ref === null && isOtherRef,
    head: inputs.ref ?? head,
    base: inputs.baseRef === null ? base : { kind: 'ref', ref: inputs.baseRef },
    mergeTarget: isOwnRepository ? findMergeTarget(payload, fleetRef) : undefined,
    checkCommit: commit,
  };
}

function findMergeTarget(payload: Payload, fleetRef: string | null): RunContext['mergeTarget'] {
  const ref = payload.pull_request?.base.ref ?? payload.merge_group?.base_ref;
  return ref === undefined ? undefined : { branch: branchName(ref), fleetBranch: branchName(fleetRef ?? ref) };
}

/** The full ref of the fleet branch; null if neither the inputs nor the event name it. */
function findFleetRef(event: string, ref: string, payload: Payload, inputs: EventInputs): string | null {
  // Scheduled workflows run on the default branch only, and their payload may not name it.
  const defaultBranch = payload.repository?.default_branch ?? (event === 'schedule' ? ref : null);
  const branch = inputs.branch ?? defaultBranch;
  return branch === null ? null : branchRef(branch);
}

export function localRun(inputs: EventInputs): RunContext {
  const mode = inputs.mode === 'auto' ? 'plan' : inputs.mode;
  const contactsHosts = needsHosts(COMMANDS[mode], inputs.observe);
  // Uncommitted changes can be planned but not applied, because later runs must be able to read the applied commit.
  const readsWorkTree = ['edit', 'present'].includes(COMMANDS[mode].inventory);
  const head = readsWorkTree ? null : fleetBranchRef(inputs.branch);
  const base = contactsHosts ? RECORD : ({ kind: 'fork' } as const);
  return {
    kind: 'run',
    mode,
    contactsHosts,
    trustsInventory: true,
    isOwnRepository: true,
    head: inputs.ref ?? head,
    base: inputs.baseRef === null ? base : { kind: 'ref', ref: inputs.baseRef },
    checkCommit: null,
  };
}

function defaultMode(event: string, isFleetBranch: boolean): Mode {
  switch (event) {
    case 'pull_request':
    case 'merge_group':
    case 'workflow_dispatch':
      return 'plan';
    case 'schedule':
      return 'drift';
    case 'push':
      return isFleetBranch ? 'apply' : 'plan';
    default: {
      const setting = byFrontEnd({ action: optionNamed('mode'), cli: 'command' });
      const modes = modesWhere((each) => !each.isDestructive)
        .join(', ')
        .replace(/, (?=\w+$)/, ' or ');
      throw new UserError(`The ${event} event has no default mode. Set the ${setting} to ${modes}.`);
    }
  }
}

/** Restricts the modes that change hosts to the fleet branch, so that only merged changes reach the hosts. */
function requireFleetBranch(
  mode: Mode,
  event: string,
  isPullRequest: boolean,
  ref: string,
  fleetRef: string | null,
): void {
  if (isPullRequest) {
    throw new UserError(
      `Cannot run ${mode} on a pull request (event ${event}). Use ${byFrontEnd({ action: bareOptionValue('mode', 'plan'), cli: commandFor('plan') })} here, and run ${mode} after the merge.`,
    );
  }
  if (fleetRef === null) {
    throw new UserError(
      `The event does not include the default branch. Set the ${optionNamed('branch')} to the fleet branch.`,
    );
  }
  if (ref === fleetRef) return;
  throw new UserError(
    `Cannot run ${mode} on ${ref} because the fleet branch is ${branchName(fleetRef)}. Run the workflow on that branch, or change the ${optionNamed('branch')}.`,
  );
}

/**
 * A pull request contacts hosts only with `observe`. One from a fork never does, because its inventory would control
 * which addresses are contacted.
 */
function pullRequestContactsHosts(
  { head, base }: NonNullable<Payload['pull_request']>,
  mode: Mode,
  { observe }: EventInputs,
): boolean {
  const isFork = head.repo?.full_name.toLowerCase() !== base.repo.full_name.toLowerCase();
  const allowed = observe && !isFork;
  const requiresHosts = COMMANDS[mode].access === 'reads';
  if (requiresHosts && !allowed) {
    throw new UserError(
      isFork
        ? `Cannot check ${mode} because a pull request from a fork may not contact hosts. Run ${mode} on schedule or workflow_dispatch.`
        : `Checking ${mode} on a pull request requires ${optionValue('observe', true)}. Set that ${optionNoun()}, or run ${mode} on a schedule.`,
    );
  }
  return allowed && (COMMANDS[mode].access === 'optional' || requiresHosts);
}

function chooseBase(env: Environment, payload: Payload, mode: Mode): BaseSpec {
  const { pull_request: pull, merge_group: group, before } = payload;
  if (pull !== undefined) {
    // A job that is run again keeps its GITHUB_SHA, although GitHub may have made a newer test merge.
    const testMerges = [`refs/pull/${pull.number}/merge`, ...(env.GITHUB_SHA ? [env.GITHUB_SHA] : [])];
    return { kind: 'pull-request', branch: pull.base.ref, tip: pull.base.sha, testMerges };
  }
  if (group !== undefined) return { kind: 'ref', ref: group.base_sha, isMergeQueue: true };
  // For a new branch, `before` is all zeros.
  if (before === undefined || /^0+$/.test(before)) return RECORD;
  return COMMANDS[mode].inventory === 'edit' ? { kind: 'ref', ref: before } : { kind: 'record', before };
}

/** The event's commit, which is the default head and receives the check run. */
function findEventCommit(
  event: string,
  env: Environment,
  { pull_request: pull, head_commit: pushed }: Payload,
): string {
  // GITHUB_SHA is the test merge for a pull request, and the tag object for an annotated tag.
  const sha = pull?.head.sha ?? (event === 'push' ? pushed?.id : null) ?? env.GITHUB_SHA;
  if (!sha)
    throw new UserError(`The event ${event} has no commit: GITHUB_SHA is empty. Set the ${optionNamed('ref')}.`);
  return sha;
}

function readsOwnRepository(env: Environment, { repository }: EventInputs): boolean {
  if (repository === null) return true;
  // GitHub repository names are case-insensitive.
  const server = `${env.GITHUB_SERVER_URL || 'https://github.com'}/`.toLowerCase();
  const name = repository
    .toLowerCase()
    .replace(server, '')
    .replace(/\.git$/, '');
  return name === env.GITHUB_REPOSITORY?.toLowerCase();
}
