import { describe, expect, test } from 'vitest';
import { failed, OK } from '#core/operations/step-result.js';
import { applyToModel } from '../../../model/apply.js';
import { type State, withMachine } from '../../../model/fleet.js';
import { fleetOf } from '../../../model/run.js';

test('the lock is acquired before any step, even if the run had to wait first', async () => {
  const change = ['SS', 'SS', 'SS', '-S', '-S'];
  const healthy = fleetOf(change);
  const onWait = (state: State): State => withMachine(state, 'n3', { at: 'up' });
  for (const start of [healthy, withMachine(healthy, 'n3', { at: 'cut' })]) {
    const { log, failures } = await applyToModel(change, { start, onWait });
    expect(failures).toEqual([]);
    expect(log[0]).toBe('lock');
    expect(log).toContain('start-service n5');
  }
});

describe('a run that loses its lock', () => {
  const change = ['SS', 'SS', 'SA', 'AS'];

  test.each(['drain n4', 'snapshot n1', 'write-role n3', 'stop-service n3'])(
    'to another run after "%s" takes no further step, and leaves the cordons and the record alone',
    async (last) => {
      const verifyLock = (log) => (log.includes(last) ? failed('Another run has taken the lock.') : OK);
      const { log, failures } = await applyToModel(change, { verifyLock });
      expect(failures).toEqual([{ kind: 'lock-lost', reason: 'Another run has taken the lock.' }]);
      expect(log.slice(log.indexOf(last))).toEqual([last]);
    },
  );

  test('removes no member, although its last renewal was on time', async () => {
    // Only a request to the API shows that an operator has deleted the Lease.
    const verifyLock = (log, { trustsRenewal }) =>
      log.includes('write-role n3') && !trustsRenewal ? failed('The Lease was deleted.') : OK;
    const { log, failures } = await applyToModel(change, { verifyLock });
    expect(failures).toEqual([{ kind: 'lock-lost', reason: 'The Lease was deleted.' }]);
    expect(log.at(-1)).toBe('write-role n3');
  });
});

describe.each([
  ['SS SA SA', 'n1'],
  ['SS S- S-', 'n1'],
  ['SA SS SS AS', 'n2'],
])('the snapshot of %s', (text, stays) => {
  const change = text.split(' ');
  const disruptive = (log: readonly string[]) =>
    log.filter((line) => !/^(lock|drain|await-workloads|uncordon|write-join-url)/.test(line));

  test('finishes on a server that stays before any host is fenced, and is reported', async () => {
    const { log, plan } = await applyToModel(change);
    expect(disruptive(log)[0]).toBe(`snapshot ${stays}`);
    expect(plan.notes.filter(({ code }) => code !== 'leftover-keys').map(({ message }) => message)).toEqual([
      `An etcd snapshot was saved on ${stays}: /snapshots/1.`,
    ]);
  });

  test('ends the run if it fails, and leaves no node cordoned', async () => {
    const { log, failures, state } = await applyToModel(change, { failing: 'snapshot' });
    expect(failures.map(({ step }) => step?.action)).toEqual(['snapshot']);
    expect(disruptive(log)).toEqual([]);
    expect(state.nodes).toEqual(fleetOf(change).nodes);
  });
});

test('if every server is replaced, a new server also gets a snapshot before an old one leaves', async () => {
  const { log } = await applyToModel(['SA', 'AS']);
  expect(log.filter((line) => /^(snapshot|remove-member)/.test(line))).toEqual([
    'snapshot n1',
    'snapshot n2',
    'remove-member n1',
  ]);
});

test.each([
  ['SS SA SA', ['', 'n1', 'n1']],
  ['SA SA SS', ['n3', 'n3', '']],
])('%s: the last server loses its join URL, and the agents keep one', async (change, joins) => {
  const { state } = await applyToModel(change.split(' '));
  expect(Object.values(state.machines).map(({ join }) => join)).toEqual(joins);
});

test('a rejoin does not record a commit whose other changes are still pending', async () => {
  const change = ['SS', 'SS', 'SS', 'A-'];
  const start = withMachine(fleetOf(change), 'n2', { data: null, server: 'held' });
  const { log } = await applyToModel(change, { start, intent: { mode: 'rejoin', host: 'n2' } });
  expect(log).toContain('await-voter n2');
  expect(log).not.toContain('record');
});
