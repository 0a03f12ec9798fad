import { expect, test } from 'vitest';
import { parseActionReference } from '#workstation/init/workflow/action-reference.js';
import { read } from '../../../docs/markdown.js';

test.each([
  ['octo/fleet-role@1a2b', 'octo/fleet-role@1a2b'],
  [' github:octo/fleet-role#1a2b ', 'octo/fleet-role@1a2b'],
  ['git+ssh://git@github.com/octo/fleet-role.git#v1.2.0', 'octo/fleet-role@v1.2.0'],
  ['git+https://github.com/octo/fleet-role.git', null],
  ['git+https://example.org/octo/fleet-role.git#1a2b', null],
  ['git+https://github.com/octo/fleet-role.git#$(id)', null],
])('%j names the Action %s', (text, expected) => {
  expect(parseActionReference(text)).toBe(expected);
});

test.each(['README.md', 'docs/guide/tutorial.md', 'docs/guide/update-or-turn-off.md'])(
  '%s installs from a git URL that npm 12 and init accept',
  (page) => {
    const commands = read(page).match(/npm install .*git\+.*/gm);
    expect(commands).toEqual([expect.stringContaining(' --allow-git=all ')]);
    expect(parseActionReference(commands[0].split(' ').at(-1))).toBe('OWNER/fleet-role@SHA');
  },
);
