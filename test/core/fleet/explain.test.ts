import { Vault } from 'ansible-vault';
import { expect, test } from 'vitest';
import { compareClusters } from '#core/fleet/diff/compare-clusters.js';
import { type Explanation, explainHost } from '#core/fleet/explain.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { explanationBlocks } from '#core/report/commands/explain.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';

const PASSWORD = 'correct horse';

async function explain(files: Readonly<Record<string, string>>, host: string): Promise<Explanation> {
  const { fleet, inventory } = await readFleet(commitOf(files), { ...NO_INPUTS, vaultPassword: PASSWORD }, null);
  const explanation = inventory === null ? null : explainHost(fleet, inventory, host);
  if (explanation === null) throw new Error(`no cluster has ${host}`);
  return explanation;
}

/** n1 to n3 are servers by host order, and n5 is an explicit agent. */
const ORDERED = {
  'inventory.yml': `github_runner_cluster:
  vars: { github_runner_cluster_max_servers: 3, github_runner_cluster_dir: /srv/one }
  hosts:
    n1: { github_runner_cluster_dir: /srv/two }
    n2:
    n3: { github_runner_cluster_server_url: "https://n2:6443" }
    n4: { comment: of the host }
    n5: { github_runner_cluster_node_role: agent }
`,
  'group_vars/github_runner_cluster.yml': 'github_runner_cluster_dir: /srv/three\n',
  'host_vars/n1.yml': '\ngithub_runner_cluster_dir: /srv/four\n',
};
const GROUPS = { 'hosts.ini': '[master]\nm1\n[node]\nw1\n[node:vars]\napi_endpoint=10.0.0.9\n' };

test('lists overridden values by precedence and omits irrelevant variables', async () => {
  const [directory] = (await explain(ORDERED, 'n1')).variables;
  expect(directory).toMatchObject({ shown: '/srv/four', file: 'host_vars/n1.yml', line: 2 });
  expect(directory?.overrides.map(({ shown, source, line }) => [shown, source, line])).toEqual([
    ['/srv/two', 'host n1', 4],
    ['/srv/three', 'group_vars/github_runner_cluster.yml', 1],
    ['/srv/one', 'group github_runner_cluster', 2],
  ]);
  const names = (await explain(ORDERED, 'n4')).variables.map(({ name }) => name);
  expect(names).toEqual(['github_runner_cluster_dir', 'github_runner_cluster_max_servers']);
});

test.each([
  [
    ORDERED,
    'n1',
    'n1 is a server because of the order of hosts: the first 3 of 4 hosts without an explicit role are servers',
  ],
  [ORDERED, 'n4', 'n4 is number 4.'],
  [ORDERED, 'n4', 'It joins the cluster through https://n1:6443, the address of n1'],
  [ORDERED, 'n5', 'n5 is an agent because of its github_runner_cluster_node_role (inventory.yml:8)'],
  [ORDERED, 'n3', 'It joins the cluster through https://n2:6443, set by its server_url (inventory.yml:6)'],
  [ORDERED, 'n3', 'TLS SANs when it runs as a server: n1, n2, n3'],
  [GROUPS, 'm1', 'm1 is a server because of the group master (hosts.ini:2)'],
  [GROUPS, 'w1', 'It joins the cluster through https://10.0.0.9:6443, the endpoint that all nodes share'],
])('explains the role, join URL and TLS SANs: %#', async (files, host, sentence) => {
  expect((await explain(files, host)).role.join('\n')).toContain(sentence);
});

const SECRET = 'hunter2-of-the-test';
const encrypt = (text: string): string => new Vault({ password: PASSWORD }).encryptSync(text, '');
const vaulted = (text: string): string => `!vault |\n${encrypt(text).replaceAll(/^/gm, '          ')}`;

test.each([
  `k3s_server: { registry: { password: ${SECRET} } }`,
  `k3s_server: [{ password: ${SECRET} }]`,
  `extra_server_args: --flannel-backend=none --token ${SECRET}`,
  `extra_server_args: K3S_TOKEN=${SECRET}`,
  `server_config_yaml: http://me:${SECRET}@proxy.example`,
  `server_config_yaml: "-----BEGIN OPENSSH PRIVATE KEY----- ${SECRET}"`,
  `ansible_ssh_extra_args: sshpass -p ${SECRET}`,
  `ansible_user: ${vaulted(SECRET)}`,
  `ansible_user: "{{ who }}"\n      who: ${vaulted(SECRET)}`,
])('hides the value of a secret: %s', async (line) => {
  const files = {
    'inventory.yml': `github_runner_cluster:\n  hosts:\n    a:\n      ${line}\n      ansible_port: 2222\n`,
  };
  const { variables } = await explain(files, 'a');
  expect(variables.some(({ shown }) => shown === '2222')).toBe(true);
  expect(variables.some(({ shown }) => shown === null || shown === '"<encrypted>"' || shown.includes('{{'))).toBe(true);
  expect(JSON.stringify(variables)).not.toContain(SECRET);
});

test('hides all values from an encrypted file', async () => {
  const files = {
    'inventory.yml': 'github_runner_cluster: { hosts: { a: { ansible_port: 2222 } } }\n',
    'group_vars/all.yml': encrypt(`ansible_user: ${SECRET}\n`),
  };
  const { variables } = await explain(files, 'a');
  expect(variables.map(({ name, shown }) => [name, shown])).toEqual([
    ['ansible_port', '2222'],
    ['ansible_user', null],
  ]);
});

test('a plan reports that a possible secret changed without showing it', async () => {
  const [before, after] = await Promise.all(
    ['hunter1', SECRET].map(async (user) => {
      const inventory = `github_runner_cluster: { hosts: { a: , b: { ansible_ssh_common_args: "-l ${user}" } } }\n`;
      const files = { 'inventory.yml': inventory, 'group_vars/all.yml': encrypt(`ansible_user: ${user}\n`) };
      const { fleet } = await readFleet(commitOf(files), { ...NO_INPUTS, vaultPassword: PASSWORD }, null);
      return fleet.clusters[0] as Cluster;
    }),
  );
  const reasons = compareClusters(before as Cluster, after as Cluster).changes.map(({ cause }) => cause.reason);
  expect(reasons[0]).toBe('ansible_user of a changed');
  expect(reasons.join()).not.toContain(SECRET);
});

test('the table has the result of a template unless it uses a secret, and names a file once', async () => {
  const secret = new Vault({ password: PASSWORD }).encryptSync('account: operator\n');
  const files = {
    ...GROUPS,
    'host_vars/w1/main.yml': 'number: 7\nansible_host: "10.0.0.{{ number }}"\nansible_user: "{{ account }}"\n',
    'host_vars/w1/vault.yml': secret,
  };
  expect(explanationBlocks(await explain(files, 'w1')).at(-1).rows).toEqual([
    ['ansible_host', '10.0.0.7, from 10.0.0.{{ number }}', 'host_vars/w1/main.yml:2'],
    ['ansible_user', '{{ account }}', 'host_vars/w1/main.yml:3'],
    ['api_endpoint', '10.0.0.9', 'group node, hosts.ini:6'],
  ]);
});
