import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node';

const FILES_PER_LINE = 25;

/** Vitest's default report, without the lines for each file that passes. */
export class BriefReporter extends DefaultReporter {
  #total = 0;
  #finished = 0;

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files);
    this.#total = files.length;
  }

  protected override printTestModule(file: TestModule): void {
    if (file.state() === 'failed') super.printTestModule(file);
    this.#finished += 1;
    // A terminal has Vitest's live progress. A log would stay silent for minutes.
    if (!this.isTTY && this.#finished % FILES_PER_LINE === 0) this.log(` ${this.#finished} of ${this.#total} files`);
  }
}
