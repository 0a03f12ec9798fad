import { createHash } from 'node:crypto';
import type { Logger } from '../log.js';
import { describeApiError, type GitHub } from './client.js';

export interface DriftIssueOptions {
  readonly github: GitHub;
  readonly logger: Logger;
  readonly owner: string;
  readonly repo: string;
  /** A stable key that distinguishes this fleet's issue from others in the repository. */
  readonly fleet: string;
  /** The first release identified the issue by a hash of this key. */
  readonly legacyKey?: string;
  readonly runUrl: string | null;
  /** The rendered report. Null means that there is no drift, and must not be used for unknown state. */
  readonly drift: {
    readonly title: string;
    readonly body: string;
    /** The hosts could not be compared with the inventory. Such a report never replaces one of known drift. */
    readonly isInconclusive?: boolean;
  } | null;
}

/**
 * Setting a label requires repository permissions, so an outsider's issue cannot be mistaken for the drift issue.
 * GitHub creates the label on first use.
 */
const LABEL = 'fleet-role-drift';

const INCONCLUSIVE_TITLE = 'fleet-role could not check for drift';

/**
 * Opens or updates the fleet's drift issue, and closes it when the drift is resolved. Updates edit the body, which
 * sends no notifications. API errors are logged as notices.
 */
export async function syncDriftIssue(options: DriftIssueOptions): Promise<void> {
  const { github, logger, owner, repo, fleet, runUrl, drift } = options;
  const { issues } = github.rest;
  // Encoding prevents the key from closing the HTML comment.
  const marker = `<!-- fleet-role drift of ${encodeURIComponent(fleet)} -->`;
  const hash = createHash('sha256')
    .update(options.legacyKey ?? fleet)
    .digest('hex');
  const markers = [marker, `<!-- fleet-role drift ${hash.slice(0, 16)} -->`];
  const runLink = runUrl === null ? '' : `\n\n[Workflow run](${runUrl}).`;
  try {
    const labelled = { owner, repo, labels: LABEL, state: 'open', per_page: 100 } as const;
    const open = (await github.paginate(issues.listForRepo, labelled)).filter(({ body }) =>
      markers.some((each) => body?.startsWith(each)),
    );
    if (drift === null) {
      const body = `The drift is resolved: every host matches the last applied commit.${runLink}`;
      for (const { number } of open) {
        await issues.createComment({ owner, repo, issue_number: number, body });
        await issues.update({ owner, repo, issue_number: number, state: 'closed' });
      }
      return;
    }
    const title = drift.isInconclusive ? INCONCLUSIVE_TITLE : drift.title;
    const text = { title, body: `${marker}\n${drift.body.trim()}${runLink}` };
    if (open.length === 0) await issues.create({ owner, repo, ...text, labels: [LABEL] });
    const outdated = open.filter((issue) => !drift.isInconclusive || issue.title === title);
    for (const { number } of outdated) await issues.update({ owner, repo, issue_number: number, ...text });
  } catch (error) {
    logger.notice(`Cannot update the drift issue. ${describeApiError(error, 'issues: write')}`);
  }
}
