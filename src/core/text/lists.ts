// Lists of names in messages. A fleet can have a thousand hosts, so a long list ends like `and 4 more`.

interface Named {
  readonly name: string;
}

/** Formats `a, b and c`, or `none`. One name over the limit is still shown, because `and 1 more` would be no shorter. */
export function formatList(names: readonly string[], limit = 5): string {
  if (names.length > limit + 1) return listNames(names, limit);
  const last = names.at(-1) ?? 'none';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}

/** Formats `a, b, c`. `describe` can add to each name, and is called only for the names that are shown. */
export function listNames(names: readonly string[], limit = 10, describe = (name: string): string => name): string {
  const more = names.length - limit;
  return names.slice(0, limit).map(describe).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

export function namesOf(hosts: readonly Named[]): readonly string[] {
  return hosts.map(({ name }) => name);
}

/** Formats the names of all these hosts as `a, b, c`, without a limit. */
export function listOf(hosts: readonly Named[]): string {
  return namesOf(hosts).join(', ');
}
