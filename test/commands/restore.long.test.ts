import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { adopted as adoptedExample, MACS } from '../docs/samples/samples.js';
import type { Session } from '../docs/session.js';
import { loseDatastore, playbook, stop, wipe } from '../model/events.js';
import { votersOf, withMachine } from '../model/fleet.js';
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
  ['await-voter', /Fix the cause, then run: .* --allow-rollback$/, 'The recovered data stays'],
] as const)('after a failed %s, abandoning says which data the cluster has', async (failing, advice, data) => {
  const session = await adopted();
  expect(flat(await session.run(REWIND, { failing, exitCode: 1 }))).toMatch(advice);
  expect(flat(await session.run('recover n1 --abandon --confirm k3s_cluster'))).toMatch(new RegExp(`Done: .*${data}`));
});
