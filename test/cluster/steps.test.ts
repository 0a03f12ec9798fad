import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ClusterStep } from '../../src/cluster/options.js';
import { FakeCluster, IDENTITY, memberOf, N1, N2, until } from './fake-cluster.js';

let world: FakeCluster;
beforeEach(() => {
  vi.useFakeTimers();
  world = new FakeCluster(3);
});
afterEach(() => {
  vi.useRealTimers();
});

type Doing = ClusterStep extends infer Each ? (Each extends ClusterStep ? Omit<Each, 'host' | 'why'> : never) : never;
/** Does a step about n3 through the two others. */
const executeStep = (doing: Doing, stepSeconds = 600): Promise<string | null> => {
  const step = { ...doing, host: 'n3', why: '' } as ClusterStep;
  return world.api({ stepSeconds }).executeStep([N1, N2], step, 'n3', [N1, N2]);
};
const member = 'n3-0a1b2c33';
const PREFIX = 'etcd.k3s.cattle.io/';
const annotations = () => world.get('nodes', 'n3').metadata.annotations;

describe('the removal of a member', () => {
  it('is asked for by one patch that clears the last one and completes what k3s looks for', async () => {
    world.node('n3', { annotations: { [`${PREFIX}removed-node-name`]: 'n3-0ld0ld00' } });
    world.asked.length = 0;
    expect(await executeStep({ action: 'remove-member', member })).toBeNull();
    expect(world.get('nodes', 'n3').metadata).toMatchObject({
      labels: { 'node-role.kubernetes.io/etcd': 'true' },
      annotations: {
        [`${PREFIX}remove`]: 'true',
        [`${PREFIX}node-name`]: member,
        [`${PREFIX}node-address`]: '10.0.0.3',
      },
    });
    expect(annotations()).not.toHaveProperty([`${PREFIX}removed-node-name`]);
    expect(world.asked.filter((each) => each.includes('patch'))).toHaveLength(1);
    expect(await executeStep({ action: 'cancel-removal' })).toBeNull();
    expect(annotations()).not.toHaveProperty([`${PREFIX}remove`]);
  });

  it('is proved by the lists of the other servers alone', async () => {
    await executeStep({ action: 'remove-member', member });
    const text = JSON.stringify({ members: world.members });
    const began = Date.now();
    const done = executeStep({ action: 'confirm-removed', member });
    await until(done, (second) => {
      // Nobody answers, then one server has not heard of it yet.
      if (second === 20) world.gone.add('n1').add('n2');
      if (second === 30) world.members.pop();
      if (second === 60) world.gone.clear();
      world.meddle = (command, _, host) =>
        second < 90 && host === 'n2' && command.includes('/db/info') ? { kind: 'answered', text } : null;
    });
    expect(await done).toBeNull();
    expect(Date.now() - began).toBeGreaterThanOrEqual(90_000);
    // Nothing to do is done.
    expect(await executeStep({ action: 'remove-member', member })).toBeNull();
  });

  it('that k3s refuses without a word is told at once', async () => {
    await executeStep({ action: 'remove-member', member });
    const began = Date.now();
    const done = executeStep({ action: 'confirm-removed', member });
    await until(done, (second) => second === 9 && executeStep({ action: 'cancel-removal' }));
    expect(await done).toContain('took the request back');
    expect(Date.now() - began).toBeLessThan(20_000);
  });

  it('that does not come ends with its time', async () => {
    await executeStep({ action: 'remove-member', member });
    expect(await until(executeStep({ action: 'confirm-removed', member }, 300))).toContain(
      'still a member (waited 300',
    );
  });
});

describe('a promotion', () => {
  it('is done when every list of the same cluster shows a voter', async () => {
    world.members[2] = { ...memberOf(3), isLearner: true };
    const done = executeStep({ action: 'await-voter', identity: IDENTITY });
    const began = Date.now();
    await until(done, (second) => {
      if (second === 30) world.members[2] = memberOf(3);
    });
    expect(await done).toBeNull();
    expect(Date.now() - began).toBeGreaterThanOrEqual(30_000);
    expect(await until(executeStep({ action: 'await-voter', identity: 'another' }, 300))).toContain(
      'does not vote yet',
    );
    // Of a thousand Nodes it asks for one.
    const aboutNodes = world.asked.filter((each) => each.includes('get nodes'));
    expect(aboutNodes.filter((each) => !each.includes('metadata.name=n3'))).toEqual([]);
  });

  it('waits for what the Node says, where this k3s writes it', async () => {
    world.node('n3', {}, {}, [{ type: 'EtcdIsVoter', status: 'False' }]);
    expect(await until(executeStep({ action: 'await-voter', identity: IDENTITY }, 300))).toContain('does not vote yet');
    world.node('n3', {}, {}, [{ type: 'EtcdIsVoter', status: 'True' }]);
    expect(await executeStep({ action: 'await-voter', identity: IDENTITY })).toBeNull();
  });
});

describe('a node', () => {
  it('is ready when its kubelet says so anew, and an agent has nothing of a server left', async () => {
    const ready = (role: 'server' | 'agent') => executeStep({ action: 'await-ready', role }, 300);
    const beats = () => world.beat('n3');
    // The Node still says Ready, but that was the k3s before.
    expect(await until(ready('server'))).toContain('not Ready');
    expect(await until(ready('server'), beats)).toBeNull();
    expect(await until(ready('agent'), beats)).toContain('role of a server');
    expect(await executeStep({ action: 'clean-node', of: 'server' })).toBeNull();
    expect(await until(ready('agent'), beats)).toBeNull();
  });

  it('keeps its label until k3s has noted that it does not vote, but not for ever', async () => {
    world.node('n3', world.get('nodes', 'n3').metadata, {}, [{ type: 'EtcdIsVoter', status: 'True' }]);
    const began = Date.now();
    expect(await until(executeStep({ action: 'clean-node', of: 'server' }))).toBeNull();
    expect(Date.now() - began).toBeGreaterThanOrEqual(60_000);
    expect(world.get('nodes', 'n3').metadata.labels).toEqual({});
  });

  it('is deleted, once and again', async () => {
    await executeStep({ action: 'clean-node', of: 'server' });
    expect(await executeStep({ action: 'delete-node' })).toBeNull();
    expect(world.get('nodes', 'n3')).toBeNull();
    expect(await executeStep({ action: 'delete-node' })).toBeNull();
  });
});

it('settles when all voters have been healthy for 30 seconds without a break', async () => {
  const began = Date.now();
  await until(executeStep({ action: 'settle' }), (second) => {
    if (second === 20) world.sick.add('n2');
    if (second === 24) world.sick.clear();
  });
  expect(Date.now() - began).toBeGreaterThanOrEqual(54_000);
  world.gone.add('n2');
  expect(await until(executeStep({ action: 'settle' }, 300))).toContain('Not healthy: n2');
});

it('writes the record of a complete apply, again, and deletes it', async () => {
  const record = async () => (await world.api().observe(N1)).record;
  for (const run of ['first', 'second']) {
    expect(await world.api({ run }).record([N1], true)).toBeNull();
    expect(await record()).toEqual({ kind: 'known', value: { commit: 'a'.repeat(40), repository: 'o/fleet' } });
  }
  expect(await world.api().record([N1], false)).toBeNull();
  expect(await record()).toEqual({ kind: 'known', value: null });
});

it('finds the node of its own pod', async () => {
  world.put('pods', { metadata: { name: 'runner-x', namespace: 'arc' }, spec: { nodeName: 'n2' } });
  expect(await world.api({ runner: ['My Mac', 'other', 'runner-x'] }).ownNode([N1])).toBe('n2');
  expect(await world.api({ runner: ['other'] }).ownNode([N1])).toBeNull();
});
