// Moves hosts between groups by editing the text of the inventory. For example, n3 and n4 exchange their places:
//
//   [server]                    [server]
//   n3 ansible_port=2222   ->   n4
//   [agent]                     [agent]
//   n4                          n3 ansible_port=2222
//
// The old entries are copied, the new ones are inserted, and only then are the old ones removed. The order matters
// because a new entry is placed after a neighbour that may itself be leaving, as n3 and n4 are here.
//
// A host loses the variables of its entry if it joins no group, or a group in another syntax, such as YAML instead of
// INI. `keepSettings` restores them afterwards.

import { NO_LOCATION } from '#core/fleet/discovery/discovered-cluster.js';
import { locationOf, type SourceLocation } from '#core/messages/problem.js';
import { formatList } from '#core/text/lists.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import { reduceToComments, withComment } from '#workstation/inventory-editor/text/comments.js';
import {
  bareEntry,
  copyOf,
  type Entry,
  insertAfter,
  isEntryOf,
  removeEntry,
} from '#workstation/inventory-editor/text/entries.js';
import { splitRange } from '#workstation/inventory-editor/text/host-ranges.js';

/** A position in a group's list of hosts. */
export interface Place {
  readonly group: string;
  /** The host that the new entry follows. The group lists it before the edit. */
  readonly after: string;
}

/** The groups that one host leaves and joins. */
export interface Relocation {
  readonly host: string;
  readonly leaves: readonly string[];
  readonly joins: readonly Place[];
}

/** The entry of a host in a group that it leaves. */
interface OldEntry {
  readonly host: string;
  readonly group: string;
  readonly style: Entry['style'];
  /** The text of the entry, with its variables and the comment above it. */
  readonly lines: readonly string[];
  /** The length of that comment, in characters. */
  readonly commentLength: number;
}

/** Edits the draft, and reads it back. An entry that cannot be edited is recorded in the draft as a blocker. */
export async function relocate(draft: Draft, relocations: readonly Relocation[]): Promise<void> {
  const oldEntries = copyOldEntries(draft, relocations);
  const reused = insertNewEntries(draft, relocations, oldEntries);
  removeOldEntries(draft, oldEntries, reused);
  for (const relocation of relocations) draft.instructions.push(describeRelocation(draft, relocation, relocations));
  await draft.reread();
  if (draft.blockers.size === 0) for (const relocation of relocations) blockRepeats(draft, relocation);
}

/** A second entry in the same group is left to the operator, because its file may be another environment's. */
function blockRepeats(draft: Draft, { host, leaves, joins }: Relocation): void {
  for (const group of leaves.filter((name) => !joins.some((each) => each.group === name))) {
    const repeat = draft.after.inventory.groups.get(group)?.hosts.get(host);
    if (repeat === undefined) continue;
    draft.blockers.add(`The group ${group} lists ${host} a second time, in ${repeat.file}.`);
    draft.instructions.push(
      `Also remove ${host} from ${group} in ${repeat.file}, and move its variables to the new entry.`,
    );
  }
}

function copyOldEntries(draft: Draft, relocations: readonly Relocation[]): readonly OldEntry[] {
  const oldEntries: OldEntry[] = [];
  for (const { host, leaves } of relocations) {
    for (const group of leaves) {
      // A host in a range such as `n[1:6]` first needs an entry of its own.
      editEntry(draft, group, host, (text, entry) => splitRange(text, entry, host));
      // This only reads the entry, and returns the text as it is.
      editEntry(draft, group, host, (text, entry, groupEntries) => {
        const commented = withComment(text, entry, groupEntries);
        const commentLength = entry.start - commented.start;
        oldEntries.push({ host, group, style: entry.style, lines: copyOf(text, commented), commentLength });
        return text;
      });
    }
  }
  return oldEntries;
}

/** Returns the old entries whose text was reused. Each is reused at most once, and only in a list of the same style. */
function insertNewEntries(
  draft: Draft,
  relocations: readonly Relocation[],
  oldEntries: readonly OldEntry[],
): ReadonlySet<OldEntry> {
  const reused = new Set<OldEntry>();
  for (const { host, joins } of relocations) {
    for (const { group, after } of joins) {
      editEntry(draft, group, after, (text, neighbour) => {
        const old = oldEntries.find(
          (each) => each.host === host && each.style === neighbour.style && !reused.has(each),
        );
        if (old === undefined) return insertAfter(text, neighbour, [bareEntry(text, neighbour, host)]);
        reused.add(old);
        return insertAfter(text, neighbour, old.lines);
      });
    }
  }
  return reused;
}

/** The comments of a reused entry have moved with it. Those of any other entry stay where they are. */
function removeOldEntries(draft: Draft, oldEntries: readonly OldEntry[], reused: ReadonlySet<OldEntry>): void {
  for (const old of oldEntries) {
    editEntry(draft, old.group, old.host, (text, entry) => {
      const commented = { ...entry, start: entry.start - old.commentLength };
      return reused.has(old) ? removeEntry(text, commented) : reduceToComments(text, commented);
    });
  }
}

/** Edits the file in which a group lists a host. Each edit shifts the offsets, so the entry is looked up every time. */
function editEntry(
  draft: Draft,
  group: string,
  host: string,
  change: (text: string, entry: Entry, groupEntries: readonly Entry[]) => string,
): void {
  draft.edit(locateEntry(draft, group, host).file, (text, format) => {
    const groupEntries = format.hostEntries(text).filter((each) => each.group === group);
    const entry = groupEntries.find((each) => isEntryOf(each, host));
    return entry === undefined ? null : change(text, entry, groupEntries);
  });
}

/** Where the group listed the host before these relocations, which are read back only when all are done. */
function locateEntry(draft: Draft, group: string, host: string): SourceLocation {
  return draft.after.inventory.groups.get(group)?.hosts.get(host) ?? NO_LOCATION;
}

/** The instruction for an operator who has to make the edit by hand. */
function describeRelocation(draft: Draft, { host, leaves, joins }: Relocation, all: readonly Relocation[]): string {
  const describeOldPlace = (group: string): string => {
    const location = locateEntry(draft, group, host);
    const isGenerated = draft.whyGenerated(location.file ?? '') !== null;
    return isGenerated ? group : `${group} (${locationOf(location)})`;
  };
  const describeNewPlace = ({ group, after }: Place): string => {
    const neighbourLeaves = all.some((each) => each.host === after && each.leaves.includes(group));
    return `${group}, ${neighbourLeaves ? 'in place of' : 'after'} ${after}`;
  };
  const oldPlaces = formatList(leaves.map(describeOldPlace));
  const newPlaces = formatList(joins.map(describeNewPlace));
  if (joins.length === 0) return `Remove ${host} from ${oldPlaces}, but keep its variables.`;
  if (leaves.length === 0) return `Add ${host} to ${newPlaces}.`;
  return `Move ${host} with its variables from ${oldPlaces} to ${newPlaces}.`;
}
