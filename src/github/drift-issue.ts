// Keeps one GitHub issue open for as long as a fleet has drift. Its body has three parts: a marker that identifies the
// fleet, a line with the state that subscribers have been told about, and the latest report. The first two are HTML
// comments.

import { createHash } from 'node:crypto';
import type { Severity } from '../diagnosis/views/drift.js';
import { isWorse } from '../diagnosis/views/drift.js';
import type { Logger } from '../messages/logger.js';
import { optionValue } from '../messages/option-names.js';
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
  readonly drift: Drift | null;
}

interface Drift {
  readonly title: string;
  readonly body: string;
  readonly severity: Severity;
  /** The servers that are not known to work. */
  readonly servers: readonly string[];
}

interface Issue {
  readonly number: number;
  readonly title: string;
  readonly body?: string | null;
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
  const severityFromTitle = title === 'fleet-role could not check for drift' ? 'unknown' : 'error';
  const severity = (fields.get('severity') ?? severityFromTitle) as Severity;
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

/** Opens or updates the fleet's drift issue, and closes it when the drift is resolved. API errors are only logged. */
export async function syncDriftIssue(options: DriftIssueOptions): Promise<void> {
  const { logger, drift } = options;
  try {
    const openIssues = await findOpenIssues(options);
    if (drift === null) {
      for (const issue of openIssues) await closeIssue(options, issue);
    } else if (openIssues.length === 0) {
      await createIssue(options, drift);
    } else {
      for (const issue of openIssues) await updateIssue(options, issue, drift);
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

async function findOpenIssues({ github, owner, repo, fleet, legacyKey }: DriftIssueOptions): Promise<readonly Issue[]> {
  const hash = createHash('sha256')
    .update(legacyKey ?? fleet)
    .digest('hex');
  const markers = [markerOf(fleet), `<!-- fleet-role drift ${hash.slice(0, 16)} -->`];
  const query = { owner, repo, labels: LABEL, state: 'open', per_page: 100 } as const;
  const labelled = await github.paginate(github.rest.issues.listForRepo, query);
  return labelled.filter(({ body }) => markers.some((marker) => body?.startsWith(marker)));
}

async function createIssue(options: DriftIssueOptions, drift: Drift): Promise<void> {
  const { github, owner, repo, fleet, runUrl } = options;
  const body = formatBody(fleet, stateOf(drift), formatReport(drift, runUrl));
  await github.rest.issues.create({ owner, repo, title: drift.title, body, labels: [LABEL] });
}

async function updateIssue(options: DriftIssueOptions, issue: Issue, drift: Drift): Promise<void> {
  const { github, owner, repo, fleet, runUrl } = options;
  const { issues } = github.rest;
  const target = { owner, repo, issue_number: issue.number };
  const before = readIssue(issue.title, issue.body ?? '');
  const now = stateOf(drift);
  const report = formatReport(drift, runUrl);
  // An edit sends no notification, so a worse state also gets a comment. The comment comes before the edit, so that the
  // next run repeats it if it fails.
  if (hasWorsened(before, now)) await issues.createComment({ ...target, body: report });
  if (now.isUnchecked && isWorse(before.severity, 'unknown')) {
    // An inconclusive check never replaces a report of known drift.
    await issues.update({ ...target, body: formatBody(fleet, { ...before, isUnchecked: true }, before.report) });
  } else {
    await issues.update({ ...target, title: drift.title, body: formatBody(fleet, now, report) });
  }
}

async function closeIssue({ github, owner, repo, runUrl }: DriftIssueOptions, { number }: Issue): Promise<void> {
  const target = { owner, repo, issue_number: number };
  await github.rest.issues.createComment({ ...target, body: `The drift is resolved.${formatRunLink(runUrl)}` });
  await github.rest.issues.update({ ...target, state: 'closed' });
}

function stateOf({ severity, servers }: Drift): Announced {
  return { severity, servers, isUnchecked: severity === 'unknown' };
}

/** Encoding prevents the key from closing the HTML comment. */
function markerOf(fleet: string): string {
  return `<!-- fleet-role drift of ${encodeURIComponent(fleet)} -->`;
}

function formatBody(fleet: string, state: Announced, report: string): string {
  return `${markerOf(fleet)}\n${stateLine(state)}\n${report}`;
}

function formatReport({ body }: Drift, runUrl: string | null): string {
  return body.trim() + formatRunLink(runUrl);
}

function formatRunLink(runUrl: string | null): string {
  return runUrl === null ? '' : `\n\n[Workflow run](${runUrl}).`;
}
