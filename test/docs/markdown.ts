import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { marked } from 'marked';

export const root = fileURLToPath(new URL('../..', import.meta.url));

export const read = (path: string): string => readFileSync(join(root, path), 'utf8');

/** The contents of a page's code blocks in one language, including those in lists. */
export function blocks(language: string, page: string): readonly string[] {
  const found: string[] = [];
  void marked.walkTokens(marked.lexer(page), (token) => {
    if (token.type === 'code' && token.lang === language) found.push(`${token.text}\n`);
  });
  return found;
}

/** The text under a heading of the second level, up to the next one. */
export function sectionOf(path: string, heading: string): string {
  const section = read(path)
    .split(/^## /m)
    .find((each) => each.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`${path} has no section "${heading}".`);
  return section;
}

/** Applies a documented diff, which has no header. */
export function applyDiff(inventory: string, diff: string): string {
  const side = (omitted: RegExp): string => diff.replace(omitted, '').replace(/^./gm, '');
  const [before, after] = [side(/^\+.*\n/gm), side(/^-.*\n/gm)];
  if (!inventory.includes(before)) throw new Error(`The diff does not fit the inventory:\n${diff}`);
  return inventory.replace(before, after);
}

/** The fragments that lead somewhere on GitHub's rendering of a page. */
export function anchorsOf(path: string): readonly string[] {
  const text = read(path).replace(/^ *```[\s\S]*?^ *```/gm, '');
  const headings = [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w\- ]/g, '')
      .replaceAll(' ', '-'),
  );
  return [...headings, ...[...text.matchAll(/<a id="([^"]+)">/g)].map(([, id = '']) => id)];
}
