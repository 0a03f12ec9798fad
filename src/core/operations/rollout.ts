import type { Switches } from './remedy.js';

/**
 * Which nodes an apply restarts at its end, one at a time. `declared` leaves it to the inventory. `servers` leaves out
 * the agents that only lack active guards. `none` also postpones the upgrade of `fleet_role_upgrade`.
 */
export type Rollout = 'declared' | 'none' | 'servers' | 'all';

/** The switches with which a printed command repeats a run's choice. */
export const ROLLOUT_SWITCHES: Readonly<Record<Rollout, Switches>> = {
  declared: {},
  none: { noRollout: true },
  servers: { rollout: true },
  all: { rollout: true, rolloutAgents: true },
};

/** Whether the operator has asked for restarts, rather than the inventory. */
export function requestsRollout(rollout: Rollout): boolean {
  return rollout === 'servers' || rollout === 'all';
}
