import { readFileSync } from 'node:fs';
import { join } from 'shlex';
import { expect, onTestFinished, test } from 'vitest';
import { setFrontEnd } from '#core/messages/option-names.js';
import { MODES } from '#core/operations/command-properties.js';
import { shellWords } from '#core/operations/remedy.js';
import type { Block, Item } from '#core/report/block.js';
import { wrapCommand } from '#core/report/formats/command-lines.js';
import { findCommand } from '#core/report/formats/find-commands.js';
import { toMarkdown } from '#core/report/formats/markdown.js';
import { layOutParagraph, layOutWithoutWrapping } from '#core/report/formats/paragraph.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { quoteLogLine } from '#core/text/code-spans.js';
import { commandBlocks, pastedWords } from '../../../helpers/paste.js';
import { SOURCE_FILES } from '../../../helpers/source-imports.js';
import { stringsIn } from '../../../helpers/source-strings.js';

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
    const lines = wrapCommand(quote(WORDS), columns, '    ');
    expect(pastedWords(lines.join('\n'))).toEqual(WORDS);
    for (const word of WORDS.slice(2))
      expect(lines.map((line) => line.replace(/^ +| \\$/g, ''))).toContain(quote([word]));
  }
});

test('a long command leaves its sentence only if the remedy has it', () => {
  const command = join(WORDS);
  const text = `Run "${command}" on n1.`;
  const screenOf = (item: Item): string => {
    const list: Block = { kind: 'list', title: 'Refused', items: [item] };
    const options = { columns: 80, colours: false };
    return toTerminal([{ kind: 'text', lines: [item] }, list], options);
  };
  const remedy = { actions: [], fallback: [{ kind: 'start', host: 'n1', role: 'server', command }] } as const;
  const blocks = commandBlocks(screenOf({ code: 'a', text, remedy }), 'docker');
  expect(blocks.map((each) => pastedWords(each))).toEqual([WORDS, WORDS]);
  expect(screenOf({ code: 'a', text }).split(`"${command}"`)).toHaveLength(3);
});

test.each([
  'fleet-role purge-keys n1',
  'fleet-role apply --rollout all --force-unreachable --allow-rollback',
  'fleet-role restart --abandon',
  ...[join, shellWords].map((quote) => quote(['fleet-role', 'recover', 'n1', '--snapshot', `/o'neil/a "b";.zip`])),
])('the options are added to %s', (command) => {
  const options = '-i inventories/production/hosts.yml';
  useOptions(options);
  expect(layOutWithoutWrapping(`Run "${command}".`, 200)).toBe(`Run:\n  ${command} ${options}`);
});

test('only fleet-role gets the options, and only on a terminal', () => {
  useOptions("-i 'my fleet/hosts.yml' --ssh-user deploy");
  const text = `- Run "docker start k3s" on n2, then "fleet-role apply". Wait.`;
  expect(layOutParagraph(text, 60, '  ')).toEqual([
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
  'fleet-role rejoin $(hostname)',
  "fleet-role apply '--yes'",
  'fleet-role restart --command reboot',
  'fleet-role unknown',
])("a host's text is only quoted: %s", (command) => {
  useOptions('-i prod.yml');
  expect(layOutParagraph(`Output: "${command}".`, 80, '')).toEqual([`Output: "${command}".`]);
});

test.each([
  'level=fatal msg="the datastore is damaged, and so on. Run "fleet-role rejoin n2" to repair it"',
  'level=fatal msg="the datastore is damaged, and so on. Run `fleet-role rejoin n2` to repair it"',
])('a log line is not wrapped, and a command in it is not our advice: %s', (line) => {
  useOptions('-i prod.yml');
  expect(layOutParagraph(`n2 ${quoteLogLine(line)}. Run "fleet-role rejoin n2".`, 60, '')).toEqual([
    'n2 logged:',
    `${quoteLogLine(line).replace('logged: ', '')}.`,
    'Run "fleet-role rejoin n2 -i prod.yml".',
  ]);
});

test('every fleet-role command that a message advises is known as ours', () => {
  const src = new URL('../../../../src/', import.meta.url);
  const advised = new RegExp(`(?<=")fleet-role [a-z…][^"]*|[Rr]un fleet-role (?:${MODES.join('|')})`, 'g');
  const unknown = SOURCE_FILES.flatMap((path) =>
    stringsIn(readFileSync(new URL(path, src), 'utf8'), 'action').flatMap(({ line, text }) =>
      (text.match(advised) ?? []).flatMap((each) => (findCommand(`"${each}"`) ? [] : `${path}:${line}: ${each}`)),
    ),
  );
  expect(unknown, 'Use quoteCommands or quoteWords').toEqual([]);
});
