import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { OWN_ADDRESS } from '#core/fleet/tools/collection-settings.js';
import { command } from '../helpers/command.js';
import type { Files } from '../helpers/edits.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { ROOT } from '../helpers/workstation.js';
import { exportIn } from '../workstation/export/run.js';
import { initVariables, LAYOUTS, VAULT_FILE, VAULT_PASSWORD, writeFiles } from '../workstation/init/layouts.js';

// Ansible itself reads every example, fleet case and awkward layout before and after init's edit.

const COMPOSE_FILES = 'github_runner_cluster_compose_files';
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
const CASES: readonly { name: string; files: Files; inventory: string }[] = [
  ...globSync('examples/*/inventory.yml', { cwd: ROOT })
    .map(dirname)
    .map((name) => {
      const paths = globSync('**/*.yml', { cwd: join(ROOT, name) });
      return {
        name,
        files: Object.fromEntries(paths.map((path) => [path, read(ROOT, name, path)])),
        inventory: 'inventory.yml',
      };
    }),
  ...read(ROOT, 'test/core/fleet/cases/fleets.jsonl')
    .trim()
    .split('\n')
    .map((line) => {
      const { id, files, expected } = JSON.parse(line);
      // The cases have placeholder ciphertext, which Ansible rejects.
      for (const path of Object.keys(files)) if (files[path].startsWith('$ANSIBLE_VAULT')) files[path] = VAULT_FILE;
      return { name: id, files, inventory: expected.inventory };
    }),
  ...LAYOUTS.map(([name, , files]) => ({ name, files, inventory: Object.keys(files)[0] ?? '' })),
];

let root: string;
beforeAll(async () => {
  root = await temporaryFolder('ansible');
  writeFiles(root, { password: VAULT_PASSWORD });
  for (const { name, files, inventory } of CASES) {
    writeFiles(join(root, name, 'before'), files);
    await initVariables(join(root, name, 'after'), files, inventory);
  }
  const runs = CASES.flatMap(({ name, inventory }) =>
    ['before', 'after'].map((side) => JSON.stringify([join(root, name, side), inventory])),
  );
  await command('/usr/bin/python3', [join(ROOT, 'test/workstation/init/list_inventories.py')], {
    input: runs.join('\n'),
    env: { HOME: root, LC_ALL: 'C.UTF-8', ANSIBLE_VAULT_PASSWORD_FILE: join(root, 'password') },
    timeout: 600_000,
  });
});
afterAll(() => rm(root, { recursive: true }));

test.each(CASES)('$name: ansible-inventory --list differs only by our variables', ({ name }) => {
  const [before, after] = ['before', 'after'].map((side) => JSON.parse(read(root, name, `${side}.json`)));
  const hosts = Object.values<{ hosts?: string[] }>(before).flatMap((group) => group.hosts ?? []);
  expect(hosts).not.toEqual([]);
  const ours = { fleet_role_enabled: true, fleet_role_clusters: expect.any(Object) };
  const variablesOf = (host: string) => {
    const listsOverride = /^\{\{ \['docker-compose\.fleet-role\.yml'\] if /.test(
      after._meta.hostvars[host][COMPOSE_FILES],
    );
    const isOnCompose = COMPOSE_FILES in after._meta.hostvars[host];
    const ofCompose = { fleet_role_rollout: true, github_runner_cluster_tls_sans: [OWN_ADDRESS] };
    return {
      ...ours,
      ...(isOnCompose && ofCompose),
      ...(listsOverride && { [COMPOSE_FILES]: expect.any(String) }),
      ...before._meta.hostvars[host],
    };
  };
  const hostvars = Object.fromEntries(hosts.map((host) => [host, variablesOf(host)]));
  expect(after).toEqual({ ...before, _meta: { ...before._meta, hostvars } });
});

test('an export has only what its plugin adds, and survives a failure', async () => {
  const folder = join(root, 'export');
  writeFiles(folder, {
    'ansible.cfg': '[defaults]\ninventory=hosts.ini,roles.yml\n',
    'hosts.ini': 'n1 tag=server ansible_host=192.0.2.1\nn2 tag=agent\n',
    'roles.yml': 'plugin: constructed\nkeyed_groups: [{ key: tag, prefix: k3s }]\ncompose: { seed: tag }\n',
    'host_vars/n1.yml': VAULT_FILE,
  });
  const git = (...words: string[]) =>
    command('git', ['-C', folder, '-c', 'user.name=a', '-c', 'user.email=a@example.org', ...words]);
  await git('init');
  await git('commit', '--allow-empty', '--message=Start');
  await exportIn(folder);
  writeFileSync(join(folder, 'roles.yml'), 'plugin: missing\n');
  await expect(exportIn(folder)).rejects.toThrow('Ansible could not read');
  expect(JSON.parse(read(folder, '.roles.yml.export.json'))).toEqual({
    _meta: expect.objectContaining({ hostvars: {} }),
    k3s_server: { hosts: ['n1'] },
    k3s_agent: { hosts: ['n2'] },
  });
});
