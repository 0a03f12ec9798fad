// Adds the workloads that work before a node's drain to the run's baseline, and stores it.
//
// A drain may have waited an hour for a job, in which the damage of an earlier node can show. So a restart or an upgrade
// first compares the workloads once more. That is the last moment at which every node is in service.

import { NO_TURN, type Turn } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { maxCounts } from '#core/state/pods/baseline.js';
import { despiteOutage } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import type { StepOptions } from '../options.js';
import { ownCountsQuery, storeOwnCounts, storeUpgradeBaseline } from './baseline.js';
import { readPods, resumeBaseline, WorkloadWait } from './compare-workloads.js';
import { runnerQuery } from './workloads.js';

export async function recordBaseline(
  servers: Servers,
  node: string,
  options: StepOptions,
  turn: Turn = NO_TURN,
): Promise<StepResult> {
  const { workloads, clock } = options;
  const [annotation, selected] = [ownCountsQuery(node), runnerQuery(options.runnerSelector)];
  const storedBefore = JSON.stringify(workloads.stored);
  const resumed = await resumeBaseline(servers, turn, options);
  if (!resumed.ok) return resumed;

  let compared = OK;
  const recorded = await despiteOutage(options, async () => {
    const results = await servers.run([annotation, selected]);
    const earlier = annotation.parse(results[0]);
    if (earlier.kind === 'unknown') return failed(earlier.why);
    const earlierCounts = earlier.value[0] ?? {};
    // After an interrupted drain, a workload may fail only because that has evicted its database.
    const isFirstDrain = Object.keys(earlierCounts).length === 0;
    const wait = new WorkloadWait(servers, {}, { node: '' }, turn, options);
    if (turn !== NO_TURN && !turn.isOverridden && isFirstDrain && !workloads.isEmpty)
      compared = await wait.awaitReturn();
    if (!compared.ok) return OK;

    const snapshot = wait.snapshot ? known(wait.snapshot) : await readPods(servers);
    if (snapshot.kind === 'unknown') return failed(snapshot.why);
    // Only a drain that waits for runners requires a valid selector.
    const runners = valueOr(selected.parse(results[1]), []);
    const own = workloads.extend(snapshot.value, { node, runners, now: clock() }, turn);
    const needsSaving = turn.release !== '' && JSON.stringify(workloads.stored) !== storedBefore;
    const saved = needsSaving ? await storeUpgradeBaseline(servers, workloads.stored, clock()) : OK;
    // A second drain finds some pods already evicted, so it lowers no count.
    const counts = maxCounts(earlierCounts, own);
    return saved.ok && Object.keys(counts).length > 0 ? storeOwnCounts(servers, node, counts) : saved;
  });
  return recorded.ok ? compared : failed(`Could not record which workloads of ${node} are ready: ${recorded.reason}.`);
}
