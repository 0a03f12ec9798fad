import type { DesiredHost } from '../desired.js';
import { hasAnyAddress, isNamedLike } from './evidence.js';
import type { NameSources } from './sources.js';

// Decides which host keeps a node name that several hosts use. A host uses the name that the inventory declares for it,
// or else the one that it reports.
//
// For example, the agent n4 is cloned from the server n3, and both report the name n3. The etcd member of that node has
// the address of n3, so n3 wins by the tie-breaker `hasMemberAddress`.

/** Whether the host has one kind of proof that it is the node called `node`. */
type TieBreaker = (sources: NameSources, entry: DesiredHost, node: string) => boolean;

/** Strongest first. The first test that only one of two hosts passes decides for that host. */
const TIE_BREAKERS: Readonly<Record<string, TieBreaker>> = {
  // What the operator has written in the inventory outranks what a machine says.
  declaresTheName: (_sources, entry, node) => entry.host.nodeName === node,
  // `listedAt` marks a host that only an older commit lists. Its machine may have another use by now.
  isInCurrentEdit: (_sources, entry) => entry.listedAt === undefined,
  // A clone's kubelet cannot change the address of an etcd member.
  hasMemberAddress: (sources, entry, node) => sources.evidence.between(entry, node).hasMemberAddress,
  // A working server of this cluster outranks an agent that has copied its hostname.
  servesApi: (sources, entry) => sources.servesApi(entry),
  // If the cluster also knows a host by an earlier name, that host is the one whose hostname has changed.
  hasNoEarlierName: (sources, entry) => sources.findEarlierName(entry) === undefined,
  // A clone copies the hostname, but has an inventory name of its own.
  isNamedLikeNode: (_sources, entry, node) => isNamedLike(entry, node),
  // The address of the Node proves less, because a clone's kubelet can overwrite it.
  hasAnyAddress: (sources, entry, node) => hasAnyAddress(sources.evidence.between(entry, node)),
  // A clone may have the k3s node password too, and testing a password is slow.
  hasPassword: (sources, entry, node) => sources.hasPassword(entry, node),
};

/** Another host that uses the same name. */
interface Contender {
  readonly entry: DesiredHost;
  /** Which host has the better right to the name: this contender, the host that it competes with, or neither. */
  readonly winner: 'contender' | 'host' | 'neither';
}

/** The strongest of the hosts that compete with `entry` for the name `node`; undefined if none does. */
export function findStrongestContender(sources: NameSources, entry: DesiredHost, node: string): Contender | undefined {
  const strongestFirst = (one: DesiredHost, other: DesiredHost): number => {
    for (const passes of Object.values(TIE_BREAKERS)) {
      const doesOnePass = passes(sources, one, node);
      const doesOtherPass = passes(sources, other, node);
      if (doesOnePass !== doesOtherPass) return doesOnePass ? -1 : 1;
    }
    return 0;
  };
  const [strongest] = listContenders(sources, entry, node).toSorted(strongestFirst);
  if (strongest === undefined) return undefined;
  const order = strongestFirst(strongest, entry);
  if (order === 0) return { entry: strongest, winner: 'neither' };
  return { entry: strongest, winner: order < 0 ? 'contender' : 'host' };
}

function listContenders(sources: NameSources, entry: DesiredHost, node: string): readonly DesiredHost[] {
  const others = sources.hostsUsing(node).filter((other) => other !== entry);
  if (sources.isRegistered(node)) return others;

  // The cluster does not have the name yet. New machines often share a default hostname, such as "ubuntu", until the
  // playbook has run. Only hosts with k3s therefore compete.
  if (!sources.hasK3s(entry)) return [];
  // The exception is a new host that the inventory calls by this name. It is going to need the name, and a server that
  // had joined under that name in the meantime could not give it up.
  return others.filter((other) => sources.hasK3s(other) || isNamedLike(other, node));
}
