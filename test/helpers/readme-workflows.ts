import { readFileSync } from 'node:fs';

/**
 * The complete workflows in README.md, in order. Throws if there is none. A release fills in the `uses:` lines, so this
 * restores their placeholder.
 */
export function readmeWorkflows(
  page = readFileSync(new URL('../../README.md', import.meta.url), 'utf8'),
): readonly [string, ...string[]] {
  const readme = page.replace(/uses: \S+@v\d+\.\d+\.\d+$/gm, 'uses: OWNER/fleet-role@SHA # vX.Y.Z');
  const blocks = [...readme.matchAll(/^```yaml\n([\s\S]*?)^```/gm)].map(([, text = '']) => text);
  const [first, ...others] = blocks.filter((text) => /^jobs:/m.test(text));
  if (first === undefined) throw new Error('README.md has no yaml block with a workflow.');
  return [first, ...others];
}
