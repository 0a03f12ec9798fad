import { exec } from '@actions/exec';
import { messageOf } from '../errors.js';
import type { Logger } from '../log.js';

/**
 * Runs git in `gitDir` (a bare repository, or the `.git` of a work tree) and gives its standard output; `input` is for
 * its standard input. It rejects with git's own reason, in one line.
 */
export type Git = (gitDir: string, args: readonly string[], input?: string) => Promise<Buffer>;

/**
 * More than the wanted files of a commit with their headers, and about half a million paths. A tree can name itself so
 * often that its listing never ends.
 */
const OUTPUT_LIMIT = 80 * 1024 * 1024;

/**
 * What git may know of our environment: neither the inputs, which hold keys and passwords, nor what would lead it to
 * another repository, as in a hook. How this machine reaches servers (ssh, certificates, proxies) stays as it is.
 */
const PASSED_ON = /^(?!INPUT_|GIT_)|^GIT_(?:SSH|SSL|HTTP|CONFIG_GLOBAL$|CONFIG_SYSTEM$|CONFIG_NOSYSTEM$)/;

/** Paths as they are, and no program that the configuration of a clone names. */
const ALWAYS = ['-c', 'core.quotePath=false', '-c', 'core.fsmonitor=false'];

/**
 * A runner of git that asks nobody for a password, and gives up a server that is silent for a minute.
 * @param settings name and value, in order, stronger than every configuration file. They are not in git's arguments,
 * which everybody on the machine can read.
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
    if (value !== undefined && PASSED_ON.test(name)) env[name] = value;
  }
  Object.assign(env, {
    // What a partial clone lacks is fetched from wherever it says, and what a server lacks again and again.
    GIT_NO_LAZY_FETCH: '1',
    GIT_NO_REPLACE_OBJECTS: '1',
    GIT_TERMINAL_PROMPT: '0',
    GIT_ASKPASS: '',
    GCM_INTERACTIVE: 'never',
    GIT_CONFIG_COUNT: String(settings.length),
    // A reason is found by its English label.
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
      const fail = (why: string): void => {
        logger.debug(`git: ${why}`);
        reject(new Error(why));
      };
      const stdout = (data: Buffer): void => {
        bytes += data.length;
        if (bytes <= OUTPUT_LIMIT) output.push(data);
        // exec cannot stop it. It ends with this process, which reads no more of it.
        else fail(`git has more than ${OUTPUT_LIMIT} bytes to say`);
      };
      const stderr = (data: Buffer): void => {
        errors += data.toString();
      };
      const options = { env, silent: true, listeners: { stdout, stderr } };
      // Only where git reads it: what it does not wait for breaks the pipe.
      const given = input === undefined ? {} : { input: Buffer.from(input) };
      exec('git', [...ALWAYS, `--git-dir=${gitDir}`, ...args], { ...options, ...given }).then(
        () => resolve(Buffer.concat(output)),
        (error: unknown) => fail(/^(?:fatal|error): (.+?)\.?$/m.exec(errors)?.[1] ?? messageOf(error)),
      );
    });
}
