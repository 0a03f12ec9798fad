import type { Hooks } from './clients.js';
import { quiesce, type State } from './fleet.js';
import { worldOf } from './sequences.js';
import { killedInRollback } from './support.js';
import type { Outcome } from './world.js';

export const [OLD, PATCH, MINOR, FIX, NEXT] = ['34.7', '34.8', '35.4', '35.5', '36.4'].map((each) => `v1.${each}+k3s1`);

export const ahead = (action: string, host: string, event: (state: State) => State): Hooks => ({
  beforeStep: (state, step) => (step.action === action && step.host === host ? event(state) : state),
});
export const failsAt = (action: string, host: string): Hooks => ({
  inject: (step) => (step.action === action && step.host === host ? 'fail' : undefined),
});
export const courseOf = ({ effects }: Outcome) =>
  effects.flatMap(({ step }) => ({ snapshot: 'snapshot', 'restart-service': step.host })[step.action] ?? []).join(' ');
export const textOf = ({ plan }: Outcome) =>
  [...[...plan.refusals, ...plan.notes].map(({ message }) => message), ...(plan.failedUpgrade?.choices ?? [])].join(
    '\n',
  );

/** A cluster with `fleet_role_upgrade`, on the release OLD. */
export function upgradingWorld(systemd: boolean, roles = 'SSSAA', options = {}) {
  const world = worldOf(roles, { systemd, version: OLD, ...options });
  const declare = (version: string) => world.commit({ ...world.inventory, version });
  const apply = (hooks: Hooks = {}) => world.run({ kind: 'apply' }, hooks);
  return {
    world,
    declare,
    apply,
    merge: (version: string, hooks?: Hooks) => declare(version).then(() => apply(hooks)),
    /** The run dies before it can put the old release back. */
    async strand(version: string, step = 0) {
      await declare(version);
      await apply(killedInRollback(step));
      world.pause();
    },
    upgrade: (fields = {}, hooks: Hooks = {}) => world.run({ kind: 'maintenance', mode: 'upgrade', ...fields }, hooks),
    running: () => Object.values(world.state.machines).map(({ k3s }) => k3s?.running),
    happen(event: (state: State, name: string) => State, ...names: string[]) {
      world.state = quiesce(names.reduce((state, name) => event(state, name), world.state));
    },
    breakRelease(brokenRelease: string, breaksOnlyAgents = false) {
      world.state = { ...world.state, brokenRelease, breaksOnlyAgents };
    },
  };
}
