import type { ClusterLock } from '../cluster/lock.js';
import type { ClusterStep } from '../cluster/options.js';
import type { Host } from '../fleet/fleet.js';
import type { HostStep } from '../hosts/runtime.js';
import { Facts } from '../plan/facts.js';
import { makePlan } from '../plan/make-plan.js';
import { isConverged, nextSteps } from '../plan/next-steps.js';
import type { DoneStep, HostObservation } from '../plan/observation.js';
import { type ClusterPlan, type PlannedStep, simulateStep, unguardedServers } from '../plan/plan.js';
import type { PlanInput } from '../plan/plan-inputs.js';
import type { Note, Refusal } from '../plan/refusal.js';
import { SAFETY_RULES } from '../plan/rules/membership.js';
import type { ClusterState } from '../plan/state.js';
import type { Step } from '../plan/step.js';
import type { Assessment } from './assess.js';
import { type Clients, hostLimit, observe } from './observe.js';

export interface ApplyOptions extends Clients {
  /** Once aborted, no new step starts. */
  readonly signal: AbortSignal;
  /** Seconds that something is waited for which may pass by itself. */
  readonly retryTimeoutSeconds: number;
  /** Looks again at everything, and judges head, base and record from it. */
  readonly assess: (input: PlanInput) => Promise<Assessment>;
  /** Told the plan each time that a step begins or ends. */
  readonly progress: (plan: ClusterPlan) => void;
}

/** A step that failed, and why; without a step the run as a whole could not go on. */
export interface StepFailure {
  readonly step: Step | null;
  readonly reason: string;
}

export interface ApplyResult {
  /** Its steps are those that were done, and those that are still to come. */
  readonly plan: ClusterPlan;
  readonly failures: readonly StepFailure[];
}

const POLL_MILLISECONDS = 5000;
/** A host that needs one step so often never gets what the step should give it. */
const MOST_TIMES = 10;

/**
 * Applies one cluster: takes the lock, judges everything again under it, and then next steps, doing them, and looking
 * afresh in turns, until nothing is left that may be done. Hosts are independent: one that fails is left as it is, and the
 * others go on.
 */
export async function applyCluster(first: Assessment, options: ApplyOptions): Promise<ApplyResult> {
  const run = new ClusterRun(first, options);
  try {
    return await run.apply();
  } finally {
    await run.release();
  }
}

class ClusterRun {
  #judged: Assessment;
  /** As of the last look. Its steps are still to come: one that begins moves to `#steps`. */
  #ahead: ClusterPlan;
  #lock: ClusterLock | null = null;
  readonly #options: ApplyOptions;
  readonly #steps: PlannedStep[] = [];
  readonly #failures: StepFailure[] = [];
  readonly #notes: Note[] = [];

  constructor(first: Assessment, options: ApplyOptions) {
    this.#judged = first;
    this.#ahead = planOf(first);
    this.#options = options;
  }

  #see(assessment: Assessment): void {
    this.#judged = assessment;
    this.#ahead = planOf(assessment);
  }

  async release(): Promise<void> {
    const why = await this.#lock?.release();
    if (why != null)
      this.#failures.push({
        step: null,
        reason: `The lock of the cluster was not released: ${why}. It ends within a minute.`,
      });
  }

  get #world(): ClusterState {
    const { input, intent, observed } = this.#judged;
    return { desired: input.desired, intent, observed };
  }

  async apply(): Promise<ApplyResult> {
    const { signal, clock, sleep, retryTimeoutSeconds } = this.#options;
    let next = nextSteps(this.#world);
    let giveUp: number | null = null;
    while (!signal.aborted && !this.#isOver) {
      next = nextSteps(this.#world);
      const now = next.steps.filter(({ host }) => !this.#hasFailed(host));
      if (now.length > 0) {
        giveUp = null;
        // Without an API there is no lock to take, and nothing is done but what brings the API back.
        const isAlone = this.#facts().members.identity === null;
        if (this.#lock !== null || isAlone) await this.#carryOut(now);
        else if (!(await this.#takeLock())) break;
        continue;
      }
      giveUp ??= clock() + retryTimeoutSeconds * 1000;
      if (!next.refused.some(({ retryable }) => retryable) || clock() >= giveUp) break;
      this.#tell();
      await sleep(POLL_MILLISECONDS);
      await this.#look(new Map());
    }
    if (!signal.aborted) await this.#uncordonFailed();
    if (this.#failures.length === 0 && !signal.aborted) await this.#record();
    return this.#end(next.refused);
  }

  /** The run as a whole cannot go on. */
  get #isOver(): boolean {
    return this.#failures.some(({ step }) => step === null || step.action === 'snapshot');
  }

  #hasFailed(host: string): boolean {
    return this.#failures.some(({ step }) => step?.host === host);
  }

  #facts(): Facts {
    return new Facts(this.#world, SAFETY_RULES);
  }

  /** The servers through which the cluster is told something about a host: never through that one where another answers. */
  #through(about: string | null): readonly Host[] {
    const { apiServers } = this.#facts().members;
    const others = apiServers.filter(({ name }) => name !== about);
    return others.length > 0 ? others : apiServers;
  }

  /** False where the cluster is somebody else's for now. */
  async #takeLock(): Promise<boolean> {
    const acquired = await this.#options.cluster.acquire(() => this.#through(null));
    if (acquired.kind !== 'held') {
      if (acquired.kind !== 'cancelled') this.#failures.push({ step: null, reason: acquired.message });
      return false;
    }
    this.#lock = acquired.lock;
    this.#see(await this.#options.assess(this.#judged.input));
    return true;
  }

  /** Does the steps of each host in order, hosts beside each other, and looks at what was worked on. */
  async #carryOut(steps: readonly Step[]): Promise<void> {
    const batches = Map.groupBy(steps, ({ host }) => host);
    const seen = new Map(this.#judged.observed.hosts);
    const done: DoneStep[] = [];
    // Hosts are worked on beside each other: who votes is told in the order in which things happen.
    let world = this.#world;
    await hostLimit(this.#options).map(batches, async ([name, batch]) => {
      for (const step of batch) {
        // The only server is down by our own hand: its API tells nobody anything until it runs again.
        const isDown =
          step.action === 'start-service' && done.findLast(({ host }) => host === name)?.action === 'stop-service';
        const lost = isDown ? null : this.#options.signal.aborted ? 'the run was cancelled' : await this.#lost();
        if (lost !== null) return;
        const shown = this.#ahead.steps.find((each) => isSame(each, step));
        this.#ahead = { ...this.#ahead, steps: this.#ahead.steps.filter((each) => each !== shown) };
        const { after, voters } = simulateStep(step, world);
        world = after;
        const entry: PlannedStep = { ...step, number: 0, voters, state: 'running' };
        const index = this.#steps.push(entry) - 1;
        this.#tell();
        const reason = this.#isEndless(step)
          ? 'it was done again and again, and the host never shows it'
          : await this.#do(step, seen);
        this.#steps[index] = { ...entry, state: reason === null ? 'done' : 'failed' };
        if (reason !== null) {
          this.#failures.push({ step, reason });
          break;
        }
        done.push({ action: step.action, host: name });
      }
      // What the cluster did shows on the host as well.
      seen.delete(name);
    });
    await this.#look(seen, done);
  }

  #isEndless(step: Step): boolean {
    return this.#steps.filter((each) => each.state === 'done' && isSame(each, step)).length >= MOST_TIMES;
  }

  /** Why nothing further may be done; null while the lock is ours, and where there is none to hold. */
  async #lost(): Promise<string | null> {
    const lost = this.#lock === null ? null : await this.#lock.lost();
    if (lost !== null && !this.#isOver) this.#failures.push({ step: null, reason: lost });
    return lost;
  }

  /** Null when the step is done, else why not. `seen` is brought up to what a host is like in between. */
  async #do(step: Step, seen: Map<string, HostObservation>): Promise<string | null> {
    const facts = this.#facts();
    const host = facts.hosts.find(({ name }) => name === step.host);
    if (host === undefined) throw new Error(`a step on ${step.host}, which is no host of this cluster`);
    if (step.action === 'snapshot') return this.#snapshot(host.host);
    if (isClusterStep(step)) {
      // How the host itself is, its own steps say.
      const others = facts.hosts.filter(({ member, name }) => member === 'voter' && name !== step.host);
      const voters = others.map((each) => each.host);
      return this.#options.cluster.executeStep(this.#through(step.host), step, host.host.nodeName, voters);
    }
    const { hosts } = this.#options;
    const now = seen.get(step.host) ?? (await hosts.observe(host.host));
    if (now.kind !== 'reached') return now.message;
    const like = 'like' in step ? facts.hosts.find(({ name }) => name === step.like) : undefined;
    seen.delete(step.host);
    return hosts.executeStep(host.host, step, now, like?.host ?? null);
  }

  async #snapshot(server: Host): Promise<string | null> {
    const result = await this.#options.cluster.snapshot(server, server.nodeName ?? server.name);
    if (result.kind === 'failed') return result.reason;
    const location = result.location ?? 'run "k3s etcd-snapshot list" there for its path';
    const pruning = result.pruneError === null ? '' : ` Older snapshots were not pruned (${result.pruneError}).`;
    const message = `An etcd snapshot was saved on ${server.name}: ${location}.${pruning}`;
    this.#notes.push({ code: 'snapshot-saved', message, hosts: [server.name] });
    return null;
  }

  async #look(known: ReadonlyMap<string, HostObservation>, more: readonly DoneStep[] = []): Promise<void> {
    const { input, observed } = this.#judged;
    const done = [...observed.done, ...more];
    this.#see({ ...this.#judged, observed: await observe(input.desired, this.#options, done, known) });
  }

  /** A node that was drained for a change that does not go on takes work again. */
  async #uncordonFailed(): Promise<void> {
    const isSnapshotFailed = this.#failures.some(({ step }) => step?.action === 'snapshot');
    for (const { name, host, isCordonedByUs, desiredRole } of this.#facts().hosts) {
      const last = this.#judged.observed.done.findLast(({ host, action }) => host === name && action !== 'snapshot');
      const isAbandoned = isSnapshotFailed || (this.#hasFailed(name) && desiredRole !== 'nobody');
      if (!isAbandoned || !isCordonedByUs || last?.action !== 'drain') continue;
      const step = { action: 'uncordon', host: name, why: 'its change does not go on' } as const;
      const reason = await this.#options.cluster.executeStep(this.#through(name), step, host.nodeName, []);
      if (reason !== null) this.#failures.push({ step, reason });
    }
  }

  /** Everything is as this commit declares it, and the next run may compare with it. */
  async #record(): Promise<void> {
    const { members, state } = this.#facts();
    if (!isConverged(this.#world)) return;
    const isOn = state.desired.cluster.controller === true;
    if (members.apiServers.length === 0 || (isOn && unguardedServers(state).length > 0)) return;
    if (isOn ? members.record?.commit === state.intent.head : members.record === null) return;
    if (this.#lock === null) {
      if (!(await this.#takeLock())) return;
      // Another run may have applied a newer commit while this one waited.
      return this.#record();
    }
    const reason = await this.#options.cluster.record(this.#through(null), isOn);
    if (reason !== null)
      this.#failures.push({ step: null, reason: `What was applied could not be written down: ${reason}` });
  }

  #tell(): void {
    this.#options.progress(this.#plan([]));
  }

  /** What was done, and what is still to come from here. */
  #plan(refusals: readonly Refusal[]): ClusterPlan {
    const steps = [...this.#steps, ...this.#ahead.steps].map((step, index) => ({ ...step, number: index + 1 }));
    return { ...this.#ahead, steps, refusals, notes: [...this.#ahead.notes, ...this.#notes] };
  }

  #end(refused: readonly Refusal[]): ApplyResult {
    // A host that was lost on the way is a failure, and no refusal beside it.
    const refusals = refused.filter(({ hosts }) => hosts.length === 0 || !hosts.every((host) => this.#hasFailed(host)));
    return { plan: this.#plan(refusals), failures: this.#failures };
  }
}

function planOf({ input, intent, observed }: Assessment): ClusterPlan {
  return makePlan(input, intent, observed);
}

function isSame(one: Step, other: Step): boolean {
  return (
    one.action === other.action &&
    one.host === other.host &&
    JSON.stringify(roleOf(one)) === JSON.stringify(roleOf(other))
  );
}

function roleOf(step: Step): unknown {
  return 'role' in step ? step.role : null;
}

/** The actions that are done on the host itself, and not through the API. */
const HOST_ACTIONS: { readonly [A in HostStep['action']]: true } = {
  'install-guards': true,
  'write-role': true,
  'write-join-url': true,
  'write-identity': true,
  'prepare-service': true,
  'start-service': true,
  'stop-service': true,
  'restart-service': true,
  'set-datastore-aside': true,
  'remove-guards': true,
};

function isClusterStep(step: HostStep | ClusterStep): step is ClusterStep {
  return !(step.action in HOST_ACTIONS);
}
