import { type Clocks, runningTime } from '#adapters/os/running-time.js';
import { optionToChange, optionValue } from '#core/messages/option-names.js';
import { valueOr } from '#core/state/observed/known.js';
import { isReleased } from '#core/state/pods/dns.js';
import { findBudgets, type Placement } from '#core/state/pods/scheduling.js';
import {
  type DisruptionBudget,
  isEvictable,
  isFinished,
  isTerminating,
  keyOf,
  type Pod,
} from '#core/state/pods/workloads.js';
import type { Servers } from '../kubectl/failover.js';
import type { KubectlCall } from '../kubectl/kubectl.js';
import { runQuery } from '../kubectl/query.js';
import type { ClusterStep } from '../options.js';
import { BUDGETS } from '../pods/workloads.js';
import { isLonghornPod, selectDue } from './eviction-order.js';

/** A pod that is this far past its grace period before the eviction starts is not waited for. */
const STUCK_SECONDS = 60;
/** When the grace period ends, the kubelet still has to kill the containers and remove the pod. */
const CLEANUP_SECONDS = 15;
/** Evictions per remote command. It bounds what is still evicted after a cancellation. */
const BATCH_SIZE = 4;
/** How long a budget gets to allow an eviction, if the pod may stay. An operator may first fail over, for example. */
const BLOCKED_SECONDS = 120;

/** The step's flags select the phases of a drain. They are explained where `ClusterAction` declares them. */
export type DrainMode = Extract<ClusterStep, { readonly action: 'drain' }>;

/** Why a pod is still on the node. `fix` is a sentence, or empty if the pod only waits for others. */
export interface EvictionDelay {
  readonly pod: Pod;
  readonly cause: string;
  readonly fix: string;
  /** A budget refuses the eviction. */
  readonly isBlocked?: true;
}

/**
 * The eviction of a node's pods, in rounds. `kubectl drain` is not used because it cordons too, so one that outlived a
 * cancellation could restore the cordon.
 */
export class Eviction {
  /** When the pods whose turn it is were first asked to leave, in running time. */
  startedAt: number;
  readonly #servers: Servers;
  readonly #mode: DrainMode;
  readonly #otherNodes: Placement;
  readonly #clocks: Clocks;
  /**
   * The pods to evict. The set is fixed at the start, because the replacement of a pod that tolerates the cordon can
   * return to the node.
   */
  readonly #uids: ReadonlySet<string>;
  /** The UIDs of the pods whose eviction the API has accepted. */
  readonly #accepted = new Set<string>();
  /** By UID, why the last eviction of a pod was refused, and when the first one was. */
  readonly #errors = new Map<string, { readonly why: string; readonly since: number }>();
  /** By UID, why a pod is left on the node. */
  readonly #kept = new Map<string, string>();
  #budgets: readonly DisruptionBudget[] = [];

  constructor(servers: Servers, pods: readonly Pod[], mode: DrainMode, otherNodes: Placement, clocks: Clocks) {
    const isStuck = (pod: Pod): boolean => clocks.clock() - Date.parse(pod.deletionTimestamp) > STUCK_SECONDS * 1000;
    const leaving = pods.filter((pod) => isEvictable(pod) && !isFinished(pod) && !isStuck(pod));
    this.startedAt = runningTime(clocks);
    this.#servers = servers;
    this.#mode = mode;
    this.#otherNodes = otherNodes;
    this.#clocks = clocks;
    this.#uids = new Set(leaving.map(({ uid }) => uid));
    // A released DNS pod has its replacement already.
    const isTied = (pod: Pod): boolean => !otherNodes.admits(pod) && !isTerminating(pod) && !isReleased(pod);
    for (const pod of mode.keepsTied ? leaving.filter(isTied) : []) this.#kept.set(pod.uid, 'fits no other node');
  }

  /** A finished pod is awaited only while the kubelet unmounts its volumes. A finalizer can keep it indefinitely. */
  remaining(pods: readonly Pod[]): readonly Pod[] {
    const isDone = (pod: Pod): boolean => isFinished(pod) && (!isTerminating(pod) || pod.finalizers.length > 0);
    return pods.filter((pod) => this.#uids.has(pod.uid) && !isDone(pod) && !this.#kept.has(pod.uid));
  }

  /** Those of `pods` that are left on the node, each with the reason. */
  describeKept(pods: readonly Pod[]): readonly string[] {
    return pods.filter(({ uid }) => this.#kept.has(uid)).map((pod) => `${keyOf(pod)} (${this.#kept.get(pod.uid)})`);
  }

  /** Requests the evictions that are due. Returns whether any was accepted. `onError` is called after a refusal. */
  async evict(pods: readonly Pod[], signal: AbortSignal, onError: () => void): Promise<boolean> {
    if (pods.every((pod) => this.#isLeaving(pod))) return false;
    this.#budgets = valueOr(await runQuery(this.#servers, BUDGETS), this.#budgets);
    const due = selectDue(pods, this.#budgets, this.#otherNodes).filter((pod) => !this.#isLeaving(pod));
    const now = runningTime(this.#clocks);
    if (due.some(({ uid }) => !this.#errors.has(uid))) this.startedAt = now;
    for (let start = 0; start < due.length && !signal.aborted; start += BATCH_SIZE) {
      const batch = due.slice(start, start + BATCH_SIZE);
      const results = await this.#servers.run(batch.map(evictionCall));
      const errorsBefore = this.#errors.size;
      for (const [index, pod] of batch.entries()) {
        const result = results[index];
        if (result?.kind === 'ok') this.#accepted.add(pod.uid);
        else this.#noteRefusal(pod, result?.why ?? 'the request was not sent', now);
      }
      if (this.#errors.size > errorsBefore) onError();
    }
    return due.some(({ uid }) => this.#accepted.has(uid));
  }

  #noteRefusal(pod: Pod, why: string, now: number): void {
    const since = this.#errors.get(pod.uid)?.since ?? now;
    this.#errors.set(pod.uid, { why, since });
    if (this.#mode.keepsBlocked && isBudgetError(why) && now - since >= BLOCKED_SECONDS * 1000)
      this.#kept.set(pod.uid, this.#explainRefusal(pod).cause);
  }

  /** Says why each pod is still on the node: first the refused evictions, then the terminating pods, then the rest. */
  explainDelays(pods: readonly Pod[], isNodeReady: boolean, now: number): readonly EvictionDelay[] {
    const rank = (pod: Pod): number => {
      if (this.#isLeaving(pod)) return 1;
      return this.#errors.has(pod.uid) ? 0 : 2;
    };
    return pods
      .toSorted((a, b) => rank(a) - rank(b))
      .map((pod) => (this.#isLeaving(pod) ? explainTermination(pod, isNodeReady, now) : this.#explainRefusal(pod)));
  }

  #isLeaving(pod: Pod): boolean {
    return isTerminating(pod) || this.#accepted.has(pod.uid);
  }

  #explainRefusal(pod: Pod): EvictionDelay {
    const error = this.#errors.get(pod.uid)?.why;
    if (error === undefined) return { pod, cause: 'not evicted yet', fix: '' };
    const budgets = findBudgets(pod, this.#budgets);
    if (budgets.length === 0 || !isBudgetError(error)) {
      return { pod, cause: `eviction failed: ${error}`, fix: 'Resolve the eviction error, or delete the pod.' };
    }
    const cause = `blocked by PodDisruptionBudget ${budgets.map(keyOf).join(' and ')}`;
    return { pod, cause, fix: adviseOnBudgets(pod, budgets), isBlocked: true };
  }
}

const isBudgetError = (why: string): boolean => /disruption ?budget/i.test(why);

function adviseOnBudgets(pod: Pod, [budget, ...others]: readonly DisruptionBudget[]): string {
  if (budget === undefined || others.length > 0) return 'Make only one budget select the pod.';
  // Longhorn sets no owner on its budgets, each of which protects one of its own workloads.
  const owner = budget.owner ?? (isLonghornPod(pod) ? pod.controller : null);
  if (owner === null) return 'Add a replica or relax the budget.';
  return `The budget ${keyOf(budget)} belongs to ${owner.kind} ${keyOf({ ...pod, name: owner.name })}, whose operator would undo an edit, so add a replica or turn the budget off in that operator's settings.`;
}

function explainTermination(pod: Pod, isNodeReady: boolean, now: number): EvictionDelay {
  if (!isNodeReady) {
    const fix = `Bring the node back, or set ${optionValue('drain', 'none')} for this run, which interrupts anything still running on it.`;
    return { pod, cause: 'cannot terminate because the Node is not Ready', fix };
  }
  if (!isTerminating(pod) || Date.parse(pod.deletionTimestamp) + CLEANUP_SECONDS * 1000 > now) {
    const cause = isTerminating(pod)
      ? `terminating, with a grace period until ${pod.deletionTimestamp}`
      : 'terminating';
    return {
      pod,
      cause,
      fix: `Set ${optionToChange('step-timeout')} above the terminationGracePeriodSeconds of the pod.`,
    };
  }
  if (pod.finalizers.length > 0) {
    const fix = 'Check the controller that owns the finalizer.';
    return { pod, cause: `held by the finalizer ${pod.finalizers.join(' and ')}`, fix };
  }
  return { pod, cause: 'still terminating after its grace period', fix: 'Check the k3s log on the node.' };
}

/** The UID protects a replacement with the same name, as a StatefulSet creates. */
function evictionCall({ namespace, name, uid }: Pod): KubectlCall {
  const eviction = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { namespace, name },
    deleteOptions: { preconditions: { uid } },
  };
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/eviction`;
  return { args: ['create', `--raw=${path}`, '--filename=-'], input: JSON.stringify(eviction) };
}
