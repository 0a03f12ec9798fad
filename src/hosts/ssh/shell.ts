// @actions/exec is not used because it has no timeout and cannot kill a process.
import { execFile } from 'node:child_process';

/** The only environment variables that ssh and local scripts inherit. Others may hold secrets. */
const INHERITED_VARIABLES = /^(?:PATH|HOME|USER|LOGNAME|TMPDIR|SSH_AUTH_SOCK|XDG_RUNTIME_DIR|DOCKER_.*)$/;

export interface ProcessResult {
  /** Null if the process was killed or could not be started. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly timedOut: boolean;
}

/** Runs a program until it exits, times out or is aborted. Its standard input stays open, as `frame` requires. */
export function execute(
  [program = '', ...args]: readonly string[],
  { input, ...options }: { input: string; seconds: number; signal: AbortSignal; cwd: string | undefined },
): Promise<ProcessResult> {
  const environment = Object.entries(process.env).filter(([name]) => INHERITED_VARIABLES.test(name));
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
        // ssh's messages are parsed, so they must not be translated.
        env: { ...Object.fromEntries(environment), LC_ALL: 'C' },
      },
      (error, stdout, stderr) => {
        const code = error === null ? 0 : typeof error.code === 'number' ? error.code : null;
        resolve({ code, stdout, stderr, timedOut: error?.killed === true });
      },
    );
    // The process may exit before reading all input. Its exit status reports the failure.
    child.stdin?.on('error', () => undefined).write(input);
  });
}

/** Directories that a non-interactive login may lack in PATH, such as those of k3s, snaps and Docker on macOS. */
const PATHS = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/homebrew/bin:/snap/bin';

/**
 * Builds the input for `sh -s HOME` that runs `script` with `stdin` and with HOME as `$1`. It first prints `mark` to
 * stdout and stderr. It exits with the script's status, except that 255, which ssh reserves, becomes 254.
 * - `mark` is random, so no content can end a here-document. Quoting it prevents expansion.
 * - The shell reads a whole brace group before running it, so a partly transmitted script does nothing.
 * - The script is killed when standard input closes, after a timeout or a disconnect.
 * - `timeout` also kills child processes and covers undetected disconnects. macOS does not have it.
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
