import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest';
import { plainEvent } from '../helpers/events.js';
import { standInRelease } from '../helpers/mirror.js';
import type { Fleet, FleetOptions } from '../test-fleet/fleet.js';
import { file } from '../test-fleet/tools/tool.js';
import { DEPLOYMENTS, podTemplate, slowDeployment } from '../test-fleet/workloads.js';
import { instances, restartedSince } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { fewestReady, readyPods } from './ready-pods.js';
import { describeRun, expectRefusal, expectResult, stepsOf } from './scenario.js';

// Restarts of small clusters, in situations that public bug reports describe.

const tool = inject('tool');
let managed: ManagedFleet;
let fleet: Fleet;

/** The tests of a group share one adopted fleet. */
function useFleet(options: Omit<FleetOptions, 'tool'>): void {
  beforeAll(async () => {
    managed = await ManagedFleet.start({ tool, ...options });
    ({ fleet } = managed);
    expectResult(await managed.dispatch({}), 'applied');
  });
  afterAll(() => managed?.close());
}

async function restart(inputs: Record<string, string> = {}, options = {}) {
  const event = plainEvent('workflow_dispatch', await managed.commit());
  return managed.run(event, { inputs: { mode: 'restart', 'ignore-preflight': 'api-outage', ...inputs }, ...options });
}

const untilReady = (app: string, count: number) =>
  fleet.until(`${count} pods of ${app} are ready`, async () => (await readyPods(fleet, app)) === count);
const removeAfterwards = (object: string) =>
  onTestFinished(async () => {
    await fleet.kubectl(`delete ${object} --wait=false`);
    await fleet.kubectl('delete replicasets,pods --all --wait=false');
  });
const hostPath = (path: string) => ({
  mount: { volumeMounts: [{ name: 'host', mountPath: '/host' }] },
  volume: { volumes: [{ name: 'host', hostPath: { path, type: 'DirectoryOrCreate' } }] },
});
const containerOf = (name: string): string => fleet.machine('mini-1').container.replace(/mini-1$/, name);

describe('two nodes', () => {
  useFleet({ servers: 1, agents: 1, workloads: true });

  test('a restart does not put a newer binary into service', async () => {
    const machine = fleet.machine('mini-2');
    await machine.run('mv /usr/local/bin/k3s /root/k3s');
    await machine.put({ '/usr/local/bin/k3s': file(standInRelease('v1.99.1+k3s1'), 0o755) });
    onTestFinished(async () => void (await machine.run('mv /root/k3s /usr/local/bin/k3s')));
    const run = await restart();
    expectRefusal(run, 'preflight', ['mini-2']);
    expect(run.log).toContain('v1.99.1+k3s1');
  });

  test('a command that fails without touching k3s leaves no cordon', async () => {
    const run = await restart({ host: 'mini-2', command: 'test -e "ignored/$FLEET_ROLE_HOST"' });
    expect(run.outputs, describeRun(run)).toMatchObject({
      'failure-reason': expect.stringContaining('clean checkout'),
    });
    expect(await fleet.kubectl('get nodes')).not.toContain('SchedulingDisabled');
    expectResult(await restart({ abandon: 'true' }), 'applied');
  });

  test('the last ready replica is not evicted while the other one is still starting', async () => {
    await fleet.create(DEPLOYMENTS, slowDeployment('web', 30));
    removeAfterwards('deployment web');
    await untilReady('web', 2);
    // Neither replica fits the other node, so only a restart with a command evicts them.
    const command = `docker exec ${containerOf('$FLEET_ROLE_HOST')} systemctl try-restart 'k3s*.service'`;
    expect(await fewestReady(fleet, 'web', async () => expectResult(await restart({ command }), 'applied'))).toBe(1);
  });

  test('a DaemonSet that the restart breaks holds the next node back, until the wait is overridden', async () => {
    const { mount, volume } = hostPath('/run/probe');
    const readinessProbe = {
      exec: { command: ['/busybox', 'test', '!', '-e', '/host/broken'] },
      periodSeconds: 2,
      timeoutSeconds: 30,
    };
    const spec = podTemplate('storage', { ...mount, readinessProbe }, volume);
    await fleet.create('/apis/apps/v1/namespaces/default/daemonsets', { metadata: { name: 'storage' }, spec });
    removeAfterwards('daemonset storage');
    await untilReady('storage', 2);
    const before = await instances(fleet, tool);
    const script = `[ "$0" != mini-1 ] || touch /run/probe/broken; systemctl restart $(systemctl list-units --plain --no-legend "k3s*" | cut -d " " -f 1)`;
    const command = `docker exec ${containerOf('$FLEET_ROLE_HOST')} sh -c '${script}' "$FLEET_ROLE_HOST"`;
    const killWhen = (log: string) => /Waiting for .*DaemonSet default\/storage \(0 of 1 pods ready/.test(log);
    const cancelled = await restart({ command }, { killWhen, signal: 'SIGINT' });
    expect(cancelled.log).toSatisfy(killWhen);
    expect(await restartedSince(fleet, tool, before)).toEqual(['mini-1']);
    const resumed = await restart({ command, 'ignore-preflight': 'api-outage,workloads' });
    expectResult(resumed, 'applied');
    expect(stepsOf(resumed).filter((step) => step.startsWith('run-command'))).toEqual(['run-command mini-2']);
  });

  test('an agent that is not Ready can be restarted by name', async () => {
    await fleet.machine('mini-2').run('pkill -STOP -x kubelet');
    await fleet.until('mini-2 is not Ready', async () => String(await fleet.ready()) === 'mini-1');
    expectResult(await restart({ host: 'mini-2' }), 'applied');
    expect(await fleet.ready()).toEqual(['mini-1', 'mini-2']);
  });
});

describe('one node', () => {
  useFleet({ servers: 1, agents: 0, workloads: true });
  const TLS = '/var/lib/rancher/k3s/server/tls';
  /** The pod cannot serve TLS, so the host answers for it, but only while the pod runs. */
  const WEBHOOK = `const fs = require('fs');
    const pair = { cert: fs.readFileSync('${TLS}/serving-kube-apiserver.crt'), key: fs.readFileSync('${TLS}/serving-kube-apiserver.key') };
    require('https').createServer(pair, async (request, response) => {
      if (!fs.existsSync('/run/hook/up')) return request.socket.destroy();
      const { apiVersion, kind, request: { uid } } = await require('stream/consumers').json(request);
      response.setHeader('content-type', 'application/json');
      response.end(JSON.stringify({ apiVersion, kind, response: { uid, allowed: true } }));
    }).listen(9443, '127.0.0.1');`;

  beforeAll(async () => {
    const machine = fleet.machine('mini-1');
    await machine.put({ '/opt/hook.cjs': file(WEBHOOK) });
    // The stand-in turns webhooks off. This mount is private to the machine.
    await machine.run(`source=/opt/stand-in/k3s/control-plane.mjs
      sed '/admissionregistration/d; /ValidatingAdmissionWebhook/d' $source >/opt/control-plane.mjs &&
      mount --bind /opt/control-plane.mjs $source && systemctl restart k3s &&
      systemd-run /opt/stand-in/bin/node /opt/hook.cjs`);
    const { mount, volume } = hostPath('/run/hook');
    const life = 'trap "/busybox rm /host/up; exit" TERM; /busybox touch /host/up; /busybox sleep 86400 & wait';
    const spec = podTemplate(
      'hook',
      { ...mount, command: ['/busybox', 'sh', '-c', life] },
      { ...volume, terminationGracePeriodSeconds: 30 },
    );
    await fleet.create(DEPLOYMENTS, { metadata: { name: 'hook' }, spec });
    await untilReady('hook', 1);
    const webhook = {
      name: 'nodes.example.org',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      failurePolicy: 'Fail',
      clientConfig: { url: 'https://127.0.0.1:9443', caBundle: btoa(await machine.run(`cat ${TLS}/server-ca.crt`)) },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['nodes'] }],
      matchConditions: [
        { name: 'cordon', expression: 'has(object.spec.unschedulable) != has(oldObject.spec.unschedulable)' },
      ],
    };
    const configurations = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
    await fleet.create(configurations, { metadata: { name: 'hook' }, webhooks: [webhook] });
    await setTimeout(2000);
  });

  test('a plain restart evicts nothing', async () => {
    const [{ uid }] = await fleet.pods('hook');
    expectResult(await restart(), 'applied');
    expect(await fleet.pods('hook')).toMatchObject([{ uid, isTerminating: false }]);
  });

  test('an evicted webhook that guards Nodes does not keep the node cordoned', async () => {
    const run = await restart({ command: `docker exec ${containerOf('$FLEET_ROLE_HOST')} systemctl restart k3s` });
    expectResult(run, 'applied');
    expect(run.log).toContain('Waiting for an admission webhook');
    expect(await fleet.kubectl('get nodes')).not.toContain('SchedulingDisabled');
  });
});
