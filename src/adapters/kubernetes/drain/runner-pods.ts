// Tells busy runners from idle ones on a node that is being drained. Actions Runner Controller keeps that state in an
// EphemeralRunner object for each runner pod.

import { valueOr } from '#core/state/observed/known.js';
import { isWorkflowPod, keyOf, type Pod } from '#core/state/pods/workloads.js';
import { quoteWords } from '#core/text/quoting.js';
import type { Servers } from '../kubectl/failover.js';
import type { KubectlCall } from '../kubectl/kubectl.js';
import { query, runQuery } from '../kubectl/query.js';
import { NAME_FIELDS } from '../pods/workloads.js';

/** An EphemeralRunner has the same name as its pod. Older Actions Runner Controller releases do not set jobId. */
const RESOURCE = 'ephemeralrunners.actions.github.com';
const FIELDS = {
  ...NAME_FIELDS,
  deleted: '.metadata.deletionTimestamp',
  id: '.status.runnerId',
  job: '.status.jobId',
  request: '.status.jobRequestId',
};

const DESCRIPTIONS = {
  busy: 'running a job',
  workflow: 'workflow pod of a job',
  idle: 'idle, but still registered with GitHub',
  deregistering: 'deregistering from GitHub, which waits for any job',
  unregistered: 'not registered with GitHub yet',
  unknown: 'no EphemeralRunner status, so presumed busy',
};

export interface Runner {
  readonly pod: Pod;
  readonly state: keyof typeof DESCRIPTIONS;
}

/** The state of each runner, by `namespace/name`. */
const STATES = query([RESOURCE, '--all-namespaces'], FIELDS, (cells): readonly [string, Runner['state']] => {
  if (cells.job || cells.request) return [keyOf(cells), 'busy'];
  if (cells.deleted) return [keyOf(cells), 'deregistering'];
  return [keyOf(cells), cells.id ? 'idle' : 'unregistered'];
});

/** `pods` are unfinished runner and workflow pods. */
export async function observeRunners(servers: Servers, pods: readonly Pod[]): Promise<readonly Runner[]> {
  // A workflow pod has no EphemeralRunner. If the query fails, every runner is presumed busy.
  const states = new Map(pods.every(isWorkflowPod) ? [] : valueOr(await runQuery(servers, STATES), []));
  return pods.map((pod) => ({ pod, state: isWorkflowPod(pod) ? 'workflow' : (states.get(keyOf(pod)) ?? 'unknown') }));
}

export function describeRunner({ pod, state }: Runner): string {
  return `${keyOf(pod)} (${DESCRIPTIONS[state]})`;
}

/** Actions Runner Controller can miss the end of a job. Its runner then counts as busy, and no wait helps. */
export function adviseOnStuckRunner(runners: readonly Runner[]): string {
  const stuck = runners.find(({ state }) => ['busy', 'workflow', 'unknown'].includes(state));
  if (stuck === undefined) return 'If GitHub shows no job there, check the log of Actions Runner Controller.';
  const { namespace, name } = stuck.pod;
  const command = quoteWords(
    'kubectl',
    'delete',
    stuck.state === 'busy' ? RESOURCE : 'pod',
    name,
    `--namespace=${namespace}`,
  );
  return `If GitHub shows no job on ${name}, it is stuck: run ${command}.`;
}

/**
 * Deletes idle runners, as their scale set would. A deleted runner first deregisters, which GitHub refuses while it has
 * a job, so a job that is missing from its status is not interrupted.
 */
export async function deleteIdleRunners(servers: Servers, runners: readonly Runner[]): Promise<void> {
  const calls = runners
    .filter(({ state }) => state === 'idle')
    .map(
      ({ pod }): KubectlCall => ({
        args: ['delete', RESOURCE, pod.name, `--namespace=${pod.namespace}`, '--ignore-not-found', '--wait=false'],
      }),
    );
  if (calls.length > 0) await servers.run(calls);
}
