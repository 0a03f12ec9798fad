import { expect, test } from 'vitest';
import { known } from '#core/state/observed/known.js';
import { applyToModel } from '../../../model/apply.js';
import { advance } from '../../../model/clients.js';
import { stop } from '../../../model/events.js';
import { violationOf } from '../../../model/explore.js';
import { type State, transitions, withMachine } from '../../../model/fleet.js';
import { fleetOf } from '../../../model/run.js';

const CHANGES = ['SA SS SS AS', 'SS AS AS', 'SA AS'];
const MOVE = ['SS', 'SS', 'SA', 'AS'];
const onWait = (state: State) => transitions(state)[0]?.[1] ?? state;

/** Each node's role as a letter, or `?` unless it runs exactly that role, unfenced and schedulable. */
function workingRoles({ machines, nodes, clusters }: State): string {
  return Object.entries(machines)
    .map(([name, { server, agent, roleFile }]) => {
      const member = clusters[0]?.find(({ host }) => host === name);
      if (nodes[name]?.cordoned || nodes[name]?.removalRequested || (server === 'runs') === (agent === 'runs'))
        return '?';
      if (server === 'runs') return roleFile === 'server' && member?.votes ? 'S' : '?';
      return roleFile === 'agent' && member === undefined ? 'A' : '?';
    })
    .join('');
}

test.each(CHANGES)('%s: a failure at any step leaves every node working', async (text) => {
  const change = text.split(' ');
  for (const [at, { step }] of (await applyToModel(change)).trace.entries()) {
    for (const fault of ['fail', 'lost'] as const) {
      const run = await applyToModel(change, { onWait, inject: (_, index) => (index === at ? fault : undefined) });
      const context = `${fault} ${step.action} ${step.host}: ${run.log}`;
      expect(workingRoles(run.state), context).not.toContain('?');
      expect(
        run.trace.flatMap((each) => violationOf(each.before, each.after, each.step) ?? []),
        context,
      ).toEqual([]);
      expect({ failures: run.failures.length, isRecorded: run.log.includes('record') }, context).toEqual({
        failures: 1,
        isRecorded: false,
      });
    }
  }
});

test.each(CHANGES)('%s: reverting the commit works after a run was killed at any step', async (text) => {
  const change = text.split(' ');
  const reverted = change.map(([before = '']) => before + before);
  for (const { step, after } of (await applyToModel(change)).trace) {
    for (const start of new Set([after, onWait(after)])) {
      const { state, log } = await applyToModel(reverted, { start, onWait });
      expect(
        { workingRoles: workingRoles(state), lastStep: log.at(-1) },
        `${step.action} ${step.host}: ${log}`,
      ).toEqual({ workingRoles: change.map(([before]) => before).join(''), lastStep: 'record' });
    }
  }
});

test('a failed promotion is undone, also with require-reviewed-plan, and the report has the state and the log', async () => {
  const review = { reason: '', includes: (_, host, role) => host !== 'n4' || role === 'server' };
  const { state, plan } = await applyToModel(MOVE, { failing: 'await-voter', intent: { review } });
  expect(workingRoles(state)).toBe('SSSA');
  expect(plan.notes.map(({ message }) => message)).toEqual([
    'n4 runs as an agent. Its Node is Ready and schedulable. It is not an etcd member. The node needs no repair.',
    expect.stringContaining('snapshot'),
    'server on n4 logged: `no space left on device`',
  ]);
});

test('a rollback that fails says that the node is out of service', async () => {
  const { plan } = await applyToModel(MOVE, { failing: 'start-service' });
  const notes = plan.notes.map(({ message }) => message).join('\n');
  expect(notes).toMatch(/k3s is not running on n4. Its Node is out of service and cordoned/);
  expect(notes).toContain('The rollback did not finish.');
});

test('a cancellation after the drain lifts the cordon and starts nothing else', async () => {
  const cancel = new AbortController();
  const inject = ({ action }) => void (action === 'drain' && cancel.abort());
  expect((await applyToModel(MOVE, { signal: cancel.signal, inject })).log).toEqual([
    'lock',
    'drain n4',
    'uncordon n4',
  ]);
});

test('a second server that becomes a voter just before the rollback stops it is started again', async () => {
  const beforeStep = (state, { action, role }) =>
    action === 'stop-service' && role === 'server' ? onWait(onWait(state)) : state;
  const { state, log } = await applyToModel(['SS', 'AS', 'AS'], { failing: 'await-voter', beforeStep });
  expect(workingRoles(state), String(log)).toBe('SSA');
});

test('a resumed run waits for a learner instead of recording the commit', async () => {
  const change = ['SS', 'SS', 'AS'];
  const started = (await applyToModel(change)).trace.find(({ step }) => step.action === 'start-service');
  const { state, log } = await applyToModel(change, { start: onWait(started.after) });
  expect({ workingRoles: workingRoles(state), lastStep: log.at(-1) }).toEqual({
    workingRoles: 'SSS',
    lastStep: 'record',
  });
});

test('a failed run does not say that k3s cannot start where no guard enforces the fence', async () => {
  const start = stop(withMachine(fleetOf(MOVE), 'n3', { guarded: false }), 'n3');
  const { plan } = await applyToModel(MOVE, { start, failing: 'restart-service', onWait: advance });
  const note = plan.notes.find(({ code, hosts }) => code === 'node-state' && hosts.includes('n3'));
  expect(note?.message).toContain('its guards are not active, so k3s can still start there');
});

test('nor does it say so if only the container of the agent ignores the fence', async () => {
  const distort = (observed) => {
    const host = observed.hosts.get('n4');
    const services = known({ ...host.services.value, agent: { ...host.services.value.agent, guarded: false } });
    return { ...observed, hosts: new Map(observed.hosts).set('n4', { ...host, services }) };
  };
  const { plan } = await applyToModel(MOVE, { distort, failing: 'prepare-service', onWait: advance });
  const note = plan.notes.find(({ code, hosts }) => code === 'node-state' && hosts.includes('n4'));
  expect(note?.message).toContain('its guards are not active, so k3s can still start there');
});

test('a rollback begins at once, without waiting for a server that may come back', async () => {
  // n2 falls asleep while n4 is stopped. Without the failure, the run would wait for it.
  const waits = [];
  const { state, log } = await applyToModel(MOVE, {
    inject: ({ action, role }) => (action === 'start-service' && role === 'server' ? 'fail' : undefined),
    beforeStep: (before, { action }) =>
      action === 'start-service' ? withMachine(before, 'n2', { at: 'cut' }) : before,
    options: { onWait: (text) => waits.push(text) },
  });
  expect(waits).toEqual([]);
  expect(state.machines.n4, log.join()).toMatchObject({ agent: 'runs', roleFile: 'agent' });
});
