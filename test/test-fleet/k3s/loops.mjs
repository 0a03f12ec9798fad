// Retries and periodic work.

import { setTimeout as sleep } from 'node:timers/promises';
import { log, TIMES } from './settings.mjs';

/** Repeats `work` until it succeeds, and returns its result. A repeated error is logged once. */
export async function retry(what, work) {
  let previous = '';
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (error.message !== previous) log(`Waiting for ${what}: ${error.message.slice(0, 300)}`);
      previous = error.message;
      await sleep(TIMES.retry);
    }
  }
}

/** Runs `work`, logs its error, and returns whether it succeeded. */
async function attempt(work) {
  try {
    await work();
    return true;
  } catch (error) {
    log(error.message.slice(0, 300), 'warning');
    return false;
  }
}

/** Runs `work` now and then at an interval, whether it fails or not. */
export async function every(milliseconds, work) {
  for (;;) {
    await attempt(work);
    await sleep(milliseconds);
  }
}

/**
 * Runs `work` at a kubelet's interval. The interval is shorter after a start, when a run waits for the node, and
 * after a failure, so that a failover between servers does not use up the grace period.
 */
export async function everyHeartbeat(work) {
  for (;;) {
    const isSettled = (await attempt(work)) && process.uptime() * 1000 > TIMES.startup;
    await sleep(isSettled ? TIMES.settledHeartbeat : TIMES.heartbeat);
  }
}
