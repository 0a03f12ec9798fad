// Runner jobs on a node that is being drained.

import { valueOr } from '../state/observation.js';
import { tolerates } from '../state/scheduling.js';
import { isWorkflowPod, keyOf, type Pod, WORKFLOW_LABEL } from '../state/workloads.js';
import type { KubectlCall } from './kubectl.js';
import { query, runQuery } from './query.js';
import type { Servers } from './servers.js';
import { NAME_FIELDS, podQuery } from './workloads.js';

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

const STATES = query([RESOURCE, '--all-namespaces'], FIELDS, (cells): readonly [string, Runner['state']] => {
  if (cells.job || cells.request) return [keyOf(cells), 'busy'];
  if (cells.deleted) return [keyOf(cells), 'deregistering'];
  return [keyOf(cells), cells.id ? 'idle' : 'unregistered'];
});

/** `pods` are unfinished runner and workflow pods. */
export async function observeRunners(servers: Servers, pods: readonly Pod[]): Promise<readonly Runner[]> {
  const states = new Map(pods.every(isWorkflowPod) ? [] : valueOr(await runQuery(servers, STATES), []));
  return pods.map((pod) => ({ pod, state: isWorkflowPod(pod) ? 'workflow' : (states.get(keyOf(pod)) ?? 'unknown') }));
}

export function describeRunner({ pod, state }: Runner): string {
  return `${keyOf(pod)} (${DESCRIPTIONS[state]})`;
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

const CORDON_TAINT = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };
const UNSCHEDULED = podQuery(`--selector=${WORKFLOW_LABEL}`, '--field-selector=spec.nodeName=');
const CORDONED = query(['nodes', '--field-selector=spec.unschedulable=true'], NAME_FIELDS, ({ name }) => name);

/** The workflow pods of these runners that the scheduler has rejected, at least partly because of a cordon. */
export async function findCordonedOut(servers: Servers, runners: readonly Runner[]): Promise<readonly Pod[]> {
  const names = new Set(runners.map(({ pod }) => keyOf(pod)));
  return valueOr(await runQuery(servers, UNSCHEDULED), []).filter(
    ({ namespace, labels, schedulingError, tolerations }) =>
      names.has(keyOf({ namespace, name: labels[WORKFLOW_LABEL] ?? '' })) &&
      schedulingError.includes('unschedulable') &&
      !tolerates(tolerations, CORDON_TAINT),
  );
}

/**
 * Lets workflow pods start on the cordoned node, since the drain and their job would otherwise wait for each other. A
 * toleration applies to all nodes, so none is added while another node is cordoned.
 */
export async function admitWorkflowPods(servers: Servers, node: string, pods: readonly Pod[]): Promise<void> {
  if (pods.length === 0) return;
  const cordoned = await runQuery(servers, CORDONED);
  if (cordoned.kind === 'unknown' || cordoned.value.some((name) => name !== node)) return;
  const calls = pods.map(({ namespace, name, tolerations }): KubectlCall => {
    const patch = { spec: { tolerations: [...tolerations, { ...CORDON_TAINT, operator: 'Exists' }] } };
    return {
      args: ['patch', 'pod', name, `--namespace=${namespace}`, '--type=merge', `--patch=${JSON.stringify(patch)}`],
    };
  });
  await servers.run(calls);
}
