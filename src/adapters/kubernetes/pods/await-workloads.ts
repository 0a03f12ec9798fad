// Waits until the cluster's workloads are as ready as their baseline says: after a node's change, and at a run's end.
//
// A running pod stays ready for some time after a release has broken its network, until its probe has failed often
// enough. So a new release also gets a *trial* on the first server and the first agent: no workload may crash for a
// minute, after which the workloads are compared again.

import { runningTime } from '#adapters/os/running-time.js';
import { leavesNodeOut, NO_TURN, type Turn } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Counts, maxCounts } from '#core/state/pods/baseline.js';
import { isActivePod, type Pod } from '#core/state/pods/workloads.js';
import { despiteOutage } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import { poll } from '../kubectl/poll.js';
import { runQuery } from '../kubectl/query.js';
import type { ClusterStep, StepOptions } from '../options.js';
import { ownCountsQuery, storeOwnCounts } from './baseline.js';
import { resumeBaseline, WorkloadWait } from './compare-workloads.js';

type AwaitWorkloads = ClusterStep & { readonly action: 'await-workloads' };

const TRIAL_SECONDS = 60;
/** Kubernetes keeps a container that crashes again down for at least this long. */
const TRIAL_POLL_SECONDS = 10;

/**
 * Deletes the node's own counts once they are reached. After a failure, and while the node is taken out, they stay so
 * that a later run waits for the same workloads.
 */
export async function awaitWorkloads(
  servers: Servers,
  node: string,
  step: AwaitWorkloads,
  options: StepOptions,
): Promise<StepResult> {
  const { ifUnready } = step;
  let own = null as Counts | null;
  let result = await poll(options.stepTimeoutSeconds, options, async () => {
    const stored = await runQuery(servers, ownCountsQuery(node));
    if (stored.kind === 'unknown') return failed(`Could not read the Node ${node}: ${stored.why}`);
    own = stored.value[0] ?? null;
    return OK;
  });
  if (result.ok && ifUnready !== 'skips') result = await awaitTurn(servers, node, own ?? {}, step, options);

  const shortfalls = (!result.ok && result.shortfalls) || [];
  const isTurnFinished = result.ok || (ifUnready === 'warns' && result.hasTimedOut);
  if (isTurnFinished) options.workloads.postpone(shortfalls);
  else options.workloads.forgetTrials();
  // The next run would otherwise take these pods for ones that never worked, and go on.
  if (!isTurnFinished && shortfalls.length > 0)
    await storeOwnCounts(servers, node, maxCounts(own ?? {}, ...shortfalls.map(({ counts }) => counts)));
  if (own === null || !isTurnFinished || leavesNodeOut(step)) return result;
  const removed = await despiteOutage(options, () => storeOwnCounts(servers, node, null));
  return removed.ok ? result : removed;
}

async function awaitTurn(
  servers: Servers,
  node: string,
  own: Counts,
  step: AwaitWorkloads,
  options: StepOptions,
): Promise<StepResult> {
  const [{ ifUnready, turn = NO_TURN }, { workloads }] = [step, options];
  const triesNode = ifUnready === 'fails' && workloads.beginsTrialOfNode(turn);
  let result = await resumeBaseline(servers, turn, options);
  if (!result.ok || (workloads.isEmpty && Object.keys(own).length === 0)) return result;

  const wait = new WorkloadWait(servers, own, { ...step, node }, turn, options);
  if (turn.unrepaired.length > 0 && turn.upgradedRole === null) return awaitOnWayBack(wait, turn, options);
  result = await wait.awaitReturn();
  if (!result.ok || ifUnready !== 'fails' || wait.snapshot === null) return result;
  if (!workloads.beginsTrialOfMovedPods(turn, wait.snapshot) && !triesNode) return result;
  result = await holdTrial(wait, options);
  return result.ok ? wait.awaitReturn() : result;
}

/**
 * On the way back, any workload may depend on a node that still has the bad release, so the last node's wait decides.
 * While that release visibly breaks pods on such a node, pods that are merely starting get a minute.
 */
async function awaitOnWayBack(wait: WorkloadWait, { unrepaired }: Turn, options: StepOptions): Promise<StepResult> {
  const patienceEndsAt = runningTime(options) + TRIAL_SECONDS * 1000;
  const isBroken = (pod: Pod): boolean => unrepaired.includes(pod.node) && isActivePod(pod) && !pod.ready;
  const result = await wait.awaitReturn(
    () => runningTime(options) >= patienceEndsAt && wait.snapshot?.pods.some(isBroken) === true,
  );
  return !result.ok && result.hasTimedOut ? OK : result;
}

/** Passes once no workload has crashed for a minute on end. A pod in a crash loop is ready between its crashes. */
async function holdTrial(wait: WorkloadWait, options: StepOptions): Promise<StepResult> {
  let [steadySeconds, lastFailure] = [-TRIAL_POLL_SECONDS, OK];
  const checkSteady = async (): Promise<StepResult> => {
    const result = await wait.check(() => true);
    steadySeconds = result.ok ? steadySeconds + TRIAL_POLL_SECONDS : -TRIAL_POLL_SECONDS;
    if (steadySeconds >= TRIAL_SECONDS) return OK;
    if (result.ok) options.progress('Watching the pods on the new release for a minute.');
    else lastFailure = result;
    return lastFailure.ok ? failed('The pods have not been ready for a minute yet') : lastFailure;
  };
  return poll(options.stepTimeoutSeconds, options, checkSteady, () => TRIAL_POLL_SECONDS);
}

/** The wait at a run's end. It includes the workloads that the run has gone on without. */
export async function awaitBaseline(servers: Servers, options: StepOptions, turn = NO_TURN): Promise<StepResult> {
  const { workloads } = options;
  const resumed = await resumeBaseline(servers, turn, options);
  if (!resumed.ok || workloads.isEmpty) return resumed;
  // The upgrade that follows a role change does not answer for what that has reported already.
  const overdue = turn === NO_TURN ? workloads.overdue : {};
  return new WorkloadWait(servers, overdue, { node: '' }, turn, options).awaitReturn();
}
