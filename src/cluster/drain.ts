import { type Known, known, type NodeObservation } from '../plan/observation.js';
import { failed, OK, type StepResult } from '../plan/step-result.js';
import type { KubectlCall } from './kubectl.js';
import { minutes } from './lock.js';
import { CORDON, queryServer } from './observe.js';
import type { ClusterOptions } from './options.js';
import type { Servers } from './servers.js';
import { list, type Row } from './table.js';

const POLL_SECONDS = 5;
/** A short API outage, such as a leader election, must not abort a long wait for jobs. */
const API_OUTAGE_SECONDS = 60;
/** The time that idle runners get to deregister from GitHub before they are evicted. */
const DEREGISTER_SECONDS = 60;

/**
 * Cordons the node, optionally waits for its runner jobs, and evicts its pods. After a failure the node is uncordoned,
 * unless the cordon was not set by fleet-role.
 */
export async function drain(
  servers: Servers,
  node: string,
  waits: boolean,
  options: ClusterOptions,
): Promise<StepResult> {
  const observed = await readNode(servers, node);
  if (observed.kind === 'unknown') return failed(observed.why);
  if (observed.value === null) return OK;
  const { ready, unschedulable, cordonedBy } = observed.value;
  const hasForeignCordon = unschedulable && cordonedBy === null;
  const cordoned = hasForeignCordon ? OK : await cordon(servers, node, options.run);
  if (!cordoned.ok) return cordoned;
  const waited = waits ? await awaitJobs(servers, node, options) : OK;
  const drained = waited.ok ? await evict(servers, node, ready, options.stepSeconds) : waited;
  if (drained.ok || hasForeignCordon) return drained;
  const uncordoned = await cordon(servers, node, null);
  const status = uncordoned.ok ? 'The node was uncordoned.' : `The node is still cordoned: ${uncordoned.reason}.`;
  return failed(`${drained.reason} ${status}`);
}

/** Uncordons the node only if fleet-role cordoned it. */
export async function uncordon(servers: Servers, node: string): Promise<StepResult> {
  const observed = await readNode(servers, node);
  if (observed.kind === 'unknown') return failed(observed.why);
  return observed.value === null || observed.value.cordonedBy === null ? OK : cordon(servers, node, null);
}

/** The value is null if the Node does not exist. */
async function readNode(servers: Servers, node: string): Promise<Known<NodeObservation | null>> {
  const { nodes } = await queryServer(servers, ['nodes'], node);
  return nodes.kind === 'unknown' ? nodes : known(nodes.value.get(node) ?? null);
}

/** Sets the cordon and its annotation atomically, because fleet-role never removes a cordon without the annotation. */
function cordon(servers: Servers, node: string, run: string | null): Promise<StepResult> {
  return patchNode(servers, node, {
    metadata: { annotations: { [CORDON]: run } },
    spec: { unschedulable: run === null ? null : true },
  });
}

/** Applies a JSON merge patch, in which null deletes a field. */
export function patchNode(servers: Servers, node: string, patch: object): Promise<StepResult> {
  return servers.execute(['patch', 'node', node, '--type=merge', `--patch=${JSON.stringify(patch)}`]);
}

async function evict(servers: Servers, node: string, ready: boolean, seconds: number): Promise<StepResult> {
  const flags = ['--ignore-daemonsets', '--delete-emptydir-data', '--force', `--timeout=${seconds}s`];
  // The extra time lets kubectl's own timeout expire first.
  const result = await servers.execute(['drain', node, ...flags], seconds + 30);
  if (result.ok) return OK;
  const advice = ready
    ? ''
    : ' The Node is not Ready, so its pods cannot terminate. Bring the node back, or set drain: none for this run, which interrupts anything still running on it.';
  return failed(`Could not evict all pods from ${node}: ${result.reason}.${advice}`);
}

/**
 * Waits until the node has no runner jobs. Idle runners are deleted instead of evicted, as their scale set would do. A
 * deleted runner first deregisters, which GitHub refuses while it has a job, so a newly assigned job is not
 * interrupted.
 */
async function awaitJobs(servers: Servers, node: string, options: ClusterOptions): Promise<StepResult> {
  const { clock, drainSeconds } = options;
  const startedAt = clock();
  const since = (time: number): number => (clock() - time) / 1000;
  let lastResponse = startedAt;
  let lastJob = startedAt;
  for (;;) {
    const runners = await observeRunners(servers, node, options.runnerSelector);
    if (runners.kind === 'known') {
      const { pods, jobs, idle } = runners.value;
      lastResponse = clock();
      if (jobs > 0) lastJob = lastResponse;
      if (pods === 0 || since(lastJob) >= DEREGISTER_SECONDS) return OK;
      const jobCount = `${jobs} runner ${jobs === 1 ? 'job' : 'jobs'}`;
      if (jobs > 0 && since(startedAt) >= drainSeconds) {
        return failed(
          `${node} still had ${jobCount} after ${minutes(drainSeconds)}. Retry when the node is idle, or increase drain-timeout.`,
        );
      }
      if (jobs > 0) options.progress(`Waiting for ${jobCount} on ${node} (${minutes(since(startedAt))}).`);
      if (idle.length > 0) await servers.run(idle);
    } else if (since(lastResponse) >= API_OUTAGE_SECONDS) {
      return failed(`Could not check for runner jobs on ${node}: ${runners.why}.`);
    }
    if (options.signal.aborted) return failed('The run was cancelled while waiting for runner jobs.');
    await options.sleep(POLL_SECONDS * 1000);
  }
}

interface Runners {
  /** Runner pods that have not terminated. */
  readonly pods: number;
  /** Runners that have a job or whose status is unknown. */
  readonly jobs: number;
  /** The calls that delete registered runners without a job. */
  readonly idle: readonly KubectlCall[];
}

const POD_FIELDS = ['.metadata.namespace', '.metadata.name'];
/** An EphemeralRunner has the same name as its pod. Older Actions Runner Controller releases do not set jobId. */
const RUNNERS = 'ephemeralrunners.actions.github.com';
const JOB_FIELDS = ['.status.jobId', '.status.jobRequestId'];
const RUNNER_FIELDS = [...POD_FIELDS, '.status.runnerId', ...JOB_FIELDS];

async function observeRunners(servers: Servers, node: string, selector: string): Promise<Known<Runners>> {
  const activeOnNode = `--field-selector=spec.nodeName=${node},status.phase!=Succeeded,status.phase!=Failed`;
  const pods = await list(servers, ['pods', '--all-namespaces', activeOnNode, `--selector=${selector}`], POD_FIELDS);
  if (pods.kind === 'unknown') return pods;
  const runners = pods.value.length === 0 ? null : await list(servers, [RUNNERS, '--all-namespaces'], RUNNER_FIELDS);
  const keyOf = (row: Row): string => POD_FIELDS.map((field) => row.get(field)).join('/');
  // Without an EphemeralRunner the status is unknown, so the pod counts as busy.
  const rows = new Map(runners?.kind === 'known' ? runners.value.map((row) => [keyOf(row), row]) : []);
  const jobless = pods.value.flatMap((pod) => rows.get(keyOf(pod)) ?? []).filter((row) => !hasJob(row));
  const idle = jobless.filter((row) => row.get('.status.runnerId'));
  return known({ pods: pods.value.length, jobs: pods.value.length - jobless.length, idle: idle.map(deleteRunner) });
}

function hasJob(runner: Row): boolean {
  return JOB_FIELDS.some((field) => runner.get(field));
}

function deleteRunner(runner: Row): KubectlCall {
  const [namespace, name = ''] = POD_FIELDS.map((field) => runner.get(field));
  const flags = [`--namespace=${namespace}`, '--ignore-not-found', '--wait=false'];
  return { args: ['delete', RUNNERS, name, ...flags] };
}
