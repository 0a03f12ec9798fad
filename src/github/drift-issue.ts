import { createHash } from 'node:crypto';
import type { Severity } from '../diagnosis/views/drift.js';
import { isWorse } from '../diagnosis/views/drift.js';
import type { Logger } from '../log.js';
import { optionValue } from '../options.js';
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
    readonly severity: Severity;
    /** The servers that are not known to work. */
    readonly servers: readonly string[];
  } | null;
}

/**
 * Setting a label requires repository permissions, so an outsider's issue cannot be mistaken for the drift issue.
 * GitHub creates the label on first use.
 */
const LABEL = 'fleet-role-drift';

/** What the issue's subscribers have been told. It is the second line of the body. */
interface Announced {
  readonly severity: Severity;
  readonly servers: readonly string[];
  /** The latest check was inconclusive. `severity` is then that of the report which the issue still shows. */
  readonly isUnchecked: boolean;
}

const STATE_LINE = /^<!-- fleet-role state (\S+) -->$/;

function stateLine({ severity, servers, isUnchecked }: Announced): string {
  const fields = new URLSearchParams({ severity, unchecked: String(isUnchecked) });
  for (const name of servers) fields.append('server', name);
  return `<!-- fleet-role state ${fields} -->`;
}

function readIssue(title: string, body: string): Announced & { readonly report: string } {
  const [, ...lines] = body.split(/\r?\n/);
  const stored = STATE_LINE.exec(lines[0] ?? '')?.[1];
  const fields = new URLSearchParams(stored);
  // Earlier releases stored no state, and gave an inconclusive check this title.
  const severity = (fields.get('severity') ??
    (title === 'fleet-role could not check for drift' ? 'unknown' : 'error')) as Severity;
  return {
    severity,
    servers: fields.getAll('server'),
    isUnchecked: severity === 'unknown' || fields.get('unchecked') === 'true',
    report: lines.slice(stored === undefined ? 0 : 1).join('\n'),
  };
}

function hasWorsened(before: Announced, now: Announced): boolean {
  if (now.isUnchecked) return !before.isUnchecked;
  return isWorse(now.severity, before.severity) || now.servers.some((name) => !before.servers.includes(name));
}

/**
 * Opens or updates the fleet's drift issue, and closes it when the drift is resolved. An edit notifies nobody, so a worse
 * state also gets a comment. API errors are logged as notices.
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
      const body = `The drift is resolved.${runLink}`;
      for (const { number } of open) {
        await issues.createComment({ owner, repo, issue_number: number, body });
        await issues.update({ owner, repo, issue_number: number, state: 'closed' });
      }
      return;
    }
    const now = { ...drift, isUnchecked: drift.severity === 'unknown' };
    const report = drift.body.trim() + runLink;
    const text = { title: drift.title, body: `${marker}\n${stateLine(now)}\n${report}` };
    if (open.length === 0) await issues.create({ owner, repo, ...text, labels: [LABEL] });
    for (const { number, title, body } of open) {
      const issue = { owner, repo, issue_number: number };
      const before = readIssue(title, body ?? '');
      // The comment comes first, so that the next run repeats one that has failed.
      if (hasWorsened(before, now)) await issues.createComment({ ...issue, body: report });
      // An inconclusive check never replaces a report of known drift.
      const keepsReport = now.isUnchecked && isWorse(before.severity, 'unknown');
      const kept = { body: `${marker}\n${stateLine({ ...before, isUnchecked: true })}\n${before.report}` };
      await issues.update({ ...issue, ...(keepsReport ? kept : text) });
    }
  } catch (error) {
    const reason =
      (error as { readonly status?: number }).status === 410
        ? `Issues are disabled in this repository. Enable them, or set ${optionValue('drift-issue', false)}.`
        : describeApiError(error, 'issues: write');
    logger.notice(`Cannot update the drift issue. ${reason}`);
    // Pending work does not fail the job, so nothing else would draw attention to it.
    if (drift?.severity === 'pending') logger.warning(drift.title);
  }
}
