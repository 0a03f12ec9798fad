import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { probeCluster } from '#adapters/kubernetes/preflight.js';
import { type Job, OnGitHub } from '../../docs/on-github.js';
import { exampleHosts, INVENTORY, MAC_INVENTORY } from '../../docs/samples/samples.js';
import { Session } from '../../docs/session.js';
import { plainTextOf } from '../../helpers/check-text.js';
import type { Hooks } from '../../model/clients.js';
import { crashLoop, powerOff, putBack, reconnect, repair } from '../../model/events.js';
import { withVersions } from '../../model/maintenance.js';
import { flat } from './five-hosts.js';

// With `fleet_role_upgrade`, an apply ends with an upgrade. In the model, the second server is the first to restart.

const [OLD, NEW, NEWER, MINOR] = ['v1.34.0+k3s1', 'v1.34.1+k3s1', 'v1.34.2+k3s1', 'v1.35.4+k3s1'];
const MACS = {
  prefix: 'mini',
  systemd: false,
  inventory: MAC_INVENTORY,
  variable: 'github_runner_cluster_k3s_version',
};
const SYSTEMD = { prefix: 'node', systemd: true, inventory: INVENTORY, variable: 'k3s_version' };
const SETTING = '    fleet_role_upgrade: true\n';

/** The collection accepts only the tag of the image. */
const spell = (layout: typeof MACS, version: string) => (layout.systemd ? version : version.replace('+', '-'));

async function fleet(layout = MACS, { version = OLD, setting = SETTING, servers = 3 } = {}) {
  const line = (text: string) => `    ${layout.variable}: ${spell(layout, text)}\n`;
  const hosts = withVersions(exampleHosts({ ...layout, servers, agents: 5 - servers }), version);
  const session = await Session.start(`${layout.inventory}${setting}${line(version)}`, hosts);
  onTestFinished(() => session.close());
  await session.adopt();
  session.state = withVersions(session.state, version);

  const each = <T>(key: string): T[] => Object.values(session.state.machines).map(({ k3s }) => k3s?.[key]);
  let comments = 0;
  return {
    session,
    declare: (from: string, to: string) => session.edit(`-${line(from)}+${line(to)}`),
    remove: (from: string) => session.edit(`-${line(from)}`),
    editSomethingElse: () => session.shell(`echo '    unrelated_${comments++}: 1' >> inventory.yml`),
    running: () => each<string>('running'),
    installed: () => each<string>('installed'),
    starts: () => each<number>('starts'),
    breakRelease(brokenRelease: string | undefined) {
      session.state = { ...session.state, brokenRelease };
    },
    run: async (words: string, exitCode = 0, hooks: Hooks = {}) =>
      flat(await session.run(words, { exitCode, ...hooks })),
  };
}

/** The old release cannot be put back, so the node stays down. */
const NO_ROLLBACK: Hooks = { inject: (step) => (step.replacesFailed ? 'fail' : undefined) };
const all = <T>(value: T): T[] => Array(5).fill(value);
const summaryOf = ({ check }: Job) => plainTextOf(check);

describe.each([
  ['Macs', MACS],
  ['systemd', SYSTEMD],
])('on %s', { timeout: 120_000 }, (_, layout) => {
  const names = (...numbers: number[]) => numbers.map((each) => `${layout.prefix}${each}`);

  test('a pull request shows the upgrade, and its merge restarts each node once', async () => {
    const { session, declare, running, starts } = await fleet(layout);
    const on = await OnGitHub.of(session);
    const proposal = await on.propose('bump', () => declare(OLD, NEW));
    expect(proposal.check).toMatchObject({ conclusion: 'success', title: expect.stringContaining(`to k3s ${NEW}`) });
    for (const text of [
      `k3s changes from ${OLD} to ${NEW}.`,
      `(https://github.com/k3s-io/k3s/releases/tag/${NEW})`,
      `one at a time: ${names(1, 2, 3, 4).join(', ')} and`,
      'any server failure makes the API unavailable',
      'Merge to apply.',
    ])
      expect(summaryOf(proposal)).toContain(text);
    expect(starts()).toEqual(all(0));

    const order: string[] = [];
    const inject: Hooks['inject'] = ({ action, host }) => void (action === 'restart-service' && order.push(host));
    const { check } = await on.merge('bump', 'squash', { inject });
    expect(check).toMatchObject({ conclusion: 'success', title: expect.stringMatching(/^Applied: Upgrade/) });
    expect(order).toEqual(names(2, 3, 1, 4, 5));
    expect([running(), starts()]).toEqual([all(NEW), all(1)]);
    expect((await on.nightly()).check.conclusion).toBe('success');
  });

  test('a release that crashes is rolled back on the first node, no merge retries it, and its revert passes', async () => {
    const { session, declare, editSomethingElse, breakRelease, installed, starts, run } = await fleet(layout);
    const on = await OnGitHub.of(session);
    breakRelease(NEW);
    await on.propose('bump', () => declare(OLD, NEW));
    const failed = await on.merge('bump');
    expect(failed.check.conclusion).toBe('failure');
    expect(summaryOf(failed).split(/ *\n+/).slice(0, 5)).toEqual([
      `The upgrade to ${NEW} failed on ${names(2)}, which is back on ${OLD}.`,
      `k3s on ${names(2)} logged: no space left on device`,
      'The control plane works: 3 of 3 servers are healthy. No other node was changed.',
      '- To retry, fix that and run the workflow (mode: upgrade).',
      '- To give this release up, revert its commit.',
    ]);
    expect(summaryOf(failed)).not.toContain('rejoin');
    const afterFailure = [all(OLD), [0, 2, 0, 0, 0]];
    expect([installed(), starts()]).toEqual(afterFailure);

    expect((await on.propose('other', editSomethingElse)).check.conclusion).toBe('failure');
    expect((await on.merge('other')).check.conclusion).toBe('failure');
    expect((await on.propose('revert', () => declare(NEW, OLD))).check.conclusion).toBe('success');
    expect((await on.merge('revert')).check.conclusion).toBe('success');
    expect([installed(), starts()]).toEqual(afterFailure);
    expect(await run('status')).toMatch(/is healthy\..*\(the current commit\)/);
  });

  test('the advised merge brings a server back that a minor release has left down', async () => {
    const { session, declare, breakRelease, installed } = await fleet(layout);
    const on = await OnGitHub.of(session);
    breakRelease(MINOR);
    await on.propose('bump', () => declare(OLD, MINOR));
    expect(summaryOf(await on.merge('bump'))).toContain(`declare ${spell(layout, OLD)} again, and merge that.`);
    await on.propose('revert', () => declare(MINOR, OLD));
    const { check } = await on.merge('revert');
    expect([check.title, installed()]).toEqual([`Applied: Repair ${names(2)} with k3s ${OLD}.`, all(OLD)]);
  });
});

describe('a pull request', { timeout: 120_000 }, () => {
  test('fails for a version that the upgrade would refuse', async () => {
    const from = 'v1.33.6+k3s1';
    const { session, declare } = await fleet(MACS, { version: from });
    const on = await OnGitHub.of(session);
    for (const [to, cause] of [
      [MINOR, 'skips a minor release'],
      ['v1.34.7+k3s1', 'without passing through etcd 3.5.26'],
      ['v1.33.7+k3s3', 'On mini4, mini5, k3s v1.33.7+k3s3 gives the kubelet a wrong address'],
    ] as const) {
      const job = await on.propose(`to-${to}`, () => declare(from, to));
      expect(job.check.conclusion, to).toBe('failure');
      expect(summaryOf(job)).toContain(cause);
      expect(summaryOf(job)).not.toContain('To proceed anyway');
      expect(summaryOf(job)).toContain('fleet_role_upgrade: false');
    }
    const advised = await on.propose('advised', () => {
      declare(from, 'v1.33.7+k3s3');
      session.edit(`-${SETTING}+${SETTING.replace('true', 'false')}`);
    });
    expect(advised.check.conclusion).toBe('success');
  });

  test.each([
    ['v1.37.1', 'v1.38.0', SETTING, 0, 'is newer than v1.37'],
    ['v1.37.1', 'v1.38.0', '', 0, 'is newer than v1.37'],
    ['v1.34.7', 'v1.36.4', SETTING, 1, 'already run the declared release, set fleet_role_upgrade: false'],
    ['v1.29.3', 'v1.30.9', SETTING, 1, 'Set fleet_role_upgrade: false'],
    ['v1.29.3', 'v1.29.9', '', 0, 'cannot upgrade k3s older than 1.30.3'],
  ])('from %s to %s names the limit (%#)', async (from, to, setting, exitCode, text) => {
    const inventory = `${INVENTORY}    fleet_role_enabled: true\n${setting}    k3s_version: ${from}+k3s1\n`;
    const session = await Session.start(inventory, exampleHosts());
    onTestFinished(() => session.close());
    session.edit(`-${from}+k3s1\n+${to}+k3s1\n`);
    const screen = flat(await session.run('plan', { exitCode }));
    expect(screen).toContain(text);
    if (from.startsWith('v1.29')) expect(screen).not.toContain('"fleet-role upgrade"');
  });

  test('after a crash on an agent, says what a later release and the advised host variables do', async () => {
    const { session, declare, editSomethingElse, running } = await fleet(SYSTEMD);
    const on = await OnGitHub.of(session);
    await on.propose('other', editSomethingElse);
    await on.merge('other');
    session.state = { ...session.state, brokenRelease: NEW, breaksOnlyAgents: true };
    await on.propose('bump', () => declare(OLD, NEW));
    await on.merge('bump');
    expect((await on.propose('next', () => declare(NEW, NEWER))).check.title).toMatch(/^Upgrade node1.*node5/);
    const back = await on.propose('back', () => {
      for (const name of ['node4', 'node5']) session.edit(`-${name}:\n+${name}: { k3s_version: ${OLD} }\n`);
    });
    expect([back.check.conclusion, back.check.title]).toEqual(['success', expect.stringMatching(/^Nothing to do/)]);
    expect((await on.merge('back')).check.conclusion).toBe('success');
    expect(running()).toEqual([NEW, NEW, NEW, OLD, OLD]);
  });

  test("warns of a version that the collection's playbook would reject", async () => {
    const { session, run } = await fleet();
    session.edit(`-${spell(MACS, OLD)}\n+${NEW}\n`);
    expect(await run('plan')).toContain(`Set ${MACS.variable}: "${spell(MACS, NEW)}".`);
  });

  test('fails if it keeps the checksum of the old binary', async () => {
    const pin = (digit: string) => `    github_runner_cluster_native_k3s_sha256: "${digit.repeat(64)}"\n`;
    const { session, declare, run } = await fleet(SYSTEMD, { setting: SETTING + pin('a') });
    declare(OLD, NEW);
    expect(await run('plan', 1)).toContain(`still has the checksum of ${OLD}. Set it to that of ${NEW}.`);
    session.edit(`-${pin('a')}+${pin('b')}`);
    await run('plan');
  });

  test('has the upgrade in the steps of its plan, after the role changes', async () => {
    const { session, declare } = await fleet();
    await session.run('move mini3 mini4');
    declare(OLD, NEW);
    const screen = await session.run('plan --json');
    const [{ purpose, steps, impact }] = JSON.parse(screen.slice(screen.indexOf('\n{'))).clusters;
    expect(purpose.map(({ kind }) => kind).toSorted()).toEqual(['demote', 'promote', 'upgrade']);
    expect(steps.map(({ number }) => number)).toEqual(steps.map((_, index) => index + 1));
    const restarts = steps.filter(({ action }) => action === 'restart-service');
    expect(restarts.map(({ host, role, value }) => `${host} ${role} ${value}`)).toEqual([
      ...['mini1', 'mini2', 'mini4'].map((name) => `${name} server ${NEW}`),
      ...['mini3', 'mini5'].map((name) => `${name} agent ${NEW}`),
    ]);
    expect(restarts[0].why).toContain(OLD);
    expect(restarts[0].number).toBeGreaterThan(steps.findLast(({ action }) => action === 'start-service').number);
    expect(impact.restarted).toHaveLength(5);
  });

  test('says how long the API of an only server is down, and its apply needs no option', async () => {
    const inventory = INVENTORY.replace(/( +node2:\n +node3:\n)(.*?)( +node4:)/s, '$2$1$3');
    const { session, declare, running, run } = await fleet({ ...SYSTEMD, inventory }, { servers: 1 });
    declare(OLD, NEW);
    expect(await run('plan')).toContain('The API is unavailable for about a minute while node1 restarts.');
    session.commit();
    await run('apply');
    expect(running()).toEqual(all(NEW));
  });

  test('says what setting the variable, or removing the version, does', async () => {
    const { session, declare, remove, running, run } = await fleet(SYSTEMD, { setting: '' });
    declare(OLD, NEW);
    session.commit();
    expect(await run('apply')).toContain('is left to "fleet-role upgrade"');
    expect(running()).toEqual(all(OLD));

    session.shell(`printf '${SETTING}' >> inventory.yml`);
    expect(await run('plan')).toContain(`the apply upgrades any node that runs an older release than ${NEW}`);
    remove(NEW);
    const removed = await run('plan');
    expect(removed).toContain('Declare the release that the nodes should run.');
    expect(removed).not.toContain('"fleet-role upgrade"');
    session.commit();
    await run('apply');
    expect(running()).toEqual(all(OLD));
  });
});

describe('an apply', { timeout: 120_000 }, () => {
  test('changes roles first, after a single confirmation, and a dry run changes nothing', async () => {
    const { session, declare, running, starts, run } = await fleet();
    await session.run('move mini3 mini4');
    declare(OLD, NEW);
    session.commit();
    expect(await run('apply --dry-run')).toMatch(/Promote mini4.*Upgrade mini2, mini4, mini1, mini3 and mini5/);
    expect(starts()).toEqual(all(0));
    const screen = await run('apply');
    expect(screen.match(/Type yes/g)).toHaveLength(1);
    expect(screen).toMatch(/mini3 left etcd.*Drained mini2/);
    expect(running()).toEqual(all(NEW));
  });

  test('is refused beside an idle Plan for k3s, of which an upgrade only warns', async () => {
    const { session, declare, running, run } = await fleet();
    const withPlan = (image: string) => ({
      prepare() {
        const items = [{ metadata: { namespace: 'system-upgrade', name: 'servers' }, spec: { upgrade: { image } } }];
        const kubectl = { run: async () => [{ kind: 'ok', text: JSON.stringify({ items }) }] };
        const factory = vi.mocked(clusterModule.createClusterApi);
        const api = factory(null, {});
        const probe = async (servers) => ({
          ...(await api.probe(servers)),
          upgrades: (await probeCluster(kubectl, new Map())).upgrades,
        });
        factory.mockReturnValue({ ...api, probe });
      },
    });
    declare(OLD, NEW);
    session.commit();
    await run('apply --dry-run', 0, withPlan('example.org/k3s/debian'));
    expect(await run('apply --ignore-preflight clock-skew', 1, withPlan('rancher/k3s-upgrade'))).toMatch(
      /Plan for k3s \(system-upgrade\/servers\).*--ignore-preflight clock-skew,upgrade-running/,
    );
    expect(running()).toEqual(all(OLD));
    expect(await run('upgrade', 0, withPlan('rancher/k3s-upgrade'))).toContain('has a Plan for k3s');
  });

  test('upgrades nothing after a role change that has failed', async () => {
    const { session, declare, installed, run } = await fleet();
    await session.run('move mini3 mini4');
    declare(OLD, NEW);
    session.commit();
    await run('apply', 1, { failing: 'await-voter' });
    expect(installed()).toEqual(all(OLD));
  });

  test('leaves a sleeping agent to a later apply, also across the next release', async () => {
    const { session, declare, running, starts, run } = await fleet();
    session.state = powerOff(session.state, 'mini5');
    for (const [from, to] of [
      [OLD, NEW],
      [NEW, NEWER],
    ] as const) {
      declare(from, to);
      session.commit();
      expect(await run('apply')).toContain(`The first apply that reaches it restarts it with k3s ${to}.`);
    }
    expect(await run('apply')).toContain('No changes: every host except mini5');
    expect(running()).toEqual([NEWER, NEWER, NEWER, NEWER, OLD]);
    session.state = reconnect(session.state, 'mini5');
    expect(await run('apply')).toContain(`Applied: Upgrade mini5 to k3s ${NEWER}.`);
    expect(starts().slice(0, 4)).toEqual([2, 2, 2, 2]);
    expect(await run('status')).toContain('is healthy.');
  });

  test('upgrades an agent that has woken, also if its restart is the first step of the run', async () => {
    const { session, declare, running, run } = await fleet();
    session.state = powerOff(session.state, 'mini5');
    declare(OLD, NEW);
    session.commit();
    await run('apply');
    session.state = reconnect(session.state, 'mini5');
    expect(await run('apply --drain none')).toContain(`Applied: Upgrade mini5 to k3s ${NEW}.`);
    expect(running()).toEqual(all(NEW));
  });

  test('continues an upgrade whose drain has failed', async () => {
    const { session, declare, running, starts, run } = await fleet();
    declare(OLD, NEW);
    session.commit();
    await run('apply', 1, {
      inject: ({ action, host }) => (action === 'drain' && host === 'mini1' ? 'fail' : undefined),
    });
    await run('apply');
    expect([running(), starts()]).toEqual([all(NEW), all(1)]);
  });

  test('does not try a release again after the node was repaired, or the upgrade abandoned', async () => {
    const { session, declare, breakRelease, installed, running, run } = await fleet();
    breakRelease(NEW);
    declare(OLD, NEW);
    session.commit();
    expect(await run('apply', 1, NO_ROLLBACK)).toContain('To retry, fix that and run "fleet-role upgrade".');
    session.state = putBack(session.state, 'mini2', OLD);
    expect(await run('apply', 1)).toContain('The apply upgrades no node.');
    await run('upgrade --abandon');
    expect(await run('apply', 1)).toContain(`The upgrade to ${NEW} has failed or was abandoned`);
    expect(await run('status')).toContain('try again with "fleet-role upgrade"');
    expect(installed()).toEqual(all(OLD));

    breakRelease(undefined);
    session.state = powerOff(session.state, 'mini5');
    await run('upgrade');
    session.state = reconnect(session.state, 'mini5');
    await run('apply');
    expect(running()).toEqual(all(NEW));
  });

  test('installs the release that fixes an abandoned one', async () => {
    const { session, declare, breakRelease, running, run } = await fleet();
    breakRelease(NEW);
    declare(OLD, NEW);
    session.commit();
    await run('apply', 1);
    session.state = putBack(session.state, 'mini2', OLD);
    await run('upgrade --abandon');
    declare(NEW, NEWER);
    session.commit();
    await run('apply');
    expect(running()).toEqual(all(NEWER));
  });

  test("does not continue after a node's workloads have failed", async () => {
    const { session, declare, running, run } = await fleet();
    declare(OLD, NEW);
    session.commit();
    expect(await run('apply', 1, { failing: 'await-workloads' })).toContain(
      `declare ${spell(MACS, OLD)} again, and run "fleet-role upgrade --ignore-preflight upgrade-path", then "fleet-role apply"`,
    );
    await run('apply', 1);
    declare(NEW, OLD);
    session.commit();
    await run('apply', 1);
    expect(running()).toEqual([OLD, NEW, OLD, OLD, OLD]);
    await run('upgrade --ignore-preflight upgrade-path');
    await run('apply');
    expect(running()).toEqual(all(OLD));
  });

  test('does not continue after a finished node has crashed, even if it works again', async () => {
    const { session, declare, running, run } = await fleet();
    declare(OLD, NEW);
    session.commit();
    const beforeStep: Hooks['beforeStep'] = (state, { action, host }) =>
      action === 'drain' && host === 'mini3' ? crashLoop(state, 'mini2', 'server') : state;
    await run('apply', 1, { beforeStep });
    session.state = repair(session.state, 'mini2');
    expect(await run('apply', 1)).toContain('continue with "fleet-role upgrade". If the new release is at fault');
    expect(running()).toEqual([OLD, NEW, OLD, OLD, OLD]);
    await run('upgrade');
    expect(running()).toEqual(all(NEW));
  });

  test('downgrades no node after the revert of a finished upgrade, and says how to', async () => {
    const { session, declare, running, run } = await fleet();
    for (const version of [NEW, MINOR]) {
      declare(OLD, version);
      session.commit();
      await run('apply');
      declare(version, OLD);
      session.commit();
      const screen = await run('apply');
      expect(running()).toEqual(all(version));
      if (version === MINOR) expect(screen).toMatch(/To downgrade instead, restore the snapshot.*#go-back-by-snapshot/);
      else await run(/To downgrade instead, run "fleet-role ([^"]+)"/.exec(screen)?.[1] ?? 'no advice');
    }
  });

  test('sends a minor release that a server has run back by snapshot, and does not repeat it afterwards', async () => {
    const { session, declare, breakRelease, running, run } = await fleet(SYSTEMD);
    breakRelease(NEW);
    declare(OLD, NEW);
    session.commit();
    await run('apply', 1);
    declare(NEW, MINOR);
    session.commit();
    const screen = await run('apply', 1, { failing: 'await-workloads' });
    expect(screen).toMatch(
      /go back to v1.34.0\+k3s1 by the snapshot node2:\S+, saved \d+ \w+ ago \(.+? UTC\): see \S+#go-back-by-snapshot/,
    );
    session.state = putBack(session.state, 'node2', OLD);
    const snapshot = /fleet-role-node2-\d+/.exec(screen)?.[0];
    await session.run(`recover node2 --snapshot ${snapshot} --allow-rollback`, { answer: () => 'k3s_cluster' });
    expect(await run('apply', 1)).toContain(`The upgrade to ${MINOR} has failed or was abandoned`);
    // The revert of that commit declares the patch that had failed before it.
    declare(MINOR, NEW);
    session.commit();
    expect(await run('apply', 1)).toContain(`The upgrade to ${NEW} has failed or was abandoned`);
    expect(running()).toEqual(all(OLD));
  });
});

describe('after a release has failed', { timeout: 120_000 }, () => {
  /** The release crashes on `victim`, and on every node after it. */
  async function failedAt(victim: string, { layout = SYSTEMD, setting = SETTING, move = '' } = {}) {
    const cluster = await fleet(layout, { setting });
    if (move !== '') await cluster.session.run(`move ${move}`);
    cluster.declare(OLD, NEW);
    cluster.session.commit();
    const beforeStep: Hooks['beforeStep'] = (state, { action, host }) =>
      action === 'restart-service' && host === victim ? { ...state, brokenRelease: NEW } : state;
    await cluster.run(setting === '' ? 'upgrade' : 'apply', 1, { beforeStep, ...NO_ROLLBACK });
    return cluster;
  }

  test('the removal of the node does not let the release reach the next one', async () => {
    const { session, installed, run } = await failedAt('node4');
    session.edit('-        node4:\n');
    session.commit();
    expect(await run('apply', 1)).toMatch(/Partly done: this run .*deleted the Node of node4/);
    expect(await run('apply', 1)).toMatch(/not been verified on node4.*If the new release is at fault/);
    expect(installed().at(-1)).toBe(OLD);
  });

  test('neither another spelling, nor another version for that node, lets it reach the others', async () => {
    const { session, declare, running, run } = await fleet(SYSTEMD);
    declare(OLD, NEW);
    session.commit();
    await run('apply', 1, { failing: 'await-workloads' });
    for (const edit of [
      () => declare(NEW, 'v1.34.1'),
      () => session.edit(`-node2:\n+node2: { k3s_version: ${NEWER} }\n`),
    ]) {
      edit();
      session.commit();
      await run('apply', 1);
    }
    expect(running()).toEqual([OLD, NEW, OLD, OLD, OLD]);
  });

  test('an abandoned upgrade can still go back, and stays halted when the variable is set later', async () => {
    const { session, declare, installed, run } = await failedAt('node2', { setting: '' });
    await run('upgrade --abandon');
    expect(await run('apply', 1)).toContain(`declare ${OLD} again, and run "fleet-role apply"`);
    declare(NEW, OLD);
    session.commit();
    await run('apply');
    expect(await run('status')).toContain('is healthy.');

    declare(OLD, NEW);
    session.shell(`printf '${SETTING}' >> inventory.yml`);
    session.commit();
    await run('apply', 1);
    expect(installed()).toEqual(all(OLD));
  });

  test('a rejoin keeps the member of the server', async () => {
    const { session, run } = await failedAt('node2');
    const before = session.state.clusters;
    expect(await run('rejoin node2', 1)).toContain('The new release has never started on node2');
    expect(session.state.clusters).toEqual(before);
  });

  test('the revert of a commit that also moved a server leads back', async () => {
    const { session, installed, run } = await failedAt('mini2', { layout: MACS, move: 'mini3 mini4' });
    session.revert();
    await run('apply');
    expect(installed()).toEqual(all(OLD));
    expect(await run('status')).toMatch(/is healthy.*mini3 server server/);
  });

  test('that revert has to wait if the release failed on the promoted server', async () => {
    const { session, installed, run } = await failedAt('mini4', { layout: MACS, move: 'mini3 mini4' });
    session.revert();
    expect(await run('status', 1)).toContain('first keep mini4 a server in the inventory');
    await session.run('move mini3 mini4');
    session.commit();
    await run('upgrade --ignore-preflight upgrade-path');
    await run('apply');
    expect(installed()).toEqual(all(OLD));
  });

  test('on an only server, the report of a minor release leads to the way back by hand', async () => {
    const inventory = INVENTORY.replace(/( +node2:\n +node3:\n)(.*?)( +node4:)/s, '$2$1$3');
    const { session, declare, breakRelease, installed, run } = await fleet({ ...SYSTEMD, inventory }, { servers: 1 });
    breakRelease(MINOR);
    declare(OLD, MINOR);
    session.commit();
    expect(await run('apply', 1)).toContain(`put ${OLD} back on node1 by hand`);
    session.state = putBack(session.state, 'node1', OLD);
    session.revert();
    await run('upgrade');
    await run('apply');
    expect(installed()).toEqual(all(OLD));
    expect(await run('status')).toContain('is healthy');
  });
});

test('an agent that has slept through two minor releases catches up', { timeout: 120_000 }, async () => {
  const last = 'v1.36.0+k3s1';
  const { session, declare, running, run } = await fleet(SYSTEMD);
  session.state = powerOff(session.state, 'node5');
  for (const [from, to] of [
    [OLD, MINOR],
    [MINOR, last],
  ] as const) {
    declare(from, to);
    session.commit();
    await run('apply');
  }
  session.state = reconnect(session.state, 'node5');
  await run('apply');
  expect(running()).toEqual(all(last));
});

test("a plan records each agent's turn once, although one agent has a version of its own", async () => {
  const agents = `        node6:\n        node7: { k3s_version: ${OLD} }\n  vars:\n    fleet_role_enabled: true\n`;
  const inventory = `${INVENTORY.replace('  vars:\n', agents)}${SETTING}    k3s_version: ${OLD}\n`;
  const session = await Session.start(inventory, exampleHosts({ agents: 4 }));
  onTestFinished(() => session.close());
  session.edit(`-    k3s_version: ${OLD}\n+    k3s_version: ${NEW}\n`);
  const screen = await session.run('plan --json');
  const [{ steps }] = JSON.parse(screen.slice(screen.indexOf('\n{'))).clusters;
  const recorded = steps.filter(({ action }) => action === 'record-maintenance').map(({ host }) => host);
  expect(recorded).toEqual([1, 1, 2, 3, 4, 5, 6].map((number) => `node${number}`));
});
