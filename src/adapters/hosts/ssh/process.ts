// Runs a local program, such as ssh. @actions/exec is not used, because it has no timeout and cannot kill a process.

import { type ChildProcess, spawn } from 'node:child_process';
import { runningTimeout } from '#adapters/os/running-time.js';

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
  /** How the process ended. Null while it runs. */
  #ending: Ending | null = null;
  /** Lets the `exchange` in progress check whether it is complete. */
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
    const timeout = runningTimeout(seconds);
    timeout.signal.addEventListener('abort', () => this.kill({ timedOut: true }));
    this.#onChange = () => {
      if (this.isRunning && !isComplete?.(this.#output.stdout)) return;
      timeout.cancel();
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
