import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { readCommandLine } from '#cli/arguments.js';
import { printSuggestions } from '#cli/completion/suggestions.js';
import { createProgram } from '#cli/program.js';
import { tryCommand } from '../helpers/command.js';
import { ROOT, Workstation } from '../helpers/workstation.js';

afterEach(() => vi.restoreAllMocks());

/** The suggestions and the directive: `:0` offers files, `:4` does not, and `:1` is an error. */
function answerTo(line: string): string {
  const lines: string[] = [];
  const record = (text: unknown): boolean => lines.push(String(text).replace(/\s.*/s, '')) > 0;
  vi.spyOn(console, 'log').mockImplementation(record);
  vi.spyOn(process.stdout, 'write').mockImplementation(record);
  printSuggestions(line.split(' '));
  return lines.join(' ');
}

test.each([
  ['re', 'restart rejoin recover :4'],
  ['a', 'apply :4'],
  ['help dr', 'drift drain :4'],
  ['completion ', 'bash zsh fish :4'],
  ['--vers', '--version :4'],
  ['apply --y', '--yes :4'],
  ['plan --y', ':4'],
  ['init --no', '--no-workflow :4'],
  ['-i apply move a b --lo', '--lost :4'],
  ['--inventory=x apply --y', '--yes :4'],
  ['apply --drain ', 'wait evict none :4'],
  ['apply --drain=e', 'evict :4'],
  ['apply --drain = e', 'evict :4'],
  ['apply --rollout ', 'all none :4'],
  ['apply --rollout --y', '--yes :4'],
  ['init --network ta', 'tailscale :4'],
  ['apply --ignore-preflight token,version-s', 'token,version-skew :4'],
  ['apply --ignore-preflight token,token', ':4'],
  ['plan -i ', ':0'],
  ['plan -i my\\ fleet/h', ':0'],
  ['plan -i "my fleet/h', ':0'],
  ['-i "my own fleet" apply --y', '--yes :4'],
  ['plan --playbook-dir=a', ':0'],
  ['recover n1 --snapshot ', ':4'],
  ["restart --command='A=", ':1'],
])('completes "%s"', (line, answer) => {
  expect(answerTo(line)).toBe(answer);
});

test('every option that takes a path offers files', () => {
  for (const { long } of createProgram(() => {}).options.filter(({ flags }) => flags.endsWith('<path>')))
    expect(answerTo(`apply ${long} `), long).toBe(':0');
});

test.each(['completion', 'completion tcsh', 'completion bash zsh'])('rejects "%s"', (line) => {
  expect(() => readCommandLine(line.split(' '))).toThrow('takes one of bash, zsh, fish');
});

test('bash completes through the bundle, and does not run what was typed', { timeout: 60_000 }, async () => {
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  const script = `
    fleet-role() { "$NODE" "$BUNDLE" "$@"; }
    eval "$(fleet-role completion bash)"
    COMP_WORDS=(fleet-role restart --command '$(touch ran)' --drain = e) COMP_CWORD=6
    _fleet_role fleet-role e
    echo "\${COMPREPLY[@]}"
    ls`;
  const env = { NODE: process.execPath, BUNDLE: join(ROOT, 'dist/index.js') };
  const result = await tryCommand('bash', ['-c', script], { cwd: user.repository, env });
  expect(result).toEqual({ code: 0, stdout: 'evict\n', stderr: '' });
});
