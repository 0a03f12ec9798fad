import { expect, test } from 'vitest';
import { OWN_ADDRESS, TLS_SANS } from '#core/fleet/tools/collection-settings.js';
import { INI } from '#workstation/inventory-editor/text/ini-variables.js';
import { read } from '../../../docs/markdown.js';
import { inventoryText } from '../../../helpers/inventory.js';
import { planEdit } from '../plan-edit.js';

const SETTING = `${TLS_SANS}: ["${OWN_ADDRESS}"]\n`;

// ansible-core 2.14 gives these values through hostvars, where the collection reads them.
test.each([
  [{}, 'a'],
  [{ tailnet_domain: 't.net' }, 'a.t.net'],
  [{ tailnet_domain: 't.net', node_name: 'cc' }, 'cc.t.net'],
  [{ tailnet_domain: 't.net', node_address: 'a.lan' }, 'a.lan'],
  [{ tailnet_domain: '', node_address: '', node_name: '' }, 'a'],
  [{ tailnet_domain: null, node_name: null }, 'a'],
])("with %j, init's template gives the host's address %s", async (a, address) => {
  const files = { 'inventory.yml': inventoryText({ hosts: { a, b: {}, c: {} } }), 'group_vars/all/sans.yml': SETTING };
  expect((await planEdit(files, files)).cluster.hosts[0]).toMatchObject({ address, tlsSans: [address] });
});

test('an INI inventory holds the template too', async () => {
  const files = {
    'hosts.ini': INI.assign('[github_runner_cluster]\na\nb\nc\n', { group: 'all' }, TLS_SANS, [OWN_ADDRESS]),
  };
  expect((await planEdit(files, files)).cluster.hosts.map(({ tlsSans }) => tlsSans)).toEqual([['a'], ['b'], ['c']]);
});

test('a part of a template is not taken for a name', async () => {
  const files = { 'hosts.ini': `[github_runner_cluster]\na\n[all:vars]\n${TLS_SANS}=[{{ x | default(a, true) }}]\n` };
  expect((await planEdit(files, files)).cluster.problems).toMatchObject([{ code: 'bad-value', line: 4 }]);
});

test('the manual has that template', () => {
  expect(read('docs/development/design.md')).toContain(SETTING);
});
