import { context } from '@actions/github';
import { branchName } from '../git/refs.js';
import type { Logger } from '../messages/logger.js';
import { messagesUrl } from '../messages/manual.js';
import { COMMANDS } from '../operations/command-properties.js';
import { findWorstCluster } from '../report/commands/drift.js';
import { escapeProse } from '../report/formats/escape.js';
import type { Failure, RunReport } from '../report/run-report.js';
import { isUnchanged } from '../report/select-findings.js';
import type { Verdict } from '../report/verdict.js';
import type { Settings } from '../settings/settings.js';
import { type ApplyOutcome, checkRunId, defaultCheckName, findApplyOutcome } from './apply-outcome.js';
import { CheckRun, type OpenCheckRun } from './check-run.js';
import { connectGitHub, describeApiError } from './client.js';
import { type DriftIssueOptions, syncDriftIssue } from './drift-issue.js';
import type { RunContext } from './events.js';
import { syncPlanComment } from './plan-comment.js';
import { renderIssue } from './publish.js';
import { findReview, type PullRequestReview } from './reviewed-plan.js';
import { runUrl } from './urls.js';

/** The GitHub API features that are available to a workflow run with a token. */
export interface Workflow {
  /** Null if the input `check-run` is false. */
  readonly checkRun: CheckRun | null;
  /** What the pull request showed that brought in the first of these commits. The others follow it, up to the head. */
  readonly findReview: (commits: readonly string[], inventory: string | null) => Promise<PullRequestReview>;
  /** Null if the commit's check runs cannot be read. */
  readonly findApplyOutcome: (commit: string) => Promise<ApplyOutcome | null>;
  /** Opens, updates or closes the drift issue. A run that failed leaves it as it is. */
  updateDriftIssue(report: RunReport, verdict: Verdict): Promise<void>;
  /** Does nothing unless the input `comment` is set and the run plans a pull request. */
  commentPlan(report: RunReport): Promise<void>;
  /** Replaces the plan in an existing comment, which no longer describes the pull request. */
  commentFailure(failure: Failure): Promise<void>;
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

  return {
    checkRun,
    commentPlan(report: RunReport) {
      const { sameInventory, plan } = report;
      // An inventory in another repository usually has no base here, which does not mean that it was edited.
      const isEdited = !sameInventory && (event.isOwnRepository || plan.base !== null);
      return comment(() => renderIssue(report, messagesUrl()).body, isEdited && !plan.clusters.every(isUnchanged));
    },
    commentFailure: ({ cause }: Failure) =>
      comment(() => escapeProse(`The latest commit could not be planned. ${cause}`), false),
    findReview(commits, inventory) {
      const query = { ...context.repo, commits, branch: branchName(context.ref), inventory };
      const review = reviews.get(commits[0]) ?? findReview(github, { ...query, appId: checkRun?.appId ?? null });
      reviews.set(commits[0], review);
      return review;
    },
    findApplyOutcome: (ref) =>
      findApplyOutcome(github, { ...context.repo, ref }, settings).catch((error: unknown) => {
        logger.notice(
          `Cannot tell whether the base branch has been applied. ${describeApiError(error, 'checks: write')}`,
        );
        return null;
      }),
    async updateDriftIssue(report, { result }) {
      if (result === 'failed') return;
      const keys = driftIssueKeys(settings, report.plan.inventory ?? '');
      const drift = describeDrift(report);
      await syncDriftIssue({ github, logger, ...context.repo, ...keys, runUrl: runUrl(process.env), drift });
    },
  };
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
function describeDrift(report: RunReport): DriftIssueOptions['drift'] {
  const severity = findWorstCluster(report.plan)?.drift?.severity;
  if (severity === undefined) return null;
  const servers = report.plan.clusters.flatMap((cluster) => cluster.drift?.servers ?? []);
  return { ...renderIssue(report, messagesUrl()), severity, servers };
}
