import { namesOf } from '#core/text/lists.js';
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
// Each cluster also has its own certificate authority (CA). `serverCa` is the hash of the CA in a host's server data,
// and `trustedCa` is the hash of the CA that its node trusts.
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

// --- Beside a cluster that responds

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

/** `serverBundle` is the parsed file whose hash is `serverCa`. False if it could not be parsed on either host. */
function hasNewerCa(host: ReachedHost, other: ReachedHost): boolean {
  if (host.serverBundle === undefined || other.serverBundle === undefined) return false;
  return host.serverBundle.issuedAt > other.serverBundle.issuedAt;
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
  // If n3 responds too, it serves a second cluster. That may have been bootstrapped by accident, and n4 may have joined
  // it since, so the trust of n4 proves nothing.
  const servesSecondCluster = observed.servers.get(host.name)?.identity.kind === 'known';
  if (servesSecondCluster || !isServerWithDatastore(host)) return false;

  // A server whose CA could not be read is neither trusted nor distrusted.
  const isTrusted = ({ serverCa }: ReachedHost): boolean => serverCa !== undefined && casTrustedByAgents.has(serverCa);
  const isDistrusted = (server: ReachedHost): boolean => server.serverCa !== undefined && !isTrusted(server);
  return isTrusted(host) && responding.every(isDistrusted);
}

// --- While no cluster responds

/** Every server with a datastore, if their CAs show that they are of different clusters; otherwise none. */
export function findMixedDatastoresInOutage(state: State): readonly string[] {
  const hosts = listReachedHosts(state).filter(isServerWithDatastore);
  if (wasChosenByRecovery(hosts) || wasChosenBySqliteAdoption(hosts)) return [];

  const areMixed = hosts.some((one) => hosts.some((other) => haveDifferentCas(one, other)));
  return areMixed ? namesOf(hosts) : [];
}

/**
 * The operator has already chosen a datastore, for example with `fleet-role recover n1`. That command writes its record
 * on n1 only once it has rebuilt the cluster. The earlier marker of a recovery in progress would not be proof, because
 * n1 may have lost the datastore since, and bootstrapped another.
 */
function wasChosenByRecovery(hosts: readonly ReachedHost[]): boolean {
  return hosts.some(hasRecoveryRecord);
}

/**
 * An adoption has already chosen a datastore. For example, n1 and n2 both have a SQLite datastore, and the role file of
 * n1 says "server", so the cluster is that of n1. If n2 had an etcd datastore, the conflict would remain, because
 * fleet-role prefers etcd to SQLite, and would pick n2 in spite of the role file.
 */
function wasChosenBySqliteAdoption(hosts: readonly ReachedHost[]): boolean {
  return hosts.every(hasSqlite) && hosts.some(({ roleFile }) => roleFile === 'server');
}
