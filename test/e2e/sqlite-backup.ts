import { quote } from 'shlex';
import { expect, inject } from 'vitest';
import { blocks, sectionOf } from '../docs/markdown.js';
import { nodeStates } from './api-writer.js';
import { REVIEWED } from './merges.js';
import { describeRun, expectResult } from './scenario.js';
import { dispatch, expectHealthy, type UpgradingFleet } from './version-merges.js';

// The upgrade of an only server on SQLite, and the way back by the commands of docs/reference/single-server.md.

type Subject = Omit<UpgradingFleet, 'countStarts'>;

/** The manual's commands that put this backup in place, and those that then start the old release. */
export function readRestoreCommands(runtime: 'compose' | 'systemd', backup: string) {
  const [variables, ...others] = blocks('sh', sectionOf('docs/reference/single-server.md', 'Restore a SQLite backup'));
  const [restore, start] = others.filter((code) => code.startsWith(runtime === 'compose' ? 'docker' : 'sudo'));
  return { restore: variables.replace('BACKUP', backup) + restore, start };
}

/** Merges the version, and returns the backup that the report names. */
export async function expectMergeToBackUp({ managed, declare, inputs }: Subject, version: string): Promise<string> {
  const { fleet } = managed;
  await fleet.kubectl('create configmap precious --from-literal=written=before');
  const proposal = await managed.propose(() => declare(version));
  expectResult(proposal.run, 'planned');
  expect.soft(managed.lastCheckRun.summary).toContain('copied to a backup');
  expectResult(await managed.merge(proposal, { inputs: { ...REVIEWED, ...inputs } }), 'applied');
  expect(await nodeStates(fleet)).toEqual(Array(fleet.machines.size).fill({ version, cordoned: false }));
  const { summary } = managed.lastCheckRun;
  const [backup = ''] = /\/var\/[\w/]+\/fleet-role-backup-\w+/.exec(summary) ?? [];
  expect(backup, summary).not.toBe('');
  return backup;
}

/** Saves the minutes in which an earlier run's lock and the time limit of its restart expire. */
export async function skipWaits({ managed }: Subject): Promise<void> {
  const object = 'configmap fleet-role --namespace=kube-system';
  const { data } = JSON.parse(await managed.fleet.kubectl(`get ${object} --output=json`));
  const patch = JSON.stringify({ data }).replace(/(?<=deadline\\":)\d+/, String(Date.now()));
  await managed.fleet.kubectl(`patch ${object} --type=merge --patch=${quote(patch)}`);
  await managed.deleteLocks();
}

/** Deletes an object, runs `commands` on the server as its login user, and follows the rest of the manual. */
export async function expectWayBack(subject: Subject, oldVersion: string, commands: string): Promise<void> {
  const { managed, declare, inputs } = subject;
  const { fleet } = managed;
  await fleet.kubectl('delete configmap precious');
  expect(await fleet.machine('mini-1').run('su fleet', commands)).toContain('Restored');
  const readObject = () => fleet.get<{ data: object }>('/api/v1/namespaces/default/configmaps/precious');
  await fleet.until('the object is back', async () => (await readObject()) !== null);
  expect((await readObject())?.data).toEqual({ written: 'before' });

  // Only the scenario under systemd has an agent.
  await fleet.machines.get('mini-2')?.run('systemctl restart k3s-agent');
  const reportsUpgrade = async () => (await nodeStates(fleet)).slice(1).every(({ version }) => version !== oldVersion);
  await fleet.until('the agent reports the release that it runs', reportsUpgrade);

  if (!inject('isFullSuite')) await skipWaits(subject);
  await declare(oldVersion);
  const ignored = fleet.machines.size > 1 ? 'upgrade-path' : '';
  for (const form of [{ mode: 'upgrade', 'ignore-preflight': ignored }, { mode: 'apply' }]) {
    const run = await managed.dispatch({}, { ...inputs, ...form });
    expect(run.exitCode, describeRun(run)).toBe(0);
  }
  if (inject('isFullSuite'))
    expectResult(await dispatch(subject, { mode: 'restart', 'ignore-preflight': 'api-outage' }), 'applied');
  await expectHealthy(subject, oldVersion);
}
