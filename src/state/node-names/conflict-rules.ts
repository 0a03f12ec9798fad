import type { DesiredHost } from '../desired.js';
import { recoveryFilesOf } from '../observed/host.js';
import type { NameConflict } from '../observed/observation.js';
import { hasAnyAddress, isNamedLike } from './evidence.js';
import { findLikelierOwner, findStrongestContender, isNameConfirmed } from './ownership.js';
import type { NameSources } from './sources.js';

// The rules that decide whether the node name that a host reports may be believed. Each rule looks for one way in which
// the name can be wrong. The first rule that objects gives the host a name conflict, and if none does, the name is
// believed. host-to-node-mapping.ts has the overview.
//
// For example, the agent n4 is cloned from n3, and both report the name n3. The Node n3 exists, so the rules for a
// registered name apply. `checkDuplicate` finds that n3 has the better evidence, so n4 gets the conflict `duplicate`.
// No rule objects to n3, which keeps its name.

/** One host, and the node name that it reports. */
interface Report {
  readonly entry: DesiredHost;
  readonly reported: string;
}

/** A rule's reason not to believe the name. `NameConflict` explains the fields. */
interface Objection {
  readonly kind: NameConflict['kind'];
  readonly other?: DesiredHost | undefined;
  /** Set by a rule that knows the right name. Otherwise, the name is looked up. */
  readonly expected?: string;
}

type Rule = (sources: NameSources, report: Report) => Objection | null;

/**
 * The order decides which conflict the operator is told about. A rule that can name the other host, or the right name,
 * comes before one that cannot.
 */
function selectRules({ cluster, evidence }: NameSources, { entry, reported }: Report): readonly Rule[] {
  if (entry.host.nodeName !== null) return [checkAgainstDeclaredName];
  if (cluster.nodes === null) return [checkDuplicate, checkMixUpInOutage];
  if (!evidence.registered.has(reported)) return [checkDuplicate, checkChangedHostname, checkBorrowedNode];
  return [checkDuplicate, checkOtherOwner, checkRecoveryRecord, checkMemberName, checkConfirmation];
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
      expected: objection.expected ?? declared ?? sources.findAbandonedNode(entry) ?? null,
    };
  }
  return null;
}

// --- The inventory declares a node name, and the host reports another

/** The declared name is used in any case. The difference is a conflict only if the reported name is in use. */
function checkAgainstDeclaredName(sources: NameSources, { entry, reported }: Report): Objection | null {
  const other = sources.hostsUsing(reported).find((each) => each !== entry);
  const isInUse = sources.evidence.registered.has(reported) || other !== undefined;
  return isInUse ? { kind: 'declared', other } : null;
}

// --- Any name that is not declared

/** If several hosts use one name, a host keeps it only if its evidence is better than that of all the others. */
function checkDuplicate(sources: NameSources, { entry, reported }: Report): Objection | null {
  const contender = findStrongestContender(sources, entry, reported);
  if (contender === undefined || contender.outcome === 'loses') return null;
  return { kind: contender.outcome === 'wins' ? 'duplicate' : 'undecided', other: contender.entry };
}

// --- The Nodes could not be listed

/**
 * In an outage, only the inventory can contradict a host. It does if another host is called by the reported name and
 * reports a different one, only one of the two has a datastore, and that does not fit their declared roles.
 */
function checkMixUpInOutage(sources: NameSources, { entry, reported }: Report): Objection | null {
  if (isNamedLike(entry, reported)) return null;
  const { hosts } = sources.state.desired;
  const other = hosts.find((each) => isNamedLike(each, reported) && sources.uncheckedNameOf(each) !== null);
  if (other === undefined || sources.hasDatastore(entry) === sources.hasDatastore(other)) return null;
  const fitsRole = (each: DesiredHost): boolean => sources.hasDatastore(each) === (each.host.role === 'server');
  return fitsRole(entry) && fitsRole(other) ? null : { kind: 'taken', other };
}

// --- No Node or member has the reported name

/** The host seems to be new, but the cluster has it under an earlier name. */
function checkChangedHostname(sources: NameSources, { entry, reported }: Report): Objection | null {
  if (!isKnownByEarlierName(sources, entry)) return null;
  // The name of a host that has not joined yet suggests a wrong address rather than a new hostname.
  const other = sources.state.desired.hosts.find((each) => each !== entry && isNamedLike(each, reported));
  if (other !== undefined && !sources.hostsUsing(reported).includes(other)) return { kind: 'taken', other };
  return { kind: 'renamed' };
}

function isKnownByEarlierName(sources: NameSources, entry: DesiredHost): boolean {
  const earlier = sources.findAbandonedNode(entry);
  if (earlier === undefined) return false;
  // A node runs under its old name until it restarts, so a drain of the new name would miss its pods.
  if (!sources.isMember(earlier)) return sources.hasK3s(entry) && sources.isReady(earlier);

  // A server keeps its member name when its hostname changes. It would then look like a host without a member, whose
  // datastore an apply sets aside. If it serves the API, `Members` distrusts the whole member list instead.
  if (sources.servesApi(entry)) return false;
  // The address of a Node may have passed to another machine, so it is not enough on its own.
  const { hasMemberAddress, hasNodeAddress, hasName } = sources.evidence.between(entry, earlier);
  const hasOnlyNodeAddress = hasNodeAddress && !hasMemberAddress && !hasName;
  return sources.hasDatastore(entry) || !hasOnlyNodeAddress;
}

/**
 * A clone registers under the name of a host whose k3s is stopped, and is then renamed without a restart. The Node
 * seems to be the stopped host's, but it works at the clone's address, so draining or deleting it would hit the clone.
 */
function checkBorrowedNode(sources: NameSources, { entry }: Report): Objection | null {
  const node = sources.likeliestNodeOf(entry);
  if (node === undefined || !sources.runsK3s(entry) || !sources.isReady(node)) return null;
  if (!hasAnyAddress(sources.evidence.between(entry, node))) return null;
  const [other] = sources.hostsUsing(node);
  const isStopped = other !== undefined && sources.runsK3s(other) === false;
  return isStopped ? { kind: 'borrowed', other } : null;
}

// --- A Node or member has the reported name

/** The evidence gives the node to a host that does not report the name, as when two addresses were swapped. */
function checkOtherOwner(sources: NameSources, { entry, reported }: Report): Objection | null {
  const other = findLikelierOwner(sources, entry, reported);
  return other === undefined ? null : { kind: 'taken', other };
}

/**
 * A recovery record has the inventory name of the survivor, and its member. If only this machine has the record, it is
 * that survivor, even if it answers at another host's address. Without this rule, a restore drill on an agent could
 * pass for a declared server's recovery.
 */
function checkRecoveryRecord(sources: NameSources, { entry, reported }: Report): Objection | null {
  const { record } = recoveryFilesOf(sources.observationOf(entry));
  if (record === null || record.host === entry.host.name) return null;
  const { hosts } = sources.state.desired;
  const withRecord = hosts.filter((each) => recoveryFilesOf(sources.observationOf(each)).record?.id === record.id);
  const hasMember = sources.cluster.all.some(({ name, nodeName }) => name === record.member && nodeName === reported);
  if (!hasMember || withRecord.length !== 1) return null;
  const survivor = hosts.find(({ host }) => host.name === record.host);
  return survivor === undefined ? null : { kind: 'taken', other: survivor };
}

/** A server that has started under a new name has a Node to confirm it, but its member has kept the old name. */
function checkMemberName(sources: NameSources, { entry, reported }: Report): Objection | null {
  if (!sources.hasDatastore(entry)) return null;
  const earlier = sources.cluster.findMemberUnderOtherName(reported)?.nodeName;
  return earlier && !sources.isUsedByAnyHost(earlier) ? { kind: 'renamed', expected: earlier } : null;
}

/**
 * Nothing contradicts the name, but it may be that of a machine outside the inventory, so a second source must agree.
 */
function checkConfirmation(sources: NameSources, { entry, reported }: Report): Objection | null {
  if (isNameConfirmed(sources, entry, reported)) return null;
  return { kind: sources.findAbandonedNode(entry) === undefined ? 'unconfirmed' : 'renamed' };
}
