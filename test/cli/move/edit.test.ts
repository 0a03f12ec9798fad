import { rmSync } from 'node:fs';
import { Vault } from 'ansible-vault';
import { expect, onTestFinished, test } from 'vitest';
import { Checkout } from '../../../src/cli/init/checkout.js';
import { readProject } from '../../../src/cli/init/project.js';
import { diffBlocks } from '../../../src/cli/move/display.js';
import { inheritanceWarnings } from '../../../src/cli/move/keep-settings.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import type { Files } from '../../helpers/edits.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { VAULT_PASSWORD, writeFiles } from '../init/layouts.js';
import { draftOf, inventoryOf, LAYOUTS, versionOf } from './layouts.js';

const INI = '[server]\nn1\nn2\nn3\n[agent]\nn4\n';
const SERVERS = 'server:\n  hosts:\n    n1:\n    n2:\n';

async function draft(files: Files, words = 'n3 n4') {
  const root = await temporaryFolder('move');
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFiles(root, files);
  const inputs = { ...NO_INPUTS, inventory: inventoryOf(files), vaultPassword: VAULT_PASSWORD };
  return draftOf(await readProject(new Checkout(root), commitOf(files), inputs), words);
}

test.each(LAYOUTS)('edits %s, once', async (_, words, files) => {
  const [before, after] = [versionOf(files, 'before'), versionOf(files, 'after')];
  const { edits, obstacles } = await draft(before, words);
  expect([...obstacles]).toEqual([]);
  expect({ ...before, ...Object.fromEntries(edits.map((edit) => [edit.path, edit.after])) }).toEqual(after);
  expect((await draft(after, words)).edits).toEqual([]);
});

test.each([
  [`${INI}[server:vars]\nansible_user=root\n`, 'n4 would inherit ansible_user', 'Set ansible_user for n4'],
  [
    `${INI}[agent:vars]\nansible_become_password=hunter2\n`,
    'may be a secret',
    'Copy ansible_become_password from hosts:8',
  ],
  [`${INI}[all:vars]\napiserver_endpoint=n3\n`, 'still join through n3', 'Point apiserver_endpoint in hosts to n1'],
  [INI.replace('n3', 'n3 github_runner_cluster_voter_pinned=true'), '[pinned-agent]', 'Move n3'],
  [
    `${SERVERS}    n3: &a { b: 1 }\nagent:\n  hosts:\n    n4: *a\n`,
    'YAML alias',
    'from server (hosts:5) to agent, in place of n4',
  ],
  [
    'github_runner_cluster:\n  hosts:\n    n[1:3]:\n    n4: &a { b: 1 }\nnas:\n  hosts:\n    box: *a\n',
    'node_role of box would change',
    'for the host n4',
  ],
  [
    '[github_runner_cluster]\nn[1:2]\nn3 github_runner_cluster_regrade=True\nn4\n',
    '[collection-rejects]',
    'for the host n3',
  ],
  ['{"_meta": {}, "server": {"hosts": ["n1", "n2", "n3"]}, "agent": {"hosts": ["n4"]}}', 'may be generated', 'Move n4'],
  [new Vault({ password: VAULT_PASSWORD }).encryptSync(INI), 'hosts is encrypted', 'Move n4'],
])('leaves edit %# to the operator', async (hosts, obstacle, instruction) => {
  const { obstacles, instructions } = await draft({ hosts });
  expect([...obstacles].join()).toContain(obstacle);
  expect(instructions.join()).toContain(instruction);
  expect([...obstacles, ...instructions].join()).not.toContain('hunter2');
});

test.each([
  INI.replace('n3', 'n3 ansible_become_pass=hunter2'),
  `${SERVERS}    n3:\n      password: >-\n        hunter2\nagent:\n  hosts:\n    n4:\n      password: >-\n        hunter3\n`,
])('diff %# shows no password', async (hosts) => {
  expect(JSON.stringify(diffBlocks(await draft({ hosts })))).toMatch(/^(?!.*hunter).*…/);
});

test('warns about the variables of a group that is more than a role', async () => {
  const edit = await draft({
    hosts: `${INI.replace('agent', 'gpu')}[agent:children]\ngpu\n[gpu:vars]\ndriver=1\n[agent:vars]\na=1\n`,
  });
  expect(inheritanceWarnings(edit, 'n3')).toEqual([expect.stringContaining('n3 now inherits driver of gpu.')]);
});

test('rejects hosts of two clusters', async () => {
  const hosts = '[a]\nn3\n[b]\nn5\n[c]\nn6\n[d]\nn4\n';
  const pins = 'fleet_role_clusters: { one: { servers: [a], agents: [b] }, two: { servers: [c], agents: [d] } }';
  await expect(draft({ hosts, 'group_vars/all.yml': pins })).rejects.toThrow(
    'n3 is in one, but n4 is in two. The second host must be an agent: n5.',
  );
});

test('does not declare the only server lost', async () => {
  await expect(draft({ hosts: '[server]\nn3\n[agent]\nn4\n' }, 'n3 n4 --lost')).rejects.toThrow('only server');
});
