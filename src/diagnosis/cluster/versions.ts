import { versionsDiffer } from '../../fleet/k3s-version.js';
import type { Facts } from '../../state/facts.js';
import { listOf, namesOf } from '../../state/host-names.js';
import { maintenanceOf } from '../../state/maintenance.js';
import { isSleepingAgent } from '../../state/sleeping-agents.js';
import { upgradeFaultsOf } from '../../state/upgrade-faults.js';
import type { ClusterFinding } from '../finding.js';
import { finding } from '../finding.js';

/** The hosts that run another k3s than the declared one. `versions` stands in for Nodes that could not be read. */
export function versionDifferences(
  facts: Facts,
  versions?: ReadonlyMap<string, string | null>,
): readonly ClusterFinding[] {
  if (maintenanceOf(facts)?.target) return [];
  // A sleeping agent cannot be upgraded, and may never return.
  const hosts = facts.hosts.filter((host) => !isSleepingAgent(facts, host));
  const differences = hosts.flatMap((host) => {
    const [declared, running] = [host.host.k3sVersion, host.node?.version ?? versions?.get(host.name)];
    if (!declared || !running || !versionsDiffer(declared.text, running)) return [];
    return { host, cause: `${declared.variable} is ${declared.text}, but k3s ${running} is installed` };
  });
  return [...Map.groupBy(differences, ({ cause }) => cause)].map(([cause, entries]) => {
    const group = entries.map(({ host }) => host);
    const faults = group.flatMap((host) => upgradeFaultsOf(facts, host));
    const afterPlaybook = group.every((host) => host.runsUnderSystemd) ? '' : ' and your playbook has updated .env';
    const fix = faults.some(({ kind }) => kind === 'downgrade')
      ? 'k3s cannot be downgraded, so declare the version that runs.'
      : (faults[0]?.message ??
        `An apply does not upgrade k3s. Once the cluster is healthy${afterPlaybook}, run "fleet-role upgrade".`);
    return { ...finding(`${cause} on ${listOf(group)}.`, fix), hosts: namesOf(group) };
  });
}
