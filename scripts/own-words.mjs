// Writes the words and paths in the program's own strings. Reports never replace them with a placeholder: see
// src/engine/revisions/secrets/public-text.ts.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { parseAst } from 'vitest/node';

/** No report contains the help or the demo's inventory. */
const SKIPPED = ['command-help', 'demo', 'examples', 'hints', 'program'].map((name) => `src/cli/${name}.ts`);
/** A shorter value is never hidden. */
const MIN_LENGTH = 4;
/** The start of a path in src/. No message has it, and a runner must still mask an encrypted value `workstation`. */
const PART = /^#?(?:core|adapters|engine|workstation)\//;

function stringsIn(node) {
  if (typeof node !== 'object' || node === null || node.type === 'ImportDeclaration') return [];
  if (node.type === 'TemplateElement') return [node.value.cooked ?? ''];
  if (node.type === 'Literal') return typeof node.value === 'string' ? [node.value] : [];
  return Object.values(node).flatMap(stringsIn);
}

const files = globSync('src/**/*.ts');
const missing = SKIPPED.find((path) => !files.includes(path));
if (missing) throw new Error(`${missing} does not exist. Update SKIPPED in scripts/own-words.mjs.`);

const words = files
  .filter((path) => !SKIPPED.includes(path))
  .flatMap((path) => stringsIn(parseAst(readFileSync(path, 'utf8'), { lang: 'ts' })))
  .map((text) => text.replace(PART, '').toLowerCase())
  .flatMap((text) => text.match(/(?:~?\/|\.)?\w(?:[\w./-]*\w)?/g) ?? [])
  .filter((word) => word.length >= MIN_LENGTH);
writeFileSync('dist/own-words.txt', `${[...new Set(words)].sort().join('\n')}\n`);
