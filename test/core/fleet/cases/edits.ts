import type { Edit, Files } from '../../../helpers/edits.js';

const ON = { 'group_vars/all.yml': 'fleet_role_enabled: true\n' };
const HOSTS = '[server]\na ansible_host=192.0.2.1\nb\nc\n[agent]\nd\n';
const FLEET = { ...ON, 'hosts.ini': HOSTS };
const MOVE = { 'hosts.ini': HOSTS.replace('c\n[agent]\nd', 'd\n[agent]\nc') };
const OTHER = '[server]\nx\n[agent]\ny\n';
const YAML = 'server:\n  hosts:\n    a:\nagent:\n  hosts:\n    b:\n';
const FLAGGED = '[master]\na k3s_control_node=true\n[worker]\nb k3s_control_node=false\n';
const NESTED = `${HOSTS}[k3s_cluster:children]\nserver\nagent\n`;
const VAULT = '$ANSIBLE_VAULT;1.1;AES256\n6162\n';
const UNRELATED = { 'README.md': 'Lab\n' };
const PADDING = `#${'x'.repeat(1024 * 1024)}\n`;
const ini = (text: string): Files => ({ ...ON, 'hosts.ini': text });
const sops = (name: string): string =>
  `${name}: ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]\nsops:\n  version: 3.9.0\n`;

export const EDITS: readonly Edit[] = [
  {
    name: 'a hardware group adds no agents',
    base: ini(`${FLAGGED}[arm]\nx\n`),
    head: ini(`${FLAGGED}c k3s_control_node=false\n[arm]\nc\nx\n`),
    exitCode: 0,
    roles: 'a | b c',
  },
  {
    name: 'a backup group around the cluster adds no agents',
    base: ini(FLAGGED),
    head: ini(`${FLAGGED}[nightly]\na\nb\nx\n`),
    exitCode: 0,
    roles: 'a | b',
  },
  {
    name: 'deleting a role variable does not remove the host',
    base: ini(`${FLAGGED}[gpu]\nc k3s_control_node=false\n`),
    head: ini(`${FLAGGED}[gpu]\nc\n`),
    exitCode: 1,
    says: ['nothing makes c a member'],
  },
  {
    name: 'a flag that contradicts the group is refused',
    base: FLEET,
    head: ini(`${HOSTS}[server]\nx k3s_master=false\ny k3s_master=false\n`),
    exitCode: 1,
    says: ['its k3s_master is'],
  },
  {
    name: 'kubeadm groups are ignored',
    base: FLEET,
    head: ini(`${HOSTS}[kubeadm_control_plane]\nx\n[kubeadm_workers]\ny\n`),
    exitCode: 0,
    roles: 'a b c | d',
  },
  {
    name: 'an address in a SOPS file is named',
    base: { ...FLEET, 'host_vars/b.sops.yml': sops('ansible_host') },
    head: MOVE,
    exitCode: 0,
    says: ['host_vars/b.sops.yml is encrypted with SOPS', 'encrypted values: ansible_host', 'or SOPS key, then merge'],
    omits: ['Merge to apply', 'connection settings'],
  },
  {
    name: 'a user in a SOPS file does not hold up the merge',
    base: { ...FLEET, 'host_vars/b.sops.yml': sops('ansible_user') },
    head: MOVE,
    exitCode: 0,
    says: ['Merge to apply'],
    omits: ['encrypted'],
  },
  {
    name: 'a role in a SOPS file is refused',
    base: FLEET,
    head: { 'group_vars/agent/role.sops.yaml': sops('k3s_role') },
    exitCode: 1,
    says: ['k3s_role of d is encrypted with SOPS'],
  },
  {
    name: 'a Vault file is named only if it applies to the cluster',
    base: { ...FLEET, 'host_vars/b.yml': VAULT, 'host_vars/x.yml': VAULT },
    head: MOVE,
    exitCode: 0,
    says: ['host_vars/b.yml is encrypted with Ansible Vault'],
    omits: ['x.yml', 'encrypted-edit'],
  },
  {
    name: 'an edit of an unread file has unknown effects',
    base: { ...FLEET, 'host_vars/b.yml': VAULT },
    head: { 'host_vars/b.yml': `${VAULT}63\n` },
    exitCode: 0,
    says: ['The changes are unknown', 'This edit changes host_vars/b.yml'],
    omits: ['Nothing to do'],
  },
  {
    name: 'a new SSH address keeps the join URLs',
    base: { ...FLEET, 'group_vars/server.yml': 'k3s_server_ip: 192.0.2.1\n' },
    head: ini(HOSTS.replace('192.0.2.1', 'vpn.invalid')),
    exitCode: 0,
    says: ['No steps are needed', 'k3s_server_ip is still'],
    omits: ['https://vpn.invalid'],
  },
  {
    name: 'an endpoint that moves to an ignored file may be kept',
    base: { ...FLEET, 'group_vars/all.yml': 'fleet_role_enabled: true\napiserver_endpoint: 192.0.2.10\n' },
    head: { ...ON, '.gitignore': 'group_vars/k3s_cluster.yml\n' },
    exitCode: 0,
    says: ['no longer declares https://192.0.2.10:6443', 'it is kept as the join URL of'],
    omits: ['Join URLs change'],
  },
  {
    name: 'a new node address changes the join URLs',
    base: FLEET,
    head: { 'host_vars/a.yml': 'ansible_host: vpn.invalid\ngithub_runner_cluster_node_address: vpn.invalid\n' },
    exitCode: 0,
    says: ['https://vpn.invalid:6443'],
  },
  ...['inventory/home/hosts.ini', 'home.ini'].map(
    (path): Edit => ({
      name: `${path} outranks a sample`,
      base: { 'inventory/sample/hosts.ini': OTHER },
      head: { [path]: HOSTS },
      exitCode: 0,
      roles: 'a b c | d',
    }),
  ),
  ...['barn/hosts.ini', 'barn.ini'].map(
    (path): Edit => ({
      name: `a second inventory in ${path} is reported`,
      base: FLEET,
      head: { [path]: OTHER },
      exitCode: 0,
      roles: 'a b c | d',
      says: [`${path} also contains`],
    }),
  ),
  {
    name: 'CR ends a line',
    base: { 'hosts.yml': YAML },
    head: { 'hosts.yml': `# lab\n${YAML}    c:\n`.replaceAll('\n', '\r') },
    exitCode: 0,
    roles: 'a | b c',
  },
  {
    name: 'variables in a .YML file are not read',
    base: FLEET,
    head: { 'group_vars/agent.YML': 'github_runner_cluster_node_role: server\n' },
    exitCode: 0,
    roles: 'a b c | d',
    says: ['agent.YML is not read'],
  },
  {
    name: 'ambiguous inventories fail without an edit',
    base: { 'a/hosts': HOSTS, 'b/hosts': OTHER },
    head: UNRELATED,
    exitCode: 1,
    says: ['Nothing can be planned'],
  },
  {
    name: 'an invalid inventory fails without an edit',
    base: ini(`${HOSTS}e fleet_role_enabled=ture\n`),
    head: UNRELATED,
    exitCode: 1,
    says: ['ture'],
  },
  {
    name: 'the search names a file over 1 MiB',
    base: UNRELATED,
    head: ini(HOSTS + PADDING),
    exitCode: 1,
    says: ['skipped hosts.ini (over 1 MiB)'],
  },
  {
    name: 'the search names the files after the 300th',
    base: Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`a${at}.yml`, ''])),
    head: { 'lab.ini': HOSTS },
    exitCode: 1,
    says: ['skipped lab.ini (after the first 300'],
  },
  {
    name: 'a large file in an inventory directory is read',
    base: { 'ansible.cfg': '[defaults]\ninventory=inv\n', 'inv/1': HOSTS },
    head: { 'inv/2': `[agent]\ne\n${PADDING}` },
    exitCode: 0,
    roles: 'a b c | d e',
  },
  {
    name: 'a malformed IP address is refused',
    base: FLEET,
    head: ini(HOSTS.replace('2.1', '2.313')),
    exitCode: 1,
    says: ['not a valid IP address'],
  },
  {
    name: 'a misspelt group is reported',
    base: ini(NESTED),
    head: ini(NESTED.replaceAll('agent', 'agnet')),
    exitCode: 0,
    says: ['Did you mean agent?'],
  },
  {
    name: 'a variable without its prefix is refused',
    base: { 'hosts.ini': HOSTS },
    head: { 'group_vars/all.yml': 'role_controller: true\n' },
    exitCode: 1,
    says: ['Did you mean github_runner_cluster_role_controller?'],
  },
  {
    name: 'a variable in upper case is refused',
    base: FLEET,
    head: ini(`${HOSTS}e ANSIBLE_HOST=192.0.2.5\n`),
    exitCode: 1,
    says: ['Did you mean ansible_host?'],
  },
  {
    name: 'a no-break space is named',
    base: UNRELATED,
    head: { 'hosts.yml': `all:\n  vars:\n    x:\u00a01\n${YAML}` },
    exitCode: 1,
    says: ['Line 3 contains a no-break space'],
  },
  {
    name: 'a move on an old k3s release is reported',
    base: { ...FLEET, 'group_vars/server.yml': 'k3s_version: v1.28.5+k3s1\n' },
    head: MOVE,
    exitCode: 0,
    says: ['require k3s 1.30'],
  },
  {
    name: 'a move among 1,000 hosts is planned',
    base: ini(`${HOSTS}n[1:996]\n`),
    head: ini(`${MOVE['hosts.ini']}n[1:996]\n`),
    exitCode: 0,
    says: ['Promote d to server'],
  },
  {
    name: '10,000 hosts are refused',
    base: ini(NESTED),
    head: ini(`${NESTED}[agent]\nn[1:9996]\n`),
    exitCode: 1,
    says: ['has 10000 hosts'],
  },
];
