import { type DesiredHost, isOrWasServer } from '../desired.js';
import type { NameSources } from './sources.js';

// Finds the node of a dead server by elimination. A dead host cannot report its node name, and on a mesh VPN neither
// its inventory name nor its address need match a node.
//
// For example, the servers n1, n2 and n3 are the nodes "alpha", "beta" and "gamma", and n3 has died. n1 and n2 report
// their names. "gamma" is the only member without a host, and n3 is the only server without a node, so n3 is "gamma".

interface DeadServer {
  readonly entry: DesiredHost;
  /** Its node name. */
  readonly node: string;
}

/** Null unless exactly one server node and exactly one host are left over, and that node is down. */
export function findDeadServerByElimination(sources: NameSources): DeadServer | null {
  // An inventory without a bootstrap server lists only a part of the cluster, so elimination proves nothing.
  const listsWholeCluster = sources.state.desired.cluster.bootstrap !== null;
  if (sources.cluster.nodes === null || !listsWholeCluster) return null;

  const node = findOnlyServerNodeWithoutHost(sources);
  // A Ready Node is a server that works, and must not be taken for a host that does not answer.
  if (node === undefined || sources.isReady(node)) return null;
  const entry = findOnlyServerHostWithoutNode(sources, node);
  return entry === undefined ? null : { entry, node };
}

function findOnlyServerNodeWithoutHost(sources: NameSources): string | undefined {
  const nodesWithHost = new Set(sources.hosts.map((entry) => findNodeOf(sources, entry)));
  const lacksHost = (node: string): boolean => !nodesWithHost.has(node);

  const memberNames = sources.members.flatMap(({ nodeName }) => nodeName ?? []);
  if (memberNames.some(lacksHost)) return onlyItem(memberNames.filter(lacksHost));

  // An apply may have removed the dead server's member already. Its Node is then still there, and has to be deleted.
  const serverNodes = [...(sources.cluster.nodes ?? [])].filter(([, node]) => node.hasServerMetadata);
  return onlyItem(serverNodes.map(([name]) => name).filter(lacksHost));
}

function findOnlyServerHostWithoutNode(sources: NameSources, node: string): DesiredHost | undefined {
  // After the apply that demoted a dead server and removed its member, the inventory shows only an agent. The one trace
  // of its old role is the cluster's record of that apply, which lists the unreachable hosts whose change was deferred.
  const isMemberRemoved = !sources.isMember(node);
  const deferredHosts = sources.cluster.record?.pending?.deferred ?? [];
  const awaitsDemotion = ({ host }: DesiredHost): boolean => isMemberRemoved && deferredHosts.includes(host.name);

  // Any host that may have been a server is a candidate, including one whose role before the edit is unknown.
  const mayHaveBeenServer = (entry: DesiredHost): boolean =>
    entry.before === null || isOrWasServer(entry) || awaitsDemotion(entry);
  const hostsWithoutNode = sources.hosts.filter((entry) => findNodeOf(sources, entry) === undefined);
  const candidate = onlyItem(hostsWithoutNode.filter(mayHaveBeenServer));
  if (candidate === undefined) return undefined;

  // The sole candidate gets the node only if it really was a server. An agent that the edit promotes was not.
  const earlierRole = (candidate.before ?? candidate.host).role;
  return earlierRole === 'server' || awaitsDemotion(candidate) ? candidate : undefined;
}

/** The name that the host declares or reports, or else the node to which its inventory name or address points. */
function findNodeOf(sources: NameSources, entry: DesiredHost): string | undefined {
  return sources.uncheckedNameOf(entry) ?? sources.likeliestNodeOf(entry);
}

/** Undefined if there are several items, or none. */
function onlyItem<T>(items: readonly T[]): T | undefined {
  return items.length === 1 ? items[0] : undefined;
}
