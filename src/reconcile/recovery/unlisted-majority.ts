// An edit that deletes servers from the inventory may never have been applied. If no listed server responds, that looks
// like an outage, although the deleted ones may still run the cluster. A reset would start a second one beside them.

import { nodeNameIn } from '../../plan/recovery/evidence.js';
import { canProbe, isRunning } from '../../preflight/scope.js';
import type { Facts } from '../../state/facts.js';
import type { SourceEvidence } from '../../state/recovery/request.js';
import type { Clients } from '../clients.js';

/**
 * The node names of the members in these databases that are no host of the inventory and may be running, if they
 * outnumber the members that are. Otherwise it is empty.
 */
export async function findUnlistedMajority(
  facts: Facts,
  databases: readonly SourceEvidence[],
  clients: Clients,
): Promise<readonly string[]> {
  const peers = databases
    .filter(({ isForeign }) => !isForeign)
    .flatMap(({ peerUrls = {} }) => Object.entries(peerUrls));
  const urls = new Map(peers.map(([member, url]) => [nodeNameIn(member), url]));
  const listedUrls = new Set(facts.hosts.flatMap(({ host }) => urls.get(host.nodeName ?? host.name) ?? []));
  // A database may still name a removed member, whose address its replacement has now.
  const unlisted = [...urls].filter(([, url]) => !listedUrls.has(url));
  if (unlisted.length <= listedUrls.size) return [];

  // A host's mesh network comes up with k3s, so a node that runs is preferred.
  const origin = facts.hosts.find((host) => host.isSteady && isRunning(host)) ?? facts.hosts.find(canProbe);
  // Without a probe, the operator's word counts: the list of lost hosts, or `force-unreachable` for a host that could not
  // report its node name, and so may be one of these members.
  const hasUnnamedHost = facts.hosts.some(({ host, current }) => current === null && host.nodeName === null);
  const mayRun = await Promise.all(
    unlisted.map(async ([name, url]) => {
      const probe = origin && (await clients.hosts.reach?.(origin.host, url, origin.runningRole ?? 'server'));
      if (probe?.answers.kind === 'known') return probe.answers.value;
      return !hasUnnamedHost && !facts.state.desired.cluster.lostHosts?.includes(name);
    }),
  );
  const names = unlisted.filter((_, index) => mayRun[index]).map(([name]) => name);
  return names.length > listedUrls.size ? names : [];
}
