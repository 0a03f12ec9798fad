import type { Inventory } from '../../inventory/inventory.js';
import type { Problem, Warning } from '../../problem.js';
import { listNames } from '../../text/lists.js';
import { type DiscoveredCluster, type Member, NO_LOCATION } from '../discovery/discovered-cluster.js';
import { doubtedMembers } from '../discovery/doubts.js';
import { withoutPins } from '../discovery/find-clusters.js';
import { counterpartOf, pinnedCluster } from '../discovery/pinned-clusters.js';
import { hasAutoAgents } from '../discovery/pins.js';
import { isK3sName, roleName, suggestsNodes } from '../discovery/role-groups.js';
import { type Cluster, type Pin, type Role, withArticle } from '../fleet.js';
import { PINS } from '../variables.js';
import type { Edit } from './edit.js';
import { gainedGroups } from './removals.js';

// The pin decides, and discovery checks it. Only what an edit introduces is reported, because a pin that differs from
// discovery is usually there for that reason. For example, with `agents: [small]`, a new group `workers` gets a warning,
// and moving a node into it is refused. An edit of the pin itself is taken as the user's answer.

/** A role, or membership where host order assigns the roles. Null for a host outside the cluster. */
type Placement = Role | 'member' | null;

interface Disagreement {
  readonly host: string;
  readonly pinned: Placement;
  readonly found: Placement;
  /** Discovery's reason, such as `the group workers`. */
  readonly by: string | null;
}

export interface PinFindings {
  readonly problems: readonly Problem[];
  readonly warnings: readonly Warning[];
}

/** `members` are the hosts of all clusters after the edit. */
export function checkPin(edit: Edit, members: ReadonlySet<string>): PinFindings {
  const { before, after, baseInventory, inventory, removed } = edit;
  const [pin, earlierPin] = [after.groups, before.pinnedAt === undefined ? undefined : before.groups];
  if (after.pinnedAt === undefined || pin === undefined) return { problems: [], warnings: [] };
  const contradictions = findNewContradictions(edit);
  if (earlierPin === undefined || contradictions.length > 0) return { problems: contradictions, warnings: [] };
  const [earlier, current] = [
    compareWithDiscovery(baseInventory, before, earlierPin),
    compareWithDiscovery(inventory, after, pin),
  ];
  const byEarlierPin = placementsByHost(readPin(inventory, after.name, earlierPin).members);
  const excludedIn = ({ groups }: Inventory, { exclude = [] }: Pin): ReadonlySet<string> =>
    new Set(exclude.flatMap((group) => groups.namesOf(group)));
  const [wasExcluded, isExcluded] = [excludedIn(baseInventory, earlierPin), excludedIn(inventory, pin)];
  const keyOf = ({ host, pinned, found }: Disagreement): string => `${host} ${pinned} ${found}`;
  const known = new Set(earlier.disagreements.map(keyOf));
  const isRemoved = (host: string): boolean => removed.some(({ name }) => name === host);
  const reported = new Set(current.disagreements.map(({ host }) => host));
  const regrouped = findRegroupedNonMembers(edit, pin, members).filter(({ host }) => !reported.has(host));
  const introduced = [...current.disagreements, ...regrouped].filter(
    (each) =>
      !known.has(keyOf(each)) &&
      (byEarlierPin.get(each.host) ?? null) === each.pinned &&
      !(each.pinned === null && isExcluded.has(each.host) && !wasExcluded.has(each.host)),
  );
  const findings = [
    ...Map.groupBy(
      introduced,
      (each) => `${isRemoved(each.host)} ${each.pinned} ${each.found} ${findNarrowestGroup(inventory, each)}`,
    ).values(),
  ].map((group) => describeDisagreements(edit, pin, group as [Disagreement], isRemoved(group[0]?.host ?? '')));
  const isPinEdited = JSON.stringify(pin) !== JSON.stringify(earlierPin);
  const isNewlyUnclear = earlier.unclear === null && current.unclear !== null && !isPinEdited;
  return {
    problems: findings.filter(({ hosts }) => hosts.some(isRemoved)).map((each) => ({ ...each, code: 'other-groups' })),
    warnings: [...findings, ...(isNewlyUnclear ? [unclearWarning(after, current.unclear)] : [])],
  };
}

/**
 * The hosts outside every cluster whose new group looks like one of nodes, although discovery does not count it. For a
 * former node, any group under the cluster's own does.
 */
function findRegroupedNonMembers(
  { baseInventory, inventory, after, removed }: Edit,
  pin: Pin,
  members: ReadonlySet<string>,
): readonly Disagreement[] {
  const { groups } = inventory;
  return [...groups.hosts.keys()].flatMap((host): readonly Disagreement[] => {
    if (members.has(host)) return [];
    const isRemoved = removed.some(({ name }) => name === host);
    const isOwn = (group: string): boolean => isRemoved && groups.ancestorsOf(group).has(after.name);
    const gained = gainedGroups(baseInventory, inventory, host);
    // A new machine in `proxmox_nodes` or `web_servers` is not meant for k3s.
    const isForNodes = (group: string): boolean =>
      suggestsNodes(group) && (isK3sName(group) || roleName(group) !== null || /worker|agent/i.test(group));
    const group = gained.findLast(isRemoved ? suggestsNodes : isForNodes) ?? gained.findLast(isOwn);
    const found = pin.roles === 'order' ? 'member' : (roleName(group ?? '')?.role ?? 'agent');
    return group === undefined ? [] : [{ host, pinned: null, found, by: `the group ${group}` }];
  });
}

function findNewContradictions({ before, after }: Edit): readonly Problem[] {
  const of = ({ warnings }: Cluster): readonly Warning[] => warnings.filter(({ code }) => code === 'contradicted-pin');
  const known = new Set(of(before).map(({ message }) => message));
  // A pin that is added to settle such a conflict is the user's answer.
  return of(after)
    .filter(({ message }) => before.valid && !known.has(message))
    .map((each) => ({ ...each, code: 'unclear-roles' }));
}

function readPin(inventory: Inventory, name: string, pin: Pin): DiscoveredCluster {
  return pinnedCluster(inventory, { name, pin, location: NO_LOCATION }, withoutPins);
}

function placementsByHost(members: readonly Member[]): ReadonlyMap<string, Placement> {
  return new Map(members.map(({ name, role }) => [name, role ?? 'member']));
}

/** `unclear` is discovery's error, if it cannot read this cluster. */
function compareWithDiscovery(
  inventory: Inventory,
  { name, hosts }: Cluster,
  pin: Pin,
): { readonly disagreements: readonly Disagreement[]; readonly unclear: Problem | null } {
  const all = withoutPins(inventory);
  const match = counterpartOf(hosts, all);
  const unclear = (match === undefined ? all : [match]).flatMap(({ problems }) => problems)[0] ?? null;
  if (match === undefined) return { disagreements: [], unclear };
  const pinned = placementsByHost(readPin(inventory, name, pin).members);
  const doubted = new Set(doubtedMembers(inventory, match).map((each) => each.name));
  const found = new Map(match.members.map((member) => [member.name, member]));
  const disagreements = [...new Set([...pinned.keys(), ...found.keys()])].flatMap((host): readonly Disagreement[] => {
    const [own, member] = [pinned.get(host) ?? null, found.get(host)];
    // Discovery's doubt counts against the pin, whichever way that has decided.
    const other = member === undefined || (own !== null && doubted.has(host)) ? null : (member.role ?? 'member');
    const isSame = own === other || (own !== null && other !== null && [own, other].includes('member'));
    return isSame ? [] : [{ host, pinned: own, found: other, by: member?.by ?? null }];
  });
  return { disagreements, unclear };
}

/** The narrowest group through which the pin can name the host. */
function findNarrowestGroup({ groups }: Inventory, { host, found, by }: Disagreement): string {
  const direct = groups.directGroupsOf(host);
  const named = found === null ? undefined : /^the group (.*)$/.exec(by ?? '')?.[1];
  const within = direct.filter((each) => named === undefined || each === named || groups.ancestorsOf(each).has(named));
  return within.toSorted((a, b) => groups.namesOf(a).length - groups.namesOf(b).length)[0] ?? named ?? 'all';
}

function describeDisagreements(
  { inventory, after }: Edit,
  pin: Pin,
  disagreements: readonly [Disagreement, ...Disagreement[]],
  isRemoval: boolean,
): Warning {
  const [first] = disagreements;
  const { pinned, found, by } = first;
  const hosts = disagreements.map(({ host }) => host);
  const group = findNarrowestGroup(inventory, first);
  const line = (key: 'servers' | 'agents' | 'hosts' | 'exclude'): string => {
    const listed = key === 'agents' && hasAutoAgents(inventory, pin) ? [] : (pin[key] ?? []);
    return `set "${key}: [${[...new Set([...listed, group])].join(', ')}]" under ${after.name} in ${PINS} (${after.pinnedAt?.file}:${after.pinnedAt?.line})`;
  };
  const key = pin.roles === 'order' ? 'hosts' : found === 'server' && pin.roles === undefined ? 'servers' : 'agents';
  const isByVariable = by !== null && !by.startsWith('the group ');
  const subject = `${listNames(hosts)} (in ${group})`;
  const it = hosts.length === 1 ? 'it' : 'them';
  const role = (reading: Placement): string =>
    reading === 'server' || reading === 'agent' ? withArticle(reading) : 'a node';
  const evidence = `${isByVariable ? by : 'the groups'} ${isByVariable ? 'suggests' : 'suggest'} ${role(found)}`;
  // `exclude` can only name a group that has none of the other nodes.
  const isExcludable =
    pin.roles !== 'order' &&
    !after.hosts.some(({ name }) => !hosts.includes(name) && inventory.groups.hostsOf(group).has(name));
  const leaveOut = isExcludable ? line('exclude') : `move ${it} out of the cluster's groups`;
  const message = isRemoval
    ? `${subject} would be removed from ${after.name}, because the pin does not cover that group, but ${evidence}. To keep ${it}, ${line(key)}. To remove ${it}, delete ${it} from the inventory, or ${leaveOut}.`
    : pinned === null
      ? `The pin leaves ${subject} out of ${after.name}, but ${evidence}. To add ${it}, ${pin.exclude?.includes(group) ? `take ${group} out of exclude, and ` : ''}${line(key)}.`
      : found === null
        ? `The pin makes ${subject} ${role(pinned)} of ${after.name}, but neither a group name nor a variable says so. To leave ${it} out, ${leaveOut}.`
        : `The pin makes ${subject} ${role(pinned)} of ${after.name}, but ${evidence}. To follow that, ${isByVariable ? `move ${it} to a group of that role` : line(key)}.`;
  const location = inventory.groups.hostsOf(group).get(first.host) ?? NO_LOCATION;
  return { code: 'pin-differs', message, ...location, hosts };
}

function unclearWarning({ name, discoverySummary }: Cluster, { file, line, hosts }: Problem): Warning {
  const subject = hosts.length > 0 ? `the role of ${listNames(hosts)}` : `which groups belong to ${name}`;
  const message = `After this edit, the inventory alone does not show ${subject}. ${discoverySummary} If that is not what you mean, edit ${PINS}.`;
  return { code: 'pin-differs', message, file, line, hosts };
}
