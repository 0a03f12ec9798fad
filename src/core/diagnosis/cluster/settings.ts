import { listCriticalChanges } from '#core/fleet/compare-flags.js';
import { formatFlags } from '#core/fleet/node-flags.js';
import { adviseOnSettings } from '#core/fleet/tools/advice.js';
import type { Facts } from '#core/state/facts.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { hasOutdatedSettings, listComparedFlags, listOutdatedFlags } from '#core/state/restart/outdated-settings.js';
import { formatList, namesOf } from '#core/text/lists.js';
import { type ClusterFinding, finding } from '../finding.js';

/** One finding for all nodes that do not run the declared settings. It names no value, which may be a secret. */
export function findOutdatedSettings(facts: Facts): readonly ClusterFinding[] {
  const outdated = facts.hosts.filter(hasOutdatedSettings);
  if (outdated.length === 0) return [];
  const causes = [...Map.groupBy(outdated, ({ desiredRole }) => desiredRole).values()].map(
    (group) =>
      `k3s on ${formatList(namesOf(group))} differs from the inventory in ${formatFlags(group.flatMap(listOutdatedFlags))}.`,
  );
  const critical = outdated
    .filter(({ desiredRole }) => desiredRole === 'server')
    .flatMap((host) => listCriticalChanges(listOutdatedFlags(host), listComparedFlags(host), host.node?.flags ?? []));
  // A new restart would be refused, and the unfinished work has a report of its own.
  const unfinished = currentMaintenance(facts)?.mode;
  const fix = unfinished
    ? `First finish the ${unfinished}.`
    : adviseOnSettings(facts.state.desired.cluster, { isDetectable: true, critical });
  return [{ ...finding(causes.join(' '), fix), hosts: namesOf(outdated) }];
}
