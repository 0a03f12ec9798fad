import { globSync } from 'node:fs';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { createProgram } from '#cli/program.js';
import { read, root } from './markdown.js';
import { zshHazards } from './zsh-hazards.js';

/** Outside a shell block, a command is recognised by its program. */
const PROGRAM = String.raw`(?:fleet-role|git|gh|np[mx]|ssh[\w-]*|ansible[\w-]*|kubectl|k3s|docker|sops|sudo|systemctl|journalctl|curl|echo|find|mkdir|rm|test|\$\w+) `;
const INLINE_COMMAND = new RegExp(`^${PROGRAM}`);
const SCREEN_COMMAND = new RegExp(String.raw`(?<=^\$ |^ +(?=${PROGRAM}))(?:.*\\\n)*.+`, 'gm');

/** The commands that follow a prompt, or are indented on lines of their own. */
function commandsOnScreen(screen: string): readonly string[] {
  return screen.match(SCREEN_COMMAND) ?? [];
}

function commandsOnPage(page: string): readonly string[] {
  const commands: string[] = [];
  void marked.walkTokens(marked.lexer(page), (token) => {
    if (token.type === 'codespan' && INLINE_COMMAND.test(token.text)) commands.push(token.text);
    if (token.type !== 'code') return;
    if (['sh', 'bash', 'zsh', 'shell'].includes(token.lang)) commands.push(token.text);
    if (['text', 'console', ''].includes(token.lang ?? '')) commands.push(...commandsOnScreen(token.text));
  });
  return commands;
}

function expectPasteable(commands: readonly string[]): void {
  expect(commands).not.toEqual([]);
  expect(commands.flatMap((command) => zshHazards(command).map((hazard) => `${hazard}: ${command}`))).toEqual([]);
}

test.each([
  ['comment', 'npm test   # quick', 'npm install git+https://example.org/a.git#SHA'],
  ['comment', '# First\nnpm ci', "echo '# First'"],
  ['open quote', "echo it's", `echo "it's"`],
  ['pattern', 'journalctl -u k3s*', "journalctl -u 'k3s*'"],
  ['pattern', 'jq .hosts[0]', '[ -f key ]'],
  ['pattern', 'gh api runs?page=2', 'echo $?'],
  ['word that starts with =', '[ a == b ]', '[ a = b ]'],
  ['placeholder in angle brackets', 'fleet-role drain <host>', 'sort <old >new'],
  ['unquoted variable', 'ssh $options node1', 'echo "$(ssh "$node" id)"'],
  ['history expansion', 'ansible "all:!node1"', "ansible 'all:!node1'"],
  ['modifier or subscript', 'scp key "$host:tmp"', 'curl "$host:6443"'],
  ['GNU program', 'cat key | sha256sum -', 'fleet-role apply --drain-timeout 1h'],
  ['GNU option', 'sed -i s/a/b/ hosts', 'sed -i.old s/a/b/ hosts'],
])('the check finds the %s in %j, and accepts %j', (hazard, faulty, sound) => {
  expect(zshHazards(faulty)).toEqual([hazard]);
  expect(zshHazards(sound)).toEqual([]);
});

test('the check reads sentences, blocks in lists and sample screens', () => {
  const page = '1. Run `git pull` on `main`:\n\n   ```sh\n   ls\n   ```\n\n```text\n$ id\nRun:\n  gh a \\\n  b\n```';
  expect(commandsOnPage(page)).toEqual(['git pull', 'ls', 'id', 'gh a \\\n  b']);
});

const pages = globSync(['README.md', '{docs,examples}/**/*.md', '.github/*.md', 'test/*/README.md'], { cwd: root })
  .map((path) => [path, commandsOnPage(read(path))] as const)
  .filter(([, commands]) => commands.length > 0);

test.each(pages)('the commands in %s can be pasted into zsh', (_path, commands) => expectPasteable(commands));

const program = createProgram(() => {});
const helps = [program, ...program.commands]
  .filter((command) => command.name() !== 'auto')
  .map((command) => [command.name(), command.helpInformation()]);

test.each(helps)('the commands in the help of %s can be pasted into zsh', (_name, help) => {
  expectPasteable(commandsOnScreen(help));
  expect(help).not.toMatch(/^ *#/m);
});
