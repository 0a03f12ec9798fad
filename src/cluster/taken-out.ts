import type { TakenOut } from '../state/observation.js';

/** Holds a `TakenOut`, as JSON, from `fleet-role drain` until `fleet-role uncordon`. */
export const TAKEN_OUT = 'fleet-role/taken-out';

/** An annotation that was edited into something else still keeps the node out. */
export function parseTakenOut(text: string | null): TakenOut | undefined {
  if (!text) return undefined;
  try {
    const { since, keepsCordon } = JSON.parse(text) as Record<string, unknown>;
    // Any kubelet can annotate its own Node, and the time appears in messages.
    return { since: typeof since === 'string' ? new Date(since).toJSON() : null, keepsCordon: keepsCordon === true };
  } catch {
    return { since: null, keepsCordon: false };
  }
}
