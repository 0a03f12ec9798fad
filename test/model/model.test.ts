import { describe, expect, test } from 'vitest';
import { SAFETY_RULES, type SafetyRules } from '../../src/plan/rules/membership.js';
import { explore } from './explore.js';
import type { Box, State } from './fleet.js';
import { type Change, fleetOf } from './run.js';

// How often a machine may reboot, be cut off, die, lose its disk or be started by hand, or the run die, on one way.
// `npm run model` goes further. With three on one way a fleet of two servers has a harmless one: a server that was started
// again to get the majority back, and taken out, loses its disk and joins once more, until the next run.
const FAULTS = Number(process.env.FLEET_ROLE_FAULTS ?? 1);

const changes = (...texts: readonly string[]): readonly Change[] => texts.map((text) => text.split(' '));

/** Each host before and after: S a server, A an agent, - not there. */
const MOVES = changes(
  'SA AS',
  'SS SA AS',
  'SS AS AS',
  'SS SA SA',
  'SS SS SA AS',
  'SS SS S- -S',
  'SS SS S- AS',
  'SS SS SS A-',
);

test.each(MOVES.map((change) => ({ name: change.join(' '), change })))(
  '$name: no way leads to an accident',
  ({ change }) => {
    expect(explore({ change, faults: FAULTS }).accident).toBeNull();
  },
);

test('servers that run without the guards get them before they leave', () => {
  const change = ['SS', 'SS', 'SS', 'SA', 'AS'];
  const start = fleetOf(change, { guarded: false });
  expect(explore({ change, faults: FAULTS, start }).accident).toBeNull();
});

describe('a fresh start (mode: rejoin)', () => {
  const change = ['SS', 'SS', 'SS'];
  const damaged = (host: string, box: Partial<Box>, more: Partial<State> = {}): State => {
    const fleet = fleetOf(change);
    return { ...fleet, ...more, boxes: { ...fleet.boxes, [host]: { ...(fleet.boxes[host] as Box), ...box } } };
  };

  test.each(['n1', 'n2'])('of %s, which has lost its disk', (host) => {
    const start = damaged(host, { data: null, server: 'held' });
    expect(explore({ change, faults: FAULTS, start, intent: { mode: 'rejoin', host } }).accident).toBeNull();
  });

  test.each(['n1', 'n2'])('of %s, which has made a cluster of its own', (host) => {
    const clusters = [...fleetOf(change).clusters, [{ host, id: 9, votes: true }]];
    const start = damaged(host, { data: { cluster: 1, member: 9 } }, { clusters, nextId: 10 });
    expect(explore({ change, faults: FAULTS, start, intent: { mode: 'rejoin', host } }).accident).toBeNull();
  });
});

describe('each rule that is there for safety prevents an accident', () => {
  const without = (name: string): SafetyRules => ({
    ...SAFETY_RULES,
    leave: SAFETY_RULES.leave.filter((rule) => rule.name !== name),
  });

  test.each([
    ['staysDown', 'n2 comes back as a server'],
    ['addedFirst', 'fewer servers than before and after'],
  ])('without %s: %s', (rule, what) => {
    expect(explore({ change: ['SS', 'SA', 'AS'], faults: 1, rules: without(rule) }).accident?.what).toBe(what);
  });

  test('nobody asked before a member of a fresh start goes: the data of a server is taken away', () => {
    const change = ['SS', 'SS', 'SS'];
    const { boxes, clusters, ...fleet } = fleetOf(change);
    const strayed = { ...(boxes.n2 as Box), data: { cluster: 1, member: 9 } };
    const own = [{ host: 'n2', id: 9, votes: true }];
    const start = { ...fleet, boxes: { ...boxes, n2: strayed }, clusters: [...clusters, own], nextId: 10 };
    const intent = { mode: 'rejoin', host: 'n2' } as const;
    const rules = { ...SAFETY_RULES, leave: [] };
    const { accident } = explore({ change, faults: 2, start, intent, rules });
    expect(accident?.what).toBe('the data of a server is taken away');
  });
});
