import type { Hosts } from '../hosts/hosts.js';
import { isDeclaredLost } from '../state/lost-hosts.js';
import { type MemberActivity, type Observation, valueOr } from '../state/observation.js';
import type { Desired } from '../state/state.js';
import type { EtcdMetrics } from '../state/status-evidence.js';
import type { Sleep } from '../wait.js';

// What answers SSH says nothing about etcd, so the other members are asked whether a lost host's member still talks to
// them. The gauge etcd_network_active_peers is not used, because it can count a peer twice and then stays at 1.

/** A member answers the leader's heartbeat, which k3s sends every 500 ms. */
const LISTENING_MILLISECONDS = 3000;

type Sample = readonly (EtcdMetrics | null)[];

/** Undefined unless the edit declares a host lost, and some member is not seen to work. */
export async function observeMemberActivity(
  desired: Desired,
  { hosts, servers }: Pick<Observation, 'hosts' | 'servers'>,
  clients: { readonly hosts: Hosts; readonly sleep: Sleep },
): Promise<Observation['activity']> {
  if (!desired.hosts.some((entry) => isDeclaredLost(desired, entry))) return undefined;
  const witnesses = desired.hosts.flatMap(({ host }) => {
    const members = servers.get(host.name)?.members;
    return members?.kind === 'known' ? [{ host, members: members.value }] : [];
  });
  const members = new Map(witnesses.flatMap((each) => each.members.map((member) => [member.name, member])));
  // The address of a lost host may lead to another server, so servers are counted by the name that they report.
  const working = witnesses.flatMap(({ host }) => {
    const [observation, ready] = [hosts.get(host.name), servers.get(host.name)?.ready];
    const isUsable = observation?.kind === 'reached' && observation.obstacle === null;
    return isUsable && ready !== undefined && valueOr(ready, false) ? (observation.nodeName ?? host.name) : [];
  });
  if (members.size <= new Set(working).size) return undefined;
  const sample = (): Promise<Sample> =>
    Promise.all(witnesses.map(async ({ host }) => valueOr((await clients.hosts.probeDatastore(host)).metrics, null)));
  const before = await sample();
  await clients.sleep(LISTENING_MILLISECONDS);
  const after = await sample();
  return new Map(
    [...members].map(([name, { id }]) => {
      // The leader of a second cluster hears nothing from this one's members.
      const ofPeers = (all: Sample): Sample =>
        all.filter((_, index) => witnesses[index]?.members.some((each) => each.name === name));
      return [name, id === undefined ? 'unknown' : activityOf(id, ofPeers(before), ofPeers(after))];
    }),
  );
}

/** Followers do not talk to each other, so only a leader that hears other members shows that this one is silent. */
export function activityOf(id: number, before: Sample, after: Sample): MemberActivity {
  const reports = after.flatMap((second, index) => {
    const first = before[index];
    if (first?.receivedBytes === undefined || second?.receivedBytes === undefined) return [];
    const heard = [...second.receivedBytes].filter(([peer, bytes]) => bytes !== first.receivedBytes?.get(peer));
    return [{ isLeader: first.isLeader && second.isLeader, heard: heard.map(([peer]) => peer) }];
  });
  if (reports.some(({ heard }) => heard.includes(id))) return 'active';
  return reports.some(({ isLeader, heard }) => isLeader && heard.length > 0) ? 'silent' : 'unknown';
}
