import type { DesiredHost } from '../desired.js';
import { isNamedLike } from './evidence.js';
import { mayActOnNode } from './may-act-on-node.js';
import type { NameSources } from './sources.js';

// A host reports the name of an existing Node or etcd member, and no other host has a better right to it. The name may
// still be that of a machine outside the inventory, so this file looks for a second source that agrees with the host.
//
// For example, the edit promotes the agent n4, which reports the name "delta". The nodes talk over a mesh VPN, so the
// Node "delta" has an address that the inventory does not list. n4 has the k3s node password that the cluster stores
// for "delta", so `acceptByPassword` confirms the name.

/** True confirms that `entry` is the node called `node`, false rejects that, and null leaves it to the next rule. */
type Rule = (sources: NameSources, entry: DesiredHost, node: string) => boolean | null;

/** The first rule that decides wins. If none does, the name is not confirmed. */
const RULES: readonly Rule[] = [
  // These two rest on what a clone cannot copy.
  acceptByInventoryNameOrMemberAddress,
  decideForWorkingServer,
  // An agent that was cloned from a server could pass the rules below, and would then be given its etcd member.
  rejectAgentWithNameOfMember,
  acceptByNodeAddress,
  // The remaining reasons to accept are weaker than a sign that the host is another node.
  rejectHostWithEarlierName,
  // Testing a password is slow, so it is skipped where the name does not matter.
  acceptIfNoStepUsesName,
  acceptByPassword,
  acceptByElimination,
];

export function isNameConfirmed(sources: NameSources, entry: DesiredHost, node: string): boolean {
  for (const rule of RULES) {
    const isConfirmed = rule(sources, entry, node);
    if (isConfirmed !== null) return isConfirmed;
  }
  return false;
}

/** The inventory calls the host by the node's name, or lists it at the address of the node's etcd member. */
function acceptByInventoryNameOrMemberAddress(sources: NameSources, entry: DesiredHost, node: string): true | null {
  return isNamedLike(entry, node) || sources.evidence.between(entry, node).hasMemberAddress ? true : null;
}

/** A host that serves the API is an etcd member. Its report of which one stands, unless it seems to be another. */
function decideForWorkingServer(sources: NameSources, entry: DesiredHost, node: string): boolean | null {
  const isWorkingServer = sources.isMember(node) && sources.servesApi(entry);
  if (!isWorkingServer) return null;
  return !seemsToBeOtherMember(sources, entry, node);
}

/** The host has the address or the node password of a member whose name no host uses. */
function seemsToBeOtherMember(sources: NameSources, entry: DesiredHost, node: string): boolean {
  const earlierName = sources.findEarlierName(entry);
  if (earlierName === undefined) return false;
  if (sources.evidence.between(entry, earlierName).hasMemberAddress) return true;
  const isPasswordRejected = sources.canTestPassword(node) && !sources.hasPassword(entry, node);
  return isPasswordRejected && sources.isMember(earlierName) && sources.hasPassword(entry, earlierName);
}

/** The node is a server, but the host is an agent both before and after the edit, and has no datastore. */
function rejectAgentWithNameOfMember(sources: NameSources, entry: DesiredHost, node: string): false | null {
  return sources.isMember(node) && !sources.mayBeServer(entry) ? false : null;
}

/** The inventory lists the host at an address of the Node. */
function acceptByNodeAddress(sources: NameSources, entry: DesiredHost, node: string): true | null {
  return sources.evidence.between(entry, node).hasNodeAddress ? true : null;
}

/** The host's inventory name, address or password points to a different node, whose name no host uses. */
function rejectHostWithEarlierName(sources: NameSources, entry: DesiredHost): false | null {
  return sources.findEarlierName(entry) === undefined ? null : false;
}

/** The run leaves this host alone, so a wrong name would do no harm. */
function acceptIfNoStepUsesName(sources: NameSources, entry: DesiredHost, node: string): true | null {
  return mayActOnNode(sources, entry, node) ? null : true;
}

/** The host has the node password that the cluster stores for this node. */
function acceptByPassword(sources: NameSources, entry: DesiredHost, node: string): true | null {
  return sources.hasPassword(entry, node) ? true : null;
}

/**
 * A reinstalled machine on a mesh VPN has a new password, and an address that matches no Node. Its name is still
 * certain if no other machine can be this node.
 */
function acceptByElimination(sources: NameSources, _entry: DesiredHost, node: string): true | null {
  // A host that could not be asked may be this node, unless its name or address points to a node.
  const presumedNodes = sources.hostsWithoutName().map((each) => sources.likeliestNodeOf(each));
  if (presumedNodes.includes(undefined)) return null;

  // That leaves machines outside the inventory. If one were running as this node, the Node would be Ready.
  if (!sources.isReady(node)) return true;
  // If every node belongs to a host, the inventory lists the whole cluster.
  const belongsToHost = (name: string): boolean => sources.isUsedByAnyHost(name) || presumedNodes.includes(name);
  return [...sources.evidence.registered].every(belongsToHost) ? true : null;
}
