import { rolloutFor } from '../../diagnosis/cluster/rollouts.js';
import { checkEndState, checkHosts, refuseUnmet, unmetEndState } from '../../diagnosis/views/end-state.js';
import { isOlderThan, OLDEST_SUPPORTED, versionsDiffer } from '../../fleet/k3s-version.js';
import { declareVersion } from '../../fleet/tools/advice.js';
import { toolOf } from '../../fleet/tools/tools.js';
import { COMMANDS } from '../../operations/command-properties.js';
import type { ActiveHost, MaintenanceRecord } from '../../operations/maintenance-record.js';
import type { Refusal, RefusalCode } from '../../operations/refusal.js';
import { APPLY, MANUAL, quoteCommands, remedyOf } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { namesOf } from '../../state/host-names.js';
import { hasActiveGuards, maintenanceOf } from '../../state/maintenance.js';
import type { MaintenanceRequest } from '../../state/maintenance-request.js';
import { ignores, overrideOf } from '../../state/turn-checks.js';
import { abbreviate } from '../../state/workloads.js';
import { planApply } from '../converge.js';
import { disruptionBlocker, hostBlocker } from '../rules/host-blockers.js';
import { checkVoterRestart } from '../rules/membership.js';
import { needsMaintenance, needsUpgrade, targetOf } from './selection.js';
import { abandon } from './unfinished.js';

function refuse(code: RefusalCode, { name }: HostFacts, message: string, remedy = MANUAL): readonly Refusal[] {
  return [{ code, message, hosts: [name], remedy }];
}

export function checkAdopted({ isAdopted, hosts, state }: Facts): readonly Refusal[] {
  if (isAdopted) return [];
  const adopt = hosts.some((host) => host.isUp('server') && !host.runsUnderSystemd) ? rolloutFor(hosts) : APPLY;
  const message = `No apply is on record for ${state.desired.cluster.name}. Adopt it with ${quoteCommands(adopt)}, then run this again.`;
  return [{ code: 'adoption', message, hosts: [], remedy: remedyOf(adopt) }];
}

/** A playbook that ran ahead of an apply would change roles without the membership rules. */
export function checkConverged(facts: Facts, contacted: readonly HostFacts[]): readonly Refusal[] {
  const { steps, refused } = planApply(facts, contacted);
  // A node's turn includes the wait that an earlier run has left.
  const changed = steps.filter(({ action }) => action !== 'await-workloads').map(({ host }) => host);
  return changed.length === 0 ? refused : [unapplied([...new Set(changed)])];
}

function unapplied(hosts: readonly string[]): Refusal {
  const message = `An apply has work to do on ${abbreviate(hosts)}. Run ${quoteCommands(APPLY)}, then run this again.`;
  return { code: 'pending-change', message, hosts, remedy: remedyOf(APPLY) };
}

/** An apply may have been killed during its drain while the maintenance was interrupted. */
export function checkUncordoned(hosts: readonly HostFacts[]): readonly Refusal[] {
  const cordoned = hosts.filter((host) => host.isCordonedByUs && host.isInService);
  return cordoned.length === 0 ? [] : [unapplied(namesOf(cordoned))];
}

/** What would stop the run half way through `queue`. */
export function checkQueue(facts: Facts, request: MaintenanceRequest, queue: readonly HostFacts[]): readonly Refusal[] {
  return queue
    .filter((host) => needsMaintenance(host, request))
    .flatMap((host) => [...checkHost(facts, host), ...checkUpgrade(facts, request, host, queue)].slice(0, 1));
}

/** Checked before the drain and again after it. */
export function checkTurn(facts: Facts, host: HostFacts): readonly Refusal[] {
  const others = facts.hosts.filter((other) => other !== host);
  // Two cordoned nodes may leave no room for the pods. A node that is already out of service waits for no other.
  const cordons = host.isInService && !host.isCordonedByUs ? checkUncordoned(others) : [];
  const refusals = [...checkHost(facts, host), ...checkHealth(facts, others), ...cordons];
  return refusals.length > 0 || !host.isHealthyVoter ? refusals : [checkVoterRestart(facts, host) ?? []].flat();
}

/**
 * As in an apply, a Node that is not Ready does not stop the run. But if a node fails after this maintenance has
 * restarted it, the same would probably happen to the next one, so the run stops.
 */
export function checkHealth(facts: Facts, hosts = facts.hosts): readonly Refusal[] {
  const refused = checkEndState(facts, hosts);
  if (refused.length > 0) return refused;
  const finished = new Set(maintenanceOf(facts)?.finished);
  return hosts.flatMap((host) => {
    const unmet = finished.has(host.name) && host.current !== null ? unmetEndState(facts, host) : null;
    return unmet === null ? [] : refuseUnmet(facts, host, unmet);
  });
}

function checkHost(facts: Facts, host: HostFacts): readonly Refusal[] {
  const { name, desiredRole: role } = host;
  const blocker = hostBlocker(facts, host) ?? disruptionBlocker(facts, host);
  if (blocker?.code === 'old-k3s') {
    const message = `${name} runs k3s ${host.node?.version}, but fleet-role requires ${OLDEST_SUPPORTED} or later. Upgrade it without fleet-role, one drained node at a time: see ${toolOf(host.host).guide}.`;
    return [{ ...blocker, message }];
  }
  if (blocker !== null) return [blocker];
  if (!host.isProvisioned) return checkHosts(facts, [host]);
  const roles = [host.runningRole, host.current?.roleFile, host.isMember || host.isOnSqlite ? 'server' : 'agent'];
  if (roles.some((each) => (each ?? role) !== role)) return [unapplied([name])];
  return role === 'server' && !ignores(facts.state.intent, 'cordoned-server') ? checkCordons(facts, host) : [];
}

/** kured and system-upgrade-controller ignore the lock, but cordon a node before they restart it. */
function checkCordons({ hosts }: Facts, host: HostFacts): readonly Refusal[] {
  const other = hosts.find(
    (each) => each !== host && each.isMember && each.node?.unschedulable && !each.isCordonedByUs,
  );
  if (other === undefined) return [];
  const message = `The server ${other.name} is cordoned, so another tool may be about to restart it. Let that finish, then run this again. If you keep it cordoned on purpose, add ${overrideOf('cordoned-server')}: the cordon stays.`;
  return refuse('cordoned-server', host, message);
}

function checkUpgrade(
  facts: Facts,
  { mode }: MaintenanceRequest,
  host: HostFacts,
  queue: readonly HostFacts[],
): readonly Refusal[] {
  if (!COMMANDS[mode].upgrades) return [];
  const { name, role, k3sVersion: declared } = host.host;
  const target = targetOf(host);
  if (target === null) {
    const example = host.node?.version ?? 'v1.34.1+k3s1';
    const fix = declareVersion(host.host, example);
    const message = `The inventory declares ${declared?.text ?? 'no k3s version'} for ${name}. ${fix}`;
    return refuse('no-target-version', host, message);
  }
  const finalVersion = (each: HostFacts): string => (queue.includes(each) ? targetOf(each) : each.node?.version) ?? '';
  const older = facts.hosts.find((each) => each.desiredRole === 'server' && isOlderThan(finalVersion(each), target));
  if (role === 'server' || older === undefined) return [];
  const message = `The agent ${name} cannot run ${target} while the server ${older.name} runs ${finalVersion(older)}. Upgrade the servers to that version first.`;
  return refuse('servers-first', host, message);
}

/** k3s is known to be the same process as before. */
export function isUnchanged(host: HostFacts, { instance }: ActiveHost): boolean {
  return host.isUp(host.host.role) && host.service(host.host.role)?.instance === instance;
}

export function refuseUnchanged(host: HostFacts): readonly Refusal[] {
  const message = `k3s did not restart on ${host.name}. A command must restart it, and return only afterwards. Correct that, then run this again.`;
  return refuse('not-verified', host, message);
}

export function refuseVersion(host: HostFacts): readonly Refusal[] {
  const message = `${host.name} runs k3s ${host.node?.version ?? 'of an unknown version'} instead of ${targetOf(host)}. Make sure that the command or the image provides that release, then run this again.`;
  return refuse('not-verified', host, message);
}

/** Why a host that has restarted may not be uncordoned. Its health includes the cluster identity. */
export function checkResult(
  facts: Facts,
  request: MaintenanceRequest,
  host: HostFacts,
  record: MaintenanceRecord & { readonly active: ActiveHost },
): readonly Refusal[] {
  const { name } = host;
  const unhealthy = checkHosts(facts, [host]);
  // SSH and Docker can be slower to return from a reboot than k3s is.
  if (unhealthy.length > 0) return unhealthy.map((each) => ({ ...each, retryable: true }));
  if (needsUpgrade(host, request)) return refuseVersion(host);
  const changed = checkSameNode(facts, request, host, record.active);
  if (changed.length > 0) return changed;
  const member = facts.members.memberOf(host.host)?.name ?? null;
  if (member !== record.active.member) {
    const message = `The etcd member of ${name} has changed from ${record.active.member ?? 'none'} to ${member ?? 'none'}. Make sure that the command keeps the datastore. Then run ${quoteCommands(abandon(record))} and begin again.`;
    return refuse('not-verified', host, message, remedyOf(abandon(record)));
  }
  if (!record.active.guarded || hasActiveGuards(host)) return [];
  const rollout = rolloutFor([host]);
  const message = `The guards are no longer active on ${name}. Make the command keep them, restore them with ${quoteCommands(rollout)}, then run this again.`;
  return refuse('not-verified', host, message, remedyOf(rollout));
}

/** A change that the restart was not asked for would spread to every node. */
function checkSameNode(
  { state: { intent } }: Facts,
  { mode }: MaintenanceRequest,
  host: HostFacts,
  before: ActiveHost,
): readonly Refusal[] {
  const { name, node } = host;
  const keepsVersion = !COMMANDS[mode].upgrades && !ignores(intent, 'version-skew');
  if (keepsVersion && versionsDiffer(before.version ?? '', node?.version ?? '')) {
    const message = `The restart has changed k3s on ${name} from ${before.version} to ${node?.version}. To change versions, use "fleet-role upgrade", which checks the path and the order. To accept this one and continue, add ${overrideOf('version-skew')}.`;
    return refuse('not-verified', host, message);
  }
  if (before.address === undefined || before.address === node?.address || ignores(intent, 'node-address')) return [];
  const message = `The Node of ${name} has come back with the address ${node?.address ?? 'missing'} instead of ${before.address}. Restore the address and restart k3s there, or accept the new one with ${overrideOf('node-address')}.`;
  return refuse('not-verified', host, message);
}
