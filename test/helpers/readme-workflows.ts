import { readFileSync } from 'node:fs';

/** The complete workflows in README.md, in order. Throws if there is none. */
export function readmeWorkflows(): readonly [string, ...string[]] {
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
  const blocks = [...readme.matchAll(/^```yaml\n([\s\S]*?)^```/gm)].map(([, text = '']) => text);
  const [first, ...others] = blocks.filter((text) => /^jobs:/m.test(text));
  if (first === undefined) throw new Error('README.md has no yaml block with a workflow.');
  return [first, ...others];
}
