import { describe, expect, test } from 'vitest';
import { type Job, OnGitHub } from '../../../docs/on-github.js';
import { adopted, MACS, unadopted } from '../../../docs/samples/samples.js';
import { markdownOf } from '../../../helpers/check-text.js';
import { type ActionEvent, mergeGroupEvent, plainEvent, pullRequestEvent } from '../../../helpers/events.js';
import { MERGE_METHODS } from '../../../helpers/merges.js';
import { crashLoop, powerOff, reconnect } from '../../../model/events.js';

// A merge does what its check showed, in whatever order pull requests are merged and their jobs start. The Macs get
// their roles from the order of hosts, so git merges two moves of one server without a conflict.

const SLOW = { timeout: 120_000 };
const AS_ADOPTED = ['mini1', 'mini2', 'mini3'];

async function macs(): Promise<OnGitHub> {
  return OnGitHub.of(await adopted(MACS));
}

const move = (on: OnGitHub, hosts: string) => () => on.session.run(`move ${hosts}`);
const shell = (on: OnGitHub, command: string) => () => on.session.shell(command);
const updateWorkflow = (on: OnGitHub) =>
  shell(on, 'mkdir -p .github/workflows; echo "# A newer pin" >>.github/workflows/fleet-role.yml');

function servers({ session }: OnGitHub): string[] {
  return Object.keys(session.state.machines).filter((name) => session.state.machines[name].server === 'runs');
}

const roleDiff = ({ check }: Job) => check.summary.match(/^! .*/gm);

/** Merges a reviewed move of mini3 to mini4 while mini4 is asleep, and wakes mini4. */
async function refuseMove(on: OnGitHub): Promise<void> {
  await on.propose('move', move(on, 'mini3 mini4'));
  on.session.state = powerOff(on.session.state, 'mini4');
  expect((await on.merge('move')).check.conclusion).toBe('failure');
  on.session.state = reconnect(on.session.state, 'mini4');
}

/** Two pull requests replace mini3, and both are green. Their merges together also demote mini2. */
async function mergeFirstOfTwoMoves(on: OnGitHub): Promise<void> {
  await on.propose('first', move(on, 'mini3 mini4'));
  const { check } = await on.propose('second', move(on, 'mini3 mini5'));
  expect(check.title).toMatch(/demote mini3/i);
  expect((await on.merge('first')).check.conclusion).toBe('success');
}

describe('a pull request that is behind its base branch', () => {
  test('shows its merge, on the lines of its own head, and that merge is applied', SLOW, async () => {
    const on = await macs();
    await mergeFirstOfTwoMoves(on);
    const { check } = await on.pullRequest('second');
    expect(check).toMatchObject({ conclusion: 'success', headSha: on.sha('second') });
    expect(check.title).toMatch(/demote mini2/i);
    const lines = on.session.shell('git show second:inventory.yml').split('\n');
    const annotated = check.annotations.map(({ start_line: line }) =>
      lines
        .slice(line - 2, line)
        .join()
        .trim(),
    );
    expect(new Set(annotated)).toEqual(new Set(['mini5:,      github_runner_cluster_node_role: server']));

    await on.merge('second', 'squash');
    expect(servers(on)).toEqual(['mini1', 'mini4', 'mini5']);
  });

  test(
    'includes a variables file that only the base branch has, or else says that it is out of date',
    SLOW,
    async () => {
      const on = await macs();
      await on.propose('second', move(on, 'mini3 mini5'));
      const before = { baseSha: on.sha('main'), headSha: on.sha('second'), mergeSha: on.sha('refs/pull/101/merge') };
      on.session.shell('mkdir host_vars; echo "github_runner_cluster_node_role: server" >host_vars/mini4.yml');
      on.session.commit();

      // The job runs again, and GitHub has made no new test merge.
      const { check } = await on.run(pullRequestEvent({ ...before, number: 101 }), {});
      expect(check.title).toBe('This plan is out of date, because the inventory has changed on main.');
      expect(check.summary).toContain('host_vars/mini4.yml');
      expect((await on.pullRequest('second')).check.title).not.toMatch(/out of date|mini3/);
    },
  );

  test('has its own head and plan if only other files have changed, in a disabled cluster too', SLOW, async () => {
    const on = await OnGitHub.of(await unadopted());
    await on.nightly();
    await on.propose('move', move(on, 'node3 node4'));
    on.session.shell('echo text >README.md');
    on.session.commit();
    const { check } = await on.pullRequest('move');
    expect(check.title).toMatch(/^Preview: Promote node4/);
    expect(check.summary).toContain(`read at \`${on.sha('move').slice(0, 12)}\` and compared`);
  });

  test('keeps its plan if it is merged before its job starts', SLOW, async () => {
    const on = await macs();
    await on.propose('move', move(on, 'mini3 mini4'));
    const event = pullRequestEvent({ number: 101, baseSha: on.sha('main'), headSha: on.sha('move') });
    on.mergeWithoutJob('move');
    expect((await on.run(event, {})).check.title).toMatch(/^(?=.*demote mini3)(?=.*promote mini4)/i);
  });
});

describe('a merge whose role changes no pull request showed', () => {
  test('is stopped, also in later pushes, until the manual run that it names', SLOW, async () => {
    const on = await macs();
    await mergeFirstOfTwoMoves(on);
    const before = on.session.state.machines;
    const { check } = await on.merge('second');
    expect(check.conclusion).toBe('failure');
    expect(check.title).toMatch(/^Stopped before any change.*demote mini2/i);
    expect(check.summary).toMatch(/pull request 102 did not show this change\. To accept this plan, .*apply/);
    expect(check.summary).toContain('! mini2  server → agent');

    const update = await on.propose('update', updateWorkflow(on));
    expect(update.check.title).toMatch(/^Merging does not apply a change that awaits review.*demote mini2/);
    expect(update.check.summary).not.toContain('Merge to apply');
    expect((await on.merge('update')).check.title).toBe(check.title);
    on.session.shell('echo "}" >>inventory.yml; git commit -qam Typo');
    await on.propose('correct', shell(on, 'git revert -n main'));
    expect((await on.merge('correct')).check.title).toBe(check.title);
    // An outdated clone pulls, and pushes that merge.
    on.session.shell(`git switch -qc old first; git commit -q --allow-empty -m Old; git merge -q --no-edit main`);
    on.session.shell('git switch -qC main');
    expect((await on.push()).check.title).toBe(check.title);
    expect(on.session.state.machines).toEqual(before);

    expect((await on.manual({ mode: 'apply' })).check.conclusion).toBe('success');
    expect(servers(on)).toEqual(['mini1', 'mini4', 'mini5']);
  });

  test('is stopped if a rebase has put the change into a commit before its last', SLOW, async () => {
    const on = await macs();
    await on.propose('first', move(on, 'mini3 mini4'));
    await on.propose('second', async () => {
      await move(on, 'mini3 mini5')();
      on.session.commit();
      updateWorkflow(on)();
    });
    on.mergeWithoutJob('first', 'rebase');
    expect((await on.merge('second', 'rebase')).check.title).toMatch(/^Stopped.*mini2/);
    expect(servers(on)).toEqual(AS_ADOPTED);
  });

  test('is stopped if GitHub does not say where it came from', SLOW, async () => {
    const on = await macs();
    await on.propose('move', move(on, 'mini3 mini4'));
    on.github.withheld.add('pull-requests');
    expect((await on.merge('move')).check.summary).toContain('pull-requests');
    expect(servers(on)).toEqual(AS_ADOPTED);
  });
});

test('one run applies a queue of merges by every method, and a direct push among them', SLOW, async () => {
  const on = await macs();
  await on.nightly();
  const edits = [move(on, 'mini3 mini4'), updateWorkflow(on), updateWorkflow(on)];
  let event: ActionEvent;
  for (const [index, method] of MERGE_METHODS.toReversed().entries()) {
    await on.propose(method, async () => {
      await edits[index]();
      on.session.commit();
      on.session.shell(`echo ${method} >>README.md`);
    });
    event = on.mergeWithoutJob(method, method);
    if (index > 0) continue;
    await move(on, 'mini2 mini5')();
    on.session.commit();
  }
  expect((await on.start(event)).check.conclusion).toBe('success');
  expect(servers(on)).toEqual(['mini1', 'mini4', 'mini5']);
});

describe('after the apply of a reviewed move was refused', () => {
  test('the title of a pull request says whether its merge retries the move, and the merge does', SLOW, async () => {
    const on = await macs();
    on.session.shell(
      'mkdir -p .github/workflows; echo "on: {push: {paths: [inventory.yml, .github/**]}}" >.github/workflows/fleet-role.yml',
    );
    on.session.commit();
    await refuseMove(on);
    const failed = on.sha('main').slice(0, 12);

    const titleOf = async (branch: string, edit: () => unknown) => (await on.propose(branch, edit)).check.title;
    expect(await titleOf('readme', shell(on, 'echo text >README.md'))).toMatch(/^Nothing to do/);
    expect(await titleOf('revert', shell(on, 'git revert -n -m1 main'))).toMatch(/^Merging takes back a change/);
    on.mergeWithoutJob('readme');

    const { check } = await on.propose('update', updateWorkflow(on));
    expect(check.title).toMatch(/^Merging retries an unapplied change: (?=.*demote mini3)(?=.*promote mini4)/i);
    expect(check.summary).toContain(failed);
    expect(markdownOf(check)).not.toContain('Nothing to do');
    await on.merge('update', 'squash');
    expect(servers(on)).toEqual(['mini1', 'mini2', 'mini4']);
    expect(await titleOf('again', updateWorkflow(on))).toMatch(/^Nothing to do/);
  });

  test('a merge whose check is older does not retry it, but the manual run that it names does', SLOW, async () => {
    const on = await macs();
    await on.propose('update', updateWorkflow(on));
    await refuseMove(on);
    const { check } = await on.merge('update');
    expect(check.summary).toMatch(/101 did not show this change\. The change is from commit .*mode: apply/);
    expect((await on.propose('next', updateWorkflow(on))).check.title).toMatch(/^Merging does not apply/);
    await on.merge('next');
    expect(servers(on)).toEqual(AS_ADOPTED);
    await on.manual({ mode: 'apply' });
    expect(servers(on)).toEqual(['mini1', 'mini2', 'mini4']);
  });

  test('the repair of a later typo names the commit of the move, whose revert drops it', SLOW, async () => {
    const on = await macs();
    await refuseMove(on);
    on.session.shell('echo "packages: [git" >>group_vars/all.yml; git commit -qam Typo');
    // Earlier releases left a green run on such a commit.
    (await on.push()).check.conclusion = 'success';
    expect((await on.propose('update', updateWorkflow(on))).check.title).toMatch(/^Already on the base branch: /);
    await on.merge('update');
    const { check } = await on.propose('repair', shell(on, 'git revert -n main^'));
    expect(check.title).toMatch(/^Merging retries.*mini4/);
    expect(check.summary).not.toContain('mode: apply');
    const [, origin] = /is from commit `(\w+)`.*revert that commit on this branch/.exec(check.summary);
    on.session.shell(`git switch -q repair; git revert --no-edit -m1 ${origin}; git switch -q main`);
    await on.pullRequest('repair');
    expect((await on.merge('repair')).check.conclusion).toBe('success');
    expect(servers(on)).toEqual(AS_ADOPTED);
  });

  test('another replacement is planned from the applied commit, with and without the hosts', SLOW, async () => {
    const on = await macs();
    await refuseMove(on);
    const offline = await on.propose('other', move(on, 'mini4 mini5'));
    expect(offline.check.title).toMatch(/^Merging applies this edit together with an unapplied change: Promote mini5/);
    expect(offline.check.summary).not.toContain('mode: apply');
    const observed = await on.pullRequest('other', { inputs: { observe: 'true' } });
    for (const job of [offline, observed]) {
      expect(roleDiff(job)).toEqual(['! mini3  server → agent', '! mini5  agent → server']);
      expect(job.check.summary).toContain(`compared with \`${on.sha('main^').slice(0, 12)}`);
    }
    expect(offline.check.summary).toMatch(/If the hosts have already got to .*demote mini4/);
    await on.pullRequest('other');
    expect(roleDiff(await on.merge('other'))).toEqual(roleDiff(offline));
  });

  test('require-reviewed-plan: true permits the retry after a later commit, but no direct push', SLOW, async () => {
    const on = await macs();
    const inputs = { 'require-reviewed-plan': 'true' };
    await refuseMove(on);
    on.session.shell('git mv inventory.yml hosts.yml');
    on.session.commit();
    expect((await on.manual({ mode: 'apply' }, { inputs })).check.conclusion).toBe('success');

    await move(on, 'mini4 mini5')();
    on.session.commit();
    expect((await on.push({ inputs })).check.summary).toContain('is not the merge of a pull request');
    expect(servers(on)).toEqual(['mini1', 'mini2', 'mini4']);
  });

  test('drift checks lead past many commits, and show that a terminal has applied it', SLOW, async () => {
    const on = await macs();
    await refuseMove(on);
    const addCommits = shell(on, 'for day in $(seq 30); do git commit -q --allow-empty -m "$day"; done');
    addCommits();
    await on.nightly();
    addCommits();
    expect((await on.propose('early', updateWorkflow(on))).check.title).toMatch(/^Merging retries/);
    on.github.fail('GET', 403, 'Forbidden');
    expect((await on.pullRequest('early')).check.summary).toContain(
      'did not say whether the base commit has been applied',
    );

    await on.session.run('apply');
    expect((await on.nightly()).check.conclusion).toBe('success');
    expect((await on.propose('update', updateWorkflow(on))).check.title).toMatch(/^Nothing to do/);
  });
});

test('a job that starts late changes nothing if the inventory has changed since, and only then', SLOW, async () => {
  const on = await macs();
  await on.propose('move', move(on, 'mini3 mini4'));
  const late = on.mergeWithoutJob('move', 'squash');
  const moved = on.sha('main');
  on.session.revert();
  // The job reads the branch of its event, whichever one the repository's HEAD names.
  on.session.switchTo('move');
  const before = on.session.state.machines;
  for (const event of [late, plainEvent('workflow_dispatch', moved)]) {
    const { check } = await on.start(event, { inputs: { mode: 'apply' } });
    expect(check.title).toContain(`Commit ${on.sha('main').slice(0, 12)} has superseded`);
  }
  // A force push supersedes it too.
  on.session.shell(`git switch -qC main ${moved}^`);
  expect((await on.start(late)).check.title).toContain('has superseded');
  expect(on.session.state.machines).toEqual(before);

  on.session.shell(`git reset -q --hard ${moved}; echo text >README.md`);
  on.session.commit();
  expect((await on.start(late)).check.conclusion).toBe('success');
  expect(servers(on)).toEqual(['mini1', 'mini2', 'mini4']);
});

test('the job that supersedes another one applies both merges, although its check is older', SLOW, async () => {
  const on = await macs();
  await on.propose('move', move(on, 'mini3 mini4'));
  await on.propose('comment', shell(on, 'echo "# Macs" >>group_vars/all.yml'));
  const [first, second] = [on.mergeWithoutJob('move'), on.mergeWithoutJob('comment')];
  expect((await on.start(first)).check.title).toContain('has superseded');
  await on.start(second);
  expect(servers(on)).toEqual(['mini1', 'mini2', 'mini4']);
});

test.each(MERGE_METHODS)('a late index neither stops a reviewed %s nor admits another one', SLOW, async (method) => {
  const on = await macs();
  on.github.indexLag = 3;
  for (const host of ['mini4', 'mini5']) {
    await on.propose(host, async () => {
      await move(on, `mini3 ${host}`)();
      on.session.shell(`git commit -qam Move; echo text >${host}.md`);
    });
  }
  const reviewed = await on.merge('mini4', method, { inputs: { 'require-reviewed-plan': 'true' } });
  expect(reviewed.check.conclusion).toBe('success');
  expect((await on.merge('mini5', method)).check.summary).toContain('pull request 102 did not show this change');
  expect(servers(on)).toEqual(['mini1', 'mini2', 'mini4']);
});

describe('a pull request whose base was never applied', () => {
  test('repairs a typo without an adoption, and may move a server too, as on a terminal', SLOW, async () => {
    const on = await macs();
    on.session.shell('echo "packages: [git" >>group_vars/all.yml; git commit -qam Typo');
    await on.push();
    updateWorkflow(on)();
    on.session.commit();
    const unrelated = await on.push();
    expect(unrelated.check.conclusion).toBe('failure');
    const repair = shell(on, 'echo " ]" >>group_vars/all.yml');
    const { check } = await on.propose('repair', async () => {
      repair();
      expect(await on.session.run('plan')).toContain('Nothing to do');
    });
    expect(check.title).toContain(
      `Nothing to do: every host, role and address is as in commit ${on.sha('main~2').slice(0, 12)}`,
    );

    const title = 'Promote mini4 to server and demote mini3 to agent.';
    const job = await on.propose('move', async () => {
      repair();
      expect(await move(on, 'mini3 mini4')()).toContain(title);
      expect(await on.session.run('plan')).toContain(title);
    });
    expect(job.check).toMatchObject({ conclusion: 'success', title });
    expect(roleDiff(await on.merge('move'))).toEqual(roleDiff(job));
    expect(servers(on)).toEqual(['mini1', 'mini2', 'mini4']);
  });

  test('cannot turn fleet-role off on top of a failed move, until that is reverted', SLOW, async () => {
    const on = await macs();
    on.session.state = crashLoop(on.session.state, 'mini4', 'server');
    await on.propose('move', move(on, 'mini3 mini4'));
    await on.merge('move');
    const turnOff = shell(
      on,
      'git show main:group_vars/all.yml | sed "s/enabled: true/enabled: false/" >group_vars/all.yml',
    );
    const { check } = await on.propose('off', turnOff);
    expect(check.conclusion).toBe('failure');
    expect(check.summary).toMatch(/would be refused.*Revert that commit.*running-role/s);

    await on.propose('revert', shell(on, 'git revert -n -m1 main'));
    await on.merge('revert');
    expect((await on.pullRequest('off')).check.title).toMatch(/^Stop managing/);
    expect((await on.merge('off')).check.conclusion).toBe('success');
  });

  test('cannot move a server after a failed adoption, but can repair the workflow', SLOW, async () => {
    const on = await OnGitHub.of(await unadopted());
    await on.propose('adopt', () => on.session.run('init --no-workflow --no-observe'));
    expect((await on.merge('adopt', 'merge', { inject: () => 'fail' })).check.conclusion).toBe('failure');
    expect((await on.propose('update', updateWorkflow(on))).check.title).toMatch(/^Merging retries.*Start managing/);
    expect((await on.propose('move', move(on, 'node3 node4'))).check.conclusion).toBe('failure');
    expect((await on.merge('move')).check.conclusion).toBe('failure');
    expect((await on.pullRequest('update')).check).toMatchObject({
      conclusion: 'success',
      title: expect.stringMatching(/^Already on the base branch: Refused/),
    });
  });
});

test('a check says so if its merge starts no apply, and shows the plan all the same', SLOW, async () => {
  const on = await macs();
  await on.push();
  await on.propose('lower', move(on, 'mini3 mini4'));
  on.session.shell('git switch -qc upper lower');
  await move(on, 'mini2 mini5')();
  on.session.commit();
  const stacked = await on.run(
    pullRequestEvent({ baseBranch: 'lower', baseSha: on.sha('lower'), headSha: on.sha() }),
    {},
  );
  expect(stacked.check).toMatchObject({ conclusion: 'success', title: 'Merging into lower changes no host.' });
  expect(roleDiff(stacked)).toEqual(['! mini2  server → agent', '! mini5  agent → server']);
  expect(markdownOf(stacked.check)).not.toMatch(/merge to apply|unapplied/i);

  const useWorkflow = (events: string) => {
    const text = `{on: ${events}, jobs: {all: {steps: [{uses: octo/fleet-role@v1}]}}}`;
    on.session.shell(
      `git switch -q lower; mkdir -p .github/workflows; echo '${text}' >.github/workflows/fleet-role.yml`,
    );
    on.session.commit();
  };
  useWorkflow('{push: {paths: [hosts.yml]}}');
  expect(markdownOf((await on.pullRequest('lower')).check)).toContain(
    'Merge, and run the workflow (`mode: apply`). The merge alone',
  );
  useWorkflow('merge_group');
  expect((await on.run(mergeGroupEvent(on.sha(), on.sha('main')), {})).check.summary).toContain('Merge, pull, and run');
  expect(await on.session.run('plan')).toContain('Merge, pull, and run "fleet-role apply".');
});

test.each([
  ['attic', 'cellar'],
  ['server', 'cellar'],
])('the first pull request shows the adoption of the groups %s and %s', SLOW, async (first, second) => {
  const inventory = `${first}:\n  hosts:\n    node[1:3]:\n${second}:\n  hosts:\n    node[4:5]:\n`;
  const on = await OnGitHub.of(await unadopted({ inventory }));
  const init = `init --no-workflow --no-observe --server-groups ${first} --agent-groups ${second}`;
  const { check } = await on.propose('adopt', () => on.session.run(init));
  expect(check.title).toMatch(/^Start managing/);
  expect(markdownOf(check)).not.toMatch(/base-unreadable|Add node4/i);
  expect((await on.merge('adopt')).check.conclusion).toBe('success');
});
