import { type Host, type Role, withArticle } from '#core/fleet/fleet.js';
import { ANY_FLAG, type DeclaredFlag, type Flag, hasFlag, NODE_FLAGS } from '#core/fleet/node-flags.js';
import { manualLink } from '#core/messages/manual.js';
import type { Note } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { hasRoleKey } from '#core/state/role-change/taints.js';
import { isNodeOperation } from '#core/state/run-kind.js';
import { listNames, namesOf } from '#core/text/lists.js';
import { roleFlags } from '../role-change/flags.js';
import { changesPositions, computeServerPosition } from '../role-change/server-position.js';
import { isMovedByEdit } from '../role-change/taints.js';

// After a role change, a host should be configured as its provisioning tool would configure it, or the next playbook
// run changes it again. These notes say where fleet-role cannot guarantee that.
//
// For example, an agent has a `node-label` of its own, and is promoted. fleet-role keeps the label, but the playbook
// would not give it to a server, so a note asks the operator to declare it for the new role too.

export function isProvisioningNote({ code }: Note): boolean {
  return code === 'role-flags' || code === 'playbook-restarts';
}

/** `facts` precedes the steps, because the roles can be compared only until the first host has changed. */
export function provisioningNotes(facts: Facts): readonly Note[] {
  if (facts.state.desired.cluster.isEnabled !== true || isNodeOperation(facts.state.intent)) return [];
  const notes: Note[] = [];
  for (const host of facts.hosts.filter(isMovedByEdit)) {
    for (const message of [...describeDeclaredFlags(facts, host), ...describeUndeclaredFlags(facts, host)]) {
      notes.push({ code: 'role-flags', message, hosts: [host.name] });
    }
  }
  // The PyratLabs role restarts k3s wherever it has to change a file.
  const hasFlagNote = new Set(notes.flatMap(({ hosts }) => hosts));
  const willRestart = (host: HostFacts): boolean =>
    host.host.tool === 'pyratlabs' && (hasFlagNote.has(host.name) || mayDifferFromPyratLabs(facts, host));
  const hosts = namesOf(facts.hosts.filter(willRestart));
  if (hosts.length === 0) return notes;
  const message = `fleet-role cannot write exactly what the PyratLabs role would on ${listNames(hosts)}. Expect the role's next run to restart k3s there without a drain. Read ${manualLink('docs/reference/playbooks.md#change-a-setting-with-pyratlabs')} before that run.`;
  return [...notes, { code: 'playbook-restarts', message, hosts }];
}

/** A value may be a secret, so messages have only the names of flags and variables. */
function nameFlags(flags: readonly (Flag | DeclaredFlag)[]): string {
  const nameOf = (each: Flag | DeclaredFlag): string => {
    if (!('variable' in each)) return each.flag;
    return `${each.flag === ANY_FLAG ? 'the flags' : each.flag} in ${each.variable}`;
  };
  return listNames([...new Set(flags.map(nameOf))]);
}

/** The flags that the inventory gives to only one of the host's roles, and that fleet-role does not change. */
function describeDeclaredFlags({ state }: Facts, { host }: HostFacts): readonly string[] {
  const { name, role } = host;
  const { kept, withheld, unknown } = roleFlags(state.desired, name, role);
  const messages: string[] = [];
  if (kept.length > 0) {
    messages.push(
      `${name} keeps its own ${nameFlags(kept)}, which the playbook would not give it as ${withArticle(role)}. Declare the same for its new role, or remove the setting in this edit.`,
    );
  }
  if (withheld.length > 0) {
    messages.push(
      `${name} does not get ${nameFlags(withheld)}, which would change its identity or give it another host's address. Give ${name} the same value in both roles before the next playbook run.`,
    );
  }
  if (unknown.length > 0) {
    messages.push(
      `fleet-role cannot evaluate ${nameFlags(unknown)}, so ${name} keeps its current values as ${withArticle(role)}. Use plain values, or check its flags and its Node after the apply.`,
    );
  }
  return messages;
}

/**
 * fleet-role reads neither a play's variables nor a Compose file. A flag that they give to one role shows only as a
 * difference between the Nodes of servers and those of agents.
 */
function describeUndeclaredFlags(facts: Facts, host: HostFacts): readonly string[] {
  const { name, runningRole: from } = host;
  const to = host.host.role;
  if (host.node?.flags === undefined || from === null || from === to) return [];
  // The collection's labels tell its controller whether a host is eligible or pinned, in either role.
  const flags = [...findUndeclaredRoleFlags(facts, from, to), ...findUndeclaredRoleFlags(facts, to, from)]
    .filter(({ flag }) => flag !== 'node-label' || host.host.tool !== 'collection')
    // A Compose host gets the flags of its new role with that role's container. Only its Node outlasts the change.
    .filter(({ flag }) => host.runsUnderSystemd || flag === 'node-label' || flag === 'node-taint');
  if (flags.length === 0) return [];
  const outcome = host.runsUnderSystemd
    ? `${name} keeps its current values. If they belong to a role, first declare them in the inventory`
    : `the Node of ${name} keeps its current labels and taints. Correct them with kubectl after the apply`;
  return [
    `The servers and the agents differ in ${nameFlags(flags)}, and the inventory does not say why, so ${outcome}.`,
  ];
}

const MACHINE_SPECIFIC_FLAG = /^(?:node-(?!label|taint)|bind-address|flannel-iface|data-dir|vpn-auth)/;

/**
 * The node flags that every node in `role` has although the inventory does not declare them, and that no node in
 * `otherRole` has.
 */
function findUndeclaredRoleFlags({ hosts }: Facts, role: Role, otherRole: Role): readonly Flag[] {
  const withFlags = hosts.filter((host) => host.node?.flags !== undefined);
  const inRole = withFlags.filter((host) => host.runningRole === role);
  const inOtherRole = withFlags.filter((host) => host.runningRole === otherRole);
  if (inOtherRole.length === 0) return [];
  const has = (host: HostFacts, flag: Flag): boolean => hasFlag(host.node?.flags ?? [], flag);
  const isDeclared = ({ entry, host }: HostFacts, flag: Flag): boolean => {
    const declared = (entry.before ?? host).provisioning.settingsAs(role).flags;
    // A declaration whose value is unknown may have any value.
    return declared.some((each) => (each.isKnown ? hasFlag([each], flag) : each.flag === flag.flag));
  };
  return (inRole[0]?.node?.flags ?? [])
    .filter(({ flag, value }) => NODE_FLAGS.has(flag) && !MACHINE_SPECIFIC_FLAG.test(flag) && !hasRoleKey(value))
    .filter((flag) => inRole.every((host) => has(host, flag) && !isDeclared(host, flag)))
    .filter((flag) => !inOtherRole.some((host) => has(host, flag)));
}

function mayDifferFromPyratLabs(facts: Facts, host: HostFacts): boolean {
  return joinsOtherAddress(facts, host) || mayCopyOtherSettings(facts, host) || cannotRewritePosition(facts, host);
}

/** A host that changes role copies settings from a peer, which may have other values than the host's own variables. */
function mayCopyOtherSettings({ state }: Facts, host: HostFacts): boolean {
  if (!isMovedByEdit(host)) return false;
  const { role } = host.host;
  const own = copiedSettings(host.host, role);
  const peers = (state.desired.base?.hosts ?? []).filter((each) => each.role === role);
  return peers.length === 0 ? own !== '' : peers.some((peer) => copiedSettings(peer, role) !== own);
}

/**
 * The edit changes which server is the first, or whether it has peers, and this server's files cannot be rewritten for
 * that.
 */
function cannotRewritePosition(facts: Facts, host: HostFacts): boolean {
  const { desired, observed } = facts.state;
  if (host.desiredRole !== 'server' || !changesPositions(desired)) return false;
  if (computeServerPosition(facts, host) === undefined) return true;
  // A running server keeps its own files, and a new one may copy those of any other.
  const sources = host.isUp('server') ? [host] : facts.hosts;
  const hasCustomFiles = (each: HostFacts): boolean => each.isUp('server') && each.current?.serverForm === undefined;
  return observed.isLive && sources.some(hasCustomFiles);
}

/**
 * Without a declared endpoint, the role points nodes at the first server's `node-ip`, whereas fleet-role's join URL has
 * that server's SSH address. If the edit changes the first server, and those two addresses differ, so do the files.
 */
function joinsOtherAddress(facts: Facts, { host, desiredRole }: HostFacts): boolean {
  const { cluster, base } = facts.state.desired;
  if (base === null || base.bootstrap === cluster.bootstrap) return false;
  if (desiredRole === 'nobody' || host.bootstrap || host.joinAddressVariable !== null) return false;
  const firstServer = facts.host(cluster.bootstrap ?? '');
  const nodeIp = firstServer?.host.provisioning.settingsAs('server').flags.find(({ flag }) => flag === 'node-ip');
  if (firstServer === undefined || nodeIp === undefined) return false;
  const addressOfRole = nodeIp.isKnown ? nodeIp.value.split(',')[0] : firstServer.node?.address;
  return addressOfRole !== firstServer.host.address;
}

/**
 * The settings that a host gets from its peer, whatever its own variables say, as text that can be compared. The value
 * of `advertise-address` is left out, because the copy replaces the peer's address with the host's.
 */
function copiedSettings(host: Host, role: Role): string {
  const copied = host.provisioning.settingsAs(role).flags.filter(({ flag }) => !NODE_FLAGS.has(flag));
  return copied
    .map(({ flag, value }) => `${flag}=${flag === 'advertise-address' ? '' : value}`)
    .sort()
    .join();
}
