// Keeps one GitHub issue open for as long as a fleet has drift. Its body has three parts: a marker that identifies the
// fleet, a line with the state that subscribers have been told about, and the latest report. The first two are HTML
// comments.
//
// The state line also says what was checked. The marker includes the name of the check run, which may differ between
// the job that checks for drift and the job that repairs it, so the latter finds the issue by that line.

import type { Severity } from '#core/diagnosis/views/drift.js';
import { isWorse } from '#core/diagnosis/views/drift.js';
import { messageOf } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import { optionValue } from '#core/messages/option-names.js';
import { escapeProse, outsideTable } from '#core/report/formats/escape.js';
import { describeApiError } from './api-errors.js';
import type { GitHub } from './client.js';
import { shortHash } from './hashes.js';

export interface DriftIssueOptions {
  readonly github: GitHub;
  readonly logger: Logger;
  readonly owner: string;
  readonly repo: string;
  /** A stable key that distinguishes this fleet's issue from others in the repository. */
  readonly fleet: string;
  /** The first release identified the issue by a hash of this key. */
  readonly legacyKey?: string;
  readonly scope: Scope;
  readonly runUrl: string | null;
  /** The rendered report. Null means that there is no drift, and must not be used for unknown state. */
  readonly drift: Drift | null;
}

/** What a run looks at. */
export interface Scope {
  /** A hash of the inputs that select the inventory. */
  readonly source: string;
  /** The input `cluster-groups`. Empty for all clusters. */
  readonly groups: readonly string[];
}

type IssueAccess = Omit<DriftIssueOptions, 'drift'>;

export interface Drift {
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

function stateLine({ severity, servers, isUnchecked }: Announced, { source, groups }: Scope): string {
  const fields = new URLSearchParams({ severity, unchecked: String(isUnchecked) });
  for (const name of servers) fields.append('server', name);
  fields.set('source', source);
  for (const name of groups) fields.append('group', name);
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

/** Null for an issue of an earlier release, which did not store it. */
function readScope({ body }: Issue): Scope | null {
  const fields = new URLSearchParams(STATE_LINE.exec(body?.split(/\r?\n/)[1] ?? '')?.[1]);
  const source = fields.get('source');
  return source === null ? null : { source, groups: fields.getAll('group') };
}

/** Whether a run with this scope sees every cluster that the issue may be about. */
function coversClusters({ groups }: Scope, ofIssue: Scope | null): boolean {
  if (groups.length === 0) return true;
  return ofIssue !== null && ofIssue.groups.length > 0 && ofIssue.groups.every((name) => groups.includes(name));
}

function hasWorsened(before: Announced, now: Announced): boolean {
  if (now.isUnchecked) return !before.isUnchecked;
  return isWorse(now.severity, before.severity) || now.servers.some((name) => !before.servers.includes(name));
}

/** Opens or updates the fleet's drift issue, and closes it when the drift is resolved. API errors are only logged. */
export async function syncDriftIssue(options: DriftIssueOptions): Promise<void> {
  const { logger, drift, fleet, scope } = options;
  try {
    const openIssues = (await listOpenIssues(options)).filter((issue) => {
      const ofIssue = readScope(issue);
      return hasMarker(options, issue) && (ofIssue === null || coversClusters(scope, ofIssue));
    });
    if (drift === null) {
      for (const issue of openIssues) await closeIssue(options, issue);
    } else if (openIssues.length === 0) {
      await createIssue(options, drift);
    } else {
      for (const issue of openIssues) await updateIssue(options, issue, drift, markerOf(fleet));
    }
  } catch (error) {
    logFailure(logger, error);
    // Pending work does not fail the job, so nothing else would draw attention to it.
    if (drift?.severity === 'pending') logger.warning(drift.title);
  }
}

/**
 * After a run that may have repaired the drift, has the clusters of each open issue checked again, and updates the
 * issue. `check` returns null if there is no drift, and `keep` to leave the issue as it is. Errors are only logged.
 */
export async function reviewDriftIssues(
  options: IssueAccess,
  check: (groups: readonly string[]) => Promise<Drift | null | 'keep'>,
): Promise<void> {
  const { logger, scope } = options;
  try {
    for (const issue of await listOpenIssues(options)) {
      const ofIssue = readScope(issue);
      const isSameFleet = hasMarker(options, issue) || ofIssue?.source === scope.source;
      if (!isSameFleet || !coversClusters(scope, ofIssue)) continue;
      const drift = await check(ofIssue?.groups ?? []).catch((error: unknown) => {
        logger.notice(`The drift issue stays open, because the hosts could not be checked again. ${messageOf(error)}`);
        return 'keep' as const;
      });
      // The issue keeps its marker and its scope, by which the job that opened it finds it again.
      const [marker = ''] = (issue.body ?? '').split(/\r?\n/);
      if (drift === null) await closeIssue(options, issue);
      else if (drift !== 'keep') await updateIssue({ ...options, scope: ofIssue ?? scope }, issue, drift, marker);
    }
  } catch (error) {
    logFailure(logger, error);
  }
}

function logFailure(logger: Logger, error: unknown): void {
  const reason =
    (error as { readonly status?: number }).status === 410
      ? `Issues are disabled in this repository. Enable them, or set ${optionValue('drift-issue', false)}.`
      : describeApiError(error, 'issues: write');
  logger.notice(`Cannot update the drift issue. ${reason}`);
}

function listOpenIssues({ github, owner, repo }: IssueAccess): Promise<readonly Issue[]> {
  return github.paginate(github.rest.issues.listForRepo, { owner, repo, labels: LABEL, state: 'open', per_page: 100 });
}

function hasMarker({ fleet, legacyKey }: IssueAccess, { body }: Issue): boolean {
  const markers = [markerOf(fleet), `<!-- fleet-role drift ${shortHash(legacyKey ?? fleet)} -->`];
  return markers.some((marker) => body?.startsWith(marker));
}

async function createIssue(options: IssueAccess, drift: Drift): Promise<void> {
  const { github, owner, repo, fleet, scope, runUrl } = options;
  const body = formatBody(markerOf(fleet), stateOf(drift), scope, formatReport(drift, runUrl));
  await github.rest.issues.create({ owner, repo, title: drift.title, body, labels: [LABEL] });
}

async function updateIssue(options: IssueAccess, issue: Issue, drift: Drift, marker: string): Promise<void> {
  const { github, owner, repo, scope, runUrl } = options;
  const { issues } = github.rest;
  const target = { owner, repo, issue_number: issue.number };
  const before = readIssue(issue.title, issue.body ?? '');
  const now = stateOf(drift);
  const report = formatReport(drift, runUrl);
  // An edit sends no notification, so a worse state also gets a comment. The comment comes before the edit, so that the
  // next run repeats it if it fails.
  if (hasWorsened(before, now))
    await issues.createComment({ ...target, body: `**${outsideTable(escapeProse(drift.title))}**\n\n${report}` });
  if (now.isUnchecked && isWorse(before.severity, 'unknown')) {
    // An inconclusive check never replaces a report of known drift.
    await issues.update({
      ...target,
      body: formatBody(marker, { ...before, isUnchecked: true }, scope, before.report),
    });
  } else {
    await issues.update({ ...target, title: drift.title, body: formatBody(marker, now, scope, report) });
  }
}

async function closeIssue({ github, owner, repo, runUrl }: IssueAccess, { number }: Issue): Promise<void> {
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

function formatBody(marker: string, state: Announced, scope: Scope, report: string): string {
  return `${marker}\n${stateLine(state, scope)}\n${report}`;
}

function formatReport({ body }: Drift, runUrl: string | null): string {
  return body.trim() + formatRunLink(runUrl);
}

function formatRunLink(runUrl: string | null): string {
  return runUrl === null ? '' : `\n\n[Workflow run](${runUrl}).`;
}
