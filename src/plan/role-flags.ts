import type { Host, Role } from '../fleet/fleet.js';
import { ANY_FLAG, type DeclaredFlag, type FlagChange, hasFlag, NODE_FLAGS, replaces } from '../fleet/node-flags.js';
import { memoize } from '../state/memoize.js';
import type { Desired } from '../state/state.js';
import { hasRoleKey } from '../state/taint.js';

// Decides which node flags change with a host's role.
//
// The inventory gives the host one set of flags in its old role and another in its new one, and the difference is
// applied to what the host has. For example, with `extra_agent_args: --node-label pool=runners` for the cluster, a
// promotion removes that label and a demotion adds it. A label that the inventory gives to only some agents describes
// those machines, so it stays, as does one that the inventory does not know.

/** With another value, k3s would be another node, or would not find its data. */
const IDENTITY = /^(?:data-dir|node-name|with-node-id|rootless|vpn-auth(?:-file)?)$/;
const ADDRESS = /^(?:node-(?:external-)?ip|node-(?:in|ex)ternal-dns|bind-address)$/;

export interface RoleFlags extends FlagChange {
  /** Only the old role has these, but they are the host's own. */
  readonly kept: readonly DeclaredFlag[];
  /** Only the new role has these, but they would give the host another identity or another host's address. */
  readonly withheld: readonly DeclaredFlag[];
  /** These differ between the roles, and their values are not known. */
  readonly unknown: readonly DeclaredFlag[];
}

/** The role's own taints come from the peer. */
const isNodeFlag = ({ flag, value }: DeclaredFlag): boolean =>
  flag === ANY_FLAG || (NODE_FLAGS.has(flag) && !hasRoleKey(value));

const flagsOf = (host: Host, role: Role): readonly DeclaredFlag[] =>
  host.provisioning.settingsAs(role).flags.filter(isNodeFlag);

const isAddress = ({ flag, value }: DeclaredFlag): boolean => ADDRESS.test(flag) && !['0.0.0.0', '::'].includes(value);

/** What all hosts of a role inherit from their groups, even if some override it. */
const roleWideFlags = memoize((hosts: readonly Host[]) => {
  const of = (role: Role): readonly DeclaredFlag[] => {
    const lists = hosts.flatMap((host) => (host.role === role ? [host.provisioning.settingsAs(role).inherited] : []));
    return (lists[0] ?? []).filter((each) => isNodeFlag(each) && lists.every((list) => hasFlag(list, each)));
  };
  return { server: of('server'), agent: of('agent') };
});

/** The changes to a host that takes `role` after the other one. */
export function roleFlags({ cluster, base, hosts }: Desired, name: string, role: Role): RoleFlags {
  const formerRole = role === 'server' ? 'agent' : 'server';
  const before = hosts.find(({ host }) => host.name === name)?.before;
  // A rollback changes the roles in `hosts`, whereas the cluster has those of the inventory.
  const declared = cluster.hosts.find((host) => host.name === name);
  const flagsAs = (wanted: Role): Record<'all' | 'roleWide', readonly DeclaredFlag[]> => {
    if (base !== null && before?.role === wanted && declared?.role !== wanted)
      return { all: flagsOf(before, wanted), roleWide: roleWideFlags(base.hosts)[wanted] };
    const roleWide = roleWideFlags(cluster.hosts)[wanted];
    const own = declared === undefined ? [] : flagsOf(declared, wanted);
    // After an unfinished change was reverted, neither commit has the host in the group of the role that it leaves.
    return { all: wanted === role || declared?.role === wanted ? own : [...own, ...roleWide], roleWide };
  };
  const [from, { all: to }] = [flagsAs(formerRole), flagsAs(role)];
  const [lost, gained] = [from.all.filter((each) => !hasFlag(to, each)), to.filter((each) => !hasFlag(from.all, each))];

  const isShared = (flag: DeclaredFlag): boolean =>
    [...cluster.hosts, ...(base?.hosts ?? [])].some(
      (other) => other !== declared && other !== before && hasFlag(flagsOf(other, role), flag),
    );
  const withheld = gained.filter(
    (each) => each.isKnown && (IDENTITY.test(each.flag) || (isAddress(each) && isShared(each))),
  );
  const add = gained.filter((each) => each.isKnown && !withheld.includes(each));

  const mayRemain = ({ flag }: DeclaredFlag): boolean =>
    gained.some((each) => !each.isKnown && [flag, ANY_FLAG].includes(each.flag));
  const stillDeclared = declared === undefined ? [] : flagsOf(declared, formerRole);
  const isOwn = (each: DeclaredFlag): boolean =>
    !add.some((added) => replaces(added, each)) &&
    (IDENTITY.test(each.flag) || isAddress(each) || (hasFlag(stillDeclared, each) && !hasFlag(from.roleWide, each)));
  const { kept = [], remove = [] } = Object.groupBy(
    lost.filter((each) => each.isKnown && !mayRemain(each)),
    (each) => (isOwn(each) ? 'kept' : 'remove'),
  );
  return { add, remove, order: to, kept, withheld, unknown: [...lost, ...gained].filter(({ isKnown }) => !isKnown) };
}

/** The part of a step that changes the host's configuration. */
export function asStepFlags({ add, remove, order }: FlagChange): { readonly flags?: FlagChange } {
  return add.length + remove.length === 0 ? {} : { flags: { add, remove, order } };
}
