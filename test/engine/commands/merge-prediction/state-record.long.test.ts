import { describe, expect, test } from 'vitest';
import { minis } from '../../../docs/samples/operator.js';
import { plainTextOf } from '../../../helpers/check-text.js';
import { pushEvent } from '../../../helpers/events.js';
import { loseDatastore, onSqlite, powerOff, reconnect, startEngine, stopEngine } from '../../../model/events.js';
import {
  FIX,
  failing,
  isGreen,
  listAnnounced,
  MINOR,
  NEXT_MINOR,
  NO_IMAGE,
  NO_ROLLBACK,
  OLD,
  PATCH,
  textOf,
  type UpgradingOwner,
  upgradingOwner,
} from '../upgrading-owner.js';

// The check of a pull request starts from what the last run has seen.

const SLOW = { timeout: 240_000 };
const MAY_BE_REPAIR = 'The apply of this merge is refused, but the repair may need its edit.';
const ALL = minis(1, 2, 3, 4, 5);

/** GitHub deletes check runs at the end of the retention period. */
function expireChecks({ on }: UpgradingOwner): void {
  for (const run of on.github.checkRuns) Object.assign(run, { headSha: 'expired' });
}

/** Makes the check runs so far look like those of a release without state records. */
function dropRecords({ on }: UpgradingOwner): void {
  for (const { history } of on.github.checkRuns)
    if (history.at(-1).output.text?.includes('fleet-role state')) history.at(-1).output.text = null;
}

/** Returns the button "Re-run jobs" of the newest commit's push, after a night has passed on a later commit. */
async function rerunOnNextDay({ on, session }: UpgradingOwner) {
  const event = pushEvent({ before: on.sha('main^'), after: on.sha('main') });
  session.shell('echo text >README.md');
  session.commit();
  await on.nightly();
  return () => on.start(event);
}

describe('after a bump has stalled', SLOW, () => {
  test('a successful re-run counts, although a nightly check has seen a later commit', async () => {
    const owner = await upgradingOwner();
    await owner.push(owner.declare(MINOR), failing('drain', 'mini2'));
    const rerun = await rerunOnNextDay(owner);
    expect(isGreen(await rerun())).toBe(true);
    const { plan, apply } = await owner.merge(owner.declare(NEXT_MINOR));
    expect([isGreen(plan), apply.result]).toEqual([true, 'applied']);
  });

  test('a re-run in which the release crashes counts too, and so does one that leaves no record', async () => {
    const owner = await upgradingOwner();
    await owner.push(owner.declare(PATCH), NO_IMAGE);
    const rerun = await rerunOnNextDay(owner);
    owner.breakRelease(PATCH);
    const { check } = await rerun();
    const red = await owner.on.propose('other', owner.unrelated);
    expect([isGreen(red), textOf(red)]).toEqual([false, expect.stringContaining(`upgrade to ${PATCH} has failed`)]);

    check.history.at(-1).output.text = null;
    expect(textOf(await owner.on.pullRequest('other'))).toContain('the apply of this merge may be refused');
  });

  test('and a night has passed, an update of the workflow shows the upgrade that its merge makes', async () => {
    const { on, push, merge, propose, declare, updateWorkflow } = await upgradingOwner();
    await push(declare(MINOR), NO_IMAGE);
    const nightly = await on.nightly();
    const next = await propose(declare(NEXT_MINOR));
    expect([isGreen(next), next.check.summary]).toEqual([false, expect.stringContaining('skips a minor release')]);

    const { plan, apply } = await merge(updateWorkflow);
    expect(plan.check.title).toBe(
      `Merging installs a k3s release that was declared earlier: Upgrade mini1, mini2, mini3, mini4 and mini5 to k3s ${MINOR}.`,
    );
    expect(textOf(plan)).toContain(`lacked it at ${nightly.check.completedAt.replace(/T(.*)Z/, ' $1 UTC')}`);
    expect([isGreen(plan), apply.restarted]).toEqual([true, ALL]);
    expect((await propose(updateWorkflow)).check.title).toMatch(/^Nothing to do/);
  });

  test('for lack of a job, the next one is red until a run has seen the upgrade from a terminal', async () => {
    const { on, session, declare } = await upgradingOwner({ macs: false });
    await on.propose('first', declare(MINOR));
    on.mergeWithoutJob('first', 'squash');
    await on.nightly();
    await session.run('apply');
    const red = await on.propose('second', declare(NEXT_MINOR));
    expect([isGreen(red), textOf(red)]).toEqual([
      false,
      expect.stringContaining('(mode: status), and re-run this check'),
    ]);
    await on.manual({ mode: 'status' });
    expect([isGreen(await on.pullRequest('second')), isGreen(await on.merge('second'))]).toEqual([true, true]);
  });

  test('the pin of an agent shows the upgrade of the other nodes', async () => {
    const { operator, push, merge, declare, pin } = await upgradingOwner();
    operator.happen(stopEngine, 'mini5');
    await push(declare(PATCH));
    operator.happen(startEngine, 'mini5');
    const { plan, apply } = await merge(pin(OLD, 'mini5'));
    expect([isGreen(plan), textOf(plan)]).toEqual([
      true,
      expect.stringContaining('Upgrade mini1, mini2, mini3 and mini4 to'),
    ]);
    expect(apply.restarted).toEqual(minis(1, 2, 3, 4));
  });
});

test(
  'the next bump is green while the apply of the last one is at work, and red once that has failed',
  SLOW,
  async () => {
    const { on, push, declare } = await upgradingOwner();
    await on.nightly();
    const { check } = await push(declare(MINOR), NO_IMAGE);
    const ended = structuredClone(check);
    Object.assign(check, {
      status: 'in_progress',
      conclusion: null,
      completedAt: null,
      history: check.history.slice(0, 1),
    });
    const early = await on.propose('next', declare(NEXT_MINOR));
    expect([isGreen(early), listAnnounced(early)]).toEqual([true, ALL]);
    expect(early.check.summary).toContain('A run is still at work');
    Object.assign(check, ended);
    expect(isGreen(await on.pullRequest('next'))).toBe(false);
  },
);

describe('after a release has failed', SLOW, () => {
  test('other pull requests are red until a manual upgrade has succeeded', async () => {
    const { on, push, propose, declare, breakRelease, unrelated, updateWorkflow } = await upgradingOwner();
    breakRelease(PATCH);
    await push(declare(PATCH));
    for (const edit of [unrelated, updateWorkflow]) {
      const job = await propose(edit);
      expect([isGreen(job), job.check.title]).toEqual([
        false,
        expect.stringContaining(`upgrade to ${PATCH} has failed`),
      ]);
    }
    const [fix, revert] = [await propose(declare(FIX)), await propose(declare(OLD))];
    expect([isGreen(fix), listAnnounced(fix)]).toEqual([true, ALL]);
    expect([isGreen(revert), revert.check.title]).toEqual([true, expect.stringMatching(/^Nothing to do/)]);

    breakRelease(undefined);
    await on.manual({ mode: 'upgrade' });
    expect((await propose(unrelated)).check.title).toMatch(/^Nothing to do/);
  });

  test('the revert shows the repair of the server that is down, and mentions no restore', async () => {
    const { on, push, merge, propose, declare, breakRelease, updateWorkflow } = await upgradingOwner();
    breakRelease(MINOR);
    await push(declare(MINOR));
    await on.nightly();
    const red = await propose(updateWorkflow);
    expect([isGreen(red), textOf(red)]).toEqual([false, expect.stringContaining('again, and merge that')]);
    expect(textOf(red)).not.toContain('rejoin');
    const { plan, apply } = await merge(declare(OLD));
    expect(plan.check).toMatchObject({ conclusion: 'success', title: `Repair mini2 with k3s ${OLD}.` });
    expect(textOf(plan)).not.toMatch(/restore|mode: apply/);
    expect([apply.result, apply.restarted]).toEqual(['applied', ['mini2']]);
  });

  test('a revert that only a manual run can finish is green, and says so', async () => {
    const { on, push, merge, declare, running } = await upgradingOwner({ macs: false });
    await push(declare(PATCH), failing('await-workloads', 'mini2'));
    const { plan, apply } = await merge(declare(OLD));
    expect(plan.check).toMatchObject({ conclusion: 'success', title: MAY_BE_REPAIR });
    expect(apply.result).toBe('refused');
    expect(textOf(plan)).toContain('(mode: upgrade, ignore-preflight: upgrade-path)');
    await on.manual({ mode: 'upgrade', 'ignore-preflight': 'upgrade-path' });
    expect(running()).toEqual(Array(5).fill(OLD));
  });

  test('a minor release can be declared again after a revert that the datastore cannot follow', async () => {
    const { on, push, merge, declare, running } = await upgradingOwner();
    await push(declare(MINOR), failing('await-workloads', 'mini2'));
    const revert = await merge(declare(OLD));
    expect(textOf(revert.plan)).toMatch(/To lose no data, declare v1.35.4-k3s1 again.*the snapshot mini2:/);
    expect((await merge(declare(MINOR))).plan.check).toMatchObject({ conclusion: 'success', title: MAY_BE_REPAIR });
    await on.manual({ mode: 'upgrade' });
    expect(running()).toEqual(Array(5).fill(MINOR));
  });

  test('and a server has died, the repair of neither fault is red for the other', async () => {
    const { on, operator, session, push, propose, declare, breakRelease } = await upgradingOwner();
    breakRelease(PATCH);
    await push(declare(PATCH));
    operator.happen(powerOff, 'mini3');
    await on.nightly();
    const replace = () => session.run('move mini3 mini4 --lost', { answer: () => 'yes' });
    expect([isGreen(await propose(declare(OLD))), isGreen(await propose(replace))]).toEqual([true, true]);
  });

  test('on an only server, which leaves no record, the revert still names that server', async () => {
    const owner = await upgradingOwner({ servers: 1, setUp: (state) => onSqlite(state, 'mini1') });
    await owner.on.nightly();
    owner.breakRelease(PATCH);
    await owner.push(owner.declare(PATCH), NO_ROLLBACK);
    const { plan, apply } = await owner.merge(owner.declare(OLD));
    expect([isGreen(plan), apply.result, apply.restarted]).toEqual([true, 'applied', ['mini1']]);
    expect(listAnnounced(plan)).toContain('mini1');
  });
});

test.each([true, false])(
  'an agent that was merged without k3s makes the next check red (Macs: %s)',
  SLOW,
  async (macs) => {
    const { on, operator, merge, declare } = await upgradingOwner({ macs });
    operator.addMachine('mini6');
    await merge(() => operator.declare('agent', 'mini6'));
    await on.nightly();
    const { plan, apply } = await merge(declare(PATCH));
    expect([isGreen(plan), isGreen(apply)], textOf(plan)).toEqual([false, false]);
  },
);

describe('a laptop that sleeps', SLOW, () => {
  test('through an upgrade is named by the next check', async () => {
    const { operator, push, merge, declare, unrelated } = await upgradingOwner();
    operator.happen(powerOff, 'mini5');
    await push(declare(PATCH));
    operator.happen(reconnect, 'mini5');
    const { plan, apply } = await merge(unrelated);
    expect([isGreen(plan), listAnnounced(plan), apply.restarted]).toEqual([true, ['mini5'], ['mini5']]);
  });

  test('through the merge that adds it is named too', async () => {
    const { operator, push, merge, addAgent, unrelated } = await upgradingOwner();
    await push(() => {
      addAgent(OLD)();
      operator.happen(powerOff, 'mini6');
    });
    operator.happen(reconnect, 'mini6');
    const { plan, apply } = await merge(unrelated);
    expect([listAnnounced(plan), apply.restarted]).toEqual([['mini6'], ['mini6']]);
  });

  test('through its removal keeps a check from saying that there is nothing to do', async () => {
    const { operator, session, push, merge, unrelated } = await upgradingOwner();
    operator.happen(powerOff, 'mini5');
    await push(() => operator.declare('deleted', 'mini5'));
    operator.happen(reconnect, 'mini5');
    const { plan } = await merge(unrelated);
    expect(plan.check.title).toBe('No role changes. If a removed host has come back, the apply stops k3s there.');
    expect(session.state.machines.mini5.agent).not.toBe('runs');
  });

  test('makes the check of its promotion red, until a run has reached it', async () => {
    const { on, session, operator, propose, enable, unrelated } = await upgradingOwner();
    operator.happen(powerOff, 'mini5');
    await on.nightly();
    const title = expect.stringMatching(/^mini5 was unreachable at .* UTC, so this merge would be refused\.$/);
    expect((await propose(unrelated)).check.title).toMatch(/^Nothing to do/);
    // If the host is dead, a manual run turns fleet-role off without it, and needs this commit.
    expect((await propose(enable(false))).check).toMatchObject({ conclusion: 'success', title });
    const red = await on.propose('move', () => session.run('move mini3 mini5'));
    expect(red.check).toMatchObject({ conclusion: 'failure', title });
    expect(textOf(red)).not.toContain('Merge to apply');
    operator.happen(reconnect, 'mini5');
    await on.manual({ mode: 'status' });
    expect([isGreen(await on.pullRequest('move')), isGreen(await on.merge('move'))]).toEqual([true, true]);
    expect(textOf(red)).not.toContain('replace-a-dead-server');
  });
});

test('the check of an edit that deletes a dead server links to its replacement, which works', SLOW, async () => {
  const { on, operator, session, propose, merge } = await upgradingOwner();
  operator.happen(powerOff, 'mini2');
  await on.nightly();
  const deletion = await propose(() => {
    operator.declare('server', 'mini4');
    operator.declare('deleted', 'mini2');
  });
  expect(textOf(deletion)).toContain('repair-server.md#replace-a-dead-server');
  const { plan, apply } = await merge(() => session.run('move mini2 mini4 --lost'));
  expect([plan, apply].map(isGreen)).toEqual([true, true]);
});

test.each([
  ['mini5', stopEngine],
  ['mini2', loseDatastore],
])('a bump is red while %s is blocked (%o), but what may repair that host is not', SLOW, async (host, event) => {
  const { on, operator, session, merge, propose, declare, unrelated } = await upgradingOwner();
  operator.happen(event, host);
  await on.nightly();
  expect(isGreen(await propose(unrelated))).toBe(true);
  // While a server is blocked, any move may be a part of its replacement.
  expect(isGreen(await propose(() => session.run('move mini3 mini5')))).toBe(host === 'mini2');
  const { plan, apply } = await merge(declare(PATCH));
  expect([isGreen(plan), plan.check.title, apply.result]).toEqual([
    false,
    expect.stringContaining(`${host} was unusable`),
    'refused',
  ]);
  expect(textOf(plan)).toContain('A status shows the fix.');
  expect(textOf(await on.manual({ mode: 'status' }))).toMatch(/colima start|mode: rejoin|Docker/);
});

describe('after a terminal has applied a commit of another branch', SLOW, () => {
  /** Applies an edit from the branch `urgent`, and lets a night pass. Returns that commit. */
  async function applyFromBranch({ on, session }: UpgradingOwner, edit: () => unknown): Promise<string> {
    await on.propose('urgent', edit);
    session.switchTo('urgent');
    await session.run('apply');
    session.switchTo('main');
    await on.nightly();
    return on.sha('urgent');
  }

  /** Opens the pull request `bump`, and returns the text of its red check. */
  async function proposeRefusedBump({ on, declare }: UpgradingOwner, applied: string): Promise<string> {
    const job = await on.propose('bump', declare(PATCH));
    expect([isGreen(job), job.check.title]).toEqual([false, expect.stringContaining(applied.slice(0, 12))]);
    expect(textOf(job)).not.toMatch(/Merge to apply|unapplied/);
    return textOf(job);
  }

  async function expectBumpToWork({ on, running }: UpgradingOwner): Promise<void> {
    const plan = await on.pullRequest('bump');
    expect([isGreen(plan), listAnnounced(plan)]).toEqual([true, ALL]);
    expect(textOf(plan)).not.toMatch(/promote|unapplied|takes back|squash/i);
    expect([isGreen(await on.merge('bump', 'squash')), running()]).toEqual([true, Array(5).fill(PATCH)]);
  }

  test('other edits are red until that branch is merged, and its own check warns against a squash', async () => {
    const owner = await upgradingOwner();
    const { on, session, propose, updateWorkflow } = owner;
    const applied = await applyFromBranch(owner, () => session.run('move mini3 mini4'));
    const advice = await proposeRefusedBump(owner, applied);
    expect(advice).toContain('Merge that commit into the fleet branch without squashing');
    expect(advice).not.toContain('never pushed');
    expect(textOf(await on.manual({ mode: 'apply' }))).toContain('merge that branch without squashing');
    const workflow = await propose(updateWorkflow);
    expect([isGreen(workflow), textOf(workflow)]).toEqual([true, expect.stringMatching(/^The apply .* is refused/)]);

    const repair = await on.pullRequest('urgent');
    expect([isGreen(repair), listAnnounced(repair)]).toEqual([true, []]);
    expect(repair.check.title).toMatch(/^Merge this without squashing/);
    expect(isGreen(await on.merge('urgent', 'merge'))).toBe(true);
    await expectBumpToWork(owner);
  });

  test('the check of that branch stays green while its merge lacks a host', async () => {
    const owner = await upgradingOwner();
    const { on, operator, push, declare } = owner;
    await applyFromBranch(owner, owner.unrelated);
    await push(declare(PATCH));
    operator.happen(powerOff, 'mini3');
    await on.nightly();
    const repair = await on.pullRequest('urgent');
    expect([isGreen(repair), textOf(repair)]).toEqual([true, expect.not.stringContaining('Merge to apply')]);
  });

  test.each(['a terminal', 'GitHub'])('and that branch was squashed, the advised apply from %s helps', async (from) => {
    const owner = await upgradingOwner();
    const { on, session } = owner;
    const applied = await applyFromBranch(owner, () => session.run('move mini3 mini4'));
    const refused = await on.merge('urgent', 'squash');
    // The ref of the pull request keeps the commit, as on GitHub.
    session.shell('git branch -qD urgent');
    const night = await on.nightly();
    expect([night.check.title, on.github.issues.length]).toEqual([expect.stringContaining(applied.slice(0, 12)), 1]);
    expect(textOf(night)).not.toContain('Nothing to do');
    const wayOut = /If that commit was squashed.*allow-rollback.*for one apply\./.exec(textOf(refused))[0];
    expect(await proposeRefusedBump(owner, applied)).toContain(`${wayOut} After that apply, run`);
    if (from === 'a terminal') await session.run('apply --allow-rollback');
    else await on.manual({ mode: 'apply' }, { inputs: { 'allow-rollback': 'true' } });
    await on.manual({ mode: 'status' });
    await expectBumpToWork(owner);
  });

  test('that was never pushed, the check asks for the push', async () => {
    const owner = await upgradingOwner();
    const { on, session, unrelated } = owner;
    const applied = await applyFromBranch(owner, unrelated);
    session.shell(`git clone -q --no-local --bare . ../laptop; git branch -qD urgent
      git update-ref -d refs/pull/101/merge; git reflog expire --expire=now --all; git gc -q --prune=now`);
    await on.nightly();
    expect(await proposeRefusedBump(owner, applied)).toContain('push it from the clone that applied it');
    session.shell('git -C ../laptop push -q "$PWD" urgent');
    expect(isGreen(await on.pullRequest('urgent'))).toBe(true);
    expect(isGreen(await on.merge('urgent', 'merge'))).toBe(true);
    await expectBumpToWork(owner);
  });

  test('no check brings back a move that was applied long ago, before or after the repair', async () => {
    const owner = await upgradingOwner();
    const { on, session, push, declare, breakRelease, unrelated } = owner;
    breakRelease(FIX);
    await push(declare(FIX));
    await push(declare(OLD));
    await session.run('move mini3 mini4');
    expect(isGreen(await push(() => {}))).toBe(true);
    const applied = await applyFromBranch(owner, unrelated);
    expect(textOf(await on.pullRequest('urgent'))).not.toMatch(/promote/i);

    // The record still names the applied commit, which is now a second parent, and has another inventory than the tip.
    session.shell('mkdir host_vars; echo "zone: a" >host_vars/mini1.yml');
    session.commit();
    on.mergeWithoutJob('urgent', 'merge');
    expect(on.sha('main^2')).toBe(applied);
    await on.propose('bump', declare(PATCH));
    await expectBumpToWork(owner);
  });
});

test('a check says so if the last run has found the API down', SLOW, async () => {
  const { on, operator, propose, unrelated } = await upgradingOwner();
  await on.nightly();
  for (const host of minis(2, 3)) operator.happen(powerOff, host);
  await on.nightly();
  expect(textOf(await propose(unrelated))).toMatch(
    /^No role changes.*without reading the cluster's state, so the apply of this merge may be refused/s,
  );
});

test('a dead server makes a bump red, but not its replacement or an update of the workflow', SLOW, async () => {
  const { on, operator, session, merge, propose, declare, updateWorkflow } = await upgradingOwner();
  operator.happen(powerOff, 'mini3');
  await on.nightly();
  expect([isGreen(await propose(declare(PATCH))), isGreen(await propose(updateWorkflow))]).toEqual([false, true]);
  const { plan, apply } = await merge(() => session.run('move mini3 mini4 --lost', { answer: () => 'yes' }));
  expect([isGreen(plan), plan.check.title, apply.result]).toEqual([
    true,
    expect.stringMatching(/promote mini4/i),
    'applied',
  ]);
});

test('a server that is taken out makes a bump red until it is back in service', SLOW, async () => {
  const { on, declare } = await upgradingOwner();
  await on.manual({ mode: 'drain', host: 'mini3' });
  const red = await on.propose('bump', declare(PATCH));
  expect([isGreen(red), textOf(red)]).toEqual([false, expect.stringContaining('(mode: uncordon, host: mini3)')]);
  await on.manual({ mode: 'uncordon', host: 'mini3' });
  expect(isGreen(await on.pullRequest('bump'))).toBe(true);
});

test('a bump while fleet-role is off promises no upgrade, and turning it on shows one', SLOW, async () => {
  const { push, merge, declare, enable } = await upgradingOwner({ macs: false });
  await push(enable(false));
  const off = await merge(declare(PATCH));
  expect([off.plan.check.title, off.apply.restarted]).toEqual([
    expect.stringMatching(/is left to your playbook\.$/),
    [],
  ]);
  expect(textOf(off.plan)).not.toMatch(/apply (?:ends by )?upgrad/);
  const { plan, apply } = await merge(enable(true));
  expect([listAnnounced(plan), apply.restarted]).toEqual([ALL, ALL]);
});

test('a bump names a new Mac, and promises no order', SLOW, async () => {
  const { on, merge, declare, addAgent } = await upgradingOwner();
  await on.nightly();
  const { plan, apply } = await merge(() => {
    addAgent(OLD)();
    declare(PATCH)();
  });
  expect([listAnnounced(plan), apply.restarted]).toEqual(Array(2).fill([...ALL, 'mini6']));
  expect(textOf(plan)).not.toMatch(/in that order|Nothing (?:else )?restarts/);
});

describe('a stop for review', SLOW, () => {
  test('outlasts a nightly check, and makes other edits red until the advised run', async () => {
    const { on, session, unrelated } = await upgradingOwner();
    for (const host of ['mini4', 'mini5']) await on.propose(host, () => session.run(`move mini3 ${host}`));
    await on.merge('mini4');
    // The stop is a field of the record, so the report's words do not matter.
    (await on.merge('mini5')).check.history.at(-1).output.summary = 'Stopped.';
    await on.nightly();
    const red = await on.propose('other', unrelated);
    expect([isGreen(red), textOf(red)]).toEqual([
      false,
      expect.stringMatching(/awaits review.*mode: apply\), and re-run this check/s),
    ]);
    await on.manual({ mode: 'apply' });
    expect([isGreen(await on.pullRequest('other')), isGreen(await on.merge('other'))]).toEqual([true, true]);
  });

  test('is still read from the report of an earlier release', async () => {
    const owner = await upgradingOwner();
    const { on, session } = owner;
    for (const host of ['mini4', 'mini5']) await on.propose(host, () => session.run(`move mini3 ${host}`));
    for (const host of ['mini4', 'mini5']) await on.merge(host);
    dropRecords(owner);
    expect((await owner.propose(owner.unrelated)).check.title).toMatch(
      /^Merging does not apply a change that awaits review/,
    );
  });
});

describe('without a record', SLOW, () => {
  test.each([dropRecords, expireChecks])('a check says what it assumes, and names every node: %o', async (lose) => {
    const owner = await upgradingOwner();
    await owner.push(owner.declare(MINOR), NO_IMAGE);
    await owner.on.nightly();
    lose(owner);
    const { plan, apply } = await owner.merge(owner.unrelated);
    expect([listAnnounced(plan), apply.restarted]).toEqual([ALL, ALL]);
    expect(plainTextOf(plan.check)).toMatch(/^No role changes\..*No state record was found/s);
  });

  test('the refused move of a direct push is not retried', async () => {
    const owner = await upgradingOwner({ macs: false });
    const { operator } = owner;
    operator.happen(powerOff, 'mini5');
    await owner.push(() =>
      owner.session.shell("sed -i 's/mini2:/x:/; s/mini5:/mini2:/; s/ x:/ mini5:/' inventory.yml"),
    );
    operator.happen(reconnect, 'mini5');
    expireChecks(owner);
    const { apply } = await owner.merge(owner.unrelated);
    expect([apply.check.title, apply.restarted]).toEqual([expect.stringMatching(/^Stopped before any change/), []]);
  });
});

test('an apply goes by the cluster, whatever a record says', SLOW, async () => {
  const { on, merge, unrelated } = await upgradingOwner();
  const { output } = (await on.nightly()).check.history.at(-1);
  output.text = output.text.replace(OLD, 'v1.34.1+k3s1');
  const { plan, apply } = await merge(unrelated);
  expect([listAnnounced(plan), apply.result, apply.restarted]).toEqual([ALL, 'unchanged', []]);
});

test('the record of a run that has ended last counts, although its commit is older', SLOW, async () => {
  const { on, session, push, propose, declare, unrelated } = await upgradingOwner();
  const { check } = await push(declare(PATCH), failing('await-workloads', 'mini2'));
  session.shell('echo text >README.md');
  session.commit();
  await on.manual({ mode: 'status' });
  // The status has seen mini2 in its turn, and the run of the earlier commit then finishes.
  const last = (await on.manual({ mode: 'upgrade' })).check;
  Object.assign(last, { headSha: check.headSha });
  expect((await propose(unrelated)).check.title).toMatch(/^Nothing to do/);
});

test('an apply asks for the check runs of an earlier commit once, for all of its hosts', SLOW, async () => {
  const { on, session, push, unrelated } = await upgradingOwner();
  await on.propose('older', unrelated);
  const swap = () => session.shell("sed -i 's/mini3:/x:/; s/mini4:/mini3:/; s/ x:/ mini4:/' inventory.yml");
  const { check } = await push(swap, { inject: () => 'fail' });
  on.github.requests.length = 0;
  expect((await on.merge('older')).check.summary).toContain('whose apply has not succeeded');
  expect(on.github.requests.filter(({ path }) => path.endsWith(`${check.headSha}/check-runs`))).toHaveLength(1);
});
