import { createHash } from 'node:crypto';
import type { Logger } from '../log.js';
import { describeApiError, type GitHub } from './client.js';

export interface DriftIssueOptions {
  readonly github: GitHub;
  readonly logger: Logger;
  readonly owner: string;
  readonly repo: string;
  /** What tells this fleet's issue from others of the same repository; the same text in every run. */
  readonly fleet: string;
  /** The key by whose hash the first release marked this fleet's issue. */
  readonly legacyKey?: string;
  /** The workflow run's page; null: it is not linked. */
  readonly runUrl: string | null;
  /** What was found, as `report/` renders it; null: there is no drift. Where it is not known, do not call. */
  readonly drift: { readonly title: string; readonly body: string } | null;
}

/**
 * The label by which the issue is found. Only who may write to a repository can set labels, so that nobody else's issue
 * is taken for ours. GitHub makes it when it is first used.
 */
const LABEL = 'fleet-role-drift';

/**
 * Keeps one issue in step with the drift: opens it, rewrites it (which notifies nobody), and closes it once the drift is
 * gone. Issues of other fleets and issues without our label are left alone. What GitHub refuses is a notice.
 */
export async function keepDriftIssue(options: DriftIssueOptions): Promise<void> {
  const { github, logger, owner, repo, fleet, runUrl, drift } = options;
  const { issues } = github.rest;
  // People do not see it, and a name cannot end it.
  const marker = `<!-- fleet-role drift of ${encodeURIComponent(fleet)} -->`;
  const hash = createHash('sha256')
    .update(options.legacyKey ?? fleet)
    .digest('hex');
  const markers = [marker, `<!-- fleet-role drift ${hash.slice(0, 16)} -->`];
  const by = runUrl === null ? '' : `\n\n[The run that saw it](${runUrl}).`;
  try {
    const labelled = { owner, repo, labels: LABEL, state: 'open', per_page: 100 } as const;
    const open = (await github.paginate(issues.listForRepo, labelled)).filter(({ body }) =>
      markers.some((each) => body?.startsWith(each)),
    );
    if (drift === null) {
      const body = `The drift is gone: every host is as the last apply left it.${by}`;
      for (const { number } of open) {
        await issues.createComment({ owner, repo, issue_number: number, body });
        await issues.update({ owner, repo, issue_number: number, state: 'closed' });
      }
      return;
    }
    const text = { title: drift.title, body: `${marker}\n${drift.body.trim()}${by}` };
    if (open.length === 0) await issues.create({ owner, repo, ...text, labels: [LABEL] });
    for (const { number } of open) await issues.update({ owner, repo, issue_number: number, ...text });
  } catch (error) {
    logger.notice(`The issue about drift is not kept up to date. ${describeApiError(error, 'issues: write')}`);
  }
}
