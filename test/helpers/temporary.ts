import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

let swept: Promise<void> | undefined;

/**
 * Creates a temporary directory whose name contains the process ID. The caller removes it. Directories left by killed
 * test runs are removed by the next run.
 */
export async function temporaryFolder(kind: string): Promise<string> {
  swept ??= sweep();
  await swept;
  return mkdtemp(join(tmpdir(), `fleet-${kind}-${process.pid}-`));
}

/** Whether a process with this ID is running. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

async function sweep(): Promise<void> {
  for (const name of await readdir(tmpdir())) {
    const pid = /^fleet-[a-z]+-(\d+)-\w{6}$/.exec(name)?.[1];
    if (pid === undefined || isAlive(Number(pid))) continue;
    // Cleanup is best effort: a running Docker Engine may still use the directory.
    await rm(join(tmpdir(), name), { recursive: true, force: true }).catch(() => {});
  }
}
