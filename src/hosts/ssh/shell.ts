// node:child_process and not @actions/exec, which has no time limit and cannot end what it started.
import { execFile } from 'node:child_process';

/** What ssh and local scripts get of the runner's environment. The rest of it holds secrets. */
const HANDED_ON = /^(?:PATH|HOME|USER|LOGNAME|TMPDIR|SSH_AUTH_SOCK|XDG_RUNTIME_DIR|DOCKER_.*)$/;

export interface Ended {
  /** Null when it was killed or could not be started. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** It was killed because its time was up. */
  readonly late: boolean;
}

/**
 * Runs a program to its end, for at most `seconds` and until `signal` says otherwise. Its standard input stays open as
 * long as it runs: see `frame`.
 */
export function execute(
  [program = '', ...args]: readonly string[],
  { input, ...options }: { input: string; seconds: number; signal: AbortSignal; cwd: string | undefined },
): Promise<Ended> {
  const environment = Object.entries(process.env).filter(([name]) => HANDED_ON.test(name));
  return new Promise((resolve) => {
    const child = execFile(
      program,
      args,
      {
        cwd: options.cwd,
        signal: options.signal,
        timeout: options.seconds * 1000,
        killSignal: 'SIGKILL',
        maxBuffer: Number.POSITIVE_INFINITY,
        // The words of ssh are read.
        env: { ...Object.fromEntries(environment), LC_ALL: 'C' },
      },
      (error, stdout, stderr) => {
        const code = error === null ? 0 : typeof error.code === 'number' ? error.code : null;
        resolve({ code, stdout, stderr, late: error?.killed === true });
      },
    );
    // It may end before it has read everything; its exit status says why.
    child.stdin?.on('error', () => undefined).write(input);
  });
}

/** Where a login without a terminal may not look for programs: docker on a Mac, k3s, snaps. */
const PATHS = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/homebrew/bin:/snap/bin';

/**
 * What `sh -s HOME` reads to run `script` with `stdin` as its standard input and HOME as `$1`. It prints `mark` on a
 * line of both outputs before the script begins, and ends with the script's status, but never with ssh's own 255.
 *
 * - `mark` is random, so that no line of script or data can end a here-document; its quotes keep all from being expanded.
 * - What stands in braces is run only once it has been read to its end: half of it, sent before a connection broke, does
 *   nothing.
 * - The script ends when the standard input of `sh` does: its time is up, or the runner or the connection is gone.
 *   `timeout` takes along what the script started, and ends it where nobody notices that the connection is dead. Macs
 *   have none.
 */
export function frame(script: string, stdin: string, seconds: number, mark: string): string {
  return `{
PATH=$PATH:${PATHS} LC_ALL=C
export PATH LC_ALL
umask 022
printf '\\n${mark}\\n'
printf '\\n${mark}\\n' >&2
exec 3<&0
limit=$(command -v timeout) && limit="$limit ${Math.ceil(seconds)}"
$limit sh -s "$1" 3<&- <<'${mark}' &
{
${script}
} <<'${mark}-data'
${stdin}${stdin === '' || stdin.endsWith('\n') ? '' : '\n'}${mark}-data
${mark}
script=$!
(read -r line <&3; kill $script) >/dev/null 2>&1 &
wait $script
status=$?
kill $!
exit $((status == 255 ? 254 : status))
}
`;
}
