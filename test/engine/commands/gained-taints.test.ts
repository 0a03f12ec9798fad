import { expect, test } from 'vitest';
import { Operator } from '../../docs/samples/operator.js';
import { Pods } from '../../model/pods.js';
import { flat } from './five-hosts.js';

const [OLD, NEW] = ['example.org/gpu=yes:NoSchedule', 'example.org/quarantine:NoSchedule'];

/** Adopted hosts whose Nodes show the taints that `taint` gives them, both in an observation and to the steps. */
async function start() {
  const operator = new Operator('under systemd');
  await operator.adopt();
  const pods = new Pods();
  const taintsOf = new Map<string, readonly string[]>();
  const taint = (name: string, ...taints: string[]) => {
    taintsOf.set(name, taints);
    const list = taints.map((each) => /^(?<key>.+?)(?:=(?<value>.+))?:(?<effect>.+)$/.exec(each).groups);
    pods.kubectl(['patch', 'node', name, '--type=merge', `--patch=${JSON.stringify({ spec: { taints: list } })}`], '');
  };
  const distort = (observed) => {
    const withTaints = ([name, node]) => [name, { ...node, otherTaints: taintsOf.get(name) }] as const;
    const change = ([name, server]) => {
      const nodes = server.nodes.value && { ...server.nodes, value: new Map([...server.nodes.value].map(withTaints)) };
      return [name, { ...server, nodes: nodes ?? server.nodes }] as const;
    };
    return { ...observed, servers: new Map([...observed.servers].map(change)) };
  };
  /** `gained` arrive when k3s restarts on mini4. */
  const run = async (words: string, ...gained: string[]) => {
    const beforeStep = (state, { action, host }) => {
      if (action === 'restart-service' && host === 'mini4') taint(host, OLD, ...gained);
      return state;
    };
    return flat(await operator.session.run(words, { ...pods.options, distort, beforeStep }));
  };
  taint('mini4', OLD);
  return { run, taint };
}

test.each([
  [NEW, 'another client'],
  ['node.kubernetes.io/disk-pressure:NoSchedule', 'Kubernetes'],
])('a node that gains the taint %s in a restart is not back in service', async (taint, owner) => {
  const screen = await (await start()).run('restart mini4', taint);
  expect(screen).toContain(`mini4 is ready, but is tainted with ${taint}`);
  expect(screen).toContain(`mini4 takes no new pods, because ${owner} has set the taint ${taint} since the drain.`);
  expect(screen).not.toMatch(/back in service|gpu/);
});

test('nothing is said of a taint that the node had before, that closes nothing, or that is about to go', async () => {
  const { run } = await start();
  const screen = await run(
    'restart mini4',
    'example.org/busy:PreferNoSchedule',
    'node.kubernetes.io/not-ready:NoExecute',
  );
  expect(screen).toContain('mini4 is back in service');
  expect(screen).not.toContain('taint');
});

test('an uncordon names the taint that the node has gained while it was taken out', async () => {
  const { run, taint } = await start();
  await run('drain mini4');
  taint('mini4', OLD, NEW);
  const screen = await run('uncordon mini4');
  expect(screen).toContain('Done: mini4 is ready.');
  expect(screen).toContain(`has set the taint ${NEW}`);
  expect(screen).not.toMatch(/back in service|gpu/);
});
