import type { Role } from '#core/fleet/fleet.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Rollout } from '#core/operations/rollout.js';
import type { ClusterState } from '../cluster-state.js';
import type { ReachedHost } from '../observed/host.js';
import { valueOr } from '../observed/known.js';

// Some changes take effect only when k3s restarts, such as the guards of a container. A rollout restarts those nodes at
// the end of an apply.

type RunSettings = Pick<ClusterState, 'desired' | 'intent'>;

/** Which outdated nodes the run restarts. */
export function rolloutScope({ desired, intent }: RunSettings): Exclude<Rollout, 'declared'> {
  // Whatever broke one node would probably break the next, so a rollout ends at the first failure.
  if (intent.rollout === 'none' || intent.failedHosts !== undefined || intent.rollsBack !== undefined) return 'none';
  // The inventory's setting concerns an apply and its plan. A repair must not restart other nodes, or wait for that.
  const { run, report } = COMMANDS[intent.mode];
  const isDeclared =
    desired.cluster.settings?.rollsOut === true && run === 'apply' && ['proposal', 'change'].includes(report);
  if (isDeclared) return 'all';
  return intent.rollout === 'declared' ? 'none' : intent.rollout;
}

/** What this run's rollout has to activate on a node that keeps its role, such as `guards`; null if nothing. */
export function pendingActivation(run: RunSettings, role: Role, host: ReachedHost | null): string | null {
  const rollout = rolloutScope(run);
  if (rollout === 'none' || host === null) return null;
  const lacksGuards = valueOr(host.services, null)?.[role].guarded === false;
  if (role === 'agent') {
    if (host.hasStaleJoinUrl) return 'new join URL';
    return lacksGuards && rollout === 'all' ? 'guards' : null;
  }
  if (lacksGuards) return 'guards';
  return host.staleSettings?.length ? `new ${host.staleSettings.join(' and ')}` : null;
}
