import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { nextSteps } from '#core/plan/next-steps.js';
import { needsRollback, withRollback } from '#core/plan/role-change/rollback.js';
import { SAFETY_RULES } from '#core/plan/rules/etcd-membership.js';
import type { Intent } from '#core/state/cluster-state.js';
import { Facts, type SafetyRules } from '#core/state/facts.js';
import type { DoneStep } from '#core/state/observed/observation.js';
import {
  faults,
  hasQuorum,
  hasUnlistedMember,
  isHealthy,
  machineOf,
  type State,
  transitions,
  votersOf,
} from './fleet.js';
import { INTENT } from './requests.js';
import { applyStep, type Change, clusterStateOf, desiredOf, fleetOf } from './run.js';

export interface Options {
  readonly change: Change;
  /** The maximum number of faults in one trace. */
  readonly faults: number;
  readonly start?: State;
  readonly rules?: SafetyRules;
  readonly intent?: Partial<Intent>;
}

export interface Exploration {
  readonly states: number;
  /** The violated invariant and the shortest trace that leads to it; null if all invariants hold. */
  readonly violation: { readonly description: string; readonly trace: readonly string[] } | null;
}

/** The fleet's state and the progress of the current run. */
interface RunState {
  readonly state: State;
  readonly steps: readonly Step[];
  readonly done: readonly DoneStep[];
  /** The host that the run is rolling back. */
  readonly rollback?: string;
}

interface Trace {
  readonly run: RunState;
  readonly from: Trace | null;
  readonly label: string;
}

/**
 * Explores every interleaving of steps, k3s transitions and faults, with the fewest faults first. From every reachable
 * state, fault-free runs must converge or report a refusal.
 */
export function explore({
  change,
  faults: maxFaults,
  start = fleetOf(change),
  rules = SAFETY_RULES,
  intent,
}: Options): Exploration {
  const desired = desiredOf(change);
  const fullIntent = { ...INTENT, ...intent };
  const decide = ({ state, done, rollback }: RunState): ReturnType<typeof nextSteps> => {
    const observed = clusterStateOf(state, desired, fullIntent, done);
    return nextSteps(rollback === undefined ? observed : withRollback(observed, [rollback]), rules);
  };
  const seen = new Set<string>();
  const ended = new Set<string>();
  let level: Trace[] = [];
  let next: Trace[] = [];
  const violation = (description: string, trace: Trace): Exploration => {
    const labels: string[] = [];
    for (let at: Trace | null = trace; at !== null; at = at.from) labels.unshift(at.label);
    return { states: seen.size, violation: { description, trace: labels } };
  };
  const add = (into: Trace[], trace: Trace): void => {
    const key = keyOf(trace.run);
    if (seen.has(key)) return;
    seen.add(key);
    into.push(trace);
  };
  add(level, { run: { state: start, steps: [], done: [] }, from: null, label: 'start' });
  for (let left = maxFaults; left >= 0; left--) {
    for (let index = 0; index < level.length; index++) {
      const trace = level[index] as Trace;
      const { run } = trace;
      const wrong = checkSplitBrain(start, trace);
      if (wrong !== null) return violation(wrong, trace);
      const enqueue = (label: string, to: RunState, into = level): void => add(into, { run: to, from: trace, label });
      const steps = run.steps.length > 0 ? run.steps : decide(run).steps;
      for (const [label, state] of transitions(run.state)) {
        const to = { ...run, state };
        const harm = checkTransition(change, run.state, label);
        if (harm !== null) return violation(harm, { run: to, from: trace, label });
        enqueue(label, to);
      }
      // A fault may also occur between the observation and the first step that it leads to.
      if (left > 0 && steps !== run.steps) enqueue('the run plans', { ...run, steps });
      const [step, ...others] = steps;
      if (step !== undefined) {
        const outcome = applyStep(run.state, step);
        if (typeof outcome === 'object' && !('failed' in outcome)) {
          const harm = violationOf(run.state, outcome, step);
          const to = {
            ...run,
            state: outcome,
            steps: others,
            done: [...run.done, { action: step.action, host: step.host }],
          };
          // Nothing can stop a joining server atomically. If it became a voter after the stop was planned, and another
          // server failed too, quorum is lost, and the very next batch must restore it.
          const isRace =
            harm === 'quorum is lost' && run.rollback === step.host && steps === run.steps && others.length === 0;
          const isRestored =
            isRace &&
            hasQuorum(
              decide(to).steps.reduce((state, each) => applyStep(state, each) as State, outcome),
              0,
            );
          if (harm !== null && !isRestored)
            return violation(harm, { run: to, from: trace, label: `${step.action} ${step.host}` });
          enqueue(`${step.action} ${step.host}`, to);
        }
      }
      const stateKey = JSON.stringify(run.state);
      if (!ended.has(stateKey)) {
        ended.add(stateKey);
        const end = runToEnd(run.state, decide, fullIntent.mode === 'rejoin');
        if (end !== null)
          return violation(end.description, {
            run,
            from: trace,
            label: `then, without faults: ${end.trace.join(', ')}`,
          });
      }
      if (left === 0) continue;
      if (step !== undefined && run.rollback === undefined && fullIntent.mode === 'apply') {
        const { hosts } = new Facts(clusterStateOf(run.state, desired, fullIntent, run.done), rules);
        const host = hosts.find(({ name }) => name === step.host);
        if (host && needsRollback(host, machineOf(start, step.host).agent === 'runs'))
          enqueue(`! ${step.action} ${step.host} fails`, { ...run, steps: [], rollback: step.host }, next);
      }
      for (const [label, state] of faults(run.state)) {
        // The executor does not touch a service that was started after the observation. The run observes again.
        const left = label.startsWith('somebody') ? [] : run.steps;
        enqueue(`! ${label}`, { ...run, steps: left, state }, next);
      }
      if (run.steps.length > 0 || run.done.length > 0)
        enqueue('! the run dies', { state: run.state, steps: [], done: [] }, next);
    }
    level = next;
    next = [];
  }
  return { states: seen.size, violation: null };
}

/** The key includes only the completed steps that affect later planning. */
function keyOf({ state, steps, done, rollback }: RunState): string {
  const last = new Map(
    done
      .filter(({ action }) => ['drain', 'uncordon', 'start-service'].includes(action))
      .map(({ action, host }) => [host, action]),
  );
  return JSON.stringify([
    state,
    rollback,
    steps.map(({ action, host }) => action + host),
    [...last].sort(),
    done.some(({ action }) => action === 'snapshot'),
  ]);
}

function checkSplitBrain(start: State, { run }: Trace): string | null {
  const served = (state: State): number => state.clusters.filter((_, cluster) => hasQuorum(state, cluster)).length;
  return served(run.state) > Math.max(1, served(start)) ? 'two clusters have quorum' : null;
}

/** A demoted host must not rejoin, and the server count must not drop below both its initial and final values. */
function checkTransition(change: Change, before: State, label: string): string | null {
  const host = label.split(' ')[0] ?? '';
  const isServer = (at: 0 | 1): boolean => change[Number(host.slice(1)) - 1]?.[at] === 'S';
  const count = (at: 0 | 1): number => change.filter((move) => move[at] === 'S').length;
  if (label.endsWith('joins') && !isServer(1)) return `${host} comes back as a server`;
  const left = votersOf(before, 0).length - 1;
  const isIntact = votersOf(before, 0).every((voter) => isHealthy(before, 0, voter));
  return label.endsWith('is removed') && isServer(0) && isIntact && left < Math.min(count(0), count(1))
    ? 'fewer servers than before and after'
    : null;
}

/** The invariant that a step violated; null if there is none. */
export function violationOf(before: State, after: State, step: Step): string | null {
  const { server, agent, data } = machineOf(before, step.host);
  const isAnnounced = step.action === 'restart-service' || votersOf(before, 0).length < 3;
  if (hasQuorum(before, 0) && !hasQuorum(after, 0) && !isAnnounced) return 'quorum is lost';
  const stops = step.action === 'stop-service' || step.action === 'restart-service';
  const runs = step.action !== 'stop-service' || step.role === 'server' ? server === 'runs' : agent === 'runs';
  const node = before.nodes[step.host];
  if (stops && runs && node !== undefined && !node.cordoned) return 'jobs are interrupted';
  return step.action === 'set-datastore-aside' && data?.cluster === 0 && !hasUnlistedMember(before, step.host)
    ? 'the datastore of a member is moved'
    : null;
}

/** Applies until no steps remain. Returns null if the fleet converges or the refusal is justified. */
function runToEnd(
  start: State,
  decide: (run: RunState) => { readonly steps: readonly Step[]; readonly refused: readonly Refusal[] },
  isRejoin: boolean,
): { readonly description: string; readonly trace: readonly string[] } | null {
  const trace: string[] = [];
  let state = start;
  for (let runs = 0; runs < 6; runs++) {
    let done: readonly DoneStep[] = [];
    for (;;) {
      state = runTransitions(state, trace);
      const { steps, refused } = decide({ state, steps: [], done });
      if (trace.length > 400) return { description: 'the run does not terminate', trace: trace.slice(-30) };
      if (steps.length === 0) {
        const groundless = refused.find(
          (refusal) => !isUndecidable(state, refusal) && (isIntact(state) || !isJustified(state, refusal)),
        );
        if (groundless !== undefined) return { description: `the run is refused: ${groundless.message}`, trace };
        if (refused.length > 0) return null;
        const left = checkFinalState(state, isRejoin);
        return left === null ? null : { description: left, trace };
      }
      const failed = steps.some((step) => {
        const outcome = applyStep(state, step);
        trace.push(`${step.action} ${step.host}`);
        if (outcome === 'waits' || 'failed' in outcome) return true;
        state = runTransitions(outcome, trace);
        done = [...done, { action: step.action, host: step.host }];
        return false;
      });
      if (failed) break;
    }
  }
  return { description: 'every run fails', trace };
}

/** The refusal has a remedy, and its cause is real. The random sequences test that remedies work. */
function isJustified(state: State, { code, hosts, remedy }: Refusal): boolean {
  if (remedy === undefined) return false;
  const isAway = (name: string): boolean => machineOf(state, name).at !== 'up';
  const broken = (state.clusters[0] ?? []).filter((member) => !isHealthy(state, 0, member));
  switch (code) {
    case 'unreachable':
      return hosts.every(isAway);
    case 'unknown-node':
      return hosts.every((name) => machineOf(state, name).agent === 'waits' && !(name in state.nodes));
    case 'needs-rejoin':
      return broken.some(({ host, id }) => hosts.includes(host) && machineOf(state, host).data?.member !== id);
    case 'no-majority':
    case 'no-quorum':
      return !hasQuorum(state, 0);
    case 'two-identities':
      return state.clusters.some((_, cluster) => cluster > 0 && hasQuorum(state, cluster));
    case 'unhealthy-voter':
      return broken.length > 0;
    case 'pending-change':
      return broken.length > 0 || Object.keys(state.machines).some((name) => !hosts.includes(name) && isAway(name));
    default:
      return false;
  }
}

/**
 * An only member beside an evicted learner that kept its datastore. It looks the same if the promotion succeeded, and the
 * snapshot from before it was then restored, so the operator has to choose. An incident follows that advice.
 */
function isUndecidable(state: State, { code }: Refusal): boolean {
  const hasEvicted = Object.entries(state.machines).some(
    ([name, { roleFile, tombstone }]) => roleFile === 'server' && !tombstone && hasUnlistedMember(state, name),
  );
  return code === 'two-identities' && state.clusters[0]?.length === 1 && hasEvicted;
}

/** Every machine is up, and every member has its datastore. */
function isIntact(state: State): boolean {
  const members = state.clusters[0] ?? [];
  const hasData = members.every(({ host, id }) => machineOf(state, host).data?.member === id);
  return hasData && Object.values(state.machines).every(({ at }) => at === 'up');
}

/** Applies k3s's own transitions until none is left. */
function runTransitions(start: State, trace: string[]): State {
  let state = start;
  for (let next = transitions(state)[0]; next !== undefined; next = transitions(state)[0]) {
    trace.push(`(${next[0]})`);
    state = next[1];
  }
  return state;
}

/** Describes any unfinished change that remains after a run reports success. */
function checkFinalState(state: State, isRejoin: boolean): string | null {
  for (const [name, node] of Object.entries(state.nodes)) {
    if (node.cordoned) return `${name} stays cordoned`;
    if (node.removalRequested) return `the removal of ${name} is still requested`;
  }
  // A rejoin is responsible only for its target.
  for (const member of isRejoin ? [] : (state.clusters[0] ?? [])) {
    if (!member.votes || !isHealthy(state, 0, member)) return `${member.host} is not a healthy voter`;
  }
  return null;
}
