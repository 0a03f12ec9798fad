import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import './helpers/plain-environment.js';

/** The cases of `npm run bench` that run on simulated hosts. */
export default defineConfig({
  logLevel: 'error',
  test: {
    root: fileURLToPath(new URL('..', import.meta.url)),
    include: ['test/bench/growth.ts'],
    reporters: ['minimal'],
    disableConsoleIntercept: true,
    testTimeout: 900_000,
    server: { deps: { inline: ['@actions/workflow-parser'] } },
  },
});
