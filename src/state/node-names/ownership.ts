import type { DesiredHost } from '../desired.js';
import { valueOr } from '../observed/known.js';
import { pendingActivation } from '../restart/rollout.js';
import { isNodeOperation } from '../run-kind.js';
import { compareEvidence, hasAnyAddress, isNamedLike } from './evidence.js';
import type { NameSources } from './sources.js';

// Weighs the evidence that a node belongs to the host that reports its name. The rules for name conflicts ask three
// questions, each of which has a section below. In all of them, `entry` is the host that reports the name `node`.
//
// For example, n3 is unreachable, and its clone n4 reports the name n3. No other host reports that name, so the first
// question finds no contender. The second finds that n3 is the likelier owner, because the inventory calls it n3.

// --- Does another host that uses the same name have better evidence?

type TieBreaker = (sources: NameSources, entry: DesiredHost, node: string) => boolean;

/** Strongest first. The first test that only one of two hosts passes makes that host the owner of the name. */
const TIE_BREAKERS: Readonly<Record<string, TieBreaker>> = {
  declaresTheName: (_sources, entry, node) => entry.host.nodeName === node,
  isInBaseOrHead: (_sources, entry) => entry.listedAt === undefined,
  hasMemberAddress: (sources, entry, node) => sources.evidence.between(entry, node).hasMemberAddress,
  servesApi: (sources, entry) => sources.servesApi(entry),
  hasNoOtherNode: (sources, entry) => sources.findAbandonedNode(entry) === undefined,
  isNamedLikeNode: (_sources, entry, node) => isNamedLike(entry, node),
  hasAnyAddress: (sources, entry, node) => hasAnyAddress(sources.evidence.between(entry, node)),
  hasPassword: (sources, entry, node) => sources.hasPassword(entry, node),
};

/** Another host that uses the name, and how it fares against the host in question. */
interface Contender {
  readonly entry: DesiredHost;
  readonly outcome: 'wins' | 'ties' | 'loses';
}

export function findStrongestContender(sources: NameSources, entry: DesiredHost, node: string): Contender | undefined {
  const strongestFirst = (one: DesiredHost, other: DesiredHost): number => {
    for (const passes of Object.values(TIE_BREAKERS)) {
      const doesOnePass = passes(sources, one, node);
      if (doesOnePass !== passes(sources, other, node)) return doesOnePass ? -1 : 1;
    }
    return 0;
  };
  const [strongest] = listContenders(sources, entry, node).toSorted(strongestFirst);
  if (strongest === undefined) return undefined;
  const order = strongestFirst(strongest, entry);
  if (order === 0) return { entry: strongest, outcome: 'ties' };
  return { entry: strongest, outcome: order < 0 ? 'wins' : 'loses' };
}

function listContenders(sources: NameSources, entry: DesiredHost, node: string): readonly DesiredHost[] {
  const others = sources.hostsUsing(node).filter((other) => other !== entry);
  if (sources.evidence.registered.has(node)) return others;
  // New machines often share a default hostname until the playbook has run, so a host without k3s competes with none.
  if (!sources.hasK3s(entry)) return [];
  // A host that the inventory calls by the name is going to need it, and a server cannot give its name up once it has
  // joined. Such a host therefore counts even without k3s.
  return others.filter((other) => sources.hasK3s(other) || isNamedLike(other, node));
}

// --- Is the node more likely that of a host that does not use its name?

export function findLikelierOwner(sources: NameSources, entry: DesiredHost, node: string): DesiredHost | undefined {
  return sources.evidence
    .hostsFor(node)
    .filter((other) => other !== entry && sources.uncheckedNameOf(other) !== node)
    .find((other) => isLikelierOwner(sources, other, entry, node));
}

function isLikelierOwner(sources: NameSources, other: DesiredHost, entry: DesiredHost, node: string): boolean {
  const ownEvidence = sources.evidence.between(entry, node);
  const otherEvidence = sources.evidence.between(other, node);
  const isOtherStronger = compareEvidence(otherEvidence, ownEvidence) > 0;

  // A replacement may take over the name of a machine that is gone, so a removed host counts only while its Node works.
  if (other.leaving && sources.uncheckedNameOf(other) === null) {
    return isOtherStronger && sources.likeliestNodeOf(other) === node && sources.isReady(node);
  }
  // A clone has the node password too, so it can write its own address to the Node of a host that is off. Only the
  // address of the member then speaks for the host that reports the name.
  if (sources.isPresumedOwner(other, node)) return !ownEvidence.hasMemberAddress;

  if (!isOtherStronger || isNamedLike(entry, node)) return false;
  if (hasAnyAddress(otherEvidence)) return true;
  // Only its inventory name speaks for the other host. Some inventories number their hosts differently from the
  // hostnames, so that counts only where a mistake would do harm.
  if (mayActOnNode(sources, entry, node)) return true;
  // If a server and an agent seem to have changed places, an edit that swaps their roles would count as applied.
  return entry.host.role !== other.host.role && isInCycleOfNames(sources, entry);
}

/**
 * Whether going from each host to the one whose inventory name it reports leads back to the first. That happens if
 * addresses were swapped, but never if the inventory numbers its hosts with an offset.
 */
function isInCycleOfNames(sources: NameSources, first: DesiredHost): boolean {
  const seen = new Set<DesiredHost>();
  let entry: DesiredHost | undefined = first;
  while (entry !== undefined && !seen.has(entry)) {
    seen.add(entry);
    const node: string = sources.uncheckedNameOf(entry) ?? '';
    entry = sources.state.desired.hosts.find((each) => isNamedLike(each, node));
  }
  return entry === first;
}

// --- Does a second source agree with the host?

export function isNameConfirmed(sources: NameSources, entry: DesiredHost, node: string): boolean {
  const evidence = sources.evidence.between(entry, node);
  if (isNamedLike(entry, node) || evidence.hasMemberAddress) return true;
  if (sources.isMember(node)) {
    if (sources.servesApi(entry)) return !seemsToBeOtherMember(sources, entry, node);
    // An agent may have copied all of the remaining evidence from a server.
    if (!sources.mayBeServer(entry)) return false;
  }
  if (evidence.hasNodeAddress) return true;
  if (sources.findAbandonedNode(entry) !== undefined) return false;
  // If no step can use the name, a wrong one does no harm, and the slow test of the password is saved.
  if (!mayActOnNode(sources, entry, node)) return true;
  return sources.hasPassword(entry, node) || isOwnerByElimination(sources, node);
}

/** Serving the API shows that the host is a member, but its address or its node password may be another member's. */
function seemsToBeOtherMember(sources: NameSources, entry: DesiredHost, node: string): boolean {
  const abandoned = sources.findAbandonedNode(entry);
  if (abandoned === undefined) return false;
  if (sources.evidence.between(entry, abandoned).hasMemberAddress) return true;
  const canTestPassword = sources.cluster.nodes?.get(node)?.acceptsPassword !== undefined;
  const isPasswordRejected = canTestPassword && !sources.hasPassword(entry, node);
  return isPasswordRejected && sources.isMember(abandoned) && sources.hasPassword(entry, abandoned);
}

/**
 * A reinstalled machine on a mesh VPN has no known address and a new password. Its name is still certain if every other
 * host is accounted for, and no machine outside the inventory can be using the name.
 */
function isOwnerByElimination(sources: NameSources, node: string): boolean {
  const presumedNodes = sources.hostsUsing(null).map((entry) => sources.likeliestNodeOf(entry));
  if (presumedNodes.includes(undefined)) return false;
  if (!sources.isReady(node)) return true;
  const hasHost = (name: string): boolean => sources.isUsedByAnyHost(name) || presumedNodes.includes(name);
  return [...sources.evidence.registered].every(hasHost);
}

/**
 * Whether a step may use the name. None does if the node works in its declared role and the run does not restart it.
 */
function mayActOnNode(sources: NameSources, entry: DesiredHost, node: string): boolean {
  const { host, leaving } = entry;
  const { state } = sources;
  const current = sources.observationOf(entry);
  const services = current && valueOr(current.services, null);
  const works = services?.[host.role].state === 'running' && sources.isReady(node);
  const hasDeclaredRole = sources.isMember(node) === (host.role === 'server');
  const isRolledOut = state.intent.rollout || pendingActivation(state, host.role, current) !== null;
  const isSelected = isNodeOperation(state.intent) && (state.intent.host ?? host.name) === host.name;
  return leaving || isRolledOut || isSelected || !works || !hasDeclaredRole;
}
