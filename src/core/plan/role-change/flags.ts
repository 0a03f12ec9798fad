import { memoize } from '#core/cache/memoize.js';
import type { Host, Role } from '#core/fleet/fleet.js';
import { ANY_FLAG, type DeclaredFlag, type FlagChange, hasFlag, NODE_FLAGS, replaces } from '#core/fleet/node-flags.js';
import type { Desired } from '#core/state/desired.js';
import { hasRoleKey } from '#core/state/role-change/taints.js';

// Decides which node flags change with a host's role.
//
// The inventory gives the host one set of flags in its old role and another in its new one, and the difference is
// applied to what the host has. For example, with `extra_agent_args: --node-label pool=runners` for the cluster, a
// promotion removes that label and a demotion adds it. A label that the inventory gives to only some agents describes
// those machines, so it stays, as does one that the inventory does not know.

/** With another value for one of these flags, k3s would be another node, or would not find its data. */
const IDENTITY = /^(?:data-dir|node-name|with-node-id|rootless|vpn-auth(?:-file)?)$/;
const ADDRESS = /^(?:node-(?:external-)?ip|node-(?:in|ex)ternal-dns|bind-address)$/;

interface RoleFlags extends FlagChange {
  /** Only the old role has these, but they are the host's own. */
  readonly kept: readonly DeclaredFlag[];
  /** Only the new role has these, but they would give the host another identity or another host's address. */
  readonly withheld: readonly DeclaredFlag[];
  /** These differ between the roles, and their values are not known. */
  readonly unknown: readonly DeclaredFlag[];
}

/** Whether this file decides on the flag. The taints that belong to a role itself are copied from the peer instead. */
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

interface FlagsInRole {
  readonly all: readonly DeclaredFlag[];
  /** The flags that all hosts in this role inherit. */
  readonly roleWide: readonly DeclaredFlag[];
}

/** One host's entries in the two commits. Either may be missing. */
interface Entries {
  readonly before: Host | null | undefined;
  readonly declared: Host | undefined;
}

/** The changes to a host that takes `role` after the other one. */
export function roleFlags(desired: Desired, name: string, role: Role): RoleFlags {
  const formerRole = role === 'server' ? 'agent' : 'server';
  const entries: Entries = {
    before: desired.hosts.find(({ host }) => host.name === name)?.before,
    // A rollback changes the roles in `desired.hosts`, whereas the cluster has those of the inventory.
    declared: desired.cluster.hosts.find((host) => host.name === name),
  };
  const from = findFlagsInRole(desired, entries, formerRole, true);
  const to = findFlagsInRole(desired, entries, role, false).all;
  const lost = from.all.filter((each) => !hasFlag(to, each));
  const gained = to.filter((each) => !hasFlag(from.all, each));

  const knownGained = gained.filter(({ isKnown }) => isKnown);
  const withheld = knownGained.filter(
    (each) => IDENTITY.test(each.flag) || (isAddress(each) && isSharedWithOtherHost(desired, entries, role, each)),
  );
  const add = knownGained.filter((each) => !withheld.includes(each));

  // A flag of the new role whose value is unknown may set a lost flag again, so that one is left alone.
  const mayRemain = ({ flag }: DeclaredFlag): boolean =>
    gained.some((each) => !each.isKnown && (each.flag === flag || each.flag === ANY_FLAG));
  const certainlyLost = lost.filter((each) => each.isKnown && !mayRemain(each));
  const stillDeclared = entries.declared === undefined ? [] : flagsOf(entries.declared, formerRole);
  const describesMachine = (each: DeclaredFlag): boolean =>
    IDENTITY.test(each.flag) || isAddress(each) || (hasFlag(stillDeclared, each) && !hasFlag(from.roleWide, each));
  const kept = certainlyLost.filter((each) => !add.some((added) => replaces(added, each)) && describesMachine(each));
  const remove = certainlyLost.filter((each) => !kept.includes(each));

  const unknown = [...lost, ...gained].filter(({ isKnown }) => !isKnown);
  return { add, remove, order: to, kept, withheld, unknown };
}

/** Takes the flags from the commit that gives the host this role, preferring the head. */
function findFlagsInRole({ cluster, base }: Desired, entries: Entries, role: Role, isFormerRole: boolean): FlagsInRole {
  const { before, declared } = entries;
  const isDeclaredInRole = declared?.role === role;
  if (!isDeclaredInRole && base !== null && before?.role === role) {
    return { all: flagsOf(before, role), roleWide: roleWideFlags(base.hosts)[role] };
  }
  const roleWide = roleWideFlags(cluster.hosts)[role];
  const own = declared === undefined ? [] : flagsOf(declared, role);
  // After an unfinished change was reverted, neither commit has the host in the group of the role that it leaves. It is
  // assumed to have had that group's flags.
  if (isFormerRole && !isDeclaredInRole) return { all: [...own, ...roleWide], roleWide };
  return { all: own, roleWide };
}

function isSharedWithOtherHost({ cluster, base }: Desired, entries: Entries, role: Role, flag: DeclaredFlag): boolean {
  return [...cluster.hosts, ...(base?.hosts ?? [])].some(
    (other) => other !== entries.declared && other !== entries.before && hasFlag(flagsOf(other, role), flag),
  );
}

/**
 * The `flags` field of a step that configures the host, for spreading into that step. It is absent if nothing changes.
 */
export function asStepFlags({ add, remove, order }: FlagChange): { readonly flags?: FlagChange } {
  return add.length + remove.length === 0 ? {} : { flags: { add, remove, order } };
}
