import { globSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { read, root, sectionOf } from './docs/markdown.js';
import { command } from './helpers/command.js';

const { scripts } = JSON.parse(read('package.json'));
const ALL = globSync('test/**/*.test.ts', { cwd: root }).sort();

/** The files that Vitest selects for an npm script. */
async function filesOf(script: string, args = ''): Promise<readonly string[]> {
  const line = `${scripts[script].replace('vitest run', 'node_modules/.bin/vitest list --filesOnly')} ${args}`;
  return (await command('sh', ['-c', line], { cwd: root })).trim().split('\n').sort();
}

let quick: readonly string[];
beforeAll(async () => {
  quick = await filesOf('test');
});

test('each file is either in the quick suite or a long scenario, and one command runs them all', async () => {
  expect([...quick, ...(await filesOf('test:long'))].sort()).toEqual(ALL);
  expect(await filesOf('test:all')).toEqual(ALL);
});

test('a path selects its long scenarios too', async () => {
  expect(await filesOf('test', 'test/engine/commands/')).toEqual(
    ALL.filter((path) => path.startsWith('test/engine/commands/')),
  );
});

test('the quick suite has tests in the folder of every module, and all tests of earlier releases', () => {
  const foldersOf = (paths) =>
    new Set(
      paths.flatMap((path) => /^test\/((?:(?:core|adapters|engine|workstation)\/)?[^/]+)\//.exec(path)?.[1] ?? []),
    );
  expect([...foldersOf(ALL).difference(foldersOf(quick))]).toEqual(['model']);
  const compatibility = ALL.filter((path) => path.startsWith('test/compatibility/'));
  expect(compatibility).not.toEqual([]);
  expect(quick).toEqual(expect.arrayContaining(compatibility));
});

test('the quick suite has every test of a guarantee that needs no Docker', () => {
  const guarantees = sectionOf('docs/development/testing.md', 'Guarantees and their tests');
  const named = guarantees.match(/[\w./-]+\.test\.ts/g).map((path) => `test/${path}`);
  expect(named.filter((path) => !quick.includes(path))).toEqual([]);
});
