import type { Cluster, VersionChange } from '../fleet/fleet.js';
import { parseK3sVersion, versionsDiffer } from '../fleet/k3s-version.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { Warning } from '../problem.js';
import { isDeferred } from '../state/absence.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { upgradeFaultsOf } from '../state/upgrade-faults.js';

/**
 * An edit compares two declared versions, of which the first may never have run and the second may already be running.
 * Where the Nodes were observed, their versions decide instead.
 */
export function withRunningVersions(cluster: Cluster, facts: Facts): Cluster {
  const { observed, intent } = facts.state;
  const others = cluster.warnings.filter(({ code }) => code !== 'version-change' && code !== 'upgrade-path');
  // An upgrade has a preflight check for the path.
  if (COMMANDS[intent.mode].upgrades) return { ...cluster, warnings: others };
  if (!observed.isLive || facts.members.nodes === null) return cluster;
  const edits = new Map(cluster.versionChanges?.flatMap((change) => change.hosts.map((name) => [name, change])));
  const pending = facts.hosts.flatMap((host) => pendingChange(facts, host, edits.get(host.name)) ?? []);
  const versionChanges = [...Map.groupBy(pending, ({ from, to }) => `${from} ${to}`).values()].flatMap((group) =>
    group.slice(0, 1).map((first) => ({ ...first, hosts: group.flatMap(({ hosts }) => hosts) })),
  );
  const outdated = new Set(pending.flatMap(({ hosts }) => hosts));
  const faults = facts.hosts
    .filter(({ name }) => outdated.has(name) && edits.has(name))
    .flatMap((host) => upgradeFaultsOf(facts, host).map(({ message }) => ({ host: host.host, message })));
  const ofPath = [...Map.groupBy(faults, ({ message }) => message)].map(([message, group]): Warning => {
    const { file = null, line = null } = group[0]?.host.k3sVersion ?? {};
    return { code: 'upgrade-path', message, file, line, hosts: group.map(({ host }) => host.name) };
  });
  const ofEdit = cluster.warnings.filter(
    ({ code, hosts }) => code === 'version-change' && hosts.some((name) => outdated.has(name)),
  );
  return { ...cluster, versionChanges, warnings: [...others, ...ofPath, ...ofEdit] };
}

/** A channel, or a host without a Node, leaves only the edit to go by. */
function pendingChange(facts: Facts, host: HostFacts, edit: VersionChange | undefined): VersionChange | undefined {
  // A sleeping agent cannot be upgraded, and may never return.
  if (edit === undefined && isDeferred(facts, host)) return undefined;
  const [from, to] = [host.node?.version ?? '', host.host.k3sVersion?.text ?? ''];
  const hosts = [host.name];
  if (parseK3sVersion(from) === null || parseK3sVersion(to) === null) return edit && { ...edit, hosts };
  return versionsDiffer(to, from) ? { from, to, hosts } : undefined;
}
