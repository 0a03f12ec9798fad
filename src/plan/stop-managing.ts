import { withArticle } from '../fleet/fleet.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { type HostPlan, step } from './host-steps.js';
import { accessBlocker } from './rules/blockers.js';

const WHY = 'fleet-role is disabled for this cluster.';

/** Plans the removal of fleet-role's files from one host. Nothing restarts. */
export function planFileRemoval(facts: Facts, host: HostFacts): HostPlan {
  const { current, runningRole, desiredRole, name } = host;
  if (current === null || current.services.kind === 'unknown')
    return { steps: [], refused: accessBlocker(facts, host) };
  // The collection writes the override and the role file too, also in clusters that fleet-role has never managed.
  const wasManaged = facts.isAdopted || facts.hosts.some((other) => other.current?.managedFiles === 'own');
  if (!wasManaged || current.managedFiles === 'none') return { steps: [], refused: null };
  const followsRoleFile = current.keepsRoleFile === true && host.host.eligible === true;
  if (runningRole !== null && runningRole !== desiredRole && !followsRoleFile) {
    const message = `${name} runs as ${withArticle(runningRole)} but is declared ${withArticle(host.host.role)}, and would start in the declared role without its role file. Declare it ${withArticle(runningRole)} in the same commit, or keep fleet-role enabled until the role change is applied.`;
    return { steps: [], refused: { code: 'running-role', message, hosts: [name] } };
  }
  // A role file that stays must not keep the fence of an interrupted role change.
  const isFenced = current.keepsRoleFile === true && current.roleFile === 'nobody' && runningRole !== null;
  const unfence = isFenced ? [step(host, { action: 'write-role', role: runningRole }, WHY)] : [];
  return { steps: [...unfence, step(host, { action: 'remove-guards' }, WHY)], refused: null };
}
