import { describe, expect, test } from 'vitest';
import { k3sOf, machineOf } from './fleet.js';
import { apply, release, revert, UPGRADING } from './incidents/support.js';
import { followAdvice } from './operator.js';
import { worldOf } from './sequences.js';
import type { World } from './world.js';

// A release crashes and is rolled back. The upgrade to its successor then stops, and the owner reverts that commit,
// which declares the crashed release again.

const [OLD, CRASHED, FIX] = [UPGRADING.version, 'v1.34.8+k3s1', 'v1.34.9+k3s1'];

/** The upgrade takes the hosts in the order n2, n3, n1, n4. */
async function revertedAfter(action: string, host: string, systemd: boolean): Promise<World> {
  const world = worldOf('SSSA', { ...UPGRADING, systemd });
  world.state = { ...world.state, brokenRelease: CRASHED };
  for (const event of [release(CRASHED), apply, release(FIX)]) await event(world);
  const inject = (step) => (step.action === action && step.host === host ? 'fail' : undefined);
  await world.run({ kind: 'apply' }, { inject });
  await revert(world);
  return world;
}

const listReleases = ({ state }: World) =>
  Object.keys(state.nodes).map((name) => k3sOf(machineOf(state, name)).running);

describe.for([true, false])('systemd: %s', (systemd) => {
  test.for([
    ['drain', 'n2', FIX],
    ['drain', 'n1', FIX],
    ['drain', 'n4', FIX],
    ['await-ready', 'n3', OLD],
  ])('after a failure at %s %s, the advice leads to %s, and no run fails', async ([action, host, advised]) => {
    const world = await revertedAfter(action, host, systemd);
    const notices = [(await world.status()).problems, (await world.run({ kind: 'apply' })).plan.refusals];
    for (const each of notices) {
      const { message } = each.find(({ code }) => code === 'maintenance-pending');
      expect(message).toContain(`${CRASHED}, which has failed or was abandoned.`);
      expect(message).toContain(`declare ${advised} again`);
    }
    const { length } = world.story;
    await followAdvice(world);
    expect(world.story.slice(length).join('\n')).not.toContain('failed');
    expect(listReleases(world)).toEqual(Array(4).fill(advised));
  });

  test('if the owner insists on the crashed release, the server returns to the newer one', async () => {
    const world = await revertedAfter('drain', 'n1', systemd);
    const { plan } = await world.run({ kind: 'maintenance', mode: 'upgrade', ignorePreflight: ['upgrade-path'] });
    expect(plan.failedUpgrade).toMatchObject({ host: 'n2', release: CRASHED, restored: FIX });
    expect((await world.status()).healthy).toBe(true);
  });
});
