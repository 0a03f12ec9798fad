// Reads the cluster's pods, and compares them with the baseline (core/state/pods/comparison.ts): once for a status, or
// again and again while a run waits.

import { runningTime } from '#adapters/os/running-time.js';
import type { Shortfall } from '#core/operations/shortfall.js';
import type { Turn } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Known, known, valueOr } from '#core/state/observed/known.js';
import { type Counts, NO_BASELINE, type PodSnapshot, type ReplicaSet } from '#core/state/pods/baseline.js';
import { type Comparison, type Damage, findLastingShortfalls, findShortfalls } from '#core/state/pods/comparison.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { despiteOutage } from '../kubectl/api-outage.js';
import type { Servers } from '../kubectl/failover.js';
import { poll } from '../kubectl/poll.js';
import { combine, query } from '../kubectl/query.js';
import type { StepOptions } from '../options.js';
import { readUpgradeBaseline } from './baseline.js';
import { readDesiredReplicas } from './desired-replicas.js';
import { NAME_FIELDS, NODES, parseController, podQuery } from './workloads.js';

const REPLICA_SETS = query(
  ['replicasets.apps', '--all-namespaces'],
  { ...NAME_FIELDS, owners: '.metadata.ownerReferences', replicas: '.spec.replicas' },
  ({ owners, replicas, ...name }): ReplicaSet => ({
    ...name,
    controller: parseController(owners),
    replicas: Number(replicas),
  }),
);
/** The ReplicaSets are listed too, because they link a pod to its Deployment. */
const PODS_AND_NODES = combine({ Pod: podQuery(), ReplicaSet: REPLICA_SETS, Node: NODES });

export async function readPods(servers: Servers, now: number): Promise<Known<PodSnapshot>> {
  const lists = PODS_AND_NODES.parse((await servers.run([PODS_AND_NODES]))[0]);
  if (lists.kind === 'unknown') return lists;
  const { Pod: pods, ReplicaSet: replicaSets, Node: nodes } = lists.value;
  return known({ pods, replicaSets, nodes, now });
}

/** Null if the pods cannot be listed. `stalled` is the node at which a wait has timed out, or empty. */
export async function observeDamage(servers: Servers, stalled: string, now: number): Promise<Damage | null> {
  const [stored, snapshot] = await Promise.all([readUpgradeBaseline(servers), readPods(servers, now)]);
  if (snapshot.kind === 'unknown') return null;
  const baseline = valueOr(stored, null);
  const shortfalls = findLastingShortfalls(baseline ?? NO_BASELINE, stalled, snapshot.value);
  return { releases: baseline?.releases ?? null, shortfalls };
}

/** Gives the run the baseline of the upgrade that it continues, unless it has that already. */
export async function resumeBaseline(servers: Servers, turn: Turn, options: StepOptions): Promise<StepResult> {
  if (!options.workloads.mayResume(turn)) return OK;
  return despiteOutage(options, async () => {
    const stored = await readUpgradeBaseline(servers);
    if (stored.kind === 'unknown') return failed(`Could not read the ConfigMap kube-system/fleet-role: ${stored.why}`);
    options.workloads.resume(stored.value, turn);
    return OK;
  });
}

type Rules = Omit<Comparison, keyof PodSnapshot>;

/** One wait for the workloads. `own` are the counts of those that have to return. */
export class WorkloadWait {
  /** As of the last check that could list the pods. */
  snapshot: PodSnapshot | null = null;
  #shortfalls: readonly Shortfall[] | null = null;
  /** The workloads that have had their time, but may only be waiting for an absent node, each with its text. */
  readonly #excused = new Map<string, string>();
  readonly #servers: Servers;
  readonly #own: Counts;
  readonly #rules: Rules;
  readonly #turn: Turn;
  readonly #options: StepOptions;

  constructor(servers: Servers, own: Counts, rules: Rules, turn: Turn, options: StepOptions) {
    this.#servers = servers;
    this.#own = own;
    this.#rules = rules;
    this.#turn = turn;
    this.#options = options;
  }

  /** Compares once. A workload in a crash loop always fails the check, and another does unless it is tolerated. */
  async check(isTolerated: (workload: string) => boolean): Promise<StepResult> {
    const { workloads, progress, clock } = this.#options;
    this.#shortfalls = null;
    const read = await readPods(this.#servers, clock());
    if (read.kind === 'unknown') return failed(`Could not list the pods: ${read.why}`);
    this.snapshot = read.value;
    const comparison = { ...read.value, ...this.#rules, unrepaired: this.#turn.unrepaired };
    const doubts = await readDesiredReplicas(this.#servers, workloads.listDoubts(this.#own, comparison, this.#turn));
    this.#shortfalls = findShortfalls(doubts, comparison).filter(({ workload }) => !this.#excused.has(workload));
    const shortfalls = this.#shortfalls.filter(({ workload, isCrashing }) => isCrashing || !isTolerated(workload));
    if (shortfalls.length === 0) return OK;
    const names = listObjects(shortfalls.map(({ text }) => text));
    progress(`Waiting for ${names}.`);
    return { ok: false, reason: `These workloads are less ready than before: ${names}`, shortfalls };
  }

  /** Workloads that flap may never all be ready at once, so each has to return only once. `mayEnd` cuts the wait short. */
  async awaitReturn(mayEnd = (): boolean => false): Promise<StepResult> {
    const options = this.#options;
    // For each workload, the seconds from the first check to the first one that it failed.
    const [delays, returned] = [new Map<string, number>(), new Set<string>()];
    let startedAt: number | undefined;
    const check = async (): Promise<StepResult> => {
      const result = await this.check((workload) => returned.has(workload));
      if (this.#shortfalls === null) return result;
      const now = runningTime(options);
      startedAt ??= now;
      const failing = new Set(this.#shortfalls.map(({ workload }) => workload));
      for (const workload of delays.keys()) if (!failing.has(workload)) returned.add(workload);
      for (const workload of failing.difference(delays)) delays.set(workload, (now - startedAt) / 1000);
      return mayEnd() ? OK : result;
    };
    let result = await poll(options.stepTimeoutSeconds, options, check);
    const shortfalls = (!result.ok && result.shortfalls) || [];
    // A workload that began to fail later, or that runs again after a crash, has not had all its time yet.
    const owed = shortfalls.map(({ workload, recoversIn }) => Math.max(delays.get(workload) ?? 0, recoversIn));
    if (owed.length > 0 && !owed.includes(0) && (await poll(Math.max(...owed), options, check)).ok) result = OK;
    if (!result.ok && shortfalls.length > 0 && shortfalls.every(({ mayDependOnAbsentNode }) => mayDependOnAbsentNode)) {
      for (const { workload, text } of shortfalls) this.#excused.set(workload, text);
      result = OK;
    }
    return result.ok && this.#excused.size > 0 ? { ok: true, excused: [...this.#excused.values()] } : result;
  }
}
