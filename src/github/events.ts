import { UserError } from '../errors.js';
import type { Mode } from '../plan/state.js';
import type { Settings } from '../settings/settings.js';

/** The environment of a run: `process.env`, or a part of it. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** What is read of a webhook's payload, as GitHub documents it; a scheduled run has hardly any of it. */
export interface Payload {
  readonly action?: string;
  readonly before?: string;
  readonly after?: string;
  readonly deleted?: boolean;
  readonly head_commit?: { readonly id: string } | null;
  readonly repository?: { readonly default_branch?: string };
  readonly merge_group?: { readonly base_sha: string };
  readonly pull_request?: {
    readonly number: number;
    /** The repository is null once the fork is deleted. */
    readonly head: { readonly sha: string; readonly repo: { readonly full_name: string } | null };
    readonly base: { readonly sha: string; readonly ref: string; readonly repo: { readonly full_name: string } };
  };
}

/** The inputs that an event is read with. */
export type EventInputs = Pick<Settings, 'mode' | 'repository' | 'ref' | 'baseRef' | 'branch' | 'observe'>;

export type EventContext = NothingToDo | RunContext;

/** A deleted branch or a closed pull request: the run ends with `unchanged`. */
export interface NothingToDo {
  readonly kind: 'nothing';
  readonly reason: string;
}

export interface RunContext {
  readonly kind: 'run';
  readonly mode: Mode;
  /** False: no host is contacted, whatever the mode. */
  readonly contactsHosts: boolean;
  /** False for a pull request: private key files and local connections that its inventory names are not taken. */
  readonly trustsInventory: boolean;
  /** The fleet repository is the workflow's own, or the operator's: lines of the plan are lines for whoever reads it. */
  readonly isOwnRepository: boolean;
  /** A SHA or ref name of the fleet repository; null: what lies in the operator's work tree, uncommitted edits included. */
  readonly head: string | null;
  readonly base: BaseSpec;
  /** The commit of the workflow's repository that the check run stands on; null without an event. */
  readonly checkCommit: string | null;
}

/** What the head is compared with; it is data, `repository/` finds the commit. */
export type BaseSpec =
  /** A SHA or ref name. */
  | { readonly kind: 'ref'; readonly ref: string }
  /** Where the operator's branch left the default branch. */
  | { readonly kind: 'fork' }
  /** The merge base of the head with that branch; `tip` is its commit when the event happened. */
  | { readonly kind: 'merge-base'; readonly branch: string; readonly tip: string }
  /**
   * Per cluster, the commit in its record when that is the head or an ancestor of it. Where no record is read, `before`
   * when it is a known ancestor; else none: every host is added, and nothing counts as removed.
   */
  | { readonly kind: 'record'; readonly before: string | null };

const RECORD: BaseSpec = { kind: 'record', before: null };
/** What a server calls the tip of its default branch. */
const DEFAULT_BRANCH = 'HEAD';

/**
 * What the event asks for. Throws a `UserError` for an event that needs `mode`, and where it may not change the fleet. `ref` and `base-ref` replace head and
 * base of any event; they never move the check run. Without `GITHUB_EVENT_NAME` whoever runs it is the operator.
 */
export function readEvent(env: Environment, payload: Payload, inputs: EventInputs): EventContext {
  const event = env.GITHUB_EVENT_NAME;
  if (!event) return operatorRun(inputs);
  const ref = env.GITHUB_REF ?? '';
  const pull = payload.pull_request;
  const isPullRequest = pull !== undefined || event.startsWith('pull_request');
  if (event === 'push' && payload.deleted) return { kind: 'nothing', reason: `the push deleted ${ref}` };

  // Scheduled workflows run on the default branch only, and their payload may not name it.
  const defaultBranch = payload.repository?.default_branch ?? (event === 'schedule' ? ref : null);
  const fleetRef = fullRef(inputs.branch ?? defaultBranch);
  const mode = inputs.mode === 'auto' ? modeOf(event, ref === fleetRef) : inputs.mode;
  const writes = mode === 'apply' || mode === 'rejoin';
  if (!writes && isPullRequest && payload.action === 'closed') {
    return { kind: 'nothing', reason: `pull request ${pull?.number} is closed` };
  }

  if (writes) checkBranch(mode, event, isPullRequest, ref, fleetRef);
  const isOwnRepository = isOwn(env, inputs);
  const commit = commitOf(event, env, payload);
  const contactsHosts = pull === undefined ? contacts(mode, inputs) : contactsFor(pull, mode, inputs);
  const base = isOwnRepository ? baseOf(payload, mode) : RECORD;
  return {
    kind: 'run',
    mode,
    contactsHosts,
    trustsInventory: !isPullRequest,
    isOwnRepository,
    head: inputs.ref ?? (isOwnRepository ? commit : DEFAULT_BRANCH),
    base: inputs.baseRef === null ? base : { kind: 'ref', ref: inputs.baseRef },
    checkCommit: commit,
  };
}

function operatorRun(inputs: EventInputs): RunContext {
  const mode = inputs.mode === 'auto' ? 'plan' : inputs.mode;
  const contactsHosts = contacts(mode, inputs);
  // An edit is planned before it is committed; what is applied can be found again.
  const head = mode === 'plan' || mode === 'explain' ? null : DEFAULT_BRANCH;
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

/** The mode that `auto` means. */
function modeOf(event: string, isFleetBranch: boolean): Mode {
  switch (event) {
    case 'pull_request':
    case 'merge_group':
    case 'workflow_dispatch':
      return 'plan';
    case 'schedule':
      return 'drift';
    case 'push':
      return isFleetBranch ? 'apply' : 'plan';
    default:
      throw new UserError(
        `The event ${event} does not say whether to plan or to apply: set the input mode to plan, apply, rejoin, drift or explain.`,
      );
  }
}

/** Only what was merged changes a fleet. Throws a UserError for apply and rejoin anywhere but on the fleet branch. */
function checkBranch(mode: Mode, event: string, isPullRequest: boolean, ref: string, fleetRef: string | null): void {
  if (isPullRequest) {
    throw new UserError(
      `${mode} never runs on a pull request, and this is the event ${event}: use mode plan here, and ${mode} after the merge.`,
    );
  }
  if (fleetRef === null) {
    throw new UserError('The event does not name the default branch: set the input branch to the fleet branch.');
  }
  if (ref === fleetRef) return;
  throw new UserError(
    `${mode} runs only on the fleet branch ${fleetRef.slice(HEADS.length)}, and this event is on ${ref}: run the workflow there, or name another fleet branch with the input branch.`,
  );
}

/** Whether a trusted run turns to the hosts. */
function contacts(mode: Mode, { observe }: EventInputs): boolean {
  return mode === 'plan' ? observe : mode !== 'explain';
}

/** The same for a pull request: only when asked for, and never from a fork, whose inventory would say where to. */
function contactsFor(
  { head, base }: NonNullable<Payload['pull_request']>,
  mode: Mode,
  { observe }: EventInputs,
): boolean {
  const isFork = head.repo?.full_name.toLowerCase() !== base.repo.full_name.toLowerCase();
  const may = observe && !isFork;
  if (mode === 'drift' && !may) {
    throw new UserError(
      isFork
        ? 'drift contacts hosts, which never happens for a pull request from a fork: run it on schedule or workflow_dispatch.'
        : 'drift contacts hosts, which happens on a pull request only with observe: true. Set it, or run drift on schedule.',
    );
  }
  return may && (mode === 'plan' || mode === 'drift');
}

function baseOf({ pull_request: pull, merge_group: group, before }: Payload, mode: Mode): BaseSpec {
  if (pull !== undefined) return { kind: 'merge-base', branch: pull.base.ref, tip: pull.base.sha };
  if (group !== undefined) return { kind: 'ref', ref: group.base_sha };
  // A new branch has zeros for what was there before.
  if (before === undefined || /^0+$/.test(before)) return RECORD;
  return mode === 'plan' || mode === 'explain' ? { kind: 'ref', ref: before } : { kind: 'record', before };
}

/** The commit that the event is about: the head, and where the check run stands. */
function commitOf(event: string, env: Environment, { pull_request: pull, head_commit: pushed }: Payload): string {
  // GITHUB_SHA of a pull request is a merge that GitHub made, and that of an annotated tag is the tag's own object.
  const sha = pull?.head.sha ?? (event === 'push' ? pushed?.id : null) ?? env.GITHUB_SHA;
  if (!sha) throw new UserError(`The event ${event} has no commit: GITHUB_SHA is empty. Set the input ref.`);
  return sha;
}

/** Whether the fleet repository is the workflow's own. */
function isOwn(env: Environment, { repository }: EventInputs): boolean {
  if (repository === null) return true;
  // GitHub's names have no case.
  const server = `${env.GITHUB_SERVER_URL || 'https://github.com'}/`.toLowerCase();
  const name = repository
    .toLowerCase()
    .replace(server, '')
    .replace(/\.git$/, '');
  return name === env.GITHUB_REPOSITORY?.toLowerCase();
}

const HEADS = 'refs/heads/';

function fullRef(branch: string | null): string | null {
  return branch === null || branch.startsWith(HEADS) ? branch : `${HEADS}${branch}`;
}

/** The page of this workflow run; null outside GitHub. */
export function runUrl(env: Environment): string | null {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository, GITHUB_RUN_ID: id } = env;
  if (!server || !repository || !id) return null;
  return `${server}/${repository}/actions/runs/${id}/attempts/${env.GITHUB_RUN_ATTEMPT ?? '1'}`;
}
