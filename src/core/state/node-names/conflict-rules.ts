import type { DesiredHost } from '../desired.js';
import { recoveryFilesOf } from '../observed/host.js';
import type { NameConflict } from '../observed/observation.js';
import { isNameConfirmed } from './confirmation.js';
import { findStrongestContender } from './duplicates.js';
import { hasAnyAddress, isNamedLike } from './evidence.js';
import { findLikelierOwner } from './ownership.js';
import type { NameSources } from './sources.js';

// The rules that decide whether the node name that a host reports may be believed. Each rule looks for one way in which
// the name can be wrong. The first rule that objects gives the host a name conflict, of one of these kinds:
//
//   declared     The inventory declares another name for the host, and the reported one is in use.
//   duplicate    Another host uses the same name, and has the better right to it.
//   undecided    Another host uses the same name, and neither has the better right.
//   taken        The name belongs to another host, although that host does not report it.
//   exchanged    Another host and this one lead to machines that have each other's role.
//   renamed      The cluster knows the host by an earlier name.
//   borrowed     The host's k3s runs as the node of another host, which is stopped.
//   unconfirmed  Nothing but the host's own report supports the name.
//
// A host "uses" the name that the inventory declares for it, or else the one that it reports. Its "earlier name" is
// that of a Node or etcd member which matches the host's inventory name, address or node password, but which no host
// uses. (The node password is a secret that k3s keeps on each machine, and whose hash the cluster stores for its Node.)
// A name is "registered" if a Node or an etcd member has it.

/** One host, and the node name that it reports. */
interface Report {
  readonly entry: DesiredHost;
  readonly reported: string;
}

/** A rule's reason not to believe the name. */
interface Objection {
  readonly kind: NameConflict['kind'];
  /** The other host that the conflict involves, if any. */
  readonly other?: DesiredHost | undefined;
  /** The right name, if the rule knows it. It defaults to the host's declared name, or else its earlier name. */
  readonly expected?: string;
}

type Rule = (sources: NameSources, report: Report) => Objection | null;

/**
 * The order decides which conflict the operator is told about. A rule that can name the other host, or the right name,
 * comes before one that cannot.
 */
function selectRules(sources: NameSources, { entry, reported }: Report): readonly Rule[] {
  const hasDeclaredName = entry.host.nodeName !== null;
  if (hasDeclaredName) return [checkAgainstDeclaredName];
  const isOutage = sources.cluster.nodes === null;
  if (isOutage) return [checkDuplicate, checkSwapInOutage];
  if (!sources.isRegistered(reported)) return [checkDuplicate, checkChangedHostname, checkBorrowedNode];
  return [checkDuplicate, checkOtherOwner, checkRecoveryRecord, checkMemberName, checkExchange, checkConfirmation];
}

/** Null if the host reports no name, or one that may be believed. */
export function findNameConflict(sources: NameSources, entry: DesiredHost): NameConflict | null {
  const reported = sources.observationOf(entry)?.nodeName ?? null;
  const declared = entry.host.nodeName;
  if (reported === null || reported === declared) return null;
  const report: Report = { entry, reported };
  for (const rule of selectRules(sources, report)) {
    const objection = rule(sources, report);
    if (objection === null) continue;
    return {
      kind: objection.kind,
      reported,
      other: objection.other?.host.name ?? null,
      expected: objection.expected ?? declared ?? sources.findEarlierName(entry) ?? null,
    };
  }
  return null;
}

// --- The inventory declares a node name, and the host reports another

/** The declared name is used in any case. The difference is a conflict only if the reported name is in use. */
function checkAgainstDeclaredName(sources: NameSources, { entry, reported }: Report): Objection | null {
  const other = sources.hostsUsing(reported).find((each) => each !== entry);
  const isInUse = sources.isRegistered(reported) || other !== undefined;
  return isInUse ? { kind: 'declared', other } : null;
}

// --- Any name that is not declared

/**
 * The agent n4 is cloned from n3, and both report the name n3. A host keeps such a name only if it has a better right
 * to it than every other, so n4 gets a conflict and n3 does not.
 */
function checkDuplicate(sources: NameSources, { entry, reported }: Report): Objection | null {
  const contender = findStrongestContender(sources, entry, reported);
  if (contender === undefined || contender.winner === 'host') return null;
  return { kind: contender.winner === 'contender' ? 'duplicate' : 'undecided', other: contender.entry };
}

// --- An outage: the Nodes could not be listed

/**
 * The addresses of the server n3 and the agent n4 were swapped. The host n3 then reports the name n4 and lacks a
 * datastore, while the host n4 has one. In an outage, those misplaced datastores are the only sign of the swap.
 */
function checkSwapInOutage(sources: NameSources, { entry, reported }: Report): Objection | null {
  if (isNamedLike(entry, reported)) return null;
  // In the example, `entry` is n3 and `other` is n4.
  const other = sources.hosts.find((each) => isNamedLike(each, reported) && sources.declaresOrReportsName(each));
  if (other === undefined) return null;

  // The names alone prove nothing, because an inventory may be numbered differently from the hostnames.
  // A swap is suspected only if exactly one of the two hosts has a datastore, and that contradicts a declared role.
  const withDatastore = [entry, other].find((each) => sources.hasDatastore(each));
  const withoutDatastore = [entry, other].find((each) => !sources.hasDatastore(each));
  if (withDatastore === undefined || withoutDatastore === undefined) return null;
  const agentHasDatastore = withDatastore.host.role === 'agent';
  const serverLacksDatastore = withoutDatastore.host.role === 'server';
  const seemsSwapped = agentHasDatastore || serverLacksDatastore;
  return seemsSwapped ? { kind: 'taken', other } : null;
}

// --- The reported name is not registered

/** n4 has joined as the node n4, and its hostname is then changed to "other". It must not be taken for a new host. */
function checkChangedHostname(sources: NameSources, { entry, reported }: Report): Objection | null {
  const earlierName = sources.findEarlierName(entry);
  if (earlierName === undefined) return null;
  const isRenamed = sources.isMember(earlierName)
    ? isRenamedServer(sources, entry, earlierName)
    : isRenamedAgent(sources, entry, earlierName);
  if (!isRenamed) return null;

  // If n4 reports "n6", and the inventory has a host n6 that does not use that name, then the likelier cause is that
  // the address of n4 leads to the machine n6.
  const other = sources.hosts.find((each) => each !== entry && isNamedLike(each, reported));
  if (other !== undefined && sources.uncheckedNameOf(other) !== reported) return { kind: 'taken', other };
  return { kind: 'renamed' };
}

/** An agent runs under its earlier name until k3s restarts, so a drain of the new name would miss its pods. */
function isRenamedAgent(sources: NameSources, entry: DesiredHost, earlierName: string): boolean {
  return sources.hasK3s(entry) && sources.isReady(earlierName);
}

/**
 * A server's etcd member keeps the earlier name. Under the new name, the server would seem to have no member, and an
 * apply would archive its datastore as stale.
 */
function isRenamedServer(sources: NameSources, entry: DesiredHost, earlierName: string): boolean {
  // A server that serves the API is protected by another check. `Members` sees that no member has its name, and sets
  // `untrustedReason`. Every host's membership then counts as unknown, so this server does not seem to lack a member.
  if (sources.servesApi(entry)) return false;
  if (sources.hasDatastore(entry)) return true;

  // The host has no datastore, so the answer depends on what links it to the earlier name:
  // - The etcd member's address or the inventory name: it was renamed.
  // - The Node's address, without those two: it may be a different machine that has been given that address.
  // - None of the three: only its node password can have led to the earlier name, so it was renamed.
  const evidence = sources.evidence.between(entry, earlierName);
  const isLinkedByPasswordOnly = !hasAnyAddress(evidence) && !evidence.matchesInventoryName;
  return evidence.hasMemberAddress || evidence.matchesInventoryName || isLinkedByPasswordOnly;
}

/**
 * While k3s is stopped on n5, its clone n4 starts as the node n5, and then gets a new hostname without a restart. The
 * Node n5 still runs on n4, so draining or deleting it for the host n5 would hit the clone.
 */
function checkBorrowedNode(sources: NameSources, { entry }: Report): Objection | null {
  // In the example, `entry` is n4. Its address points to `node`, which is n5, and `other` is the host n5.
  const node = sources.likeliestNodeOf(entry);
  if (node === undefined) return null;
  const isAtHostsAddress = hasAnyAddress(sources.evidence.between(entry, node));
  const runsOnThisHost = isAtHostsAddress && sources.isReady(node) && sources.runsK3s(entry) === true;
  if (!runsOnThisHost) return null;

  const [other] = sources.hostsUsing(node);
  const isOtherStopped = other !== undefined && sources.runsK3s(other) === false;
  return isOtherStopped ? { kind: 'borrowed', other } : null;
}

// --- The reported name is registered

/** n4 reports the name n3, while the host n3 is unreachable or reports another name, as after a swap of addresses. */
function checkOtherOwner(sources: NameSources, { entry, reported }: Report): Objection | null {
  const other = findLikelierOwner(sources, entry, reported);
  return other === undefined ? null : { kind: 'taken', other };
}

/**
 * `fleet-role recover HOST` rebuilds the cluster on one host, and writes a record there that names the host and its new
 * etcd member. That record shows which machine this is.
 *
 * For example, an operator tries out a snapshot by recovering it on the agent n5, and n5 later gets the address of the
 * server n3. Without this rule, the trial would pass for a real recovery of n3.
 */
function checkRecoveryRecord(sources: NameSources, { entry, reported }: Report): Objection | null {
  const { record } = recoveryFilesOf(sources.observationOf(entry));
  if (record === null || record.host === entry.host.name) return null;

  // The record identifies the machine only if no other host has a copy, and the machine reports that member's name.
  const hasCopy = (each: DesiredHost): boolean => recoveryFilesOf(sources.observationOf(each)).record?.id === record.id;
  const isOnlyCopy = sources.hosts.filter(hasCopy).length === 1;
  const reportsMember = sources.members.some(({ name, nodeName }) => name === record.member && nodeName === reported);
  if (!isOnlyCopy || !reportsMember) return null;

  const recoveredHost = sources.hosts.find(({ host }) => host.name === record.host);
  return recoveredHost === undefined ? null : { kind: 'taken', other: recoveredHost };
}

/**
 * A server has restarted after its hostname changed from "old" to "new". It has registered the Node "new", which seems
 * to confirm the name, but its etcd member still goes by "old".
 */
function checkMemberName(sources: NameSources, { entry, reported }: Report): Objection | null {
  if (!sources.hasDatastore(entry)) return null;
  // A Node records which etcd member is its own. In the example, the Node "new" leads to the member of "old".
  const member = sources.cluster.findMemberUnderOtherName(reported);
  const oldName = member?.nodeName;
  if (!oldName) return null;
  // If a host uses the old name, the member may be that host's, and so does not show a change of hostname.
  if (sources.isUsedByAnyHost(oldName)) return null;
  return { kind: 'renamed', expected: oldName };
}

/**
 * On a mesh VPN, nothing in the inventory may point to a host's Node. If the addresses of the server n3 and the agent
 * n4 are exchanged there, only their role files show it, and an apply would exchange the roles of the two machines.
 * An edit since the last apply, unfinished work or the collection's role controller would explain those files too.
 */
function checkExchange(sources: NameSources, { entry }: Report): Objection | null {
  const { record } = sources.cluster;
  if (!record || record.commit !== sources.state.intent.baseCommit || record.pending?.commits.length) return null;
  const hasOtherRole = (each: DesiredHost): boolean => {
    const { name, role, nodeName } = each.host;
    const isSettled = each.before?.role === role && !each.before.eligible && !record.pending?.deferred.includes(name);
    const differs = sources.observationOf(each)?.roleFile === (role === 'server' ? 'agent' : 'server');
    return isSettled && differs && nodeName === null && sources.likeliestNodeOf(each) === undefined;
  };
  if (!hasOtherRole(entry)) return null;
  const other = sources.hosts.find((each) => each.host.role !== entry.host.role && hasOtherRole(each));
  return other === undefined ? null : { kind: 'exchanged', other };
}

/** Nothing contradicts the name, but it may be that of a machine outside the inventory. It must be confirmed. */
function checkConfirmation(sources: NameSources, { entry, reported }: Report): Objection | null {
  if (isNameConfirmed(sources, entry, reported)) return null;
  return { kind: sources.findEarlierName(entry) === undefined ? 'unconfirmed' : 'renamed' };
}
