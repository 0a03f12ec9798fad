import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, vi } from 'vitest';
import { parseCommandFile } from './action.js';

export interface RunnerFiles {
  readonly outputs: Readonly<Record<string, string>>;
  readonly summary: string;
}

/** Provides the runner's command files through the environment, and empties them before each test. */
export function useRunnerFiles(): RunnerFiles {
  // All tests in a process share one directory, because `@actions/core` caches the summary path.
  const folder = join(tmpdir(), `fleet-role-runner-${process.pid}`);
  const path = (name: string): string => join(folder, name);
  beforeEach(() => {
    mkdirSync(folder, { recursive: true });
    for (const name of ['GITHUB_OUTPUT', 'GITHUB_STEP_SUMMARY']) {
      writeFileSync(path(name), '');
      vi.stubEnv(name, path(name));
    }
  });
  afterEach(() => void vi.unstubAllEnvs());
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  return {
    get outputs() {
      return parseCommandFile(readFileSync(path('GITHUB_OUTPUT'), 'utf8'));
    },
    get summary() {
      return readFileSync(path('GITHUB_STEP_SUMMARY'), 'utf8');
    },
  };
}
