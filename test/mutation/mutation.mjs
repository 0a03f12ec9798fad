// npm run mutation [-- TEXT]: applies each mutation (or those whose label contains TEXT) to a copy of the repository and
// expects its test to fail there. Exits 1 if a mutation survives or cannot be applied, or if a test fails unmutated.

import { execFile, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { mutate, withoutComments } from './mutate.ts';
import { MUTATIONS } from './mutations.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const VITEST = join(ROOT, 'node_modules/.bin/vitest');
const labelOf = ({ row, name }) => (row === undefined ? name : `row ${row}: ${name}`);

const filter = process.argv.slice(2).join(' ');
const selected = MUTATIONS.filter((mutation) => labelOf(mutation).includes(filter));
if (selected.length === 0) {
  console.error(`No mutation has "${filter}" in its label. See test/mutation/*-mutations.ts.`);
  process.exit(1);
}

const work = mkdtempSync(join(tmpdir(), 'fleet-role-mutation-'));
process.on('exit', () => rmSync(work, { recursive: true, force: true }));

// The baseline runs without comments too, so that a mutant differs from it only by its edit.
const original = (file) => withoutComments(file, readFileSync(join(ROOT, file), 'utf8'));
const restore = (copy, file) => writeFileSync(join(copy, file), original(file));

function copyRepository() {
  const copy = mkdtempSync(join(work, 'copy-'));
  // Tests also read the manual, the schemas and the examples.
  for (const name of readdirSync(ROOT).filter((each) => !['.git', 'node_modules'].includes(each))) {
    const filter = (path) => basename(path) !== 'node_modules';
    cpSync(join(ROOT, name), join(copy, name), { recursive: true, verbatimSymlinks: true, filter });
  }
  symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'));
  for (const { file } of selected) restore(copy, file);
  return copy;
}

/** Runs the matching tests in the copy. A file that does not load is an error, not a red test. */
async function runTests(copy, { file, name }) {
  const report = join(copy, 'report.json');
  rmSync(report, { force: true });
  const args = ['run', '--config=test/vitest.config.ts', '--bail=1', '--reporter=json', `--outputFile=${report}`];
  // One shell is enough here. The unit tests compare the shells.
  const env = { ...process.env, FLEET_ROLE_ALL_SHELLS: '', NODE_COMPILE_CACHE: join(work, 'compiled') };
  const failed = await new Promise((resolve) => {
    execFile(VITEST, [...args, file, '-t', name], { cwd: copy, env }, (error) => resolve(error?.message));
  });
  if (!existsSync(report)) return { result: 'error', detail: `vitest wrote no report: ${failed}` };
  const { numPassedTests, testResults } = JSON.parse(readFileSync(report, 'utf8'));
  const failure = testResults.flatMap((each) => each.assertionResults).find(({ status }) => status === 'failed');
  if (failure) return { result: 'red', detail: `${failure.fullName}: ${failure.failureMessages[0]}` };
  if (numPassedTests > 0) return { result: 'green', detail: `${numPassedTests} tests of ${file} still pass` };
  return { result: 'error', detail: testResults[0]?.message || `no test of ${file} matches "${name}"` };
}

async function runMutant(copy, mutation) {
  const path = join(copy, mutation.file);
  try {
    writeFileSync(path, mutate(original(mutation.file), mutation));
    // A syntax error would fail every test and prove nothing.
    const syntax = path.endsWith('.sh') ? spawnSync('sh', ['-n', path], { encoding: 'utf8' }) : { status: 0 };
    return syntax.status === 0 ? await runTests(copy, mutation.test) : { result: 'error', detail: syntax.stderr };
  } catch (error) {
    return { result: 'error', detail: error.message };
  } finally {
    restore(copy, mutation.file);
  }
}

let failures = 0;
function check(label, { result, detail }, expected) {
  console.log(`${result === expected ? 'ok  ' : 'FAIL'} ${result.padEnd(5)} ${label}`);
  if (result === expected) return;
  failures += 1;
  console.log(`           ${detail}`);
}

const baselines = [...Map.groupBy(selected, ({ test }) => test.file)].map(([file, mutations]) => async (copy) => {
  const name = mutations.map(({ test }) => test.name).join('|');
  check(`${file} without mutations`, await runTests(copy, { file, name }), 'green');
});
const mutants = selected.map((each) => async (copy) => check(labelOf(each), await runMutant(copy, each), 'red'));
const queue = [...baselines, ...mutants];

// Each worker has its own copy, so that no test sees another worker's mutation.
const copies = Array.from({ length: Math.min(availableParallelism(), selected.length, 4) }, copyRepository);
await Promise.all(
  copies.map(async (copy) => {
    while (queue.length > 0) await queue.shift()(copy);
  }),
);
console.log(failures === 0 ? `All ${selected.length} mutations were detected.` : `Failed checks: ${failures}.`);
process.exitCode = failures === 0 ? 0 : 1;
