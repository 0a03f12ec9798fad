import { withArticle } from '../fleet/fleet.js';
import type { Refusal } from '../operations/refusal.js';
import { APPLY, quoteCommands, remedyOf } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import type { NextSteps } from './host-plan.js';
import { type HostPlan, step } from './host-plan.js';
import { storedWork } from './pending-work.js';
import { clusterBlockers } from './rules/blockers.js';
import { accessBlocker } from './rules/host-blockers.js';

const WHY = 'fleet-role is disabled for this cluster.';

/** Plans the removal of fleet-role's files from the hosts. Nothing restarts. */
export function planStopManaging(facts: Facts, hosts: readonly HostFacts[]): NextSteps {
  const older = clusterBlockers(facts).filter(({ code }) => code === 'rollback');
  if (older.length > 0) return { steps: [], refused: older };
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
  const isHeldBack =
    host.runningRole === null &&
    host.service('server')?.state !== 'absent' &&
    current?.roleFile !== 'agent' &&
    current?.roleFile !== null &&
    !hasOwnDatastore;
  if (!(isLeaving || isHeldBack) || !hosts.some((other) => other !== host && other.hasEtcdDatastore)) return null;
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
  if (!wasManaged || current.managedFiles === 'none') return { steps: [], refused: null };
  const followsRoleFile = current.keepsRoleFile === true && host.host.eligible === true;
  if (runningRole !== null && runningRole !== desiredRole && !followsRoleFile) {
    const message = `${name} runs as ${withArticle(runningRole)} but is declared ${withArticle(host.host.role)}, and would start in the declared role without its role file. Declare it ${withArticle(runningRole)} in the same commit, or keep fleet-role enabled until the role change is applied.`;
    return {
      steps: [],
      refused: { code: 'running-role', message, hosts: [name], remedy: remedyOf({ kind: 'enable' }, APPLY) },
    };
  }
  const refused = checkGuardsUnneeded(facts, host);
  if (refused !== null) return { steps: [], refused };
  // A role file that stays must not keep the fence of an interrupted role change.
  const keepsFence = current.keepsRoleFile === true && host.hasFenceFile && runningRole !== null;
  const unfence = keepsFence ? [step(host, { action: 'write-role', role: runningRole }, WHY)] : [];
  return { steps: [...unfence, step(host, { action: 'remove-guards' }, WHY)], refused: null };
}
