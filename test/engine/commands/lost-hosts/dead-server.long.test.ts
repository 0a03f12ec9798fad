import { describe, expect, onTestFinished, test } from 'vitest';
import { observeWorkloads } from '#adapters/kubernetes/pods/workloads.js';
import { FakeCluster, N1 } from '../../../adapters/kubernetes/fake-cluster.js';
import { putPod, READY } from '../../../adapters/kubernetes/objects.js';
import { Session } from '../../../docs/session.js';
import { die, hangEngine, powerOff, reconnect, wipe } from '../../../model/events.js';
import { type Death, quiesce, UNMANAGED, votersOf, withMachine } from '../../../model/fleet.js';
import { fleetOf } from '../../../model/run.js';
import { adopted, flat, INVENTORY } from '../five-hosts.js';

// The server n3 is dead, and n4 replaces it.

const voters = ({ state }: Session) => votersOf(state, 0).map(({ host }) => host);

async function withDeath(death: Death | null, systemd = death !== 'broken engine'): Promise<Session> {
  const session = await adopted(systemd);
  session.state = quiesce(death === null ? powerOff(session.state, 'n3') : die(session.state, 'n3', death));
  return session;
}

async function declare(session: Session): Promise<Session> {
  await session.run('move n3 n4 --lost');
  session.commit();
  return session;
}

describe.each<[Death, string]>([
  ['read-only disk', '/etc has turned read-only'],
  ['broken engine', 'The Docker engine on n3'],
  ['other host key', 'The host key has changed'],
  ['stranger', 'reports the node name nas'],
  [{ takenBy: 'n5' }, 'n5'],
])('a server that answers SSH after its death (%j)', (death, cause) => {
  test('is replaced in one merge by the printed command, blocks nothing, and returns as an agent', async () => {
    const session = await withDeath(death);
    for (const command of ['drift', 'status']) {
      const screen = flat(await session.run(command, { exitCode: 1 }));
      expect.soft(screen).toContain(cause);
      expect.soft(screen).toContain('fleet-role move n3 n4 --lost');
    }
    await declare(session);
    const applied = flat(await session.run('apply'));
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
    expect.soft(applied).not.toContain('but is back');
    expect.soft(applied).toContain('n3 stays set up as a server');
    expect(session.state.machines.n3.roleFile).toBe(death === 'broken engine' ? 'nobody' : 'server');
    for (const command of ['apply', 'drift', 'status']) expect(flat(await session.run(command))).toContain(cause);

    session.state = quiesce(reconnect(session.state, 'n3'));
    await session.run('apply');
    expect(session.state.machines.n3).toMatchObject({ agent: 'runs', data: null });
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
  });

  test.each(['at once', 'later'])('can be deleted from the inventory %s', async (when) => {
    const session = await declare(await withDeath(death));
    if (when === 'later') await session.run('apply');
    session.edit('-        n3:\n');
    session.commit();
    await session.run('apply');
    expect(Object.keys(session.state.nodes).sort()).toEqual(['n1', 'n2', 'n4', 'n5']);
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
    await session.run('apply');
  });
});

test('a server whose fault shows only when it is written to is given up then', async () => {
  const session = await declare(await withDeath('full disk'));
  expect(flat(await session.run('apply'))).toMatch(/No space left on device.*Applied: .* remove the lost server n3/);
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
  const repeated = flat(await session.run('apply'));
  expect(repeated).toContain('n3 cannot be changed. No space left on device.');
  expect(repeated).toContain('Once you have fixed that, run "fleet-role apply"');
  expect(repeated).not.toMatch(/Applied|Nothing to do/);
  expect(flat(await session.run('status', { exitCode: 1 }))).toContain('If it is beyond repair, power it off');
  session.edit('-        n3:\n');
  session.commit();
  for (let run = 0; run < 2; run++) await session.run('apply --yes');
  expect(Object.keys(session.state.nodes)).not.toContain('n3');
});

test('old names of the other servers in the list do not keep a dead one from being replaced', async () => {
  const inventory = INVENTORY.replace('enabled: true', 'enabled: true, fleet_role_lost_hosts: [n1, n2]');
  const session = await Session.start(inventory, fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd: true }));
  onTestFinished(() => session.close());
  await session.run('apply');
  session.state = quiesce(die(session.state, 'n3', 'read-only disk'));
  await (await declare(session)).run('apply');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

test('a revert of the replacement, while the server is still dead, is to be reverted', async () => {
  const session = await declare(await withDeath('broken engine'));
  await session.run('apply');
  session.revert();
  expect(flat(await session.run('status', { exitCode: 1 }))).toContain('If it is beyond repair, revert that edit.');
});

test('a server that is back is not given up after a failed step', async () => {
  const session = await declare(await adopted());
  // Only a step on the host itself can give it up. Its drain goes through the API.
  const inject = ({ action, host }) => (action === 'write-role' && host === 'n3' ? 'fail' : undefined);
  const screen = await session.run('apply', { exitCode: 1, inject });
  expect(screen).toMatch(/Drained n3\n✖ Failed step: Fence n3.*\n✔ Rollback: n3 is back in service/);
  expect(voters(session)).toContain('n3');
});

test('a server whose k3s is only stopped is fenced, and becomes an agent after its replacement has joined', async () => {
  const session = await declare(await adopted());
  session.state = withMachine(session.state, 'n3', { server: 'off' });
  const screen = flat(await session.run('apply'));
  expect(screen).toMatch(/Drained n4.*n3 left etcd.*n4 joined etcd.*agent on n3 is ready/);
  expect(screen).not.toContain('but is back');
});

test.each<Death>(['read-only disk', 'broken engine'])(
  'without guards, a server with a %s has to be powered off, and the apply does not wait for that',
  async (death) => {
    const session = await declare(await withDeath(death));
    session.state = withMachine(session.state, 'n3', UNMANAGED);
    const refused = flat(await session.run('apply', { exitCode: 1 }));
    expect(refused).toMatch(/could start again as a server.*Power n3 off, then run/);
    expect(refused).not.toMatch(/Drained|waits/);
    expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
    session.state = powerOff(session.state, 'n3');
    await session.run('apply');
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
  },
);

test('an apply of another move does not wait for a server whose disk is read-only', async () => {
  const session = await withDeath('read-only disk');
  await session.run('move n2 n5');
  session.commit();
  const onWait = () => expect.unreachable('The apply waits.');
  expect(flat(await session.run('apply --yes', { exitCode: 1, onWait }))).toContain('/etc has turned read-only');
});

test('before the adoption, the way on is to power the server off', async () => {
  const fleet = fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd: true, guarded: false });
  const session = await Session.start(INVENTORY, quiesce(die(fleet, 'n3', 'read-only disk')));
  onTestFinished(() => session.close());
  await declare(session);
  const refused = await session.run('apply --yes --force-unreachable', { exitCode: 1 });
  expect(flat(refused)).toContain('Only if n3 is beyond repair, power it off and run this again.');
  session.state = powerOff(session.state, 'n3');
  await session.run('apply --yes --force-unreachable');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

test('a member that still works in a hung engine is kept, and the refusal names both ways on', async () => {
  const session = await declare(await adopted(false));
  session.state = hangEngine(session.state, 'n3');
  expect(flat(await session.run('apply', { exitCode: 1 }))).toMatch(/still talks.*power it off.*colima restart/);
  expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
});

describe('the replacement is drained first', () => {
  test.each([powerOff, wipe])(
    'so a failed drain costs no member, and the failure says how many work (%#)',
    async (fault) => {
      const session = await declare(await adopted());
      session.state = quiesce(fault(session.state, 'n3'));
      const screen = flat(await session.run('apply', { exitCode: 1, failing: 'drain' }));
      expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
      expect(screen).toContain('etcd has 3 members, of which 2 work, so the cluster has no fault tolerance left.');
    },
  );

  test('a later failure gives the members that remain, and the next apply continues', async () => {
    const session = await declare(await withDeath('read-only disk'));
    expect(flat(await session.run('apply', { exitCode: 1, failing: 'stop-service' }))).toContain('etcd has 2 members');
    expect(await session.run('drift', { exitCode: 1 })).not.toContain('Refused');
    await session.run('apply');
    expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
  });

  test('so a server that returns during the drain gets an ordinary move', async () => {
    const session = await declare(await withDeath(null));
    const counts = new Set<number>();
    const beforeStep = (state, { action, host }) => {
      counts.add(votersOf(state, 0).length);
      return action === 'drain' && host === 'n4' ? quiesce(reconnect(state, 'n3')) : state;
    };
    expect(flat(await session.run('apply --yes', { beforeStep }))).toMatch(/Applied: .*demote n3 to agent/);
    expect([...counts].sort()).toEqual([3, 4]);
    expect(session.state.machines.n3.agent).toBe('runs');
  });
});

describe("a dead server's replica", () => {
  /** A budget lets one of the replicas on n1, n3 and n4 be down. n5 has none. */
  function workloadsOf(owner: string) {
    const cluster = new FakeCluster(3);
    for (const name of ['n4', 'n5']) cluster.node(name);
    cluster.put('nodes', { metadata: { name: 'n3' }, status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } });
    for (const [index, nodeName] of ['n1', 'n3', 'n4'].entries())
      putPod(cluster, `db-${index}`, { owner, spec: { nodeName }, status: nodeName === 'n3' ? {} : READY });
    cluster.put('poddisruptionbudgets.policy', {
      metadata: { name: 'db', namespace: 'apps' },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'db' } } },
      status: { disruptionsAllowed: 0, expectedPods: 3, desiredHealthy: 2, currentHealthy: 2 },
    });
    return () => observeWorkloads(cluster.kubectlOn(N1), 'app=runner');
  }

  test.each(['StatefulSet', 'ReplicaSet'])('of a %s makes status name the agent that can be drained', async (owner) => {
    const session = await withDeath(null);
    const status = await session.run('status', { workloads: workloadsOf(owner), exitCode: 1 });
    expect(flat(status)).toContain('fleet-role move n3 n5 --lost');
  });

  test('that Kubernetes does not replace blocks the apply before its first step', async () => {
    const session = await declare(await withDeath(null));
    const screen = flat(await session.run('apply --yes', { workloads: workloadsOf('StatefulSet'), exitCode: 1 }));
    expect(screen).toMatch(/Replicas on n3, which is down, use up the PodDisruptionBudgets .* apps\/db-2/);
    expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
  });

  test('that another node admits only gives a warning', async () => {
    const session = await declare(await withDeath(null));
    expect(flat(await session.run('apply', { workloads: workloadsOf('ReplicaSet') }))).toContain(
      'allows no disruption',
    );
  });
});

test('a demotion that fails half way on a lost server is not reported as done', async () => {
  const session = await declare(await adopted());
  session.state = withMachine(session.state, 'n3', { server: 'off' });
  for (const result of [
    /Applied: .* remove the lost server n3 from etcd\.$/,
    /n3 stays set up as a server(?!.*Applied.*n3)/,
  ])
    expect(flat(await session.run('apply --yes', { failing: 'set-datastore-aside' }))).toMatch(result);
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});
