import { describe, expect, test } from 'vitest';
import {
  acceptSwap,
  readWait,
  speaksOfUnfinishedSwap,
  turnVoteOnlyOff,
  VOTE_ONLY_VARIABLE,
} from '../../model/collection/advice.js';
import { DOMAIN, HOUR, MINUTE } from '../../model/collection/cluster.js';
import { Macs, type Run } from '../../model/collection/macs.js';
import { VOTE_ONLY } from '../../model/collection/role-controller.js';
import { DESIRED_ROLE } from '../../model/collection/swap.js';
import { loseDatastore } from '../../model/events.js';
import { FIX, PATCH } from './upgrading-owner.js';

// fleet-role beside the role controller, the host agents and the playbook of exadev.github_runner.

const STATUS = { mode: 'status' };
const APPLY = { mode: 'apply' };

function expectGreen(run: Run): Run {
  expect(run.isGreen, run.text).toBe(true);
  return run;
}

/** The lines of a report that have the warning `node-tainted`. */
const taintWarningsOf = ({ text }: Run): string =>
  String(text.split('\n').filter((line) => line.includes('node-tainted')));

describe('the Lease of a failed run', () => {
  async function afterFailedPlaybook() {
    const macs = await Macs.start({ hosts: 3, voteOnly: false });
    macs.failPlaybook('mini3');
    return { macs, cluster: macs.cluster, expiresAt: macs.lease.expiresAt };
  }

  test('a merge is applied at once five hours after a playbook run has left it', async () => {
    const { macs, cluster } = await afterFailedPlaybook();
    cluster.pass(5 * HOUR);
    const { startedAt, lockedAt } = expectGreen(await macs.upgrade(PATCH));
    expect(lockedAt - startedAt).toBeLessThan(2 * MINUTE);
  });

  test('no node is stopped while it has not expired', async () => {
    const { macs } = await afterFailedPlaybook();
    const { text, restarted, lockedAt } = await macs.upgrade(PATCH);
    expect(text).toContain('locked by server-turn/mini3');
    expect([restarted, lockedAt]).toEqual([[], undefined]);
  });

  test('a waiting run takes it between five and ten minutes after its expiry', async () => {
    const { macs, cluster, expiresAt } = await afterFailedPlaybook();
    cluster.pass(expiresAt - cluster.now - 10 * MINUTE);
    const { lockedAt } = expectGreen(await macs.upgrade(PATCH));
    expect(lockedAt - expiresAt).toBeGreaterThanOrEqual(5 * MINUTE);
    expect(lockedAt - expiresAt).toBeLessThanOrEqual(10 * MINUTE);
  });

  test('status reports the lock for as long as a run would wait for it', async () => {
    const { macs, cluster, expiresAt } = await afterFailedPlaybook();
    cluster.pass(expiresAt - cluster.now + 2 * MINUTE);
    expect((await macs.manual(STATUS)).check.summary).toContain('holds the lock');
    cluster.pass(8 * MINUTE);
    expect(expectGreen(await macs.manual(STATUS)).check.summary).not.toContain('holds the lock');
  });

  test('the nightly check names a broken server, and a rejoin repairs it', async () => {
    const { macs, cluster } = await afterFailedPlaybook();
    cluster.pass(5 * HOUR);
    cluster.state = loseDatastore(cluster.state, 'mini2');
    expect((await macs.nightly()).text).toContain('mini2');
    expectGreen(await macs.manual({ mode: 'rejoin', host: 'mini2' }));
  });

  test("a failed host agent's is taken too", async () => {
    const macs = await Macs.start();
    macs.agents.mini5.changeSettings({ fails: true });
    macs.cluster.pass(HOUR);
    expect(macs.lease.holder).toContain('host-agent/mini5');
    expect(expectGreen(await macs.manual({ mode: 'restart', host: 'mini4' })).restarted).toEqual(['mini4']);
  });
});

describe('a swap whose controller is down', () => {
  async function interrupted(hours: number, step?) {
    const macs = await Macs.start();
    expect(macs.interruptSwap('mini2', 'mini4', step)).toBe(true);
    macs.cluster.pass(hours * HOUR);
    return macs;
  }

  test.each([1, 48])('no role changes after %i h, and the swap then ends with three voters', async (hours) => {
    const macs = await interrupted(hours);
    const { text, restarted } = await macs.move('mini2', 'mini5');
    macs.finishSwap();
    expect(macs.cluster.voters).toEqual(['mini1', 'mini3', 'mini4']);
    expect(restarted).toEqual([]);
    expect(speaksOfUnfinishedSwap(text), text).toBe(true);
    expect(text).not.toContain('delete lease');
  });

  test('no role changes either after a playbook run has taken its expired Lease', async () => {
    const macs = await interrupted(1);
    macs.failPlaybook('mini3');
    macs.cluster.pass(7 * HOUR);
    const { text } = await macs.move('mini2', 'mini5');
    macs.finishSwap();
    expect(macs.cluster.voters, text).toEqual(['mini1', 'mini3', 'mini4']);
  });

  test('status names it', async () => {
    const { text, isGreen } = await (await interrupted(1)).manual(STATUS);
    expect([isGreen, speaksOfUnfinishedSwap(text)], text).toEqual([false, true]);
  });

  // The hosts still match the inventory at the step `drain`, and no longer at `evict`.
  test.each(['drain', 'evict'])('the nightly check names it at the step %s', async (step) => {
    const { text } = await (await interrupted(1, step)).nightly();
    expect(speaksOfUnfinishedSwap(text), text).toBe(true);
  });

  test('once it has ended, the printed edit accepts it', async () => {
    const macs = await interrupted(1);
    macs.finishSwap();
    expectGreen(await acceptSwap(macs, (await macs.manual(APPLY)).text));
    expect(macs.cluster.voters).toEqual(['mini1', 'mini3', 'mini4']);
  });
});

describe('with automatic swaps', () => {
  async function expectNoSwap(work: (macs: Macs) => Promise<Run>) {
    const macs = await Macs.start({ dryRun: false });
    expectGreen(await work(macs));
    macs.cluster.pass(2 * HOUR);
    expect(macs.controller.swaps).toEqual([]);
  }

  test('a server that crashes is swapped out', async () => {
    const macs = await Macs.start({ dryRun: false });
    macs.reboot('mini2');
    macs.cluster.pass(HOUR);
    expect(macs.cluster.voters).toEqual(['mini1', 'mini3', 'mini4']);
  });

  test('a server that its host agent restarts stays', async () => {
    const { agents, cluster, controller } = await Macs.start({ dryRun: false });
    agents.mini2.changeSettings();
    cluster.pass(HOUR);
    expect([cluster.stops.mini2.length, controller.swaps]).toEqual([1, []]);
  });

  test('a restart of one server causes none', () =>
    expectNoSwap((macs) => macs.manual({ mode: 'restart', host: 'mini2' })));

  test('a trial upgrade of one server causes none', () =>
    expectNoSwap(async (macs) => {
      macs.declare(PATCH);
      macs.operator.session.commit();
      return macs.manual({ mode: 'upgrade', host: 'mini2' });
    }));

  test('a reboot between a drain and an uncordon causes none', () =>
    expectNoSwap(async (macs) => {
      expectGreen(await macs.manual({ mode: 'drain', host: 'mini2' }));
      macs.cluster.pass(5 * MINUTE);
      macs.reboot('mini2');
      macs.cluster.pass(5 * MINUTE);
      return macs.manual({ mode: 'uncordon', host: 'mini2' });
    }));

  test("a restart is marked in the host agent's format", async () => {
    const macs = await Macs.start({ dryRun: false });
    expectGreen(await macs.manual({ mode: 'restart', host: 'mini2' }));
    const mark = macs.cluster.annotationsOf('mini2')[`${DOMAIN}host-agent-restarted`];
    // jq's `fromdateiso8601` accepts no fraction of a second.
    expect(mark).toMatch(/^[-\d]{10}T[:\d]{8}Z$/);
  });
});

describe('a move', () => {
  test('of the first server, with an upgrade, restarts each node that keeps its role once', async () => {
    const macs = await Macs.start();
    const { restarted } = expectGreen(await macs.move('mini1', 'mini4', PATCH));
    expect(restarted).toEqual(['mini1', 'mini1', 'mini2', 'mini3', 'mini4', 'mini4', 'mini5']);
  });

  test('that undoes a swap leaves no label for which a host agent refuses its node', async () => {
    const macs = await Macs.start();
    const { cluster, agents } = macs;
    macs.controller.request('mini3', 'mini4');
    cluster.pass(7 * HOUR);
    expect(cluster.labelsOf('mini4')[DESIRED_ROLE]).toBe('server');
    expectGreen(await acceptSwap(macs, (await macs.manual(APPLY)).text));
    expectGreen(await macs.move('mini4', 'mini3'));
    for (const agent of [agents.mini3, agents.mini4]) {
      cluster.pass(HOUR);
      agent.changeSettings();
      cluster.pass(5 * MINUTE);
      expect([agent.refusals, agent.state]).toEqual([[], 'idle']);
    }
  });
});

describe('the taint vote-only', () => {
  async function upgradedThreeHoursAgo(settings) {
    const macs = await Macs.start(settings);
    expect(expectGreen(await macs.upgrade(PATCH)).text).not.toContain('node-tainted');
    macs.cluster.pass(3 * HOUR);
    return macs;
  }

  test('a second upgrade of five Macs names each server that it has closed', async () => {
    const macs = await upgradedThreeHoursAgo({ hosts: 5 });
    const warnings = taintWarningsOf(expectGreen(await macs.upgrade(FIX)));
    expect(macs.scheduler.openNodes).toEqual(['mini4', 'mini5']);
    for (const word of [VOTE_ONLY, 'role controller', 'mini1', 'mini2', 'mini3']) expect(warnings).toContain(word);
    expect(warnings).not.toMatch(/mini[45]/);
  });

  test('a server that is closed after its uncordon is not called back in service', async () => {
    const macs = await upgradedThreeHoursAgo({ hosts: 5 });
    expectGreen(await macs.manual({ mode: 'drain', host: 'mini2' }));
    macs.reboot('mini2');
    const run = expectGreen(await macs.manual({ mode: 'uncordon', host: 'mini2' }));
    expect(taintWarningsOf(run)).toContain(VOTE_ONLY);
    expect(run.text).not.toContain('back in service');
  });

  test('any other taint that a node gains during its restart is named too, unlike one that it had before', async () => {
    const macs = await Macs.start();
    const { cluster } = macs;
    cluster.taint('mini5', 'example.com/old', 'true');
    cluster.actors.push(() => cluster.isReady('mini5') || cluster.taint('mini5', 'example.com/new', 'true'));
    const warnings = taintWarningsOf(expectGreen(await macs.manual({ mode: 'restart', host: 'mini5' })));
    expect(warnings).toContain('example.com/new');
    expect(warnings).not.toContain('example.com/old');
  });

  describe('a second upgrade of three Macs', () => {
    async function refused() {
      const macs = await upgradedThreeHoursAgo({ hosts: 3 });
      const { text, restarted } = await macs.upgrade(FIX);
      expect(restarted, text).toEqual([]);
      expect(text).toContain('pod-placement');
      expect(text).not.toMatch(/give this release up/i);
      return { macs, text };
    }

    async function expectUpgrade(macs: Macs) {
      expect(expectGreen(await macs.manual(APPLY)).restarted).toEqual(macs.cluster.nodes);
      expect(macs.scheduler.openNodes).not.toEqual([]);
    }

    test('is refused, and is green after the wait that the refusal gives', async () => {
      const { macs, text } = await refused();
      expect(readWait(text), text).toBeLessThanOrEqual(3 * HOUR + 5 * MINUTE);
      macs.cluster.pass(readWait(text));
      await expectUpgrade(macs);
    });

    test('is refused, and is green once the variable that the refusal names is off', async () => {
      const { macs, text } = await refused();
      expect(text).toContain(VOTE_ONLY_VARIABLE);
      turnVoteOnlyOff(macs);
      await expectUpgrade(macs);
    });
  });

  // The controller tolerates no taint. Once its pod is Pending, no taint is lifted, whatever arc.yml deploys.
  test('a restart does not evict the role controller while every node is closed', async () => {
    const macs = await Macs.start({ hosts: 3 });
    const { cluster, controller, scheduler } = macs;
    for (const node of [...cluster.nodes, ...cluster.nodes]) macs.reboot(node);
    expect(controller.closedNodes).toEqual(cluster.nodes);
    const { text, restarted } = await macs.manual({ mode: 'restart', host: 'mini3' });
    expect(restarted, text).toEqual([]);
    cluster.pass(HOUR);
    expect(scheduler.openNodes).toEqual(cluster.nodes);
  });

  test('nor does it while the only node without the taint has the cordon of a failed host agent', async () => {
    const macs = await Macs.start({ hosts: 4 });
    const { cluster, scheduler, agents } = macs;
    agents.mini4.changeSettings({ fails: true });
    cluster.pass(MINUTE);
    scheduler.evictFrom('mini4');
    cluster.pass(HOUR);
    for (const node of [...cluster.voters, ...cluster.voters]) macs.reboot(node);
    expect(scheduler.openNodes).toEqual([]);
    const { text, restarted } = await macs.manual({ mode: 'restart' });
    expect(restarted, text).toEqual([]);
  });

  test('an upgrade that it stops all the same names it, and does not blame the release', async () => {
    const macs = await upgradedThreeHoursAgo({ hosts: 3, voteOnly: false });
    const { cluster, controller, scheduler } = macs;
    scheduler.pinPodTo('mini2');
    // arc.yml turns the setting on after the preflight checks.
    cluster.actors.push(() => cluster.nodes.every(cluster.isReady) || controller.deploy({ voteOnly: true }));
    const { text, isGreen, restarted } = await macs.upgrade(FIX);
    expect([isGreen, restarted], text).toEqual([false, ['mini2']]);
    expect(text).toContain(VOTE_ONLY);
    expect(text).not.toMatch(/give this release up/i);
  });
});
