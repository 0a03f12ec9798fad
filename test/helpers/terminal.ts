/**
 * The command that runs a shell line on a pseudo-terminal, and exits with its status. Killing the command closes the
 * terminal.
 */
export function onTerminal(line: string): readonly [string, ...string[]] {
  if (process.platform !== 'darwin') return ['script', '-qec', line, '/dev/null'];
  // Node.js gives a child a socket as its input, which macOS's `script` rejects. `cat` turns that into a pipe.
  return ['bash', '-c', 'exec script -q /dev/null sh -c "$0" < <(exec cat 2>/dev/null)', line];
}
