import type { Host } from '../fleet/fleet.js';
import { namesOf } from '../text/lists.js';
import { haveDifferentCas } from './authority.js';
import { declaredServers } from './host-index.js';
import { type ReachedHost, valueOr } from './observation.js';
import { recoveryFilesOf } from './recovery-history.js';
import type { ClusterState, DesiredHost } from './state.js';

// Until the hosts have recorded the cluster identity, no file says which datastore is the cluster's. The cluster that
// responds, or has the most servers, may be one that a playbook bootstrapped by accident. What does tell two clusters
// apart is that the older one still has a Node for each host that was reinstalled, while the newer one has none for a
// server that never joined it.
//
// For example, n1 and n2 are wiped, and a playbook creates a new cluster there. n3 has the only copy of the data, but no
// quorum. The new cluster has no Node n3, so n3 is its rival, and the operator has to choose between them.

type State = Pick<ClusterState, 'desired' | 'observed'>;
type Named = ReachedHost & { readonly name: string };

/** Whether the cluster that responds on `servers` has a Node for the host; null if it did not list its Nodes. */
function hasNodeFor({ desired, observed }: State, servers: readonly string[], name: string): boolean | null {
  const nodeName = desired.hosts.find(({ host }) => host.name === name)?.host.nodeName ?? name;
  const lists = servers.map((each) => observed.servers.get(each)?.nodes).filter((each) => each?.kind === 'known');
  return lists[0]?.value.has(nodeName) ?? null;
}

/** Whether the cluster on `later` was bootstrapped on hosts that had belonged to the cluster on `earlier`. */
export function hasSplitOff(state: State, later: readonly string[], earlier: readonly string[]): boolean {
  return (
    later.every((name) => hasNodeFor(state, earlier, name) === true) &&
    earlier.every((name) => hasNodeFor(state, later, name) === false)
  );
}

function reachedHosts({ observed }: State): readonly Named[] {
  return [...observed.hosts].flatMap(([name, host]) => (host.kind === 'reached' ? { name, ...host } : []));
}

const runsAgent = ({ services }: ReachedHost): boolean => valueOr(services, null)?.agent.state === 'running';

const hasDatastore = ({ datastore, tombstone }: ReachedHost): boolean =>
  valueOr(datastore, 'none') !== 'none' && !valueOr(tombstone, false);

const holdsDatastore = (host: ReachedHost): boolean => hasDatastore(host) && !runsAgent(host);

/**
 * A playbook has started an agent on a host that still has a server and its datastore. That happens if the inventory is
 * edited before the adoption, and the datastore may then be the only one with the cluster's data.
 */
export function isDisplacedServer(host: ReachedHost): boolean {
  const services = valueOr(host.services, null);
  if (services === null || services.server.state === 'absent') return false;
  return ['running', 'starting'].includes(services.agent.state) && hasDatastore(host) && host.roleFile === null;
}

function isYounger({ serverBundle: one }: ReachedHost, { serverBundle: other }: ReachedHost): boolean {
  return one !== undefined && other !== undefined && one.issuedAt > other.issuedAt;
}

/** The other hosts whose datastore may be the real one, although a cluster responds on `servers`. */
export function rivalsOf(state: State, servers: readonly string[]): readonly string[] {
  const reached = reachedHosts(state);
  const own = reached.filter(({ name }) => servers.includes(name));
  const trusted = new Set(reached.filter(runsAgent).flatMap(({ trustedCa }) => trustedCa ?? []));
  const isTrusted = ({ serverCa }: ReachedHost): boolean => serverCa !== undefined && trusted.has(serverCa);
  const hasNoAgent = own.every((host) => host.serverCa !== undefined && !isTrusted(host));
  const isRival = (host: Named): boolean => {
    const hasOurCa = own.some((each) => each.serverCa !== undefined && !haveDifferentCas(each, host));
    if (host.serverCa !== undefined && hasOurCa) return false;
    // Its agent has joined the cluster that responds, so the Node says nothing. A cluster whose CA was issued later
    // is an accident of the installation, such as a first run of the installer without a URL.
    if (isDisplacedServer(host) && !own.some((each) => isYounger(host, each))) return true;
    if (!holdsDatastore(host)) return false;
    if (hasNodeFor(state, servers, host.name) === false) return true;
    // An agent's CA can also belong to a cluster that was bootstrapped by accident. Such a cluster responds, so the
    // agents speak only for a server that does not.
    return hasNoAgent && isTrusted(host) && state.observed.servers.get(host.name)?.identity.kind !== 'known';
  };
  return reached.filter((host) => !own.includes(host) && isRival(host)).map(({ name }) => name);
}

/** For when no server responds: every host with a datastore, if these are not all of one cluster. */
export function rivalsInOutage(state: State): readonly string[] {
  const holders = reachedHosts(state).filter(holdsDatastore);
  // Adoption leaves a role file on the server of a SQLite cluster, and a reset has already chosen its survivor.
  // A marker is not enough: the survivor may have lost its datastore since, and bootstrapped another.
  // Nor does the role file outweigh an etcd datastore, which everything else takes for the cluster's.
  const areAllOnSqlite = holders.every(({ datastore }) => valueOr(datastore, null) === 'sqlite');
  const isChosen = (host: ReachedHost): boolean =>
    (host.roleFile === 'server' && areAllOnSqlite) || recoveryFilesOf(host).record !== null;
  if (holders.some(isChosen)) return [];
  const differ = holders.some((one) => holders.some((other) => haveDifferentCas(one, other)));
  return differ ? holders.map(({ name }) => name) : [];
}

/**
 * A copy of the cluster's data has its identity too. For example, n1 is restored from an image of the time when it was
 * the only member, and responds while n2 and n3 are stopped. It does not list them, so an apply would set their
 * datastores aside. Returns such declared servers if they are as many as the members that respond on `servers`, or if
 * only agents respond. Fewer of them have merely been removed while they were down.
 */
export function unlistedHolders(
  state: State,
  servers: readonly string[],
  isExempt: (name: string) => boolean,
): readonly string[] {
  const { desired, observed } = state;
  const responses = servers.flatMap((name) => observed.servers.get(name) ?? []);
  const members = responses.map((each) => valueOr(each.members, [])).find(({ length }) => length > 0) ?? [];
  const own = servers.flatMap((name) => observed.hosts.get(name) ?? []).filter((host) => host.kind === 'reached');
  if (members.length === 0 && !own.some(({ datastore }) => valueOr(datastore, null) === 'sqlite')) return [];
  const isOfCluster = ({ clusterId, serverCa }: ReachedHost): boolean =>
    clusterId === null
      ? serverCa !== undefined && own.some((each) => each.serverCa === serverCa)
      : responses.some(({ identity }) => valueOr(identity, null) === clusterId);
  const unlisted = (entries: readonly DesiredHost[]): readonly Host[] =>
    entries
      .map(({ host }) => host)
      .filter(({ name, nodeName, address }) => {
        const isListed = members.some((member) => member.nodeName === nodeName || member.addresses.includes(address));
        return !isListed && !servers.includes(name) && !isExempt(name);
      });
  const isHolder = ({ name }: Host): boolean => {
    const host = observed.hosts.get(name);
    return (
      host?.kind === 'reached' && holdsDatastore(host) && (host.roleFile ?? 'server') === 'server' && isOfCluster(host)
    );
  };
  const declared = declaredServers(desired.hosts);
  if (declared.some(({ host }) => servers.includes(host.name))) {
    const holders = unlisted(declared).filter(isHolder);
    return holders.length < members.length ? [] : namesOf(holders);
  }
  // The demotion of the real server may be committed too.
  const holders = unlisted(members.length === 1 ? desired.hosts : declared).filter(isHolder);
  // The record of a recovery explains why its survivor is the only member.
  const isRecovered = own.some((host) => recoveryFilesOf(host).record !== null);
  if (holders.length > 0 || members.length !== 1 || isRecovered) return namesOf(holders);
  // A snapshot that was restored on an agent has one member, and still has the Nodes of the servers, which may be away.
  const nodes = responses.map((each) => valueOr(each.nodes, null)).find((each) => each !== null);
  const former = unlisted(declared).filter(({ name, nodeName }) => nodes?.get(nodeName ?? name)?.hasServerMetadata);
  return former.length > 1 ? namesOf(former) : [];
}

/**
 * The same for when no server responds, and such a copy is stopped. Returns its host and the servers that it does not
 * list, because none of them may be started until the operator has chosen.
 */
export function rivalsOfStoppedCopy(state: State, isExempt: (name: string) => boolean): readonly string[] {
  const holders = reachedHosts(state).filter(
    (host) => holdsDatastore(host) && (host.roleFile ?? 'server') === 'server' && !isExempt(host.name),
  );
  const copy = holders.find(({ isOnlyMember }) => isOnlyMember);
  if (copy === undefined || copy.clusterId === null) return [];
  const declared = declaredServers(state.desired.hosts).map(({ host }) => host.name);
  // If the only member is declared as a server, a declared agent has merely been removed while it was down.
  // Its datastore would then list other members.
  const competes = ({ name, isOnlyMember }: Named): boolean =>
    isOnlyMember || declared.includes(name) || !declared.includes(copy.name);
  const others = holders.filter((host) => host !== copy && host.clusterId === copy.clusterId && competes(host));
  return others.length === 0 ? [] : namesOf([copy, ...others]);
}
