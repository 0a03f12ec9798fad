// Words a disagreement between `fleet_role_clusters` and discovery, with the edit that would resolve it.

import type { Inventory } from '#core/inventory/inventory.js';
import type { Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { NO_LOCATION } from '../discovery/discovered-cluster.js';
import { hasAutoAgents } from '../discovery/pins.js';
import { type Pin, type Role, withArticle } from '../fleet.js';
import { PINS } from '../variables.js';
import type { Edit } from './edit.js';

/** A role, or membership where host order assigns the roles. Null for a host outside the cluster. */
export type Placement = Role | 'member' | null;

/** A host that the pin and discovery place differently. */
export interface Disagreement {
  readonly host: string;
  readonly pinned: Placement;
  /** Where discovery places the host. */
  readonly found: Placement;
  /** Discovery's reason, such as `the group workers` or `k3s_role`. */
  readonly by: string | null;
}

/** The narrowest group through which the pin can name the host. */
export function findNarrowestGroup({ groups }: Inventory, { host, found, by }: Disagreement): string {
  const direct = groups.directGroupsOf(host);
  const named = found === null ? undefined : /^the group (.*)$/.exec(by ?? '')?.[1];
  const within = direct.filter((each) => named === undefined || each === named || groups.ancestorsOf(each).has(named));
  return within.toSorted((a, b) => groups.namesOf(a).length - groups.namesOf(b).length)[0] ?? named ?? 'all';
}

/** One warning for hosts that have the same placements and the same group. `isRemoval` is true if they were nodes. */
export function describeDisagreements(
  { inventory, after }: Edit,
  pin: Pin,
  disagreements: readonly [Disagreement, ...Disagreement[]],
  isRemoval: boolean,
): Warning {
  const [first] = disagreements;
  const { pinned, found, by } = first;
  const hosts = disagreements.map(({ host }) => host);
  const group = findNarrowestGroup(inventory, first);
  const subject = `${listNames(hosts)} (in ${group})`;
  const it = hosts.length === 1 ? 'it' : 'them';
  const isByVariable = by !== null && !by.startsWith('the group ');
  const evidence = `${by === null ? 'the groups suggest' : `${by} suggests`} ${describePlacement(found)}`;

  const addGroupTo = (key: GroupKey): string => {
    const listed = key === 'agents' && hasAutoAgents(inventory, pin) ? [] : (pin[key] ?? []);
    const groups = [...new Set([...listed, group])].join(', ');
    return `set "${key}: [${groups}]" under ${after.name} in ${PINS} (${after.pinnedAt?.file}:${after.pinnedAt?.line})`;
  };
  const include = addGroupTo(chooseKey(pin, found));
  // `exclude` can only name a group that has none of the other nodes.
  const isExcludable =
    pin.roles !== 'order' &&
    !after.hosts.some(({ name }) => !hosts.includes(name) && inventory.groups.hostsOf(group).has(name));
  const leaveOut = isExcludable ? addGroupTo('exclude') : `move ${it} out of the cluster's groups`;

  let message: string;
  if (isRemoval) {
    message = `${subject} would be removed from ${after.name}, because ${PINS} does not cover that group, but ${evidence}. To keep ${it}, ${include}. To remove ${it}, delete ${it} from the inventory, or ${leaveOut}.`;
  } else if (pinned === null) {
    const stopExcluding = pin.exclude?.includes(group) ? `take ${group} out of exclude, and ` : '';
    message = `${PINS} leaves ${subject} out of ${after.name}, but ${evidence}. To add ${it}, ${stopExcluding}${include}.`;
  } else if (found === null) {
    message = `${PINS} makes ${subject} ${describePlacement(pinned)} of ${after.name}, but neither a group name nor a variable suggests that role. To leave ${it} out, ${leaveOut}.`;
  } else {
    const fix = isByVariable ? `move ${it} to a group of that role` : include;
    message = `${PINS} makes ${subject} ${describePlacement(pinned)} of ${after.name}, but ${evidence}. To use the suggested role, ${fix}.`;
  }
  const location = inventory.groups.hostsOf(group).get(first.host) ?? NO_LOCATION;
  return { code: 'pin-differs', message, ...location, hosts };
}

/** The keys of a pin that list groups. */
type GroupKey = 'servers' | 'agents' | 'hosts' | 'exclude';

/** The key under which a group gives its hosts this placement. */
function chooseKey({ roles }: Pin, placement: Placement): GroupKey {
  if (roles === 'order') return 'hosts';
  return placement === 'server' && roles === undefined ? 'servers' : 'agents';
}

function describePlacement(placement: Placement): string {
  return placement === 'server' || placement === 'agent' ? withArticle(placement) : 'a node';
}
