import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TOOLS } from '#core/fleet/tools/tools.js';
import { RELEASE } from '../compatibility/contract/release.js';
import { anchorsOf, read, root } from './markdown.js';

// A printed link has the ref of its own version, so pages may be renamed. A script may build the link to a message code
// or name a schema by itself, so those paths stay.

const SCHEMAS = ['docs/plan.schema.json', 'docs/status.schema.json'];

function isBroken(link: string): boolean {
  const [path = '', anchor] = link.split('#');
  return !existsSync(join(root, path)) || (anchor !== undefined && !anchorsOf(path).includes(anchor));
}

test('the message codes of the release and the schemas keep their links', () => {
  const messages = RELEASE.codes.map((code) => `docs/messages.md#${code}`);
  expect([...SCHEMAS, ...messages].filter(isBroken)).toEqual([]);
});

test('the links that this version prints work', () => {
  const source = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(ts|sh|yml)$/.test(path))
    .map((path) => read(`src/${path}`))
    .join('\n')
    .replace(/^\s*(?:\/\/|\/?\*|#).*/gm, '');
  const links = [...source.matchAll(/\b(?:docs|examples)\/[\w./-]+\.(?:md|json)(?:#[\w-]+)?/g)].map(([link]) => link);
  expect(links).toContain('docs/trouble/upgrade-problems.md#go-back');
  expect([...links, ...Object.values(TOOLS).map(({ guide }) => guide)].filter(isBroken)).toEqual([]);
});

test('the links in the schemas work', () => {
  const links = SCHEMAS.flatMap((path) => read(path).match(/[\w/-]+\.md(?:#[\w-]+)?/g) ?? []);
  expect(links).toContain('messages.md');
  expect(links.filter((link) => isBroken(`docs/${link}`))).toEqual([]);
});
