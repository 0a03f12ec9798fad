import { powerOff } from '#core/diagnosis/advice/manual-actions.js';
import { findingToNotice } from '#core/diagnosis/finding.js';
import { explainRenamedHost } from '#core/diagnosis/node-names/conflicts.js';
import { adviseUnlistedApi, adviseUnlistedMajority } from '#core/diagnosis/outage/former-servers.js';
import { inlineCommands } from '#core/operations/advice.js';
import type { Refusal } from '#core/operations/refusal.js';
import { MANUAL, quoteCommands, type RemedyAction } from '#core/operations/remedy.js';
import { estimateMembership, hasSignOfServer, isForeign, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { namesOf } from '#core/text/lists.js';
import { checkAccess } from './access.js';
import { inspectionOf, listUnlistedMembers, mayBeOldServer, nodeNameIn } from './evidence.js';
import {
  addFallback,
  appendText,
  forcedRecovery,
  offerPowerOff,
  type ResetCheck,
  refuseReset,
} from './reset-refusals.js';

// Servers of the old cluster that run after a reset can form a second cluster. Every one of them must therefore be
// identified and fenced, or else the operator must confirm with `force-unreachable` that it is powered off.

/**
 * A server whose hostname has changed would be taken for a lost one, and the recovered cluster would not know its Node.
 */
export const checkMemberNames: ResetCheck = (facts, _survivor, request) =>
  facts.hosts.flatMap((host) => {
    const member = inspectionOf(request, host)?.member;
    const { nodeName } = host.host;
    if (!member || nodeName === null || nodeNameIn(member) === nodeName || isForeign(facts, host)) return [];
    const found = explainRenamedHost(facts, host, nodeName, nodeNameIn(member));
    return findingToNotice('unknown-node', { ...found, hosts: [host.name] });
  });

/** The operator may have given `force-unreachable` for another host, so it does not lift this refusal. */
export const checkNoUnlistedMajority: ResetCheck = (_facts, { name }, { evidence }) => {
  const advice = adviseUnlistedMajority(evidence.unlistedMajority);
  return advice === null ? [] : [{ code: 'unreachable', hosts: [name], ...inlineCommands(advice) }];
};

/** `force-unreachable` says that the other servers are off. The cluster answers, so it does not lift this either. */
export const checkNoUnlistedApi: ResetCheck = (facts, { name }, { evidence }) => {
  const advice = adviseUnlistedApi(facts, evidence);
  return advice === null ? [] : [{ code: 'has-quorum', hosts: [name], ...inlineCommands(advice) }];
};

/** Checks every inventory host that may be a server. */
export const checkFencing: ResetCheck = (facts, survivor, request) => {
  const servers = facts.hosts.filter((host) => mayBeOldServer(request, host));
  // `force-unreachable` covers these hosts only. A known server that can be reached must be fenced, so the option does
  // not cover it even if it cannot be inspected.
  const forcible = servers.filter((host) => host.current === null || (!isObserved(host) && !hasSignOfServer(host)));
  const toPowerOff = [...namesOf(forcible), ...listUnlistedMembers(facts, survivor, request)];
  const forced = [...toPowerOff.map((name) => powerOff({ name })), forcedRecovery(survivor, request)];
  return servers.flatMap((host) =>
    forcible.includes(host)
      ? requireForce(facts, host, forced)
      : checkCanBeFenced(facts, host, [powerOff(host), ...forced]),
  );
};

/** `forced` is how the operator can continue without the host. */
function requireForce(facts: Facts, host: HostFacts, forced: readonly RemedyAction[]): readonly Refusal[] {
  if (facts.state.intent.forceUnreachable) return [];
  const refusals = checkAccess(facts, host);
  if (host.answersSsh) return offerPowerOff(host, refusals, forced);
  const risk = hasSignOfServer(host)
    ? 'may still be running behind a network partition. Make sure that it is powered off'
    : 'may be a server whose demotion was never applied. Make sure that it is powered off or runs only an agent';
  const fix = `${host.name} cannot be fenced, and ${risk}, then run ${quoteCommands(...forced)}.`;
  return addFallback(appendText(refusals, ` ${fix}`), ...forced);
}

function checkCanBeFenced(facts: Facts, host: HostFacts, forced: readonly RemedyAction[]): readonly Refusal[] {
  if (!host.isProvisioned) return [];
  const refusals = checkAccess(facts, host);
  // With a name conflict, the machine that answers may be another one, which has to keep running.
  return facts.nodeMapping.conflicts.has(host.name) ? refusals : offerPowerOff(host, refusals, forced);
}

/** Deleting a lost server from the inventory does not remove its member, and fleet-role cannot fence such a server. */
export const checkUnlistedMembers: ResetCheck = (facts, survivor, request) => {
  if (facts.state.intent.forceUnreachable) return [];
  const refuse = (cause: string, ...actions: readonly RemedyAction[]): readonly Refusal[] => {
    const text = `${cause} Such servers cannot be fenced, and may still be running behind a network partition. Put them back in the inventory, or make sure that they are powered off and run:`;
    return refuseReset('unreachable', [survivor], text, ...actions, forcedRecovery(survivor, request));
  };
  // The only member of a cluster cannot lose quorum. If the inventory has one server and its member list could not be
  // read, there are probably others.
  const isMemberListKnown = Boolean(inspectionOf(request, survivor)?.members?.length);
  if (!isMemberListKnown && request.snapshot === null && estimateMembership(facts).possible.length === 1) {
    const cause = `${survivor.name} is the only server in the inventory, but may not be the only etcd member.`;
    return refuse(cause, ...MANUAL.actions);
  }
  // A snapshot lists only the members of its time. A Compose host without a datastore has no running container to ask.
  const joinUrl = survivor.current?.joinUrl;
  const isUntested = request.snapshot !== null && request.evidence.routeToApi?.kind === 'unknown';
  if (isUntested && facts.joinUrls.namesNoHost(survivor) && joinUrl !== survivor.host.joinUrlFile) {
    const cause = `${survivor.name} joins ${joinUrl}, which is no host of the inventory, so this clone may lack some servers. Pull first.`;
    return refuse(cause, ...MANUAL.actions);
  }
  const names = listUnlistedMembers(facts, survivor, request);
  if (names.length === 0) return [];
  const cause = `The datastore on ${survivor.name} lists ${names.join(', ')} in etcd, but the inventory does not.`;
  return refuse(cause, ...names.map((name) => powerOff({ name })));
};
