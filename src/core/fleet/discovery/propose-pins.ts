// Works out the value of `fleet_role_clusters` that `fleet-role init` writes. Each candidate pin is evaluated, and is
// proposed only if it selects exactly the expected hosts and roles.

import type { Inventory } from '#core/inventory/inventory.js';
import type { ValueMap } from '#core/inventory/value.js';
import { option } from '#core/messages/option-names.js';
import { listNames } from '#core/text/lists.js';
import type { Pin } from '../fleet.js';
import { PINS } from '../variables.js';
import { type DiscoveredCluster, type Member, NO_LOCATION } from './discovered-cluster.js';
import { doubtedMembers } from './doubts.js';
import { discoverWithoutPins, findClusters, type GroupInputs } from './find-clusters.js';
import { parseRoleGroupName } from './group-names.js';
import { pinnedCluster } from './pinned-clusters.js';
import { AUTO } from './pins.js';

type PinProposal =
  /** `value` is the value for `fleet_role_clusters`. It replaces one that selects other hosts or roles. */
  | { readonly kind: 'proposed'; readonly value: ValueMap }
  | { readonly kind: 'pinned' }
  | { readonly kind: 'impossible'; readonly reason: string };

/** The hosts that discovery counts as agents only because they are under the cluster's parent group. */
export function doubtedHosts(inventory: Inventory, inputs: GroupInputs): readonly string[] {
  const namedAgents = new Set(inputs.agentGroups.flatMap((group) => inventory.groups.namesOf(group)));
  return findClusters(inventory, inputs)
    .filter(({ isExplicit }) => !isExplicit)
    .flatMap((cluster) => doubtedMembers(inventory, cluster).map(({ name }) => name))
    .filter((name) => !namedAgents.has(name));
}

/**
 * The pins that give the same clusters, hosts, order and roles as discovery with these inputs, but without the hosts in
 * `leftOut`.
 */
export function proposePins(inventory: Inventory, inputs: GroupInputs, leftOut: readonly string[] = []): PinProposal {
  const impossible = (reason: string): PinProposal => ({ kind: 'impossible', reason });
  const clusters = findClusters(inventory, inputs);
  const [problem] = clusters.flatMap(({ problems }) => problems);
  if (problem !== undefined) return impossible(problem.message);
  if (clusters.length === 0)
    return impossible(`No cluster was found. Set the ${option('server-groups', 'agent-groups')}.`);
  if (inventory.defines(PINS)) {
    const pinned = findClusters(inventory, { clusterGroups: [], serverGroups: [], agentGroups: [] });
    if (clusters.every(({ members }) => pinned.some((other) => hasMembers(other, members)))) return { kind: 'pinned' };
  }
  const entries: [string, ValueMap][] = [];
  for (const cluster of clusters) {
    const { name } = cluster;
    const members = cluster.members.filter((member) => !leftOut.includes(member.name));
    const pin = candidatePins(inventory, cluster, members).find((pin) =>
      hasMembers(pinnedCluster(inventory, { name, pin, location: NO_LOCATION }, discoverWithoutPins), members),
    );
    if (pin === undefined)
      return impossible(
        members.length < cluster.members.length
          ? `${PINS} cannot leave ${listNames(leftOut)} out of ${name}. List each k3s node in an agent group, and move other machines out of ${name}.`
          : `The groups of ${name} overlap, so ${PINS} cannot list them. Give its servers and its agents a group each.`,
      );
    entries.push([name, pin.agents === AUTO_AGENTS ? { ...pin, agents: AUTO } : { ...pin }]);
  }
  return { kind: 'proposed', value: Object.fromEntries(entries) };
}

const AUTO_AGENTS = [AUTO];

/** The pins that may select the `kept` members of a cluster, in order of preference. */
function candidatePins(inventory: Inventory, cluster: DiscoveredCluster, kept: readonly Member[]): readonly Pin[] {
  const { groups } = inventory;
  const { pin, members } = cluster;
  if (pin === undefined) return [];
  if (kept.length === members.length) {
    const canUseAuto = pin.agents?.length === 0 && groups.get(AUTO) === undefined;
    return canUseAuto ? [{ ...pin, agents: AUTO_AGENTS }, pin] : [pin];
  }
  const keptNames = new Set(kept.map(({ name }) => name));
  const groupsOfOthers = members
    .filter(({ name }) => !keptNames.has(name))
    .flatMap(({ name }) => groups.directGroupsOf(name))
    .filter((group) => !groups.namesOf(group).some((host) => keptNames.has(host)));
  const excluding: Pin = { ...pin, exclude: [...new Set([...(pin.exclude ?? []), ...groupsOfOthers])] };
  // Dropping the parent group is preferred, because the machines that are added to it later then stay out too.
  return [narrowPin(inventory, pin, keptNames), excluding];
}

/** The pin with only those groups that contain nothing but `nodes`. */
function narrowPin({ groups }: Inventory, pin: Pin, nodes: ReadonlySet<string>): Pin {
  const isNodeGroup = (group: string): boolean => groups.namesOf(group).every((host) => nodes.has(host));
  if (pin.hosts === undefined) {
    const { exclude: _, ...included } = pin;
    return { ...included, agents: (pin.agents ?? []).filter(isNodeGroup) };
  }
  const children = pin.hosts
    .flatMap((parent) => groups.named.filter(({ name }) => groups.ancestorsOf(name).has(parent)))
    .map(({ name }) => name)
    .filter((name) => isNodeGroup(name) && (groups.namesOf(name).length > 0 || parseRoleGroupName(name) !== null));
  return { ...pin, hosts: children };
}

function hasMembers({ members, problems }: DiscoveredCluster, expected: readonly Member[]): boolean {
  const rolesOf = (list: readonly Member[]): string => list.map(({ name, role }) => `${name} ${role}`).join();
  return problems.length === 0 && rolesOf(members) === rolesOf(expected);
}
