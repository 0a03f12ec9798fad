// npm run demo: plans a server move in a temporary git repository and applies it to simulated hosts.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { openRepository } from '../../src/git/repository.js';
import { terminalLogger } from '../../src/github/logger.js';
import { readFleets } from '../../src/loading/read-fleets.js';
import { type PlanInput, planInputs } from '../../src/plan/inputs/plan-inputs.js';
import { assess } from '../../src/reconcile/assess/assess.js';
import { applyCluster } from '../../src/reconcile/executor/execute.js';
import { buildDocument } from '../../src/report/document.js';
import { toTerminal } from '../../src/report/formats/terminal.js';
import { describeStep } from '../../src/report/step-descriptions.js';
import { readSettings } from '../../src/settings/settings.js';
import type { Intent } from '../../src/state/cluster-state.js';
import { runHere } from '../helpers/run-here.js';
import { INTENT } from '../model/explore.js';
import { SimulatedFleet } from './simulated-fleet.js';

const directory = mkdtempSync(join(tmpdir(), 'fleet-role-demo-'));
process.on('exit', () => rmSync(directory, { recursive: true, force: true }));

git('init', '--quiet', '--initial-branch=main');
const repository = openRepository({
  repository: directory,
  token: null,
  environment: process.env,
  makeFolder: () => mkdtempSync(join(directory, 'clone-')),
  mask: () => {},
  logger: terminalLogger,
});

function git(...args: string[]): string {
  // The user's hooks, signing key and GIT_DIR must not apply to the example repository.
  const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' };
  const identity = ['-c', 'user.name=demo', '-c', 'user.email=demo@example.org'];
  return execFileSync('git', [...identity, ...args], { cwd: directory, env, encoding: 'utf8' }).trimEnd();
}

function commitInventory(servers: readonly string[], agents: readonly string[]): string {
  const hosts = (names: readonly string[]): string => names.map((name) => `        ${name}:`).join('\n');
  const inventory = `k3s_cluster:
  vars:
    fleet_role_enabled: true
  children:
    server:
      hosts:
${hosts(servers)}
    agent:
      hosts:
${hosts(agents)}
`;
  writeFileSync(join(directory, 'inventory.yml'), inventory);
  git('add', 'inventory.yml');
  git('commit', '--quiet', '--message', `Servers: ${servers.join(', ')}`);
  return git('rev-parse', 'HEAD');
}

/** Prints the plan without its table of steps, which the apply lists. */
async function plan(base: string, head: string): Promise<void> {
  const { report } = await runHere({ mode: 'plan', repository: directory, 'base-ref': base, ref: head });
  const summary = buildDocument(report).filter(({ kind }) => kind !== 'table');
  console.log(toTerminal(summary, { columns: Math.min(process.stdout.columns || 120, 120), colours: false }));
}

async function apply(fleet: SimulatedFleet, head: string): Promise<void> {
  const settings = readSettings(() => '');
  const fleets = await readFleets(repository, head, { kind: 'record', before: null }, settings, () => {});
  const intent: Intent = { ...INTENT, mode: 'apply', drain: settings.drain, head, repository: repository.name };
  const clients = fleet.clients({ commit: head, repository: repository.name });
  const reassess = (input: PlanInput) =>
    assess(input, { ...clients, repository, fleets, intent, usesLastAppliedBase: true });
  for (const input of planInputs(fleets.head, fleets.base)) {
    const applied = await applyCluster(await reassess(input), {
      ...clients,
      signal: new AbortController().signal,
      retryTimeoutSeconds: settings.stepTimeout,
      assess: reassess,
      progress: () => {},
    });
    const done = applied.plan.steps.filter(({ state }) => state === 'done');
    for (const step of done) console.log(`${String(step.number).padStart(4)}  ${describeStep(step)}`);
    const errors = [
      ...applied.failures.map(({ reason }) => reason),
      ...applied.plan.refusals.map(({ message }) => message),
    ];
    if (errors.length > 0) throw new Error(`The apply failed: ${errors.join(' ')}`);
    console.log(done.length === 0 ? 'No changes.' : `After:  ${fleet.describe()}`);
  }
}

console.log('The hosts in this demo are simulated in memory, and no machine is contacted.');
console.log('The git repository, the planner and the executor are real.');

console.log('\n== 1. Edit inventory.yml: swap the server n2 with the agent n4\n');
const base = commitInventory(['n1', 'n2', 'n3'], ['n4', 'n5']);
const head = commitInventory(['n1', 'n3', 'n4'], ['n2', 'n5']);
console.log(git('diff', '--unified=20', base, head).split('@@\n').at(-1));

console.log('\n== 2. Plan, as for a pull request\n');
await plan(base, head);

console.log('\n== 3. Apply to the simulated hosts, as after the merge\n');
const fleet = new SimulatedFleet({ commit: base, repository: repository.name });
console.log(`Before: ${fleet.describe()}`);
await apply(fleet, head);

console.log('\n== 4. Apply the same commit again\n');
await apply(fleet, head);
await repository.close();
