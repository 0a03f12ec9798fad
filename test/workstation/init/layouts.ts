import { Vault } from 'ansible-vault';
import { planVariables } from '#workstation/init/inventory/variables-edit.js';
import { Checkout, type FileEdit } from '#workstation/inventory-editor/checkout.js';
import { type Project, readProject } from '#workstation/inventory-editor/project.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';
import type { Files } from '../../helpers/edits.js';

export const INI = '# Lab\n[k3s_servers]\nn1\n[k3s_workers]\nn2\nn3\n[storage]\nnas\n';
export const COLLECTION = '[github_runner_cluster]\nn1\nn2\n';
export const VAULT_PASSWORD = 'password';
const YAML = 'server:\n  hosts: { n1: }\nagent:\n  hosts:\n    n2:   # spare\n';
export const VAULT_FILE = new Vault({ password: VAULT_PASSWORD }).encryptSync('token: secret\n', '');
const VAULTED = { 'group_vars/all.yml': VAULT_FILE };
const ini = (others: Files): Files => ({ 'hosts.ini': INI, ...others });

/** Repositories in which a careless edit would change other variables. The first file is the inventory. */
export const LAYOUTS: readonly (readonly [name: string, edited: string, files: Files])[] = [
  ['no variables', 'group_vars/all.yml', ini({})],
  [
    'all.yaml',
    'group_vars/all.yaml',
    ini({ 'group_vars/all.yaml': "# Site\nmode:   0644 # octal\nname: 'x'\n# End\n" }),
  ],
  ['no extension or final newline', 'group_vars/all', ini({ 'group_vars/all': 'a: 1' })],
  ['JSON', 'group_vars/all.json', ini({ 'group_vars/all.json': '{\n  "a": 1.0\n}\n' })],
  [
    'a directory that hides all.yml',
    'group_vars/all/fleet-role.yml',
    ini({ 'group_vars/all/a.yml': 'a: 1\n', 'group_vars/all.yml': 'b: 2\n' }),
  ],
  [
    'CRLF, an indent and an end marker',
    'group_vars/all.yml',
    ini({ 'group_vars/all.yml': '---\r\n  a: 1\r\n...\r\n' }),
  ],
  ['only comments', 'group_vars/all.yml', ini({ 'group_vars/all.yml': '# Empty\n' })],
  ['an unterminated block scalar', 'hosts.ini', ini({ 'group_vars/all.yml': 'motd: |\n  hello' })],
  ['Vault and INI', 'hosts.ini', ini(VAULTED)],
  ['Vault and YAML', 'hosts.yml', { 'hosts.yml': YAML, ...VAULTED }],
  ['a switch in INI', 'hosts.ini', { 'hosts.ini': `[all:vars]\nfleet_role_enabled=true\n${INI}` }],
  ['a switch in YAML', 'hosts.yml', { 'hosts.yml': `all:\n  vars:\n    fleet_role_enabled: true\n\n# Nodes\n${YAML}` }],
  [
    'group_vars shared with another inventory',
    'prod.ini',
    { 'prod.ini': INI, 'staging.yml': YAML, 'group_vars/all.yml': 'a: 1\n' },
  ],
  ["the collection's layout", 'group_vars/all.yml', { 'hosts.ini': COLLECTION }],
  ["the collection's layout and Vault", 'hosts.ini', { 'hosts.ini': COLLECTION, ...VAULTED }],
  [
    'a host with Compose files of its own',
    'group_vars/all.yml',
    { 'hosts.ini': COLLECTION, 'host_vars/n2.yml': 'github_runner_cluster_compose_files: [gpu.yml]\n' },
  ],
  [
    'variables beside the playbook',
    'site/group_vars/all.yml',
    { 'site/hosts.ini': INI, 'group_vars/all.yml': 'a: 1\n' },
  ],
];

/** `root` must hold these files. */
export function projectOf(root: string, files: Files, inventory: string | null): Promise<Project> {
  return readProject(new Checkout(root), commitOf(files), { ...NO_INPUTS, inventory });
}

export function writeFiles(root: string, files: Files): void {
  new Checkout(root).write(Object.entries(files).map(([path, after]) => ({ path, before: null, after })));
}

/** Writes the files below `root`, and then edits them as init does. */
export async function initVariables(root: string, files: Files, inventory: string | null): Promise<FileEdit> {
  writeFiles(root, files);
  const project = await projectOf(root, files, inventory);
  const edit = await planVariables(project);
  if (edit === null) throw new Error('init has nothing to write');
  project.checkout.write([edit]);
  return edit;
}
