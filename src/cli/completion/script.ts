import { script } from '@bomb.sh/tab';
import { asset } from '#assets.js';

export const SHELLS: readonly string[] = ['bash', 'zsh', 'fish'];

/** Prints the script that makes a shell run `fleet-role complete -- WORDS` at each Tab. */
export function printCompletionScript(shell: string): void {
  // The library's script for bash evaluates the typed line, offers no files, and needs bash 4 and bash-completion,
  // which macOS lacks. Ours reads the same answers.
  if (shell === 'bash') process.stdout.write(asset('cli/completion/bash.sh'));
  else script(shell, 'fleet-role', 'fleet-role');
}
