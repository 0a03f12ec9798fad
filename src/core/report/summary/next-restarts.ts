// A report that may advise an apply names the nodes that this apply may restart.

import type { ClusterPlan } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import type { Summary } from './parts.js';

export function describeNextRestarts(hosts: readonly string[]): readonly string[] {
  return hosts.length === 0 ? [] : [`The next apply may restart ${formatList(hosts, 20)}.`];
}

/** Adds that line, unless the report of a drift check names all of those nodes already. */
export function withNextRestarts(summary: Summary, { mayRestart = [], impact, notes, drift }: ClusterPlan): Summary {
  // Only a summary that presents the steps has a closing line. The note on a sleeping agent has its outstanding upgrade.
  const named = [
    ...(summary.closing === undefined ? [] : impact.restarted),
    ...notes.flatMap(({ code, hosts }) => (code === 'unreachable' ? hosts : [])),
  ];
  if (drift !== undefined && mayRestart.every((name) => named.includes(name))) return summary;
  return { ...summary, body: [...summary.body, ...describeNextRestarts(mayRestart)] };
}
