import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { NO_TURN } from '#core/operations/step.js';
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

const turn = { ...NO_TURN, upgradedRole: 'agent' };
const STEP = { host: 'mini4', why: '', action: 'await-workloads', ifUnready: 'fails', turn };
const trial = (each = () => {}) =>
  until(pods.api().executeStep([N1], STEP, 'mini4', []), () => {
    pods.pass(1);
    each();
  });
const leftovers = () => [...pods.list('jobs.batch'), ...pods.list('pods')];

it('passes as soon as the pod has its sandbox, and leaves nothing', async () => {
  expect([await trial(), leftovers()]).toEqual([OK, []]);
  expect(pods.seconds).toBeGreaterThan(0);
  expect(pods.seconds).toBeLessThan(5);
});

it("fails with the first line of the kubelet's reason", async () => {
  pods.sandboxErrorOn = () => 'Failed to create pod sandbox: no IP addresses\nin range';
  const { reason } = await trial();
  expect([reason, leftovers()]).toEqual([expect.stringMatching(/^mini4 cannot start a pod.*no IP addresses\. /), []]);
});

it('waits for a network plugin that is still starting', async () => {
  pods.sandboxErrorOn = () => (pods.seconds < 200 ? 'connection refused' : undefined);
  expect([await trial(), pods.seconds >= 200]).toEqual([OK, true]);
});

it('passes if admission rejects the pod', async () => {
  pods.admitsPods = false;
  expect([await trial(), leftovers()]).toEqual([OK, []]);
});

it('passes if admission rejects the Job', async () => {
  pods.intercept = (command) => (command.startsWith('create') ? { kind: 'refused', why: '(Forbidden)' } : null);
  expect([await trial(), pods.calls.some((call) => call.includes('create'))]).toEqual([OK, true]);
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
