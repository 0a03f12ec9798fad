import { rm } from 'node:fs/promises';

/**
 * Removes a directory, if it exists, while another process may still be deleting files in it. `rmSync` cannot do that:
 * in Node.js 24, it takes a file that has vanished to mean that the directory is gone, and leaves the rest.
 */
export function removeDirectory(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true, maxRetries: 3 });
}
