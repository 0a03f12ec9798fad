import { globSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { parseAst } from 'vitest/node';
import { remoteScript } from '#adapters/hosts/remote/script.js';
import { asset } from '#assets.js';
import { command } from '../../../helpers/command.js';

const cwd = fileURLToPath(new URL('../../../../src', import.meta.url));
const MAX_GLUE_LINES = 5;
const CONTROL_FLOW = /[;\n] *(?:done|fi|esac)\b/;
/** The login command and the here-documents that carry a script cannot be files. */
const TRANSPORT = ['adapters/hosts/ssh/script-frame.ts', 'adapters/hosts/ssh/sudo.ts'];

function stringsIn(path: string): readonly string[] {
  const strings: string[] = [];
  JSON.stringify(parseAst(asset(path), { lang: 'ts' }), (_, node) => {
    if (node?.type === 'Literal' && typeof node.value === 'string') strings.push(node.value);
    if (node?.type === 'TemplateLiteral') strings.push(node.quasis.map(({ value }) => value.cooked).join('…'));
    return typeof node === 'bigint' ? null : node;
  });
  return strings;
}

function isScript(text: string): boolean {
  const isGoTemplate = text.includes('{{- ');
  return CONTROL_FLOW.test(text) || (!isGoTemplate && text.trim().split('\n').length > MAX_GLUE_LINES);
}

test('only the transport keeps a shell script in a string', () => {
  // A GraphQL query is as long as a script.
  const sources = globSync('adapters/**/*.ts', { cwd }).filter((path) => !path.startsWith('adapters/github/'));
  expect(sources.filter((path) => stringsIn(path).some(isScript)).sort()).toEqual(TRANSPORT);
});

test('every script has the first line by which lint:shell finds it', () => {
  const shellOf = (path: string) => (path === 'cli/completion/bash.sh' ? 'bash' : 'sh');
  expect(globSync('**/*.sh', { cwd }).filter((path) => !asset(path).startsWith(`#!/bin/${shellOf(path)}\n`))).toEqual(
    [],
  );
});

test('a constant stays text', async () => {
  const MISSING = "it's $(echo gone)";
  const script = remoteScript('adapters/hosts/probes/list-directory.sh', { MISSING });
  expect((await command('sh', ['-c', script, 'sh', `${cwd}/absent`])).trim()).toBe(MISSING);
});

test('a script is not sent without a constant that it reads', () => {
  expect(() => remoteScript('adapters/hosts/probes/list-directory.sh')).toThrow('needs the constant MISSING');
});
