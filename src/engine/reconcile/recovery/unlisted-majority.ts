// Finds etcd members that the inventory does not list, and that may still be running the cluster.
//
// Deleting a server from the inventory does not stop it. If that edit was never applied, the server is still a member,
// but fleet-role no longer contacts it. A working cluster can then look like an outage, and a recovery would start a
// second cluster beside it.
//
// For example, n1, n2 and n3 are the servers. An edit deletes n1 and n2, and k3s then crashes on n3. No listed server
// responds, but the database on n3 still names all three members. If n1 and n2 accept connections, they are two of
// three and may have quorum, so `fleet-role recover n3` is refused.

import { nodeNameIn } from '#core/plan/recovery/evidence.js';
import { canProbe, isRunning } from '#core/preflight/scope.js';
import type { Facts } from '#core/state/facts.js';
import type { SourceEvidence } from '#core/state/recovery/request.js';
import type { Clients } from '../clients.js';

interface Peer {
  readonly nodeName: string;
  /** The URL at which the other etcd members reach this one. */
  readonly url: string;
}

/** The node names of the unlisted members that may be running, if they outnumber the listed members. Otherwise empty. */
export async function findUnlistedMajority(
  facts: Facts,
  databases: readonly SourceEvidence[],
  clients: Clients,
): Promise<readonly string[]> {
  const peers = listPeers(databases);
  const listedNames = new Set(facts.hosts.map(({ host }) => host.nodeName ?? host.name));
  // A database may still name a removed member whose address its replacement has now. Members are therefore compared
  // by URL, so that the removed one does not count as unlisted.
  const listedUrls = new Set(peers.filter(({ nodeName }) => listedNames.has(nodeName)).map(({ url }) => url));
  const outnumberListed = (members: readonly Peer[]): boolean => members.length > listedUrls.size;

  const unlisted = peers.filter(({ url }) => !listedUrls.has(url));
  if (!outnumberListed(unlisted)) return [];

  const verdicts = await Promise.all(unlisted.map((peer) => mayBeRunning(facts, peer, clients)));
  const running = unlisted.filter((_, index) => verdicts[index]);
  return outnumberListed(running) ? running.map(({ nodeName }) => nodeName) : [];
}

/** The members that this cluster's databases name, with one entry for each node. */
function listPeers(databases: readonly SourceEvidence[]): readonly Peer[] {
  const ownDatabases = databases.filter(({ isForeign }) => !isForeign);
  const members = ownDatabases.flatMap(({ peerUrls = {} }) => Object.entries(peerUrls));
  const urlsByNode = new Map(members.map(([member, url]) => [nodeNameIn(member), url]));
  return [...urlsByNode].map(([nodeName, url]) => ({ nodeName, url }));
}

/** Connects to the member from one of the listed hosts. If that is impossible, the operator's word decides. */
async function mayBeRunning(facts: Facts, { nodeName, url }: Peer, { hosts }: Clients): Promise<boolean> {
  // A host's mesh network comes up with k3s, so a host on which k3s runs is the best place to connect from.
  const origin = facts.hosts.find((host) => host.isSteady && isRunning(host)) ?? facts.hosts.find(canProbe);
  const probe = origin && (await hosts.reach?.(origin.host, url, origin.runningRole ?? 'server'));
  if (probe?.answers.kind === 'known') return probe.answers.value;

  const isDeclaredLost = facts.state.desired.cluster.lostHosts?.includes(nodeName);
  // A listed host that is unreachable cannot report its node name, so it may be this member. The recovery then needs
  // `force-unreachable`, with which the operator confirms that the host is off.
  const mayBeListedHost = facts.hosts.some(({ host, current }) => current === null && host.nodeName === null);
  return !isDeclaredLost && !mayBeListedHost;
}
