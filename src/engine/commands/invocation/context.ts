import type { Repository } from '#adapters/git/repository.js';
import type { RunContext } from '#adapters/github/events.js';
import { findMergeEffect } from '#adapters/github/merge-effect.js';
import { repositoryUrl } from '#adapters/github/urls.js';
import { readWorkflowAccess } from '#adapters/github/workflow-access.js';
import { markAsOnlyPlanning } from '#core/messages/workflow-form.js';
import { COMMANDS, changesHosts } from '#core/operations/command-properties.js';
import { type PlanInput, planInputs } from '#core/plan/inputs/plan-inputs.js';
import type { ClusterPlan, Plan } from '#core/plan/plan.js';
import type { RunReport } from '#core/report/run-report.js';
import type { Settings } from '#core/settings/settings.js';
import type { Intent } from '#core/state/cluster-state.js';
import { type Fleets, readFleets } from '#engine/revisions/read-fleets.js';
import { createSops } from '#engine/revisions/secrets/decrypt-sops.js';
import { selectCommits } from '#engine/revisions/select-commits.js';
import { type CommitRules, chooseCommitRules } from '../commit-checks/workflow-commit.js';
import { audienceOf, type Io } from './io.js';

/** The input of every command: the request, and the fleet as declared at the base and head commits. */
export interface CommandContext {
  readonly settings: Settings;
  /** The command, and the commits that the GitHub event or the command line selects. */
  readonly event: RunContext;
  readonly io: Io;
  readonly repository: Repository;
  readonly fleets: Fleets;
  /** The planner's input for each cluster that the command covers. */
  readonly inputs: readonly PlanInput[];
  /** The options that the planner reads. */
  readonly intent: Intent;
  /** What an assessment has to look up about the commit before it may be applied. */
  readonly commitRules?: CommitRules;
}

export async function createContext(
  settings: Settings,
  event: RunContext,
  io: Io,
  repository: Repository,
): Promise<CommandContext> {
  const sops = createSops({ env: io.env, temp: io.temp, isTrusted: event.trustsInventory });
  // A workflow may change hosts only on the fleet branch, so the event of such a run names that branch.
  const isOnFleetBranch = event.checkCommit !== null && event.isOwnRepository && changesHosts(event.mode);
  const branch = settings.branch ?? ((isOnFleetBranch && io.env.GITHUB_REF) || null);
  const commits = await selectCommits(repository, event, { ...settings, branch });
  // Advice is worded as it is built, so the lack of a workflow that applies has to be known before the inventory is read.
  const plansMerge = commits.base.pullRequest !== undefined || 'isMergeQueue' in event.base;
  if (plansMerge && (await findMergeEffect(commits.files, settings.inventory)) === 'none') markAsOnlyPlanning();
  const isKeylessByDesign = isPullRequest(io) && !event.contactsHosts;
  const fleets = await readFleets(
    repository,
    commits,
    { ...settings, isKeylessByDesign },
    io.mask,
    sops,
    audienceOf(io),
  );
  const inputs = createInputs(settings, event, io, fleets);
  const intent = createIntent(
    settings,
    { mode: event.mode, head: fleets.head.commit, repository: repository.name },
    io,
  );
  const commitRules = chooseCommitRules(settings, event, io, fleets);
  return { settings, event, io, repository, fleets, inputs, intent, commitRules };
}

function isPullRequest({ env }: Io): boolean {
  return /^(?:pull_request|merge_group)/.test(env.GITHUB_EVENT_NAME ?? '');
}

/** With `preview`, a cluster in which fleet-role is disabled is planned as if it were enabled. */
function createInputs(settings: Settings, event: RunContext, io: Io, { head, base }: Fleets): readonly PlanInput[] {
  const command = COMMANDS[event.mode];
  // A status covers disabled clusters too. It starts without an edit, and gets its base from the cluster's record.
  if (command.inventory === 'present')
    return planInputs(head, { commit: head.commit, fleet: head, unreadable: null }, { preview: true });
  // An observed plan also previews a disabled cluster, so that its hosts can be checked before opting in.
  const canConnect = event.trustsInventory && (io.workstation !== undefined || settings.sshKnownHosts !== null);
  const preview = !event.contactsHosts || (command.access === 'optional' && canConnect);
  return planInputs(head, base, { preview });
}

export function createIntent(settings: Settings, run: Pick<Intent, 'mode' | 'head' | 'repository'>, io: Io): Intent {
  return {
    ...run,
    rollout: settings.rollout,
    host: settings.host,
    drain: settings.drain,
    drainTimeoutSeconds: settings.drainTimeout,
    ignorePreflight: settings.ignorePreflight,
    forceUnreachable: settings.forceUnreachable,
    allowRollback: settings.allowRollback,
    isDryRun: settings.dryRun || COMMANDS[run.mode].report === 'proposal',
    workflow: io.workstation === undefined ? readWorkflowAccess(io.env, settings) : undefined,
    // `assess` fills in these two for each cluster.
    relation: 'none',
    runsOn: [],
  };
}

/** Builds the report of a run in progress. Commands add their results to it. */
export function createReport(
  { event, fleets, settings, io, repository }: CommandContext,
  clusters: readonly ClusterPlan[],
): RunReport {
  const { commit, inventory, clusters: declared } = fleets.head;
  // Most pull requests are behind only in other files. Scripts that read the plan then get the commit that they know.
  const sameAsMerge = fleets.testMerge?.files.length === 0 ? fleets.testMerge.pullRequestHead : null;
  const head = sameAsMerge ?? commit;
  const clusterHosts = new Set(declared.flatMap(({ hosts }) => hosts.map(({ name }) => name)));
  const base = findCommonBase(clusters);
  const plan: Plan = { mode: event.mode, base, head, inventory, observed: event.contactsHosts, clusters };
  return {
    plan,
    dryRun: settings.dryRun,
    isFinished: false,
    waitsFor: null,
    failures: [],
    cancelled: false,
    isWorkTree: event.head === null,
    outside: (fleets.inventory?.groups.namesOf('all') ?? []).filter((name) => !clusterHosts.has(name)),
    isPullRequest: isPullRequest(io),
    repositoryUrl: repositoryUrl(io.env, repository.name),
    sameInventory: fleets.sameInventory,
    testMerge: sameAsMerge === null ? fleets.testMerge : null,
    movedBase: fleets.movedBase,
    explanation: null,
    fitness: new Map(),
  };
}

/** A report that presents the plans as a dry run does, for example above a confirmation prompt. */
export function createPreview(context: CommandContext, clusters: readonly ClusterPlan[]): RunReport {
  return { ...createReport(context, clusters), dryRun: true, isFinished: true };
}

/** Each cluster has its own last applied commit. Null unless they all have the same base. */
function findCommonBase(clusters: readonly ClusterPlan[]): string | null {
  const base = clusters[0]?.base ?? null;
  return clusters.every((cluster) => cluster.base === base) ? base : null;
}
