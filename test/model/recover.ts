import { applyToModel, type Scenario } from './apply.js';
import { type Machine, type State, start, withMachine } from './fleet.js';
import { type Change, fleetOf } from './run.js';

export const THREE: Change = ['SS', 'SS', 'SS', 'AA'];
export const FIVE: Change = ['SS', 'SS', 'SS', 'SS', 'SS', 'AA'];
export const DEAD = { at: 'dead', server: 'off' } as const;
export const WIPED = { data: null } as const;

export function withMachines(state: State, machines: Readonly<Record<string, Partial<Machine>>>): State {
  return Object.entries(machines).reduce((all, [name, patch]) => withMachine(all, name, patch), state);
}

/** Three servers, of which only n2 is left. */
export const outage = (machines = {}) => withMachines(withMachines(fleetOf(THREE), { n1: DEAD, n3: DEAD }), machines);

/** Boots the dead machines in the roles that they had, and heals partitions. */
export function revive(state: State): State {
  return Object.entries(state.machines).reduce((all, [name, { at, roleFile }]) => {
    const up = withMachine(all, name, { at: 'up' });
    return at === 'dead' ? start(up, name, roleFile === 'agent' ? 'agent' : 'server') : up;
  }, state);
}

/** Runs `recover n2 --force-unreachable`. */
export function recoverModel(state: State, scenario: Scenario = {}) {
  const intent = { mode: 'recover', host: 'n2', forceUnreachable: true, ...scenario.intent } as const;
  return applyToModel(changeOf(state), { recovery: {}, ...scenario, start: state, intent });
}

export const changeOf = (state: State): Change => ('n6' in state.machines ? FIVE : THREE);

/** Nothing takes effect from the step with this number or action on. */
export function killedAt(at: number | string): Scenario {
  const kill = new AbortController();
  return {
    signal: kill.signal,
    inject({ action }, index) {
      if (index === at || action === at) kill.abort();
      return kill.signal.aborted ? 'fail' : undefined;
    },
  };
}
