import { expect, test } from 'vitest';
import { editBlocks } from '#workstation/inventory-editor/edit-diff.js';

const yaml = (server, agent) =>
  `server:\n  hosts:\n    ${server}:\n      ip: ${server}\nagent:\n  hosts:\n    ${agent}:\n      ip: ${agent}\n`;
const ini = (server, agent) => `[server]\n${server}\n[agent]\n${agent}\n`;

test.each([
  ['YAML', yaml, /^@@ line 3 @@ server - a: .* \+ b: .* @@ line 7 @@ agent - b: .* \+ a: /],
  ['INI', ini, /^@@ line 2 @@ \[server\] -a \+b @@ line 4 @@ \[agent\] -b \+a$/],
])('a swap of the only two hosts in %s shows the hosts moving, not their groups', (_format, write, expected) => {
  const [, { lines }] = editBlocks({ path: 'hosts', before: write('a', 'b'), after: write('b', 'a') });
  expect(lines.join(' ').replace(/ +/g, ' ')).toMatch(expected);
});

test.each(['node[1:3]', '<<', '"two words"'])('an insertion above the key %s shows nothing under that key', (key) => {
  const rest = `  ${key}:\n    token: secret\n`;
  const [, { lines }] = editBlocks({ path: 'hosts', before: `all:\n${rest}`, after: `all:\n  added:\n${rest}` });
  expect(lines).toEqual(['@@ line 2 @@ all', '+  added:']);
});
