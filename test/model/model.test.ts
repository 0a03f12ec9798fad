import { describe, expect, test } from 'vitest';
import { SAFETY_RULES } from '#core/plan/rules/etcd-membership.js';
import type { SafetyRules } from '#core/state/facts.js';
import { explore } from './explore.js';
import type { Machine, State } from './fleet.js';
import { type Change, fleetOf } from './run.js';

// The maximum number of faults in one trace: reboots, partitions, dead machines, lost disks, manual starts and killed
// runs. `npm run model` raises it. With three faults, a two-server fleet has one harmless violation: a server is
// restarted to restore quorum, is removed, loses its disk and joins again. The next run removes it.
const FAULTS = Number(process.env.FLEET_ROLE_FAULTS ?? 1);

const changes = (...texts: readonly string[]): readonly Change[] => texts.map((text) => text.split(' '));

/** Each host's role before and after the edit: S for server, A for agent, - for absent. */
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
  '$name: no trace violates an invariant',
  ({ change }) => {
    expect(explore({ change, faults: FAULTS }).violation).toBeNull();
  },
);

test('guards are activated on a server before it leaves', () => {
  const change = ['SS', 'SS', 'SS', 'SA', 'AS'];
  const start = fleetOf(change, { guarded: false });
  expect(explore({ change, faults: FAULTS, start }).violation).toBeNull();
});

describe('a rejoin', () => {
  const change = ['SS', 'SS', 'SS'];
  const damaged = (host: string, patch: Partial<Machine>, more: Partial<State> = {}): State => {
    const fleet = fleetOf(change);
    return {
      ...fleet,
      ...more,
      machines: { ...fleet.machines, [host]: { ...(fleet.machines[host] as Machine), ...patch } },
    };
  };

  test.each(['n1', 'n2'])('of %s, which has lost its disk', (host) => {
    const start = damaged(host, { data: null, server: 'held' });
    expect(explore({ change, faults: FAULTS, start, intent: { mode: 'rejoin', host } }).violation).toBeNull();
  });

  test.each(['n1', 'n2'])('of %s, which has bootstrapped a second cluster', (host) => {
    const clusters = [...fleetOf(change).clusters, [{ host, id: 9, votes: true }]];
    const start = damaged(host, { data: { cluster: 1, member: 9 } }, { clusters, nextId: 10 });
    expect(explore({ change, faults: FAULTS, start, intent: { mode: 'rejoin', host } }).violation).toBeNull();
  });
});

describe('omitting a safety rule violates an invariant', () => {
  const without = (name: string): SafetyRules => ({
    ...SAFETY_RULES,
    leave: SAFETY_RULES.leave.filter((rule) => rule.name !== name),
  });

  test.each([
    ['requireFencing', 'n2 comes back as a server'],
    ['requireReplacementFirst', 'fewer servers than before and after'],
  ])('without %s: %s', (rule, description) => {
    expect(explore({ change: ['SS', 'SA', 'AS'], faults: 1, rules: without(rule) }).violation?.description).toBe(
      description,
    );
  });

  test('without the removal rules, a rejoin moves the datastore of a member', () => {
    const change = ['SS', 'SS', 'SS'];
    const { machines, clusters, ...fleet } = fleetOf(change);
    const foreign = { ...(machines.n2 as Machine), data: { cluster: 1, member: 9 } };
    const own = [{ host: 'n2', id: 9, votes: true }];
    const start = { ...fleet, machines: { ...machines, n2: foreign }, clusters: [...clusters, own], nextId: 10 };
    const intent = { mode: 'rejoin', host: 'n2' } as const;
    const rules = { ...SAFETY_RULES, leave: [] };
    const { violation } = explore({ change, faults: 2, start, intent, rules });
    expect(violation?.description).toBe('the datastore of a member is moved');
  });
});
