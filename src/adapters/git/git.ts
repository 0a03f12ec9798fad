import { spawn } from 'node:child_process';
import { exec } from '@actions/exec';
import { messageOf } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';

export type Environment = Readonly<Record<string, string | undefined>>;
type GitSetting = readonly [name: string, value: string];

export interface Git {
  /** Runs a local command in `gitDir` (a bare repository or a `.git` directory), and returns its stdout. */
  run(gitDir: string, args: readonly string[], input?: string): Promise<Buffer>;
  /** Runs `git fetch`. When `signal` is aborted, git and its transport helpers are killed. */
  fetch(gitDir: string, args: readonly string[], signal?: AbortSignal): Promise<void>;
}

/** A failed git command. The message is git's one-line error. */
export class GitError extends Error {
  readonly stderr: string;

  constructor(stderr: string, fallback: string) {
    super(/^(?:fatal|error): (.+?)\.?$/m.exec(stderr)?.[1] ?? fallback);
    this.stderr = stderr;
  }
}

/**
 * Enough for a commit's inventory files, or a listing of about 500,000 paths. A limit is needed because nested
 * references to the same subtree can make a listing exponentially large.
 */
const OUTPUT_LIMIT = 80 * 1024 * 1024;

/**
 * Excludes inputs, which contain secrets, and variables that select another repository, such as those set in a git
 * hook. SSH, certificate and proxy settings are inherited.
 */
const INHERITED_VARIABLES = /^(?!INPUT_|GIT_)|^GIT_(?:SSH|SSL|HTTP|CONFIG_GLOBAL$|CONFIG_SYSTEM$|CONFIG_NOSYSTEM$)/;

/** Keeps non-ASCII paths unquoted, and prevents a clone's configuration from running an fsmonitor program. */
const COMMON_ARGS = ['-c', 'core.quotePath=false', '-c', 'core.fsmonitor=false'];

/**
 * Creates a git runner that never prompts for credentials and times out after a minute without a response.
 * @param settings ordered overrides of git's configuration. They are passed in the environment because other users on
 * the machine can read process arguments.
 */
export function createGit(environment: Environment, settings: readonly GitSetting[], logger: Logger): Git {
  const env = buildEnvironment(environment, settings);
  return {
    run: (gitDir, args, input) => runLocal(env, logger, gitDir, args, input),
    fetch: (gitDir, args, signal) => runFetch(env, logger, gitDir, args, signal),
  };
}

function buildEnvironment(inherited: Environment, settings: readonly GitSetting[]): Record<string, string> {
  // The inherited variables may override these timeouts, but not the variables after them.
  const env: Record<string, string> = {
    GIT_SSH_COMMAND: 'ssh -o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=15 -o ServerAliveCountMax=4',
    GIT_HTTP_LOW_SPEED_LIMIT: '1',
    GIT_HTTP_LOW_SPEED_TIME: '60',
  };
  for (const [name, value] of Object.entries(inherited)) {
    if (value !== undefined && INHERITED_VARIABLES.test(name)) env[name] = value;
  }
  Object.assign(env, {
    // A partial clone would fetch missing objects from any remote it configures, and repeat fetches that fail.
    GIT_NO_LAZY_FETCH: '1',
    GIT_NO_REPLACE_OBJECTS: '1',
    GIT_TERMINAL_PROMPT: '0',
    GIT_ASKPASS: '',
    GCM_INTERACTIVE: 'never',
    GIT_CONFIG_COUNT: String(settings.length),
    // Error parsing relies on the English prefixes.
    LC_ALL: 'C',
  });
  for (const [index, [name, value]] of settings.entries()) {
    env[`GIT_CONFIG_KEY_${index}`] = name;
    env[`GIT_CONFIG_VALUE_${index}`] = value;
  }
  return env;
}

function runLocal(
  env: Record<string, string>,
  logger: Logger,
  gitDir: string,
  args: readonly string[],
  input?: string,
): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    logger.debug(`git ${args.join(' ')}`);
    const output: Buffer[] = [];
    let bytes = 0;
    let errors = '';
    const fail = (error: Error): void => {
      logger.debug(`git: ${error.message}`);
      reject(error);
    };
    const stdout = (data: Buffer): void => {
      bytes += data.length;
      if (bytes <= OUTPUT_LIMIT) output.push(data);
      // `exec` cannot kill the child. Its output is discarded until this process exits.
      else fail(new Error(`git produced more than ${OUTPUT_LIMIT} bytes of output`));
    };
    const stderr = (data: Buffer): void => {
      errors += data.toString();
    };
    const options = { env, silent: true, listeners: { stdout, stderr } };
    // Writing to a command that does not read stdin causes a broken pipe.
    const stdin = input === undefined ? {} : { input: Buffer.from(input) };
    exec('git', [...COMMON_ARGS, `--git-dir=${gitDir}`, ...args], { ...options, ...stdin }).then(
      () => resolve(Buffer.concat(output)),
      (error: unknown) => fail(new GitError(errors, messageOf(error))),
    );
  });
}

function runFetch(
  env: Record<string, string>,
  logger: Logger,
  gitDir: string,
  args: readonly string[],
  signal?: AbortSignal,
): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    logger.debug(`git fetch ${args.join(' ')}`);
    // A blocked transport helper outlives git, so they get a process group that can be killed as a whole.
    const child = spawn('git', [...COMMON_ARGS, `--git-dir=${gitDir}`, 'fetch', ...args], {
      env,
      detached: process.platform !== 'win32',
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const kill = (): void => {
      try {
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
      } catch {
        // The group has already exited, or the platform has no process groups.
        child.kill('SIGKILL');
      }
      child.stderr.destroy();
    };
    signal?.addEventListener('abort', kill);
    let errors = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      errors += text;
    });
    child.on('error', reject).on('close', (code, killedBy) => {
      signal?.removeEventListener('abort', kill);
      if (code === 0) return resolve();
      logger.debug(`git: ${errors.trim()}`);
      reject(new GitError(errors, `git exited with ${code ?? killedBy}`));
    });
  });
}
