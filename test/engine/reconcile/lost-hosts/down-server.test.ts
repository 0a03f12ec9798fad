import { expect, test } from 'vitest';
import { crashLoop, playbook, powerOff, stop, wipe } from '../../../model/events.js';
import type { State } from '../../../model/fleet.js';
import { fleetOf } from '../../../model/run.js';
import { runOnModel } from '../../../model/support.js';

// The playbook has pointed the new agent n4 at n1, which is down.

const ADD = ['SS', 'SS', 'SS', '-A'];

function installedAfter(fault: (state: State) => State): State {
  const state = fault(wipe(fleetOf(ADD, { systemd: true }), 'n4'));
  return playbook(state, { servers: ['n1', 'n2', 'n3'], agents: ['n4'] }, ['n4']);
}

test('a server that keeps crashing fails the run, although the agent joins', async () => {
  const run = await runOnModel(ADD, { start: installedAfter((state) => crashLoop(state, 'n1', 'server')) });
  expect([run.result, run.state.machines.n4?.agent], run.story).toEqual(['refused', 'runs']);
});

test('the agent keeps the URL of a server that the run starts', async () => {
  const run = await runOnModel(ADD, { start: installedAfter((state) => stop(state, 'n1')) });
  expect(run.result, run.story).toBe('applied');
  expect(run.story).not.toContain('write-join-url');
});

test('each apply needs only the review of its own edit', async () => {
  const reviewOf = (...shown: readonly string[]) => ({
    includes: (_: string, host: string, role: string) => shown.includes(`${host} ${role}`),
    reason: '',
  });
  const start = installedAfter((state) => powerOff(state, 'n1'));
  const added = await runOnModel(ADD, { start, intent: { review: reviewOf('n4 agent') } });
  expect(added.result, added.story).toBe('applied');
  const intent = { review: reviewOf('n1 agent', 'n4 server'), forceUnreachable: true };
  const moved = await runOnModel(['SA', 'SS', 'SS', 'AS'], { start: added.state, intent });
  expect([moved.result, moved.voters], moved.story).toEqual(['applied', ['n2', 'n3', 'n4']]);
});
