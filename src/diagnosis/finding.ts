import type { Remedy } from '../operations/remedy.js';
import { type Advice, advise, inline, type RemedyAction } from '../operations/remedy.js';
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

/** The cause and the fix as one text. */
export function adviceOf({ cause, fix }: Finding): Advice {
  return { ...fix, text: fix.text === '' ? cause : `${cause} ${fix.text}` };
}

/** A refusal or a note. Its message has the commands, because it is also shown on its own. */
export function reportOf<Code>(
  code: Code,
  found: ClusterFinding,
): { readonly code: Code; readonly message: string; readonly hosts: readonly string[]; readonly remedy: Remedy } {
  const { message, remedy } = inline(adviceOf(found));
  return { code, message, hosts: found.hosts, remedy };
}

/** Ends text from a host or a library with one full stop. */
export function sentence(text: string): string {
  return text.endsWith('.') ? text : `${text}.`;
}

/** The cause in a message, without the fix that follows it. */
export function firstSentence(message: string): string {
  return message.split(/(?<=\.) /)[0] ?? '';
}
