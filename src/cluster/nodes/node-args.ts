import { type Flag, itemsIn, NODE_FLAGS } from '../../fleet/node-flags.js';
import { hasRoleKey } from '../../state/role-change/taints.js';

/** These differ from machine to machine. */
const MACHINE_SPECIFIC_FLAG = /^(?:node-(?!label|taint)|bind-address|flannel-iface|data-dir|vpn-auth)/;

/**
 * Reads from the annotation `k3s.io/node-args` the node flags that all nodes of a role could share. k3s lists a flag
 * and its value as separate words, as in `["agent", "--node-label", "disk=ssd"]`. Undefined if the text is malformed.
 */
export function parseNodeArgs(text: string | null): readonly Flag[] | undefined {
  let words: readonly string[];
  try {
    words = JSON.parse(text ?? '').map(String);
  } catch {
    return undefined;
  }
  return words.flatMap((word, index) => {
    const flag = word.slice(2);
    if (!word.startsWith('--') || !NODE_FLAGS.has(flag) || MACHINE_SPECIFIC_FLAG.test(flag)) return [];
    return itemsIn(flag, readValue(flag, words[index + 1], words[index + 2]))
      .filter((value) => !hasRoleKey(value))
      .map((value) => ({ flag, value }));
  });
}

/** The value of a flag, given the two words after it. */
function readValue(flag: string, next = '-', afterNext?: string): string {
  if (!next.startsWith('-')) return next;
  // Another flag follows, or nothing does, so this one is boolean.
  if (!flag.endsWith('-arg')) return 'true';
  // The value in `--kubelet-arg --max-pods=250` looks like a flag itself, so k3s may have split it at the "=" too.
  return next.includes('=') ? next : `${next}=${afterNext}`;
}
