import { DefaultReporter, type TestModule } from 'vitest/node';

/** Vitest's default report, with its progress on a terminal, but without the lines for each file that passes. */
export class BriefReporter extends DefaultReporter {
  protected override printTestModule(file: TestModule): void {
    if (file.state() === 'failed') super.printTestModule(file);
  }
}
