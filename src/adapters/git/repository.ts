// Reads the fleet repository with the git program. A local repository is read in place. From a remote, only what a run
// needs is fetched, into temporary bare repositories: the files of one commit without its history, or the history of
// two commits without their files.

import { mkdtempSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { removeDirectory } from '#adapters/os/remove-directory.js';
import { messageOf, UserError } from '#core/messages/errors.js';
import { type OptionName, optionNamed } from '#core/messages/option-names.js';
import type { CommitPlace } from '#core/state/cluster-state.js';
import { findInClone } from './commit-place.js';
import { type RetryOptions, rethrowFetchError, retryFetch } from './fetch.js';
import { type FileEntry, linesOf, parseTree, readWorkTreeEntry } from './file-entries.js';
import type { Environment } from './git.js';
import { createGit, type Git } from './git.js';
import { type Location, locate, serverUrl } from './location.js';
import { branchName, branchRef, fleetBranchRef } from './refs.js';

export interface CommitFiles {
  /** The full SHA. For a working tree, this is the SHA of HEAD. */
  readonly commit: string;
  /**
   * Files by slash-separated path from the repository root. Paths that contain quotes, backslashes or control
   * characters use git's quoting.
   */
  readonly entries: ReadonlyMap<string, FileEntry>;
  /**
   * Reads regular files and skips other paths.
   * @throws CommitError if a file exceeds FILE_LIMIT or the total exceeds COMMIT_LIMIT.
   */
  read(paths: readonly string[]): Promise<ReadonlyMap<string, Uint8Array>>;
}

/**
 * The fleet repository. It is read from git's objects, and checked out only by `checkOut`. Any method that needs a
 * remote's data throws a FetchError if the remote is unavailable.
 */
export interface Repository {
  /** The display name: `owner/name`, a URL or a path. */
  readonly name: string;
  /** False for remote and bare repositories. */
  readonly hasWorkTree: boolean;
  /** False for a repository that is read in place. */
  readonly isRemote: boolean;
  /**
   * Resolves a branch, tag or SHA to a commit. On a remote, `HEAD` is the default branch. Local repositories also
   * accept revisions such as `HEAD~1`. A full SHA is returned without verification.
   * @param input the name of the input that supplied `ref`, for error messages.
   * @throws UserError if the commit does not exist.
   */
  resolve(ref: string, input: OptionName): Promise<string>;
  /** The tip of a local clone's default branch, or null if it cannot be determined. */
  defaultBranch(): Promise<string | null>;
  /** @throws CommitError if the commit cannot be read. */
  files(commit: string): Promise<CommitFiles>;
  /**
   * Includes uncommitted and untracked files. Falls back to HEAD without a working tree.
   * @param forced files and directories to include even if git ignores them.
   */
  workTree(forced?: readonly string[]): Promise<CommitFiles>;
  /** The checked-out branch. Null if HEAD is detached or there is no working tree. */
  currentBranch(): Promise<string | null>;
  /** Whether a remote-tracking branch contains the commit. Always `yes` for remote and bare repositories. */
  isPushed(commit: string): Promise<'yes' | 'no' | 'no-remote'>;
  /** The best common ancestor, or null if there is none or the history is unavailable. */
  mergeBase(one: string, other: string): Promise<string | null>;
  /** A commit counts as its own ancestor. Returns `unknown` if the history is unavailable. */
  isAncestor(ancestor: string, descendant: string): Promise<'yes' | 'no' | 'unknown'>;
  /** Those of a merge are the branch's previous commit, and then the merged one. Empty if the commit is unreadable. */
  parents(commit: string): Promise<readonly string[]>;
  /**
   * The commits of a branch from `tip` backwards, without those inside merged branches. Empty if the history is
   * unavailable.
   * @param until the list ends before this commit, or after this many.
   */
  firstParents(tip: string, until: string | number): Promise<readonly string[]>;
  /** Where a clone has a commit that `head` does not descend from. */
  placeOf(commit: string, head: string): Promise<CommitPlace>;
  /**
   * The newest commit of the fleet branch, which is read again at each call. A clone is not fetched, and may have
   * several: that of the local branch, that of its remote branch, and that of the current branch's upstream.
   * @param branch null for the default branch.
   */
  branchTips(branch: string | null): Promise<readonly string[]>;
  /** Returns a temporary clone of the commit, without credentials or submodules. `close` removes it. */
  checkOut(commit: string): Promise<string>;
  /** Deletes the fetched data. */
  close(): Promise<void>;
}

/** A commit is unreadable or too large. Planning can continue if it is only the base commit. */
export class CommitError extends UserError {
  readonly commit: string;

  constructor(message: string, commit: string) {
    super(message);
    this.commit = commit;
  }
}

/** Read limits in bytes, per file and per commit. */
export const FILE_LIMIT = 16 * 1024 * 1024;
export const COMMIT_LIMIT = 64 * 1024 * 1024;

interface RepositoryOptions extends RetryOptions {
  /** The input `repository`; see `locate`. */
  readonly repository: string | null;
  /** Sent only to the GitHub server. */
  readonly token: string | null;
  /** Used to locate the repository and to run git. */
  readonly environment: Environment;
  /** Creates a temporary directory for fetched data. `close` removes it. */
  readonly makeFolder: () => string;
  readonly mask: (secret: string) => void;
}

/** Makes no network request. Throws a UserError if the `repository` input is invalid. */
export function openRepository(options: RepositoryOptions): Repository {
  return new GitRepository(options);
}

/**
 * Configures git to send the token only to the GitHub server. The empty value clears any existing header, because
 * GitHub rejects duplicates. Redirects are disabled because they would forward the token.
 */
function authorization(server: string, token: string, mask: (secret: string) => void): [string, string][] {
  const credentials = Buffer.from(`x-access-token:${token}`).toString('base64');
  mask(credentials);
  return [
    [`http.${server}/.extraHeader`, ''],
    [`http.${server}/.extraHeader`, `Authorization: Basic ${credentials}`],
    [`http.${server}/.followRedirects`, 'false'],
  ];
}

/** What a clone may call the default branch, likeliest first. */
const DEFAULT_BRANCHES = ['origin/HEAD', 'origin/main', 'origin/master', 'main', 'master'];

class GitRepository implements Repository {
  readonly name: string;
  readonly hasWorkTree: boolean;
  readonly isRemote: boolean;
  readonly #retry: RetryOptions;
  readonly #location: Location;
  readonly #git: Git;
  readonly #makeFolder: () => string;
  /** The temporary directory for fetches and checkouts. It is created on first use. */
  #folder: string | null = null;
  /** Git directories, keyed by fetch scope and commits. */
  readonly #fetched = new Map<string, Promise<string>>();
  /** File contents, cached by object ID. */
  readonly #contents = new Map<string, Uint8Array>();
  /** The output of `#query`, by its arguments. */
  readonly #answers = new Map<string, Buffer>();

  constructor({ repository, token, environment, makeFolder, mask, ...retry }: RepositoryOptions) {
    this.#location = locate(repository, environment);
    this.name = this.#location.name;
    this.hasWorkTree = this.#location.isLocal && basename(this.#location.at) === '.git';
    this.isRemote = !this.#location.isLocal;
    this.#retry = retry;
    this.#makeFolder = makeFolder;
    const settings = token === null ? [] : authorization(serverUrl(environment), token, mask);
    this.#git = createGit(environment, settings, retry.logger);
  }

  async resolve(ref: string, input: OptionName): Promise<string> {
    if (/^[0-9a-f]{40}$/i.test(ref)) return ref.toLowerCase();
    if (ref.includes('..'))
      throw new UserError(`The ${optionNamed(input)} is ${ref}, which is a range. Use a single commit.`);
    const { isLocal, advice } = this.#location;
    try {
      const gitDir = await this.#ensureFetched('files', [ref]);
      const name = isLocal ? ref : 'FETCH_HEAD';
      const found = await this.#git.run(gitDir, ['rev-list', '--max-count=1', '--end-of-options', name, '--']);
      const commit = found.toString().trim();
      // Reading the commit by its SHA needs no second fetch.
      this.#fetched.set(`files ${commit}`, Promise.resolve(gitDir));
      return commit;
    } catch (error) {
      rethrowFetchError(error);
      if (isLocal && ref === 'HEAD' && /bad revision/.test(messageOf(error))) {
        throw new UserError(
          `${this.name} has no commit yet. Commit the inventory first, so that edits have a base to compare with.`,
        );
      }
      if (isLocal && /not a git repository/.test(messageOf(error))) {
        throw new UserError(`${this.name} is not in a git repository. ${advice}.`);
      }
      throw new UserError(
        `The ${optionNamed(input)} is ${JSON.stringify(ref)}, which cannot be read from ${this.name}: ${messageOf(error)}. ${advice}.`,
      );
    }
  }

  async defaultBranch(): Promise<string | null> {
    for (const branch of DEFAULT_BRANCHES) {
      const found = await this.resolve(branch, 'base-ref').catch(rethrowFetchError);
      if (found !== undefined) return found;
    }
    return null;
  }

  async branchTips(branch: string | null): Promise<readonly string[]> {
    if (this.isRemote) {
      const ref = fleetBranchRef(branch);
      // The branch may have moved since it was last fetched.
      this.#fetched.delete(`files ${ref}`);
      return [await this.resolve(ref, 'branch')];
    }
    const fleetBranches = branch === null ? DEFAULT_BRANCHES : [`origin/${branchName(branch)}`, branchRef(branch)];
    const refs = ['@{upstream}', ...fleetBranches];
    const tips = await Promise.all(refs.map((ref) => this.resolve(ref, 'branch').catch(rethrowFetchError)));
    return [...new Set(tips.filter((tip) => tip !== undefined))];
  }

  async files(commit: string): Promise<CommitFiles> {
    try {
      const gitDir = await this.#ensureFetched('files', [commit]);
      const listing = await this.#query(gitDir, ['ls-tree', '-r', '-l', '--full-tree', commit]);
      return this.#filesOf(commit, parseTree(listing), (files) => this.#readBlobs(gitDir, commit, files));
    } catch (error) {
      rethrowFetchError(error);
      throw this.#unreadable(commit, messageOf(error));
    }
  }

  /** Runs a command whose output cannot change during a run. Each assessment asks about the same commits again. */
  async #query(gitDir: string, args: readonly string[]): Promise<Buffer> {
    const key = JSON.stringify([gitDir, args]);
    const answer = this.#answers.get(key) ?? (await this.#git.run(gitDir, args));
    this.#answers.set(key, answer);
    return answer;
  }

  #unreadable(commit: string, reason: string): CommitError {
    const message = `Commit ${commit} cannot be read from ${this.name}: ${reason}. ${this.#location.advice}.`;
    return new CommitError(message, commit);
  }

  async workTree(forced: readonly string[] = []): Promise<CommitFiles> {
    const { at } = this.#location;
    const commit = await this.resolve('HEAD', 'ref');
    if (!this.hasWorkTree) return this.files(commit);
    const root = realpathSync(dirname(at));
    const list = async (...args: string[]): Promise<string[]> =>
      linesOf(await this.#git.run(at, ['-C', root, '--literal-pathspecs', 'ls-files', '--others', ...args]));
    const visible = await list('--cached', '--exclude-standard');
    const ignored = forced.length === 0 ? [] : await list('--', ...forced);
    const entries = new Map<string, FileEntry>();
    for (const path of [...visible, ...ignored]) {
      const entry = readWorkTreeEntry(join(root, path));
      if (entry !== null) entries.set(path, entry);
    }
    return this.#filesOf(commit, entries, async (files) => files.map(([path]) => readFileSync(join(root, path))));
  }

  async currentBranch(): Promise<string | null> {
    if (!this.hasWorkTree) return null;
    return linesOf(await this.#git.run(this.#location.at, ['branch', '--show-current']))[0] ?? null;
  }

  async isPushed(commit: string): Promise<'yes' | 'no' | 'no-remote'> {
    if (!this.hasWorkTree) return 'yes';
    const { at } = this.#location;
    const unpushed = await this.#git.run(at, ['rev-list', '--max-count=1', commit, '--not', '--remotes']);
    if (unpushed.length === 0) return 'yes';
    return (await this.#git.run(at, ['remote'])).length === 0 ? 'no-remote' : 'no';
  }

  /**
   * Wraps a listing with a `read` that caches contents and enforces the read limits.
   * @param load returns file contents in the order requested.
   */
  #filesOf(
    commit: string,
    entries: ReadonlyMap<string, FileEntry>,
    load: (files: readonly PathAndEntry[]) => Promise<readonly Uint8Array[]>,
  ): CommitFiles {
    let bytes = 0;
    return {
      commit,
      entries,
      read: async (paths) => {
        const files = [...new Set(paths)].flatMap((path) => {
          const entry = entries.get(path);
          return entry?.type === 'file' ? [[path, entry] as const] : [];
        });
        const missing = files.filter(([, { size, oid }]) => size > FILE_LIMIT || !this.#contents.has(oid));
        for (const [path, { size }] of missing) {
          bytes += size;
          if (size > FILE_LIMIT || bytes > COMMIT_LIMIT) {
            throw new CommitError(
              `${path} in commit ${commit} (${size} bytes) exceeds the read limit of 16 MiB per file or 64 MiB in total. Set the ${optionNamed('inventory')} to a path with fewer or smaller files.`,
              commit,
            );
          }
        }
        const loaded = missing.length === 0 ? [] : await load(missing);
        for (const [index, [, { oid }]] of missing.entries()) this.#contents.set(oid, loaded[index] as Uint8Array);
        return new Map(files.map(([path, { oid }]) => [path, this.#contents.get(oid) as Uint8Array]));
      },
    };
  }

  /** Returns file contents in the order requested. */
  async #readBlobs(gitDir: string, commit: string, files: readonly PathAndEntry[]): Promise<readonly Uint8Array[]> {
    const output = await this.#git.run(
      gitDir,
      ['cat-file', '--batch'],
      files.map(([, { oid }]) => `${oid}\n`).join(''),
    );
    // Each object is printed as `ID TYPE SIZE\nCONTENT\n`.
    let headerStart = 0;
    return files.map(([path]) => {
      const contentStart = output.indexOf('\n', headerStart) + 1;
      const size = / blob (\d+)\n$/.exec(output.toString('latin1', headerStart, contentStart))?.[1];
      if (size === undefined) throw this.#unreadable(commit, `the content of ${path} is missing`);
      const contentEnd = contentStart + Number(size);
      headerStart = contentEnd + 1;
      return output.subarray(contentStart, contentEnd);
    });
  }

  async mergeBase(one: string, other: string): Promise<string | null> {
    try {
      const base = await this.#git.run(await this.#history(one, other), ['merge-base', one, other]);
      return base.toString().trim();
    } catch (error) {
      rethrowFetchError(error);
      return null;
    }
  }

  async isAncestor(ancestor: string, descendant: string): Promise<'yes' | 'no' | 'unknown'> {
    try {
      const gitDir = await this.#history(ancestor, descendant);
      const beyond = await this.#query(gitDir, ['rev-list', '--max-count=1', ancestor, `^${descendant}`]);
      return beyond.length === 0 ? 'yes' : 'no';
    } catch (error) {
      rethrowFetchError(error);
      return 'unknown';
    }
  }

  async parents(commit: string): Promise<readonly string[]> {
    try {
      // In a shallow repository, only the raw commit still names its parents.
      const raw = await this.#query(await this.#ensureFetched('files', [commit]), ['cat-file', 'commit', commit]);
      const [header = ''] = raw.toString().split('\n\n', 1);
      return header.match(/(?<=^parent )\w+$/gm) ?? [];
    } catch (error) {
      rethrowFetchError(error);
      return [];
    }
  }

  async firstParents(tip: string, until: string | number): Promise<readonly string[]> {
    const [other, limit] = typeof until === 'string' ? [until, `^${until}`] : [tip, `--max-count=${until}`];
    try {
      return linesOf(await this.#query(await this.#history(tip, other), ['rev-list', '--first-parent', limit, tip]));
    } catch (error) {
      rethrowFetchError(error);
      return [];
    }
  }

  async placeOf(commit: string, head: string): Promise<CommitPlace> {
    return this.hasWorkTree ? findInClone(this.#git, this.#location.at, commit, head) : { kind: 'no-checkout' };
  }

  /** Returns a git directory with the full history of both commits. */
  async #history(one: string, other: string): Promise<string> {
    const gitDir = await this.#ensureFetched('history', [one, other].sort());
    const shallow = await this.#query(gitDir, ['rev-parse', '--is-shallow-repository']);
    if (shallow.toString().trim() !== 'false') throw new Error('the clone is shallow');
    return gitDir;
  }

  /**
   * Returns a git directory with the files or the history of the commits. Fetches are cached, and each uses its own
   * bare repository so that they can run concurrently.
   */
  #ensureFetched(scope: 'files' | 'history', commits: readonly string[]): Promise<string> {
    if (this.#location.isLocal) return Promise.resolve(this.#location.at);
    const key = [scope, ...commits].join(' ');
    const fetched =
      this.#fetched.get(key) ?? retryFetch(() => this.#fetch(scope, commits), this.#location, this.#retry);
    this.#fetched.set(key, fetched);
    return fetched;
  }

  async #fetch(scope: 'files' | 'history', commits: readonly string[]): Promise<string> {
    this.#folder ??= this.#makeFolder();
    const gitDir = mkdtempSync(join(this.#folder, `${scope}-`));
    await this.#git.run(gitDir, ['init', '--quiet', '--bare', '--template=']);
    const extent = scope === 'files' ? '--depth=1' : '--filter=tree:0';
    await this.#git.fetch(
      gitDir,
      ['--quiet', '--no-tags', extent, '--', this.#location.at, ...commits],
      this.#retry.signal,
    );
    return gitDir;
  }

  async checkOut(commit: string): Promise<string> {
    const source = await this.#ensureFetched('files', [commit]);
    this.#folder ??= this.#makeFolder();
    const root = mkdtempSync(join(this.#folder, 'checkout-'));
    const gitDir = join(root, '.git');
    try {
      await this.#git.run(gitDir, [`--work-tree=${root}`, 'init', '--quiet', '--template=']);
      await this.#git.fetch(gitDir, ['--quiet', '--no-tags', '--depth=1', '--', source, commit], this.#retry.signal);
      await this.#git.run(gitDir, [`--work-tree=${root}`, 'checkout', '--quiet', '--detach', commit]);
    } catch (error) {
      throw this.#unreadable(commit, messageOf(error));
    }
    return root;
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#fetched.values());
    if (this.#folder !== null) await removeDirectory(this.#folder);
  }
}

type PathAndEntry = readonly [path: string, entry: FileEntry];
