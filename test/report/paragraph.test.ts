import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'shlex';
import { expect, onTestFinished, test } from 'vitest';
import { MODES } from '../../src/operations/command-properties.js';
import { shellWords } from '../../src/operations/remedy.js';
import { setFrontEnd } from '../../src/options.js';
import { isOwnCommand, quoteCommand } from '../../src/own-commands.js';
import type { Block } from '../../src/report/block.js';
import { commandLines } from '../../src/report/command-lines.js';
import { toMarkdown } from '../../src/report/markdown.js';
import { paragraph, unwrapped } from '../../src/report/paragraph.js';
import { statusToTerminal } from '../../src/report/status-terminal.js';
import { toTerminal } from '../../src/report/terminal.js';
import { commandBlocks, pastedWords } from '../helpers/paste.js';
import { stringsIn } from '../helpers/source-strings.js';

const WORDS = [
  'docker',
  '-f',
  `/Users/o'neil/${'my  fleet/'.repeat(9)}`,
  'a "$b" \\ * é'.repeat(7),
  'fd00::'.repeat(20),
];

function useOptions(options: string): void {
  setFrontEnd('cli', () => options);
  onTestFinished(() => setFrontEnd('action'));
}

test.each([join, shellWords])('a shell reads the same words at every width: quoting %#', (quote) => {
  for (let columns = 20; columns <= 80; columns++) {
    const lines = commandLines(quote(WORDS), columns, '    ');
    expect(pastedWords(lines.join('\n'))).toEqual(WORDS);
    expect(lines.filter(({ length }) => length > columns)).toEqual([]);
  }
});

test('a long command leaves its sentence in every kind of output', () => {
  const text = `Run ${quoteCommand(join(WORDS))} on n1.`;
  const blocks: readonly Block[] = [
    { kind: 'text', lines: [text] },
    { kind: 'list', title: 'Refused', items: [{ code: 'a', text }] },
  ];
  const table: Block = { kind: 'table', title: 'Checks', head: ['check', 'evidence'], rows: [['a', text]] };
  const options = { columns: 80, colours: false };
  const screen = [toTerminal([...blocks, table], options), statusToTerminal(blocks, options), unwrapped(text, 80)];
  expect(commandBlocks(screen.join('\n'), 'docker').map((each) => pastedWords(each))).toEqual(Array(6).fill(WORDS));
});

test('only fleet-role gets the options, and only on a terminal', () => {
  useOptions("-i 'my fleet/hosts.yml' --ssh-user deploy");
  const text = `- Run ${quoteCommand('docker start k3s')} on n2, then "fleet-role apply". Wait.`;
  expect(paragraph(text, 60, '  ')).toEqual([
    '- Run "docker start k3s" on n2, then:',
    "    fleet-role apply -i 'my fleet/hosts.yml' \\",
    '    --ssh-user deploy',
    '  Wait.',
  ]);
  expect(toMarkdown([{ kind: 'text', lines: [text] }], 1000, null)).not.toContain('deploy');
});

test.each([
  'docker volume rm github-runner_k3s-data github-runner_k3s-agent-data',
  'fleet-role recover n9 --confirm prod',
  'fleet-role status; echo more',
])("a host's text is only quoted: %s", (command) => {
  useOptions('-i prod.yml');
  expect(paragraph(`Output: "${command}".`, 80, '')).toEqual([`Output: "${command}".`]);
});

test('every command that a message advises is known as ours', () => {
  const src = new URL('../../src/', import.meta.url);
  const advised = new RegExp(
    `(?<=")fleet-role [a-z…][^"]*|[Rr]un fleet-role (?:${MODES.join('|')})|[Rr]un "[^"]*…`,
    'g',
  );
  const unknown = readdirSync(src, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) =>
      stringsIn(readFileSync(new URL(path, src), 'utf8'), 'action').flatMap(({ line, text }) =>
        (text.match(advised) ?? []).flatMap((each) => (isOwnCommand(each) ? [] : `${path}:${line}: ${each}`)),
      ),
    );
  expect(unknown, 'Use quoteCommands or quoteWords').toEqual([]);
});
