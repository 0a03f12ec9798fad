import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { OK } from '#core/operations/step-result.js';
import { Pods } from '../../../model/pods.js';
import { N1, until } from '../fake-cluster.js';

let pods: Pods;
beforeEach(() => {
  vi.useFakeTimers();
  pods = new Pods();
});
afterEach(() => {
  vi.useRealTimers();
});

const STEP = { host: 'mini4', why: '', action: 'uncordon', trial: 'first' };
const trial = (each = () => {}, api = pods.api()) => {
  const annotations = { 'fleet-role/cordoned-by': 'a run' };
  pods.put('nodes', {
    ...pods.get('nodes', 'mini4'),
    metadata: { name: 'mini4', annotations },
    spec: { unschedulable: true },
  });
  return until(api.executeStep([N1], STEP, 'mini4', []), () => {
    pods.pass(1);
    each();
  });
};
const leftovers = () => [...pods.list('jobs.batch'), ...pods.list('pods')];

it('passes as soon as the pod has its sandbox, and leaves nothing', async () => {
  expect([await trial(), leftovers(), pods.isCordoned('mini4')]).toEqual([OK, [], false]);
  expect(pods.seconds).toBeGreaterThan(0);
  expect(pods.seconds).toBeLessThan(5);
});

it("fails with the first line of the kubelet's reason", async () => {
  pods.sandboxErrorOn = () => 'Failed to create pod sandbox: no IP addresses\nin range';
  const { reason } = await trial();
  expect([reason, leftovers()]).toEqual([expect.stringMatching(/^mini4 cannot start a pod.*no IP addresses\. /), []]);
  expect(pods.isCordoned('mini4')).toBe(true);
});

it('waits for a network plugin that is still starting', async () => {
  pods.sandboxErrorOn = () => (pods.seconds < 200 ? 'connection refused' : undefined);
  expect([await trial(), pods.seconds >= 200]).toEqual([OK, true]);
});

it.each([90, 9999])('fails if the network plugin takes %i seconds to report its error', async (seconds) => {
  const { intercept } = pods;
  pods.sandboxErrorOn = () => 'the agent did not answer';
  pods.intercept = (command, respond) =>
    command.startsWith('get events') && pods.seconds < seconds ? { kind: 'ok', text: '' } : intercept(command, respond);
  expect([(await trial()).failsTrial, pods.isCordoned('mini4')]).toEqual([true, true]);
});

it.each(['create', 'get pods'])('neither passes nor blames the node while "%s" gets no answer', async (call) => {
  pods.intercept = (command) => (command.startsWith(call) ? { kind: 'timed-out', why: 'no answer' } : null);
  expect([(await trial()).failsTrial, pods.isCordoned('mini4')]).toEqual([undefined, true]);
});

it('passes if admission rejects the pod, and only the first one waits for that and reports it', async () => {
  pods.admitsPods = false;
  const api = pods.api();
  expect(await trial(undefined, api)).toEqual({ ok: true, rejection: expect.stringContaining('signed-images') });
  const firstSeconds = pods.seconds;
  expect([await trial(undefined, api), leftovers()]).toEqual([OK, []]);
  expect([firstSeconds >= 60, pods.seconds - firstSeconds < 5]).toEqual([true, true]);
});

it('takes place if admission rejects the pod only for a moment', async () => {
  [pods.admitsPods, pods.sandboxErrorOn] = [false, () => 'no IP addresses'];
  const result = await trial(() => {
    pods.admitsPods = pods.seconds > 30;
  });
  expect(result.failsTrial).toBe(true);
});

it('passes if admission rejects the Job', async () => {
  const { intercept } = pods;
  pods.intercept = (command, respond) =>
    command.startsWith('create') ? { kind: 'refused', why: '(Forbidden)' } : intercept(command, respond);
  expect(await trial()).toEqual({ ok: true, rejection: '(Forbidden)' });
});

it('is cleaned up by Kubernetes after a kill', async () => {
  pods.sandboxErrorOn = () => 'no IP addresses';
  await trial(() => {
    pods.isRunDead = true;
    pods.abort.abort();
  });
  expect(leftovers()).toHaveLength(2);
  pods.pass(660);
  expect(leftovers()).toEqual([]);
});
