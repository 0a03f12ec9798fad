// `node test/conformance/conformance.mjs [INVENTORIES [SEED]]` compares how fleet-role and each installed ansible-core
// read random inventories. It prints each difference with its inventory and exits with status 1 if there are any.
import '../../scripts/typescript.mjs';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { inventories, PASSWORD } from './inventories.mjs';
import { ANSIBLE_DIRECTORIES } from './versions.mjs';

const { readInventory } = await import('#core/fleet/inventory-search/candidates.js');
const { inventoryAt } = await import('#core/inventory/paths.js');
const { commitOf } = await import('../helpers/commit-files.ts');
const [count = 200, seed = 1] = process.argv.slice(2).map(Number);

/** Groups with their ordered hosts, and each host's variables, in the format of read_with_ansible.py. */
async function read({ files, inventory }, readsIni) {
  const commit = commitOf(files);
  const source = inventoryAt(commit.entries, inventory);
  const own = source.files.filter((file) => readsIni || file === inventory || !file.endsWith('.ini'));
  const ours = await readInventory(commit, { vaultPassword: PASSWORD, playbookDir: '.' }, { ...source, files: own });
  if (ours.problems.length > 0) return { problems: ours.problems.map(({ message }) => message) };
  const names = ['all', 'ungrouped', ...ours.groups.named.map(({ name }) => name)];
  const resolvedOf = (host, name) => {
    const resolved = ours.resolve(host, name);
    return resolved.kind === 'known' ? { value: resolved.value } : { unresolved: true };
  };
  return {
    groups: Object.fromEntries(names.map((name) => [name, [...ours.groups.hostsOf(name).keys()]])),
    hosts: Object.fromEntries(
      [...ours.groups.hosts.keys()].map((host) => {
        const variables = ours.namesOf(host).filter((name) => name.startsWith('v_'));
        return [host, Object.fromEntries(variables.map((name) => [name, resolvedOf(host, name)]))];
      }),
    ),
  };
}

/** Ansible renders numbers as strings and null as an empty string. fleet-role treats these forms as equal. */
function plain(value) {
  if (Array.isArray(value)) return value.map(plain);
  return typeof value === 'number' ? String(value) : (value ?? '');
}

/** One line per difference between two results. */
function differences(ours, theirs, path = '') {
  const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
  if (!isObject(ours) || !isObject(theirs)) {
    return isDeepStrictEqual(plain(ours), plain(theirs))
      ? []
      : [`${path}: ours ${JSON.stringify(ours)}, theirs ${JSON.stringify(theirs)}`];
  }
  // Ansible iterates over sets when a group has several branches, so the order is undefined.
  if (path === '/groups') for (const { all } of [ours, theirs]) all.sort();
  const keys = new Set([...Object.keys(ours), ...Object.keys(theirs)]);
  return [...keys].flatMap((key) => differences(ours[key], theirs[key], `${path}/${key}`));
}

const folder = mkdtempSync(join(tmpdir(), 'fleet-role-conformance-'));
try {
  const samples = await fc.sample(inventories, { numRuns: count, seed });
  const asked = samples.map(({ files, inventory }, index) => {
    const root = join(folder, String(index));
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    return JSON.stringify({ root, inventory, password: PASSWORD });
  });
  const script = fileURLToPath(new URL('read_with_ansible.py', import.meta.url));
  if (ANSIBLE_DIRECTORIES.length === 0) throw new Error('ansible-core is not installed.');
  for (const directory of ANSIBLE_DIRECTORIES) {
    const options = { input: asked.join('\n'), encoding: 'utf8', maxBuffer: 2 ** 28 };
    const { stdout, stderr } = spawnSync(`${directory}/python3`, [script], options);
    const [version, ...answers] = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    if (answers.length !== count) throw new Error(`ansible-core answered ${answers.length} times: ${stderr}`);
    const readsIni = Number(version.split('.')[1]) >= 19;
    let wrong = 0;
    for (const [index, sample] of samples.entries()) {
      const differing = differences(await read(sample, readsIni), answers[index]);
      if (differing.length === 0) continue;
      wrong++;
      for (const [path, text] of Object.entries(sample.shown)) console.log(`--- ${path}\n${text.trimEnd()}`);
      console.log(`${differing.join('\n')}\n`);
    }
    console.log(`${count} inventories (seed ${seed}): ${wrong} differ from ansible-core ${version}.`);
    if (wrong > 0) process.exitCode = 1;
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
