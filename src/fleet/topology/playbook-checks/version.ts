import type { Warning } from '../../../messages/problem.js';
import { namesOf } from '../../../text/lists.js';
import { PREFIX } from '../../variables.js';
import { type CheckedHost, formatAssignment, lineOf, rejection, textOf } from './rejection.js';

const VERSION = `${PREFIX}k3s_version`;

/** k3s's release pages write `v1.34.1+k3s1`, but the collection accepts only the image tag, `v1.34.1-k3s1`. */
export function checkVersionTag(hosts: readonly CheckedHost[]): readonly Warning[] {
  const misspelt = hosts.filter((host) => host.k3sVersion !== null && textOf(host, 'k3s_version')?.includes('+'));
  return [...Map.groupBy(misspelt, (host) => lineOf(host, VERSION)).values()].flatMap((group) =>
    group.slice(0, 1).map((host) => {
      const location = host.reader.location(VERSION);
      const tag = host.k3sVersion?.text.replace('+', '-') ?? '';
      const fix = `Set ${formatAssignment(location, VERSION, tag)}`;
      return rejection(location, namesOf(group), 'it takes the k3s version as an image tag, without "+"', fix);
    }),
  );
}
