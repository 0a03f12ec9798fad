import { spawnSync } from 'node:child_process';
import { chmodSync, lstatSync, mkdirSync, readFileSync, renameSync, rmSync, type Stats, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { join as shellJoin } from 'shlex';
import { isEncrypted } from '#core/inventory/commit-reader.js';
import { messageOf, UserError } from '#core/messages/errors.js';

export interface FileEdit {
  /** From the repository root. */
  readonly path: string;
  /** Null for a new file. */
  readonly before: string | null;
  readonly after: string;
}

/** Captures the host and `owner/name` in `https://host/owner/name`, `git@host:owner/name.git` and similar URLs. */
const REMOTE_URL =
  /^(?:\w+:\/\/)?(?:[^@/]*@)?(\w[\w.-]*)(?::\d+\/|:\/?|(?<=:\/\/.*)\/)([\w.-]+\/[\w.-]+?)(?:\.git)?\/?$/;

/** A git working tree as it is on disk. Unlike a commit, it includes ignored files, which Ansible reads too. */
export class Checkout {
  readonly root: string;
  /** The command that edits it, for messages. */
  readonly command: string;

  constructor(root: string, command = 'init') {
    this.command = command;
    this.root = root;
  }

  /** The output of a git command; null if it fails. */
  git(...args: readonly string[]): string | null {
    return this.#output(args)?.trim() ?? null;
  }

  /** The paths that a git command prints; none if it fails. */
  listPaths(command: string, ...args: readonly string[]): readonly string[] {
    return this.git(command, '-z', ...args)?.match(/[^\0]+/g) ?? [];
  }

  /** A file as it is in a commit; empty if the commit lacks it. */
  readAt(commit: string, path: string): string {
    return this.#output(['cat-file', 'blob', `${commit}:${path}`]) ?? '';
  }

  #output(args: readonly string[]): string | null {
    const { status, stdout } = spawnSync('git', ['-c', 'core.fsmonitor=false', ...args], {
      cwd: this.root,
      encoding: 'utf8',
      maxBuffer: Number.POSITIVE_INFINITY,
    });
    return status === 0 ? stdout : null;
  }

  /** Whether the operator's current directory is within this working tree. */
  get containsWorkingDirectory(): boolean {
    return !relative(this.root, process.cwd()).startsWith('..');
  }

  /** A git command for the operator to paste into the current directory. */
  gitCommand(...args: readonly string[]): string {
    return shellJoin(['git', ...(this.containsWorkingDirectory ? [] : ['-C', this.root]), ...args]);
  }

  /** The remote's default branch, else `main` or `master`, else the current branch. */
  defaultBranch(): string | null {
    const remote = this.git('symbolic-ref', '--short', 'refs/remotes/origin/HEAD');
    const usual = ['origin/main', 'origin/master', 'main', 'master'];
    const name = remote ?? usual.find((each) => this.git('rev-parse', '--verify', each) !== null);
    return name?.replace(/^origin\//, '') ?? this.currentBranch();
  }

  /**
   * The current branch if a pull request may start from it; otherwise null. A clone does not learn that the default
   * branch has changed, so both usual names are ruled out too.
   */
  topicBranch(fleetBranch: string | null): string | null {
    const current = this.currentBranch();
    return [fleetBranch, this.defaultBranch(), 'main', 'master'].includes(current) ? null : current;
  }

  currentBranch(): string | null {
    return this.git('symbolic-ref', '--short', 'HEAD');
  }

  isIgnored(path: string): boolean {
    return this.git('check-ignore', '--', path) !== null;
  }

  /**
   * The remote `origin` as the GitHub CLI names it: `owner/name`, or `host/owner/name` on another server. Null if it
   * has no such URL. An SSH alias such as `github-work` means GitHub.
   */
  originName(): string | null {
    const url = this.git('config', '--get', 'remote.origin.url') ?? '';
    const [, host = '', name] = REMOTE_URL.exec(url) ?? [];
    if (name === undefined) return null;
    const isGitHub = !host.includes('.') || /(?:^|\.)github\.com(?:$|-)/.test(host);
    return isGitHub ? name : `${host}/${name}`;
  }

  /** The files that are new or differ from HEAD. */
  uncommitted(): ReadonlySet<string> {
    const edited = this.listPaths('diff', '--name-only', 'HEAD', '--');
    return new Set([...edited, ...this.listPaths('ls-files', '--others', '--exclude-standard')]);
  }

  /** Undefined if the path does not exist, or leads through a symbolic link. */
  stat(path: string): Stats | undefined {
    const isReachable = dirname(path) === '.' || this.stat(dirname(path))?.isDirectory();
    return isReachable ? lstatSync(join(this.root, path), { throwIfNoEntry: false }) : undefined;
  }

  /** Whether the path is, or could become, a regular file that git commits. Symbolic links are not followed. */
  isEditable(path: string): boolean {
    for (let parent = dirname(path); parent !== '.'; parent = dirname(parent)) {
      if (this.stat(parent)?.isDirectory() === false) return false;
    }
    return this.stat(path)?.isFile() !== false && !this.isIgnored(path);
  }

  /** Whether the file is editable, and neither encrypted nor in another encoding. */
  isPlainText(path: string): boolean {
    const text = this.read(path) ?? '';
    // U+FFFD stands for bytes that are not UTF-8, which could not be written back.
    return this.isEditable(path) && !isEncrypted(text) && !text.includes('\uFFFD');
  }

  /** Null unless the path is a regular file. */
  read(path: string): string | null {
    return this.stat(path)?.isFile() ? readFileSync(join(this.root, path), 'utf8') : null;
  }

  /** Replaces each file atomically and keeps its mode. Writes nothing if a file is no longer as it was shown. */
  write(edits: readonly FileEdit[]): void {
    const stale = edits.find(({ path, before }) => this.read(path) !== before);
    if (stale !== undefined)
      throw new UserError(`${stale.path} has changed in the meantime. Nothing was written. Run ${this.command} again.`);
    // Half of an edit can be a valid inventory with other roles, so no file is replaced until all are on disk.
    const staged: string[] = [];
    try {
      this.#forEach(edits, ({ path, after }, temporary) => {
        const mode = this.stat(path)?.mode;
        mkdirSync(dirname(temporary), { recursive: true });
        staged.push(temporary);
        writeFileSync(temporary, after, { flag: 'wx', mode });
        if (mode !== undefined) chmodSync(temporary, mode);
      });
      this.#forEach(edits, ({ path }, temporary) => renameSync(temporary, join(this.root, path)));
    } finally {
      for (const temporary of staged) rmSync(temporary, { force: true });
    }
  }

  #forEach(edits: readonly FileEdit[], work: (edit: FileEdit, temporary: string) => void): void {
    for (const edit of edits) {
      try {
        // The temporary file is hidden, so that Ansible skips it.
        work(edit, join(this.root, dirname(edit.path), `.${basename(edit.path)}.${process.pid}`));
      } catch (error) {
        throw new UserError(`Cannot write ${edit.path}: ${messageOf(error)}. Fix that and run ${this.command} again.`);
      }
    }
  }
}
