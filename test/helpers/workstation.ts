import { spawn } from 'node:child_process';
import { copyFile, mkdir, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { quote } from 'shlex';
import { type CommandResult, command, tryCommand } from './command.js';
import { compileCache } from './compile-cache.js';
import { temporaryFolder } from './temporary.js';
import { onTerminal } from './terminal.js';
import type { TestUser } from './test-user.js';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** What to type once the prompt has appeared. A function runs while the command waits. */
export type Reply = readonly [prompt: string, keys: string | (() => Promise<string>)];

export interface TerminalResult {
  readonly code: number | null;
  readonly output: string;
}

/** A temporary home directory with a fleet repository in `fleet`, and the CLI with a clean environment. */
export class Workstation {
  readonly home: string;
  readonly repository: string;
  /** A program that starts the CLI on a terminal, such as strace. */
  launcher: readonly string[] = [];
  #account: TestUser | null = null;
  #program = [process.execPath, join(ROOT, 'dist/index.js')];

  private constructor(home: string) {
    this.home = home;
    this.repository = join(home, 'fleet');
  }

  static async create(): Promise<Workstation> {
    const workstation = new Workstation(await temporaryFolder('home'));
    await mkdir(workstation.repository);
    await workstation.git('init', '--quiet', '--initial-branch=main');
    return workstation;
  }

  close(): Promise<void> {
    return rm(this.home, { recursive: true, force: true });
  }

  /** Later commands run as this account. It gets its own Node.js and npm, because it may be unable to read root's. */
  async handOver(account: TestUser): Promise<void> {
    await mkdir(join(this.home, 'node'));
    await copyFile(process.execPath, join(this.home, 'node/node'));
    const npm = await realpath((await command('sh', ['-c', 'command -v npm'])).trim());
    await command('cp', ['-RL', join(npm, '../..'), join(this.home, 'node/lib')]);
    await symlink('lib/bin/npm-cli.js', join(this.home, 'node/npm'));
    await account.own(this.home);
    this.#account = account;
  }

  /** The closed proxy stops any request that gh would not send to the stand-in's socket. */
  async logInToGitHub(token: string): Promise<void> {
    await command(
      'env',
      [
        ...this.#environment(),
        'HTTPS_PROXY=http://127.0.0.1:1',
        'gh',
        'auth',
        'login',
        '--with-token',
        '--insecure-storage',
      ],
      { input: token, cwd: this.home },
    );
  }

  /** Writes a file, relative to the repository, and returns its absolute path. */
  async write(path: string, text: string, mode = 0o600): Promise<string> {
    const file = resolve(this.repository, path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text, { mode });
    await this.#account?.own(this.home);
    return file;
  }

  async git(...args: readonly string[]): Promise<string> {
    const git = ['git', '-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args];
    return (await command('env', [...this.#environment(), ...git], { cwd: this.repository })).trim();
  }

  async commit(files: Readonly<Record<string, string>>): Promise<string> {
    for (const [path, text] of Object.entries(files)) await this.write(path, text);
    await this.git('add', '--all');
    await this.git('commit', '--quiet', '--allow-empty', '--message', 'Edit the inventory');
    return this.git('rev-parse', 'HEAD');
  }

  /** Runs `npm pack` on this project and returns the tarball's path. */
  async pack(): Promise<string> {
    return join(this.home, (await this.#npm('pack', '--silent', ROOT)).trim());
  }

  /** Installs a package globally under the home directory. Later runs use the installed command. */
  async install(source: string): Promise<void> {
    await this.#npm('install', '--global', '--prefix', join(this.home, 'npm'), source);
    this.#program = [join(this.home, 'npm/bin/fleet-role')];
  }

  /** Runs the CLI without a terminal. `cwd` is relative to the repository, and `variables` are `NAME=VALUE`. */
  run(args: readonly string[], cwd = '.', variables: readonly string[] = []): Promise<CommandResult> {
    const words = [...this.#environment(), ...variables, ...this.#program, ...args];
    return tryCommand('env', words, { cwd: resolve(this.repository, cwd), timeout: 1_800_000 });
  }

  /** Runs the CLI on a pseudo-terminal of 24 rows. */
  terminal(args: readonly string[], replies: readonly Reply[] = [], columns = 80): Promise<TerminalResult> {
    const line = `stty rows 24 cols ${columns}; exec ${[...this.launcher, ...this.#program, ...args].map(quote).join(' ')}`;
    const child = spawn('env', [...this.#environment(), ...onTerminal(line)], { cwd: this.repository });
    const pending = [...replies];
    let output = '';
    let answered = 0;
    return new Promise((done, reject) => {
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        output += text.replaceAll('\r', '');
        // An unexpected prompt gets Ctrl-D, so that the test fails instead of hanging.
        const [prompt, keys] = pending[0] ?? ['to continue: ', '\x04'];
        if (!output.includes(prompt, answered)) return;
        pending.shift();
        answered = output.length;
        Promise.resolve(typeof keys === 'string' ? keys : keys()).then((typed) => child.stdin.write(typed), reject);
      });
      child.on('error', reject).on('close', (code) => done({ code, output }));
    });
  }

  #npm(...args: readonly string[]): Promise<string> {
    const npm = ['npm', '--offline', '--no-audit', '--no-update-notifier', ...args];
    return command('env', [...this.#environment(), ...npm], { cwd: this.home, timeout: 300_000 });
  }

  #environment(): readonly string[] {
    const name = this.#account?.name;
    const asAccount = name ? ['setpriv', `--reuid=${name}`, `--regid=${name}`, '--clear-groups', 'env'] : [];
    const PATH = name
      ? `${this.home}/node:/usr/local/bin:/usr/bin:/bin`
      : `${dirname(process.execPath)}:${process.env.PATH}`;
    const variables = {
      PATH,
      HOME: this.home,
      NO_COLOR: '1',
      GH_TELEMETRY: '0',
      GIT_CONFIG_NOSYSTEM: '1',
      ...compileCache(),
    };
    return ['-i', ...Object.entries(variables).map(([name, value]) => `${name}=${value}`), ...asAccount];
  }
}

/** Undoes word wrapping. */
export function unwrapped(text: string): string {
  return text.replace(/\s+/g, ' ');
}
