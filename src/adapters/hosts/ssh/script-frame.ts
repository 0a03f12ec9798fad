// Wraps a script for the host's shell, so that it runs under supervise.sh and its output starts with a known mark.

import { quote } from 'shlex';
import { asset } from '#assets.js';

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
  return supervised('watched', withInput(script, stdin, mark), seconds, mark);
}

/** Like `frame`, but only `seconds` end the script, and its output comes at its end. */
export function frameToFinish(script: string, stdin: string, seconds: number, mark: string): string {
  const work = `work() {\nsh -s "$1" <<'${mark}-work'\n${withInput(script, stdin, mark)}\n${mark}-work\n}\n`;
  return unwatched(work + readScript('finish.sh'), seconds, mark);
}

/**
 * Like `frame`, but the script reads the lines that the client sends later. The client must wait for `mark` first,
 * because until then the shell may read ahead.
 */
export function frameSession(script: string, seconds: number, mark: string): string {
  return unwatched(`serve() {\n${script}\n}\n${readScript('session.sh')}`, seconds, mark);
}

function withInput(script: string, stdin: string, mark: string): string {
  const lines = stdin === '' || stdin.endsWith('\n') ? stdin : `${stdin}\n`;
  return `{\n${script}\n} <<'${mark}-data'\n${lines}${mark}-data`;
}

function unwatched(script: string, seconds: number, mark: string): string {
  return supervised(
    'unwatched',
    `lifetime=${Math.ceil(seconds)}\n${readScript('lifetime.sh')}${script}`,
    seconds,
    mark,
  );
}

function readScript(name: string): string {
  return asset(`adapters/hosts/ssh/${name}`).replace(/^ *#.*\n/gm, '');
}

function supervised(mode: 'watched' | 'unwatched', script: string, seconds: number, mark: string): string {
  return `{
PATH=$PATH:${PATHS} LC_ALL=C
export PATH LC_ALL
umask 022
printf '\\n${mark}\\n'
printf '\\n${mark}\\n' >&2
exec sh -c ${quote(readScript('supervise.sh'))} sh "$1" ${Math.ceil(seconds)} ${mode} 4<<'${mark}'
${script}
${mark}
}
`;
}
