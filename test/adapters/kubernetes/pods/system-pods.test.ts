import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { failed, OK } from '#core/operations/step-result.js';
import { FakeCluster, N1, until } from '../fake-cluster.js';
import { putDnsDeployment, putDnsPod, putPod, READY, waiting } from '../objects.js';

let cluster: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  cluster = new FakeCluster(1);
  cluster.node('mini');
  putPod(cluster, 'web');
});
afterEach(() => {
  vi.useRealTimers();
});

const execute = (step: object, each?: (second: number) => unknown) =>
  until(cluster.api().executeStep([N1], { host: 'mini', why: '', ...step }, 'mini', []), each);
const drain = (each?: (second: number) => unknown, more = {}) =>
  execute({ action: 'drain', pods: 'must-leave', waits: false, ...more }, each);
const exists = (name: string) => cluster.get('pods', name, 'apps') !== null;

describe('the drain of the node with the only DNS pod', () => {
  const LABELS = { 'k8s-app': 'kube-dns', 'pod-template-hash': 'a' };
  const RELEASED = { 'k8s-app': 'kube-dns', 'fleet-role/pod-template-hash': 'a' };
  const labels = () => cluster.get('pods', 'coredns-a-1', 'kube-system')?.metadata.labels;
  const replace = (status: object = READY) => putDnsPod(cluster, 'coredns-a-2', 'n1', status);
  const putOld = (labels: object, owner: string | null) =>
    putPod(cluster, 'coredns-a-1', { owner, metadata: { namespace: 'kube-system', labels }, status: READY });
  const leaveKilledRun = () => {
    cluster.node('mini', { annotations: { 'fleet-role/cordoned-by': 'run' } }, { unschedulable: true });
    putOld(RELEASED, null);
  };
  beforeEach(() => {
    putDnsDeployment(cluster, { a: 1 });
    putDnsPod(cluster, 'coredns-a-1', 'mini');
  });

  it.each([
    ['a first run', () => {}],
    ['the run after a kill', leaveKilledRun],
  ])('evicts it only once its replacement is ready, in %s', async (_, arrange) => {
    arrange();
    const deployment = cluster.get('deployments.apps', 'coredns', 'kube-system');
    const seen: unknown[] = [];
    const result = await drain((second) => {
      if (second <= 40) seen.push(labels());
      replace(second < 40 ? waiting('ContainerCreating') : READY);
    });
    expect([result, labels(), exists('web')]).toEqual([OK, undefined, false]);
    expect(seen).toEqual(Array(41).fill(RELEASED));
    expect(cluster.get('deployments.apps', 'coredns', 'kube-system')).toBe(deployment);
  });

  it.each([false, true])('changes nothing if the replacement never starts (cordoned before: %s)', async (cordoned) => {
    cluster.node('mini', {}, { unschedulable: cordoned });
    const result = await drain(() => replace(waiting('ImagePullBackOff')));
    expect(result).toEqual(
      failed(expect.stringMatching(/on n1 is in ImagePullBackOff.*ignore-preflight: cluster-dns/)),
    );
    expect([labels(), exists('web')]).toEqual([LABELS, true]);
  });

  it('returns the pod to its ReplicaSet after a cancellation', async () => {
    expect(await drain((second) => second === 5 && cluster.abort.abort())).toMatchObject({ ok: false });
    await vi.advanceTimersByTimeAsync(10_000);
    expect(labels()).toEqual(LABELS);
  });

  it.each([
    [READY, undefined],
    [{}, LABELS],
  ])('leaves no released pod when a killed run is abandoned (%#)', async (status, expected) => {
    leaveKilledRun();
    replace(status);
    expect([await execute({ action: 'uncordon' }), labels()]).toEqual([OK, expected]);
  });

  it.each([
    ['its check is overridden', () => {}, { overrides: ['cluster-dns'] }],
    ['it keeps running', () => {}, { pods: 'keep-running' }],
    ['the other node is tainted', () => cluster.node('n1', {}, { taints: [{ key: 'a', effect: 'NoSchedule' }] }), {}],
    [
      'a second pod is on a node that is down',
      () => [replace(), cluster.put('nodes', { metadata: { name: 'n1' } })],
      {},
    ],
    ['it has no controller', () => putOld(LABELS, null), {}],
  ])('leaves it in place if %s', async (_, arrange, step) => {
    arrange();
    expect([await drain(undefined, step), labels(), exists('web')]).toEqual([OK, LABELS, false]);
  });

  it('needs no handover if another pod is ready', async () => {
    replace();
    expect([await drain(), labels()]).toEqual([OK, undefined]);
    expect(cluster.calls.join()).not.toContain('patch pod');
  });

  it("waits after the eviction if the pod is not a Deployment's", async () => {
    putOld({ 'k8s-app': 'kube-dns' }, 'StatefulSet');
    const started = Date.now();
    expect(await drain((second) => second === 30 && replace())).toEqual(OK);
    expect(Math.round((Date.now() - started) / 10_000)).toBe(3);
  });
});

describe('a helm-install Job', () => {
  const helm = (status: object) => putPod(cluster, 'helm-install-traefik-1', { owner: 'Job', status });

  it('finishes before the evictions', async () => {
    helm(READY);
    const started = Date.now();
    expect(await drain((second) => second === 50 && exists('web') && helm({ phase: 'Succeeded' }))).toEqual(OK);
    expect([Date.now() - started >= 50_000, exists('web')]).toEqual([true, false]);
  });

  it.each([{}, { pods: 'keep-running', onlyCordons: true }])(
    'that does not finish fails the drain %j, and keeps running',
    async (step) => {
      helm(READY);
      expect(await drain(undefined, step)).toEqual(
        failed(
          expect.stringMatching(/Helm was still running.*"kubectl logs -n apps helm-install-traefik-1".*uncordoned/),
        ),
      );
      expect(exists('helm-install-traefik-1')).toBe(true);
    },
  );

  it('that keeps failing is evicted between two attempts', async () => {
    helm(waiting('CrashLoopBackOff'));
    expect([await drain(), exists('helm-install-traefik-1')]).toEqual([OK, false]);
  });
});
