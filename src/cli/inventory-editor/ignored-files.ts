import { join } from 'shlex';
import { UserError } from '../../errors.js';
import { isEncrypted } from '../../inventory/commit-reader.js';
import {
  type CommitFiles,
  configPaths,
  type Entries,
  filesToRead,
  type InventorySource,
  normalizePath,
  searchRounds,
} from '../../inventory/paths.js';
import { formatList } from '../../text/lists.js';
import type { Checkout } from './checkout.js';

// Ansible reads files that git ignores, and a workflow cannot. techno-tim's README, for example, leaves both ansible.cfg
// and the real inventory ignored, next to a committed sample.

/** Adds or replaces one file. */
export function withFile(files: CommitFiles, path: string, text: string): CommitFiles {
  const bytes = Buffer.from(text);
  // Two trees are compared by these IDs.
  const entry = { type: 'file', size: bytes.length, oid: `edited ${path}` } as const;
  return {
    commit: files.commit,
    entries: new Map(files.entries).set(path, entry),
    async read(paths) {
      const contents = new Map(await files.read(paths.filter((each) => each !== path)));
      return paths.includes(path) ? contents.set(path, bytes) : contents;
    },
  };
}

function entriesOf(paths: readonly string[]): Entries {
  return new Map(paths.map((path) => [path, { type: 'file', size: 0 }]));
}

export function withIgnoredConfigs(checkout: Checkout, files: CommitFiles, ignored: readonly string[]): CommitFiles {
  return configPaths(entriesOf(ignored)).reduce((all, path) => withFile(all, path, checkout.read(path) ?? ''), files);
}

/** The ignored variables files that apply to an inventory. */
export function ignoredVariables(
  { entries }: CommitFiles,
  source: InventorySource,
  playbookDir: string | null,
  ignored: readonly string[],
): readonly string[] {
  const applying = filesToRead(new Map([...entriesOf(ignored), ...entries]), [source], playbookDir);
  return ignored.filter((path) => applying.includes(path) && !entries.has(path) && !/\/\.[^/]*$|~$/.test(path));
}

/** @throws UserError if the inventory that is named, or else configured, is on disk but ignored. */
export async function requireTracked(
  checkout: Checkout,
  files: CommitFiles,
  named: string | null,
  ignored: readonly string[],
): Promise<void> {
  const { configured, missing } = searchRounds(files.entries, await files.read(configPaths(files.entries)));
  const isTracked = (path: string): boolean =>
    [...files.entries.keys()].some((each) => `${each}/`.startsWith(`${path}/`));
  const path = (named === null ? (configured.length > 0 ? [] : missing) : [named])
    .flatMap((each) => normalizePath(each) || [])
    .find((each) => !isTracked(each) && checkout.stat(each) !== undefined && checkout.isIgnored(each));
  if (path === undefined) return;
  const source = { path, files: [checkout.stat(path)?.isDirectory() ? `${path}/hosts` : path] };
  const paths = [path, ...ignoredVariables(files, source, null, ignored)];
  const safe = paths.filter((each) => plainTokenWarnings(checkout, [each]).length === 0);
  const add = [
    `Otherwise add ${safe.length < paths.length ? 'the files without a secret' : 'it'}, and run ${checkout.command} again:`,
    `  ${join(['git', '-C', checkout.root, 'add', '--force', '--', ...safe])}`,
  ];
  const lines = [
    `Your inventory is ${path}, but git ignores it, and fleet-role applies only commits. Nothing was written.`,
    `If it must stay out of this repository, keep it with its group_vars and host_vars in a private or local git repository, and run ${checkout.command} there.`,
    ...plainTokenWarnings(checkout, paths),
    ...(safe.includes(path) ? add : [`Then run ${checkout.command} again.`]),
  ];
  throw new UserError(lines.join('\n'));
}

/** A variable that is named as a token or a password, with a value that is neither empty, a template nor encrypted. */
const PLAIN_TOKEN =
  /^(?![ \t]*[#;]).*?\b(\w*(?:token(?:_secret)?|password|_pass))["']?[ \t]*[:=][ \t]*(?!["']?(?:\$?\{\{|ENC\[)|""|''|!vault|#|(?:true|false|yes|no)\s*$)\S/im;

/** For files that are about to be committed. A token that HEAD already has is no news. */
export function plainTokenWarnings(checkout: Checkout, paths: readonly string[]): readonly string[] {
  const tokenIn = (text: string | null): string | undefined =>
    text === null || isEncrypted(text) ? undefined : PLAIN_TOKEN.exec(text)?.[1];
  const found = paths.flatMap((path) => {
    const name = tokenIn(checkout.read(path));
    return name === undefined || tokenIn(checkout.git('show', `HEAD:${path}`)) === name ? [] : `${name} in ${path}`;
  });
  if (found.length === 0) return [];
  return [
    `Do not commit ${formatList(found)} in plain text: anyone who can read the repository could use it. Encrypt it with ansible-vault, or keep it in a variables file of its own that git ignores.`,
  ];
}
