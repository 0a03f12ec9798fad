import { afterAll, beforeAll, expect, inject, vi } from 'vitest';
import type { Step } from '#core/operations/step.js';
import { runHere } from '../helpers/run-here.js';
import { type Fleet, isNative } from '../test-fleet/fleet.js';
import { roleDirectory } from './host-state.js';
import { expectInService } from './in-service.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectResult, SERVER_START, stages } from './scenario.js';

// A promotion that fails at each of its steps. The executor runs in this process, so that a step can be made to fail.

const fault = vi.hoisted(() => ({ step: '' }));
vi.mock('#engine/reconcile/executor/execute.js', async (importOriginal) => {
  const { applyCluster } = await importOriginal<typeof import('#engine/reconcile/executor/execute.js')>();
  const failsOnce = (step: Partial<Step>) => {
    if ([step.action, 'role' in step ? step.role : []].flat().join(' ') !== fault.step) return null;
    fault.step = '';
    return { ok: false, kind: 'failed', reason: 'Injected failure.' };
  };
  const wrap = (client) => ({
    ...client,
    executeStep: async (...args) => failsOnce(args[1]) ?? client.executeStep(...args),
    snapshot: async (...args) => failsOnce({ action: 'snapshot' }) ?? client.snapshot(...args),
  });
  return {
    applyCluster: (first, options) =>
      applyCluster(first, { ...options, hosts: wrap(options.hosts), cluster: wrap(options.cluster) }),
  };
});

const tool = inject('tool');
const stage = stages();
const PROMOTED = { 'mini-3': 'server' } as const;
const SERVERS = ['mini-1', 'mini-2'];

let managed: ManagedFleet;
let fleet: Fleet;
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 2, agents: 1 });
  fleet = managed.fleet;
  expectResult(await managed.dispatch({}), 'applied');
});
afterAll(() => managed?.close());

async function expectAgentRestored(): Promise<void> {
  await expectInService(fleet, 'mini-3');
  expect(await fleet.voters()).toEqual(SERVERS);
  if (!isNative(tool)) return;
  const { found, wanted } = await fleet.files('mini-3');
  expect(found).toEqual(wanted);
  expect(await fleet.machine('mini-3').run('ls /etc/github-runner')).not.toMatch(/backup|join.env/);
}

async function failAt(step: string): Promise<void> {
  fault.step = step;
  await managed.commit(PROMOTED);
  const { report, verdict } = await runHere({ mode: 'apply', ...(await managed.localInputs()) });
  expect(
    [verdict.exitCode, report.failures.map(({ cause }) => cause)],
    JSON.stringify(report.plan.clusters[0]?.refusals),
  ).toEqual([1, [expect.stringMatching(/: Injected failure\.$/)]]);
}

const BEFORE_JOIN = [
  'drain',
  'snapshot',
  'write-role nobody',
  'stop-service agent',
  'prepare-service server',
  ...(isNative(tool) ? [] : ['carry-volumes server']),
  'write-role server',
  'start-service server',
];
for (const step of inject('isFullSuite') ? BEFORE_JOIN : []) {
  stage(`a failure at ${step} leaves a working agent`, async () => {
    await failAt(step);
    await expectAgentRestored();
  });
}

stage('reverting the commit restores the agent after the run was killed', async () => {
  expect(await managed.apply(PROMOTED, {}, SERVER_START)).toMatch(/exit null$/);
  await managed.deleteLocks();
  expectResult(await managed.dispatch({}), 'applied');
  await expectAgentRestored();
});

if (isNative(tool)) {
  stage('a server whose etcd cannot start is rolled back, and the report quotes its log', async () => {
    await fleet.machine('mini-3').run('mount --bind /bin/false /opt/stand-in/bin/etcd');
    const { exitCode, outputs, log } = await managed.dispatch(PROMOTED);
    await fleet.machine('mini-3').run('umount /opt/stand-in/bin/etcd');
    expect({ exitCode, failedStep: outputs['failed-step'] }, log).toEqual({
      exitCode: 1,
      failedStep: 'start-service mini-3',
    });
    expect(log).toMatch(/The promotion failed on mini-3, which is back in service\.\s+k3s on mini-3 logged:\s+`/);
    await expectAgentRestored();
  });
}

for (const step of inject('isFullSuite') ? ['await-voter', 'settle', 'write-identity', 'uncordon'] : []) {
  stage(`a failure at ${step} leaves a working node, and the commit can be reverted`, async () => {
    // An identity from an earlier promotion would make its step unnecessary.
    const machine = fleet.machine('mini-3');
    await machine.run(`rm -f ${await roleDirectory(machine)}/cluster`);
    await failAt(step);
    await expectInService(fleet, 'mini-3');
    expect(await managed.apply()).toMatch(/exit 0$/);
    expect(await fleet.voters()).toEqual(SERVERS);
  });
}
