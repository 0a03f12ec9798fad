import { runningTime } from '#adapters/os/running-time.js';
import { waitFor } from '#adapters/os/wait.js';
import { bareOption, optionToChange } from '#core/messages/option-names.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Known, known } from '#core/state/observed/known.js';
import { isFinished, keyOf, listObjects, type Pod, WORKFLOW_LABEL } from '#core/state/pods/workloads.js';
import { DRAIN_OUTAGE_SECONDS } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import { formatMinutes } from '../kubectl/poll.js';
import { query, runQuery } from '../kubectl/query.js';
import type { ClusterOptions } from '../options.js';
import { NAME_FIELDS, podQuery, READY_FIELD } from '../pods/workloads.js';

const WORKFLOW_POLL_SECONDS = 5;
const PODS = podQuery(`--selector=${WORKFLOW_LABEL}`);
const RUNNING = query(['pods', '--all-namespaces', '--field-selector=status.phase=Running'], NAME_FIELDS, keyOf);
const NODES = query(['nodes'], { name: '.metadata.name', ready: READY_FIELD }, (cells) => cells);

/**
 * Waits for the jobs on any node that could fail when this node's API server stops.
 *
 * In the Kubernetes mode of Actions Runner Controller, a job's steps run in a workflow pod, through a connection to any
 * one of the API servers. This waits for a moment without such pods. A busy cluster may have no such moment, so at the
 * timeout it is enough that the pods of the first check have ended.
 */
export async function awaitWorkflowPods(servers: Servers, node: string, options: ClusterOptions): Promise<StepResult> {
  const { sleep, signal, progress, drainTimeoutSeconds } = options;
  const startedAt = runningTime(options);
  let lastResponse = startedAt;
  // Those pods of the first check that are still running.
  let first: readonly string[] | undefined;
  // Null continues the wait.
  const check = async (): Promise<StepResult | null> => {
    if (signal.aborted) return null;
    const pods = await listWorkflowPods(servers, options.runner);
    if (pods.kind === 'unknown') {
      if (runningTime(options) - lastResponse < DRAIN_OUTAGE_SECONDS * 1000) return null;
      return failed(`Could not list the cluster's workflow pods: ${pods.why}.`);
    }
    if (pods.value.length === 0) return OK;
    lastResponse = runningTime(options);
    first = (first ?? pods.value).filter((pod) => pods.value.includes(pod));
    const waited = (runningTime(options) - startedAt) / 1000;
    const jobs = `jobs that may use the API server on ${node}`;
    if (waited < drainTimeoutSeconds) {
      progress(`Waiting for ${jobs} (${formatMinutes(waited)}): ${listObjects(pods.value)}.`);
    } else if (first.length > 0) {
      return failed(
        `After ${formatMinutes(waited)}, there were still ${jobs}: ${listObjects(first)}. Retry when they have finished, cancel them, or increase ${optionToChange('drain-timeout')}.`,
      );
    } else {
      progress(
        `Continuing after ${bareOption('drain-timeout')}, despite newer ${jobs}: ${listObjects(pods.value)}. Check their results.`,
      );
      return OK;
    }
    return null;
  };
  const result = await waitFor(check, { sleep, signal, pauseSeconds: WORKFLOW_POLL_SECONDS });
  return result ?? failed('The run was cancelled during the drain.');
}

/** Leaves out this run's own job, the pods of lost nodes and those whose runner is gone, because none would end. */
async function listWorkflowPods(servers: Servers, own: readonly string[]): Promise<Known<readonly string[]>> {
  const pods = await runQuery(servers, PODS);
  if (pods.kind === 'unknown') return pods;
  const running = pods.value.filter(
    (pod) => !isFinished(pod) && !own.includes(pod.name) && !own.includes(pod.labels[WORKFLOW_LABEL] ?? ''),
  );
  if (running.length === 0) return known([]);
  const nodes = await runQuery(servers, NODES);
  if (nodes.kind === 'unknown') return nodes;
  const live = new Set(nodes.value.filter(({ ready }) => ready === 'True').map(({ name }) => name));
  const runners = await runQuery(servers, RUNNING);
  if (runners.kind === 'unknown') return runners;
  const hasRunner = ({ namespace, labels }: Pod): boolean =>
    runners.value.includes(keyOf({ namespace, name: labels[WORKFLOW_LABEL] ?? '' }));
  return known(running.filter((pod) => live.has(pod.node) && hasRunner(pod)).map(keyOf));
}
