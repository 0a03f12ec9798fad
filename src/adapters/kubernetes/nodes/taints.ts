import { failed, type StepResult } from '#core/operations/step-result.js';
import { formatTaint, includesTaint, parseTaint, type Taint } from '#core/state/role-change/taints.js';
import type { Servers } from '../kubectl/failover.js';
import { mergePatch } from '../kubectl/kubectl.js';
import { query, runQuery } from '../kubectl/query.js';
import { selectNode } from '../kubectl/table.js';

export const TAINTS = '.spec.taints';
const FIELDS = { version: '.metadata.resourceVersion', taints: TAINTS };
const PATCH_ATTEMPTS = 5;

/** Parses the `TAINTS` field, which kubectl prints as JSON. Returns null if it is malformed. */
export function parseTaints(text: string | undefined): readonly Taint[] | null {
  try {
    const taints: unknown = JSON.parse(text || '[]');
    return Array.isArray(taints) ? taints : null;
  } catch {
    return null;
  }
}

/**
 * Adds and removes taints. A patch replaces the whole list, which controllers edit too, so it is conditional on the
 * version that was read, and is repeated after a conflict.
 */
export async function syncTaints(
  servers: Servers,
  node: string,
  { add, remove }: { readonly add: readonly string[]; readonly remove: readonly string[] },
): Promise<StepResult> {
  const request = query(selectNode(node), FIELDS, (cells) => cells);
  for (let attempt = 1; ; attempt += 1) {
    const rows = await runQuery(servers, request);
    if (rows.kind === 'unknown') return failed(`The taints of ${node} could not be read: ${rows.why}.`);
    const [row] = rows.value;
    const current = parseTaints(row?.taints);
    if (row === undefined || current === null)
      return failed(`The API did not return the Node ${node}. Run this again.`);
    const kept = current.filter((taint) => !includesTaint([...add, ...remove], formatTaint(taint)));
    const patch = { metadata: { resourceVersion: row.version }, spec: { taints: [...kept, ...add.map(parseTaint)] } };
    const result = await servers.execute(mergePatch(['node', node], patch));
    if (result.ok || attempt === PATCH_ATTEMPTS || !result.reason.includes('(Conflict)')) return result;
  }
}
