import { describe, expect, test } from 'vitest';
import { code, escapeForLog, escapeInvisible, escapePlainText, escapeProse } from '#core/report/formats/escape.js';
import { quoteLogLine } from '#core/text/code-spans.js';
import { cellsOf, commandsIn, forgedIn, HOSTILE, hiddenIn, outsideCode } from '../hostile.js';

describe('escapeInvisible', () => {
  test.each([
    ['node1', 'node1'],
    ['Küche', 'Küche'],
    ['a\nb', 'a b'],
    ['\u001b[31m', '\\x1b[31m'],
    ['a\u202eb', 'a\\u202eb'],
    ['\u{e0041}', '\\u{e0041}'],
    ['no\u00a0break', 'no\\xa0break'],
    ['\ud800', '\\ud800'],
  ])('shows %j as %j', (text, shown) => {
    expect(escapeInvisible(text)).toBe(shown);
  });

  test('truncates without splitting a character', () => {
    expect(escapeInvisible('abcdef', 4)).toBe('abcd…');
    expect(escapeInvisible('abc😀', 4)).toBe('abc…');
  });
});

describe('escapeProse', () => {
  test('a message that a list has made too long keeps its fix', () => {
    const fix = 'Scale them up. Then run this again.';
    const shown = escapeProse(`These pods block the drain: ${'database, '.repeat(300)}and more. ${fix}`);
    expect(shown).toMatch(/^These pods block.*… Scale them up\. Then run this again\.$/);
    expect(shown.length).toBeLessThanOrEqual(2000);
  });

  test.each([
    ['two servers are left, one short of quorum.', 'two servers are left, one short of quorum.'],
    ['set `P_node_role: agent` on node4', 'set `P_node_role: agent` on node4'],
    ['write P_node_role: agent', 'write `P_node_role`: agent'],
    ['see (inventory.yml:12).', 'see (`inventory.yml:12`).'],
    ["'agnt' is no role", "'agnt' is no role"],
    ['it joins https://node1.ts.net:6443.', 'it joins `https://node1.ts.net:6443`.'],
    ['host deadbeef, GH-1', 'host `deadbeef`, `GH-1`'],
    ['3 of 5 voters — none yet', '3 of 5 voters — none yet'],
    ['(3) of 1,000, or 2.5 in 3/5 (3)', '(3) of 1,000, or 2.5 in 3/5 (3)'],
    ['10.0.0.1 and 1234567', '`10.0.0.1` and `1234567`'],
    ['Run "docker logs --tail=50 server" on n2.', 'Run `docker logs --tail=50 server` on n2.'],
    ['Start it ("docker start k3s"), then wait.', 'Start it (`docker start k3s`), then wait.'],
    ['Run "git commit -m "Promote n4"".', 'Run `git commit -m "Promote n4"`.'],
    ['Run "rm -rf /var/lib/x", then "cd a".', 'Run `rm -rf /var/lib/x`, then `cd a`.'],
    ['Add: files: "{{ [\'a\'] if (b) else [] }}"', 'Add: `files: "{{ [\'a\'] if (b) else [] }}"`'],
    ['Set k3s_control_node: true.', 'Set `k3s_control_node: true`.'],
    ['Run it with --limit n4,n5.', 'Run it with `--limit n4,n5`.'],
    ['Press "Run workflow".', 'Press "Run workflow".'],
    ['1. one', '`1`. one'],
    ['@octocat #1', '`@octocat` `#1`'],
    ['an odd ` backtick', 'an odd `` ` `` backtick'],
  ])('writes %j as %j', (text, markdown) => {
    expect(escapeProse(text)).toBe(markdown);
  });
});

test.each([
  'level=error msg="Shutdown request received: \\"a | b\\". Run "docker rm k3s". See #1"',
  'level=fatal msg="run `k3s server` again"',
  '`a` and ``b`` and ```',
  'an odd ` backtick',
])('a log line is one code span: %s', (line) => {
  const text = `Set \`a: b\`. n1 ${quoteLogLine(line)}. Then run "docker start k3s".`;
  expect(escapeProse(text)).toBe(`Set \`a: b\`. n1 logged: ${code(line)}. Then run \`docker start k3s\`.`);
});

test('a long command is not cut short', () => {
  const command = `docker run ${'--volume a:b '.repeat(40)}k3s`;
  expect(escapeProse(`Run "${command}".`)).toBe(`Run \`${command}\`.`);
});

describe('code', () => {
  test.each([
    ['node1', '`node1`'],
    ['a`b', '`` a`b ``'],
    ['a|b', '`a\\|b`'],
    ['a\\|b', '`a\\\\x7cb`'],
    ['', '`""`'],
  ])('writes %j as %j', (text, markdown) => {
    expect(code(text)).toBe(markdown);
  });
});

describe('escapeForLog', () => {
  test.each([
    ['plain', 'plain'],
    ['::error::x', '\\x3a:error::x'],
    ['a ::error::x', 'a ::error::x'],
    ['one\n ::error::x', 'one\n \\x3a:error::x'],
    ['##[error]x', '#\\x23[error]x'],
    ['\tfile', '  file'],
  ])('writes %j as %j', (text, shown) => {
    expect(escapeForLog(text)).toBe(shown);
  });
});

describe('hostile text', () => {
  test.each(HOSTILE.map((text) => [text.slice(0, 60), text]))(
    'is escaped in every output format: %j',
    (_short, text) => {
      const pieces = [
        `"docker ${text}"`,
        `("x ${text}")`,
        `a: "{{ ${text} }}"`,
        `"git log"${text}`,
        `--limit ${text}.`,
        quoteLogLine(text),
      ];
      for (const markdown of [code(text), ...[text, ...pieces].map(escapeProse)]) {
        expect(forgedIn(markdown)).toEqual([]);
        expect(markdown).not.toContain('\n');
        expect(cellsOf(`| x | ${markdown} | y |`)).toBe(3);
        expect(markdown.length).toBeLessThan(10_000);
        // The escaping must also hold inside a longer line.
        expect(forgedIn(`- ${code('a')}: ${markdown} (${code('b')})`)).toEqual([]);
      }
      expect(outsideCode(code(text))).toBe('\ufffc');
      expect(hiddenIn(escapeInvisible(text))).toEqual([]);
      expect(escapeInvisible(text)).not.toContain('\n');
      expect(hiddenIn(escapePlainText(text))).toEqual([]);
      expect(hiddenIn(escapeForLog(text))).toEqual([]);
      expect(commandsIn(escapeForLog(text))).toEqual([]);
    },
  );
});
