import { readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { command } from '../helpers/command.js';
import type { Files } from '../helpers/edits.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { ROOT } from '../helpers/workstation.js';
import { projectOf, VAULT_FILE, VAULT_PASSWORD, writeFiles } from '../workstation/init/layouts.js';
import { draftOf, inventoryOf, LAYOUTS, versionOf } from '../workstation/move/layouts.js';

// Ansible itself reads the result of moving each server of each fleet case to each agent, and that of each awkward layout.

interface Case {
  readonly id: string;
  readonly files: Record<string, string>;
  readonly expected: { readonly inventory: string; readonly servers: string[]; readonly agents: string[] };
}

const CASES = readFileSync(join(ROOT, 'test/core/fleet/cases/fleets.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line): Case => JSON.parse(line));
/** Every other move declares its server lost. */
const PAIRS = CASES.flatMap(({ id, expected: { servers, agents } }) =>
  servers.flatMap((from) => agents.map((to) => ({ id, servers, from, to }))),
).map((pair, index) => ({
  ...pair,
  words: `${pair.from} ${pair.to}${index % 2 === 0 && pair.servers.length > 1 ? ' --lost' : ''}`,
}));

let root: string;
beforeAll(async () => {
  root = await temporaryFolder('ansible');
  writeFiles(root, { password: VAULT_PASSWORD });
  const runs: string[] = [];
  const add = (name: string, version: string, files: Files, inventory: string): void => {
    writeFiles(join(root, name, version), files);
    runs.push(JSON.stringify([join(root, name, version), inventory]));
  };
  for (const { id, files, expected } of CASES) {
    // The cases have placeholder ciphertext, which Ansible rejects.
    for (const [path, text] of Object.entries(files)) if (text.startsWith('$ANSIBLE_VAULT')) files[path] = VAULT_FILE;
    add(id, 'before', files, expected.inventory);
    const project = await projectOf(join(root, id, 'before'), files, expected.inventory);
    for (const { words } of PAIRS.filter((pair) => pair.id === id)) {
      const { edits, blockers } = await draftOf(project, words);
      expect([...blockers], `${id}: ${words}`).toEqual([]);
      add(
        id,
        words,
        { ...files, ...Object.fromEntries(edits.map(({ path, after }) => [path, after])) },
        expected.inventory,
      );
    }
  }
  for (const [name, , files] of LAYOUTS)
    for (const version of ['before', 'after'] as const)
      add(name, version, versionOf(files, version), inventoryOf(files));
  await command('/usr/bin/python3', [join(ROOT, 'test/workstation/init/list_inventories.py')], {
    input: runs.join('\n'),
    env: {
      HOME: root,
      LC_ALL: 'C.UTF-8',
      ANSIBLE_VAULT_PASSWORD_FILE: join(root, 'password'),
      ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true',
    },
    timeout: 600_000,
  });
});
afterAll(() => rm(root, { recursive: true }));

function listed(name: string, version: string) {
  const { _meta, ...all } = JSON.parse(readFileSync(join(root, name, `${version}.json`), 'utf8'));
  const groups = new Map(Object.entries<{ hosts?: string[] }>(all).map(([group, { hosts = [] }]) => [group, hosts]));
  return {
    groups,
    hosts: new Set([...groups.values()].flat()),
    groupsOf: (host: string) => [...groups].flatMap(([group, hosts]) => (hosts.includes(host) ? group : [])),
    variablesOf: (host: string): Record<string, unknown> => _meta.hostvars[host] ?? {},
  };
}

test.each(PAIRS)('$id: move $words exchanges the two roles and nothing else', ({ id, words, from, to, servers }) => {
  const [before, after] = [listed(id, 'before'), listed(id, words)];
  expect(after.hosts).toEqual(before.hosts);
  for (const host of before.hosts) {
    const model = { [from]: to, [to]: from }[host] ?? host;
    expect(after.groupsOf(host)).toEqual(before.groupsOf(model));
    const { k3s_control_node: flag, fleet_role_lost_hosts: lost, ...others } = after.variablesOf(host);
    expect(Boolean(flag)).toBe(/^true$/i.test(String(before.variablesOf(model).k3s_control_node)));
    expect(lost).toEqual(words.endsWith('--lost') ? [from] : undefined);
    expect(others).toEqual({ ...before.variablesOf(host), k3s_control_node: undefined });
  }
  const survivors = servers.filter((host) => host !== from);
  for (const group of after.groupsOf(to))
    expect(after.groups.get(group)?.find((host) => [to, ...survivors].includes(host))).toBe(survivors[0] ?? to);
});

test.each(LAYOUTS)('%s: every host keeps its variables', (name, words) => {
  const [before, after] = [listed(name, 'before'), listed(name, 'after')];
  const kept = (variables: object) =>
    Object.fromEntries(
      Object.entries(variables).filter(
        ([key]) => !/role|control_node|bootstrap|_init|endpoint|label|lost_hosts/.test(key),
      ),
    );
  expect(after.hosts).toEqual(before.hosts);
  for (const host of before.hosts) expect(kept(after.variablesOf(host))).toEqual(kept(before.variablesOf(host)));
  if (words.endsWith('--lost'))
    expect(after.variablesOf('n1').fleet_role_lost_hosts).toEqual(expect.arrayContaining(['n3']));
});
