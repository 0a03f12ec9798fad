import { type Flag, itemsIn, NODE_FLAGS } from '../fleet/node-flags.js';
import { hasRoleKey } from '../state/taint.js';

/** These differ from machine to machine. */
const OF_MACHINE = /^(?:node-(?!label|taint)|bind-address|flannel-iface|data-dir|vpn-auth)/;

/** The node flags in the annotation `k3s.io/node-args` that a role could have. k3s lists a flag and its value apart. */
export function parseNodeArgs(text: string | null): readonly Flag[] | undefined {
  let words: readonly string[];
  try {
    words = JSON.parse(text ?? '').map(String);
  } catch {
    return undefined;
  }
  return words.flatMap((word, index) => {
    const [flag, next = '-'] = [word.slice(2), words[index + 1]];
    if (!word.startsWith('--') || !NODE_FLAGS.has(flag) || OF_MACHINE.test(flag)) return [];
    // k3s also splits the value in `--kubelet-arg --max-pods=250`.
    const dashed = flag.endsWith('-arg') ? (next.includes('=') ? next : `${next}=${words[index + 2]}`) : 'true';
    return itemsIn(flag, next.startsWith('-') ? dashed : next)
      .filter((value) => !hasRoleKey(value))
      .map((value) => ({ flag, value }));
  });
}
