// @actions/exec is not used because it has no timeout and cannot kill a process.
import { type ChildProcess, spawn } from 'node:child_process';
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
  readonly signal: AbortSignal;
  readonly cwd: string | undefined;
  /** Detaches the process from the terminal, so that Ctrl-C does not kill a step halfway. */
  readonly detached?: boolean;
  /** Passes on every variable except the inputs. A user's ProxyCommand may need any of them. */
  readonly inheritsEnvironment?: boolean;
}

type Ending = Pick<ProcessResult, 'code'> & Partial<ProcessResult>;

/** A program that runs until it exits, times out, prints too much or is aborted. */
export class Process {
  readonly #child: ChildProcess;
  readonly #output = { stdout: '', stderr: '' };
  #ending: Ending | null = null;
  #onChange = (): void => {};

  constructor([program = '', ...args]: readonly string[], options: ProcessOptions) {
    const { signal, cwd, detached, inheritsEnvironment } = options;
    const environment = Object.entries(process.env).filter(([name]) =>
      inheritsEnvironment ? !name.startsWith('INPUT_') : INHERITED_VARIABLES.test(name),
    );
    // ssh's messages are parsed, so they must not be translated.
    const env = { ...Object.fromEntries(environment), LC_ALL: 'C' };
    this.#child = spawn(program, args, { cwd, env, detached, signal, killSignal: 'SIGKILL' });
    this.#child.on('error', () => this.#end({ code: null })).on('close', (code) => this.#end({ code }));
    for (const name of ['stdout', 'stderr'] as const) {
      this.#child[name]?.setEncoding('utf8').on('data', (text: string) => {
        this.#output[name] += text;
        if (this.#output[name].length > OUTPUT_LIMITS[name]) this.kill({ overflowed: true, stdout: '', stderr: '' });
        else this.#onChange();
      });
    }
    // The process may exit before reading all input. Its exit status reports the failure.
    this.#child.stdin?.on('error', () => undefined);
  }

  get isRunning(): boolean {
    return this.#ending === null;
  }

  /**
   * Writes `input`, and waits until the process ends or its output `isComplete`, which counts as the exit status 0. The
   * result has the standard output since the previous exchange. Standard input is closed after a Buffer. After text, it
   * stays open, as `frame` requires.
   */
  exchange(input: string | Buffer, seconds: number, isComplete?: (stdout: string) => boolean): Promise<ProcessResult> {
    const { promise, resolve } = Promise.withResolvers<ProcessResult>();
    const timer = setTimeout(() => this.kill({ timedOut: true }), seconds * 1000);
    this.#onChange = () => {
      if (this.isRunning && !isComplete?.(this.#output.stdout)) return;
      clearTimeout(timer);
      resolve({ code: 0, ...this.#output, timedOut: false, ...this.#ending });
      this.#output.stdout = '';
      this.#onChange = () => {};
    };
    this.#child.stdin?.write(input);
    if (typeof input !== 'string') this.#child.stdin?.end();
    this.#onChange();
    return promise;
  }

  kill(cause: Partial<ProcessResult> = {}): void {
    this.#end({ code: null, ...cause });
    this.#child.kill('SIGKILL');
  }

  #end(ending: Ending): void {
    this.#ending ??= ending;
    // The shared connection or a local script can hold the pipes open after the process is killed.
    for (const stream of this.#child.stdio ?? []) stream?.destroy();
    this.#onChange();
  }
}

/** Runs a program to its end. */
export function execute(
  command: readonly string[],
  { input, seconds, ...options }: ProcessOptions & { readonly input: string | Buffer; readonly seconds: number },
): Promise<ProcessResult> {
  return new Process(command, options).exchange(input, seconds);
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
  const lines = stdin === '' || stdin.endsWith('\n') ? stdin : `${stdin}\n`;
  return supervised('once', `{\n${script}\n} <<'${mark}-data'\n${lines}${mark}-data`, seconds, mark);
}

/**
 * Like `frame`, but the script reads the lines that the client sends later. The client must wait for `mark` first,
 * because until then the shell may read ahead.
 */
export function frameSession(script: string, seconds: number, mark: string): string {
  const definitions = `lifetime=${Math.ceil(seconds)}\nserve() {\n${script}\n}\n`;
  return supervised('session', definitions + codeOf('session.sh'), seconds, mark);
}

function codeOf(name: string): string {
  return asset(`hosts/ssh/${name}`).replace(/^ *#.*\n/gm, '');
}

function supervised(mode: 'once' | 'session', script: string, seconds: number, mark: string): string {
  return `{
PATH=$PATH:${PATHS} LC_ALL=C
export PATH LC_ALL
umask 022
printf '\\n${mark}\\n'
printf '\\n${mark}\\n' >&2
exec sh -c ${quote(codeOf('supervise.sh'))} sh "$1" ${Math.ceil(seconds)} ${mode} 4<<'${mark}'
${script}
${mark}
}
`;
}
