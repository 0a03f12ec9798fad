import { expect, test } from 'vitest';
import { mounting, SAFE_TO_EVICT, StatefulPods } from '../../model/stateful-pods.js';
import { isGreen, textOf, upgradingOwner } from './upgrading-owner.js';

// A year of maintenance on clusters with the kinds of workload that public k3s repositories deploy. None of them has a
// reason to be refused, so every check and every run must be green without an override, and harm nothing.

const MONTH_SECONDS = 30 * 24 * 3600;

const CLUSTERS: Record<string, (pods: StatefulPods) => void> = {
  'Longhorn and CloudNativePG'(pods) {
    pods.operatorSeconds = 900;
    pods.onLonghorn('photos', 'mini3', 'mini4', 'mini5');
    pods.onLonghorn('mail', 'mini2', 'mini3');
    pods.database('pg', 'mini2', 'mini3', 'mini4');
    pods.app('dashboard', 'mini5', mounting('/var/lib/tailscale/api', 'Socket'));
  },
  'single Longhorn replicas and a share'(pods) {
    pods.operatorSeconds = 720;
    pods.drainPolicy = 'block-for-eviction-if-contains-last-replica';
    pods.onLonghorn('archive', 'mini5');
    pods.onLonghorn('notes', 'mini3');
    pods.app('media', 'mini5', { ...mounting('/mnt/nfs'), annotations: SAFE_TO_EVICT });
  },
  'Ceph and a slow worker'(pods) {
    pods.operatorSeconds = 1500;
    pods.ceph('mini2', 'mini3', 'mini4');
    pods.app('worker', 'mini5', { stopSeconds: 720 });
    pods.deploy('web', 'mini3');
    pods.volumeHelpers();
  },
};

const cases = Object.keys(CLUSTERS).flatMap((title) => [true, false].map((macs) => [title, macs]));

test.each(cases)('a year with %s needs no person (Macs: %s)', { timeout: 600_000 }, async (title, macs) => {
  const [owner, pods] = [await upgradingOwner({ macs }), new StatefulPods()];
  CLUSTERS[title](pods);
  const merge = (edit: () => unknown) => async () => {
    const night = await owner.on.nightly(pods.options);
    const { plan, apply } = await owner.merge(edit, pods.options);
    expect([night.check.title, isGreen(plan)], textOf(night) + textOf(plan)).toEqual([
      expect.stringMatching(/^Nothing to do/),
      true,
    ]);
    return apply;
  };
  const upgrade = (release: string) => merge(owner.declare(`v1.${release}+k3s1`));
  const reboot = () => {
    pods.commandReboots = true;
    const inputs = { command: ': "$FLEET_ROLE_HOST"', 'allow-unchanged': 'true' };
    return owner.on.manual({ mode: 'restart' }, { ...pods.options, inputs });
  };
  const months = [
    upgrade('34.8'),
    reboot,
    upgrade('35.4'),
    merge(() => owner.session.run('move mini3 mini4')),
    upgrade('35.5'),
    upgrade('36.4'),
    merge(() => owner.operator.declare('deleted', 'mini5')),
  ];
  for (const [index, operate] of months.entries()) {
    pods.busyRunner(`build-${index}`, 'mini4', 600);
    pods.job(`backup-${index}`, 'mini3', 1200);
    const run = await operate();
    expect([isGreen(run), [...pods.lost], [...pods.harm]], `${index}: ${textOf(run)}`).toEqual([true, [], []]);
    pods.commandReboots = false;
    for (const _ of [1, 2, 3]) pods.pass(MONTH_SECONDS / 3);
  }
  expect(owner.on.github.issues).toEqual([]);
});
