import { type Clocks, sleptFromNow } from '#adapters/os/running-time.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Kubectl } from '../kubectl/kubectl.js';
import { POLL_SECONDS, poll } from '../kubectl/poll.js';
import { queryServer } from '../observe.js';
import type { ClusterOptions } from '../options.js';

/** Checks that are further apart than this say nothing about the time between them. */
const MAX_GAP_SECONDS = 2 * POLL_SECONDS;

/** How long a set of voters has been healthy without interruption. */
export class HealthWatch {
  readonly #clocks: Clocks;
  /** The voters of the last check. Another set of voters starts the count again. */
  #voters = '';
  #checkedAt = Number.NEGATIVE_INFINITY;
  #healthySince: number | null = null;

  constructor(clocks: Clocks) {
    this.#clocks = clocks;
  }

  get secondsSinceCheck(): number {
    return (this.#clocks.clock() - this.#checkedAt) / 1000;
  }

  /** Null unless the last check found these voters healthy, and is recent. */
  healthySeconds(voters: readonly Kubectl[]): number | null {
    const isCurrent = this.#voters === joinHostNames(voters) && this.secondsSinceCheck <= MAX_GAP_SECONDS;
    return isCurrent && this.#healthySince !== null ? (this.#clocks.clock() - this.#healthySince) / 1000 : null;
  }

  /** Asks every voter's own API, and returns the names of those that are not ready. */
  async check(voters: readonly Kubectl[]): Promise<readonly string[]> {
    const since = this.healthySeconds(voters) === null ? null : this.#healthySince;
    const hasSlept = sleptFromNow(this.#clocks);
    const responses = await Promise.all(
      voters.map(async (each) => (valueOr((await queryServer(each, ['ready'])).ready, false) ? [] : [each.host])),
    );
    const unhealthy = responses.flat();
    this.#voters = joinHostNames(voters);
    this.#checkedAt = this.#clocks.clock();
    // The voters were not watched while this machine slept, so that time must not count as healthy.
    this.#healthySince = unhealthy.length > 0 || voters.length === 0 || hasSlept() ? null : (since ?? this.#checkedAt);
    return unhealthy;
  }
}

function joinHostNames(voters: readonly Kubectl[]): string {
  return voters.map(({ host }) => host).join();
}

/** Waits until all voters have been continuously healthy for `seconds`. */
export async function awaitStableVoters(
  voters: readonly Kubectl[],
  seconds: number,
  watch: HealthWatch,
  options: ClusterOptions,
): Promise<StepResult> {
  const remaining = (): number => {
    const healthySeconds = watch.healthySeconds(voters);
    return healthySeconds === null ? Number.POSITIVE_INFINITY : seconds - healthySeconds;
  };
  // The next check follows after the usual interval, or as soon as it could end the wait.
  const pause = (): number => Math.max(0, Math.min(POLL_SECONDS - watch.secondsSinceCheck, remaining()));
  const check = async (): Promise<StepResult> => {
    const unhealthy = await watch.check(voters);
    if (voters.length === 0) return failed('No etcd voter is known');
    if (unhealthy.length > 0) return failed(`These servers are unhealthy: ${unhealthy.join(', ')}`);
    return remaining() <= 0 ? OK : failed(`The servers have not stayed healthy for ${seconds} seconds`);
  };
  // If the previous step has just found the voters healthy, its check counts as the first one.
  if (watch.healthySeconds(voters) !== null) await options.sleep(pause() * 1000);
  return poll(options.stepTimeoutSeconds, options, check, pause);
}
