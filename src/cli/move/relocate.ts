import { NO_LOCATION } from '../../fleet/discovery/discovered-cluster.js';
import { locationOf, type SourceLocation } from '../../problem.js';
import { formatList } from '../../text/lists.js';
import type { Draft } from '../inventory-editor/draft.js';
import {
  bareEntry,
  type Copy,
  copyOf,
  type Entry,
  insertAfter,
  isEntryOf,
  reduceToComments,
  removeEntry,
  splitRange,
  withComment,
} from '../inventory-editor/text/entries.js';

export interface Place {
  readonly group: string;
  /** A host that the group lists before the edit. */
  readonly after: string;
}

export interface Relocation {
  readonly host: string;
  readonly leaves: readonly string[];
  readonly joins: readonly Place[];
}

/** Moves entries. One that changes its format, or has no new place, loses its variables, which `keepSettings` restores. */
export async function relocate(draft: Draft, relocations: readonly Relocation[]): Promise<void> {
  const { groups } = draft.after.inventory;
  const locate = (group: string, host: string): SourceLocation => groups.get(group)?.hosts.get(host) ?? NO_LOCATION;
  const edit = (
    group: string,
    host: string,
    change: (text: string, entry: Entry, list: readonly Entry[]) => string,
  ): void =>
    draft.edit(locate(group, host).file, (text, { hostEntries }) => {
      const list = hostEntries(text).filter((each) => each.group === group);
      const entry = list.find((each) => isEntryOf(each, host));
      return entry === undefined ? null : change(text, entry, list);
    });
  const departures = relocations.flatMap(({ host, leaves }) =>
    leaves.flatMap((group) => {
      const found: { host: string; group: string; copy: Copy; commentLength: number }[] = [];
      edit(group, host, (text, entry) => splitRange(text, entry, host));
      edit(group, host, (text, entry, list) => {
        const whole = withComment(text, entry, list);
        found.push({ host, group, copy: copyOf(text, whole), commentLength: entry.start - whole.start });
        return text;
      });
      return found;
    }),
  );
  // Each new entry follows an old one, so the old ones go last.
  const placed = new Set<Copy>();
  for (const { host, joins } of relocations) {
    for (const { group, after } of joins) {
      edit(group, after, (text, neighbour) => {
        const copies = departures.flatMap((each) => (each.host === host && !placed.has(each.copy) ? each.copy : []));
        const copy = copies.find(({ style }) => style === neighbour.style) ?? bareEntry(text, neighbour, host);
        placed.add(copy);
        return insertAfter(text, neighbour, copy.lines);
      });
    }
  }
  for (const { host, group, copy, commentLength } of departures)
    edit(group, host, (text, entry) =>
      (placed.has(copy) ? removeEntry : reduceToComments)(text, { ...entry, start: entry.start - commentLength }),
    );

  for (const { host, leaves, joins } of relocations) {
    const sources = formatList(
      leaves.map((group) => {
        const location = locate(group, host);
        return draft.whyGenerated(location.file ?? '') === null ? `${group} (${locationOf(location)})` : group;
      }),
    );
    const targets = formatList(
      joins.map(({ group, after }) => {
        const isReplaced = relocations.some((each) => each.host === after && each.leaves.includes(group));
        return `${group}, ${isReplaced ? 'in place of' : 'after'} ${after}`;
      }),
    );
    if (joins.length === 0) draft.instructions.push(`Remove ${host} from ${sources}, but keep its variables.`);
    else if (leaves.length === 0) draft.instructions.push(`Add ${host} to ${targets}.`);
    else draft.instructions.push(`Move ${host} with its variables from ${sources} to ${targets}.`);
  }
  await draft.reread();
}
