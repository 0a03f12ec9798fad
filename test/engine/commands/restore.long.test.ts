import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { parseCriticalFlags } from '#core/fleet/critical-flags.js';
import { known } from '#core/state/observed/known.js';
import { adopted as adoptedExample, MACS } from '../../docs/samples/samples.js';
import type { Session } from '../../docs/session.js';
import { loseDatastore, playbook, powerOff, stop, wipe } from '../../model/events.js';
import { votersOf, withMachine } from '../../model/fleet.js';
import { withHost } from '../../model/support.js';
import { adopted, flat, MOVE } from './five-hosts.js';

// A restore brings back the Nodes and the apply record of the snapshot's time, although n4 has replaced n3 since.

const RESTORE = 'recover n1 --snapshot before-the-move --confirm k3s_cluster';
const REWIND = `${RESTORE} --allow-rollback`;
const voters = ({ state }: Session) =>
  votersOf(state, 0)
    .map(({ host }) => host)
    .sort();

async function editedSinceSnapshot(diff = MOVE, systemd = true): Promise<Session> {
  const session = await adopted(systemd);
  session.saveSnapshot('before-the-move');
  session.edit(diff);
  session.commit();
  await session.run('apply');
  return session;
}

async function expectStaleCloneRefused(session: Session): Promise<void> {
  session.switchTo('HEAD~1');
  expect(await session.run('apply', { exitCode: 1 })).toContain('[rollback]');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
}

test('a rewind leaves no drift, and its report has the command that undoes it', async () => {
  const session = await editedSinceSnapshot(MOVE, false);
  // A cordon stands for anything that is written after the snapshot.
  session.state.nodes.n5 = { ...session.state.nodes.n5, cordoned: true, isCordonForeign: true };
  expect(await session.run(RESTORE, { exitCode: 1 })).toContain('[has-quorum]');
  const screen = await session.run(REWIND);
  expect(session.state.nodes.n5?.cordoned).toBe(false);
  expect(await session.run('drift')).toContain('Nothing to do');

  const [undo] = /recover n1 --snapshot fleet-role\S+ (?:\\ )?--allow-rollback/.exec(flat(screen)) ?? [];
  await session.run(`${undo?.replace('\\ ', '')} --confirm k3s_cluster`);
  expect(session.state.nodes.n5?.cordoned).toBe(true);
});

test('after a restore in an outage, a clone from before the move is refused', async () => {
  const session = await editedSinceSnapshot();
  for (const name of ['n2', 'n4']) session.state = loseDatastore(stop(session.state, name), name);
  await session.run(RESTORE);
  await expectStaleCloneRefused(session);
});

test('that clone is refused even if the restore was abandoned half way', async () => {
  const session = await editedSinceSnapshot();
  await session.run(REWIND, { failing: 'await-ready', exitCode: 1 });
  await session.run('recover n1 --abandon --confirm k3s_cluster');
  session.switchTo('HEAD~1');
  expect(await session.run('apply', { exitCode: 1 })).toContain('[rollback]');
});

test('status names the Node of a host that has left since', async () => {
  const session = await editedSinceSnapshot('-        n5:\n');
  await session.run(REWIND);
  expect(flat(await session.run('status', { exitCode: 'any' }))).toMatch(
    /\[unlisted-node].*: n5\..*kubectl delete node/,
  );
});

test('edits that had to be applied in separate commits do not hold up the restore', async () => {
  const host = '    mini5:';
  const session = await adoptedExample(MACS);
  session.saveSnapshot('earlier');
  const inventory = readFileSync(session.pathOf('inventory.yml'), 'utf8');
  const [line = ''] = new RegExp(`^${host}.*\n(?: {6}.*\n)*`, 'm').exec(inventory) ?? [];
  const apply = (replacement: string) => {
    writeFileSync(session.pathOf('inventory.yml'), inventory.replace(line, replacement));
    session.commit();
    return session.run('apply');
  };
  await apply('');
  // Compared with the snapshot's commit, this is a change of runtime, which makes the inventory invalid.
  const machine = withMachine(wipe(session.state, 'mini5'), 'mini5', { systemd: true });
  session.state = playbook(machine, { servers: ['mini1', 'mini2', 'mini3'], agents: ['mini5'] }, ['mini5']);
  await apply(`${host} { github_runner_cluster_node_mode: native }\n`);

  await session.run('recover mini1 --snapshot earlier --allow-rollback --confirm github_runner_cluster');
  expect(voters(session)).toEqual(['mini1', 'mini2', 'mini3']);
  expect(await session.run('apply')).toContain('Nothing to do');
});

test('the removal of an agent has to be applied first', async () => {
  const session = await adopted();
  session.edit('-        n5:\n');
  session.commit();
  expect(await session.run(REWIND, { exitCode: 1 })).toContain('[pending-change]');
});

test('while the servers are stopped, a clone from before the move cannot restore', async () => {
  const session = await editedSinceSnapshot();
  for (const name of ['n1', 'n2', 'n4']) session.state = stop(session.state, name);
  session.switchTo('HEAD~1');
  expect(flat(await session.run(REWIND, { exitCode: 1 }))).toMatch(/\[pending-change].* n4 has .* pull/);
  session.switchTo('main');
  await session.run(REWIND);
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

test.each([
  ['reset-cluster', /--abandon.*fleet-role status/, 'keep the data that they had before'],
  [
    'await-voter',
    /To retry, fix that and run: .* --allow-rollback - To give the recovery up, add --abandon\.$/,
    'The recovered data stays',
  ],
] as const)('after a failed %s, abandoning says which data the cluster has', async (failing, advice, data) => {
  const session = await adopted();
  expect(flat(await session.run(REWIND, { failing, exitCode: 1 }))).toMatch(advice);
  expect(flat(await session.run('recover n1 --abandon --confirm k3s_cluster'))).toMatch(new RegExp(`Done: .*${data}`));
});

/** Only n1 disables a component. Members that restart do not compare their flags, so such a cluster works. */
const withDifferingFlags = (observed) =>
  ['n1', 'n2', 'n3'].reduce(
    (all, name) =>
      withHost(all, name, ({ services: { value } }) => {
        const criticalFlags = parseCriticalFlags(name === 'n1' ? ['--disable=servicelb'] : []);
        return { services: known({ ...value, server: { ...value.server, criticalFlags } }) };
      }),
    observed,
  );

test.each([
  { why: 'a server could not rejoin', code: 'setting-differs', distort: withDifferingFlags },
  { why: 'a server keeps exiting', code: 'unhealthy-voter', n3: { server: 'loops', crashes: 'server' } },
  { why: 'a server lacks the space', code: 'no-space', n3: { isShortOfSpace: true } },
  { why: 'no snapshot is named', code: 'has-quorum', words: 'recover n1 --allow-rollback --confirm k3s_cluster' },
])('a working cluster is left alone if $why', async ({ code, distort, n3 = {}, words = REWIND }) => {
  const session = await adopted();
  session.state = withMachine(session.state, 'n3', n3);
  const before = session.state;
  expect(await session.run(words, { distort, exitCode: 1 })).toContain(`[${code}]`);
  expect(session.state).toEqual(before);
});

test('a rewind prunes no snapshot, because the oldest may be the one to restore', async () => {
  const session = await adopted();
  const keepsAll = new Set();
  const prepare = () => {
    const api = clusterModule.createClusterApi();
    const snapshot = (...args) => keepsAll.add(args[2]) && api.snapshot(...args);
    vi.mocked(clusterModule.createClusterApi).mockReturnValue({ ...api, snapshot });
  };
  await session.run(REWIND, { prepare });
  expect([...keepsAll]).toEqual([true]);
});

test('a server without a datastore restores no snapshot beside running servers that the inventory has lost', async () => {
  const session = await adopted();
  session.edit('-        n2:\n-        n3:\n');
  session.commit();
  session.state = loseDatastore(stop(session.state, 'n1'), 'n1');
  expect(flat(await session.run(RESTORE, { exitCode: 1 }))).toContain('The etcd members n2 and n3 match no host');
  // While their API is not ready, only their open ports show that they run.
  const distort = (observed) => ({ ...observed, servers: new Map() });
  expect(flat(await session.run(RESTORE, { distort, exitCode: 1 }))).toMatch(
    /\[unreachable] The etcd members n2 and n3/,
  );
  session.state = ['n2', 'n3'].reduce(powerOff, session.state);
  await session.run(RESTORE);
  expect(voters(session)).toEqual(['n1']);
});
