import { describe, expect, test } from 'vitest';
import { known, valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import type { Hooks } from './clients.js';
import { powerOff } from './events.js';
import { machineOf } from './fleet.js';
import { MaintainedFleet, NEW } from './maintenance.js';
import { courseOf, FIX, failsAt, MINOR, OLD, PATCH, textOf, upgradingWorld } from './upgrading-world.js';

// What the rollback of a failed release must preserve: etcd's quorum, and the way back of an unverified upgrade.

const LATER_FIX = 'v1.35.6+k3s1';

const wayBackIn = (text: string) => /go back to \S+ by the [\w ]+ n\d:[\w/]+/.exec(text)?.[0];

function withUnreadyNode(observed: Observation, node: string): Observation {
  const servers = [...observed.servers].map(([name, server]) => {
    const nodes = new Map(valueOr(server.nodes, []));
    if (!nodes.has(node)) return [name, server] as const;
    return [name, { ...server, nodes: known(nodes.set(node, { ...nodes.get(node), ready: false })) }] as const;
  });
  return { ...observed, servers: new Map(servers) };
}

/** On the new release, n2 votes and serves the API, but its Node does not become Ready. `lost` goes down meanwhile. */
function kubeletFails(lost?: string): Hooks {
  let isBroken = false;
  return {
    beforeStep(state, { action, host }) {
      if (host !== 'n2') return state;
      isBroken = action !== 'restart-service' && machineOf(state, host).k3s.running === NEW;
      return isBroken && lost ? powerOff(state, lost) : state;
    },
    distort: (observed) => (isBroken ? withUnreadyNode(observed, 'n2') : observed),
  };
}

describe.each([
  ['Compose', false],
  ['systemd', true],
])('under %s', (_, systemd) => {
  // A `World` judges by the model's own kubelet, which works, and would take these rollbacks for downgrades.
  test('a voter whose Node is not Ready is rolled back while the other voters are healthy', async () => {
    const fleet = new MaintainedFleet(undefined, systemd);
    await fleet.run('upgrade', kubeletFails());
    expect(fleet.summary).toEqual({ restarted: ['n2', 'n2'], upgraded: [], cordoned: [], pending: null });
  });

  test('the release that a rollback puts back is no goal of the upgrade', async () => {
    const { merge, breakRelease } = upgradingWorld(systemd);
    breakRelease(PATCH);
    const { plan } = await merge(PATCH);
    expect(plan.failedUpgrade.restored).toBe(OLD);
    expect(plan.purpose).toMatchObject([{ kind: 'upgrade', versions: [PATCH] }]);
  });

  test('a voter that quorum needs is not restarted for its rollback', async () => {
    const fleet = new MaintainedFleet(undefined, systemd);
    const { result, notes } = await fleet.run('upgrade', kubeletFails('n3'));
    expect([result, fleet.summary]).toMatchObject(['failed', { restarted: ['n2'], upgraded: ['n2'] }]);
    expect(notes.map(({ message }) => message).join('\n')).toContain(
      'The rollback did not finish. n2 cannot be changed while server n3 is unhealthy.',
    );
  });

  test.each([
    { name: 'three servers', roles: 'SSSAA', options: {} },
    { name: 'an only server with etcd', roles: 'SA', options: {} },
    { name: 'an only server with SQLite', roles: 'SA', options: { sqlite: true } },
  ])('with $name, a rollback to an unverified release keeps the way back', async ({ roles, options }) => {
    const { world, merge, breakRelease } = upgradingWorld(systemd, roles, options);
    // n1 is the last server to be upgraded, so no server runs OLD afterwards.
    const wayBack = wayBackIn(textOf(await merge(MINOR, failsAt('await-workloads', 'n1'))));
    expect(wayBack).toContain(OLD);
    breakRelease(FIX);
    expect((await merge(FIX)).plan.failedUpgrade.restored).toBe(MINOR);
    world.pause();
    expect(textOf(await merge(LATER_FIX, failsAt('await-workloads', 'n1')))).toContain(wayBack);
  });

  // An agent is upgraded after the servers, so by then none of them runs the release of the way back.
  test.each([
    { name: 'the first server', host: 'n2', breaksOnlyAgents: false },
    { name: 'an agent', host: 'n4', breaksOnlyAgents: true },
  ])('the rollback of $name ends the upgrade, so that a restart can begin', async ({ host, breaksOnlyAgents }) => {
    const { world, merge, breakRelease } = upgradingWorld(systemd);
    breakRelease(PATCH, breaksOnlyAgents);
    expect((await merge(PATCH)).plan.failedUpgrade).toMatchObject({ host, restored: OLD });
    const restart = await world.run({ kind: 'maintenance', mode: 'restart', host: 'n5' });
    expect([textOf(restart), courseOf(restart), restart.succeeded]).toEqual(['', 'n5', true]);
  });
});
