// The annotations that fleet-role keeps on a Node, so that a later run can continue where an interrupted one stopped.
//
// A restart in a rollout, for example, sets `BEFORE_RESTART`, `CORDON` and `BASELINE` before k3s stops. The uncordon
// removes `CORDON`, and the other two are removed once the node's workloads are ready again.

import type { NodeBeforeRestart } from '#core/operations/restart-record.js';
import type { TakenOut } from '#core/state/observed/cluster.js';
import type { Counts } from '#core/state/pods/baseline.js';

/** Names the run that cordoned a node. fleet-role never removes a cordon that lacks this annotation. */
export const CORDON = 'fleet-role/cordoned-by';
/** Holds `Counts`, as JSON: how many ready pods each of the node's own workloads had before the drain. */
export const BASELINE = 'fleet-role/ready-before';
/** Holds a `NodeBeforeRestart`, as JSON, with which a rollout compares the node after it has restarted k3s. */
export const BEFORE_RESTART = 'fleet-role/before-restart';
/** Holds a `TakenOut`, as JSON, from `fleet-role drain` until `fleet-role uncordon`. */
export const TAKEN_OUT = 'fleet-role/taken-out';
/** Part of a merge patch. While a Node has one of these annotations, a later run considers its restart unfinished. */
export const CLEAR_RESTART_ANNOTATIONS = { [BASELINE]: null, [BEFORE_RESTART]: null, [TAKEN_OUT]: null };

/** A malformed annotation counts as empty and not as missing, so that the end of the restart still removes it. */
export function parseBeforeRestart(text: string | null): NodeBeforeRestart | undefined {
  if (text === null) return undefined;
  try {
    const { version, target, failedTrial, address, reachesKubelet, taints } = JSON.parse(text);
    return {
      version: asSafeWord(version),
      target: asSafeWord(target),
      failedTrial: asSafeWord(failedTrial),
      address: asSafeWord(address),
      reachesKubelet: reachesKubelet === true,
      taints: Array.isArray(taints) ? taints.map(String) : undefined,
    };
  } catch {
    return {};
  }
}

/** Any kubelet can annotate its own Node, and these values appear in messages, so only a short word is accepted. */
function asSafeWord(value: unknown): string | undefined {
  return typeof value === 'string' && /^[\w.:+-]{1,64}$/.test(value) ? value : undefined;
}

/** Undefined if the annotation is missing. A malformed one still keeps the node taken out. */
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

/** Null if the annotation is missing. A malformed one counts as empty, so that `awaitWorkloads` still removes it. */
export function parseBaseline(text: string): Counts | null {
  if (text === '') return null;
  try {
    const counts = Object.entries<unknown>(JSON.parse(text));
    return Object.fromEntries(counts.filter((entry): entry is [string, number] => Number.isInteger(entry[1])));
  } catch {
    return {};
  }
}
