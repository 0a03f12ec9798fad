import { context } from '@actions/github';
import { branchName } from '#adapters/git/refs.js';
import { memoizeByValue } from '#core/cache/memoize.js';
import type { Logger } from '#core/messages/logger.js';
import { messagesUrl } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { findWorstCluster } from '#core/report/commands/drift.js';
import { escapeProse } from '#core/report/formats/escape.js';
import type { Failure, RunReport } from '#core/report/run-report.js';
import { isUnchanged } from '#core/report/select-findings.js';
import type { Settings } from '#core/settings/settings.js';
import type { OpenCheckRun } from './abandoned-check-run.js';
import { describeApiError } from './api-errors.js';
import { CheckRun, createCheckRunReader } from './check-run.js';
import { connectGitHub } from './client.js';
import { type Drift, type DriftIssueOptions, reviewDriftIssues, syncDriftIssue } from './drift-issue.js';
import { checkRunId, defaultCheckName, type ListEarlierRuns, readEarlierRuns } from './earlier-runs.js';
import type { RunContext } from './events.js';
import { shortHash } from './hashes.js';
import { syncPlanComment } from './plan-comment.js';
import { renderComment, renderIssue } from './publish.js';
import { findReview, type PullRequestReview } from './reviewed-plan.js';
import { runUrl } from './urls.js';

type DriftCheck = (clusterGroups: readonly string[]) => Promise<RunReport | null>;

/** The GitHub API features that are available to a workflow run with a token. */
export interface Workflow {
  /** Null if the input `check-run` is false. */
  readonly checkRun: CheckRun | null;
  /** What the pull request showed that brought in the first of these commits. The others follow it, up to the head. */
  readonly findReview: (commits: readonly string[], inventory: string | null) => Promise<PullRequestReview>;
  readonly listEarlierRuns: ListEarlierRuns;
  /** Opens, updates or closes the drift issue after a drift check. */
  updateDriftIssue(report: RunReport): Promise<void>;
  /** Updates or closes the open drift issues after a repair. `check` runs a drift check, and gives null if cancelled. */
  reviewDriftIssues(report: RunReport, mayClose: boolean, check: DriftCheck): Promise<void>;
  /** Does nothing unless the input `comment` is set and the run plans a pull request. */
  commentPlan(report: RunReport): Promise<void>;
  /** Replaces the plan in an existing comment, which no longer describes the pull request. */
  commentFailure(failure: Failure): Promise<void>;
}

/** The payload of the event that started the workflow. */
export function readPayload(): typeof context.payload {
  return context.payload;
}

/** Returns null outside a workflow or without a token. */
export function connectWorkflow(
  settings: Settings,
  event: RunContext,
  logger: Logger,
  signal: AbortSignal,
  onCheckRun?: (open: OpenCheckRun | null) => void,
): Workflow | null {
  const { token, checkName, repository } = settings;
  if (token === null || event.checkCommit === null) return null;
  const github = connectGitHub(token, { logger, signal });
  const name = checkName ?? defaultCheckName(event.mode, settings);
  const externalId = checkRunId(event.mode, settings);
  const target = { name, headSha: event.checkCommit, externalId, detailsUrl: runUrl(process.env) };
  const checkRun = settings.checkRun ? new CheckRun(github, { ...context.repo, ...target }, logger, onCheckRun) : null;

  /** @param isRelevant false if no comment should be created. An existing one is updated in any case. */
  const comment = async (render: () => string, isRelevant: boolean): Promise<void> => {
    const pullRequest = context.payload.pull_request?.number;
    if (!settings.comment || COMMANDS[event.mode].report !== 'proposal' || pullRequest === undefined) return;
    const key = [name, repository, settings.inventory, ...settings.clusterGroups].join(' ').trim();
    const link = target.detailsUrl === null ? '' : `\n\n[Workflow run](${target.detailsUrl})`;
    const markdown = `### ${escapeProse(name)}\n\n${render()}${link}`;
    await syncPlanComment({ github, logger, ...context.repo, pullRequest, key, markdown, isRelevant });
  };

  // An apply asks about the same commit for each host, and again in each assessment.
  const reviews = new Map<string | undefined, Promise<PullRequestReview>>();
  const listCheckRuns = createCheckRunReader(github, context.repo);

  return {
    checkRun,
    commentPlan(report: RunReport) {
      const { sameInventory, plan } = report;
      // An inventory in another repository usually has no base here, which does not mean that it was edited.
      const isEdited = !sameInventory && (event.isOwnRepository || plan.base !== null);
      return comment(() => renderComment(report, messagesUrl()), isEdited && !plan.clusters.every(isUnchanged));
    },
    commentFailure: ({ cause }: Failure) =>
      comment(() => escapeProse(`The latest commit could not be planned. ${cause}`), false),
    findReview(commits, inventory) {
      const query = { ...context.repo, commits, branch: branchName(context.ref), inventory, logger, signal };
      const review =
        reviews.get(commits[0]) ?? findReview(github, { ...query, appId: checkRun?.appId ?? null }, listCheckRuns);
      reviews.set(commits[0], review);
      return review;
    },
    listEarlierRuns: memoizeByValue(async (ref) => {
      try {
        return readEarlierRuns(await listCheckRuns(ref), [settings.inventory]);
      } catch (error) {
        logger.notice(
          `Cannot tell whether commit ${ref.slice(0, 12)} has been applied. ${describeApiError(error, 'checks: write')}`,
        );
        return null;
      }
    }),
    async updateDriftIssue(report) {
      if (isTrialCheck(settings, event)) return;
      await syncDriftIssue({ github, logger, ...locateDriftIssue(settings, report), drift: describeDrift(report) });
    },
    reviewDriftIssues: (report, mayClose, check) =>
      reviewDriftIssues({ github, logger, ...locateDriftIssue(settings, report) }, async (groups) => {
        const checked = await check(groups);
        if (checked === null) return 'keep';
        return describeDrift(checked) ?? (mayClose ? null : 'keep');
      }),
  };
}

/**
 * Whether a drift check must leave the issue alone. On another branch, it takes that branch's edits for commits that
 * have not been applied. A manual dry run is meant to change nothing, and has another check name in `init`'s workflow.
 */
function isTrialCheck({ dryRun }: Settings, { isOnOtherBranch = false }: RunContext): boolean {
  return isOnOtherBranch || (dryRun && process.env.GITHUB_EVENT_NAME === 'workflow_dispatch');
}

function locateDriftIssue(
  settings: Settings,
  { plan }: RunReport,
): Omit<DriftIssueOptions, 'github' | 'logger' | 'drift'> {
  const { repository, ref, branch, serverGroups, agentGroups, clusterGroups: groups } = settings;
  const source = shortHash(JSON.stringify([repository, ref, branch, plan.inventory, serverGroups, agentGroups]));
  const keys = driftIssueKeys(settings, plan.inventory ?? '');
  return { ...context.repo, ...keys, scope: { source, groups }, runUrl: runUrl(process.env) };
}

/** An open issue is found again by these keys, so their format is fixed. */
function driftIssueKeys(
  { repository, checkName }: Settings,
  inventory: string,
): { readonly fleet: string; readonly legacyKey: string } {
  const nameSuffix = checkName === null ? '' : ` ${checkName}`;
  return {
    fleet: `${repository ?? ''} ${inventory}${nameSuffix}`,
    legacyKey: `${checkName ?? 'fleet-role drift'} ${repository ?? process.env.GITHUB_REPOSITORY} ${inventory}`,
  };
}

/** Null if no cluster has drift. */
function describeDrift(report: RunReport): Drift | null {
  const severity = findWorstCluster(report.plan)?.drift?.severity;
  if (severity === undefined) return null;
  const servers = report.plan.clusters.flatMap((cluster) => cluster.drift?.servers ?? []);
  const closing = `After a repair by hand, run ${commandFor('drift')} to check again and close this issue.`;
  // The ratings have no bearing on the drift. An unfit server still appears as a warning.
  return { ...renderIssue({ ...report, fitness: new Map() }, messagesUrl(), [closing]), severity, servers };
}
