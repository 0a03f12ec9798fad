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

/** Runs `work` now and then at an interval, whether it fails or not. */
export async function every(milliseconds, work) {
  for (;;) {
    await work().catch((error) => log(error.message.slice(0, 300), 'warning'));
    await sleep(milliseconds);
  }
}
