import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

/** A supported shell: its name in test titles, and the command that precedes the script path. */
export interface Shell {
  readonly name: string;
  readonly command: readonly [string, ...string[]];
}

const SH: Shell = { name: 'sh', command: ['sh'] };
const WANTED: readonly Shell[] = [
  { name: 'dash', command: ['dash'] },
  { name: 'busybox ash', command: ['busybox', 'ash'] },
  { name: 'bash', command: ['bash'] },
];

/** The path of a program on PATH, or null. */
export function onPath(program: string): string | null {
  for (const folder of (process.env.PATH ?? '').split(delimiter)) {
    const file = join(folder, program);
    try {
      accessSync(file, constants.X_OK);
      return file;
    } catch {
      // Try the next directory.
    }
  }
  return null;
}

/**
 * Returns the first installed shell of dash, BusyBox ash and bash, or else `sh`. With FLEET_ROLE_ALL_SHELLS=1, returns
 * all three and throws if one is missing.
 */
export function shells(env: NodeJS.ProcessEnv = process.env): readonly Shell[] {
  // macOS has dash too, but runs the scripts with its own sh, which is bash 3.2.
  if (process.platform === 'darwin') return [SH];
  const installed = WANTED.filter((shell) => onPath(shell.command[0]) !== null);
  if (env.FLEET_ROLE_ALL_SHELLS !== '1') return [installed[0] ?? SH];
  const missing = WANTED.filter((shell) => !installed.includes(shell)).map((shell) => shell.command[0]);
  if (missing.length === 0) return installed;
  throw new Error(`FLEET_ROLE_ALL_SHELLS=1 and not installed: ${missing.join(', ')}; run "bash .ci/install.sh"`);
}
