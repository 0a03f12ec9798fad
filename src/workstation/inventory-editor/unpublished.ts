// What a commit and a push would publish besides the edit that init or move makes. Git commits whole files, and pushes
// every earlier commit with them, even one whose lines a later commit has deleted.
//
// For example, group_vars/all.yml is committed with a placeholder, and only the working tree has the real token. Adding
// one variable to that file and pushing it would publish the token.

import { diffArrays } from 'diff';
import { formatList } from '#core/text/lists.js';
import type { Checkout } from './checkout.js';
import { findPlainSecrets, withoutPlainSecrets } from './plain-secrets.js';

export interface Change {
  /** Null for the message of a commit. */
  readonly path: string | null;
  /** Null for an edit in the working tree. */
  readonly commit: string | null;
  readonly before: string;
  readonly after: string;
}

export interface Review {
  /** Why the changes must not be published, and how to correct that; null if nothing looks like a secret. */
  readonly refusal: string | null;
  /** The lines for the user to read before they are published. Empty after a refusal. */
  readonly diff: readonly string[];
}

const UNPUSHED = ['HEAD', '--not', '--remotes=origin'];

export function listUncommitted(checkout: Checkout, paths: readonly string[]): readonly Change[] {
  return [...new Set(paths)].map((path) => ({
    path,
    commit: null,
    before: checkout.readAt('HEAD', path),
    after: checkout.read(path) ?? '',
  }));
}

/** Empty in a clone that has never exchanged a commit with origin. */
export function listUnpushed(checkout: Checkout): readonly Change[] {
  if (!checkout.git('rev-parse', '--remotes=origin')) return [];
  const commits = checkout.git('rev-list', '--reverse', ...UNPUSHED)?.match(/\w+/g) ?? [];
  return commits.flatMap((commit) => {
    const message = checkout.git('log', '-1', '--no-show-signature', '--format=%B', commit) ?? '';
    // For a merge, -c lists only the files that differ from every parent.
    const paths = checkout.listPaths('diff-tree', '-r', '-c', '--root', '--no-commit-id', '--name-only', commit);
    const files = paths.map((path) => ({
      path,
      commit,
      before: checkout.readAt(`${commit}^`, path),
      after: checkout.readAt(commit, path),
    }));
    return [{ path: null, commit, before: '', after: message }, ...files];
  });
}

/** The different lines of the texts, without their indentation. */
export function linesOf(...texts: readonly string[]): ReadonlySet<string> {
  return new Set(['', ...texts.flatMap((text) => text.split('\n').map((line) => line.trim()))]);
}

/** @param own the lines that the command has written itself. A change that has no others needs no review. */
export function reviewChanges(checkout: Checkout, changes: readonly Change[], own = linesOf()): Review {
  const secrets = changes.flatMap((change) => listNewSecrets(change, own).map((place) => ({ ...change, place })));
  if (secrets.length === 0) return { refusal: null, diff: changes.flatMap((change) => diffLines(change, own)) };

  const places = formatList([...new Set(secrets.map(({ place }) => place))]);
  // Most matches are ordinary lines, such as `topologyKey: …`, so the advice for a harmless line comes first.
  const fix = 'encrypt it with ansible-vault, or keep it in a variables file of its own that git ignores.';
  if (secrets.every(({ commit }) => commit === null))
    return {
      refusal: `Do not commit ${places} unchecked: it may be a secret. If it is no secret, commit and push it yourself. If it is one, ${fix}`,
      diff: [],
    };
  const pushed = /^-(\w{12})/m.exec(checkout.git('rev-list', '--boundary', ...UNPUSHED) ?? '')?.[1];
  const reset = checkout.gitCommand('reset', '--soft', pushed ?? 'origin/HEAD');
  return {
    refusal: `Do not push ${places} unchecked: it may be a secret. If it is no secret, push your commits yourself. If it is one, a later commit cannot hide it, so turn your unpushed commits back into edits with "${reset}". Then ${fix}`,
    diff: [],
  };
}

function nameOf({ path, commit }: Change): string {
  return `${path ?? 'the message'}${commit === null ? '' : ` of commit ${commit.slice(0, 7)}`}`;
}

/** The places of the secrets that the change adds. A binary file cannot be shown, so it counts as one. */
function listNewSecrets(change: Change, own: ReadonlySet<string>): readonly string[] {
  const { before, after } = change;
  if (after.includes('\0')) return after === before ? [] : [`the binary file ${nameOf(change)}`];
  const [earlier, names] = [linesOf(before), findPlainSecrets(after)];
  return after.split('\n').flatMap((line, index) => {
    const name = names[index] ?? null;
    if (name === null || earlier.has(line.trim()) || own.has(line.trim())) return [];
    return `${name || `line ${index + 1}`} in ${nameOf(change)}`;
  });
}

/** A secret that was committed earlier is hidden where the change moves or deletes it. */
function diffLines(change: Change, own: ReadonlySet<string>): readonly string[] {
  const split = (text: string): string[] => (text.includes('\0') ? ['(binary)'] : text.split(/[ \t\r]*\n/));
  const [before, after] = [split(change.before), split(change.after)];
  const [shownBefore, shownAfter] = [[...withoutPlainSecrets(before, own)], [...withoutPlainSecrets(after, own)]];
  const lines = diffArrays(before, after).flatMap(({ added, removed, count }) => {
    const [old, current] = [shownBefore.splice(0, added ? 0 : count), shownAfter.splice(0, removed ? 0 : count)];
    if (added) return current.map((line) => `+${line}`);
    return removed ? old.map((line) => `-${line}`) : [];
  });
  if (lines.every((line) => own.has(line.slice(1).trim()))) return [];
  return [`@@ ${nameOf(change)}`, ...lines.filter((line) => line.length > 1)];
}

/** One warning for the uncommitted secrets of all these files, or none. */
export function plainSecretWarnings(checkout: Checkout, paths: readonly string[]): readonly string[] {
  const { refusal } = reviewChanges(checkout, listUncommitted(checkout, paths));
  return refusal === null ? [] : [refusal];
}
