import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import * as gitModule from '#adapters/git/git.js';

// Starting git from a test worker costs more than most of a simulated run. Commits have fixed dates, so many sessions
// have equal repositories, and real git needs to answer each question about them only once.

const { createGit } = gitModule;
/** These read only commits, refs and the configuration. `ls-files` also reads the working tree, so it always runs. */
const QUERIES = ['rev-list', 'rev-parse', 'merge-base', 'ls-tree', 'cat-file', 'remote', 'branch'];
/** An object's ID stands for its content, and no query reads the index. */
const IRRELEVANT = ['objects', 'index', 'hooks'];
const answers = new Map<string, Promise<Buffer>>();
const heads = new Map<string, string>();

/** The names and contents of the files in a git directory, such as HEAD, the refs and the configuration. */
function stateOf(directory: string, omitted: readonly string[] = []): readonly unknown[] {
  return readdirSync(directory, { withFileTypes: true })
    .filter(({ name }) => !omitted.includes(name))
    .map((entry) => {
      const path = join(directory, entry.name);
      return [entry.name, entry.isDirectory() ? stateOf(path) : readFileSync(path, 'latin1')];
    });
}

/** The commit that is checked out. `askGit` is called only if no equal clone has been asked before. */
export function reuseHead(clone: string, askGit: () => string): string {
  const key = JSON.stringify(stateOf(join(clone, '.git'), IRRELEVANT));
  const head = heads.get(key) ?? askGit();
  heads.set(key, head);
  return head;
}

/** Until the mocks are restored, the CLI's queries of this clone reuse the answers for an equal one. */
export function reuseGitAnswers(clone: string): void {
  vi.spyOn(gitModule, 'createGit').mockImplementation((...options) => {
    const git = createGit(...options);
    const run: gitModule.Git['run'] = (gitDir, args, input) => {
      if (gitDir !== join(clone, '.git') || !QUERIES.includes(args[0])) return git.run(gitDir, args, input);
      const key = JSON.stringify([stateOf(gitDir, IRRELEVANT), args, input]);
      const answer = answers.get(key) ?? git.run(gitDir, args, input);
      answers.set(key, answer);
      return answer;
    };
    return { ...git, run };
  });
}
