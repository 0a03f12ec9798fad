// `restart --command` on the model's hosts, with the production lock on an in-memory API.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { failed } from '#core/operations/step-result.js';
import { FakeCluster, N1, until } from '../../../adapters/kubernetes/fake-cluster.js';
import {
  type Command,
  type Invocation,
  MaintainedFleet,
  playbook,
  type SlowCommand,
} from '../../../model/maintenance.js';

const LEASES = 'leases.coordination.k8s.io';
const OURS = expect.stringContaining('actions/runs/1');
const TURN = 'server-turn/n2/abc';

let api: FakeCluster;
let fleet: MaintainedFleet;
/** The holder of the collection's Lease at the start of each step other than the command. */
let holders: string[];
beforeEach(() => {
  vi.useFakeTimers();
  api = new FakeCluster(1);
  api.put('namespaces', { metadata: { name: 'github-runner-platform' } });
  fleet = new MaintainedFleet();
  holders = [];
});
afterEach(() => {
  vi.useRealTimers();
});

const holder = (name = 'fleet-regrade'): string => api.get(LEASES, name, 'kube-system')?.spec.holderIdentity ?? '';
const setHolder = (holderIdentity: string): void =>
  api.put(LEASES, {
    metadata: { name: 'fleet-regrade', namespace: 'kube-system' },
    spec: { holderIdentity, leaseDurationSeconds: 3120, renewTime: new Date().toISOString() },
  });
const pause = (seconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, seconds * 1000));

/** A playbook that needs the Lease, and under which the API is down for longer than a Lease lasts. */
const withLease =
  (end: Command): SlowCommand =>
  async (simulation, request) => {
    await pause(40);
    if (holder() !== '') return failed(`The Lease is held by ${holder()}.`);
    setHolder(TURN);
    api.down.add('n1');
    await pause(90);
    api.down.clear();
    await pause(40);
    expect(Date.now() - Date.parse(api.get(LEASES, 'fleet-role', 'kube-system').spec.renewTime)).toBeLessThan(25_000);
    playbook(simulation, request);
    return end(simulation, request);
  };
const releases: Command = () => void setHolder('');
const deletes: Command = () => void api.kubectl(['delete', LEASES, 'fleet-regrade', '--namespace=kube-system'], '');

async function run(command: Command | SlowCommand, more: Invocation = {}, mode: 'restart' | 'upgrade' = 'restart') {
  const startedAt = Date.now();
  const lock: Invocation['lock'] = (signal) => {
    const { acquire, lockLoss } = api.api({ signal });
    return { acquire: () => acquire(() => [N1]), lockLoss };
  };
  const beforeStep: Invocation['beforeStep'] = (state) => {
    holders.push(holder());
    return state;
  };
  const result = await until(fleet.run(mode, { command, lock, beforeStep, ...more }));
  expect(holder('fleet-role')).toBe('');
  return { ...result, seconds: (Date.now() - startedAt) / 1000 };
}

test.each([
  ['restart', 'releases', releases],
  ['restart', 'deletes', deletes],
  ['upgrade', 'releases', releases],
] as const)("%s lends the collection's Lease to a playbook that %s it", async (mode, _, end) => {
  expect(await run(withLease(end), {}, mode)).toMatchObject({ result: 'applied', failures: [] });
  expect(fleet.summary).toMatchObject({ restarted: ['n1', 'n2', 'n3', 'n4'], cordoned: [] });
  expect([...new Set(holders)]).toEqual([OURS]);
  expect(holder()).toBe('');
});

test.each([
  ['releases', releases, OURS],
  ['deletes', deletes, ''],
])("without the collection's namespace, the playbook creates the Lease and %s it", async (_, end, last) => {
  api = new FakeCluster(1);
  expect(await run(withLease(end))).toMatchObject({ result: 'applied', failures: [] });
  expect([holders[0], holders.at(-1)]).toEqual(['', last]);
});

test('the only server may still be down when the command returns', async () => {
  fleet = new MaintainedFleet(['SS']);
  const command: Command = (simulation, request) => {
    api.down.add('n1');
    void pause(200).then(() => api.down.clear());
    return playbook(simulation, request);
  };
  expect(await run(command, { intent: { ignorePreflight: ['api-outage'] } })).toMatchObject({ result: 'applied' });
  expect([...new Set(holders)]).toEqual([OURS]);
});

test('the run waits for another program that has taken the Lease meanwhile', async () => {
  const regrades: Command = () => {
    setHolder('n4');
    void pause(600).then(() => setHolder(''));
    return undefined;
  };
  expect(await run(withLease(regrades), { host: 'n2' })).toMatchObject({ result: 'applied' });
  expect(api.progress).toEqual(['Waiting for n4 (Lease kube-system/fleet-regrade) to release the lock.']);
  expect([...new Set(holders)]).toEqual([OURS]);
});

test('if that program outlasts lock-timeout, no step follows, and the next run does not repeat the command', async () => {
  const { failures, log } = await run(withLease(() => void setHolder('n4')));
  expect(failures).toEqual([{ kind: 'lock-unavailable', reason: expect.stringMatching(/by n4 .* waited 30 min/) }]);
  expect(log.at(-1)).toBe('run-command n2');
  expect(holder()).toBe('n4');
  setHolder('');
  expect(await run(withLease(releases))).toMatchObject({ result: 'applied' });
  expect(fleet.summary).toMatchObject({ restarted: ['n1', 'n2', 'n3', 'n4'], cordoned: [] });
});

test('a failed playbook that keeps the Lease is the cause, and the run ends at once', async () => {
  const { failures, seconds, log } = await run(withLease(() => failed('It exited.')));
  const reason = expect.stringMatching(
    /^It exited\. The cluster is locked by server-turn\/n2\/abc .*\)\. Retry .*delete/,
  );
  expect(failures).toMatchObject([{ kind: 'step', step: { action: 'run-command' }, reason }]);
  expect(seconds).toBeLessThan(200);
  expect(log.at(-1)).toBe('run-command n2');
  expect(holder()).toBe(TURN);
});

test.each([
  ['free', '', OURS],
  ['held', TURN, TURN],
])('a command that fails before the restart is followed by an uncordon, with the Lease %s', async (_, left, last) => {
  const { failures, log } = await run(() => {
    setHolder(left);
    return failed('It exited.');
  });
  expect(failures).toMatchObject([{ kind: 'step', step: { action: 'run-command' } }]);
  expect([log.at(-1), holders.at(-1)]).toEqual(['uncordon n2', last]);
  expect(holder()).toBe(left);
});

test.each(['', TURN])('a cancelled run tries once to take the Lease, whose holder is "%s"', async (left) => {
  let isCancelled = false;
  const command: Command = () => {
    setHolder(left);
    api.calls.length = 0;
    isCancelled = true;
    return failed('It was stopped.');
  };
  const { cancelled, seconds } = await run(command, { killedAt: () => isCancelled });
  expect([cancelled, seconds < 10]).toEqual([true, true]);
  expect(api.calls.some((call) => /patch .*fleet-regrade.*actions\/runs\/1/.test(call))).toBe(left === '');
  expect(holder()).toBe(left);
});

test('the command does not run if the Lease cannot be released', async () => {
  const isRelease = (command: string): boolean => /fleet-regrade.*"holderIdentity":null/.test(command);
  let refusals = 0;
  api.intercept = (command) => (isRelease(command) && refusals++ < 7 ? { kind: 'refused', why: 'busy' } : null);
  const { failures, log } = await run(playbook);
  expect(failures).toMatchObject([{ reason: expect.stringContaining('Could not release the Lease') }]);
  expect(log).not.toContain('run-command n2');
  expect(fleet.summary.cordoned).toEqual([]);
});
