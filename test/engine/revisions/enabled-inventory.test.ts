import { expect, test } from 'vitest';
import { withEdit } from '../../helpers/edits.js';
import { runHere } from '../../helpers/run-here.js';

const PROD = '[server]\na\nb\nc\n[agent]\nd\n';
const STAGE = '[server]\nx\n[agent]\ny\n';
const switched = (text, value) => `${text}[all:vars]\nfleet_role_enabled=${value}\n`;
const filesOf = (prod, stage, configured) => ({
  'inventories/prod.ini': prod,
  'inventories/stage.ini': stage,
  ...(configured && { 'ansible.cfg': `[defaults]\ninventory = inventories/${configured}.ini\n` }),
});

async function planOf(base, head) {
  const { inventory, clusters } = (await withEdit({ base, head }, runHere)).json;
  const [{ problems, changes = [] }] = clusters;
  return problems[0]?.code ?? [inventory, ...new Set(changes.map(({ kind }) => kind))].join(' ');
}

test.each([null, 'stage'])('with ansible.cfg naming %s, the only enabled inventory is used', async (configured) => {
  const [off, on] = [PROD, switched(PROD, true)].map((prod) => filesOf(prod, STAGE, configured));
  expect(await planOf(off, on)).toBe('inventories/prod.ini controller-on');
  expect(await planOf(on, { other: '' })).toBe('inventories/prod.ini');
  expect(await planOf(on, off)).toBe('bad-value');
  expect(await planOf(on, filesOf(switched(PROD, false), STAGE, configured))).toBe(
    'inventories/prod.ini controller-off',
  );
});

test('a configured inventory that is being disabled is not exchanged for an enabled one', async () => {
  const [on, off] = [true, false].map((value) => filesOf(switched(PROD, value), switched(STAGE, true), 'prod'));
  expect(await planOf(on, off)).toBe('inventories/prod.ini controller-off');
  expect(await planOf(off, { other: '' })).toBe('inventories/prod.ini');
});

test('two enabled inventories are still ambiguous', async () => {
  const both = filesOf(switched(PROD, true), switched(STAGE, true), null);
  expect(await planOf(both, { other: '' })).toBe('several-inventories');
});
