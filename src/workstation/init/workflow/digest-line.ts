// The first line of a workflow that init writes has a digest of the other lines. A later init, whose template may
// differ, can tell by it that the user has not edited the file.

import { shortHash } from '#adapters/github/hashes.js';

const DIGEST_LINE = /^# .* Digest: (\w+)\n/;

/** The action of a step, with any comment that names its version. */
export const USES = /(?<=- uses: )[\w./-]+@[\w./-]+(?: # v?\d[\d.]*)?$/gm;

export function pinsIn(text: string): readonly string[] {
  return text.match(USES) ?? [];
}

export function withDigestLine(text: string): string {
  return `# Written by "fleet-role init", which asks before it replaces your edits. Digest: ${digestOf(text)}\n${text}`;
}

export function withoutDigestLine(text: string): string {
  return text.replace(DIGEST_LINE, '');
}

export function matchesDigestLine(text: string): boolean {
  return DIGEST_LINE.exec(text)?.[1] === digestOf(withoutDigestLine(text));
}

/**
 * Dependabot and Renovate update the versions of actions, and init keeps those. So the digest records only which steps
 * have the same version, because init writes one version of fleet-role into both jobs.
 */
function digestOf(text: string): string {
  const pins = pinsIn(text);
  return shortHash(text.replace(USES, (uses) => uses.replace(/@.*/, `@${pins.indexOf(uses)}`)));
}
