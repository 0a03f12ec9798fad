import { expect } from 'vitest';
import type { ActionResult, RunActionOptions } from '../helpers/action.js';
import { until } from '../helpers/command.js';
import { plainEvent, scheduleEvent } from '../helpers/events.js';
import { validStatus } from '../helpers/status-schema.js';
import { servers } from '../test-fleet/tools/tool.js';
import { listOutagesWhileWriting, nodeStates, whileWriting } from './api-writer.js';
import { untilScriptsEnd } from './host-state.js';
import type { ManagedFleet, Proposal } from './managed-fleet.js';
import { REVIEWED } from './merges.js';
import { describeRun, expectResult, stepsOf } from './scenario.js';

// Pull requests that change only the k3s version of a fleet with `fleet_role_upgrade`, under any runtime. A version is
// written as a Node reports it, such as v1.34.1+k3s1.

/** An adopted fleet with `fleet_role_upgrade: true`, and what depends on its runtime. */
export interface UpgradingFleet {
  readonly managed: ManagedFleet;
  /** The inputs that the workflow gives to every run that reaches the hosts. */
  readonly inputs: Readonly<Record<string, string>>;
  /** Declares a version for every host in the next commit. */
  declare(version: string): Promise<void>;
  /** How often k3s has been started on the host, counted without any of fleet-role's code. */
  countStarts(host: string): Promise<number>;
}

type Workflow = Pick<UpgradingFleet, 'managed' | 'inputs'>;

/**
 * Merges a release that the hosts cannot get with these `inputs`, and lets a night pass. Returns an unrelated pull
 * request, whose check shows the upgrade too.
 */
export async function stallUpgrade(subject: UpgradingFleet, version: string, inputs = {}): Promise<Proposal> {
  const { managed, declare } = subject;
  const bump = await proposeUpgrade(managed, version, () => declare(version));
  const refused = await merge({ managed, inputs: { ...subject.inputs, ...inputs } }, bump);
  expect([refused.exitCode, refused.outputs.result], describeRun(refused)).toEqual([1, 'refused']);
  const nightly = await managed.run(scheduleEvent(await managed.git('rev-parse', 'main')), { inputs: subject.inputs });
  expect(nightly.exitCode, describeRun(nightly)).toBe(0);
  const recordedAt = managed.lastCheckRun.completedAt.replace('T', ' ').replace('Z', ' UTC');

  const edit = () => managed.shell("echo 'locale: C.UTF-8' >>inventory/group_vars/all.yml");
  const unrelated = await proposeUpgrade(managed, version, edit);
  expect(managed.lastCheckRun.title).toMatch(/^Merging installs a k3s release that was declared earlier/);
  expect(managed.lastCheckRun.summary.replaceAll('`', '')).toContain(recordedAt);
  return unrelated;
}

/** Merges a pull request whose check shows an upgrade that works. `options` are those of the push's run. */
export async function expectMergeToUpgrade(
  subject: UpgradingFleet,
  proposal: Proposal,
  version: string,
  options: RunActionOptions = {},
): Promise<ActionResult> {
  const { fleet } = subject.managed;
  const listStarts = await watchStarts(subject);
  let run!: ActionResult;
  await whileWriting(fleet, async () => {
    run = await merge(subject, proposal, options);
    expectResult(run, 'applied');
  });
  expect.soft(subject.managed.lastCheckRun).toMatchObject({
    conclusion: 'success',
    title: expect.stringMatching(/^Applied: Upgrade /),
  });
  expect(await listStarts()).toEqual([...fleet.machines.keys()]);
  await expectHealthy(subject, version);
  return run;
}

/**
 * Merges a release on which k3s exits at start, then an unrelated edit, and then the revert that the report advises.
 */
export async function expectCrashToBeRolledBack(subject: Omit<UpgradingFleet, 'countStarts'>, crashing: string) {
  const { managed, declare } = subject;
  const { fleet } = managed;
  const before = await nodeStates(fleet);
  const [{ version: working }] = before;

  const failed = await merge(subject, await managed.propose(() => declare(crashing)));
  expect([failed.exitCode, failed.outputs.result], describeRun(failed)).toEqual([1, 'failed']);
  expect(await nodeStates(fleet), describeRun(failed)).toEqual(before);
  const { conclusion, title, summary } = managed.lastCheckRun;
  const [restarted] = stepsOf(failed).filter((step) => step.startsWith('restart-service '));
  const host = restarted.split(' ')[1];
  expect
    .soft([conclusion, title])
    .toEqual(['failure', expect.stringContaining(`on ${host}, which is back on ${working}`)]);
  const shown = summary.split('<details')[0].replaceAll('`', '');
  expect
    .soft(shown)
    .toMatch(
      /logged: panic: \S+ cannot start.*The control plane works.*- To retry.*- To give this release up, revert/s,
    );

  const unrelated = await managed.propose(() => managed.shell("echo 'timezone: UTC' >>inventory/group_vars/all.yml"));
  expect([unrelated.run.outputs.result, managed.lastCheckRun.conclusion]).toEqual(['refused', 'failure']);
  const refused = await merge(subject, unrelated);
  expect([refused.outputs.result, stepsOf(refused)], describeRun(refused)).toEqual(['refused', []]);

  const revert = await managed.propose(() => declare(working));
  expect([revert.run.exitCode, managed.lastCheckRun.conclusion], describeRun(revert.run)).toEqual([0, 'success']);
  expectResult(await merge(subject, revert), 'unchanged');
  expect(managed.lastCheckRun.conclusion).toBe('success');
  await expectHealthy(subject, working);
}

/** Merges a release that crashes on the only server, kills the run before it can roll back, and merges the revert. */
export async function expectRevertToEndOutage(subject: Omit<UpgradingFleet, 'countStarts'>, crashing: string) {
  const { managed, declare } = subject;
  const { fleet } = managed;
  const [{ version: working }] = await nodeStates(fleet);
  const { compose } = fleet.toolOf('mini-1');
  const log = compose === undefined ? 'journalctl --unit=k3s --lines=50' : `docker logs ${compose.container}`;
  const hasCrashed = async () =>
    (await fleet.machine('mini-1').try(`${log} 2>&1 | grep -F 'panic: ${crashing} cannot start'`)).code === 0;

  const proposal = await managed.propose(() => declare(crashing));
  let isDown = false;
  const [killed] = await Promise.all([
    merge(subject, proposal, { killWhen: () => isDown }),
    until('k3s has crashed', hasCrashed, 600_000).then(() => {
      isDown = true;
    }),
  ]);
  await untilScriptsEnd(fleet);
  expect([killed.exitCode, await fleet.kubectl('get nodes')], killed.log).toEqual([null, null]);

  expectResult(await merge(subject, await managed.propose(() => declare(working))), 'applied');
  expect(managed.lastCheckRun.conclusion).toBe('success');
  await expectHealthy(subject, working);
}

/** Like `expectCrashToBeRolledBack`, while a client writes. Returns the name of the only server that has been down. */
export async function expectWayBackFromCrash(subject: UpgradingFleet, crashing: string): Promise<string> {
  const listStarts = await watchStarts(subject);
  const outages = await listOutagesWhileWriting(subject.managed.fleet, async () => {
    await expectCrashToBeRolledBack(subject, crashing);
  });
  expect(outages).toHaveLength(1);
  expect([...new Set(await listStarts())]).toEqual(outages);
  return outages[0];
}

/** Opens the pull request, and asserts that its check run shows the upgrade from the running version. */
async function proposeUpgrade(managed: ManagedFleet, version: string, edit: () => Promise<unknown>): Promise<Proposal> {
  const { fleet } = managed;
  const [{ version: running }] = await nodeStates(fleet);
  const proposal = await managed.propose(edit);
  expectResult(proposal.run, 'planned');

  const agents = fleet.cluster.nodes.filter(({ role }) => role === 'agent');
  const order = [...servers(fleet.cluster), ...agents].map(({ name }) => fleet.calls(name));
  const restarts = stepsOf(proposal.run).filter((step) => step.startsWith('restart-service '));
  expect.soft(restarts).toEqual(order.map((name) => `restart-service ${name}`));
  const { conclusion, title, summary } = managed.lastCheckRun;
  expect.soft([conclusion, title]).toEqual(['success', expect.stringMatching(`Upgrade ${order.join('.+')} to k3s`)]);
  expect.soft(summary.replace(/[`[]/g, '')).toContain(`from ${running} to ${version}`);
  expect.soft(summary).toContain('any server failure makes the API unavailable');
  expect.soft(summary).toContain(`(https://github.com/k3s-io/k3s/releases/tag/${version})`);
  return proposal;
}

function merge(
  { managed, inputs }: Workflow,
  proposal: Proposal,
  options: RunActionOptions = {},
): Promise<ActionResult> {
  return managed.merge(proposal, { ...options, inputs: { ...REVIEWED, ...inputs } });
}

export async function dispatch({ managed, inputs }: Workflow, form: Record<string, string>): Promise<ActionResult> {
  const event = plainEvent('workflow_dispatch', await managed.git('rev-parse', 'main'));
  return managed.run(event, { inputs: { ...REVIEWED, ...inputs, ...form } });
}

/** Returns a function that lists each host once for every start of its k3s from now on. */
async function watchStarts({ managed, countStarts }: UpgradingFleet): Promise<() => Promise<readonly string[]>> {
  const names = [...managed.fleet.machines.keys()];
  const count = () => Promise.all(names.map(countStarts));
  const before = await count();
  return async () => (await count()).flatMap((now, index) => Array(now - before[index]).fill(names[index]));
}

/** Asserts that every node is in service on this version, and that no upgrade or commit is left to finish. */
export async function expectHealthy(subject: Workflow, version: string): Promise<void> {
  const { managed } = subject;
  expect(await nodeStates(managed.fleet)).toEqual(
    Array(managed.fleet.machines.size).fill({ version, cordoned: false }),
  );
  const run = await dispatch(subject, { mode: 'status' });
  expect(run.outputs.result, describeRun(run)).toBe('healthy');
  const lastApplied = { commit: await managed.git('rev-parse', 'main') };
  expect(validStatus(run.outputs.status).clusters, run.log).toMatchObject([{ problems: [], lastApplied }]);
  expect(managed.github.violations).toEqual([]);
}

/**
 * Takes the agent mini-4 back to the release `older`, by its host `variables`. It then catches up while it is declared
 * to replace mini-3, on which `stopServer` has stopped k3s.
 */
export async function expectAgentToCatchUp(
  subject: UpgradingFleet,
  { older, variables, stopServer }: { older: string; variables: Record<string, string>; stopServer: string },
): Promise<void> {
  const { managed, inputs } = subject;
  const { fleet } = managed;
  const [{ version }] = await nodeStates(fleet);
  const upgrade = { ...inputs, mode: 'upgrade', host: 'mini-4' };
  await managed.setHostVariables('mini-4', variables);
  expectResult(await managed.dispatch({}, { ...upgrade, 'ignore-preflight': 'upgrade-path' }), 'applied');
  expect((await nodeStates(fleet))[3]).toEqual({ version: older, cordoned: false });

  await managed.setHostVariables('mini-4', {});
  await fleet.machine('mini-3').run(stopServer);
  expectResult(await managed.dispatch({ 'mini-3': 'agent', 'mini-4': 'server' }, upgrade), 'applied');
  expect((await nodeStates(fleet))[3]).toEqual({ version, cordoned: false });
  expect(await fleet.voters('mini-1')).toEqual(['mini-1', 'mini-2', 'mini-3']);
  expectResult(await managed.dispatch({}, inputs), 'applied');
}
