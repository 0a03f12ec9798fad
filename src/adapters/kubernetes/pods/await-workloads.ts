// Waits until a node's workloads are as ready as before its drain. If a Deployment had two ready pods, one of them on
// the node, the wait ends when it has two once more. In a restart or an upgrade, it covers the finished nodes too.

import { runningTime } from '#adapters/os/running-time.js';
import type { Turn } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import {
  type Baseline,
  describeShortfall,
  findShortfalls,
  isSystemDeployment,
  type PodSnapshot,
  type WorkloadWait,
} from '#core/state/pods/baseline.js';
import {
  countReadyOnNodes,
  describeFailures,
  findFailedPods,
  groupPodsOnNodes,
  listTrials,
} from '#core/state/pods/finished-nodes.js';
import { isActivePod, listObjects, type Pod } from '#core/state/pods/workloads.js';
import { despiteOutage } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import { poll } from '../kubectl/poll.js';
import { runQuery } from '../kubectl/query.js';
import type { ClusterStep, StepOptions } from '../options.js';
import { baselineQuery, readPods, storeBaseline } from './baseline.js';
import { readDesiredReplicas } from './desired-replicas.js';

type AwaitWorkloads = ClusterStep & { readonly action: 'await-workloads' };

const NO_TURN: Turn = { finished: [], unrepaired: [], hasNewRelease: false };
const TRIAL_SECONDS = 60;
/** Kubernetes keeps a container that crashes again down for at least this long. */
const TRIAL_POLL_SECONDS = 10;

/** What one check has found. */
interface Check {
  readonly result: StepResult;
  /** The counts of the pods that were ready on a finished node, and have failed since. */
  readonly failedPods?: Baseline;
  readonly snapshot?: PodSnapshot;
}

/**
 * Deletes the baseline once it is reached. After a failure, and while the node is taken out, it stays so that a later
 * run waits for the same workloads.
 */
export async function awaitWorkloads(
  servers: Servers,
  node: string,
  step: AwaitWorkloads,
  options: StepOptions,
): Promise<StepResult> {
  const { ifUnready, takenOut, turn = NO_TURN } = step;
  const { recovered, seenReady } = options;
  // On the way back, any workload may depend on a node that still has the bad release. The last node's wait decides.
  const mayPostpone = turn.unrepaired.length > 0 && !turn.hasNewRelease;
  const patienceEndsAt = runningTime(options) + TRIAL_SECONDS * 1000;
  // Undefined until the Node has been read, and null if it has no baseline.
  let baseline: Baseline | null | undefined;
  let last: Check = { result: OK };
  const check = async (): Promise<StepResult> => {
    if (baseline === undefined) {
      const stored = await runQuery(servers, baselineQuery(node));
      if (stored.kind === 'unknown') return failed(`Could not read the Node ${node}: ${stored.why}`);
      baseline = stored.value[0] ?? null;
    }
    if (ifUnready === 'skips' || (baseline === null && Object.keys(seenReady).length === 0)) return OK;
    last = await checkWorkloads(servers, node, step, baseline ?? {}, options);
    // While the release visibly breaks pods on a later node, pods that are merely starting get a minute.
    const isReleaseAtWork = mayPostpone && last.snapshot?.pods.some((pod) => isFailingOn(pod, turn.unrepaired));
    return isReleaseAtWork && runningTime(options) >= patienceEndsAt ? OK : last.result;
  };
  let result = await poll(options.stepTimeoutSeconds, options, check);
  if (mayPostpone && !result.ok && result.hasTimedOut) result = OK;

  if (result.ok && ifUnready === 'fails' && step.turn && last.snapshot) {
    const needsTrial = rememberPods(node, turn, { ...baseline, ...seenReady }, last.snapshot, options);
    if (needsTrial) result = await holdTrial(check, options);
    // The run goes on without a laptop that has fallen asleep during its trial, so the next agent needs one.
    if (!result.ok) options.trials.clear();
  }

  // The next node's baseline starts from the kube-system Deployments that this wait has seen ready.
  recovered.clear();
  if (result.ok && ifUnready === 'fails') {
    for (const [key, count] of Object.entries(baseline ?? {}))
      if (isSystemDeployment(key) || turn.unrepaired.length > 0) recovered.set(key, count);
  }

  // The next run would otherwise take these pods for ones that never worked, and go on.
  if (!result.ok && last.failedPods) await storeBaseline(servers, node, { ...baseline, ...last.failedPods });
  const isRestartFinished = result.ok || (ifUnready === 'warns' && result.hasTimedOut);
  if (!baseline || !isRestartFinished || takenOut === 'this') return result;
  const removed = await despiteOutage(options, () => storeBaseline(servers, node, null));
  return removed.ok ? result : removed;
}

const isFailingOn = (pod: Pod, nodes: readonly string[]): boolean =>
  nodes.includes(pod.node) && isActivePod(pod) && !pod.ready;

/** Adds the ready pods on this node and the finished ones to `seenReady`. Returns whether the release needs a trial. */
function rememberPods(
  node: string,
  { finished, hasNewRelease }: Turn,
  known: Baseline,
  snapshot: PodSnapshot,
  { seenReady, trials }: StepOptions,
): boolean {
  const groups = groupPodsOnNodes(snapshot, [...finished, node]);
  Object.assign(seenReady, countReadyOnNodes(groups, known));
  if (!hasNewRelease || Object.keys(known).length === 0) return false;
  const due = listTrials(groups, known, node, snapshot).filter((each) => !trials.has(each));
  for (const each of due) trials.add(each);
  return due.length > 0;
}

/** Passes once `check` has passed for a minute on end. A pod in a crash loop is ready between its crashes. */
async function holdTrial(check: () => Promise<StepResult>, options: StepOptions): Promise<StepResult> {
  let [steadySeconds, lastFailure] = [-TRIAL_POLL_SECONDS, OK];
  const checkSteady = async (): Promise<StepResult> => {
    const result = await check();
    steadySeconds = result.ok ? steadySeconds + TRIAL_POLL_SECONDS : -TRIAL_POLL_SECONDS;
    if (steadySeconds >= TRIAL_SECONDS) return OK;
    if (result.ok) options.progress('Watching the pods on the new release for a minute.');
    else lastFailure = result;
    return lastFailure.ok ? failed('The pods have not been ready for a minute yet') : lastFailure;
  };
  return poll(options.stepTimeoutSeconds, options, checkSteady, () => TRIAL_POLL_SECONDS);
}

async function checkWorkloads(
  servers: Servers,
  node: string,
  { ifUnready, acceptsStranded, takenOut, staysCordoned, turn = NO_TURN }: AwaitWorkloads,
  baseline: Baseline,
  { seenReady, progress }: StepOptions,
): Promise<Check> {
  const read = await readPods(servers);
  if (read.kind === 'unknown') return { result: failed(`Could not list the pods: ${read.why}`) };
  const snapshot = read.value;
  const wait: WorkloadWait = {
    ...snapshot,
    node,
    skipsPodsNotAdmitted: acceptsStranded ?? ifUnready === 'warns',
    skipsRejected: takenOut !== undefined,
    staysCordoned: staysCordoned ?? takenOut === 'this',
    unrepaired: turn.unrepaired,
  };
  const workloads = await readDesiredReplicas(servers, findShortfalls(baseline, node, snapshot));
  const unready = workloads.flatMap(([workload, desired]) => {
    if (desired.kind === 'unknown') return `${workload.key} (it could not be read: ${desired.why})`;
    return describeShortfall(workload, desired.value, wait) ?? [];
  });
  const seen = ifUnready === 'fails' ? { ...baseline, ...seenReady } : {};
  const failedPods = findFailedPods(snapshot, turn.finished, seen);
  const names = describeFailures(failedPods, unready);
  if (names.length === 0) return { result: OK, snapshot };
  progress(`Waiting for ${listObjects(names)}.`);
  const result = failed(`These workloads are less ready than before ${node} was changed: ${listObjects(names)}`);
  if (failedPods.length === 0) return { result, snapshot };
  return { result, snapshot, failedPods: Object.fromEntries(failedPods.map(({ key, before }) => [key, before])) };
}
