import { cpSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { ScenarioOrder, SECONDS, secondsOf } from '../e2e/scenario-order.js';
import { tryCommand } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { ROOT } from '../helpers/workstation.js';
import { GUARD_MUTATIONS } from '../mutation/guard-mutations.js';
import { MUTATIONS, selectMutations } from '../mutation/mutations.js';
import e2eConfig from '../vitest.e2e.config.js';

const { jobs } = parse(readFileSync(join(ROOT, '.github/workflows/ci.yml'), 'utf8'));
const PARTS: readonly string[] = jobs.part.strategy.matrix.part;

const RUN_EVERYTHING = 'bash .ci/run static test e2e mutation';

const NPM = `#!/bin/sh
[ "$1" = ci ] || echo "called: $* (shells $FLEET_ROLE_ALL_SHELLS)"
[ "$*" != "$FAILING" ]
`;

/** Runs a command next to a copy of .ci/run that installs nothing, and whose npm only prints its arguments. */
async function runCi(line: string, variables = {}) {
  const cwd = await temporaryFolder('ci');
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(join(ROOT, '.ci/run'), join(cwd, '.ci/run'));
  writeFileSync(join(cwd, '.ci/install.sh'), '');
  writeFileSync(join(cwd, 'npm'), NPM, { mode: 0o755 });
  const env = {
    PATH: `${cwd}:${process.env.PATH}`,
    FLEET_ROLE_ENGINE_PID: join(cwd, 'engine.pid'),
    FLEET_ROLE_ALL_SHELLS: '',
    ...variables,
  };
  const result = await tryCommand('sh', ['-c', line], { cwd, env });
  const calls = result.stdout.replace(/ --(reporter|outputFile)\S+/g, '').match(/(?<=^called: ).*/gm) ?? [];
  return { ...result, calls };
}

const E2E_FILES = e2eConfig.test.projects.flatMap(({ test: { name, include, exclude = [] } }) =>
  globSync(include, { cwd: ROOT })
    .filter((path) => !exclude.includes(path))
    .map((moduleId) => ({ moduleId, project: { name } })),
);

const shardOf = (files, index: number, count: number) =>
  new e2eConfig.test.sequence.sequencer({ config: { shard: { index, count } } }).shard(files);

/** The work that a call of npm does: itself, or each of its end-to-end files. */
async function workOf(call: string): Promise<readonly string[]> {
  if (!call.startsWith('run e2e')) return [call];
  const [, index, count] = / --shard=(\d+)\/(\d+)/.exec(call) ?? [];
  const files = index === undefined ? E2E_FILES : await shardOf(E2E_FILES, Number(index), Number(count));
  return files.map(({ moduleId, project }) => `${call.replace(/ --shard\S+/, '')} ${moduleId} ${project.name}`);
}

describe('.ci/run', () => {
  test('runs every stage in full, also after a failure, and ends with the counts', async () => {
    const { code, stdout, calls } = await runCi(RUN_EVERYTHING, { FAILING: 'run --silent lint' });
    const statics = ['lint', 'lint:shell', 'lint:workflows', 'typecheck', 'check-dist'];
    const all = [
      ...statics.map((name) => `run --silent ${name}`),
      'test --',
      'run test:long --',
      'run e2e --',
      'run --silent mutation',
    ];
    expect(calls).toEqual(all.map((call) => `${call} (shells 1)`));
    expect(stdout).toMatch(/\nFAILED lint\n\n0 passed, 1 failed\n$/);
    expect(code).toBe(1);
  });

  test.each(['tests', '', 'e2e:0/5', 'e2e:6/5', 'e2e:1'])('rejects "%s" before it installs anything', async (part) => {
    expect(await runCi('bash .ci/run static "$PART"', { PART: part })).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining(`Unknown part "${part}". Use static,`),
    });
  });
});

describe('the gate', () => {
  const argumentsOf = async (script: string) =>
    (await runCi('bash .ci/run')).calls.find((call) => call.includes(script)).match(/ -- (.*) \(/)[1];

  test('is the default, begins with the static checks, the quick suite and the model, and fails with them', async () => {
    const { calls, code } = await runCi('bash .ci/run', { FAILING: 'run --silent check-dist' });
    expect(calls).toEqual((await runCi('bash .ci/run gate')).calls);
    const { calls: statics } = await runCi('bash .ci/run static');
    expect(calls.slice(0, -2)).toEqual([...statics, 'test -- (shells 1)', 'run test:long -- test/model/ (shells 1)']);
    expect(code).toBe(1);
  });

  test("has the guards' mutations, which include those of every row", async () => {
    const selected = selectMutations(await argumentsOf('mutation'));
    expect(selected).toEqual(GUARD_MUTATIONS);
    expect(MUTATIONS.filter((each) => each.row !== undefined && !selected.includes(each))).toEqual([]);
  });

  test('has the main job on Macs and under systemd, and only as many scenarios as fit', async () => {
    const paths = (await argumentsOf('e2e')).split(' ');
    const files = E2E_FILES.filter(({ moduleId }) => paths.includes(moduleId));
    // Vitest ignores a path that matches nothing, as that of a renamed scenario would.
    expect(new Set(files.map(({ moduleId }) => moduleId))).toEqual(new Set(paths));
    const layouts = files.filter(({ moduleId }) => moduleId.includes('lifecycle')).map(({ project }) => project.name);
    expect(layouts.sort()).toEqual(['collection-mac', 'k3s-ansible']);
    // Three workers on two slow cores need about 23 minutes for these, which leaves 12 for the other stages.
    expect(files.reduce((sum, file) => sum + secondsOf(file), 0)).toBeLessThanOrEqual(3700);
  });
});

// A scenario that compared the variable with `all` would skip cases whenever a layout is named.
test('no scenario reads FLEET_ROLE_TOOLS itself', () => {
  const readsIt = (path: string) => readFileSync(join(ROOT, path), 'utf8').includes('env.FLEET_ROLE_TOOLS');
  expect(globSync('test/{e2e,test-fleet}/**/*.ts', { cwd: ROOT }).filter(readsIt)).toEqual([]);
});

describe('ci.yml', () => {
  test('runs every stage and every end-to-end file of .ci/run exactly once', async () => {
    const step = jobs.part.steps.at(-1);
    expect(step.env.PART).toMatch(/^\$\{\{ matrix\.part }}$/);
    const runs = await Promise.all(PARTS.map((PART) => runCi(step.run, { PART })));
    expect(runs.filter(({ code }) => code !== 0)).toEqual([]);
    const work = async (calls) => (await Promise.all(calls.map(workOf))).flat().sort();
    expect(await work(runs.flatMap(({ calls }) => calls))).toEqual(await work((await runCi(RUN_EVERYTHING)).calls));
    expect(E2E_FILES.length).toBeGreaterThan(30);
  });

  test.each(['success', 'failure', 'cancelled', 'skipped'])('has a final job that judges %s', async (RESULT) => {
    const { check, ...others } = jobs;
    expect(check).toMatchObject({ if: 'always()', needs: Object.keys(others) });
    const { code } = await tryCommand('sh', ['-c', check.steps[0].run], { env: { RESULT } });
    expect(code === 0).toBe(RESULT === 'success');
  });
});

describe('the end-to-end shards', () => {
  const filesOf = (...names: string[]) => names.map((name) => ({ moduleId: `${name}.e2e.ts`, project: { name: '' } }));

  test('balance the durations', async () => {
    expect(await shardOf(filesOf('ssh', 'cli', 'lifecycle', 'sops'), 1, 2)).toEqual(filesOf('lifecycle'));
  });

  test('run a CPU-bound scenario beside waiting ones, however short it is', async () => {
    const order = new ScenarioOrder({ config: { maxWorkers: 3 } });
    const sorted = await order.sort(filesOf('ssh', 'cli', 'drain', 'resize', 'recover'));
    expect(sorted).toEqual(filesOf('cli', 'recover', 'resize', 'ssh', 'drain'));
  });

  test('do not depend on the order in which the files were found', async () => {
    expect(await shardOf(filesOf('a', 'b'), 1, 2)).toEqual(await shardOf(filesOf('b', 'a'), 1, 2));
  });

  test('name only scenarios that exist', () => {
    const named = e2eConfig.test.projects.flatMap(({ test: { include, exclude = [] } }) => [...include, ...exclude]);
    expect(named.filter((pattern) => globSync(pattern, { cwd: ROOT }).length === 0)).toEqual([]);
  });

  test('have durations only for scenarios that exist', () => {
    const exists = (key: string) => existsSync(join(ROOT, `test/e2e/${key.split(' ')[0]}.e2e.ts`));
    expect(Object.keys(SECONDS).filter((key) => !exists(key))).toEqual([]);
  });
});
