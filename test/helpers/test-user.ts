import { randomBytes } from 'node:crypto';
import { chmod, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { command, tryCommand } from './command.js';
import { isAlive, temporaryFolder } from './temporary.js';

/**
 * A test user's login shell. It logs each command to the file named by sshd's SetEnv, prints the optional banner and
 * runs /bin/sh. Unlike a ForceCommand, a login shell receives the command unchanged.
 */
const SHELL = `#!/bin/sh
if [ -n "\${FLEET_TEST_LOG:-}" ]; then
  # One write of one line: two sessions at once do not mix.
  printf '%s %s\\n' "\${SSH_CONNECTION:-local}" "$(printf %s "\${2:-}" | base64 -w 0)" | tr ' ' '\\t' >>"$FLEET_TEST_LOG"
fi
[ -z "\${FLEET_TEST_BANNER:-}" ] || printf '%s\\n' "$FLEET_TEST_BANNER"
unset FLEET_TEST_LOG FLEET_TEST_BANNER
# A machine of its own behind the address that was asked, where a test has put one there.
[ ! -f "\${0%/*}/enter" ] || . "\${0%/*}/enter"
exec /bin/sh "$@"
`;

export interface TestUserOptions {
  /** True (default): an alias of root, with access to the test's files. False: a normal user in the docker group. */
  readonly root?: boolean;
  /** The sudo policy of a non-root user. Default: `nopasswd`. */
  readonly sudo?: 'nopasswd' | 'password' | 'none';
}

/** A temporary local account with its own home directory. Needs root. */
export class TestUser {
  readonly name: string;
  readonly home: string;
  readonly root: boolean;
  readonly #base: string;
  readonly #sudoers: string;

  private constructor(name: string, base: string, root: boolean) {
    this.name = name;
    this.root = root;
    this.#base = base;
    this.home = join(base, 'home');
    this.#sudoers = `/etc/sudoers.d/${name}`;
  }

  static async create(options: TestUserOptions = {}): Promise<TestUser> {
    await sweep();
    const root = options.root ?? true;
    const name = `frt${process.pid.toString(36)}x${randomBytes(3).toString('hex')}`;
    const user = new TestUser(name, await temporaryFolder('user'), root);
    const shell = join(user.#base, 'sh');
    await chmod(user.#base, 0o755);
    await writeFile(shell, SHELL, { mode: 0o755 });
    await mkdir(user.home, { mode: 0o755 });
    // The hash '*' matches no password. useradd's default '!' would lock the account, and sshd would reject it.
    const args = ['-M', '-d', user.home, '-s', shell, '-p', '*'];
    if (root) args.push('-o', '-u', '0', '-g', '0');
    else args.push('-U', '-G', 'docker');
    await command('useradd', [...args, user.name]);
    await command('chown', [user.name, user.home]);
    const sudo = options.sudo ?? 'nopasswd';
    if (!root && sudo !== 'none') {
      await writeFile(user.#sudoers, `${user.name} ALL=(ALL) ${sudo === 'nopasswd' ? 'NOPASSWD: ' : ''}ALL\n`, {
        mode: 0o440,
      });
    }
    return user;
  }

  /** Sets shell code that the login shell runs first. It gets the arguments in "$@" and may call `exec`. */
  async enter(script: string): Promise<void> {
    await writeFile(join(this.#base, 'enter'), script);
  }

  /** Makes the user the owner of a tree. */
  async own(path: string): Promise<void> {
    await command('chown', ['-R', '-h', this.root ? '0:0' : `${this.name}:${this.name}`, path]);
  }

  /** Removes the account and its home directory, and kills a non-root user's remaining processes. */
  async remove(): Promise<void> {
    await rm(this.#sudoers, { force: true });
    // For an alias of root, this would kill every root process.
    if (!this.root) await tryCommand('pkill', ['-KILL', '-u', this.name]);
    const result = await tryCommand('userdel', ['-f', this.name]);
    await rm(this.#base, { recursive: true, force: true });
    if (result.code !== 0) throw new Error(`userdel ${this.name}: ${result.stderr.trim()}`);
  }
}

/** Removes accounts left by killed test runs, identified by the process ID in their names. */
async function sweep(): Promise<void> {
  for (const line of (await readFile('/etc/passwd', 'utf8')).split('\n')) {
    const match = /^(frt([0-9a-z]+)x[0-9a-f]{6}):/.exec(line);
    if (match === null || isAlive(Number.parseInt(match[2] as string, 36))) continue;
    await rm(`/etc/sudoers.d/${match[1]}`, { force: true });
    await tryCommand('userdel', ['-f', match[1] as string]);
  }
}
