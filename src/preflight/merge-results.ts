import type { CheckResult } from './check.js';

/** Combines the results that have the same evidence into one, which names all of their hosts. */
export function mergeByEvidence(results: readonly CheckResult[]): readonly CheckResult[] {
  const merged: CheckResult[] = [];
  for (const group of Map.groupBy(results, ({ evidence }) => evidence).values()) {
    const [first] = group;
    if (first !== undefined) merged.push({ ...first, hosts: [...new Set(group.flatMap(({ hosts }) => hosts))] });
  }
  return merged;
}
