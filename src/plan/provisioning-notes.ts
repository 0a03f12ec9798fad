import { type Host, type Role, withArticle } from '../fleet/fleet.js';
import { ANY_FLAG, type DeclaredFlag, type Flag, hasFlag, NODE_FLAGS } from '../fleet/node-flags.js';
import { ONE_AT_A_TIME } from '../fleet/tools/tools.js';
import type { Note } from '../operations/refusal.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isMaintenance } from '../state/run.js';
import { listNames } from '../text/lists.js';
import { roleFlags } from './role-flags.js';
import { isMovedByEdit } from './role-taints.js';
import { changesPositions, computeServerPosition } from './server-position.js';

// Says where a role change may leave a host unlike what its provisioning tool would write.

export function isProvisioningNote({ code }: Note): boolean {
  return code === 'role-flags' || code === 'playbook-restarts';
}

/** `facts` precedes the steps, because the roles can be compared only until the first host has changed. */
export function provisioningNotes(facts: Facts): readonly Note[] {
  if (facts.state.desired.cluster.isEnabled !== true || isMaintenance(facts.state.intent)) return [];
  const notes = facts.hosts
    .filter(isMovedByEdit)
    .flatMap((host) =>
      [...declaredDoubts(facts, host), ...undeclaredDoubts(facts, host)].map(
        (message): Note => ({ code: 'role-flags', message, hosts: [host.name] }),
      ),
    );
  const doubted = new Set(notes.flatMap(({ hosts }) => hosts));
  const hosts = facts.hosts
    .filter((host) => host.host.tool === 'pyratlabs' && (doubted.has(host.name) || differsFromTool(facts, host)))
    .map(({ name }) => name);
  if (hosts.length === 0) return notes;
  const message = `fleet-role cannot write exactly what the PyratLabs role would on ${listNames(hosts)}. Expect the role's next run to restart k3s there without a drain. Read ${ONE_AT_A_TIME} before that run.`;
  return [...notes, { code: 'playbook-restarts', message, hosts }];
}

/** A value may be a secret, so messages have only the names of flags and variables. */
function named(flags: readonly (Flag | DeclaredFlag)[]): string {
  const nameOf = (each: Flag | DeclaredFlag): string =>
    'variable' in each ? `${each.flag === ANY_FLAG ? 'the flags' : each.flag} in ${each.variable}` : each.flag;
  return listNames([...new Set(flags.map(nameOf))]);
}

function declaredDoubts({ state }: Facts, { name, host: { role } }: HostFacts): readonly string[] {
  const { kept, withheld, unknown } = roleFlags(state.desired, name, role);
  const say = (flags: readonly DeclaredFlag[], message: string): readonly string[] =>
    flags.length > 0 ? [message] : [];
  return [
    ...say(
      kept,
      `${name} keeps its own ${named(kept)}, which the playbook would not give it as ${withArticle(role)}. Set that for its new role too, or remove it in this edit.`,
    ),
    ...say(
      withheld,
      `${name} does not get ${named(withheld)}, which would change its identity or give it another host's address. Give ${name} the same value in both roles before the next playbook run.`,
    ),
    ...say(
      unknown,
      `fleet-role cannot evaluate ${named(unknown)}, so ${name} keeps its current values as ${withArticle(role)}. Use plain values, or check its flags and its Node after the apply.`,
    ),
  ];
}

/** A play's variables and a Compose file are not read. Their flags show as a difference between the roles' Nodes. */
function undeclaredDoubts({ hosts }: Facts, host: HostFacts): readonly string[] {
  const {
    name,
    node,
    runningRole: from,
    host: { role: to },
  } = host;
  if (node?.flags === undefined || from === null || from === to) return [];
  const inRole = (role: Role): readonly HostFacts[] =>
    hosts.filter((each) => each.runningRole === role && each.node?.flags !== undefined);
  const isUndeclared = (each: HostFacts, role: Role, flag: Flag): boolean =>
    !(each.entry.before ?? each.host).provisioning
      .settingsAs(role)
      .flags.some((one) => (one.isKnown ? hasFlag([one], flag) : one.flag === flag.flag));
  const onlyOf = (role: Role, other: Role): readonly Flag[] =>
    (inRole(role)[0]?.node?.flags ?? []).filter(
      (flag) =>
        inRole(role).every((each) => hasFlag(each.node?.flags ?? [], flag) && isUndeclared(each, role, flag)) &&
        inRole(other).length > 0 &&
        !inRole(other).some((each) => hasFlag(each.node?.flags ?? [], flag)),
    );
  // The collection's labels tell its controller whether a host is eligible or pinned, in either role.
  const flags = [...onlyOf(from, to), ...onlyOf(to, from)].filter(
    ({ flag }) => flag !== 'node-label' || host.host.tool !== 'collection',
  );
  if (flags.length === 0) return [];
  const outcome = host.runsUnderSystemd
    ? `${name} keeps its current values. If they belong to a role, first declare them in the inventory`
    : `the Node of ${name} keeps its current labels and taints. Correct them with kubectl after the apply`;
  return [`The servers and the agents differ in ${named(flags)}, and the inventory does not say why, so ${outcome}.`];
}

function differsFromTool(facts: Facts, host: HostFacts): boolean {
  const { desired, observed } = facts.state;
  if (joinsOtherAddress(facts, host)) return true;
  if (isMovedByEdit(host)) {
    const { role } = host.host;
    const peers = (desired.base?.hosts ?? []).filter((each) => each.role === role);
    const copied = peers.length === 0 ? [''] : peers.map((peer) => copiedSettings(peer, role));
    if (copied.some((each) => each !== copiedSettings(host.host, role))) return true;
  }
  if (host.desiredRole !== 'server' || !changesPositions(desired)) return false;
  const isCustom = (each: HostFacts): boolean => each.isUp('server') && each.current?.serverForm === undefined;
  const sources = host.isUp('server') ? [host] : facts.hosts;
  return computeServerPosition(facts, host) === undefined || (observed.isLive && sources.some(isCustom));
}

/** Without an endpoint, the role points nodes at the first server's `node-ip`, whereas a join URL has its SSH address. */
function joinsOtherAddress(facts: Facts, { host, desiredRole }: HostFacts): boolean {
  const { cluster, base } = facts.state.desired;
  const first = base === null || base.bootstrap === cluster.bootstrap ? undefined : facts.host(cluster.bootstrap ?? '');
  if (first === undefined || desiredRole === 'nobody' || host.bootstrap || host.joinAddressVariable !== null)
    return false;
  const nodeIp = first.host.provisioning.settingsAs('server').flags.find(({ flag }) => flag === 'node-ip');
  return (
    nodeIp !== undefined && (nodeIp.isKnown ? nodeIp.value.split(',')[0] : first.node?.address) !== first.host.address
  );
}

/** The settings that a host gets from its peer, whatever its own variables say. The peer's address becomes the host's. */
function copiedSettings(host: Host, role: Role): string {
  const copied = host.provisioning.settingsAs(role).flags.filter(({ flag }) => !NODE_FLAGS.has(flag));
  return copied
    .map(({ flag, value }) => `${flag}=${flag === 'advertise-address' ? '' : value}`)
    .sort()
    .join();
}
