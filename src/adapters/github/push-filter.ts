// Evaluates the filters under `on.push` of a workflow, as GitHub does.

export type PushFilter = Readonly<Record<string, unknown>>;

/** Whether the filter of this kind, if there is one, admits any of the names. */
export function passesFilter(push: PushFilter, kind: 'paths' | 'branches', names: readonly string[]): boolean {
  const [selected, ignored] = [push[kind], push[`${kind}-ignore`]].map((list) =>
    list ? [list].flat().map(String) : null,
  );
  if (selected) return names.some((each) => isSelected(each, selected));
  if (ignored) return names.some((each) => !isSelected(each, ignored));
  // A workflow that filters only tags does not start for any branch.
  return kind === 'paths' || !(push.tags || push['tags-ignore']);
}

/** The last pattern that matches decides, and one that starts with `!` excludes the path. */
function isSelected(path: string, patterns: readonly string[]): boolean {
  const last = patterns.findLast((pattern) => toRegExp(pattern.replace(/^!/, '')).test(path));
  return last !== undefined && !last.startsWith('!');
}

const WILDCARDS: Readonly<Record<string, string>> = { '**/': '(?:.*/)?', '**': '.*', '*': '[^/]*' };

/** Unlike in a shell's patterns, `?` and `+` repeat the preceding character, and wildcards match a leading dot. */
function toRegExp(pattern: string): RegExp {
  const source = pattern.replace(/\*\*\/|\*\*?|(\\.|\[[a-zA-Z0-9-]+\]|.)([?+]?)/g, (token, atom = '', repeat = '') => {
    const isClass = /^\[.+\]$/.test(atom);
    return WILDCARDS[token] ?? `${isClass ? atom : RegExp.escape(atom.slice(-1))}${repeat}`;
  });
  return new RegExp(`^${source}$`);
}
