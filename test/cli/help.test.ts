import { expect, onTestFinished, test, vi } from 'vitest';
import { readCommandLine } from '#cli/arguments.js';

function printedBy(line: string): string {
  const write = vi.spyOn(process.stdout, 'write').mockClear().mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  expect(readCommandLine(line.split(' '))).toBeNull();
  return write.mock.calls.map(([text]) => text).join('');
}

test('the help opens with init and the main job, groups the commands, and ends with the manual', () => {
  const help = printedBy('--help');
  expect(help.match(/^\w[^:\n]*(?=:)/gm)).toEqual([
    'Usage',
    'To start, set up the repository',
    'For example, to swap the server node3 with the agent node4',
    'Everyday commands',
    'Maintenance commands',
    'Repair commands',
    'Setup commands',
    'Manual',
  ]);
  expect(help.match(/(?<=^ +fleet-role )\w+/gm)).toEqual(['init', 'move', 'plan', 'apply']);
  expect(help.split('\n').filter(({ length }) => length > 80)).toEqual([]);
});

test.each([
  ['apply -h', []],
  ['apply --help', ['Inventory', 'Connection', 'Advanced']],
  ['help apply', ['Inventory', 'Connection', 'Advanced']],
])('%s shows the examples before the options', (line, further) => {
  expect(printedBy(line).match(/^\w+(?=:)/gm)).toEqual(['Usage', 'Examples', 'Options', ...further, 'Manual']);
});

test.each(['-v', '--version', 'apply --version'])('%s prints the version', (line) => {
  expect(printedBy(line)).toMatch(/^\d+\.\d+\.\d+\n$/);
});

test.each([
  ['apply -v', 'Use --verbose.'],
  ['-v apply', 'Use --verbose.'],
  ['apply -vvv', 'Use --verbose.'],
  ['apply -Kv', 'Use --verbose.'],
  ['promote node4', 'edit the inventory'],
  ['demote node3', 'fleet-role move OLD NEW'],
  ['help demote', 'fleet-role move OLD NEW'],
  ['add node6', 'Add the host to the inventory'],
  ['remove node5 --dry-run', 'Delete the host from the inventory'],
  ['replace node2 node4', '--lost'],
  ['reboot node4', 'fleet-role drain HOST'],
  ['restore', 'docs/trouble/backups.md'],
  ['rollback', 'revert its commit'],
])('the guess "%s" is an error that says what to do', (line, hint) => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  expect(() => readCommandLine(line.split(' '))).toThrow(hint);
});
