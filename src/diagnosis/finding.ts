import {
  type Advice,
  advise,
  adviseInWords,
  inline,
  type RemedyAction,
  type Statement,
  withCause,
} from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';

/** What a detector reports when its condition holds. */
export interface Finding {
  /** What was observed, in whole sentences. */
  readonly cause: string;
  /** Its text follows the cause. It is empty if the cause includes the fix. */
  readonly fix: Advice;
  /** The other hosts that a host's condition involves, by inventory name. */
  readonly others?: readonly string[];
}

export interface ClusterFinding extends Finding {
  /** Inventory names. */
  readonly hosts: readonly string[];
}

export type HostDetector = (facts: Facts, host: HostFacts) => Finding | null;
export type ClusterDetector = (facts: Facts) => readonly ClusterFinding[];

export function finding(cause: string, fix: string, ...actions: readonly RemedyAction[]): Finding {
  return { cause, fix: advise(fix, ...actions) };
}

/** The fix for an API that has not answered. */
export const RETRY_LATER = adviseInWords('Run this again in a minute.', { kind: 'wait' });

/** The cause and the fix as one text. */
export function adviceOf({ cause, fix }: Finding): Advice {
  return withCause(cause, fix);
}

/** A refusal or a note. */
export function reportOf<Code>(
  code: Code,
  found: ClusterFinding,
): Statement & { readonly code: Code; readonly hosts: readonly string[] } {
  return { code, hosts: found.hosts, ...inline(adviceOf(found)) };
}
