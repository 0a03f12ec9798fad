import { execFileSync } from 'node:child_process';

/** The commands of `program` that stand on lines of their own, as an operator would copy them. */
export function commandBlocks(screen: string, program = 'fleet-role'): readonly string[] {
  return screen.match(new RegExp(String.raw`^ +${program} (?:.*\\\n)*.*`, 'gm')) ?? [];
}

/** The words into which a real shell splits a pasted command. */
export function pastedWords(text: string, shell = 'sh'): readonly string[] {
  return execFileSync(shell, ['-ec', `printf '%s\\0' ${text}`], { encoding: 'utf8' })
    .split('\0')
    .slice(0, -1);
}
