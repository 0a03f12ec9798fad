import { expect, test } from 'vitest';
import { hangEngine, powerOff, stopEngine } from '../../../model/events.js';
import type { State } from '../../../model/fleet.js';
import { fleetOf } from '../../../model/run.js';
import { statusOnModel } from '../../../model/support.js';

const THREE = ['SS', 'SS', 'SS', 'AA'];

async function problemOf(name: string, fault: (state: State) => State, change = THREE) {
  const { problems } = await statusOnModel(change, fault(fleetOf(change)));
  return problems.find(({ hosts, code }) => hosts[0] === name && code === 'unknown-state');
}

test('a restart of Docker that would cost quorum comes after waking the other server, and is no block to paste', async () => {
  const problem = await problemOf('n3', (state) => hangEngine(powerOff(state, 'n2'), 'n3'));
  expect(problem?.message).toMatch(
    /First bring back n2: .* etcd loses quorum.* Only if that is impossible, run "colima restart"/,
  );
  expect(problem).toMatchObject({
    commands: [],
    remedy: { actions: [{ kind: 'reconnect', host: 'n2' }, { kind: 'status' }], fallback: [{ kind: 'start-engine' }] },
  });
});

test.each(['n3', 'n4'])('a restart of Docker on %s in a healthy cluster warns of its jobs only', async (name) => {
  const problem = await problemOf(name, (state) => hangEngine(state, name));
  expect(problem?.message).toContain(`ends the jobs on ${name}`);
  expect(problem?.message).not.toMatch(/quorum|API/);
  expect(problem?.commands).toEqual([{ host: name, command: 'colima restart' }]);
});

test('a restart of Docker on the only server says that the API stops', async () => {
  const problem = await problemOf('n1', (state) => hangEngine(state, 'n1'), ['SS', 'AA']);
  expect(problem?.message).toContain('takes the API down until n1 is back');
});

test('restarts of Docker on two servers must not overlap', async () => {
  const problem = await problemOf('n3', (state) => hangEngine(hangEngine(state, 'n2'), 'n3'));
  expect(problem?.message).toMatch(/n2, n3 one at a time.* quorum/);
});

test('starting a stopped engine costs nothing', async () => {
  const problem = await problemOf('n3', (state) => stopEngine(state, 'n3'));
  expect(problem?.message).not.toMatch(/quorum|API|jobs/);
});
