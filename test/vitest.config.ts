import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { parseCLI } from 'vitest/node';

// A run that names files or tests tries every case of their sweeps, so it reproduces a failure in CI.
const { filter, options } = parseCLI(['vitest', ...process.argv.slice(2)]);
const isSampled = filter.length === 0 && !options.testNamePattern && process.env.FLEET_ROLE_ALL_CASES !== '1';

/** The suite that needs neither root nor Docker. */
export default defineConfig({
  test: {
    root: fileURLToPath(new URL('..', import.meta.url)),
    include: ['test/**/*.test.ts'],
    provide: { isSampled },
    globalSetup: 'test/helpers/compile-cache.ts',
    setupFiles: 'test/helpers/load-toolkit.ts',
    // Many tests wait for a timeout or a subprocess, so one more worker than cores keeps the machine busy.
    maxWorkers: Math.min(availableParallelism() + 1, 8),
    // Test files share loaded modules. A test that changes the environment or the clock must restore it.
    isolate: false,
    // Sweeps and tests that run git can exceed the default five seconds on a busy machine.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // This package imports JSON in a way that only bundlers support.
    server: { deps: { inline: ['@actions/workflow-parser'] } },
  },
});
