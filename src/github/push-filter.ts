// Whether the merge of a pull request would start the workflow that plans it, according to `on.push.paths`.

import { isSeq, parseDocument } from 'yaml';
import type { CommitFiles } from '../git/repository.js';
import type { Environment } from './events.js';

/** True unless the workflow's filter is known to exclude every changed path. Another workflow may do the applying. */
export async function startsOnPush(env: Environment, files: CommitFiles, changed: readonly string[]): Promise<boolean> {
  const path = /\.github\/workflows\/[^@]+/.exec(env.GITHUB_WORKFLOW_REF ?? '')?.[0] ?? '';
  const workflow = parseDocument(new TextDecoder().decode((await files.read([path])).get(path)));
  const [paths, ignored] = ['paths', 'paths-ignore'].map((key) => {
    const list = workflow.getIn(['on', 'push', key]);
    return isSeq(list) ? list.items.map(String) : null;
  });
  if (paths) return changed.some((each) => isSelected(each, paths));
  return !ignored || changed.some((each) => !isSelected(each, ignored));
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
    return WILDCARDS[token] ?? `${isClass ? atom : atom.slice(-1).replace(/\W/, '\\$&')}${repeat}`;
  });
  return new RegExp(`^${source}$`);
}
