import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const SRC = fileURLToPath(new URL('../src', import.meta.url));

/** The rooms of src/, folders and files. Each imports only from those above it, so that nothing goes in a circle. */
const ROOMS =
  'errors log assets fleet fitness plan report hosts cluster repository deprecated-inputs settings github read-fleets observe judge measure apply io main reporter command-line index'.split(
    ' ',
  );
const PURE = ['fleet', 'fitness', 'plan', 'report'];

const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.ts'));
const roomOf = (path: string): string => path.replace(/\.ts$/, '').split('/')[0] ?? '';
const textOf = (path: string): string =>
  readFileSync(join(SRC, path), 'utf8')
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/(^|\s)\/\/.*$/gm, '$1');
const importsOf = (path: string): readonly string[] =>
  [...textOf(path).matchAll(/\bfrom '([^']+)'/g)].map(([, name = '']) =>
    name.startsWith('.') ? relative(SRC, join(SRC, dirname(path), name)) : name,
  );

it('the rooms are known, and import only from those above them', () => {
  const wrong = files.flatMap((path) => {
    const room = ROOMS.indexOf(roomOf(path));
    const below = importsOf(path).filter(
      (name) => name.endsWith('.js') && ROOMS.indexOf(roomOf(name.slice(0, -3))) > room,
    );
    return room < 0 ? [path] : below.map((name) => `${path} imports ${name}`);
  });
  expect(wrong).toEqual([]);
});

it.each(PURE)('%s touches nothing: no package of GitHub, no module of Node, no clock, no chance', (room) => {
  const worlds =
    /\b(?:process\.|Date\.now|new Date\(\)|Math\.random|globalThis|performance\.now|setTimeout|(?<![#.])fetch\()/;
  const impure = files.filter(
    (path) =>
      roomOf(path) === room &&
      (worlds.test(textOf(path)) || importsOf(path).some((name) => /^(?:@actions|@octokit|node:)/.test(name))),
  );
  expect(impure).toEqual([]);
});

it('settings alone knows what an input is called', () => {
  expect(files.filter((path) => /getInput\b/.test(textOf(path)))).toEqual(['index.ts']);
});
