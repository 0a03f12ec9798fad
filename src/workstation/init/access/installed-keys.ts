// Finds the keys that init has authorised on the hosts for this repository and inventory. A line's tag has the name
// that the repository had at the time, and the hosts may also have the lines of other repositories.

import { formatList } from '#core/text/lists.js';
import type { InitSession } from '../session.js';
import { editAuthorizedKeys, type KeyEdit, type KeyOutcome, keyTag } from './authorized-keys.js';
import type { Login } from './logins.js';
import type { SecretStore } from './secret-store.js';

interface InstalledKeys {
  readonly outcomes: readonly KeyOutcome[];
  /** The hosts that have the public key of the repository's variable, under one of this repository's tags. */
  readonly hostsWithStoredKey: readonly string[];
  readonly hostsWithOtherKey: readonly string[];
  /** The tags other than the current one whose lines go when the key is replaced or removed. */
  readonly formerTags: readonly string[];
  /** Only the stored key identifies one of those tags, so nothing would once the variable has been overwritten. */
  readonly dependsOnStoredKey: boolean;
}

/** Runs `editAuthorizedKeys` as one phase, whose last line names the hosts that have changed. */
export function visitHosts(
  session: InitSession,
  logins: readonly Login[],
  edit: KeyEdit | null,
): Promise<readonly KeyOutcome[]> {
  const describe = (outcomes: readonly KeyOutcome[]): string | undefined => {
    const changed = outcomes.flatMap(({ login, isChanged }) => (isChanged ? login.name : []));
    if (edit === null || changed.length === 0) return undefined;
    return `${edit.line === '' ? 'Revoked' : 'Authorised'} the key on ${formatList(changed)}`;
  };
  return session.progress.during('Logging in to the hosts', () => editAuthorizedKeys(session, logins, edit), describe);
}

export async function findInstalledKeys(
  session: InitSession,
  logins: readonly Login[],
  store: SecretStore,
): Promise<InstalledKeys> {
  const { names } = store;
  const outcomes = await visitHosts(session, logins, null);
  const prefix = keyTag(names, '');
  const lines = outcomes
    .flatMap(({ login, tagged }) => tagged.map((each) => ({ ...each, host: login.name })))
    .filter(({ tag }) => tag.startsWith(prefix));
  const currentTag = keyTag(names, store.github.name);
  const ownTags = new Set([currentTag]);
  for (const tag of new Set(lines.map((line) => line.tag)))
    if (tag !== currentTag && (await store.github.wasNamed(tag.slice(prefix.length)))) ownTags.add(tag);

  const stored = store.variable(names.keys.publicKey);
  const own = lines.filter(({ tag }) => ownTags.has(tag));
  const hostsWithStoredKey = own.flatMap(({ host, key }) => (key === stored ? host : []));
  const hostsWithOtherKey = [...new Set(own.flatMap(({ host, key }) => (key === stored ? [] : host)))];
  // GitHub stops redirecting a name once a new repository has taken it. The stored key then identifies the former tag,
  // unless the hosts show that the variable is wrong. That is enough to revoke a key, but not to authorise one.
  const unconfirmed = lines.filter(
    ({ key, tag }) => key === stored && !ownTags.has(tag) && hostsWithOtherKey.length === 0,
  );
  const formerTags = [...new Set([...own, ...unconfirmed].map(({ tag }) => tag))].filter((tag) => tag !== currentTag);
  return { outcomes, hostsWithStoredKey, hostsWithOtherKey, formerTags, dependsOnStoredKey: unconfirmed.length > 0 };
}
