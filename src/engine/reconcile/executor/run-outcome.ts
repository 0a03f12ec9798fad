import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { CLEANUP, type Cleanup, decideEnding, type Ending, type RunFailure } from './ending.js';

/** Collects a run's failures and refusals, and says how the run would end now. */
export class RunOutcome {
  /** The refusals that remained when no step was permitted any more. Empty until then. */
  refusals: readonly Refusal[] = [];
  readonly #signal: AbortSignal;
  readonly #failures: RunFailure[] = [];
  /** The hosts that get no further step, because one of theirs has failed. */
  readonly #skippedHosts = new Set<string>();

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** In the order in which they happened. */
  get failures(): readonly RunFailure[] {
    return this.#failures;
  }

  /** The hosts on which a step has failed, including in a rollback or the cleanup. */
  get failedHosts(): readonly string[] {
    return this.#failures.filter((failure) => failure.kind === 'step').map(({ step }) => step.host);
  }

  get ending(): Ending {
    return decideEnding(this.#signal.aborted, this.#failures, this.refusals);
  }

  /** What the run may still do. Any further failure, or a cancellation, can narrow it. */
  get allowed(): Cleanup {
    return CLEANUP[this.ending];
  }

  get hasSkippedHosts(): boolean {
    return this.#skippedHosts.size > 0;
  }

  isSkipped(host: string): boolean {
    return this.#skippedHosts.has(host);
  }

  hasFailure(kind: RunFailure['kind']): boolean {
    return this.#failures.some((failure) => failure.kind === kind);
  }

  fail(failure: RunFailure): void {
    this.#failures.push(failure);
  }

  /** Records a failed step, and keeps its host out of the later batches. */
  failAndSkipHost(step: Step, reason: string): void {
    this.fail({ kind: 'step', step, reason, precedesCancellation: !this.#signal.aborted });
    this.#skippedHosts.add(step.host);
  }

  /** A rollback has to work on the very hosts that have failed, so it starts with no host skipped. */
  clearSkippedHosts(): void {
    this.#skippedHosts.clear();
  }
}
