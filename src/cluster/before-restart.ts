import type { NodeBeforeRestart } from '../operations/maintenance-record.js';

/** Holds a `NodeBeforeRestart`, as JSON, until the node's turn in a rollout ends. */
export const BEFORE_RESTART = 'fleet-role/before-restart';

/** An annotation that was edited into something else counts as empty, so that the end of the turn removes it. */
export function parseBeforeRestart(text: string | null): NodeBeforeRestart | undefined {
  if (text === null) return undefined;
  try {
    const { version, address, reachesKubelet } = JSON.parse(text) as Record<string, unknown>;
    return { version: wordOf(version), address: wordOf(address), reachesKubelet: reachesKubelet === true };
  } catch {
    return {};
  }
}

/** Any kubelet can annotate its own Node, and these values appear in messages. */
function wordOf(value: unknown): string | undefined {
  return typeof value === 'string' && /^[\w.:+-]{1,64}$/.test(value) ? value : undefined;
}
