// Waits for the pull request's plan, and runs the access test. GitHub accepts a manual run of a workflow that is not on
// the default branch only after that workflow has run once, so the plan comes first.

import { basename } from 'node:path';
import { realSleep, waitFor } from '#adapters/os/wait.js';
import { UserError } from '#core/messages/errors.js';
import { type GitHubRepository, ignoreStatus } from '#workstation/environment/github-cli.js';
import type { PullRequest } from './open-pull-request.js';

const PAUSE_SECONDS = 3;
const READ_ATTEMPTS = 20;
const START_MINUTES = 2;
/** This leaves time to register a runner. */
const FINISH_MINUTES = 20;

export interface Run {
  readonly id: number;
  readonly path: string;
  readonly head_sha: string;
  readonly run_started_at: string;
  /** Null until the run has finished. */
  readonly conclusion: string | null;
  readonly html_url: string;
}

export interface RunTarget {
  readonly github: GitHubRepository;
  readonly path: string;
  readonly branch: string;
  readonly commit: string;
}

/**
 * GitHub starts no run for a pull request that was opened while a fork's workflows were disabled, and refuses to repeat
 * a run that could not start. Reopening the pull request starts a new run, which also sees the base as it is now.
 * @param existing the pull request as it was before init's push.
 */
export async function awaitPlan(target: RunTarget, existing: PullRequest | undefined): Promise<Run> {
  const isCurrent = (run: Run): boolean => run.head_sha === target.commit;
  if (existing?.head.sha !== target.commit) return awaitRun(target, 'pull_request', isCurrent);
  const earlier = (await listRuns(target, 'pull_request')).find(isCurrent);
  if (earlier !== undefined && !hasFailed(earlier)) return awaitRun(target, 'pull_request', isCurrent);
  for (const state of ['closed', 'open']) await target.github.send('PATCH', `pulls/${existing.number}`, { state });
  return awaitRun(target, 'pull_request', (run) => isCurrent(run) && run.id > (earlier?.id ?? 0));
}

/**
 * Null if GitHub does not know the workflow, which it may not until that is on the default branch.
 * @param validSince a test of this commit that has started since then, and has not failed, is not repeated.
 */
export async function testAccess(target: RunTarget, mode: string, validSince: number): Promise<Run | null> {
  const { github, path, branch, commit } = target;
  const [last] = await listRuns(target, 'workflow_dispatch');
  if (last?.head_sha === commit && !hasFailed(last) && Date.parse(last.run_started_at) >= validSince)
    return awaitRun(target, 'workflow_dispatch', ({ id }) => id === last.id);
  const dispatch = github.send('POST', `actions/workflows/${basename(path)}/dispatches`, {
    ref: branch,
    inputs: { mode },
  });
  if (!(await dispatch.then(() => true, ignoreStatus([404], false)))) return null;
  return awaitRun(target, 'workflow_dispatch', ({ id }) => id > (last?.id ?? 0));
}

export function hasFailed({ conclusion }: Run): boolean {
  return conclusion !== null && conclusion !== 'success';
}

/** The start of the run's report. Null if the job failed before fleet-role started. */
export async function readFailure(github: GitHubRepository, run: Run): Promise<readonly string[] | null> {
  type Check = Readonly<Record<'name' | 'conclusion' | 'started_at', string>> & {
    readonly output: { readonly title: string | null; readonly summary: string | null };
  };
  // A fine-grained token may not read check runs. The link to the run is then all that init can give.
  const checks = await github.list<Check>(`commits/${run.head_sha}/check-runs`, 'check_runs').catch(() => null);
  if (checks === null) return [];
  const report = checks.findLast(
    ({ name, conclusion, started_at: startedAt }) =>
      name.startsWith('fleet-role') && conclusion === 'failure' && startedAt >= run.run_started_at,
  );
  // The report is Markdown. This leaves out its tables and headings, and then the emphasis, links and escapes.
  const prose = (report?.output.summary?.match(/^(?!\*\*\w+\*\*$)[^|<#\s].*/gm) ?? [])
    .slice(0, 2)
    .map((line) => line.replace(/\*\*|`|^- /g, '').replace(/\[([^\]]*)\]\(\S*?\)|\\(\W)/g, '$1$2'));
  // The summary omits what the title says, which is usually the cause.
  return report?.output.title ? [report.output.title, ...prose] : null;
}

/** The latest runs, newest first. A wait makes hundreds of requests, so a passing fault of GitHub must not end it. */
async function listRuns({ github, path, branch }: RunTarget, event: string): Promise<readonly Run[]> {
  const query = new URLSearchParams({ branch, event, per_page: '100' });
  const read = (): Promise<{ readonly workflow_runs: readonly Run[] }> => github.send('GET', `actions/runs?${query}`);
  const retry = { sleep: realSleep(), pauseSeconds: PAUSE_SECONDS, attempts: READ_ATTEMPTS };
  const page = (await waitFor(() => read().catch(ignoreStatus([500, 502, 503, 504], null)), retry)) ?? (await read());
  return page.workflow_runs.filter((run) => run.path.split('@')[0] === path);
}

async function awaitRun(target: RunTarget, event: string, isWanted: (run: Run) => boolean): Promise<Run> {
  const poll = (minutes: number, until: (run?: Run) => boolean): Promise<Run | undefined> =>
    waitFor(async () => (await listRuns(target, event)).find(isWanted), {
      sleep: realSleep(),
      pauseSeconds: (_, attempt) => Math.min(attempt / 2, PAUSE_SECONDS),
      attempts: (minutes * 60) / PAUSE_SECONDS,
      until,
    });
  const started = await poll(START_MINUTES, (run) => run !== undefined);
  if (started === undefined)
    throw new UserError(
      `GitHub has started no run of ${target.path}. Check that it is enabled in the repository's Actions tab, and that ${target.branch} has no conflict. Then run this again.`,
    );
  const finished = started.conclusion ? started : await poll(FINISH_MINUTES, (run) => Boolean(run?.conclusion));
  if (finished?.conclusion) return finished;
  throw new UserError(`${started.html_url} has not finished. Check that its runner is online, and run this again.`);
}
