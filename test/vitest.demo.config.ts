import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { MinimalReporter } from 'vitest/node';

/** The demo prints its own story, so Vitest speaks only if the demo fails. */
class OnlyFailures extends MinimalReporter {
  override onInit(vitest): void {
    this.ctx = vitest;
  }

  override reportTestSummary(): void {}
}

export default defineConfig({
  test: {
    root: fileURLToPath(new URL('..', import.meta.url)),
    include: ['test/demo/demo.ts'],
    reporters: [new OnlyFailures()],
    disableConsoleIntercept: true,
    testTimeout: 300_000,
  },
});
