import { createInterface } from 'node:readline';
import { UserError } from '#core/messages/errors.js';

/** Reads one line from the terminal. Returns null after Ctrl-C or Ctrl-D, or once `signal` is aborted. */
export function ask(prompt: string, options: { isSecret?: boolean; signal?: AbortSignal }): Promise<string | null> {
  const { isSecret = false, signal } = options;
  // In terminal mode, readline turns off the terminal's echo. It has no output stream to echo to itself.
  const lines = createInterface({ input: process.stdin, terminal: isSecret, signal });
  process.stderr.write(prompt);
  return new Promise((resolve) => {
    let answer: string | null = null;
    lines.once('line', (line) => {
      answer = line;
      lines.close();
    });
    // Reading from a terminal that was closed can fail, and the run must still clean up.
    lines.on('error', () => lines.close());
    lines.once('close', () => {
      process.stderr.write('\n');
      resolve(answer);
    });
  });
}

/** `fileOption` is the alternative to suggest without a terminal. */
export async function askPassword(label: string, fileOption: string): Promise<string> {
  if (!process.stdin.isTTY) throw new UserError(`Cannot ask for the ${label} without a terminal. Use ${fileOption}.`);
  const password = await ask(`${label}: `, { isSecret: true });
  if (password === null) throw new UserError(`No ${label} was entered. Nothing was changed.`);
  return password;
}
