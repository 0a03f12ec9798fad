import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { context } from '@actions/github';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { runAction } from '#action/main.js';
import * as clientModule from '#adapters/github/client.js';
import * as hostsModule from '#adapters/hosts/hosts.js';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import * as runningTimeModule from '#adapters/os/running-time.js';
import * as waitModule from '#adapters/os/wait.js';
import { setManualRoot } from '#core/messages/manual.js';
import { setWorkflow } from '#core/messages/workflow-form.js';
import { parseCommandFile } from '../../helpers/action.js';
import { USER_PATH } from '../../helpers/command.js';
import { environmentOf, plainEvent, scheduleEvent } from '../../helpers/events.js';
import { GitServer } from '../../helpers/git-server.js';
import { GitHubServer } from '../../helpers/github-server.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { KNOWN_HOSTS } from '../../helpers/unreachable-fleet.js';
import { workflowProblems } from '../../helpers/workflow-schema.js';
import { advance, Simulation } from '../../model/clients.js';
import { powerOff, reconnect, stop } from '../../model/events.js';
import { type State, withMachine } from '../../model/fleet.js';
import { withVersions } from '../../model/maintenance.js';
import { fleetOf } from '../../model/run.js';
import { blocks, read } from '../markdown.js';
import { minis, type Operator, testPage, testSpecialCase, testTask } from './operator.js';
import { INVENTORY } from './samples.js';

const PAGE = 'docs/guide/upgrade-k3s.md';
const [VERSION, NEW] = ['v1.34.2+k3s1', 'v1.34.7+k3s1'];
const [EDIT = '', ON_MERGE = ''] = blocks('diff', read(PAGE));
const [WORKFLOW = ''] = blocks('yaml', read(PAGE));

const versions = ({ machines }: State) => [...new Set(Object.values(machines).map(({ k3s }) => k3s?.running))];

/** The line that declares a version for the operator's playbook. */
function declaration({ isOnMacs }: Operator, version: string): string {
  return isOnMacs
    ? `    github_runner_cluster_k3s_version: ${version.replace('+', '-')}\n`
    : `    k3s_version: ${version}\n`;
}

async function adoptRunning(operator: Operator, version: string, { servers = 3, variables = '' } = {}) {
  await operator.start({ servers, variables: declaration(operator, version) + variables });
  operator.happen(withVersions, version);
  await operator.session.adopt();
}

/** Step 1. */
function declareNew(operator: Operator): void {
  if (operator.isOnMacs) operator.session.edit(EDIT);
  else operator.replace('inventory.yml', VERSION, NEW);
}

testPage(PAGE, async (operator) => {
  await adoptRunning(operator, VERSION);
  declareNew(operator);
  await operator.commitAndApply();
  await operator.run('upgrade --dry-run');
  expect(versions(operator.session.state)).toEqual([VERSION]);
  operator.show('upgrade', await operator.run('upgrade'), ['✔ Observed', 'Upgrade'], ['For about', 'Done']);
  expect(versions(operator.session.state)).toEqual([NEW]);
  await operator.expectRoles([1, 2, 3], [4, 5]);
});

testTask(
  "PyratLabs's variable declares the version too",
  async (operator) => {
    await operator.adopt({ variables: `    k3s_release_version: ${VERSION}\n` });
    operator.happen(withVersions, VERSION);
    declareNew(operator);
    await operator.commitAndApply();
    await operator.run('upgrade');
    expect(versions(operator.session.state)).toEqual([NEW]);
  },
  ['under systemd'],
);

testTask('a merge upgrades the nodes', async (operator) => {
  await adoptRunning(operator, VERSION, { variables: /^\+(.*\n)/m.exec(ON_MERGE)?.[1] });
  declareNew(operator);
  await operator.commitAndApply();
  expect(versions(operator.session.state)).toEqual([NEW]);
});

// The commands in the order of a failed run's report.
testTask('a failed patch upgrade goes back in place', async (operator) => {
  await adoptRunning(operator, VERSION);
  declareNew(operator);
  await operator.commitAndApply();
  await operator.run('upgrade', {
    fails: true,
    inject: ({ action, host }) => (action === 'restart-service' && host === 'mini3' ? 'fail' : undefined),
  });
  expect(versions(operator.session.state)).toEqual([VERSION, NEW]);
  operator.revert();
  await operator.commit();
  if (operator.isOnGitHub) await operator.apply();
  await operator.run('upgrade --ignore-preflight upgrade-path');
  await operator.run('apply');
  expect(versions(operator.session.state)).toEqual([VERSION]);
  await operator.expectRoles([1, 2, 3], [4, 5]);
});

// The steps of "Go back" in docs/trouble/upgrade-problems.md. mini2 is upgraded first, and mini3 second.
for (const isOnMerge of [false, true])
  for (const failing of minis(2, 3))
    testTask(
      `a patch release that fails on ${failing} ${isOnMerge ? 'on merge' : 'by hand'} is given up`,
      async (operator) => {
        await adoptRunning(operator, VERSION, { variables: `    fleet_role_upgrade: ${isOnMerge}\n` });
        declareNew(operator);
        const crash = {
          fails: true,
          beforeStep: (state, { host, action }) =>
            host === failing && action === 'restart-service' ? { ...state, brokenRelease: NEW } : state,
        };
        const report = await operator.commitAndApply(isOnMerge ? crash : {});
        expect(isOnMerge ? report : await operator.run('upgrade', crash)).toContain('To give this release up');
        operator.revert();
        await operator.commitAndApply();
        if (failing === 'mini3') await operator.run('upgrade --ignore-preflight upgrade-path');
        expect(versions(operator.session.state)).toEqual([VERSION]);
        await operator.expectRoles([1, 2, 3], [4, 5]);
        await operator.run('drift');
      },
    );

for (const [servers, source] of [
  [3, 'mini2'],
  [1, 'mini1'],
] as const)
  (servers === 3 ? testTask : testSpecialCase)(
    `a minor upgrade of ${servers} servers goes back by snapshot`,
    async (operator) => {
      const minor = 'v1.35.4+k3s1';
      await adoptRunning(operator, NEW, { servers });
      operator.replace('inventory.yml', declaration(operator, NEW), declaration(operator, minor));
      await operator.commitAndApply();
      const upgrade = await operator.run('upgrade --ignore-preflight api-outage');
      expect(versions(operator.session.state)).toEqual([minor]);

      const [snapshot] = new RegExp(`fleet-role-${source}-\\d+`).exec(upgrade) ?? [];
      expect(snapshot).toBeDefined();
      for (const name of minis(1, 2, 3).slice(0, servers)) operator.happen(stop, name);
      for (const [name, { k3s }] of Object.entries(operator.session.state.machines))
        operator.happen(withMachine, name, { k3s: { ...k3s, installed: NEW } });
      // On GitHub, the workflow is disabled, so this commit starts no apply.
      operator.session.revert();
      const recover = `recover ${source} --snapshot ${snapshot}`;
      const refusal = await operator.run(recover, { fails: true });
      expect(refusal).toContain('quorum-restorable');
      expect(refusal).toMatch(/would\s+restore\s+quorum.*allow-rollback/s);
      await operator.run(`${recover} --allow-rollback`);
      expect(versions(operator.session.state)).toEqual([NEW]);
      await operator.run('status');
    },
  );

describe('the scheduled workflow', { timeout: 60_000 }, () => {
  // The Action sets the manual's location, and other test files share this process.
  afterEach(() => setManualRoot(''));

  const given: Record<string, string> = parse(WORKFLOW).jobs.upgrade.steps[0].with;
  const declared: Record<string, { default: string }> = parse(read('action.yml')).inputs;

  /** The step's inputs, as GitHub's runner passes them. The simulated hosts need no key. */
  function inputsFor(event: string): Record<string, string> {
    const expressions: Record<string, string> = {
      "github.event_name == 'workflow_dispatch'": String(event === 'workflow_dispatch'),
      'github.token': 'full-token',
      'vars.FLEET_KNOWN_HOSTS': KNOWN_HOSTS['ssh-known-hosts'],
    };
    return Object.fromEntries(
      Object.entries(declared).map(([name, input]) => [
        `INPUT_${name.toUpperCase()}`,
        String(given[name] ?? input.default).replace(/\$\{\{ (.*) \}\}/, (_, text) => expressions[text] ?? ''),
      ]),
    );
  }

  /** Runs the Action in this process, with stand-ins for GitHub and a repository that declares `version`. */
  async function fleetDeclaring(version: string) {
    const [git, github, home] = await Promise.all([
      GitServer.start({ tokens: ['full-token'] }),
      GitHubServer.start(),
      temporaryFolder('schedule'),
    ]);
    const [env, payload] = [process.env, context.payload];
    // The Action never removes its signal handlers.
    vi.spyOn(process, 'on').mockReturnValue(process);
    onTestFinished(async () => {
      [process.env, context.payload] = [env, payload];
      vi.restoreAllMocks();
      await Promise.all([git.close(), github.close()]);
      rmSync(home, { recursive: true });
    });
    const inventory = `${INVENTORY.replaceAll('node', 'n')}    fleet_role_enabled: true\n    k3s_version: ${version}\n`;
    const commit = await (await git.createRepository('octo/fleet')).commit({ 'inventory.yml': inventory });
    const state = withVersions(fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd: true }), VERSION);
    const simulation = new Simulation(state, { onWait: advance });
    const record = { commit, repository: 'octo/fleet' };
    simulation.configMap = record;
    const { hosts, cluster, sleep } = simulation.clients(record);
    const start = Date.now();
    vi.spyOn(Date, 'now').mockImplementation(() => start + simulation.now);
    // The simulated clock jumps, which is no sleep.
    vi.spyOn(runningTimeModule, 'watchForSleep').mockReturnValue({ timeAsleep: () => 0, stop() {} });
    vi.spyOn(waitModule, 'realSleep').mockReturnValue(sleep);
    vi.spyOn(hostsModule, 'createHosts').mockReturnValue(hosts);
    vi.spyOn(clusterModule, 'createClusterApi').mockReturnValue(cluster);
    // @actions/github reads GITHUB_API_URL when it is imported, which is before the stand-in has a port.
    const { connectGitHub } = clientModule;
    vi.spyOn(clientModule, 'connectGitHub').mockImplementation((token, options) =>
      connectGitHub(token, { ...options, baseUrl: github.url, throttle: false }),
    );
    vi.spyOn(process.stdout, 'write').mockReturnValue(true);

    async function run(event = scheduleEvent(commit)) {
      const outputs = join(home, 'outputs');
      writeFileSync(outputs, '');
      context.payload = event.payload as typeof context.payload;
      process.env = {
        ...environmentOf(event),
        ...inputsFor(event.name),
        PATH: USER_PATH,
        HOME: home,
        RUNNER_TEMP: home,
        GITHUB_OUTPUT: outputs,
        GITHUB_SERVER_URL: git.url,
      };
      const exitCode = await runAction().finally(() => setWorkflow(null));
      return { exitCode, result: parseCommandFile(readFileSync(outputs, 'utf8')).result };
    }
    return { simulation, github, commit, run };
  }

  test('is valid for GitHub and fleet-role', () => {
    expect(workflowProblems(WORKFLOW)).toEqual([]);
    expect(Object.keys(parse(WORKFLOW).on)).toEqual(['schedule', 'workflow_dispatch']);
    expect(Object.keys(declared)).toEqual(expect.arrayContaining(Object.keys(given)));
  });

  test('previews in a manual run, upgrades on schedule, and then has nothing to do', async () => {
    const { simulation, github, commit, run } = await fleetDeclaring(NEW);
    expect(await run(plainEvent('workflow_dispatch', commit))).toEqual({ exitCode: 0, result: 'planned' });
    expect(simulation.log).toEqual([]);
    expect(await run()).toEqual({ exitCode: 0, result: 'applied' });
    expect(versions(simulation.state)).toEqual([NEW]);
    const steps = simulation.trace.length;
    expect(await run()).toEqual({ exitCode: 0, result: 'unchanged' });
    expect(simulation.trace).toHaveLength(steps);
    expect(github.checkRuns.at(-1)).toMatchObject({ name: 'fleet-role upgrade', conclusion: 'success' });
  });

  test('leaves an unreachable agent for the next run', async () => {
    const { simulation, run } = await fleetDeclaring(NEW);
    simulation.state = powerOff(simulation.state, 'n5');
    expect(await run()).toMatchObject({ exitCode: 0 });
    expect(versions(simulation.state)).toEqual([NEW, VERSION]);
    simulation.state = reconnect(simulation.state, 'n5');
    expect(await run()).toMatchObject({ exitCode: 0 });
    expect(versions(simulation.state)).toEqual([NEW]);
    simulation.state = powerOff(simulation.state, 'n5');
    expect(await run()).toMatchObject({ exitCode: 0 });
  });

  test.each([
    ['a server is down', NEW, ['n2']],
    ['the version is a channel', 'stable', []],
  ])('changes nothing if %s', async (_, version, down) => {
    const { simulation, run } = await fleetDeclaring(version);
    simulation.state = down.reduce(powerOff, simulation.state);
    expect(await run()).toEqual({ exitCode: 1, result: 'refused' });
    expect(simulation.trace).toEqual([]);
  });
});
