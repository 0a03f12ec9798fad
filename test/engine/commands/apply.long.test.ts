import { rm } from 'node:fs/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as hostsModule from '#adapters/hosts/hosts.js';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import type { Step } from '#core/operations/step.js';
import { makePlan } from '#core/plan/make-plan.js';
import { unknown } from '#core/state/observed/known.js';
import * as executeModule from '#engine/reconcile/executor/execute.js';
import { GitRepository } from '../../helpers/git-server.js';
import { runHere } from '../../helpers/run-here.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { KNOWN_HOSTS } from '../../helpers/unreachable-fleet.js';
import { Simulation } from '../../model/clients.js';
import { type Machine, machineOf, UNMANAGED, withMachine } from '../../model/fleet.js';
import { fleetOf } from '../../model/run.js';

const FIVE = '[server] n1 n2 n3 [agent] n4 n5';
const FOUR = '[server] n1 n2 n3 [agent] n4';

/** The real commands and a real git repository, with the model's three servers and two agents. */
async function simulatedFleet(applied: string | null) {
  const folder = await temporaryFolder('apply');
  onTestFinished(() => void vi.restoreAllMocks());
  onTestFinished(() => rm(folder, { recursive: true }));
  const repository = await GitRepository.create(folder);
  const commit = (groups: string) =>
    repository.commit({ 'hosts.ini': `${groups} [all:vars] fleet_role_enabled=true`.replaceAll(' ', '\n') });
  const failing = new Set<string>();
  const inject = ({ action, host }: Step) => (failing.has(`${action} ${host}`) ? 'fail' : undefined);
  const simulation = new Simulation(fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd: true }), { inject });
  const first = await commit(applied ?? FIVE);
  simulation.configMap = applied === null ? null : { commit: first, repository: 'fleet' };
  return {
    first,
    commit,
    failing,
    recorded: () => simulation.configMap,
    machine: (name: string) => machineOf(simulation.state, name),
    change(name: string, patch: Partial<Machine>) {
      simulation.state = withMachine(simulation.state, name, patch);
    },
    async run(ref: string, inputs = {}) {
      // The simulation builds on the real cluster client.
      vi.spyOn(clusterModule, 'createClusterApi').mockRestore();
      const { hosts, cluster } = simulation.clients({ commit: ref, repository: 'fleet' });
      vi.spyOn(hostsModule, 'createHosts').mockReturnValue({ ...hosts, metrics: async () => unknown('not simulated') });
      vi.spyOn(clusterModule, 'createClusterApi').mockReturnValue(cluster);
      const { verdict, json } = await runHere({ mode: 'apply', repository: folder, ref, ...KNOWN_HOSTS, ...inputs });
      return { ...json.clusters[0], result: verdict.result, later: json.clusters.slice(1) };
    },
  };
}

const noteOf = (code: string, text: string) =>
  expect.arrayContaining([expect.objectContaining({ code, message: expect.stringContaining(text) })]);

describe('a sleeping agent', () => {
  test('does not fail a move, after which older commits are refused and drift reports only the agent', async () => {
    const fleet = await simulatedFleet(FIVE);
    fleet.change('n5', { at: 'cut' });
    const moved = await fleet.commit('[server] n1 n2 n4 [agent] n3 n5');
    expect(await fleet.run(moved)).toMatchObject({
      result: 'applied',
      notes: noteOf('unreachable', 'The agent is skipped.'),
    });
    expect(await fleet.run(fleet.first)).toMatchObject({ steps: [], refusals: [{ code: 'rollback' }] });
    expect(await fleet.run(moved, { mode: 'drift' })).toMatchObject({
      steps: [],
      refusals: [],
      notes: expect.arrayContaining([expect.objectContaining({ code: 'unreachable', hosts: ['n5'] })]),
    });
  });

  test('gets its new join URL when it is back, and every run until then says so', async () => {
    const fleet = await simulatedFleet(FIVE);
    fleet.change('n5', { at: 'cut' });
    const moved = await fleet.commit('[server] n2 n3 n4 [agent] n1 n5');
    for (const result of ['applied', 'unchanged'])
      expect(await fleet.run(moved)).toMatchObject({
        result,
        notes: noteOf('unreachable', 'still have to be updated'),
      });
    fleet.change('n5', { at: 'up' });
    expect(await fleet.run(moved)).toMatchObject({ result: 'applied' });
    expect(fleet.machine('n5').join).toBe('n2');
    expect(fleet.recorded()).not.toHaveProperty('pending');
  });

  test('is promoted by a later run, and nothing changes until then', async () => {
    const fleet = await simulatedFleet(FIVE);
    fleet.change('n5', { at: 'cut' });
    const moved = await fleet.commit('[server] n1 n2 n5 [agent] n3 n4');
    expect(await fleet.run(moved)).toMatchObject({
      result: 'refused',
      steps: [],
      notes: noteOf('pending-change', 'n5'),
    });
    fleet.change('n5', { at: 'up' });
    expect(await fleet.run(moved)).toMatchObject({ result: 'applied' });
  });

  test('does not block the adoption of the others', async () => {
    const fleet = await simulatedFleet(null);
    fleet.change('n4', UNMANAGED);
    fleet.change('n5', { ...UNMANAGED, at: 'cut' });
    expect(await fleet.run(fleet.first)).toMatchObject({
      result: 'applied',
      notes: noteOf('unreachable', 'still have to be'),
    });
    expect(fleet.recorded()).toMatchObject({ commit: fleet.first });
    fleet.change('n5', { at: 'up' });
    await fleet.run(fleet.first);
    expect(fleet.machine('n5')).toMatchObject({ guarded: true, roleFile: 'agent' });
  });

  test('that was removed is stopped when it is back', async () => {
    const fleet = await simulatedFleet(FIVE);
    fleet.change('n5', { at: 'cut' });
    expect(await fleet.run(await fleet.commit(FOUR))).toMatchObject({ result: 'applied' });
    const later = await fleet.commit(`${FOUR} #later`);
    expect(await fleet.run(later)).toMatchObject({
      result: 'unchanged',
      changes: [],
      notes: noteOf('pending-change', 'n5'),
    });
    fleet.change('n5', { at: 'up' });
    expect(await fleet.run(later)).toMatchObject({ result: 'applied', changes: [{ kind: 'removed', host: 'n5' }] });
    expect(fleet.machine('n5')).toMatchObject({ agent: 'off', roleFile: 'nobody' });
    expect(fleet.recorded()).not.toHaveProperty('pending');
  });

  test('that was removed is not forgotten by disabling fleet-role', async () => {
    const fleet = await simulatedFleet(FIVE);
    fleet.change('n5', { at: 'cut' });
    await fleet.run(await fleet.commit(FOUR));
    const off = `${FOUR} [server:vars] fleet_role_enabled=false [agent:vars] fleet_role_enabled=false`;
    const refused = { steps: [], refusals: [{ code: 'pending-change', hosts: ['n5'] }] };
    expect(await fleet.run(await fleet.commit(off))).toMatchObject(refused);
    fleet.change('n5', { at: 'up' });
    expect(await fleet.run(await fleet.commit(FOUR))).toMatchObject({ result: 'applied' });
    expect(fleet.machine('n5').agent).toBe('off');
    expect(await fleet.run(await fleet.commit(off))).toMatchObject({ result: 'applied' });
  });

  test('that was removed and is lost lets fleet-role be disabled with force-unreachable', async () => {
    const fleet = await simulatedFleet(FIVE);
    fleet.change('n5', { at: 'cut' });
    await fleet.run(await fleet.commit(FOUR));
    const off = await fleet.commit(
      `${FOUR} [server:vars] fleet_role_enabled=false [agent:vars] fleet_role_enabled=false`,
    );
    expect(await fleet.run(off, { 'force-unreachable': 'true' })).toMatchObject({ result: 'applied' });
    expect(fleet.recorded()).toBeNull();
  });

  test.each([
    { name: 'with force-unreachable', patch: {}, inputs: { 'force-unreachable': 'true' } },
    { name: 'if it comes back in another cluster', patch: { at: 'up', trusts: 1 } as const, inputs: {} },
  ])('that was removed is forgotten $name', async ({ patch, inputs }) => {
    const fleet = await simulatedFleet(FIVE);
    fleet.change('n5', { at: 'cut' });
    const removed = await fleet.commit(FOUR);
    await fleet.run(removed);
    expect(fleet.recorded()).toHaveProperty('pending');
    fleet.change('n5', patch);
    expect(await fleet.run(removed, inputs)).toMatchObject({ result: 'unchanged', steps: [] });
    expect(fleet.recorded()).not.toHaveProperty('pending');
  });
});

describe('after an unfinished commit', () => {
  test('that changed a role, older commits are refused, and drift does not propose the reverse move', async () => {
    const fleet = await simulatedFleet(FIVE);
    const moved = await fleet.commit('[server] n1 n2 n4 [agent] n3 n5');
    fleet.failing.add('uncordon n3');
    expect(await fleet.run(moved)).toMatchObject({ result: 'failed' });
    fleet.failing.clear();
    expect(await fleet.run(fleet.first)).toMatchObject({ steps: [], refusals: [{ code: 'rollback' }] });
    expect(await fleet.run(moved, { mode: 'drift' })).toMatchObject({ steps: [{ action: 'uncordon', host: 'n3' }] });
    expect(await fleet.run(fleet.first, { 'allow-rollback': 'true' })).toMatchObject({ result: 'applied' });
    expect(await fleet.run(fleet.first)).toMatchObject({ result: 'unchanged', refusals: [] });
  });

  test('that added a host, a later commit removes that host', async () => {
    const fleet = await simulatedFleet(FOUR);
    fleet.change('n5', UNMANAGED);
    fleet.failing.add('install-guards n5');
    expect(await fleet.run(await fleet.commit(FIVE))).toMatchObject({ result: 'failed' });
    fleet.failing.clear();
    expect(await fleet.run(await fleet.commit(FOUR))).toMatchObject({ result: 'applied' });
    expect(fleet.machine('n5').agent).toBe('off');
  });
});

test('a Node that no applied commit lists is reported', async () => {
  const fleet = await simulatedFleet(FOUR);
  expect(await fleet.run(fleet.first)).toMatchObject({ result: 'unchanged', notes: noteOf('unlisted-node', 'n5') });
});

test.each([
  { name: 'a failure in one cluster stops the apply before the next', fails: true, inputs: {}, expected: ['alpha'] },
  { name: 'a refusal that changed nothing does not', fails: false, inputs: {}, expected: ['alpha', 'beta'] },
  {
    name: "a rejoin runs only on its host's cluster",
    fails: false,
    inputs: { mode: 'rejoin', host: 'n5' },
    expected: ['beta'],
  },
])('$name', async ({ fails, inputs, expected }) => {
  const fleet = await simulatedFleet('[alpha] n4 [beta] n5 [all:vars] k3s_control_node=true');
  const applied: string[] = [];
  vi.spyOn(executeModule, 'applyCluster').mockImplementation(async ({ input, intent, observed }) => {
    applied.push(input.desired.cluster.name);
    return {
      plan: makePlan(input, intent, observed),
      failures: fails ? [{ kind: 'lock-lost', reason: 'Quorum was lost.' }] : [],
    };
  });
  await fleet.run(fleet.first, { 'cluster-groups': 'alpha,beta', ...inputs });
  expect(applied).toEqual(expected);
});

test('a later cluster says why its steps did not run', async () => {
  const fleet = await simulatedFleet('[alpha] n5 [beta] n1 n2 n3 [all:vars] k3s_control_node=true');
  fleet.change('n2', { roleFile: null });
  vi.spyOn(executeModule, 'applyCluster').mockImplementationOnce(async ({ input, intent, observed }) => ({
    plan: makePlan(input, intent, observed),
    failures: [{ kind: 'lock-lost', reason: 'Quorum was lost.' }],
  }));
  const run = await fleet.run(fleet.first, { 'cluster-groups': 'alpha,beta' });
  expect(run).toMatchObject({ result: 'failed', later: [{ refusals: [{ code: 'earlier-cluster' }] }] });
  expect(fleet.machine('n2').roleFile).toBeNull();
});

describe('an edit since the last applied commit', () => {
  test('is checked like a pull request, however many commits follow it', async () => {
    const fleet = await simulatedFleet(FIVE);
    await fleet.commit(`${FOUR} [gpu_workers] n5`);
    const later = await fleet.commit(`${FOUR} [gpu_workers] n5 [printers] p1`);
    expect(await fleet.run(later)).toMatchObject({
      result: 'refused',
      steps: [],
      problems: [{ code: 'other-groups', hosts: ['n5'] }],
    });
    expect(fleet.recorded()?.commit).toBe(fleet.first);
    const corrected = await fleet.commit(`${FOUR} [gpu_workers] n5 [agent:children] gpu_workers`);
    expect(await fleet.run(corrected)).toMatchObject({ steps: [], problems: [] });
    expect(fleet.recorded()?.commit).toBe(corrected);
  });

  test.each([
    ['v1.31.2+k3s1', ['The declared version is older than v1.33.6+k3s1', 'changes from']],
    // The edit follows the advice to take a stepping stone, and the earlier target never ran.
    ['v1.33.7+k3s3', ['changes from']],
    ['v1.33.6+k3s1', []],
  ])('judges a change to %s from the running version', async (version, messages) => {
    const fleet = await simulatedFleet(`${FIVE} [all:vars] k3s_version=v1.34.2+k3s1`);
    const k3s = { installed: 'v1.33.6+k3s1', running: 'v1.33.6+k3s1', starts: 0 };
    for (const name of ['n1', 'n2', 'n3', 'n4', 'n5']) fleet.change(name, { k3s });
    const edited = await fleet.commit(`${FIVE} [all:vars] k3s_version=${version}`);
    const { warnings } = await fleet.run(edited, { 'dry-run': 'true' });
    expect(warnings.map(({ message }) => message)).toEqual(messages.map((text) => expect.stringContaining(text)));
  });
});
