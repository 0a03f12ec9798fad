import { expect, test, vi } from 'vitest';
import * as wait from '#adapters/os/wait.js';
import { known, valueOr } from '#core/state/observed/known.js';
import type { Session } from '../../../docs/session.js';
import { adopted, flat } from '../../../engine/commands/five-hosts.js';
import { crashLoop, stop } from '../../../model/events.js';
import { quiesce, type State } from '../../../model/fleet.js';
import { fleetOf } from '../../../model/run.js';
import { statusOnModel, withHost } from '../../../model/support.js';

// kubernetes#88574, etcd#11949. After a power cut, the databases of two of three servers are damaged, and k3s keeps exiting
// there. Only a recovery from the third helps.

/** Skips the minute that a recovery gives to a majority that may only be starting. */
function run(session: Session, ...args: Parameters<Session['run']>): Promise<string> {
  vi.spyOn(wait, 'realSleep').mockReturnValue(async () => {});
  return session.run(...args);
}

const FLEET = ['SS', 'SS', 'SS', 'AA'];

test('status tells the operator of a recovery from the one server that does not crash', async () => {
  const state = quiesce(['n1', 'n2'].reduce((each, name) => crashLoop(each, name, 'server'), fleetOf(FLEET)));
  const { problems } = await statusOnModel(FLEET, state);
  const printed = problems.flatMap(({ message, commands }) => [message, ...commands.map(({ command }) => command)]);
  expect.soft(printed.join('\n')).toMatch(/recover n3/);
  const actions = problems.flatMap(({ remedy }) => [...remedy.actions, ...(remedy.fallback ?? [])]);
  expect(actions.flatMap((each) => (each.kind === 'recover' ? each.host : []))).toEqual(['n3']);
});

const damaged = ['n1', 'n2'];
const crashing = (state: State, names = damaged) =>
  quiesce(names.reduce((each, name) => crashLoop(each, name, 'server'), state));
const outageOf = async (state: State, hooks = {}) => (await statusOnModel(FLEET, state, hooks)).problems[0];

test('a crash is to be fixed first, and a survivor that restarts for lack of quorum is not blamed', async () => {
  const distort = (observed) =>
    withHost(observed, 'n3', ({ services }) => {
      const { server, agent } = valueOr(services, null);
      return { services: known({ agent, server: { ...server, state: 'starting', isCrashLooping: true } }) };
    });
  const { message, remedy } = await outageOf(crashing(fleetOf(FLEET)), { distort });
  expect(message).toMatch(
    /1 is known to run.*keeps exiting on n1, n2\. n1 logged: `no space left on device`\. n2 logged: `[^`]+`\. Try to fix that first.*Only if.*recover n3/,
  );
  expect(message).toMatch(/fix the cause\. If you need more of the log, run:$/);
  expect(remedy.actions).toMatchObject([{ host: 'n1' }, { host: 'n2' }]);
});

test('one damaged database does not justify a recovery while the other crash may be fixed', async () => {
  const { remedy } = await outageOf(crashing(fleetOf(FLEET)), { damaged: ['n1'] });
  expect(remedy).toMatchObject({ actions: [{ host: 'n2' }], fallback: [{ kind: 'recover', host: 'n3' }] });
});

test('if every database is damaged, only a snapshot is offered', async () => {
  const all = [...damaged, 'n3'];
  const { commands } = await outageOf(crashing(fleetOf(FLEET), all), { damaged: all });
  expect(commands).toEqual([{ host: null, command: 'fleet-role recover n1 --snapshot FILE' }]);
});

test.each([
  ['crash', (state: State) => crashing(state)],
  ['are stopped', (state: State) => stop(stop(state, 'n1'), 'n2')],
])('if the damaged servers %s, all advice leads to the third', async (_, fault) => {
  const session = await adopted();
  const before = fault(session.state);
  session.state = before;
  expect(flat(await run(session, 'status', { damaged, exitCode: 1 }))).toMatch(
    /damaged on n1, n2\. Rebuild.*recover n3/,
  );
  const refused = await run(session, 'recover n1 --confirm k3s_cluster', { damaged, exitCode: 1 });
  expect(flat(refused)).toMatch(/on n1 is damaged.*recover n3/);
  expect(session.state).toEqual(before);
  expect(flat(await run(session, 'recover n3 --dry-run', { damaged }))).not.toContain('2380');
});

test('damage that only the reset finds leads to another source too', async () => {
  const session = await adopted();
  session.state = crashing(session.state);
  const command = 'recover n1 --confirm k3s_cluster';
  const failed = await run(session, command, { failing: 'reset-cluster', exitCode: 1 });
  expect(flat(failed)).toMatch(/keeps exiting on n1, n2: first.*Failed.*recover n1 --abandon.*recover n3/);
  expect(flat(await run(session, command, { damaged, exitCode: 1 }))).toMatch(/n1 is damaged.*recover n1 --abandon/);
  const inject = ({ action, host }) => (action === 'start-service' && damaged.includes(host) ? 'lost' : undefined);
  const abandoned = flat(await run(session, `${command} --abandon`, { inject, exitCode: 1 }));
  expect(abandoned).toMatch(/is abandoned, but .* run "fleet-role status"\.$/);
  expect(flat(await run(session, 'status', { exitCode: 1 }))).toContain('recover n3');
});

test('one crashing server is told how to replace its datastore', async () => {
  expect((await outageOf(crashing(fleetOf(FLEET), ['n1']))).message).toContain('"fleet-role rejoin n1"');
});
