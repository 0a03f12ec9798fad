import type { DesiredHost } from '../desired.js';
import { compareEvidence, hasAnyAddress, isNamedLike } from './evidence.js';
import { mayActOnNode } from './may-act-on-node.js';
import type { NameSources } from './sources.js';

// One host reports a node name. This file asks whether that node more likely belongs to another host, which reports a
// different name or none. It compares the two hosts' evidence, which is, strongest first: having the address of the
// node's etcd member, having the address of its Node, and being called by the node's name in the inventory.
//
// For example, n3 is unreachable, and its clone n4 reports the name n3. The inventory name of n3 points to that node,
// and n4 lacks the address of its member. `unreachableHostKeepsItsNode` therefore gives the node to n3.

/** Two hosts, either of which may be the node called `node`. */
interface Dispute {
  readonly node: string;
  /** The host that reports the name. */
  readonly reporter: DesiredHost;
  /** A host that has some evidence of being the node, but neither declares nor reports its name. */
  readonly other: DesiredHost;
}

/** Returns the host to which the node belongs, or null to leave the decision to the next rule. */
type Rule = (sources: NameSources, dispute: Dispute) => DesiredHost | null;

/** The first rule that decides wins. If none does, the reporter keeps the name. */
const RULES: readonly Rule[] = [
  // The other host could not be asked for its name. The first rule is an exception to the second.
  decideForRemovedHost,
  unreachableHostKeepsItsNode,
  // The reporter has good evidence of its own.
  reporterWinsByInventoryName,
  reporterWinsWithEqualOrBetterEvidence,
  // From here on, the other host has the stronger evidence.
  otherWinsWithAddress,
  // From here on, that evidence is only its inventory name. That is weak, because some inventories are numbered
  // differently from the hostnames: n1 is the node n0, n2 is the node n1, and so on. It counts only where a mistake
  // would do harm.
  otherWinsIfNodeMayChange,
  otherWinsIfRolesSeemSwapped,
];

/** The host to which the node that `reporter` reports more likely belongs; undefined if there is none. */
export function findLikelierOwner(sources: NameSources, reporter: DesiredHost, node: string): DesiredHost | undefined {
  const hostsWithEvidence = sources.evidence.hostsFor(node);
  // Two hosts that both declare or report the name are compared in duplicates.ts instead.
  const others = hostsWithEvidence.filter((other) => other !== reporter && sources.uncheckedNameOf(other) !== node);
  return others.find((other) => chooseOwner(sources, { node, reporter, other }) === other);
}

function chooseOwner(sources: NameSources, dispute: Dispute): DesiredHost {
  for (const rule of RULES) {
    const owner = rule(sources, dispute);
    if (owner !== null) return owner;
  }
  return dispute.reporter;
}

/**
 * The edit removes n3, whose node name is unknown because it no longer answers, and a new host reports the name n3.
 * That may be the replacement of n3, which is allowed to take over the name. The removed host therefore keeps the node
 * only if the evidence favours that host and the Node is still Ready.
 */
function decideForRemovedHost(sources: NameSources, dispute: Dispute): DesiredHost | null {
  const { node, reporter, other } = dispute;
  const isRemovedHost = other.leaving && isNodeNameUnknown(sources, other);
  if (!isRemovedHost) return null;
  const evidenceFavoursOther = hasOtherStrongerEvidence(sources, dispute) && isBestMatchOfOther(sources, dispute);
  return evidenceFavoursOther && sources.isReady(node) ? other : reporter;
}

/**
 * A host that could not be asked is presumed to own the node for which it has the strongest evidence. While n5 is off,
 * its clone n4 can use the copied node password to write its own address to the Node n5, so that address proves
 * nothing. The reporter wins only with the address of the etcd member.
 */
function unreachableHostKeepsItsNode(sources: NameSources, dispute: Dispute): DesiredHost | null {
  const { node, reporter, other } = dispute;
  const isPresumedOwner = isNodeNameUnknown(sources, other) && isBestMatchOfOther(sources, dispute);
  if (!isPresumedOwner) return null;
  return sources.evidence.between(reporter, node).hasMemberAddress ? reporter : other;
}

/** The inventory calls the reporter by the name that it reports. */
function reporterWinsByInventoryName(_sources: NameSources, { node, reporter }: Dispute): DesiredHost | null {
  return isNamedLike(reporter, node) ? reporter : null;
}

/** A report stands if its evidence is at least as strong as the other host's. */
function reporterWinsWithEqualOrBetterEvidence(sources: NameSources, dispute: Dispute): DesiredHost | null {
  return hasOtherStrongerEvidence(sources, dispute) ? null : dispute.reporter;
}

/** The Node or its etcd member has the other host's address. The reporter's evidence is known to be weaker. */
function otherWinsWithAddress(sources: NameSources, { node, other }: Dispute): DesiredHost | null {
  return hasAnyAddress(sources.evidence.between(other, node)) ? other : null;
}

/**
 * The other host has only its inventory name as evidence, and the reporter has none. If this run may drain, restart or
 * remove the reporter, a wrong name would direct those steps at another node, so the weak evidence is enough.
 */
function otherWinsIfNodeMayChange(sources: NameSources, { node, reporter, other }: Dispute): DesiredHost | null {
  return mayActOnNode(sources, reporter, node) ? other : null;
}

/**
 * The addresses of the server n3 and the agent n4 were swapped, so each reports the other's name. If that were
 * believed, an edit that demotes n3 and promotes n4 would seem to be applied already.
 */
function otherWinsIfRolesSeemSwapped(sources: NameSources, { reporter, other }: Dispute): DesiredHost | null {
  const haveDifferentRoles = reporter.host.role !== other.host.role;
  return haveDifferentRoles && isInCycleOfNames(sources, reporter) ? other : null;
}

/** The inventory declares no node name for the host, and the host has reported none, as when it is unreachable. */
function isNodeNameUnknown(sources: NameSources, entry: DesiredHost): boolean {
  return !sources.declaresOrReportsName(entry);
}

/** The other host may have evidence for several nodes. This says whether its strongest is for the disputed one. */
function isBestMatchOfOther(sources: NameSources, { node, other }: Dispute): boolean {
  return sources.likeliestNodeOf(other) === node;
}

function hasOtherStrongerEvidence({ evidence }: NameSources, { node, reporter, other }: Dispute): boolean {
  return compareEvidence(evidence.between(other, node), evidence.between(reporter, node)) > 0;
}

/**
 * Goes from each host to the host whose inventory name it reports, and tests whether that leads back to the first.
 * Swapped addresses form such a cycle (n3 → n4 → n3). Different numbering never does (n2 → n1 → n0).
 */
function isInCycleOfNames(sources: NameSources, first: DesiredHost): boolean {
  const seen = new Set<DesiredHost>();
  let entry: DesiredHost | undefined = first;
  while (entry !== undefined && !seen.has(entry)) {
    seen.add(entry);
    const node: string = sources.uncheckedNameOf(entry) ?? '';
    entry = sources.hosts.find((each) => isNamedLike(each, node));
  }
  return entry === first;
}
