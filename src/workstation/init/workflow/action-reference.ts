import { realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { gitHubName, ownRelease } from '#adapters/github/own-release.js';
import { Checkout } from '#workstation/inventory-editor/checkout.js';

/** Written if the origin of this copy is unknown and the user names none. */
export const PLACEHOLDER_ACTION = 'OWNER/fleet-role@SHA';

export const ACTION_FORMS = 'Use the form OWNER/REPOSITORY@REF, or the git URL that you installed from, with its #SHA.';

export function isActionReference(text: string): boolean {
  return /^[\w.-]+\/[\w./-]+@[\w./-]+$/.test(text);
}

/** The `uses:` value for a reference, or for the git URL from which npm installs the CLI; null for any other text. */
export function parseActionReference(text: string): string | null {
  const reference = text.trim().replace(/^(.*)#/, (url, repository: string) => {
    const name = gitHubName(repository);
    return name === null ? url : `${name}@`;
  });
  return isActionReference(reference) ? reference : null;
}

/** The `uses:` value for this copy of fleet-role: the commit of a clone or of a release's tarball, or else a tag. */
export function ownAction(): string | null {
  const clone = ownClone();
  const commit = clone?.checkout.git('rev-parse', 'HEAD');
  if (clone && commit) return `${clone.origin}@${commit}`;
  const release = ownRelease();
  return release && `${release.repository}@${release.ref}`;
}

/** Whether this copy is a clone of `repository` that has the commit, but knows of no branch there that contains it. */
export function isUnpushed(repository: string, commit: string): boolean {
  const clone = ownClone();
  if (clone?.origin !== repository || !/^[0-9a-f]{40}$/.test(commit)) return false;
  return clone.checkout.git('for-each-ref', '--contains', commit, 'refs/remotes/origin') === '';
}

/** Null unless this copy runs from a clone whose origin is on GitHub. */
function ownClone(): { readonly checkout: Checkout; readonly origin: string } | null {
  const checkout = new Checkout(dirname(dirname(realpathSync(process.argv[1] ?? '.'))));
  if (!checkout.stat('.git') || !checkout.stat('action.yml')) return null;
  const origin = gitHubName(checkout.git('remote', 'get-url', 'origin'));
  return origin === null ? null : { checkout, origin };
}
