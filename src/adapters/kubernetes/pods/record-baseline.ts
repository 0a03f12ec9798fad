// Adds the workloads that work before a node's evictions to the run's baseline, and stores it.
//
// A drain may have waited an hour for a job, in which the damage of an earlier node can show. So a restart or an upgrade
// first compares the workloads once more. After the evictions, a workload may fail only because its database is gone.

import { NO_TURN, type Turn } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { maxCounts } from '#core/state/pods/baseline.js';
import { despiteOutage } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import { runQuery } from '../kubectl/query.js';
import type { StepOptions } from '../options.js';
import { storeOwnCounts, storeUpgradeBaseline } from './baseline.js';
import { readPods, resumeBaseline, WorkloadWait } from './compare-workloads.js';
import { runnerQuery } from './workloads.js';

export async function recordBaseline(
  servers: Servers,
  node: string,
  options: StepOptions,
  turn: Turn = NO_TURN,
): Promise<StepResult> {
  const { workloads, clock } = options;
  const wait = new WorkloadWait(servers, {}, { node: '' }, turn, options);
  let compared = await resumeBaseline(servers, turn, options);
  const compares = turn !== NO_TURN && (turn.release !== '' || !turn.isOverridden);
  if (compared.ok && compares && !workloads.isEmpty) compared = await wait.awaitReturn();
  if (!compared.ok) return compared;

  const recorded = await despiteOutage(options, async () => {
    const snapshot = wait.snapshot ? known(wait.snapshot) : await readPods(servers, clock());
    if (snapshot.kind === 'unknown') return failed(snapshot.why);
    // Only a drain that waits for runners requires a valid selector.
    const runners = valueOr(await runQuery(servers, runnerQuery(options.runnerSelector)), []);
    const own = workloads.extend(snapshot.value, { node, runners }, turn);
    // A failure on the way back is due to the release that is given up.
    const needsSaving = turn.release !== '' && !turn.isDowngrade;
    const saved = needsSaving ? await storeUpgradeBaseline(servers, workloads.stored) : OK;
    // A second drain finds some pods already evicted, so it lowers no count.
    const counts = maxCounts(snapshot.value.nodes.find(({ name }) => name === node)?.ownCounts ?? {}, own);
    return saved.ok && Object.keys(counts).length > 0 ? storeOwnCounts(servers, node, counts) : saved;
  });
  return recorded.ok ? OK : failed(`Could not record which workloads of ${node} are ready: ${recorded.reason}.`);
}
