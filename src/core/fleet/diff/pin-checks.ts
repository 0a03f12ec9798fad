// Checks an edit of a cluster whose groups are pinned in `fleet_role_clusters`.
//
// The pin decides which hosts are nodes, and discovery gives a second opinion. For example, with `agents: [small]`, a
// new group `workers` gets a warning, and moving a node into it is refused, because that would remove the node. Only
// the disagreements that an edit introduces are reported, because overruling discovery is usually why the pin exists.
// An edit of the pin itself is taken as the user's answer.

import { isDeepStrictEqual } from 'node:util';
import type { Inventory } from '#core/inventory/inventory.js';
import type { Problem, Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { type DiscoveredCluster, type Member, NO_LOCATION } from '../discovery/discovered-cluster.js';
import { doubtedMembers } from '../discovery/doubts.js';
import { discoverWithoutPins } from '../discovery/find-clusters.js';
import { isK3sName, parseRoleGroupName, suggestsNodes } from '../discovery/group-names.js';
import { findDiscoveredCounterpart, pinnedCluster } from '../discovery/pinned-clusters.js';
import type { Cluster, Pin } from '../fleet.js';
import { PINS } from '../variables.js';
import type { Edit } from './edit.js';
import { type Disagreement, describeDisagreements, findNarrowestGroup, type Placement } from './pin-disagreement.js';
import { gainedGroups } from './removals.js';

/** Discovery's second opinion on a pin, in one commit. */
interface SecondOpinion {
  readonly disagreements: readonly Disagreement[];
  /** Discovery's error, if it cannot read this cluster. */
  readonly unclear: Problem | null;
}

interface PinFindings {
  readonly problems: readonly Problem[];
  readonly warnings: readonly Warning[];
}

/** `members` are the hosts of all clusters after the edit. */
export function checkPin(edit: Edit, members: ReadonlySet<string>): PinFindings {
  const { before, after, baseInventory, inventory, removed } = edit;
  const pin = pinOf(after);
  if (pin === undefined) return { problems: [], warnings: [] };
  const basePin = pinOf(before);
  const contradictions = findNewContradictions(edit);
  if (basePin === undefined || contradictions.length > 0) return { problems: contradictions, warnings: [] };

  const atBase = compareWithDiscovery(baseInventory, before, basePin);
  const atHead = compareWithDiscovery(inventory, after, pin);
  const reported = new Set(atHead.disagreements.map(({ host }) => host));
  const regrouped = findRegroupedNonMembers(edit, pin, members).filter(({ host }) => !reported.has(host));
  const keyOf = ({ host, pinned, found }: Disagreement): string => `${host} ${pinned} ${found}`;
  const known = new Set(atBase.disagreements.map(keyOf));
  const fresh = [...atHead.disagreements, ...regrouped].filter((each) => !known.has(keyOf(each)));
  const introduced = withoutDeliberate(fresh, edit, basePin, pin);

  // Hosts that need the same advice share one message.
  const isRemoved = (host: string): boolean => removed.some(({ name }) => name === host);
  const alike = Map.groupBy(
    introduced,
    (each) => `${isRemoved(each.host)} ${each.pinned} ${each.found} ${findNarrowestGroup(inventory, each)}`,
  );
  const warnings = [...alike.values()].map((group) =>
    describeDisagreements(edit, pin, group as [Disagreement], isRemoved(group[0]?.host ?? '')),
  );
  const problems = warnings
    .filter(({ hosts }) => hosts.some(isRemoved))
    .map((each): Problem => ({ ...each, code: 'other-groups' }));
  const isPinEdited = !isDeepStrictEqual(pin, basePin);
  if (atBase.unclear === null && atHead.unclear !== null && !isPinEdited)
    warnings.push(unclearWarning(after, atHead.unclear));
  return { problems, warnings };
}

function pinOf({ pinnedAt, groups }: Cluster): Pin | undefined {
  return pinnedAt === undefined ? undefined : groups;
}

/** Drops the disagreements that the user chose, by editing the pin or by putting the host into an excluded group. */
function withoutDeliberate(
  disagreements: readonly Disagreement[],
  { baseInventory, inventory, after }: Edit,
  basePin: Pin,
  pin: Pin,
): readonly Disagreement[] {
  const byBasePin = placementsByHost(readPin(inventory, after.name, basePin).members);
  const excludedIn = ({ groups }: Inventory, { exclude = [] }: Pin): ReadonlySet<string> =>
    new Set(exclude.flatMap((group) => groups.namesOf(group)));
  const excludedAtBase = excludedIn(baseInventory, basePin);
  const excludedAtHead = excludedIn(inventory, pin);
  return disagreements.filter(({ host, pinned }) => {
    const isMovedByPinEdit = (byBasePin.get(host) ?? null) !== pinned;
    const isNewlyExcluded = pinned === null && excludedAtHead.has(host) && !excludedAtBase.has(host);
    return !isMovedByPinEdit && !isNewlyExcluded;
  });
}

/**
 * The hosts outside every cluster that have a new group whose name suggests nodes, although discovery does not count
 * that group. For a host that this edit removes, any new group under the cluster's own group counts too.
 */
function findRegroupedNonMembers(
  { baseInventory, inventory, after, removed }: Edit,
  pin: Pin,
  members: ReadonlySet<string>,
): readonly Disagreement[] {
  const { groups } = inventory;
  // A new machine in `proxmox_nodes`, `web_servers` or `zabbix_agents` is not meant for k3s. The first one in
  // `gpu_workers` may be, but not one in a `celery_workers` that already had hosts outside the cluster.
  const isForNodes = (group: string): boolean => {
    if (!suggestsNodes(group)) return false;
    if (isK3sName(group)) return true;
    const hasRoleName = parseRoleGroupName(group) !== null || /worker/i.test(group);
    return hasRoleName && baseInventory.groups.namesOf(group).every((name) => members.has(name));
  };
  return [...groups.hosts.keys()].flatMap((host): readonly Disagreement[] => {
    if (members.has(host)) return [];
    const isRemoved = removed.some(({ name }) => name === host);
    const isUnderCluster = (group: string): boolean => isRemoved && groups.ancestorsOf(group).has(after.name);
    const gained = gainedGroups(baseInventory, inventory, host);
    const group = gained.findLast(isRemoved ? suggestsNodes : isForNodes) ?? gained.findLast(isUnderCluster);
    const found = pin.roles === 'order' ? 'member' : (parseRoleGroupName(group ?? '')?.role ?? 'agent');
    return group === undefined ? [] : [{ host, pinned: null, found, by: `the group ${group}` }];
  });
}

/** The role variables that this edit sets against the pinned groups. */
function findNewContradictions({ before, after }: Edit): readonly Problem[] {
  const contradictionsOf = ({ warnings }: Cluster): readonly Warning[] =>
    warnings.filter(({ code }) => code === 'contradicted-pin');
  const known = new Set(contradictionsOf(before).map(({ message }) => message));
  // If such a conflict made the base invalid, the user has added the pin to resolve it.
  return contradictionsOf(after)
    .filter(({ message }) => before.valid && !known.has(message))
    .map((each) => ({ ...each, code: 'unclear-roles' }));
}

function readPin(inventory: Inventory, name: string, pin: Pin): DiscoveredCluster {
  return pinnedCluster(inventory, { name, pin, location: NO_LOCATION }, discoverWithoutPins);
}

function placementsByHost(members: readonly Member[]): ReadonlyMap<string, Placement> {
  return new Map(members.map(({ name, role }) => [name, role ?? 'member']));
}

function compareWithDiscovery(inventory: Inventory, { name, hosts }: Cluster, pin: Pin): SecondOpinion {
  const all = discoverWithoutPins(inventory);
  const match = findDiscoveredCounterpart(hosts, all);
  if (match === undefined) return { disagreements: [], unclear: all.flatMap(({ problems }) => problems)[0] ?? null };
  const byPin = placementsByHost(readPin(inventory, name, pin).members);
  const doubted = new Set(doubtedMembers(inventory, match).map((each) => each.name));
  const discovered = new Map(match.members.map((member) => [member.name, member]));
  const disagreements: Disagreement[] = [];
  for (const host of new Set([...byPin.keys(), ...discovered.keys()])) {
    const pinned = byPin.get(host) ?? null;
    const member = discovered.get(host);
    // If discovery doubts that a host is a node, it disagrees with the pin whether or not the pin includes the host.
    const isOutside = member === undefined || (pinned !== null && doubted.has(host));
    const found = isOutside ? null : (member.role ?? 'member');
    if (!isCompatible(pinned, found)) disagreements.push({ host, pinned, found, by: member?.by ?? null });
  }
  return { disagreements, unclear: match.problems[0] ?? null };
}

/** Membership without a role is compatible with either role. */
function isCompatible(one: Placement, other: Placement): boolean {
  if (one === null || other === null) return one === other;
  return one === other || one === 'member' || other === 'member';
}

function unclearWarning({ name, discoverySummary }: Cluster, { file, line, hosts }: Problem): Warning {
  const subject = hosts.length > 0 ? `the role of ${listNames(hosts)}` : `which groups belong to ${name}`;
  const message = `After this edit, the inventory alone does not show ${subject}. ${discoverySummary} If that is not what you mean, edit ${PINS}.`;
  return { code: 'pin-differs', message, file, line, hosts };
}
