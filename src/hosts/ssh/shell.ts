// @actions/exec is not used because it has no timeout and cannot kill a process.
import { spawn } from 'node:child_process';
import { quote } from 'shlex';
import { asset } from '../../assets.js';

/** The environment variables that ssh and local scripts inherit by default. Others may hold secrets. */
const INHERITED_VARIABLES = /^(?:PATH|HOME|USER|LOGNAME|TMPDIR|SSH_AUTH_SOCK|XDG_RUNTIME_DIR|DOCKER_.*)$/;

/** What one command may print. The longest answer, the pod list of a large cluster, has a few megabytes. */
const OUTPUT_LIMITS = { stdout: 64 * 2 ** 20, stderr: 2 ** 20 } as const;

export interface ProcessResult {
  /** Null if the process was killed or could not be started. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly timedOut: boolean;
  /** The process was killed because it exceeded `OUTPUT_LIMITS`. Its output is discarded. */
  readonly overflowed?: true;
}

interface ProcessOptions {
  /** Standard input is closed after a Buffer. After text, it stays open, as `frame` requires. */
  readonly input: string | Buffer;
  readonly seconds: number;
  readonly signal: AbortSignal;
  readonly cwd: string | undefined;
  /** Detaches the process from the terminal, so that Ctrl-C does not kill a step halfway. */
  readonly detached?: boolean;
  /** Passes on every variable except the inputs. A user's ProxyCommand may need any of them. */
  readonly inheritsEnvironment?: boolean;
}

/** Runs a program until it exits, times out, prints too much or is aborted. */
export function execute(
  [program = '', ...args]: readonly string[],
  { input, seconds, signal, cwd, detached, inheritsEnvironment }: ProcessOptions,
): Promise<ProcessResult> {
  const environment = Object.entries(process.env).filter(([name]) =>
    inheritsEnvironment ? !name.startsWith('INPUT_') : INHERITED_VARIABLES.test(name),
  );
  // ssh's messages are parsed, so they must not be translated.
  const env = { ...Object.fromEntries(environment), LC_ALL: 'C' };
  return new Promise((resolve) => {
    const child = spawn(program, args, { cwd, env, detached, signal, killSignal: 'SIGKILL' });
    const output = { stdout: '', stderr: '' };
    const finish = (code: number | null, ending: Partial<ProcessResult> = {}): void => {
      clearTimeout(timer);
      // The shared connection or a local script can hold the pipes open after the process is killed.
      for (const stream of child.stdio ?? []) stream?.destroy();
      resolve({ code, ...output, timedOut: false, ...ending });
    };
    const kill = (ending: Partial<ProcessResult>): void => {
      finish(null, ending);
      child.kill('SIGKILL');
    };
    const timer = setTimeout(() => kill({ timedOut: true }), seconds * 1000);
    child.on('error', () => finish(null)).on('close', (code) => finish(code));
    for (const name of ['stdout', 'stderr'] as const) {
      child[name]?.setEncoding('utf8').on('data', (text: string) => {
        output[name] += text;
        if (output[name].length > OUTPUT_LIMITS[name]) kill({ overflowed: true, stdout: '', stderr: '' });
      });
    }
    // The process may exit before reading all input. Its exit status reports the failure.
    child.stdin?.on('error', () => undefined).write(input);
    if (typeof input !== 'string') child.stdin?.end();
  });
}

/** Directories that a non-interactive login may lack in PATH, such as those of k3s, snaps and Docker on macOS. */
const PATHS = [
  '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/homebrew/bin:/snap/bin',
  '/Applications/Docker.app/Contents/Resources/bin',
  '/Applications/OrbStack.app/Contents/MacOS/xbin',
  '$1/.docker/bin',
  '$1/.orbstack/bin',
].join(':');

/**
 * Builds the input for `sh -s HOME` that runs `script` with `stdin` and with HOME as `$1`. It first prints `mark` to
 * stdout and stderr. It exits with the script's status, except that 255, which ssh reserves, becomes 254.
 * - `mark` is random, so no content can end a here-document. Quoting it prevents expansion.
 * - The shell reads a whole brace group before running it, so a partly transmitted script does nothing.
 * - The script and its child processes are killed after `seconds`, or when standard input closes.
 * - The supervisor runs in a new shell: bash before 5.0 can crash if it duplicates the descriptor that it reads from.
 */
export function frame(script: string, stdin: string, seconds: number, mark: string): string {
  const supervisor = asset('hosts/ssh/supervise.sh').replace(/^ *#.*\n/gm, '');
  return `{
PATH=$PATH:${PATHS} LC_ALL=C
export PATH LC_ALL
umask 022
printf '\\n${mark}\\n'
printf '\\n${mark}\\n' >&2
exec sh -c ${quote(supervisor)} sh "$1" ${Math.ceil(seconds)} 4<<'${mark}'
{
${script}
} <<'${mark}-data'
${stdin}${stdin === '' || stdin.endsWith('\n') ? '' : '\n'}${mark}-data
${mark}
}
`;
}
