import { LOST_HOSTS } from '#core/fleet/variables.js';
import { byFrontEnd } from '#core/messages/option-names.js';
import { type Advice, advise, withCause, withFallback } from '#core/operations/advice.js';
import { APPLY, type RemedyAction, STATUS } from '#core/operations/remedy.js';
import { isDisplacedServer } from '#core/state/etcd/conflicting-datastores.js';
import { estimateMembership, findSqliteServers, hasSignOfServer, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { formatList, listOf } from '#core/text/lists.js';
import { readLog, startServers, stopService } from '../advice/host-commands.js';
import { declareRole, powerOff } from '../advice/manual-actions.js';

// An outage in which the only datastores are on hosts that no longer count as servers. That happens if the inventory is
// edited before adoption, and a playbook then makes the old servers agents.

/** The hosts that hold the only datastores, although they are not known servers. Empty while the API responds. */
export function listFormerServers(facts: Facts): readonly HostFacts[] {
  const { members, hosts } = facts;
  const knownServers = members.isSqlite ? findSqliteServers(facts) : estimateMembership(facts).certain;
  if (members.isApiUp || knownServers.length > 0) return [];
  const displaced = hosts.filter(({ current }) => current !== null && isDisplacedServer(current));
  // k3s never migrates from etcd back to SQLite, so if the cluster has used etcd, no SQLite datastore is its own.
  const onEtcd = displaced.filter((host) => host.hasEtcdDatastore);
  if (onEtcd.length > 0 || members.datastore === 'etcd') return onEtcd;
  return hosts.filter((host) => host.isOnSqlite || displaced.includes(host));
}

/**
 * Advises making the former servers the cluster's servers again; null if there are none. Their datastores may also be
 * left over from another cluster. Only the operator can tell, so the advice is conditional.
 */
export function adviseFormerServers(facts: Facts): Advice | null {
  const former = listFormerServers(facts);
  if (former.length === 0) return null;
  const lead = `No server is known to have a datastore, but one is on ${listOf(former)}. If that datastore is this cluster's,`;
  const newServers = facts.hosts.filter((host) => host.desiredRole === 'server' && !former.includes(host));
  const runningAsAgent = former.filter((host) => host.isUp('agent'));
  const runningAsServer = former.filter((host) => host.isUp('server'));

  const isInventoryRestored = newServers.length === 0 && former.every((host) => host.desiredRole === 'server');
  if (isInventoryRestored && runningAsAgent.length === 0 && runningAsServer.length > 0)
    return advise(`${lead} fix the error in the k3s log:`, ...runningAsServer.map(readLog));

  const actions: RemedyAction[] = [
    { kind: 'manual' },
    ...former.map((host) => declareRole(host, 'server')),
    ...newServers.map((host) => declareRole(host, 'agent')),
    ...runningAsAgent.map((host) => stopService(host, 'agent')),
  ];
  // If the inventory declares no other server, a former server that it already declares only has to be started.
  if (newServers.length === 0)
    actions.push(...startServers(former.filter((host) => host.desiredRole === 'server' && host.runningRole === null)));
  return advise(`${lead} declare the servers as they were when it last ran, and run:`, ...actions, STATUS);
}

/**
 * Whether no host of the inventory is a server or has a datastore. That is no sign of an outage: one edit may have
 * replaced every server, and only the old servers can serve the record that names the commit which lists them.
 */
export function listsNoServer(facts: Facts): boolean {
  const hasSupersededDatastore = facts.hosts.some((host) => host.isSuperseded && host.hasEtcdDatastore);
  if (facts.members.isApiUp || hasSupersededDatastore) return false;
  // A server that the edit demotes may merely be unreachable.
  return !estimateMembership(facts).possible.some(hasSignOfServer) && listFormerServers(facts).length === 0;
}

/** Null unless `listsNoServer`. */
export function adviseListingServers(facts: Facts): Advice | null {
  if (!listsNoServer(facts)) return null;
  const fix = advise(
    `${adviseListingAllServers()}. If you are replacing them all, list them as agents, and delete them only after that has been applied. Commit that and run:`,
    { kind: 'manual' },
    APPLY,
  );
  const unseen = estimateMembership(facts).possible;
  if (unseen.length === 0)
    return withCause('No host in the inventory runs a server, so the cluster cannot be read.', fix);
  const cause = `No host that could be inspected runs a server, so the cluster cannot be read. If a server still runs on ${listOf(unseen)}, reconnect it instead.`;
  return withCause(cause, fix);
}

/** `names` are etcd members that the inventory lacks, and that may have quorum by themselves. Null if there are none. */
export function adviseUnlistedMajority(names: readonly string[] = []): Advice | null {
  if (names.length === 0) return null;
  const text = `The etcd members ${formatList(names)} match no host of the inventory, and may still run the cluster, so a recovery could start a second one. If they are permanently lost, power them off and add those names to ${LOST_HOSTS}. Otherwise, declare them as servers again, and run:`;
  const advice = advise(text, ...names.map((name) => declareRole({ name }, 'server')), STATUS);
  return withFallback(advice, ...names.map((name) => powerOff({ name })), STATUS);
}

/** Null unless a node still reaches the API. The advice is more precise if the unlisted members are known by name. */
export function adviseUnlistedApi(
  { hosts }: Facts,
  { routeToApi, unlistedMajority }: Pick<StatusEvidence, 'routeToApi' | 'unlistedMajority'>,
): Advice | null {
  const route = routeToApi && valueOr(routeToApi, null);
  if (!route) return null;
  const cause = `The cluster still works: ${route} reaches its API at a server that fleet-role cannot see. A recovery would start a second cluster.`;
  const unseen = hosts.filter((host) => hasSignOfServer(host) && !isObserved(host));
  const orUnseen = unseen.length === 0 ? '' : `, or restore the access to ${listOf(unseen)}`;
  const text = `${adviseListingAllServers()}${orUnseen}. Then run:`;
  return withCause(cause, adviseUnlistedMajority(unlistedMajority) ?? advise(text, { kind: 'manual' }, STATUS));
}

/** Without its last full stop. */
function adviseListingAllServers(): string {
  const ifBehind = byFrontEnd({ action: 'Use the latest commit of the fleet branch', cli: 'Pull the fleet branch' });
  return `${ifBehind}. If that does not help, add the cluster's servers to the inventory`;
}
