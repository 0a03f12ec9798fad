import { parseLabel } from '../fleet/node-flags.js';
import type { StepResult } from '../operations/step-result.js';
import { patchNode } from './cordon.js';
import type { Servers } from './servers.js';

/** Labels are written as for `--node-label`, and are removed by their key. */
export function syncLabels(
  servers: Servers,
  node: string,
  { add, remove }: { readonly add: readonly string[]; readonly remove: readonly string[] },
): Promise<StepResult> {
  const labels = Object.fromEntries([...remove.map((each) => [parseLabel(each)[0], null]), ...add.map(parseLabel)]);
  return patchNode(servers, node, { metadata: { labels } });
}
