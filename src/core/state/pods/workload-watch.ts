import type { Shortfall } from '#core/operations/shortfall.js';
import type { Turn } from '#core/operations/step.js';
import {
  type Baseline,
  type BaselineTarget,
  type Counts,
  type Expectation,
  extendBaseline,
  listExpectations,
  maxCounts,
  NO_BASELINE,
  type PodSnapshot,
} from './baseline.js';
import { type Comparison, isInDoubt } from './comparison.js';
import { hasServerLabel } from './node-changes.js';
import { isReplica } from './workloads.js';

/** The baseline that the cluster stores while an upgrade is unfinished. */
export interface UpgradeBaseline extends Baseline {
  /** The release of that upgrade, and then those that were to fix it. */
  readonly releases: readonly string[];
}

/** What a run remembers of the workloads between its steps. */
export class WorkloadWatch {
  wasTrialRejected = false;
  #baseline = NO_BASELINE;
  /** The releases that were installed since the baseline. Null until the run has decided on a stored one. */
  #releases: readonly string[] | null = null;
  #overdue: Counts = {};
  /** The UIDs of the pods that existed before the latest drain. Null before the first. */
  #uids: ReadonlySet<string> | null = null;
  readonly #trials = new Set<string>();

  get isEmpty(): boolean {
    return Object.keys({ ...this.#baseline.ready, ...this.#overdue }).length === 0;
  }

  /** The counts for which a wait has timed out without stopping the run. */
  get overdue(): Counts {
    return this.#overdue;
  }

  get stored(): UpgradeBaseline {
    return { ...this.#baseline, releases: this.#releases ?? [] };
  }

  /** Whether `resume` has yet to be given the stored baseline. An override accepts the workloads as they are now. */
  mayResume({ release, isOverridden }: Turn): boolean {
    return this.#releases === null && release !== '' && !isOverridden;
  }

  /**
   * Continues the baseline of an earlier run, also for a release that replaces that run's. It is outdated if no node has
   * got its release, or if a playbook has finished its upgrade.
   */
  resume(stored: UpgradeBaseline | null, { release, releases, unrepaired }: Turn): void {
    this.#releases = [];
    if (stored === null || !stored.releases.some((each) => releases.includes(each))) return;
    if (!stored.releases.includes(release) && releases.length === 1 && unrepaired.length === 0) return;
    this.#releases = stored.releases;
    this.#baseline = { ...stored, ready: maxCounts(stored.ready, this.#baseline.ready) };
  }

  /** Adds what works before a node's drain, and returns the counts of that node's own workloads. */
  extend(snapshot: PodSnapshot, target: BaselineTarget, turn: Turn): Counts {
    const { baseline, own } = extendBaseline(this.#baseline, snapshot, target);
    this.#baseline = baseline;
    this.#uids = new Set(snapshot.pods.map(({ uid }) => uid));
    if (turn.release !== '') this.#releases = [...new Set(this.#releases).add(turn.release)];
    return own;
  }

  /** While a node still runs a release that is being replaced, any workload may fail, so only the own ones count. */
  listDoubts(own: Counts, comparison: Comparison, turn: Turn): readonly Expectation[] {
    const isRepairing =
      turn.unrepaired.length > 0 ||
      this.#releases?.some((each) => each !== turn.release && turn.outgoingReleases.includes(each));
    const baseline = isRepairing ? { ...this.#baseline, ready: {} } : this.#baseline;
    return listExpectations(baseline, own, comparison.node, comparison).filter(isInDoubt);
  }

  /** The run goes on without these workloads. The later nodes do not wait for them again, but the run's end does. */
  postpone(shortfalls: readonly Shortfall[]): void {
    const counts = maxCounts(...shortfalls.map((each) => each.counts));
    const kept = Object.entries(this.#baseline.ready).filter(([key]) => !(key in counts));
    this.#baseline = { ...this.#baseline, ready: Object.fromEntries(kept) };
    this.#overdue = maxCounts(this.#overdue, counts);
  }

  /** Whether the node is the first server or the first agent on which this run tries the new release. */
  beginsTrialOfNode({ upgradedRole }: Turn): boolean {
    return upgradedRole !== null && this.#beginTrials([upgradedRole]);
  }

  /** A drained node has few pods, so the first pods that move to a finished server or agent get a trial too. */
  beginsTrialOfMovedPods({ finished, upgradedRole }: Turn, snapshot: PodSnapshot): boolean {
    const moved = snapshot.pods.filter(
      (pod) => isReplica(pod) && finished.includes(pod.node) && this.#uids?.has(pod.uid) === false,
    );
    return upgradedRole !== null && this.#beginTrials(moved.map((pod) => `moved to ${roleOf(pod.node, snapshot)}`));
  }

  #beginTrials(trials: readonly string[]): boolean {
    const before = this.#trials.size;
    for (const each of trials) this.#trials.add(each);
    return this.#trials.size > before;
  }

  /** The run goes on without a laptop that has fallen asleep during its trial, so the next agent needs one. */
  forgetTrials(): void {
    this.#trials.clear();
  }
}

function roleOf(node: string, { nodes }: PodSnapshot): string {
  return nodes.some(({ name, labels }) => name === node && hasServerLabel(labels)) ? 'server' : 'agent';
}
