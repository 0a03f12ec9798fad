import { memoize } from '#core/cache/memoize.js';
import { finding, findingToNotice } from '#core/diagnosis/finding.js';
import { checkEndState, checkHostEndStates, findUnmetEndState, refuseUnmet } from '#core/diagnosis/views/end-state.js';
import { OLDEST_SUPPORTED, versionsDiffer } from '#core/fleet/k3s-version.js';
import { adviseUpgradeByHand } from '#core/fleet/tools/advice.js';
import { UPGRADE } from '#core/fleet/variables.js';
import { commandFor, formatIgnoreOption } from '#core/messages/option-names.js';
import { type Refusal, type RefusalCode, withNewMessage } from '#core/operations/refusal.js';
import { APPLY, MANUAL } from '#core/operations/remedy.js';
import type { NodeBeforeRestart } from '#core/operations/restart-record.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { findAbsence } from '#core/state/lost-hosts/absence.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { ignoresCheck } from '#core/state/restart/overridable-checks.js';
import { isHeldBack, runsVersion, upgradesOnApply } from '#core/state/upgrade/progress.js';
import { namesOf } from '#core/text/lists.js';
import { quoteWords } from '#core/text/quoting.js';
import { requireNoServerOut } from '../rules/drain.js';
import { checkVoterRestart } from '../rules/etcd-membership.js';
import { disruptionBlocker, hostBlocker } from '../rules/host-blockers.js';

// The checks around a node restart. `checkBeforeRestart` asks whether the cluster can spare the node, and
// `checkAfterRestart` whether the node has come back as it was. Each check returns its refusals, or none if it passes.
//
// For example, n2 is not drained while n1 is still cordoned, and n1 is not uncordoned if it has a new address.

export function refuse(code: RefusalCode, { name }: HostFacts, message: string, remedy = MANUAL): readonly Refusal[] {
  return [{ code, message, hosts: [name], remedy }];
}

/** A rollout checks every pending host in each round, so the hosts that can block a restart are found only once. */
const listHostsOutOfService = memoize((facts: Facts) =>
  facts.hosts.filter((host) => {
    if (host.isCordonedByUs) return true;
    return findUnmetEndState(facts, host) !== null && findAbsence(facts, host)?.reason !== 'taken-out';
  }),
);

/** The result is the same for the restart of every host that is in service, and its advice is slow to compute. */
const checkHostsOutOfService = memoize((facts: Facts) => checkHealth(facts, listHostsOutOfService(facts)));

/** Checked before the drain and again after it. */
export function checkBeforeRestart(facts: Facts, host: HostFacts): readonly Refusal[] {
  const outOfService = listHostsOutOfService(facts);
  const others = outOfService.filter((other) => other !== host);
  const unhealthy = outOfService.includes(host) ? checkHealth(facts, others) : checkHostsOutOfService(facts);
  // Two cordoned nodes may leave no room for the pods. A node that is already out of service waits for no other.
  const cordons = host.isInService && !host.isCordonedByUs ? checkNoCordonLeft(facts, others) : [];
  const refusals = [...checkRestartable(facts, host), ...unhealthy, ...cordons];
  return refusals.length > 0 ? refusals : checkQuorumKept(facts, host);
}

export function checkQuorumKept(facts: Facts, host: HostFacts): readonly Refusal[] {
  const refusal = host.isHealthyVoter ? checkVoterRestart(facts, host) : null;
  return refusal === null ? [] : [refusal];
}

/**
 * As in an apply, a Node that is not Ready does not stop the run. But if a node fails after this maintenance has
 * restarted it, the same would probably happen to the next one, so the run stops.
 */
export function checkHealth(facts: Facts, hosts = facts.hosts): readonly Refusal[] {
  const refused = checkEndState(facts, hosts);
  if (refused.length > 0) return refused;
  const finished = currentMaintenance(facts)?.finished ?? [];
  return hosts.flatMap((host) => {
    const unmet = finished.includes(host.name) && host.current !== null ? findUnmetEndState(facts, host) : null;
    return unmet === null ? [] : refuseUnmet(facts, host, unmet);
  });
}

/** The checks of the host itself, which can be made before any node is restarted. */
export function checkRestartable(facts: Facts, host: HostFacts): readonly Refusal[] {
  const { name } = host;
  const blocker = hostBlocker(facts, host) ?? disruptionBlocker(facts, host);
  if (blocker?.code === 'old-k3s') {
    const runs = facts.state.observed.isLive ? 'runs' : 'was declared with';
    const setting = upgradesOnApply(facts)
      ? ` Set ${UPGRADE}: false until a supported release runs and is declared.`
      : '';
    const message = `${name} ${runs} k3s ${host.node?.version}, but fleet-role requires ${OLDEST_SUPPORTED} or later. ${adviseUpgradeByHand(host.host)}${setting}`;
    return [withNewMessage(blocker, message)];
  }
  if (blocker !== null) return [blocker];
  const refused = checkRole(facts, host);
  return refused.length > 0 ? refused : checkOtherServersUncordoned(facts, host);
}

/** A restart changes no role, so k3s, the role file and the datastore must all agree with the declared one. */
export function checkRole(facts: Facts, host: HostFacts): readonly Refusal[] {
  if (!host.isProvisioned) return checkHostEndStates(facts, [host]);
  // A server cannot finish a rejoin on a release that does not start, so it gets another one without being a member.
  const failsToJoin = host.entry.isOutOfTurn && host.keepsExiting && host.isUp('server') && host.current?.clusterId;
  const roleByDatastore = host.isMember || host.isOnSqlite || failsToJoin ? 'server' : 'agent';
  const observedRoles = [host.runningRole, host.hasRoleFile ? host.current?.roleFile : null, roleByDatastore];
  const hasOtherRole = observedRoles.some((role) => role != null && role !== host.desiredRole);
  return hasOtherRole ? [refuseUntilApplied([host.name])] : [];
}

/**
 * A server does not restart while another may be about to. kured and system-upgrade-controller ignore fleet-role's
 * lock, but they cordon a node before they restart it.
 */
export function checkOtherServersUncordoned(facts: Facts, host: HostFacts): readonly Refusal[] {
  if (host.desiredRole !== 'server') return [];
  const takenOut = requireNoServerOut(facts, host);
  if (takenOut !== null) return [takenOut];
  if (ignoresCheck(facts.state.intent, 'cordoned-server')) return [];
  const other = facts.hosts.find(
    (each) => each !== host && each.isMember && each.node?.unschedulable && !each.isCordonedByUs,
  );
  if (other === undefined) return [];
  const message = `The server ${other.name} is cordoned, so another tool may be about to restart it. Let that finish, or lift a leftover cordon with ${quoteWords('kubectl', 'uncordon', other.host.nodeName ?? other.name)}. Then run this again. If you keep it cordoned on purpose, add ${formatIgnoreOption('cordoned-server')}: the cordon stays.`;
  return refuse('cordoned-server', host, message);
}

/**
 * Refuses if a working node still has fleet-role's cordon. That happens if an apply ran while a restart or an upgrade
 * was interrupted, and was killed during its drain.
 */
export function checkNoCordonLeft(facts: Facts, hosts = facts.hosts): readonly Refusal[] {
  const cordoned = hosts.filter((host) => host.isCordonedByUs && host.isInService && !isHeldBack(facts, host));
  return cordoned.length === 0 ? [] : [refuseUntilApplied(namesOf(cordoned))];
}

export function refuseUntilApplied(hosts: readonly string[]): Refusal {
  const cause = `An apply has work to do on ${listObjects(hosts)}.`;
  return findingToNotice('pending-change', { ...finding(cause, 'Before you repeat this command, run:', APPLY), hosts });
}

/**
 * Why a host that has restarted may not be uncordoned. `target` is the version that an upgrade has installed. A host
 * that serves another cluster counts as unhealthy.
 */
export function checkAfterRestart(
  facts: Facts,
  host: HostFacts,
  before: NodeBeforeRestart,
  target: string | undefined,
): readonly Refusal[] {
  const unhealthy = checkHostEndStates(facts, [host]);
  // SSH and Docker can be slower to return from a reboot than k3s is.
  if (unhealthy.length > 0) return unhealthy.map((each) => ({ ...each, retryable: true }));
  if (target !== undefined && !runsVersion(host, target)) return refuseVersion(host, target);
  return checkSameNode(facts, host, before, (target ?? before.target) !== undefined);
}

export function refuseVersion(host: HostFacts, target: string): readonly Refusal[] {
  const message = `${host.name} runs k3s ${host.node?.version ?? 'of an unknown version'} instead of ${target}. Make sure that the command or the image provides that release, then run this again.`;
  return refuse('not-verified', host, message);
}

/** If a restart has changed the node's version or address unasked, it would do the same to every other node. */
function checkSameNode(
  { state: { intent } }: Facts,
  host: HostFacts,
  before: NodeBeforeRestart,
  isUpgrade: boolean,
): readonly Refusal[] {
  const { name, node, nodeVersion } = host;
  const keepsVersion = !isUpgrade && !ignoresCheck(intent, 'version-skew');
  if (keepsVersion && versionsDiffer(before.version ?? '', nodeVersion)) {
    const message = `k3s on ${name} has changed from ${before.version} to ${nodeVersion}. To change versions, use ${commandFor('upgrade')}, which checks the path and the order. To accept this version and continue, add ${formatIgnoreOption('version-skew')}.`;
    return refuse('not-verified', host, message);
  }
  if (before.address === undefined || before.address === node?.address || ignoresCheck(intent, 'node-address'))
    return [];
  const message = `The Node of ${name} has come back with the address ${node?.address ?? 'missing'} instead of ${before.address}. Restore the address and restart k3s there, or accept the new one with ${formatIgnoreOption('node-address')}.`;
  return refuse('not-verified', host, message);
}
