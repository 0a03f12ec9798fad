// Before the member of a lost host is removed, it must be known to be dead. Whether the host answers SSH says nothing
// about etcd, so the other members are asked whether that member still talks to them. Their counters of received bytes
// are read twice. The gauge etcd_network_active_peers is not used, because it can count a peer twice and then
// stays at 1.
//
// For example, n3 is declared lost. Within three seconds, the leader n1 receives bytes from n2, but none from n3. So
// the member of n3 is silent.
//
// They are also asked about a host that answers but runs no member, because another machine may have its node name.
// That applies to a declared server too: `rejoin` removes its member, and an observation does not depend on the command.

import type { Hosts } from '#adapters/hosts/hosts.js';
import type { Sleep } from '#adapters/os/wait.js';
import type { Host } from '#core/fleet/fleet.js';
import type { Desired } from '#core/state/desired.js';
import { isDeclaredLost } from '#core/state/lost-hosts/declared-lost.js';
import type { Member, MemberActivity } from '#core/state/observed/cluster.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import type { EtcdMetrics } from '#core/state/observed/status-evidence.js';

/** The time between the two readings. A member answers the leader's heartbeat, which k3s sends every 500 ms. */
const LISTENING_MILLISECONDS = 3000;

/** A server that has listed the members of its cluster. */
interface Witness {
  readonly host: Host;
  readonly members: readonly Member[];
}

type HostsAndServers = Pick<Observation, 'hosts' | 'servers'>;

/** The metrics of each witness at one time, in the order of the witnesses. Null where they could not be read. */
type Sample = readonly (EtcdMetrics | null)[];

/** By member name. Undefined unless a member's host is not seen to work and may be lost, or is seen not to run it. */
export async function observeMemberActivity(
  desired: Desired,
  observed: HostsAndServers,
  clients: { readonly hosts: Hosts; readonly sleep: Sleep },
): Promise<Observation['activity']> {
  const witnesses = desired.hosts.flatMap(({ host }): Witness[] => {
    const members = observed.servers.get(host.name)?.members;
    return members?.kind === 'known' ? [{ host, members: members.value }] : [];
  });
  const membersByName = new Map(witnesses.flatMap(({ members }) => members.map((member) => [member.name, member])));
  const doubted = [...membersByName.values()].filter((member) => isOnlyNamedLikeHost(member, desired, observed));
  const mayHaveLostMember =
    desired.hosts.some((entry) => isDeclaredLost(desired, entry)) &&
    membersByName.size > countWorkingServers(witnesses, observed);
  if (doubted.length === 0 && !mayHaveLostMember) return undefined;

  const takeSample = (): Promise<Sample> =>
    Promise.all(witnesses.map(async ({ host }) => valueOr((await clients.hosts.probeDatastore(host)).metrics, null)));
  const before = await takeSample();
  await clients.sleep(LISTENING_MILLISECONDS);
  const after = await takeSample();

  const activity = new Map<string, MemberActivity>();
  for (const [name, { id }] of membersByName) {
    // The leader of a second cluster hears nothing from this one's members, so only the member's own peers count.
    const isPeer = witnesses.map(({ members }) => members.some((member) => member.name === name));
    const ofPeers = (sample: Sample): Sample => sample.filter((_, index) => isPeer[index]);
    const judged = id === undefined ? 'unknown' : judgeActivity(id, ofPeers(before), ofPeers(after));
    const isElsewhere = judged === 'active' && doubted.some((member) => member.name === name);
    activity.set(name, isElsewhere ? 'elsewhere' : judged);
  }
  return activity;
}

/** Whether the member has the node name of a host, and that host was seen not to run it. */
function isOnlyNamedLikeHost(member: Member, desired: Desired, { hosts, servers }: HostsAndServers): boolean {
  const namesakes = desired.hosts.flatMap(({ host }) => {
    const current = hosts.get(host.name);
    const isNamesake = current?.kind === 'reached' && (host.nodeName ?? current.nodeName) === member.nodeName;
    return isNamesake ? { current, listed: servers.get(host.name)?.members } : [];
  });
  const mayRunMember = ({ current, listed }: (typeof namesakes)[number]): boolean => {
    // The server of a second cluster lists other members.
    if (listed?.kind === 'known') return listed.value.some(({ name }) => name === member.name);
    const server = valueOr(current.services, null)?.server.state ?? 'running';
    return valueOr(current.datastore, 'etcd') === 'etcd' && (server === 'running' || server === 'starting');
  };
  return member.nodeName !== null && namesakes.length > 0 && !namesakes.some(mayRunMember);
}

/** The address of a lost host may lead to another server, so servers are counted by the name that they report. */
function countWorkingServers(witnesses: readonly Witness[], { hosts, servers }: HostsAndServers): number {
  const nodeNames = new Set<string>();
  for (const { host } of witnesses) {
    const observation = hosts.get(host.name);
    if (observation?.kind !== 'reached' || observation.obstacle !== null) continue;
    const ready = servers.get(host.name)?.ready;
    if (ready !== undefined && valueOr(ready, false)) nodeNames.add(observation.nodeName ?? host.name);
  }
  return nodeNames.size;
}

/** Followers do not talk to each other, so only a leader that hears other members shows that this one is silent. */
export function judgeActivity(memberId: number, before: Sample, after: Sample): MemberActivity {
  const reports = after.flatMap((second, index) => {
    const first = before[index];
    if (first?.receivedBytes === undefined || second?.receivedBytes === undefined) return [];
    const changed = [...second.receivedBytes].filter(([peer, bytes]) => bytes !== first.receivedBytes?.get(peer));
    return [{ isLeader: first.isLeader && second.isLeader, heardPeers: changed.map(([peer]) => peer) }];
  });
  if (reports.some(({ heardPeers }) => heardPeers.includes(memberId))) return 'active';
  if (reports.some(({ isLeader, heardPeers }) => isLeader && heardPeers.length > 0)) return 'silent';
  return 'unknown';
}
