import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { context } from '@actions/github';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { runAction } from '../../../src/action/main.js';
import * as clusterModule from '../../../src/cluster/cluster.js';
import * as clientModule from '../../../src/github/client.js';
import * as hostsModule from '../../../src/hosts/hosts.js';
import { setManualRoot } from '../../../src/messages/manual.js';
import { setWorkflow } from '../../../src/messages/workflow-form.js';
import * as runningTimeModule from '../../../src/system/running-time.js';
import * as waitModule from '../../../src/system/wait.js';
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
import { adopted, INVENTORY, MAC_INVENTORY, MACS, omit, testSamples } from './samples.js';

const PAGE = 'docs/upgrade-k3s.md';
const [VERSION, NEW] = ['v1.34.2+k3s1', 'v1.34.7+k3s1'];
const [EDIT = '', ...OTHER_EDITS] = blocks('diff', read(PAGE));

const [SETTING = '', WORKFLOW = ''] = blocks('yaml', read(PAGE));

const versions = ({ machines }: State) => [...new Set(Object.values(machines).map(({ k3s }) => k3s?.running))];

async function running(inventory: string, example = {}) {
  const session = await adopted({ ...example, inventory });
  session.state = withVersions(session.state, VERSION);
  return session;
}

/** The tutorial's Macs with the page's variable, and its edit for the collection in the working tree. */
async function planOnMerge(): Promise<string> {
  const diff = OTHER_EDITS.at(-1) ?? '';
  const session = await running(MAC_INVENTORY + /^-(.*\n)/m.exec(diff)?.[1], MACS);
  session.shell(`echo '    ${SETTING.trim()}' >> inventory.yml`);
  session.commit();
  session.edit(diff);
  const plan = await session.run('plan');
  session.commit();
  await session.run('apply');
  expect(versions(session.state)).toEqual([NEW]);
  return plan;
}

/** The tutorial's cluster after step 2. Its inventory starts with the line that the diff replaces. */
async function declare(diff: string) {
  const session = await running(INVENTORY + /^-(.*\n)/m.exec(diff)?.[1]);
  session.edit(diff);
  session.commit();
  await session.run('apply');
  return session;
}

testSamples(PAGE, async () => {
  const session = await declare(EDIT);
  const preview = await session.run('upgrade --dry-run');
  expect(versions(session.state)).toEqual([VERSION]);
  const upgrade = omit(await session.run('upgrade'), '✔ Observed', 'Type yes');
  expect(versions(session.state)).toEqual([NEW]);
  const status = omit(await session.run('status'), 'Fault tolerance');
  return { preview, upgrade: omit(upgrade, '✔ Drained node3', '✔ node5 is back'), status, plan: await planOnMerge() };
});

test.each(OTHER_EDITS)('the edit for another tool declares the version too (%#)', { timeout: 60_000 }, async (diff) => {
  const session = await declare(diff);
  await session.run('upgrade');
  expect(versions(session.state)).toEqual([NEW]);
});

test('a failed patch upgrade can go back in place', { timeout: 60_000 }, async () => {
  const session = await declare(EDIT);
  await session.run('upgrade', {
    exitCode: 1,
    inject: ({ action, host }) => (action === 'restart-service' && host === 'node3' ? 'fail' : undefined),
  });
  expect(versions(session.state)).toEqual([VERSION, NEW]);
  session.revert();
  await session.run('upgrade --ignore-preflight upgrade-path');
  await session.run('apply');
  expect(versions(session.state)).toEqual([VERSION]);
  expect(await session.run('status')).toContain('k3s_cluster is healthy.');
});

const ONE_SERVER = INVENTORY.replace(/( +node2:\n +node3:\n)(.*?)( +node4:)/s, '$2$1$3');

test.each([
  { inventory: INVENTORY, servers: ['node1', 'node2', 'node3'], source: 'node2' },
  { inventory: ONE_SERVER, servers: ['node1'], source: 'node1' },
])('a minor upgrade of $servers can go back by snapshot', { timeout: 60_000 }, async (example) => {
  const { inventory, servers, source } = example;
  const minor = 'v1.35.4+k3s1';
  const session = await adopted({
    inventory: `${inventory}    k3s_version: ${NEW}\n`,
    servers: servers.length,
    agents: 5 - servers.length,
  });
  session.state = withVersions(session.state, NEW);
  session.edit(`-    k3s_version: ${NEW}\n+    k3s_version: ${minor}\n`);
  session.commit();
  await session.run('apply');
  const upgrade = await session.run('upgrade --ignore-preflight api-outage');
  expect(versions(session.state)).toEqual([minor]);

  const [snapshot] = new RegExp(`fleet-role-${source}-\\d+`).exec(upgrade) ?? [];
  expect(snapshot).toBeDefined();
  const recover = `recover ${source} --snapshot ${snapshot}`;
  for (const name of servers) session.state = stop(session.state, name);
  expect(await session.run(recover, { exitCode: 1 })).toMatch(/\[quorum-restorable].*--allow-rollback/s);
  for (const [name, { k3s }] of Object.entries(session.state.machines))
    session.state = withMachine(session.state, name, { k3s: { ...k3s, installed: NEW } });
  session.revert();
  await session.run(`${recover} --allow-rollback`, { answer: () => 'k3s_cluster' });
  expect(versions(session.state)).toEqual([NEW]);
  expect(await session.run('status')).toContain('k3s_cluster is healthy.');
});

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
    expect(await run()).toMatchObject({ exitCode: 1 });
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
