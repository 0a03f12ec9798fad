import type { Logger } from '../log.js';
import type { Action, Step } from '../operations/step.js';
import type { PlannedStep } from '../plan/plan.js';
import { wrap } from '../report/paragraph.js';
import { formatDuration, phaseEndedBy } from '../report/phases.js';
import type { RunReport } from '../report/run.js';
import { describeStep } from '../report/text.js';

/** Where progress appears. A view implements the events that it shows. */
export interface ProgressView {
  /** The plan, before its first step. */
  begin?(report: RunReport): void;
  step?(step: PlannedStep, total: number): void;
  /** What a step or a phase is waiting for, once for each text. */
  wait?(text: string): void;
  phaseEnd?(text: string, seconds: number, ok: boolean): void;
  /** What is in progress, several times a second. Null once nothing is. */
  tick(activity: Activity | null): void;
}

export interface Activity {
  readonly text: string;
  /** The elapsed time and any time limit, such as `3m of 60m`. */
  readonly time: string;
}

/** In seconds. */
interface Timeouts {
  readonly stepTimeout: number;
}

const TICK_MILLISECONDS = 250;
/** A drain is a series of waits, each with a time limit of its own. */
const BOUND_BY_STEP_TIMEOUT: readonly Action[] = [
  'await-ready',
  'await-voter',
  'await-workloads',
  'confirm-removed',
  'run-command',
  'settle',
  'snapshot',
];

/** Turns a run's reports into the events of a view. */
export class Progress {
  readonly #view: ProgressView;
  readonly #timeouts: Timeouts;
  /** The phases outside the steps, with the innermost last. */
  readonly #phases: string[] = [];
  /** The steps in progress, and the keys of all that have begun. */
  readonly #running = new Map<string, { readonly step: PlannedStep; readonly since: number }>();
  readonly #seen = new Set<string>();
  readonly #totals = new Map<string, number>();
  #wait: { readonly text: string; readonly since: number; readonly limit: number | undefined } | null = null;
  #phaseStart = Date.now();
  #lastStepEnd = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(view: ProgressView, timeouts: Timeouts) {
    this.#view = view;
    this.#timeouts = timeouts;
  }

  /** Shows `text` while `work` runs and no step does. `done` is the line that remains afterwards. */
  async during<T>(text: string, work: () => Promise<T>, done?: string): Promise<T> {
    if (this.#phases.push(text) === 1) {
      this.#phaseStart = Date.now();
      this.#timer = setInterval(() => this.#view.tick(this.#activity()), TICK_MILLISECONDS).unref();
    }
    try {
      const result = await work();
      if (done !== undefined) this.#endPhase(done, true);
      return result;
    } finally {
      this.#phases.pop();
      if (this.#phases.length === 0) {
        clearInterval(this.#timer);
        this.#wait = null;
        this.#view.tick(null);
      }
    }
  }

  update(report: RunReport): void {
    for (const { cluster, steps } of report.plan.clusters) {
      for (const step of steps.filter(({ state }) => state !== 'to-come')) {
        const key = `${cluster.name} ${step.number}`;
        if (step.state !== 'running') this.#finish(key, step);
        else if (this.#isNew(key)) this.#start(key, step, cluster.name, steps.length, report);
      }
    }
    this.wait(report.waitsFor, report.waitLimit);
  }

  /** A null `text` ends the wait. `limit` is in seconds. */
  wait(text: string | null, limit?: number): void {
    this.#wait = text === null ? null : { text, limit, since: this.#wait?.since ?? Date.now() };
    if (text !== null && this.#isNew(text)) this.#view.wait?.(text);
  }

  #isNew(key: string): boolean {
    return this.#seen.size < this.#seen.add(key).size;
  }

  #start(key: string, step: PlannedStep, cluster: string, planned: number, report: RunReport): void {
    if (this.#totals.size === 0) this.#view.begin?.(report);
    if (!this.#totals.has(cluster)) this.#endPhase(`Checked ${cluster}`, true);
    else if (this.#running.size === 0 && this.#wait !== null) this.#endPhase(`Waited for ${cluster} to settle`, true);
    // The plan is recomputed after every batch, and is shorter while a change is refused.
    const total = Math.max(this.#totals.get(cluster) ?? 0, planned);
    this.#totals.set(cluster, total);
    this.#running.set(key, { step, since: Date.now() });
    this.#view.step?.(step, total);
  }

  #finish(key: string, step: PlannedStep): void {
    if (!this.#running.delete(key)) return;
    this.#wait = null;
    this.#lastStepEnd = Date.now();
    const text = step.state === 'failed' ? describeStep(step) : phaseEndedBy(step);
    if (text !== null) this.#endPhase(`${step.isRollback ? 'Rollback: ' : ''}${text}`, step.state === 'done');
  }

  #endPhase(text: string, ok: boolean): void {
    this.#view.phaseEnd?.(text, (Date.now() - this.#phaseStart) / 1000, ok);
    this.#phaseStart = Date.now();
  }

  #activity(): Activity {
    const [running, ...others] = this.#running.values();
    const more = others.length === 0 ? '' : ` and ${others.length} more`;
    const text = this.#wait?.text ?? (running ? describeStep(running.step) + more : (this.#phases.at(-1) ?? ''));
    const since = running?.since ?? this.#wait?.since ?? Math.max(this.#phaseStart, this.#lastStepEnd);
    const elapsed = (Date.now() - since) / 1000;
    const limit = running
      ? this.#limitOf(running.step)
      : this.#wait && (this.#wait.limit ?? (this.#totals.size > 0 && this.#timeouts.stepTimeout));
    return {
      text,
      time: `${formatDuration(elapsed)}${limit && elapsed < limit ? ` of ${formatDuration(limit)}` : ''}`,
    };
  }

  #limitOf(step: Step): number | null {
    if (this.#wait?.limit !== undefined) return this.#wait.limit;
    return BOUND_BY_STEP_TIMEOUT.includes(step.action) ? this.#timeouts.stepTimeout : null;
  }
}

/** The longest that a log stays silent while something is in progress. */
const SILENCE_MILLISECONDS = 25_000;
const WAIT_INDENT = '      ';

/** Plain lines for what is awaited, repeated during a long silence. `print` is for the view's other lines. */
export function plainWaits(
  logger: Logger,
  columns?: number,
): Required<Pick<ProgressView, 'wait' | 'tick'>> & { print(write: () => void): void } {
  let lastLine: number | null = null;
  const print = (write: () => void): void => {
    lastLine = Date.now();
    write();
  };
  const say = (text: string): void => {
    for (const line of columns ? wrap(text, columns - WAIT_INDENT.length, '') : [text])
      print(() => logger.info(WAIT_INDENT + line));
  };
  return {
    print,
    wait: say,
    tick(activity) {
      lastLine = activity === null ? null : (lastLine ?? Date.now());
      if (activity !== null && Date.now() - (lastLine ?? 0) >= SILENCE_MILLISECONDS)
        say(`[${activity.time}] ${activity.text}`);
    },
  };
}

/** Every step, for the Action's log and for --verbose. */
export function stepLog(logger: Logger, columns?: number): ProgressView {
  const { print, ...waits } = plainWaits(logger, columns);
  return {
    ...waits,
    step: (step, total) =>
      print(() => logger.group(`${step.isRollback ? 'Rollback:' : `${step.number}/${total} `} ${describeStep(step)}`)),
  };
}
