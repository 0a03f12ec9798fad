// npm run mutation [-- TEXT]: applies each mutation (or those whose label contains TEXT) to a copy of the repository and
// expects its test to fail there. Exits 1 if a mutation survives or cannot be applied, or if a test fails unmutated.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { mutate, withoutComments } from './mutate.ts';
import { labelOf, selectMutations } from './mutations.ts';
import { RepositoryCopy } from './repository-copy.mjs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

const filter = process.argv.slice(2).join(' ');
const selected = selectMutations(filter);
if (selected.length === 0) {
  console.error(`No mutation has "${filter}" in its label. See test/mutation/*-mutations.ts.`);
  process.exit(1);
}

const work = mkdtempSync(join(realpathSync(tmpdir()), 'fleet-role-mutation-'));
process.on('exit', () => rmSync(work, { recursive: true, force: true }));
// One shell is enough here. The unit tests compare the shells.
process.env.FLEET_ROLE_ALL_SHELLS = '';
process.env.NODE_COMPILE_CACHE = join(work, 'compiled');

// The baseline runs without comments too, so that a mutant differs from it only by its edit.
const original = (file) => withoutComments(file, readFileSync(join(ROOT, file), 'utf8'));
const restore = (copy, file) => copy.write(file, original(file));

async function runMutant(copy, mutation) {
  const path = join(copy.root, mutation.file);
  try {
    copy.write(mutation.file, mutate(original(mutation.file), mutation));
    // A syntax error would fail every test and prove nothing.
    const syntax = path.endsWith('.sh') ? spawnSync('sh', ['-n', path], { encoding: 'utf8' }) : { status: 0 };
    return syntax.status === 0 ? await copy.runTests(mutation.test) : { result: 'error', detail: syntax.stderr };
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
  check(`${file} without mutations`, await copy.runTests({ file, name }), 'green');
});
const mutants = selected.map((each) => async (copy) => check(labelOf(each), await runMutant(copy, each), 'red'));
// A mutation that stayed in a copy would make later mutants fail for the wrong reason. The baselines run last to show that.
const queue = [...mutants, ...baselines];

// Each worker has its own copy, so that no test sees another worker's mutation.
async function runQueue() {
  const copy = await RepositoryCopy.create(ROOT, mkdtempSync(join(work, 'copy-')));
  for (const { file } of selected) restore(copy, file);
  while (queue.length > 0) await queue.shift()(copy);
  return copy;
}

const copies = await Promise.all(
  Array.from({ length: Math.min(availableParallelism(), selected.length, 4) }, runQueue),
);
// The copies share this process's compile cache, which closing a Vitest removes. So none closes while another runs.
await Promise.all(copies.map((copy) => copy.close()));
console.log(failures === 0 ? `All ${selected.length} mutations were detected.` : `Failed checks: ${failures}.`);
process.exitCode = failures === 0 ? 0 : 1;
