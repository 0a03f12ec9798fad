import type { Draft } from '#workstation/inventory-editor/draft.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { draftMove } from '#workstation/move/draft-move.js';
import { resolveMove } from '#workstation/move/request.js';
import type { Files } from '../../helpers/edits.js';
import { VAULT_FILE } from '../init/layouts.js';

/** `words` are those after `fleet-role move`. */
export async function draftOf(project: Project, words: string): Promise<Draft> {
  const [from = '', to = '', flag] = words.split(' ');
  return draftMove(
    project,
    await resolveMove(
      project,
      { from, to, isLost: flag === '--lost' },
      { isShallow: true, lastAsServer: async () => null },
    ),
  );
}

/** Each file has both versions: `«old→new»`. A file that is empty in one version does not exist in it. */
export function versionOf(files: Files, version: 'before' | 'after'): Files {
  const texts = Object.entries(files).map(([path, text]) => [
    path,
    text.replace(/«(.*?)→(.*?)»/gs, version === 'before' ? '$1' : '$2'),
  ]);
  return Object.fromEntries(texts.filter(([, text]) => text !== ''));
}

export function inventoryOf(files: Files): string {
  return Object.keys(files)[0]?.split('/')[0] ?? '';
}

const P = 'github_runner_cluster_';
const LOST = 'fleet_role_lost_hosts';
const INI = '[server]\nn1\nn2\n«n3→n4»\n[agent]\n«n4→n3»\nn5\n';
const FIRST = '[server]\n«n1\n→»n2\nn3\n«→n4\n»[agent]\n«n4→n1»\n';
const SPLIT = 'k3s_cp_primary, k3s_cp_secondary';
const ini = (text: string, others: Files = {}): Files => ({ 'hosts.ini': text, ...others });
const yaml = (text: string, others: Files = {}): Files => ({ 'hosts.yml': text, ...others });
const pin = (agents: string, servers = 'server'): Files => ({
  'group_vars/all.yml': `fleet_role_clusters: { k3s: { servers: [${servers}], agents: [${agents}] } }\n`,
});
const N3 = '    # Old disk\n    n3:  # loud\n      ansible_host: 10.0.0.3\n      motd: |\n        a\n\n        b\n';
const COMMENTED = `server:\n  hosts:\n    n1:\n    n2:\n«${N3}→    n4:\n»\n# Runners\nagent:\n  hosts:\n    # Keep sorted\n«    n4:\n→${N3}»    n5:\n`;

/** The first file, or its directory, is the inventory. */
export const LAYOUTS: readonly (readonly [name: string, words: string, files: Files])[] = [
  [
    'INI',
    'n3 n4',
    ini('[server]\nn1\nn2\n# n9\n«n3:2222 a="b # c" # old→n4 d=1»\n\n[agent]\n«n4 d=1→n3:2222 a="b # c" # old\n»'),
  ],
  ['INI with CRLF', 'n3 n4 --lost', ini(`${INI}[all:vars]\n${LOST}=["n5"«→,"n3"»] # dead\n`.replaceAll('\n', '\r\n'))],
  ['YAML with comments', 'n3 n4', yaml(COMMENTED)],
  ['YAML with CRLF and a byte order mark', 'n3 n4', yaml(`\uFEFF${COMMENTED.replaceAll('\n', '\r\n')}`)],
  [
    'flow style',
    'n3 n4',
    yaml('server: { hosts: { n1: {}, n2: {}, «n3: { a: 1 }→n4: {}» } }\nagent: { hosts: { «n4: {}→n3: { a: 1 }» } }\n'),
  ],
  [
    'flow style without values',
    'n1 n4',
    yaml('server: { hosts: { «n1, n2, n3→n2, n3, n4» } }\nagent: { hosts: { «n4→n1», n5 } }\n'),
  ],
  [
    'flow and block style',
    'n3 n4',
    yaml(
      'server:\n  hosts: { n1: {}, n2: {}, «n3: { a: 1 }→n4: { b: [x] }» }\nagent:\n  hosts:\n«    n4: # new\n      b: [x]→    # new\n    n3:\n      a: 1»\n',
    ),
  ],
  [
    'JSON',
    'n3 n4',
    {
      'hosts.json':
        '{"github_runner_cluster": {"hosts": {\n  "n1": {},\n  "n2": {},\n' +
        `  "n3": «null→{ "${P}node_role": "agent" }»,\n  "n4": {"a": 1«→, "${P}node_role": "server"»}\n}}}\n`,
    },
  ],
  [
    'child groups',
    'n3 n4',
    yaml(
      'server:\n  hosts:\n    n1:\n    n2:\n    «n3:\n      a: 1→n4:»\nagent:\n  children:\n    attic:\n      hosts:\n        «n4:→n3:\n          a: 1»\n',
    ),
  ],
  [
    'a directory with both formats',
    'n3 n4',
    {
      'inventory/a': "[server]\nn1\nn2\n«n3 ansible_port=23→n4 a='b c'»\n",
      'inventory/b.yml': 'agent:\n  hosts:\n    «n4:\n      a: b c→n3:\n      ansible_port: 23»\n',
    },
  ],
  [
    'ranges',
    'n02 n06',
    ini('[server]\n«n[01:03] a=1→n01 a=1\nn06\nn03 a=1»\n[agent]\n«n[04:09]→n[04:05]\nn02 a=1\nn[07:09]»\n'),
  ],
  [
    'a range in YAML',
    'n3 n4',
    yaml(
      `github_runner_cluster:\n  hosts:\n    «n[1:4]:→n[1:2]:\n    n3:\n      ${P}node_role: agent\n    n4:\n      ${P}node_role: server»\n`,
    ),
  ],
  ['groups without a role', 'n3 n4', ini(`[all]\nn3 a=1\nn4 a=2\n${INI}[rack]\nn3\n[gpu]\nn4\n`)],
  [
    'a group of special agents',
    'n3 n4',
    ini('[k3s_servers]\nn1\nn2\n«n3→n4»\n[k3s_workers]\nn5\n«→n3\n»[k3s_gpu_workers]\n«n4\n→»n6\n'),
  ],
  [
    'a group of all nodes',
    'n3 n4',
    ini('[k3s_masters]\nn1\nn2\n«n3 ansible_host=10.0.0.3→n4»\n[k3s_nodes]\nn1\nn2\nn3«→ ansible_host=10.0.0.3»\nn4\n'),
  ],
  [
    'a service on a server, and a group for etcd',
    'n3 n4',
    ini(`${INI}[k3s_nfs_server]\nn3\n[etcd]\nn1\nn2\nn3\n`, pin('agent')),
  ],
  [
    'racks in a group of all nodes',
    'n3 n4',
    ini('[server]\nn1\nn2\n«n3→n4»\n[left]\nn[1:3]\n[right]\nn4\n[nodes:children]\nleft\nright\n', pin('nodes')),
  ],
  [
    'the first server',
    'n1 n4',
    ini('[server]\n«n1\n→»n2\nn3\n«→n4\n»[agent]\n«n4→n1»\n[all:vars]\napi_endpoint=«n1→n2»\n'),
  ],
  ['the only server', 'n1 n2', ini(`[server]\n«n1→n2»\n[agent]\n«n2→n1»\n[all:vars]\n${P}datastore=etcd\n`)],
  [
    'a group for the first server',
    'n1 n4',
    ini('[k3s_init]\n«n1→n2 a=1»\n[k3s_servers]\n«n2 a=1\n→»n3\n«→n4\n»[k3s_agents]\n«n4→n1»\n'),
  ],
  [
    'a first server in two groups',
    'n1 n4',
    ini('[first_master]\n«n1→n2»\n[masters]\n«n1 a=1\n→»n2\nn3\n«→n4\n»[workers]\n«n4→n1 a=1»\n'),
  ],
  [
    'a joining server, beside a group for the first',
    'n3 n4',
    ini('[k3s_cp_primary]\nn1\n[k3s_cp_secondary]\nn2\n«n3→n4»\n[agent]\n«n4→n3»\n', pin('agent', SPLIT)),
  ],
  [
    'the first server, beside a group for the joining ones',
    'n1 n4',
    ini('[k3s_cp_primary]\n«n1→n2»\n[k3s_cp_secondary]\n«n2\nn3→n3\nn4»\n[agent]\n«n4→n1»\n', pin('agent', SPLIT)),
  ],
  [
    'a group for the first server that is pinned last',
    'n1 n4',
    ini('[joiners]\n«n2\nn3→n3\nn4»\n[init]\n«n1→n2»\n[agent]\n«n4→n1»\n', pin('agent', 'joiners, init')),
  ],
  [
    'pinned groups whose names say nothing',
    'n1 n4',
    ini('[a]\n«n1→n2»\n[b]\n«n2\nn3→n3\nn4»\n[c]\nn5\n[d]\n«n4→n1»\n', pin('c, d', 'a, b')),
  ],
  [
    'joining servers in a child of the pinned group',
    'n3 n4',
    ini('[server]\nn1\n[server:children]\njoiners\n[joiners]\nn2\n«n3→n4»\n[agent]\n«n4→n3»\n', pin('agent')),
  ],
  [
    'groups for a first host outside the pin',
    'n1 n4',
    ini(`[bootstrap]\n«n1→n2»\n[dns_primary]\nn1\n${FIRST}`, pin('agent')),
  ],
  ['machines in a group called workers', 'n3 n4', ini(`[workers]\nn4\nn5\n${INI}`, pin('agent'))],
  [
    'special agents within a pinned group',
    'n3 n4',
    ini('[server]\nn1\nn2\n«n3→n4»\n[agent]\nn5\n«→n3\n»[agent:children]\ngpu\n[gpu]\n«n4\n→»', pin('agent')),
  ],
  [
    'role groups within the pinned hosts, and one outside',
    'n3 n4',
    ini(
      '[master]\nn[1:2] k3s_control_node=True\n«n3→n4» k3s_control_node=True\n[node]\n«n4→n3» k3s_control_node=False\n[k3s:children]\nmaster\nnode\n[workers]\nn4\n',
      { 'group_vars/all.yml': 'fleet_role_clusters: { k3s: { roles: k3s_control_node, hosts: [k3s] } }\n' },
    ),
  ],
  ['agents that the pin leaves to discovery', 'n3 n4', ini(INI, pin('auto'))],
  [
    'a flag for the first server',
    'n1 n4',
    ini('[server]\n«n1 k3s_init=true usb=true\nn2→n2 k3s_init=true»\nn3\n«→n4\n»[agent]\n«n4→n1 usb=true»\n'),
  ],
  [
    'a flag for the first server that the others set to false',
    'n1 n4',
    ini(FIRST, {
      'host_vars/n1.yml': '«cluster_init: true\n→»dns_primary: true\n',
      'host_vars/n2.yml': 'cluster_init: «false→true»\n',
      'host_vars/n3.yml': 'cluster_init: false\n',
      'host_vars/n4.yml': '«→---\ncluster_init: false\n»',
    }),
  ],
  [
    'a flag for the first server that the joining ones override',
    'n3 n4',
    ini(
      '[server]\nn1\nn2 k3s_init=False\n«n3→n4» k3s_init=False\n[agent]\n«n4→n3 k3s_init=False»\n[server:vars]\nk3s_init=True\n',
    ),
  ],
  [
    'a login for each group',
    'n3 n4',
    ini(
      '[server]\nn1\nn2\n«n3→n4 ansible_user=pi»\n[agent]\n«n4→n3 ansible_user=root»\n[all:vars]\nansible_user=root\n',
      { 'group_vars/agent.yml': 'ansible_user: pi\nlabel: runner\n' },
    ),
  ],
  [
    'a flag',
    'n3 n4',
    ini(
      '[k3s_cluster]\nn[1:2] k3s_control_node=true\nn3 k3s_control_node=«true→False» # old\nn4«→ k3s_control_node=True» # new\n',
    ),
  ],
  [
    'a flag on a host that comes first',
    'n3 n4',
    ini(
      '[k3s_cluster]\n«n4\n→»n1 k3s_control_node=true\n«→n4 k3s_control_node=True\n»n2 k3s_control_node=true\nn3 k3s_control_node=«true→False»\n',
    ),
  ],
  [
    'a flag in host_vars',
    'n3 n4',
    ini('[k3s_cluster]\nn[1:2] k3s_control_node=true\nn[3:4]\n', {
      'host_vars/n3.yml': 'k3s_control_node: «yes→false» # etcd\n',
      'host_vars/n4.yml': '«→---\nk3s_control_node: true\n»',
    }),
  ],
  [
    'a flag of a role group',
    'n3 n4',
    ini(`${INI}[k3s_cluster:children]\nserver\nagent\n`, { 'group_vars/server/k3s.yml': 'k3s_control_node: true\n' }),
  ],
  [
    'a flag of another group',
    'n3 n4',
    ini(
      '[big]\nn1\nn2\nn3«→ k3s_control_node=False»\n[small]\nn4«→ k3s_control_node=True»\n[big:vars]\nk3s_control_node=true\n[k3s_cluster:children]\nbig\nsmall\n',
    ),
  ],
  [
    'k3s_role',
    'n3 n4',
    yaml(
      'k3s:\n  vars: { k3s_role: worker }\n  hosts:\n    n[1:2]:\n      k3s_role: master\n    n3: { k3s_role: "«master→worker»" }\n    n4:« ~→\n      k3s_role: master»\n',
    ),
  ],
  ['groups and k3s_role', 'n3 n4', ini('[server]\nn1\nn2\n«n3→n4» k3s_role=server\n[agent]\n«n4→n3» k3s_role=agent\n')],
  [
    'order, back to the first host',
    'n4 n1',
    ini(
      `[github_runner_cluster]\nn1 ${P}node_role=«agent→server»\nn2«→ ${P}bootstrap=True»\nn3\nn4 ${P}node_role=«server→agent»\n`,
    ),
  ],
  [
    'order and a declared bootstrap server',
    'n1 n4',
    ini(
      `[github_runner_cluster]\nn1 ${P}«bootstrap=true→node_role=agent»\nn2«→ ${P}bootstrap=True»\nn3\nn4«→ ${P}node_role=server»\n`,
    ),
  ],
  [
    'a bootstrap server that is declared with 1',
    'n1 n4',
    ini(
      `[github_runner_cluster]\nn1 ${P}«bootstrap=1→node_role=agent»\nn2«→ ${P}bootstrap=True»\nn3\nn4«→ ${P}node_role=server»\n`,
    ),
  ],
  ['a first lost host', 'n3 n4 --lost', ini(INI, { 'group_vars/all.yml': `«→---\n${LOST}: [n3]\n»` })],
  [
    'a lost host beside Vault',
    'n3 n4 --lost',
    ini(`${INI}«→\n[all:vars]\n${LOST}=["n3"]\n»`, { 'group_vars/all.yml': VAULT_FILE }),
  ],
  [
    'a block list of lost hosts',
    'n3 n4 --lost',
    ini(INI, { 'group_vars/all.yml': `${LOST}:\n«- n4\n→»- n5 # flood\n«→- n3\n»a: 1\n` }),
  ],
  ['an empty list of lost hosts', 'n3 n4 --lost', ini(INI, { 'group_vars/all.yml': `${LOST}:«→ [n3]»\n` })],
  ...['all:\n«→  vars:\n»', 'all:\n  vars:\n', 'all:\n  vars:\n    # ansible_user: ops\n'].map(
    (head, index) =>
      [
        `a lost host beside Vault, with the empty key ${index}`,
        'n3 n4 --lost',
        yaml(`${head}«→    ${LOST}: [n3]\n»${COMMENTED}`, { 'group_vars/all.yml': VAULT_FILE }),
      ] as const,
  ),
  ['the last lost host in YAML', 'n3 n4', yaml(`${COMMENTED}«all:\n  vars:\n    ${LOST}: [n4]\n→»`)],
  ['the last lost host in INI', 'n3 n4', ini(`${INI}«\n[all:vars]\n${LOST}=["n4"]\n→»`)],
  ['the last lost host', 'n3 n4', ini(INI, { 'group_vars/all.yml': `a: 1\n«${LOST}:\n- n4\n→»# End\n` })],
];
