import { cpSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { createVitest } from 'vitest/node';

/**
 * A copy of the repository, in which files can be edited and tests run. Starting Vitest and transforming the source take
 * longer than most tests, so a copy keeps one Vitest running. Each run still gets a new worker process.
 */
export class RepositoryCopy {
  #vitest;

  constructor(root, vitest) {
    this.root = root;
    this.#vitest = vitest;
  }

  /** `root` is an empty directory. Vitest knows files by their real paths, so its path must have no symbolic link. */
  static async create(source, root) {
    // Tests also read the manual, the schemas and the examples.
    for (const name of readdirSync(source).filter((each) => !['.git', 'node_modules'].includes(each))) {
      const filter = (path) => basename(path) !== 'node_modules';
      cpSync(join(source, name), join(root, name), { recursive: true, verbatimSymlinks: true, filter });
    }
    symlinkSync(join(source, 'node_modules'), join(root, 'node_modules'));
    const vitest = await createVitest({
      root,
      config: join(root, 'test/vitest.config.ts'),
      fsModuleCachePath: join(root, '.modules'),
      watch: false,
      isolate: true,
      bail: 1,
      reporters: [{}],
    });
    await vitest.standalone();
    return new RepositoryCopy(root, vitest);
  }

  write(file, text) {
    const path = join(this.root, file);
    writeFileSync(path, text);
    this.#vitest.invalidateFile(path);
  }

  /** Runs the tests of `file` that match `name`. A file that does not load is an error, not a red test. */
  async runTests({ file, name }) {
    const filters = { testNamePattern: new RegExp(name) };
    const specification = this.#vitest.getRootProject().createSpecification(join(this.root, file), filters);
    await this.#vitest.runTestSpecifications([specification]);
    const { testModule } = specification;
    const [failure] = testModule.children.allTests('failed');
    if (failure) return { result: 'red', detail: `${failure.fullName}: ${failure.result().errors[0].message}` };
    const passed = [...testModule.children.allTests('passed')].length;
    if (passed > 0) return { result: 'green', detail: `${passed} tests of ${file} still pass` };
    return { result: 'error', detail: testModule.errors()[0]?.message ?? `no test of ${file} matches "${name}"` };
  }

  close() {
    return this.#vitest.close();
  }
}
