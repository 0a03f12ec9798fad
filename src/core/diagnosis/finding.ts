import type { Diagnostic } from '#core/messages/diagnostic.js';
import {
  type Advice,
  advise,
  adviseInWords,
  type InlinedAdvice,
  inlineCommands,
  withCause,
} from '#core/operations/advice.js';
import type { RemedyAction } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';

/** What a detector reports when its condition holds. */
export interface Finding extends Pick<Diagnostic<never, Advice>, 'cause' | 'fix'> {
  /** Set if a host's condition involves other hosts, by inventory name. The report names them after that host. */
  readonly others?: readonly string[];
}

export type ClusterFinding = Finding & Pick<Diagnostic, 'hosts'>;

/** Returns null if the host does not have the condition. */
export type HostDetector = (facts: Facts, host: HostFacts) => Finding | null;
/** Returns nothing if the cluster does not have the condition. */
export type ClusterDetector = (facts: Facts) => readonly ClusterFinding[];

/** A finding whose fix is followed by the commands of `actions`. */
export function finding(cause: string, fix: string, ...actions: readonly RemedyAction[]): Finding {
  return { cause, fix: advise(fix, ...actions) };
}

/** The fix for an API that has not answered. */
export const RETRY_LATER = adviseInWords('Run this again in a minute.', { kind: 'wait' });

export function findingToAdvice({ cause, fix }: Finding): Advice {
  return withCause(cause, fix);
}

export function findingToNotice<Code>(
  code: Code,
  found: ClusterFinding,
): InlinedAdvice & { readonly code: Code; readonly hosts: readonly string[] } {
  return { code, hosts: found.hosts, ...inlineCommands(findingToAdvice(found)) };
}
