// Lists the inventory lines that caused a plan's changes. One line can change several hosts, and hosts can change for
// the same reason. Each cause is listed once, with its hosts:
//
//   n3 and n4: <the reason for n3>; the same applies to the others (hosts.yml:12)

import type { Change } from '#core/fleet/diff/change.js';
import { locationOf, withoutNames } from '#core/messages/problem.js';
import { formatList } from '#core/text/lists.js';
import type { Item, ItemLocation } from '../block.js';

/** `base` is the base commit, to which a line that the edit has deleted belongs. */
export function listCauses(changes: readonly Change[], base: string): readonly Item[] {
  const groups = Map.groupBy(changes, computeCauseKey);
  return [...groups.values()].map((group) => describeCause(group as [Change, ...Change[]], base));
}

/**
 * Changes with the same key have the same cause. A reason is a finished sentence, so the name of the changed host is
 * masked in it: "n3 is in the group server" and "n4 is in the group server" then get the same key.
 */
function computeCauseKey({ host, cause }: Change): string {
  const reason = cause.subject === host ? withoutNames(cause.reason, [host]) : cause.reason;
  return JSON.stringify([locationOf(cause), reason]);
}

function describeCause(group: readonly [Change, ...Change[]], base: string): Item {
  const [{ host: firstHost, cause }] = group;
  const hosts = [...new Set(group.map(({ host }) => host))];
  const isAboutFirstHost = cause.subject === firstHost;
  const isInBase = cause.commit === 'base';

  let text = cause.reason;
  if (!isAboutFirstHost) text = `${formatList(hosts)}: ${text}`;
  else if (hosts.length > 1) text = `${formatList(hosts)}: ${text}; the same applies to the others`;
  const place = locationOf(cause);
  if (place !== null) text += isInBase ? ` (${place}, before the edit)` : ` (${place})`;

  const { file, line } = cause;
  const location: ItemLocation = isInBase ? { file, line, commit: base } : { file, line };
  return { code: null, text, locations: [location] };
}
