import { memoizeByValue } from '#core/cache/memoize.js';
import type { Logger } from '#core/messages/logger.js';
import type { Annotation } from '#core/report/formats/annotations.js';
import type { Verdict } from '#core/report/verdict.js';
import { completeCheckRun, type OpenCheckRun } from './abandoned-check-run.js';
import { describeApiError, isDenied } from './api-errors.js';
import type { GitHub } from './client.js';
import { type CheckRunSeries, listMarkedRuns, type MarkedRun } from './lost-runs.js';

/** The content of a check run, already truncated to GitHub's limits. */
export interface CheckRunOutput {
  /** Plain text, one line. */
  readonly title: string;
  /** Markdown. */
  readonly summary: string;
  /** The record of a pull request's plan, the state records of a run, or the mark of a run that is taking steps. */
  readonly text?: string;
}

/** GitHub's limit. Annotations from later requests are appended. */
const ANNOTATIONS_PER_REQUEST = 50;

interface CheckRunTarget extends Omit<CheckRunSeries, 'appId'> {
  readonly externalId?: string;
  /** The workflow run's page. */
  readonly detailsUrl: string | null;
}

export interface FinalReport {
  readonly output: CheckRunOutput;
  readonly annotations: readonly Annotation[];
  readonly conclusion: Verdict['conclusion'];
}

interface Body {
  readonly status?: 'in_progress' | 'completed';
  readonly conclusion?: Verdict['conclusion'];
  readonly output: ReturnType<typeof toApiOutput>;
}

/** Milliseconds between progress updates. */
const PROGRESS_INTERVAL = 5_000;

/**
 * A check run, created by the first call to `open` or `close`. API errors are logged as notices and do not fail the
 * job, because the job summary also contains the report.
 */
export class CheckRun {
  /** Null until the check run exists. */
  url: string | null = null;
  /** The GitHub App that owns it, once it exists. */
  appId: number | null = null;
  readonly #github: GitHub;
  readonly #target: CheckRunTarget;
  readonly #logger: Logger;
  readonly #saveState: (open: OpenCheckRun | null) => void;
  #id: number | null = null;
  /** The other runs that were taking steps when this one opened. */
  #earlierRuns: readonly MarkedRun[] = [];
  /** Set if the token may not create a check run. No further request is sent then. */
  #creationDenied = false;
  /** The last progress report that GitHub accepted, as JSON. */
  #shown = '';
  /** Renders the progress report that is waiting to be sent; null if there is none. */
  #latest: (() => CheckRunOutput) | null = null;
  /** Runs until the next progress update is due. */
  #timer: NodeJS.Timeout | null = null;
  /** The queue of progress updates, which are sent one at a time. */
  #sending: Promise<unknown> = Promise.resolve();

  /** `saveState` receives the check run when it opens, and null when it closes. */
  constructor(
    github: GitHub,
    target: CheckRunTarget,
    logger: Logger,
    saveState: (open: OpenCheckRun | null) => void = () => {},
  ) {
    this.#github = github;
    this.#target = target;
    this.#logger = logger;
    this.#saveState = saveState;
  }

  async open(output: CheckRunOutput): Promise<void> {
    await this.#send({ status: 'in_progress', output: toApiOutput(output) });
    const { owner, repo } = this.#target;
    if (this.#id === null) return;
    this.#saveState({ owner, repo, id: this.#id });
    this.#earlierRuns = await this.#listMarkedRuns();
  }

  /** Closes the check runs that lost runners have left in progress. `marks` are those of the clusters just changed. */
  async closeLostRuns(marks: readonly string[]): Promise<void> {
    const suspects = this.#earlierRuns.filter(({ mark }) => marks.includes(mark));
    if (suspects.length === 0) return;
    const { owner, repo } = this.#target;
    const output = {
      title: 'The run was lost, and a later run has finished its work.',
      summary: `The job ended without a report, as when its runner is lost. See [the later run](${this.url}).`,
    };
    for (const { id, summary } of await this.#listMarkedRuns()) {
      const isSilent = suspects.some((earlier) => earlier.id === id && earlier.summary === summary);
      if (isSilent) await completeCheckRun(this.#github, { owner, repo, id }, 'cancelled', output, this.#logger);
    }
  }

  #listMarkedRuns(): Promise<readonly MarkedRun[]> {
    return listMarkedRuns(this.#github, { ...this.#target, appId: this.appId }, this.#logger);
  }

  /** Schedules a throttled update with the latest report, unless it is unchanged. Never blocks or throws. */
  progress(render: () => CheckRunOutput): void {
    if (this.#id === null) return;
    this.#latest = render;
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      this.#sending = this.#sending.then(() => this.#sendProgress());
    }, PROGRESS_INTERVAL);
  }

  /** Updates that queue up behind a slow request collapse into one. */
  async #sendProgress(): Promise<void> {
    const output = this.#latest?.();
    this.#latest = null;
    const text = JSON.stringify(output);
    if (output === undefined || text === this.#shown) return;
    if (await this.#send({ output: toApiOutput(output) })) this.#shown = text;
  }

  async close({ output, annotations, conclusion }: FinalReport): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#latest = null;
    const { owner, repo } = this.#target;
    if (this.#id !== null) this.#saveState({ owner, repo, id: this.#id, outcome: { conclusion, title: output.title } });
    // An update in flight must not overwrite the final report.
    await this.#sending;
    // There is one request for each batch of annotations, and one even if there are none.
    let offset = 0;
    do {
      const batch = annotations.slice(offset, offset + ANNOTATIONS_PER_REQUEST);
      const body = { status: 'completed', conclusion, output: toApiOutput(output, batch) } as const;
      if (!(await this.#send(body))) return;
      offset += ANNOTATIONS_PER_REQUEST;
    } while (offset < annotations.length);
    this.#saveState(null);
  }

  /** Creates or updates the check run. Returns whether GitHub accepted the request. */
  async #send(body: Body): Promise<boolean> {
    if (this.#creationDenied) return false;
    const { owner, repo, name, headSha, externalId, detailsUrl } = this.#target;
    const { checks } = this.#github.rest;
    try {
      const { data } =
        this.#id === null
          ? await checks.create({
              owner,
              repo,
              name,
              head_sha: headSha,
              ...(externalId === undefined ? {} : { external_id: externalId }),
              ...body,
              ...(detailsUrl === null ? {} : { details_url: detailsUrl }),
            })
          : await checks.update({ owner, repo, check_run_id: this.#id, ...body });
      this.#id = data.id;
      this.url = data.html_url;
      this.appId = data.app?.id ?? null;
      return true;
    } catch (error) {
      this.#creationDenied = this.#id === null && isDenied(error);
      const problem = this.#id === null ? 'Cannot create the check run' : 'Cannot update the check run';
      this.#logger.notice(
        `${problem}. See the job summary for the report. ${describeApiError(error, 'checks: write')}`,
      );
      return false;
    }
  }
}

type ApiCheckRuns = Awaited<ReturnType<GitHub['rest']['checks']['listForRef']>>['data']['check_runs'];
export type ListCheckRuns = (commit: string) => Promise<ApiCheckRuns>;

/** Asks about each commit once, although every cluster and every host may need its check runs. */
export function createCheckRunReader(
  github: GitHub,
  { owner, repo }: Pick<CheckRunTarget, 'owner' | 'repo'>,
): ListCheckRuns {
  return memoizeByValue((ref) =>
    github.paginate(github.rest.checks.listForRef, { owner, repo, ref, filter: 'all', per_page: 100 }),
  );
}

function toApiOutput(output: CheckRunOutput, annotations: readonly Annotation[] = []) {
  return {
    ...output,
    annotations: annotations.map(({ path, line, level, title, message }) => {
      return { path, start_line: line, end_line: line, annotation_level: level, title, message };
    }),
  };
}
