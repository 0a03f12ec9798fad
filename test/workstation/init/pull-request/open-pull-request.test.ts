import { execSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { propose } from '#workstation/init/pull-request/open-pull-request.js';
import { Checkout } from '#workstation/inventory-editor/checkout.js';
import { linesOf } from '#workstation/inventory-editor/unpublished.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

/** Runs `command` after the user has agreed, and then proposes one file. Returns the outcome and origin's messages. */
async function proposeAfter(command: string) {
  const root = await temporaryFolder('proposal');
  onTestFinished(() => rmSync(root, { recursive: true }));
  const shell = (script: string) => execSync(`set -e; ${script}`, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
  shell(`git init -q --bare origin; git clone -q origin clone; cd clone
    git config user.name test; git config user.email test@example.org
    git commit -q --allow-empty -m first; git push -q origin HEAD; echo reviewed >file; ${command}`);
  const github = { send: async () => ({ html_url: 'opened' }) };
  const proposal = { base: 'main', head: 'topic', commit: { files: ['file'], reviewed: linesOf('reviewed') } };
  const outcome = await propose(new Checkout(`${root}/clone`), github, proposal).catch((error) => error.message);
  return [outcome, shell('git -C origin log --all --format=%B').trim()];
}

test('the message of a commit that was made after the user agreed is not pushed', async () => {
  expect(await proposeAfter('git commit -q --allow-empty -m unseen')).toEqual([
    expect.stringContaining('A commit message has changed since you agreed'),
    'first',
  ]);
});

test("a hook may add a trailer to init's own message", async () => {
  const hook = '.git/hooks/commit-msg';
  const install = `mkdir -p .git/hooks; echo 'echo Signed-off-by: test >>"$1"' >${hook}; chmod +x ${hook}`;
  expect(await proposeAfter(install)).toEqual(['opened', expect.stringContaining('Signed-off-by')]);
});
