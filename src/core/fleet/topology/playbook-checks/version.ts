import type { Warning } from '#core/messages/problem.js';
import { namesOf } from '#core/text/lists.js';
import { parseK3sVersion, releaseOf } from '../../k3s-version.js';
import { spellForInventory } from '../../tools/advice.js';
import { PREFIX } from '../../variables.js';
import { type CheckedHost, formatAssignment, lineOf, rejection, textOf } from './rejection.js';

const VERSION = `${PREFIX}k3s_version`;

/** k3s's release pages write `v1.34.1+k3s1`, but the collection accepts only the image tag, `v1.34.1-k3s1`. */
export function checkVersionTag(hosts: readonly CheckedHost[]): readonly Warning[] {
  const misspelt = hosts.filter((host) => tagOf(host) !== null && tagOf(host) !== textOf(host, 'k3s_version'));
  return [...Map.groupBy(misspelt, (host) => lineOf(host, VERSION)).values()].flatMap((group) =>
    group.slice(0, 1).map((host) => {
      const location = host.reader.location(VERSION);
      const fix = `Set ${formatAssignment(location, VERSION, tagOf(host) ?? '')}`;
      return rejection(location, namesOf(group), 'it takes the k3s version as an image tag', fix);
    }),
  );
}

/** Null unless the collection's variable declares an exact release. */
function tagOf(host: CheckedHost): string | null {
  const version = host.k3sVersion?.variable === VERSION ? parseK3sVersion(host.k3sVersion.text) : null;
  return version && spellForInventory(host, releaseOf(version.text));
}
