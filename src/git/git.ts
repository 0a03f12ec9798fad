import { exec } from '@actions/exec';
import { messageOf } from '../errors.js';
import type { Logger } from '../log.js';

/**
 * Runs git in `gitDir` (a bare repository or a `.git` directory) with `input` on stdin, and returns stdout. Rejects
 * with git's one-line error message.
 */
export type Git = (gitDir: string, args: readonly string[], input?: string) => Promise<Buffer>;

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
export function createGit(
  environment: Readonly<Record<string, string | undefined>>,
  settings: readonly (readonly [name: string, value: string])[],
  logger: Logger,
): Git {
  const env: Record<string, string> = {
    GIT_SSH_COMMAND: 'ssh -o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=15 -o ServerAliveCountMax=4',
    GIT_HTTP_LOW_SPEED_LIMIT: '1',
    GIT_HTTP_LOW_SPEED_TIME: '60',
  };
  for (const [name, value] of Object.entries(environment)) {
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

  return (gitDir, args, input) =>
    new Promise((resolve, reject) => {
      logger.debug(`git ${args.join(' ')}`);
      const output: Buffer[] = [];
      let bytes = 0;
      let errors = '';
      const fail = (reason: string): void => {
        logger.debug(`git: ${reason}`);
        reject(new Error(reason));
      };
      const stdout = (data: Buffer): void => {
        bytes += data.length;
        if (bytes <= OUTPUT_LIMIT) output.push(data);
        // `exec` cannot kill the child. Its output is discarded until this process exits.
        else fail(`git produced more than ${OUTPUT_LIMIT} bytes of output`);
      };
      const stderr = (data: Buffer): void => {
        errors += data.toString();
      };
      const options = { env, silent: true, listeners: { stdout, stderr } };
      // Writing to a command that does not read stdin causes a broken pipe.
      const stdin = input === undefined ? {} : { input: Buffer.from(input) };
      exec('git', [...COMMON_ARGS, `--git-dir=${gitDir}`, ...args], { ...options, ...stdin }).then(
        () => resolve(Buffer.concat(output)),
        (error: unknown) => fail(/^(?:fatal|error): (.+?)\.?$/m.exec(errors)?.[1] ?? messageOf(error)),
      );
    });
}
