import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as ansible from '#workstation/export/ansible.js';
import { parseListing } from '#workstation/export/listing.js';
import { Session } from '../../docs/session.js';
import { flat, INVENTORY } from '../../engine/commands/five-hosts.js';
import type { Files } from '../../helpers/edits.js';
import { fleetOf } from '../../model/run.js';
import { writeFiles } from '../init/layouts.js';
import { exportIn } from './run.js';

vi.setConfig({ testTimeout: 60_000 });

const SOURCE = 'inventory/lab.yml';
const EXPORT = 'inventory/.lab.yml.export.json';
const PLUGIN = 'plugin: cloud.terraform.terraform_provider\n';
const INIT = 'init --no-workflow --no-observe --yes';
const listing = (servers = 'n1 n2 n3', agents = 'n4 n5', hostvars = {}) => ({
  _meta: { hostvars },
  agent: { hosts: agents.split(' ') },
  all: { children: ['ungrouped', 'k3s_cluster'] },
  k3s_cluster: { children: ['server', 'agent'] },
  server: { hosts: servers.split(' ') },
});

async function start(files: Files = {}) {
  const session = await Session.start(INVENTORY, fleetOf(['SS', 'SS', 'SS', 'AA', 'AA']));
  onTestFinished(() => session.close());
  rmSync(session.pathOf('inventory.yml'));
  writeFiles(session.pathOf('.'), { [SOURCE]: PLUGIN, ...files });
  session.commit();
  return {
    session,
    run: async (words: string, exitCode = 0) => flat(await session.run(words, { exitCode })),
    read: (path: string) => readFileSync(session.pathOf(path), 'utf8'),
    exportWith(output: object) {
      vi.spyOn(ansible, 'listInventory').mockReturnValue(parseListing(JSON.stringify(output)));
      return exportIn(session.pathOf('.'), { inventory: SOURCE });
    },
  };
}

test('the advised export is set up, and a second one moves a server', async () => {
  const { session, run, read, exportWith } = await start();
  expect(await run(INIT, 1)).toContain(`"fleet-role export -i ${SOURCE}"`);
  expect(await exportWith(listing(undefined, undefined, { n1: { ansible_user: 'ops', seed: 'hunter2' } }))).toContain(
    'sets ansible_user, which',
  );
  expect(read(EXPORT)).not.toMatch(/hunter2|ops/);
  expect(await run(INIT)).toContain(`git add -- inventory/group_vars/all.yml ${EXPORT}`);
  session.commit();
  expect(await run('move n3 n4', 1)).toMatch(/Nothing was written.*fleet-role export.*Move n3/);
  writeFileSync(session.pathOf(SOURCE), `${PLUGIN}project_path: lab\n`);
  expect(await run('plan')).toContain('has changed since its export');
  await exportWith(listing('n1 n2 n4', 'n3 n5'));
  expect(await run('plan')).toMatch(/^(?!.*since its export).*Promote n4/);
});

test('an export without hosts, or with other roles, does not replace the last one', async () => {
  const { read, exportWith } = await start({ [EXPORT]: 'last' });
  await expect(exportWith({ all: { children: ['ungrouped'] } })).rejects.toThrow('lists no hosts');
  const flagged = {
    _meta: { hostvars: { n1: { k3s_control_node: true } } },
    all: { children: ['k3s_cluster'] },
    k3s_cluster: { hosts: ['n1', 'n2'] },
  };
  await expect(exportWith(flagged)).rejects.toThrow('sets k3s_control_node');
  expect(read(EXPORT)).toBe('last');
});

test('an export replaces the dump of a managed cluster', async () => {
  const { session, run, exportWith } = await start({ 'inventory/hosts.json': JSON.stringify(listing()) });
  expect(await run(INIT)).toContain('Wrote inventory/group_vars/all.yml.');
  session.commit();
  await run('apply');
  expect(await exportWith(listing())).toContain('If the export replaces inventory/hosts.json, delete that file');
  rmSync(session.pathOf('inventory/hosts.json'));
  await run(`${INIT} -i ${SOURCE}`);
  session.commit();
  await run(`apply -i ${SOURCE}`);
  await run(`drift -i ${SOURCE} --detailed-exitcode`);
});

test('a role variable is moved in host_vars', async () => {
  const { session, run, read, exportWith } = await start({
    'inventory/group_vars/all.yml': 'fleet_role_enabled: true\ngithub_runner_cluster_max_servers: 3\n',
  });
  await exportWith({
    all: { children: ['github_runner_cluster'] },
    github_runner_cluster: { hosts: ['n1', 'n2', 'n3', 'n4'] },
  });
  session.commit();
  await run('move n3 n4');
  expect(read('inventory/host_vars/n4.yml')).toContain('node_role: server');
});

test('init does not lead to committing a dump with a password', async () => {
  const { session, run } = await start();
  writeFileSync(
    session.pathOf('inventory/hosts.json'),
    JSON.stringify(listing('n1', 'n2', { n1: { ansible_become_password: 'hunter2' } })),
  );
  expect(await run(INIT, 1)).toMatch(
    /^(?!.*(?:hunter2|git add)).*sqlite \(assumed.*Do not commit inventory.hosts.json/,
  );
});

test('the export of a plugin that groups the hosts of a static source is outdated by an edit there', async () => {
  const { session, run } = await start({ 'inventory/01-hosts': 'n1 kind=server\nn2 kind=agent\n' });
  vi.spyOn(ansible, 'listInventory').mockImplementation((sources) =>
    parseListing(JSON.stringify(sources.length === 2 ? listing('n1', 'n2') : { all: { children: [] } })),
  );
  await exportIn(session.pathOf('.'), { inventory: 'inventory' });
  expect(await run('plan -i inventory')).not.toContain('since its export');
  writeFileSync(session.pathOf('inventory/01-hosts'), 'n1 kind=agent\nn2 kind=server\n');
  expect(await run('plan -i inventory')).toMatch(/since its export.*fleet-role export -i inventory[" ]/);
});
