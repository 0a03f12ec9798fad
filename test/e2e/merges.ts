import { expect } from 'vitest';
import { pullRequestEvent, pushEvent } from '../helpers/events.js';
import { type MergeMethod, mergeCommands, testMergeCommand } from '../helpers/merges.js';
import type { Roles } from '../test-fleet/fleet.js';
import type { ManagedFleet } from './managed-fleet.js';
import { expectRefusal, expectResult, stepsOf } from './scenario.js';

/** The input of the workflow that `init` writes. */
export const REVIEWED = { 'require-reviewed-plan': 'merges' };

/**
 * Merges two pull requests that each change no role, but together move a server of the collection: `host_vars` pin two
 * roles, one pull request swaps them in the inventory file, and the other removes the pins. No host is changed, and
 * `main` ends where it began.
 */
export async function expectMergesToMatchChecks(
  managed: ManagedFleet,
  moved: Roles,
  method: MergeMethod,
): Promise<void> {
  const tip = () => managed.git('rev-parse', 'main');
  const start = await tip();
  const hosts = Object.keys(moved).map((name) => managed.fleet.calls(name));
  for (const [name, role] of Object.entries(moved))
    await managed.setHostVariables(name, { github_runner_cluster_node_role: role === 'agent' ? 'server' : 'agent' });
  await managed.commit();
  await managed.git('switch', '--force-create', 'swap');
  await managed.commit(moved);
  await managed.shell('git switch -qC unpin main; git rm -qr inventory/host_vars; git commit -qm Unpin');

  const check = async () => {
    const mergeSha = await managed.shell(testMergeCommand(9, 'unpin'));
    const headSha = await managed.git('rev-parse', 'unpin');
    return managed.run(pullRequestEvent({ number: 9, baseSha: await tip(), headSha, mergeSha }));
  };
  const merge = async (number: number, branch: string) => {
    const before = await tip();
    await managed.shell(mergeCommands(number, branch, method));
    const [head, after] = [await managed.git('rev-parse', branch), await tip()];
    managed.github.pulls.push({ number, base: 'main', head, mergeCommit: after });
    return pushEvent({ before, after });
  };

  // GitHub lists no pull request for any of these merges, as in the first minute after each.
  managed.github.indexLag = Infinity;
  expectResult(await check(), 'unchanged');
  const { sha: swapped } = await merge(8, 'swap');
  const stopped = await managed.run(await merge(9, 'unpin'), { inputs: REVIEWED });
  expect(stopped.outputs, stopped.log).toMatchObject({ result: 'refused', changed: 'false' });
  expect(JSON.parse(stopped.outputs.plan).clusters[0].refusals).toMatchObject(
    hosts.map((name) => ({ code: 'plan-differs', hosts: [name] })),
  );

  // This time the check runs again before the merge, while the pull request is behind.
  await managed.git('reset', '--hard', swapped);
  managed.github.pulls.pop();
  const behind = await check();
  expect(stepsOf(behind)).toContain(`remove-member ${hosts[0]}`);
  const push = await merge(9, 'unpin');
  expectResult(await managed.run(push, { inputs: { ...REVIEWED, 'dry-run': 'true' } }), 'planned');

  await managed.shell(`git restore --source=${start} --staged --worktree .; git commit -qm Revert`);
  const late = await managed.run(push, { inputs: REVIEWED });
  expectRefusal(late, 'rollback', expect.any(Array));
  expect(late.outputs['failure-reason']).toContain(`${(await tip()).slice(0, 12)} has superseded`);
  await managed.git('reset', '--hard', start);
  managed.github.pulls.length = 0;
  managed.github.indexLag = 0;
}
