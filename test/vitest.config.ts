import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

/** The fast suite, which must stay under a minute on two cores. */
export default defineConfig({
  test: {
    root: fileURLToPath(new URL('..', import.meta.url)),
    include: ['test/**/*.test.ts'],
    // The default would use only one of two cores, although many tests just wait for subprocesses.
    maxWorkers: 2,
    // Test files share loaded modules. A test that changes the environment or the clock must restore it.
    isolate: false,
    // Tests that run git can exceed the default five seconds on a busy machine.
    testTimeout: 30_000,
    // This package imports JSON in a way that only bundlers support.
    server: { deps: { inline: ['@actions/workflow-parser'] } },
  },
});
