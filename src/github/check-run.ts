import type { Logger } from '../log.js';
import type { Annotation } from '../report/annotations.js';
import type { Verdict } from '../report/result.js';
import { describeApiError, type GitHub } from './client.js';

/** What a check run shows, within GitHub's limits. */
export interface CheckRunOutput {
  /** Plain text, one line. */
  readonly title: string;
  /** Markdown. */
  readonly summary: string;
  /** The record of a pull request's plan. */
  readonly text?: string;
}

/** GitHub takes so many at once, and adds those of further requests. */
const ANNOTATIONS_PER_REQUEST = 50;

/** Where a check run stands, and how it is called. */
export interface CheckRunPlace {
  readonly owner: string;
  readonly repo: string;
  readonly name: string;
  readonly headSha: string;
  /** The workflow run's page. */
  readonly detailsUrl: string | null;
}

/** What the post step needs to close a check run that main left open. */
export interface OpenCheckRun {
  readonly owner: string;
  readonly repo: string;
  readonly id: number;
}

/** What a finished check run says. */
export interface FinalReport {
  readonly output: CheckRunOutput;
  readonly annotations: readonly Annotation[];
  readonly conclusion: Verdict['conclusion'];
}

interface Body {
  readonly status?: 'in_progress' | 'completed';
  readonly conclusion?: Verdict['conclusion'];
  readonly output: ReturnType<typeof outputOf>;
}

/** Milliseconds between two reports of progress. */
const PROGRESS_INTERVAL = 5_000;

/**
 * The check run of one run. What GitHub does not take of it is a notice, and the job goes on: its summary has the whole
 * report. It is made when it is opened, or else when it is closed.
 */
export class CheckRun {
  /** Its page; null as long as GitHub has none. */
  url: string | null = null;
  /** The GitHub App that owns it, once it exists. */
  appId: number | null = null;
  readonly #github: GitHub;
  readonly #place: CheckRunPlace;
  readonly #logger: Logger;
  readonly #remember: (open: OpenCheckRun | null) => void;
  #id: number | null = null;
  /** GitHub did not make it: nothing more is asked. */
  #isRefused = false;
  #latest: (() => CheckRunOutput) | null = null;
  #timer: NodeJS.Timeout | null = null;
  #sending: Promise<unknown> = Promise.resolve();

  /** `remember` is given an open check run for the post step, and null once it is closed. */
  constructor(
    github: GitHub,
    place: CheckRunPlace,
    logger: Logger,
    remember: (open: OpenCheckRun | null) => void = () => {},
  ) {
    this.#github = github;
    this.#place = place;
    this.#logger = logger;
    this.#remember = remember;
  }

  /** Shows that the run has begun. */
  async open(output: CheckRunOutput): Promise<void> {
    await this.#send({ status: 'in_progress', output: outputOf(output) });
    const { owner, repo } = this.#place;
    if (this.#id !== null) this.#remember({ owner, repo, id: this.#id });
  }

  /** Shows how far an open check run is: the newest report, every few seconds. Returns at once and never throws. */
  progress(render: () => CheckRunOutput): void {
    if (this.#id === null) return;
    this.#latest = render;
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      const report = this.#latest;
      if (report !== null) this.#sending = this.#sending.then(() => this.#send({ output: outputOf(report()) }));
    }, PROGRESS_INTERVAL);
  }

  /** Says what the run came to, with all annotations. */
  async close({ output, annotations, conclusion }: FinalReport): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    // A report that is on its way must not arrive after the last one.
    await this.#sending;
    // GitHub adds the annotations of each request to those that are there.
    let at = 0;
    do {
      const batch = annotations.slice(at, at + ANNOTATIONS_PER_REQUEST);
      const body = { status: 'completed', conclusion, output: outputOf(output, batch) } as const;
      if (!(await this.#send(body))) return;
      at += ANNOTATIONS_PER_REQUEST;
    } while (at < annotations.length);
    this.#remember(null);
  }

  async #send(body: Body): Promise<boolean> {
    if (this.#isRefused) return false;
    const { owner, repo, name, headSha, detailsUrl } = this.#place;
    const { checks } = this.#github.rest;
    try {
      const { data } =
        this.#id === null
          ? await checks.create({
              owner,
              repo,
              name,
              head_sha: headSha,
              ...body,
              ...(detailsUrl === null ? {} : { details_url: detailsUrl }),
            })
          : await checks.update({ owner, repo, check_run_id: this.#id, ...body });
      this.#id = data.id;
      this.url = data.html_url;
      this.appId = data.app?.id ?? null;
      return true;
    } catch (error) {
      this.#isRefused = this.#id === null;
      const what = this.#isRefused ? 'There is no check run' : 'The check run does not have the last report';
      this.#logger.notice(`${what}, the job summary has the whole one. ${describeApiError(error, 'checks: write')}`);
      return false;
    }
  }
}

/** Closes a check run that main left open, for the post step. */
export async function closeLeftOver(github: GitHub, { owner, repo, id }: OpenCheckRun, logger: Logger): Promise<void> {
  const output = {
    title: 'Ended before it could report',
    summary:
      'What the run left is not known here; the job has its log. Run the same workflow again: it looks at every host afresh and goes on from what it finds.',
  };
  try {
    const body = { status: 'completed', conclusion: 'cancelled', output } as const;
    await github.rest.checks.update({ owner, repo, check_run_id: id, ...body });
  } catch (error) {
    logger.notice(`The check run ${id} stays in progress. ${describeApiError(error, 'checks: write')}`);
  }
}

function outputOf(output: CheckRunOutput, annotations: readonly Annotation[] = []) {
  return {
    ...output,
    annotations: annotations.map(({ path, line, level, title, message }) => {
      return { path, start_line: line, end_line: line, annotation_level: level, title, message };
    }),
  };
}
