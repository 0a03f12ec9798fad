import { vi } from 'vitest';
import { processLogger } from '#adapters/github/logger.js';
import { runExport } from '#workstation/export/export.js';

/** Exports the inventory of a working tree, and returns the output on one line. */
export async function exportIn(repository: string, inputs: Record<string, string> = {}): Promise<string> {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    await runExport({}, { readInput: (name) => ({ repository, ...inputs })[name] ?? '' }, processLogger());
    return write.mock.calls.join('').replace(/\s+/g, ' ');
  } finally {
    write.mockRestore();
  }
}
