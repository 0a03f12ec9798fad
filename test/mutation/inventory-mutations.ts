import type { Mutation } from './mutate.js';

const UNREAD = 'src/core/fleet/diff/unread-edits.ts';
const SUSPECTS = 'src/core/fleet/diff/suspects.ts';
const VANISHED = 'src/core/fleet/diff/vanished.ts';
const editTest = (name: string) => ({ file: 'test/core/fleet/diff/unread-edits.test.ts', name });

export const INVENTORY_MUTATIONS: readonly Mutation[] = [
  {
    name: 'inventory: a variable in a Vault file counts as deleted',
    file: SUSPECTS,
    from: 'locked !== undefined',
    to: 'false',
    test: editTest('is refused, and is read after the advice'),
  },
  {
    name: 'inventory: a switch in a Vault file passes for disabled',
    file: UNREAD,
    from: '!after.isEnabled ? null',
    to: '!after.isEnabled ? false',
    test: editTest('is not turned off'),
  },
  {
    name: 'inventory: a switch that has vanished turns fleet-role off',
    file: 'src/core/fleet/diff/check-edit.ts',
    from: 'lostSwitch !== null',
    to: 'false',
    test: { file: 'test/core/fleet/diff/lost-switch.test.ts', name: 'loses the switch is refused' },
  },
  {
    name: 'inventory: a host cannot move to another cluster',
    file: SUSPECTS,
    from: 'hasOwnServer && ',
    to: 'false && ',
    test: editTest('moves a host to another cluster'),
  },
  {
    name: 'inventory: a server cannot leave the variables of its group',
    file: VANISHED,
    from: 'group === null || ',
    to: 'true || ',
    test: editTest('away from the variables of its group'),
  },
  {
    name: 'inventory: an .ini file decides about a host',
    file: 'src/core/fleet/inventory-search/ini-files.ts',
    from: 'differing.length === 0',
    to: 'true',
    test: { file: 'test/core/fleet/inventory-search/unread-files.test.ts', name: 'depends on an .ini file' },
  },
  {
    name: 'inventory: a role in a Vault file is repaired as drift',
    file: 'src/core/plan/rules/policy.ts',
    from: 'checkUnreadRoles(facts, changing) ?? ',
    to: '',
    test: { file: 'test/engine/commands/tidied-repository.long.test.ts', name: 'not repaired' },
  },
];
