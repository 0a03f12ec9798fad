// An incident is a fixed sequence of events, judged by the same oracles as the random ones.

import { expect, test } from 'vitest';
import type { Action } from '#core/operations/step.js';
import * as events from '../events.js';
import { quiesce, type State, withMachine } from '../fleet.js';
import { type Roles, withLost, withRoles } from '../history.js';
import { followAdvice } from '../operator.js';
import { defectsOf } from '../oracles.js';
import { killedAt } from '../recover.js';
import { worldOf } from '../sequences.js';
import type { Command, World } from '../world.js';

export type Event = (world: World) => unknown;

export const on =
  (names: string, fault: (state: State, name: string) => State): Event =>
  (world) => {
    for (const name of names.split(' ')) world.state = fault(world.state, name);
  };
export const cut = (state: State, name: string) => withMachine(state, name, { at: 'cut' });
export const declare =
  (roles: Roles): Event =>
  async (world) =>
    expect(await world.commit(withRoles(world.inventory, roles))).toBe(true);
export const run =
  (command: Command, killed?: string | number): Event =>
  (world) =>
    world.run(command, killed === undefined ? {} : killedAt(killed));
export const playbook: Event = (world) => {
  world.state = events.playbook(world.state, world.inventory);
};
export const settle: Event = (world) => {
  world.state = quiesce(world.state);
};
export const revert: Event = (world) => world.commit(world.history.inventory(world.history.parent));
export const apply = run({ kind: 'apply' });
export const swap = declare({ n3: 'agent', n4: 'server' });
export const replaceLost =
  (lost: string, agent: string, role: Roles[string] = 'agent'): Event =>
  async (world) =>
    expect(await world.commit(withLost(withRoles(world.inventory, { [lost]: role, [agent]: 'server' }), lost))).toBe(
      true,
    );

/** The fault strikes just before the run's first step of this kind. */
export const runWith =
  (command: Command, action: Action, fault: (state: State) => State): Event =>
  (world) => {
    let count = 0;
    return world.run(command, {
      beforeStep: (state, step) => (step.action === action && count++ === 0 ? fault(state) : state),
    });
  };

type Fleet = string | Parameters<typeof worldOf>;
export const unadopted = (roles: string, options = {}): Fleet => [roles, { adopted: false, ...options }];
export const CONTAINERS = { systemd: false };
export const UPGRADING = { version: 'v1.34.7+k3s1' };
export const release =
  (version: string): Event =>
  (world) =>
    world.commit({ ...world.inventory, version });

/** Plays each incident on its fleet, follows the advice, and expects a cluster without defects. */
export function testIncidents(incidents: Readonly<Record<string, readonly [Fleet, ...Event[]]>>): void {
  test.each(Object.entries(incidents))('the advice repairs %s', async (_name, [fleet, ...incident]) => {
    const world = typeof fleet === 'string' ? worldOf(fleet) : worldOf(...fleet);
    try {
      for (const event of incident) await event(world);
      await followAdvice(world);
    } catch (error) {
      throw new Error([error, ...world.story].join('\n'), { cause: error });
    }
    expect(defectsOf(world.state, world.inventory)).toEqual([]);
  });
}
