import { expect, onTestFinished, test } from 'vitest';
import { CONFIGS } from '../core/inventory/ansible-cfg-cases.js';
import { command } from '../helpers/command.js';
import { Workstation } from '../helpers/workstation.js';

// ansible-inventory has no playbook, so only ansible-playbook can show which directories' variables apply.

const PLAYBOOK = `- hosts: b
  gather_facts: false
  tasks: [{ debug: { msg: "https://{{ api_endpoint }}:6443" } }]
`;

test.each([
  ['inventory/prod', 'site.yml', ['inventory/prod', 'inventory']],
  ['inventory/prod', 'site.yml', ['inventory/prod', 'inventory', '.']],
  ['inventory/prod', 'playbooks/site.yml', ['inventory/prod', 'inventory', 'playbooks']],
  ['inventory', 'playbooks/site.yml', ['inventory', '.']],
  ['ansible/envs/prod', 'ansible/site.yml', ['ansible/envs/prod', 'ansible/envs', 'ansible', '.']],
])(
  'with the inventory in %s and %s, the variables in %j rank as in ansible-playbook',
  async (folder, playbook, folders) => {
    const user = await Workstation.create();
    onTestFinished(() => user.close());
    const inventory = `${folder}/hosts.ini`;
    await user.commit({
      [inventory]: '[server]\na\n[agent]\nb\n',
      [playbook]: PLAYBOOK,
      ...Object.fromEntries(
        folders.map((each, index) => [`${each}/group_vars/all.yml`, `api_endpoint: place${index}\n`]),
      ),
    });
    const words = ['LC_ALL=C.UTF-8', `HOME=${user.home}`, 'ansible-playbook', '-i', inventory, '-c', 'local', playbook];
    // Ansible refuses to write to a non-blocking pipe.
    const played = await command('sh', ['-c', 'env "$@" </dev/null 2>&1 | cat', 'sh', ...words], {
      cwd: user.repository,
    });
    const { hosts } = JSON.parse((await user.run(['plan', '--json'])).stdout).clusters[0];
    expect(hosts[1].joinUrl).toBe(/https:[^"]+/.exec(played)?.[0] ?? played);
  },
);

test('Ansible reads the same inventory from each ansible.cfg as our parser', async () => {
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  for (const [name, text, inventory] of CONFIGS) {
    await user.commit({ 'ansible.cfg': text });
    const script = 'LC_ALL=C.UTF-8 ANSIBLE_CONFIG=ansible.cfg ansible-config dump --only-changed </dev/null 2>&1 | cat';
    const dump = await command('sh', ['-c', script], { cwd: user.repository });
    const paths = /^DEFAULT_HOST_LIST.* = (.*)/m.exec(dump)?.[1].matchAll(/([^/']*)'[,\]]/g);
    expect(dump, name).toContain('CONFIG_FILE');
    expect(paths && [...paths].map(([, path]) => path), name).toEqual(inventory?.split(/,\s*/));
  }
});
