// npm run mutation [-- TEXT]: applies each mutation (or those whose label contains TEXT) to a copy of the repository and
// expects its test to fail there. Exits 1 if a mutation survives or cannot be applied, or if a test fails unmutated.

import { spawnSync } from 'node:child_process';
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
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { mutate, withoutComments } from './mutate.ts';
import { MUTATIONS } from './mutations.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const labelOf = ({ row, name }) => (row === undefined ? name : `row ${row}: ${name}`);

const filter = process.argv.slice(2).join(' ');
const selected = MUTATIONS.filter((mutation) => labelOf(mutation).includes(filter));
if (selected.length === 0) {
  console.error(`No mutation has "${filter}" in its label. See test/mutation/*-mutations.ts.`);
  process.exit(1);
}

const copy = mkdtempSync(join(tmpdir(), 'fleet-role-mutation-'));
process.on('exit', () => rmSync(copy, { recursive: true, force: true }));
// Tests also read the manual, the schemas and the examples.
for (const name of readdirSync(ROOT).filter((each) => !['.git', 'node_modules'].includes(each))) {
  cpSync(join(ROOT, name), join(copy, name), { recursive: true, verbatimSymlinks: true });
}
symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'));

// The baseline runs without comments too, so that a mutant differs from it only by its edit.
const original = (file) => withoutComments(file, readFileSync(join(ROOT, file), 'utf8'));
const restore = (file) => writeFileSync(join(copy, file), original(file));

/** Runs the matching tests in the copy. A file that does not load is an error, not a red test. */
function runTests({ file, name }) {
  const report = join(copy, 'report.json');
  rmSync(report, { force: true });
  const args = ['run', '--config=test/vitest.config.ts', '--bail=1', '--reporter=json', `--outputFile=${report}`];
  // One shell is enough here. The unit tests compare the shells.
  const options = { cwd: copy, env: { ...process.env, FLEET_ROLE_ALL_SHELLS: '' }, encoding: 'utf8' };
  const { stderr } = spawnSync(join(ROOT, 'node_modules/.bin/vitest'), [...args, file, '-t', name], options);
  if (!existsSync(report)) return { result: 'error', detail: `vitest wrote no report: ${stderr}` };
  const { numPassedTests, testResults } = JSON.parse(readFileSync(report, 'utf8'));
  const failure = testResults.flatMap((each) => each.assertionResults).find(({ status }) => status === 'failed');
  if (failure) return { result: 'red', detail: `${failure.fullName}: ${failure.failureMessages[0]}` };
  if (numPassedTests > 0) return { result: 'green', detail: `${numPassedTests} tests of ${file} still pass` };
  return { result: 'error', detail: testResults[0]?.message || `no test of ${file} matches "${name}"` };
}

function runMutant(mutation) {
  const path = join(copy, mutation.file);
  try {
    writeFileSync(path, mutate(original(mutation.file), mutation));
    // A syntax error would fail every test and prove nothing.
    const syntax = path.endsWith('.sh') ? spawnSync('sh', ['-n', path], { encoding: 'utf8' }) : { status: 0 };
    return syntax.status === 0 ? runTests(mutation.test) : { result: 'error', detail: syntax.stderr };
  } catch (error) {
    return { result: 'error', detail: error.message };
  } finally {
    restore(mutation.file);
  }
}

let failures = 0;
function check(label, { result, detail }, expected) {
  console.log(`${result === expected ? 'ok  ' : 'FAIL'} ${result.padEnd(5)} ${label}`);
  if (result === expected) return;
  failures += 1;
  console.log(`           ${detail}`);
}

for (const { file } of selected) restore(file);
for (const [file, mutations] of Map.groupBy(selected, ({ test }) => test.file)) {
  check(
    `${file} without mutations`,
    runTests({ file, name: mutations.map(({ test }) => test.name).join('|') }),
    'green',
  );
}
for (const mutation of selected) check(labelOf(mutation), runMutant(mutation), 'red');
console.log(failures === 0 ? `All ${selected.length} mutations were detected.` : `Failed checks: ${failures}.`);
process.exitCode = failures === 0 ? 0 : 1;
