import { UserError } from '#core/messages/errors.js';
import { INTERRUPTS } from '#engine/commands/invocation/io.js';

export const CANCELLED = 'Cancelled. To continue, run this again.';

/** An interrupt must close the SSH connections, which would otherwise outlive the process. */
export async function cancelOnInterrupt<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const cancel = new AbortController();
  const abort = (): void => cancel.abort(new UserError(CANCELLED));
  for (const signal of INTERRUPTS) process.on(signal, abort);
  try {
    return await work(cancel.signal);
  } finally {
    for (const signal of INTERRUPTS) process.off(signal, abort);
  }
}
