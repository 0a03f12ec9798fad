import { expect, test } from 'vitest';
import { commandBlocks } from '../../helpers/paste.js';
import { ENABLED, repositoryWith } from '../../helpers/repository-session.js';

const hosts = ENABLED.replace('n1', 'n1 ansible_host=192.0.2.1');

test('move lists the tracked files that name the old server or its address, without their text', async () => {
  const { run, write } = await repositoryWith({
    hosts,
    'site.yml': '- name: Start\n  hosts: n1\n',
    'roles/lb/templates/haproxy.cfg.j2': 'server a 192.0.2.1:6443 hunter2\n',
    'main.tf': 'first = "N1.example.org"\n',
    'group_vars/all.yml': 'join: https://n1:6443\n',
    'others.yml': '# n1\nhosts: [n10, n1-old, 192.0.2.10] # n1\n{# n1 #}\n',
    'host_vars/n1.yml': 'name: n1\n',
    'README.md': 'n1\n',
  });
  write({ 'untracked.yml': 'n1' });
  const screen = await run('move n1 n4 --lost');
  expect(screen).toContain('group_vars/all.yml:1: join still names n1');
  expect(/These files still name n1 .*? runs (.*) Wrote/.exec(screen)?.[1]).toBe(
    '- main.tf:1 - site.yml:2 - roles/lb/templates/haproxy.cfg.j2:1',
  );
});

test('the list has a limit, and a command that shows the rest', async () => {
  const targets = Array.from({ length: 12 }, (_, index) => [`targets/${index}.yml`, 'n1\n'.repeat(5)]);
  const { session } = await repositoryWith({ hosts, 'z.yml': 'hosts: n1', ...Object.fromEntries(targets) });
  const screen = await session.run('move n1 n4');
  expect(screen.match(/\.yml:1/g)).toHaveLength(10);
  expect(screen).toMatch(/z\.yml:1\n.*0\.yml:1, 2, 3, ….*omits 3 more files/s);
  expect(session.shell(commandBlocks(screen, 'git grep')[0])).toContain('targets/9.yml:5:n1');
});

test('move has nothing to add in a repository that selects its hosts by group', async () => {
  const { run } = await repositoryWith({ hosts, 'site.yml': '- hosts: server[0]\n' });
  expect(await run('move n3 n4 --lost')).not.toMatch(/still name|Warning:/);
});

test('move mentions the groups outside the pin that look like a role, and its choice of an agent group', async () => {
  const more = '[etcd]\nn[1:3]\n[workers]\nn4\n[k3s_nodes]\nn[1:5]\n[rack]\nn3\n[gpu]\nn4\n';
  const inventory = more + hosts.replace('n4\n', '').replace('["agent"]', '["agent","gpu"]');
  const { run } = await repositoryWith({ hosts: inventory });
  expect((await run('move n3 n4')).match(/Warning: .*?\./g)).toEqual([
    'Warning: The group etcd still has n3, which becomes an agent.',
    'Warning: The group workers still has n4, which becomes a server.',
    'Warning: n3 takes the place of n4 in gpu.',
  ]);
});
