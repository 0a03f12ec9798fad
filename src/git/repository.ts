import { createHash } from 'node:crypto';
import {
  existsSync,
  lstatSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { messageOf, UserError } from '../errors.js';
import type { Logger } from '../log.js';
import { createGit, type Git } from './git.js';
import { type Location, locate, serverUrl } from './location.js';

/** One commit's files, as data. */
export interface CommitFiles {
  /** Full SHA; for a work tree that of HEAD. */
  readonly commit: string;
  /**
   * Every file by its path from the top of the repository, with `/`. A path with quotes, backslashes or control
   * characters is written as git quotes it.
   */
  readonly entries: ReadonlyMap<string, FileEntry>;
  /**
   * The contents of those of the paths that are files.
   * @throws CommitError for a file over FILE_LIMIT, and when all that was asked for is over COMMIT_LIMIT.
   */
  read(paths: readonly string[]): Promise<ReadonlyMap<string, Uint8Array>>;
}

export interface FileEntry {
  /** Neither a symbolic link nor a submodule (`module`) is followed. */
  readonly type: 'file' | 'link' | 'module';
  /** git's id of the content: files with one id are the same. */
  readonly oid: string;
  /** Bytes. */
  readonly size: number;
}

/** The fleet repository. It is read from git's objects; nothing in it is checked out or run. */
export interface Repository {
  /** For people: `owner/name`, a URL or a path. */
  readonly name: string;
  /**
   * The SHA of what git takes for a commit: a branch, a tag or a SHA; `HEAD` is the default branch of a server, and what
   * is checked out in a local repository, which also knows `HEAD~1`. A full SHA is given back unseen.
   * @param input the input that gave `ref`, for the message.
   * @throws UserError when there is no such commit.
   */
  resolve(ref: string, input: string): Promise<string>;
  /** The commit of the default branch that a local repository knows of its server; null where it knows none. */
  defaultBranch(): Promise<string | null>;
  /** @throws CommitError when the commit cannot be had. */
  files(commit: string): Promise<CommitFiles>;
  /**
   * What lies in the work tree of a local repository: with uncommitted edits and new files, without ignored ones. Where
   * there is no work tree, the files of HEAD.
   */
  workTree(): Promise<CommitFiles>;
  /** The SHA of the best common ancestor; null when there is none, or the history cannot be had. */
  mergeBase(one: string, other: string): Promise<string | null>;
  /** Whether a commit is the other one or in its history; `unknown` when that history cannot be had. */
  isAncestor(ancestor: string, descendant: string): Promise<'yes' | 'no' | 'unknown'>;
  /** Removes what was fetched. */
  close(): Promise<void>;
}

/** A commit that cannot be had, or is too big. It says which, so that a plan can do without a base. */
export class CommitError extends UserError {
  readonly commit: string;

  constructor(message: string, commit: string) {
    super(message);
    this.commit = commit;
  }
}

/** Bytes of one file, and of all that are read of one commit. */
export const FILE_LIMIT = 16 * 1024 * 1024;
export const COMMIT_LIMIT = 64 * 1024 * 1024;

export interface RepositoryOptions {
  /** The input `repository`; see `locate`. */
  readonly repository: string | null;
  /** For the GitHub server alone. */
  readonly token: string | null;
  /** Of the runner: where the repository is, and what git itself needs. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Makes a temporary folder, for what is fetched; `close` removes it. */
  readonly makeFolder: () => string;
  readonly mask: (secret: string) => void;
  readonly logger: Logger;
}

/** Opens the fleet repository, and contacts nobody yet. Throws a UserError for an input that cannot be one. */
export function openRepository(options: RepositoryOptions): Repository {
  return new GitRepository(options);
}

/**
 * Settings of git that send the token to the GitHub server, and to no other. The first drops a header that this machine
 * is configured with: GitHub refuses two. A redirect would take the token along.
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

class GitRepository implements Repository {
  readonly name: string;
  readonly #location: Location;
  readonly #git: Git;
  readonly #makeFolder: () => string;
  #folder: string | null = null;
  /** Directories of git by what was fetched into them. */
  readonly #fetched = new Map<string, Promise<string>>();
  /** What was read, by object id. */
  readonly #contents = new Map<string, Uint8Array>();

  constructor({ repository, token, environment, makeFolder, mask, logger }: RepositoryOptions) {
    this.#location = locate(repository, environment);
    this.name = this.#location.name;
    this.#makeFolder = makeFolder;
    const settings = token === null ? [] : authorization(serverUrl(environment), token, mask);
    this.#git = createGit(environment, settings, logger);
  }

  async resolve(ref: string, input: string): Promise<string> {
    if (/^[0-9a-f]{40}$/i.test(ref)) return ref.toLowerCase();
    if (ref.includes('..')) throw new UserError(`The input ${input} is ${ref}, a range; give one commit of it.`);
    const { isLocal, wayOut } = this.#location;
    try {
      const gitDir = await this.#holding('files', [ref]);
      const name = isLocal ? ref : 'FETCH_HEAD';
      const found = await this.#git(gitDir, ['rev-list', '--max-count=1', '--end-of-options', name, '--']);
      const commit = found.toString().trim();
      this.#fetched.set(`files ${commit}`, Promise.resolve(gitDir));
      return commit;
    } catch (error) {
      if (isLocal && ref === 'HEAD' && /bad revision/.test(messageOf(error))) {
        throw new UserError(`${this.name} has no commit yet. Commit the inventory first: edits are compared with it.`);
      }
      if (isLocal && /not a git repository/.test(messageOf(error))) {
        throw new UserError(`${this.name} is in no git repository. ${wayOut}.`);
      }
      throw new UserError(
        `The input ${input} is ${JSON.stringify(ref)}, which cannot be read from ${this.name}: ${messageOf(error)}. ${wayOut}.`,
      );
    }
  }

  async defaultBranch(): Promise<string | null> {
    for (const branch of ['origin/HEAD', 'origin/main', 'origin/master', 'main', 'master']) {
      const found = await this.resolve(branch, 'base-ref').catch(() => null);
      if (found !== null) return found;
    }
    return null;
  }

  async files(commit: string): Promise<CommitFiles> {
    try {
      const gitDir = await this.#holding('files', [commit]);
      const listing = await this.#git(gitDir, ['ls-tree', '-r', '-l', '--full-tree', commit]);
      return this.#filesOf(commit, entriesOf(listing), (files) => this.#objects(gitDir, commit, files));
    } catch (error) {
      throw this.#unreadable(commit, messageOf(error));
    }
  }

  #unreadable(commit: string, why: string): CommitError {
    const message = `Commit ${commit} cannot be read from ${this.name}: ${why}. ${this.#location.wayOut}.`;
    return new CommitError(message, commit);
  }

  async workTree(): Promise<CommitFiles> {
    const { at } = this.#location;
    const commit = await this.resolve('HEAD', 'ref');
    if (basename(at) !== '.git') return this.files(commit);
    const top = realpathSync(dirname(at));
    const listing = await this.#git(at, ['-C', top, 'ls-files', '--cached', '--others', '--exclude-standard']);
    const entries = new Map<string, FileEntry>();
    for (const path of linesOf(listing)) {
      const entry = entryAt(join(top, path));
      if (entry !== null) entries.set(path, entry);
    }
    return this.#filesOf(commit, entries, async (files) => files.map(([path]) => readFileSync(join(top, path))));
  }

  /** @param load gives the contents of files in their order. */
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
              `${path} of commit ${commit} is too much to read (${size} bytes): a file may have 16 MiB, and all inventory files together 64 MiB. Point the input inventory at fewer.`,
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

  /** The contents of files from git's objects, in their order. */
  async #objects(gitDir: string, commit: string, files: readonly PathAndEntry[]): Promise<readonly Uint8Array[]> {
    const output = await this.#git(gitDir, ['cat-file', '--batch'], files.map(([, { oid }]) => `${oid}\n`).join(''));
    // Of each object: ID TYPE SIZE\n, its content, \n.
    let end = -1;
    return files.map(([path]) => {
      const start = output.indexOf('\n', end + 1) + 1;
      const size = / blob (\d+)\n$/.exec(output.toString('latin1', end + 1, start))?.[1];
      if (size === undefined) throw this.#unreadable(commit, `the content of ${path} is missing`);
      end = start + Number(size);
      return output.subarray(start, end);
    });
  }

  async mergeBase(one: string, other: string): Promise<string | null> {
    try {
      const base = await this.#git(await this.#history(one, other), ['merge-base', one, other]);
      return base.toString().trim();
    } catch {
      return null;
    }
  }

  async isAncestor(ancestor: string, descendant: string): Promise<'yes' | 'no' | 'unknown'> {
    try {
      const gitDir = await this.#history(ancestor, descendant);
      const beyond = await this.#git(gitDir, ['rev-list', '--max-count=1', ancestor, `^${descendant}`]);
      return beyond.length === 0 ? 'yes' : 'no';
    } catch {
      return 'unknown';
    }
  }

  /** Where the whole history of both commits is. */
  async #history(one: string, other: string): Promise<string> {
    const gitDir = await this.#holding('history', [one, other].sort());
    const shallow = await this.#git(gitDir, ['rev-parse', '--is-shallow-repository']);
    if (shallow.toString().trim() !== 'false') throw new Error('the history is cut off');
    return gitDir;
  }

  /**
   * A directory of git that has the commits with their files, or with their whole history. From a server they are
   * fetched once for all who ask, each time into a bare repository of its own: so fetches can run side by side.
   */
  #holding(what: 'files' | 'history', commits: readonly string[]): Promise<string> {
    if (this.#location.isLocal) return Promise.resolve(this.#location.at);
    const key = [what, ...commits].join(' ');
    const fetched = this.#fetched.get(key) ?? this.#fetch(what, commits);
    this.#fetched.set(key, fetched);
    return fetched;
  }

  async #fetch(what: 'files' | 'history', commits: readonly string[]): Promise<string> {
    this.#folder ??= this.#makeFolder();
    const gitDir = mkdtempSync(join(this.#folder, `${what}-`));
    await this.#git(gitDir, ['init', '--quiet', '--bare', '--template=']);
    const extent = what === 'files' ? '--depth=1' : '--filter=tree:0';
    await this.#git(gitDir, ['fetch', '--quiet', '--no-tags', extent, '--', this.#location.at, ...commits]);
    return gitDir;
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#fetched.values());
    if (this.#folder !== null) rmSync(this.#folder, { recursive: true, force: true });
  }
}

type PathAndEntry = readonly [path: string, entry: FileEntry];

/** By line feeds alone: a path may have other characters that end a line elsewhere. */
function linesOf(output: Buffer): string[] {
  return output.toString().split('\n').slice(0, -1);
}

/** Reads `git ls-tree -r -l`. Lines: `MODE TYPE ID SIZE\tPATH`, the size of a submodule being `-`. */
function entriesOf(listing: Buffer): Map<string, FileEntry> {
  const entries = new Map<string, FileEntry>();
  for (const line of linesOf(listing)) {
    const tab = line.indexOf('\t');
    const [mode, , oid = '', size] = line.slice(0, tab).split(/ +/);
    const type = mode === '120000' ? 'link' : mode === '160000' ? 'module' : 'file';
    entries.set(line.slice(tab + 1), { type, oid, size: Number(size) || 0 });
  }
  return entries;
}

/** What lies at a real path; null where nothing does, or where a link leads there. */
function entryAt(path: string): FileEntry | null {
  // Also where a folder has become a file, or a file a folder, since the last commit.
  if (!existsSync(dirname(path)) || realpathSync(dirname(path)) !== dirname(path)) return null;
  const found = statSync(dirname(path)).isDirectory() ? lstatSync(path, { throwIfNoEntry: false }) : undefined;
  if (found === undefined) return null;
  if (found.isDirectory()) return existsSync(join(path, '.git')) ? { type: 'module', oid: '', size: 0 } : null;
  // To read a pipe is to wait for somebody who writes.
  if (!found.isFile() && !found.isSymbolicLink()) return null;
  return {
    type: found.isSymbolicLink() ? 'link' : 'file',
    size: found.size,
    // Made when it is asked for: a repository may have gigabytes that are no inventory.
    get oid() {
      const content = found.isSymbolicLink() ? readlinkSync(path, 'buffer') : readFileSync(path);
      return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex');
    },
  };
}
