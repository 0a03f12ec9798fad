import { namesOf } from '../../text/lists.js';
import { haveDifferentCas } from '../certificates/ca-rotation.js';
import type { ReachedHost } from '../observed/host.js';
import { valueOr } from '../observed/known.js';
import {
  hasRecoveryRecord,
  hasSqlite,
  hasUsableDatastore,
  isServerWithDatastore,
  listReachedHosts,
  type NamedHost,
  runsAgent,
  type State,
} from './datastore-hosts.js';

// Datastores conflict if each may be the cluster's, and nothing shows which one is. An apply would set one of them
// aside, so the operator has to choose instead. This file finds conflicts between different clusters, which can arise
// only before the adoption has recorded the cluster's identity. restored-copies.ts finds those with a copy.
//
// The cluster that responds, or has the most servers, may be one that a playbook bootstrapped by accident. The Nodes
// tell the two apart: the older cluster still has a Node for each host that was reinstalled, while the newer one has
// none for a server that never joined it.
//
// For example, n1 and n2 are wiped, and a playbook creates a new cluster there. n3 has the only copy of the data, but
// no quorum. The new cluster has no Node n3, so the datastore of n3 conflicts with it.
//
// Hosts are given by inventory name, and a cluster is given as the list of the servers on which it responds.

// --- While two clusters respond

/** Whether the cluster on `later` was bootstrapped on hosts that had belonged to the cluster on `earlier`. */
export function hasSplitOff(state: State, later: readonly string[], earlier: readonly string[]): boolean {
  return (
    later.every((name) => hasNodeFor(state, earlier, name) === true) &&
    earlier.every((name) => hasNodeFor(state, later, name) === false)
  );
}

/** Whether the cluster that responds on `servers` has a Node for the host; null if it did not list its Nodes. */
function hasNodeFor({ desired, observed }: State, servers: readonly string[], name: string): boolean | null {
  const nodeName = desired.hosts.find(({ host }) => host.name === name)?.host.nodeName ?? name;
  const nodes = servers.map((each) => observed.servers.get(each)?.nodes).find((each) => each?.kind === 'known');
  return nodes?.value.has(nodeName) ?? null;
}

// --- While one cluster responds

/** The other hosts whose datastore may be the real one, although a cluster responds on `servers`. */
export function findOtherClusterDatastores(state: State, servers: readonly string[]): readonly string[] {
  const reached = listReachedHosts(state);
  const responding = reached.filter(({ name }) => servers.includes(name));
  const casTrustedByAgents = new Set(reached.filter(runsAgent).flatMap(({ trustedCa }) => trustedCa ?? []));

  const conflicting = reached
    .filter((host) => !servers.includes(host.name) && !sharesCa(host, responding))
    .filter(
      (host) =>
        mayBeDisplacedOriginal(host, responding) ||
        isServerWithoutNode(state, host, servers) ||
        isPreferredByAgents(state, host, responding, casTrustedByAgents),
    );
  return namesOf(conflicting);
}

/** A host that has the CA of a responding server belongs to the same cluster, so its datastore is no conflict. */
function sharesCa(host: ReachedHost, responding: readonly ReachedHost[]): boolean {
  if (host.serverCa === undefined) return false;
  return responding.some((server) => server.serverCa !== undefined && !haveDifferentCas(server, host));
}

/**
 * The host was a server, and a playbook has made it an agent of the responding cluster. It has a Node there as an
 * agent, so the Nodes prove nothing, and the age of its CA decides instead.
 *
 * A CA that is newer than the responding cluster's comes from a slip during the host's installation, such as a first
 * start without a join URL. Any other datastore may be the original cluster's.
 */
function mayBeDisplacedOriginal(host: ReachedHost, responding: readonly ReachedHost[]): boolean {
  if (!isDisplacedServer(host)) return false;
  const isFromInstallationSlip = responding.some((server) => hasNewerCa(host, server));
  return !isFromInstallationSlip;
}

/**
 * A playbook has started an agent on a host that still has a server and its datastore. That happens if the inventory is
 * edited before the adoption, and the datastore may then be the only one with the cluster's data.
 */
export function isDisplacedServer(host: ReachedHost): boolean {
  const services = valueOr(host.services, null);
  if (services === null || services.server.state === 'absent') return false;
  const isAgentUp = services.agent.state === 'running' || services.agent.state === 'starting';
  const isBeforeAdoption = host.roleFile === null;
  return isAgentUp && hasUsableDatastore(host) && isBeforeAdoption;
}

function hasNewerCa({ serverBundle: one }: ReachedHost, { serverBundle: other }: ReachedHost): boolean {
  return one !== undefined && other !== undefined && one.issuedAt > other.issuedAt;
}

/** The host is a server that never joined the responding cluster, like n3 in the example above. */
function isServerWithoutNode(state: State, host: NamedHost, servers: readonly string[]): boolean {
  return isServerWithDatastore(host) && hasNodeFor(state, servers, host.name) === false;
}

/**
 * The agents belong to this host's cluster, and none to the responding one. For example, n1 and n2 respond, but the
 * agent n4 trusts the CA of the stopped server n3.
 */
function isPreferredByAgents(
  { observed }: State,
  host: NamedHost,
  responding: readonly ReachedHost[],
  casTrustedByAgents: ReadonlySet<string>,
): boolean {
  // Agents can also have joined a cluster that was bootstrapped by accident. Such a cluster responds, so their trust
  // counts only in favour of a server that does not.
  const responds = observed.servers.get(host.name)?.identity.kind === 'known';
  if (responds || !isServerWithDatastore(host)) return false;

  // A server whose CA could not be read is neither trusted nor distrusted.
  const isTrusted = ({ serverCa }: ReachedHost): boolean => serverCa !== undefined && casTrustedByAgents.has(serverCa);
  const isDistrusted = (server: ReachedHost): boolean => server.serverCa !== undefined && !isTrusted(server);
  return isTrusted(host) && responding.every(isDistrusted);
}

// --- While no cluster responds

/** Every server with a datastore, if their CAs show that they are of different clusters; otherwise none. */
export function findMixedDatastoresInOutage(state: State): readonly string[] {
  const hosts = listReachedHosts(state).filter(isServerWithDatastore);
  // The operator has chosen a datastore already, by rebuilding the cluster from it with `fleet-role recover`. A
  // recovery that has only begun does not count, because its server may have lost the datastore since, and bootstrapped
  // another.
  if (hosts.some(hasRecoveryRecord)) return [];
  // An adoption has chosen one, by writing the role file on the server of a SQLite cluster. That counts only if no host
  // has an etcd datastore, because fleet-role would take an etcd datastore for the cluster's.
  if (hosts.every(hasSqlite) && hosts.some(({ roleFile }) => roleFile === 'server')) return [];

  const areMixed = hosts.some((one) => hosts.some((other) => haveDifferentCas(one, other)));
  return areMixed ? namesOf(hosts) : [];
}
