import { expect, test } from 'vitest';
import { readmeWorkflows } from '../../helpers/readme-workflows.js';
import { loseDatastore } from '../../model/events.js';
import { inputsOf } from '../../workstation/init/workflow/workflow-inputs.js';
import { blocks, read } from '../markdown.js';
import { commitAsPrinted, Operator, testPage } from './operator.js';
import { runSetUp } from './set-up.js';

testPage('docs/guide/tutorial.md', async (operator) => {
  const commit = async (screen: string) =>
    operator.isOnGitHub ? operator.commit() : commitAsPrinted(operator.session, screen);
  if (!operator.isOnGitHub) {
    await operator.start();
    const setUp = await runSetUp(operator.session);
    expect(setUp.split('\n').length).toBeLessThan(45);
    operator.show('init', setUp, ['Join address', 'init will'], ['✔ Authorised', 'Merge']);
  }
  await operator.start();
  const init = await operator.init();
  await commit(init);
  await operator.apply();
  expect((await operator.expectRoles([1, 2, 3], [4, 5])).match(/\bactive\b/g)).toHaveLength(5);

  const plan = await operator.run('move mini3 mini4');
  operator.show('plan', plan, ['Offline plan', '  etcd members'], ['Notes']);
  await commit(plan);
  operator.show('move', await operator.apply(), ['✔ Observed', 'Apply this'], ['Notes', 'Applied']);
  expect(await operator.expectRoles([1, 2, 4], [3, 5])).toContain('leftover-keys');

  operator.revert();
  await operator.commitAndApply();
  await operator.expectRoles([1, 2, 3], [4, 5]);
});

test("the README's edit and the three triggers of its workflow work on Macs", { timeout: 180_000 }, async () => {
  const [workflow] = readmeWorkflows();
  const operator = new Operator('on Macs from GitHub');
  await operator.adopt();
  const { session, github } = operator;
  const { check } = await github.propose('move', () => session.edit(blocks('diff', read('README.md'))[0]));
  expect(check.title).toContain('Promote mini4 to server and demote mini3 to agent');
  await github.run(github.mergeWithoutJob('move'), inputsOf(workflow)(null));
  await operator.expectRoles([1, 2, 4], [3, 5]);

  operator.happen(loseDatastore, 'mini2');
  expect((await github.dispatch(workflow, { host: 'mini2' })).check.title).toMatch(/^Applied: Rejoin mini2/);
  await operator.expectRoles([1, 2, 4], [3, 5]);
});
