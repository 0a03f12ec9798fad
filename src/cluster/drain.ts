import { type Known, known, type NodeObservation } from '../plan/observation.js';
import type { KubectlCall } from './kubectl.js';
import { minutes } from './lock.js';
import { CORDON, queryServer } from './observe.js';
import type { ClusterOptions } from './options.js';
import type { Servers } from './servers.js';
import { list, type Row } from './table.js';

const POLL_SECONDS = 5;
/** An hour's wait for jobs is not given up for the seconds that an election takes. */
const SILENT_SECONDS = 60;
/** Time for runners without a job to sign off at GitHub, before they are evicted with everything else. */
const SIGN_OFF_SECONDS = 60;

/**
 * Cordons the node, waits for the jobs on it where that is wanted, and evicts what else runs there. Null when it is done, else why not; our
 * cordon is lifted then. A node that somebody else cordoned stays so.
 */
export async function drain(
  servers: Servers,
  node: string,
  waits: boolean,
  options: ClusterOptions,
): Promise<string | null> {
  const seen = await readNode(servers, node);
  if (seen.kind === 'unknown') return seen.why;
  if (seen.value === null) return null;
  const { ready, unschedulable, cordonedBy } = seen.value;
  const isTheirs = unschedulable && cordonedBy === null;
  const refused = isTheirs ? null : await cordon(servers, node, options.run);
  if (refused !== null) return refused;
  const waited = waits ? await awaitJobs(servers, node, options) : null;
  const why = waited ?? (await evict(servers, node, ready, options.stepSeconds));
  if (why === null || isTheirs) return why;
  const lifted = await cordon(servers, node, null);
  return lifted === null ? `${why} The node takes jobs again.` : `${why} The node is still cordoned: ${lifted}.`;
}

/** Lifts our cordon. Null when there is none of ours any more, else why not. */
export async function uncordon(servers: Servers, node: string): Promise<string | null> {
  const seen = await readNode(servers, node);
  if (seen.kind === 'unknown') return seen.why;
  return seen.value === null || seen.value.cordonedBy === null ? null : cordon(servers, node, null);
}

/** The Node; null when the cluster has none of that name. */
async function readNode(servers: Servers, node: string): Promise<Known<NodeObservation | null>> {
  const { nodes } = await queryServer(servers, ['nodes'], node);
  return nodes.kind === 'unknown' ? nodes : known(nodes.value.get(node) ?? null);
}

/** Both in one patch: a cordon without the name of its run would look like somebody else's for ever. */
function cordon(servers: Servers, node: string, run: string | null): Promise<string | null> {
  return patchNode(servers, node, {
    metadata: { annotations: { [CORDON]: run } },
    spec: { unschedulable: run === null ? null : true },
  });
}

/** Changes a Node by a merge patch, in which null takes a field away. Null when it is done, else why not. */
export function patchNode(servers: Servers, node: string, patch: object): Promise<string | null> {
  return servers.execute(['patch', 'node', node, '--type=merge', `--patch=${JSON.stringify(patch)}`]);
}

async function evict(servers: Servers, node: string, ready: boolean, seconds: number): Promise<string | null> {
  const how = ['--ignore-daemonsets', '--delete-emptydir-data', '--force', `--timeout=${seconds}s`];
  // kubectl's own limit comes first.
  const why = await servers.execute(['drain', node, ...how], seconds + 30);
  if (why === null) return null;
  const wayOut = ready
    ? ''
    : ' The Node is not Ready, so it ends none of its pods: bring it up, or set drain: none for this run, which cuts what still runs there.';
  return `Not everything left ${node}: ${why}.${wayOut}`;
}

/**
 * Waits until no job runs on the node. A runner that waits for one is not evicted but deleted, as its scale set itself does
 * it: it signs off at GitHub first, which is refused while it has a job, so that none is cut that came in between.
 */
async function awaitJobs(servers: Servers, node: string, options: ClusterOptions): Promise<string | null> {
  const { clock, drainSeconds } = options;
  const began = clock();
  const since = (time: number): number => (clock() - time) / 1000;
  let answered = began;
  let lastJob = began;
  for (;;) {
    const runners = await lookAtRunners(servers, node, options.runnerSelector);
    if (runners.kind === 'known') {
      const { pods, jobs, idle } = runners.value;
      answered = clock();
      if (jobs > 0) lastJob = answered;
      if (pods === 0 || since(lastJob) >= SIGN_OFF_SECONDS) return null;
      const what = `${jobs} ${jobs === 1 ? 'job' : 'jobs'}`;
      if (jobs > 0 && since(began) >= drainSeconds) {
        return `${what} still ran on ${node} after ${minutes(drainSeconds)} (input drain-timeout). Run this again when they have ended.`;
      }
      if (jobs > 0) options.progress(`waits for ${what} on ${node}, ${minutes(since(began))}`);
      if (idle.length > 0) await servers.run(idle);
    } else if (since(answered) >= SILENT_SECONDS) {
      return `Nobody can tell whether jobs run on ${node}: ${runners.why}.`;
    }
    if (options.signal.aborted) return 'The run was cancelled while it waited for jobs.';
    await options.sleep(POLL_SECONDS * 1000);
  }
}

interface Runners {
  /** Runner pods that have not ended. */
  readonly pods: number;
  /** Those that run a job, or of which the cluster cannot tell. */
  readonly jobs: number;
  /** What lets those go that are signed on and have no job. */
  readonly idle: readonly KubectlCall[];
}

const POD_FIELDS = ['.metadata.namespace', '.metadata.name'];
/** The EphemeralRunner of a scale set has the name of its pod. Older releases write no jobId. */
const RUNNERS = 'ephemeralrunners.actions.github.com';
const JOB_FIELDS = ['.status.jobId', '.status.jobRequestId'];
const RUNNER_FIELDS = [...POD_FIELDS, '.status.runnerId', ...JOB_FIELDS];

async function lookAtRunners(servers: Servers, node: string, selector: string): Promise<Known<Runners>> {
  const here = `--field-selector=spec.nodeName=${node},status.phase!=Succeeded,status.phase!=Failed`;
  const pods = await list(servers, ['pods', '--all-namespaces', here, `--selector=${selector}`], POD_FIELDS);
  if (pods.kind === 'unknown') return pods;
  const runners = pods.value.length === 0 ? null : await list(servers, [RUNNERS, '--all-namespaces'], RUNNER_FIELDS);
  const keyOf = (row: Row): string => POD_FIELDS.map((field) => row.get(field)).join('/');
  // Where there are no scale sets nobody can tell, and every runner counts as busy.
  const rows = new Map(runners?.kind === 'known' ? runners.value.map((row) => [keyOf(row), row]) : []);
  const jobless = pods.value.flatMap((pod) => rows.get(keyOf(pod)) ?? []).filter((row) => !hasJob(row));
  const idle = jobless.filter((row) => row.get('.status.runnerId'));
  return known({ pods: pods.value.length, jobs: pods.value.length - jobless.length, idle: idle.map(signOff) });
}

function hasJob(runner: Row): boolean {
  return JOB_FIELDS.some((field) => runner.get(field));
}

function signOff(runner: Row): KubectlCall {
  const [namespace, name = ''] = POD_FIELDS.map((field) => runner.get(field));
  const how = [`--namespace=${namespace}`, '--ignore-not-found', '--wait=false'];
  return { args: ['delete', RUNNERS, name, ...how] };
}
