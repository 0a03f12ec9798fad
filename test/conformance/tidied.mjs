// Generates one cluster, and two repositories that declare it: as the owner had it, and after the owner has tidied it.

import { Vault } from 'ansible-vault';
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { PASSWORD } from './inventories.mjs';

const HOSTS = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
const OWN = 'github_runner_cluster_';
const ofHosts = (name, values) =>
  values.flatMap((value, index) => (value === null ? [] : [[HOSTS[index], name, value]]));
const COMMON = [
  ['all', 'fleet_role_enabled', true],
  ['all', 'fleet_role_upgrade', true],
  ['all', 'ansible_user', 'fleet'],
  ...ofHosts(
    'ansible_host',
    HOSTS.map((_, index) => `192.0.2.${index + 1}`),
  ),
];

/** For each layout, the groups of the hosts, and the variables as `[host or group, name, value]`. */
const CLUSTERS = [
  {
    groups: HOSTS.map(() => 'github_runner_cluster'),
    variables: [
      ['all', `${OWN}tailnet_domain`, 'example.ts.net'],
      ['all', `${OWN}max_servers`, '{{ voters | default(5) }}'],
      ['github_runner_cluster', 'voters', 3],
      ['github_runner_cluster', `${OWN}tls_sans`, ['n1', 'n3', 'n5', 'api']],
      ['github_runner_cluster', `${OWN}api_port`, 7443],
      ...ofHosts(`${OWN}node_role`, [null, 'agent', null, null, 'server', 'agent']),
      ['n3', `${OWN}bootstrap`, true],
      ['n4', `${OWN}node_mode`, 'native'],
      ['n1', `${OWN}dir`, '/srv/runner'],
      ['n2', `${OWN}node_name`, 'second'],
      ['n5', `${OWN}node_address`, '198.51.100.5'],
      ['n6', `${OWN}server_url`, 'https://api:7443'],
      ['n1', `${OWN}voter_eligible`, true],
    ],
  },
  {
    groups: ['server', 'server', 'server', 'agent', 'agent', 'agent'],
    variables: [
      ['all', 'token', 'an-example'],
      ['all', 'api_endpoint', '192.0.2.50'],
      ['all', 'k3s_version', 'v1.34.8+k3s1'],
      ['n6', 'k3s_version', 'v1.34.7+k3s1'],
      ['server', 'extra_server_args', '--disable traefik'],
    ],
  },
  {
    groups: HOSTS.map(() => 'k3s_cluster'),
    variables: [
      ['k3s_cluster', 'k3s_control_node', false],
      ['k3s_cluster', 'k3s_etcd_datastore', true],
      ...ofHosts('k3s_control_node', [true, true, null, true, null, null]),
    ],
  },
];

/** `*` stands for a path such as `host_vars/n1`. Null is the inventory file. */
const READABLE = [null, 'inventory/*.yml', 'inventory/*.json', '*.yml'];
const ANYWHERE = [
  ...READABLE,
  ...[
    'inventory/*/main.yml',
    'inventory/*/vault.yml',
    '*/vault.yml',
    'playbooks/k3s/*.yml',
    'playbooks/k3s/*/vault.yml',
  ],
];
const FURTHER_FILES = [
  'inventory/more.yml',
  'inventory/more.ini',
  'inventory/more',
  'inventory/more/vault.yml',
  'more.yml',
];

const index = fc.nat(99);
export const tidyings = fc.record({
  cluster: fc.constantFrom(...CLUSTERS),
  before: fc.record({ file: fc.constantFrom('hosts.yml', 'hosts'), place: fc.constantFrom(...READABLE) }),
  format: fc.constantFrom(null, null, 'hosts.yml', 'hosts', 'hosts.json', 'hosts.ini'),
  /** Each takes the variables of one host or group to another place, or those with one name. */
  moves: fc.array(fc.record({ index, isByName: fc.boolean(), place: fc.constantFrom(...ANYWHERE) }), { maxLength: 3 }),
  /** The last hosts go to a further file. */
  split: fc.option(fc.record({ count: fc.integer({ min: 1, max: 4 }), file: fc.constantFrom(...FURTHER_FILES) }), {
    freq: 2,
  }),
  /** One file or directory is replaced by a link to it. */
  link: fc.option(index, { freq: 2 }),
  selection: fc.constantFrom('ansible.cfg', 'input', 'discovery'),
  hasPassword: fc.boolean(),
});

function formatInventory(path, hosts, { groups }, inline) {
  const variablesOf = (owner) =>
    Object.fromEntries(inline.filter(([each]) => each === owner).map(([, ...pair]) => pair));
  const names = [...new Set([...hosts.map((host) => groups[HOSTS.indexOf(host)]), 'all'])];
  const membersOf = (group) => hosts.filter((host) => groups[HOSTS.indexOf(host)] === group);
  if (/\.(?:yml|json)$/.test(path)) {
    const describe = (group) => ({
      hosts: Object.fromEntries(membersOf(group).map((host) => [host, variablesOf(host)])),
      vars: variablesOf(group),
    });
    return formatFile(path, Object.fromEntries(names.map((group) => [group, describe(group)])));
  }
  const python = (value) => (typeof value === 'boolean' ? `${value ? 'True' : 'False'}` : JSON.stringify(value));
  const assign = (owner) => Object.entries(variablesOf(owner)).map(([name, value]) => `${name}=${python(value)}`);
  const section = (group) => [
    `[${group}]`,
    ...membersOf(group).map((host) => [host, ...assign(host)].join(' ')),
    `[${group}:vars]`,
    ...assign(group),
  ];
  return `${names.flatMap(section).join('\n')}\n`;
}

function formatFile(path, content) {
  const text = path.endsWith('.json') ? JSON.stringify(content) : stringify(content, { version: '1.1' });
  return path.includes('vault') ? new Vault({ password: PASSWORD }).encryptSync(text, '') : text;
}

function writeRepository(cluster, inventories, placeOf) {
  const variables = [...COMMON, ...cluster.variables];
  const pathOf = (variable) =>
    placeOf(variable)?.replace('*', `${HOSTS.includes(variable[0]) ? 'host' : 'group'}_vars/${variable[0]}`);
  const byPath = Map.groupBy(variables, pathOf);
  const inline = byPath.get(undefined) ?? [];
  byPath.delete(undefined);
  return Object.fromEntries([
    ['site.yml', '- hosts: all\n'],
    ...inventories.map(([path, hosts]) => [path, formatInventory(path, hosts, cluster, inline)]),
    ...[...byPath].map(([path, own]) => [path, formatFile(path, Object.fromEntries(own.map(([, ...pair]) => pair)))]),
  ]);
}

/** Each side has its `files`, and the `sources` and the `playbookDir` with which the owner runs Ansible. */
export function tidy({ cluster, before, format, moves, split, link, selection, hasPassword }) {
  const variables = [...COMMON, ...cluster.variables];
  const placeOf = (variable) => {
    const key = ({ isByName }) => Number(isByName);
    const move = moves.find((each) => variables[each.index % variables.length][key(each)] === variable[key(each)]);
    return move === undefined ? before.place : move.place;
  };
  const kept = HOSTS.length - (split?.count ?? 0);
  const inventories = [[`inventory/${format ?? before.file}`, HOSTS.slice(0, kept)]];
  if (split !== null) inventories.push([split.file, HOSTS.slice(kept)]);
  const base = writeRepository(cluster, [[`inventory/${before.file}`, HOSTS]], () => before.place);
  let head = writeRepository(cluster, inventories, placeOf);
  const playbookDir = Object.keys(head).some((path) => path.startsWith('playbooks/')) ? 'playbooks/k3s' : '.';
  if (playbookDir !== '.') head = { ...head, 'site.yml': null, 'playbooks/k3s/site.yml': head['site.yml'] };

  if (link !== null) {
    const paths = Object.keys(head).filter((path) => !path.endsWith('site.yml'));
    const targets = [...new Set(paths.flatMap((path) => [path, ...(/^.*_vars/.exec(path) ?? [])]))];
    const linked = targets[link % targets.length];
    const target = `shared/${linked.replace(/.*\//, '').replace('_vars', '')}`;
    const moved = Object.entries(head).map(([path, text]) => [
      `${path}/`.startsWith(`${linked}/`) ? path.replace(linked, target) : path,
      text,
    ]);
    head = {
      ...Object.fromEntries(moved),
      [linked]: { link: `${'../'.repeat(linked.split('/').length - 1)}${target}` },
    };
  }

  const sources = ['inventory', ...(split?.file === 'more.yml' ? [split.file] : [])];
  const configure = (names) =>
    selection === 'ansible.cfg' ? { 'ansible.cfg': `[defaults]\ninventory = ${names}\n` } : {};
  return {
    base: { files: { ...base, ...configure('inventory') }, sources: ['inventory'], playbookDir: '.' },
    head: { files: { ...head, ...configure(sources) }, sources, playbookDir },
    inputs: {
      ...(selection === 'input' && { inventory: 'inventory' }),
      ...(hasPassword && { 'vault-password': PASSWORD }),
    },
  };
}
