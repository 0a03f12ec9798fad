import { context } from '@actions/github';
import type { Logger } from '../log.js';
import { COMMANDS } from '../operations/command-properties.js';
import { worstCluster } from '../report/drift.js';
import { prose } from '../report/escape.js';
import type { Verdict } from '../report/result.js';
import type { Failure, RunReport } from '../report/run.js';
import { isUnchanged } from '../report/selection.js';
import type { Settings } from '../settings/settings.js';
import type { Review } from '../state/state.js';
import { CheckRun, type OpenCheckRun } from './check-run.js';
import { connectGitHub } from './client.js';
import { syncDriftIssue } from './drift-issue.js';
import { type RunContext, runUrl } from './events.js';
import { syncPlanComment } from './plan-comment.js';
import { renderIssue } from './publish.js';
import { findReview } from './reviewed-plan.js';

/** The GitHub API features that are available to a workflow run with a token. */
export interface Workflow {
  readonly checkRun: CheckRun | null;
  readonly findReview: (commit: string, inventory: string | null) => Promise<Review>;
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
  // A repository with several inventories has one job for each, and their check runs need distinct names.
  const name = checkName ?? ['fleet-role', event.mode, settings.inventory ?? ''].join(' ').trim();
  const target = { name, headSha: event.checkCommit, detailsUrl: runUrl(process.env) };
  const checkRun = settings.checkRun ? new CheckRun(github, { ...context.repo, ...target }, logger, onCheckRun) : null;
  const comment = async (render: () => string, isRelevant: boolean): Promise<void> => {
    const pullRequest = context.payload.pull_request?.number;
    if (!settings.comment || COMMANDS[event.mode].report !== 'proposal' || pullRequest === undefined) return;
    const key = [name, repository, settings.inventory, ...settings.clusterGroups].join(' ').trim();
    const link = target.detailsUrl === null ? '' : `\n\n[Workflow run](${target.detailsUrl})`;
    const markdown = `### ${prose(name)}\n\n${render()}${link}`;
    await syncPlanComment({ github, logger, ...context.repo, pullRequest, key, markdown, isRelevant });
  };
  return {
    checkRun,
    commentPlan(report: RunReport) {
      const { sameInventory, plan } = report;
      const isEdited = !sameInventory && (event.isOwnRepository || plan.base !== null);
      return comment(() => renderIssue(report, docsUrl()).body, isEdited && !plan.clusters.every(isUnchanged));
    },
    commentFailure: ({ reason }: Failure) =>
      comment(() => prose(`The latest commit could not be planned. ${reason}`), false),
    findReview(commit: string, inventory: string | null) {
      const branch = context.ref.replace(/^refs\/heads\//, '');
      return findReview(github, { ...context.repo, commit, branch, inventory, appId: checkRun?.appId ?? null });
    },
    async updateDriftIssue(report, { result }) {
      if (result === 'failed') return;
      const inventory = report.plan.inventory ?? '';
      const fleet = `${repository ?? ''} ${inventory}${checkName === null ? '' : ` ${checkName}`}`;
      const legacyKey = `${checkName ?? 'fleet-role drift'} ${repository ?? process.env.GITHUB_REPOSITORY} ${inventory}`;
      const severity = worstCluster(report.plan)?.drift?.severity;
      const servers = report.plan.clusters.flatMap((cluster) => cluster.drift?.servers ?? []);
      const drift = severity === undefined ? null : { ...renderIssue(report, docsUrl()), severity, servers };
      await syncDriftIssue({ github, logger, ...context.repo, fleet, legacyKey, runUrl: runUrl(process.env), drift });
    },
  };
}

/** The URL of the message reference for the version of the Action in use. */
export function docsUrl(): string | null {
  const { GITHUB_SERVER_URL: server, GITHUB_ACTION_REPOSITORY: repository, GITHUB_ACTION_REF: ref } = process.env;
  return server && repository ? `${server}/${repository}/blob/${ref || 'HEAD'}/docs/messages.md` : null;
}
