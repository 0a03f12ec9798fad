import { withArticle } from '../../fleet/fleet.js';
import type { Refusal } from '../../operations/refusal.js';
import { APPLY, quoteCommands, remedyOf } from '../../operations/remedy.js';
import type { Step } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { type HostPlan, type NextSteps, NO_STEPS, proceed, refuseHost, step, stop } from '../host-plan.js';
import { clusterBlockers } from '../rules/blockers.js';
import { accessBlocker } from '../rules/host-blockers.js';
import { storedWork } from './pending-work.js';

const WHY = 'fleet-role is disabled for this cluster.';

/**
 * Plans the run that follows `fleet_role_enabled: false`, which removes fleet-role's files from the hosts. Nothing
 * restarts. The run is refused where only those files keep k3s from starting in the wrong role, or as a second cluster.
 */
export function planStopManaging(facts: Facts, hosts: readonly HostFacts[]): NextSteps {
  // Of the cluster's blockers, only one applies: this commit must not be older than the last applied one.
  const olderCommit = clusterBlockers(facts).filter(({ code }) => code === 'rollback');
  if (olderCommit.length > 0) return stop(olderCommit);
  const removals = hosts.map((host) => planFileRemoval(facts, host));
  const refused = [...removals.flatMap((removal) => removal.refused ?? []), ...checkPendingRemovals(facts)];
  // A pending role change still needs the guards on every host.
  const isBlocked = refused.some(({ code }) => code === 'running-role' || code === 'pending-change');
  return { steps: isBlocked ? [] : removals.flatMap(({ steps }) => steps), refused };
}

/** Disabling deletes the record, which is all that remembers a host that was unreachable when it was removed. */
function checkPendingRemovals(facts: Facts): readonly Refusal[] {
  const names = storedWork(facts).removed.map(({ host }) => host);
  if (names.length === 0 || facts.state.intent.forceUnreachable) return [];
  const forced = { ...APPLY, forceUnreachable: true };
  const message = `k3s has not been stopped yet on ${names.join(', ')}, which left the inventory while unreachable. Keep fleet_role_enabled: true until an apply has reached every removed host. To forget them instead, run ${quoteCommands(forced)}.`;
  const remedy = { ...remedyOf({ kind: 'enable' }, APPLY), fallback: [forced] };
  return [{ code: 'pending-change', message, hosts: names, remedy }];
}

/** Without its guards, a former server would join again or bootstrap a second cluster next to the remaining servers. */
function checkGuardsUnneeded({ hosts }: Facts, host: HostFacts): Refusal | null {
  const { name, current } = host;
  const isLeaving = host.isMember && host.node?.removalRequested === true;
  const hasOwnDatastore = host.isOnSqlite || (host.hasEtcdDatastore && host.member !== 'none' && !host.isSuperseded);
  const isStoppedServer = host.runningRole === null && host.service('server')?.state !== 'absent';
  const isFencedOrServer = current?.roleFile !== 'agent' && current?.roleFile !== null;
  const isHeldBack = isStoppedServer && isFencedOrServer && !hasOwnDatastore;
  if (!isLeaving && !isHeldBack) return null;
  const hasOtherServers = hosts.some((other) => other !== host && other.hasEtcdDatastore);
  if (!hasOtherServers) return null;
  const cause = isLeaving ? 'is being removed from etcd' : 'has no usable datastore';
  const message = `The server on ${name} ${cause}, and only its guards keep it from starting a second cluster. Commit fleet_role_enabled: true and run ${quoteCommands(APPLY)}. Disable fleet-role once that has succeeded.`;
  return { code: 'pending-change', message, hosts: [name], remedy: remedyOf({ kind: 'enable' }, APPLY) };
}

function planFileRemoval(facts: Facts, host: HostFacts): HostPlan {
  const { current, runningRole, desiredRole, name } = host;
  if (current === null || current.services.kind === 'unknown')
    return { steps: [], refused: accessBlocker(facts, host) };
  // The collection writes the override and the role file too, also in clusters that fleet-role has never managed.
  const wasManaged = facts.isAdopted || facts.hosts.some((other) => other.current?.managedFiles === 'own');
  if (!wasManaged || current.managedFiles === 'none') return NO_STEPS;
  // The collection keeps its own role file on an eligible host, and starts the role that the file names.
  const followsRoleFile = current.keepsRoleFile === true && host.host.eligible === true;
  if (runningRole !== null && runningRole !== desiredRole && !followsRoleFile) {
    const message = `${name} runs as ${withArticle(runningRole)} but is declared ${withArticle(host.host.role)}, and would start in the declared role without its role file. Declare it ${withArticle(runningRole)} in the same commit, or keep fleet-role enabled until the role change is applied.`;
    return refuseHost({ code: 'running-role', message, hosts: [name], remedy: remedyOf({ kind: 'enable' }, APPLY) });
  }
  const refused = checkGuardsUnneeded(facts, host);
  if (refused !== null) return refuseHost(refused);

  const steps: Step[] = [];
  // A role file that stays must not keep the fence of an interrupted role change.
  if (current.keepsRoleFile === true && host.hasFenceFile && runningRole !== null) {
    steps.push(step(host, { action: 'write-role', role: runningRole }, WHY));
  }
  steps.push(step(host, { action: 'remove-guards' }, WHY));
  return proceed(steps);
}
