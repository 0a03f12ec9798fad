import type { DoneStep } from '../../src/plan/observation.js';
import { nextSteps } from '../../src/plan/plan.js';
import type { Refusal } from '../../src/plan/refusal.js';
import { SAFETY_RULES, type SafetyRules } from '../../src/plan/rules/membership.js';
import type { Intent } from '../../src/plan/state.js';
import type { Step } from '../../src/plan/step.js';
import { boxOf, faults, happenings, hasQuorum, isWell, type State, votersOf } from './fleet.js';
import { act, type Change, clusterStateOf, desiredOf, fleetOf } from './run.js';

export interface Options {
  readonly change: Change;
  /** How many accidents may happen on one way. */
  readonly faults: number;
  readonly start?: State;
  readonly rules?: SafetyRules;
  readonly intent?: Partial<Intent>;
}

export interface Explored {
  readonly states: number;
  /** What went wrong, and the shortest way there; null where nothing can. */
  readonly accident: { readonly what: string; readonly way: readonly string[] } | null;
}

/** A fleet, and how far the run is that works on it. */
interface Moment {
  readonly state: State;
  readonly steps: readonly Step[];
  readonly done: readonly DoneStep[];
}

interface Way {
  readonly moment: Moment;
  readonly from: Way | null;
  readonly label: string;
}

export const INTENT: Intent = {
  mode: 'apply',
  host: null,
  rollout: false,
  drain: 'wait',
  forceUnreachable: false,
  allowRollback: false,
  head: 'head',
  repository: 'fleet',
  relation: 'forward',
  runsOn: null,
};

/**
 * Every way in which a run, the fleet, and accidents can follow each other, fewest accidents first. From each state that
 * is reached, undisturbed runs must bring the fleet to what is declared, or say what keeps them from it.
 */
export function explore({
  change,
  faults: most,
  start = fleetOf(change),
  rules = SAFETY_RULES,
  intent,
}: Options): Explored {
  const desired = desiredOf(change);
  const asked = { ...INTENT, ...intent };
  const decide = ({ state, done }: Moment): ReturnType<typeof nextSteps> =>
    nextSteps(clusterStateOf(state, desired, asked, done), rules);
  const seen = new Set<string>();
  const ended = new Set<string>();
  let level: Way[] = [];
  let next: Way[] = [];
  const accident = (what: string, way: Way): Explored => {
    const labels: string[] = [];
    for (let at: Way | null = way; at !== null; at = at.from) labels.unshift(at.label);
    return { states: seen.size, accident: { what, way: labels } };
  };
  const add = (into: Way[], way: Way): void => {
    const key = keyOf(way.moment);
    if (seen.has(key)) return;
    seen.add(key);
    into.push(way);
  };
  add(level, { moment: { state: start, steps: [], done: [] }, from: null, label: 'start' });
  for (let left = most; left >= 0; left--) {
    for (let index = 0; index < level.length; index++) {
      const way = level[index] as Way;
      const { moment } = way;
      const wrong = brokenIn(start, way);
      if (wrong !== null) return accident(wrong, way);
      const go = (label: string, to: Moment, into = level): void => add(into, { moment: to, from: way, label });
      const steps = moment.steps.length > 0 ? moment.steps : decide(moment).steps;
      for (const [label, state] of happenings(moment.state)) {
        const to = { ...moment, state };
        const harm = harmOfHappening(change, moment.state, label);
        if (harm !== null) return accident(harm, { moment: to, from: way, label });
        go(label, to);
      }
      // A fault may also occur between the observation and the first step that it leads to.
      if (left > 0 && steps !== moment.steps) go('the run plans', { ...moment, steps });
      const [step, ...others] = steps;
      if (step !== undefined) {
        const outcome = act(moment.state, step);
        if (typeof outcome === 'object' && !('failed' in outcome)) {
          const harm = harmOf(moment.state, outcome, step);
          const to = {
            state: outcome,
            steps: others,
            done: [...moment.done, { action: step.action, host: step.host }],
          };
          if (harm !== null) return accident(harm, { moment: to, from: way, label: `${step.action} ${step.host}` });
          go(`${step.action} ${step.host}`, to);
        }
      }
      const stateKey = JSON.stringify(moment.state);
      if (!ended.has(stateKey)) {
        ended.add(stateKey);
        const end = runToEnd(moment.state, decide, asked.mode === 'rejoin');
        if (end !== null)
          return accident(end.what, { moment, from: way, label: `then, undisturbed: ${end.way.join(', ')}` });
      }
      if (left === 0) continue;
      for (const [label, state] of faults(moment.state)) {
        // The hands leave a service alone that somebody started since it was seen, and the run looks afresh.
        const left = label.startsWith('somebody') ? [] : moment.steps;
        go(`! ${label}`, { ...moment, steps: left, state }, next);
      }
      if (moment.steps.length > 0 || moment.done.length > 0)
        go('! the run dies', { state: moment.state, steps: [], done: [] }, next);
    }
    level = next;
    next = [];
  }
  return { states: seen.size, accident: null };
}

/** Of what a run has done only this counts later. */
function keyOf({ state, steps, done }: Moment): string {
  const last = new Map(
    done
      .filter(({ action }) => ['drain', 'uncordon', 'start-service'].includes(action))
      .map(({ action, host }) => [host, action]),
  );
  return JSON.stringify([
    state,
    steps.map(({ action, host }) => action + host),
    [...last].sort(),
    done.some(({ action }) => action === 'snapshot'),
  ]);
}

/** Accidents that show in a state alone. */
function brokenIn(start: State, { moment }: Way): string | null {
  const served = (state: State): number => state.clusters.filter((_, cluster) => hasQuorum(state, cluster)).length;
  return served(moment.state) > Math.max(1, served(start)) ? 'two clusters answer' : null;
}

/** A host that is to be no server comes back as one, or the fleet has fewer servers on the way than before and after. */
function harmOfHappening(change: Change, before: State, label: string): string | null {
  const host = label.split(' ')[0] ?? '';
  const isServer = (at: 0 | 1): boolean => change[Number(host.slice(1)) - 1]?.[at] === 'S';
  const count = (at: 0 | 1): number => change.filter((move) => move[at] === 'S').length;
  if (label.endsWith('joins') && !isServer(1)) return `${host} comes back as a server`;
  const left = votersOf(before, 0).length - 1;
  const isWhole = votersOf(before, 0).every((voter) => isWell(before, 0, voter));
  return label.endsWith('taken out') && isServer(0) && isWhole && left < Math.min(count(0), count(1))
    ? 'fewer servers than before and after'
    : null;
}

/** What a step did that none may do. */
export function harmOf(before: State, after: State, step: Step): string | null {
  const { server, agent, data } = boxOf(before, step.host);
  const isAnnounced = step.action === 'restart-service' || votersOf(before, 0).length < 3;
  if (hasQuorum(before, 0) && !hasQuorum(after, 0) && !isAnnounced) return 'the majority is lost';
  const stops = step.action === 'stop-service' || step.action === 'restart-service';
  const runs = step.action !== 'stop-service' || step.role === 'server' ? server === 'runs' : agent === 'runs';
  const node = before.nodes[step.host];
  if (stops && runs && node !== undefined && !node.cordoned) return 'jobs are cut';
  const isMember = data !== null && before.clusters[data.cluster]?.some(({ id }) => id === data.member);
  return step.action === 'set-datastore-aside' && isMember && data?.cluster === 0
    ? 'the data of a server is taken away'
    : null;
}

/** Runs until nothing is left to do. Null when the fleet ends as declared, or the run says what is in its way. */
function runToEnd(
  start: State,
  decide: (moment: Moment) => { readonly steps: readonly Step[]; readonly refused: readonly Refusal[] },
  isAlone: boolean,
): { readonly what: string; readonly way: readonly string[] } | null {
  const way: string[] = [];
  let state = start;
  for (let runs = 0; runs < 6; runs++) {
    let done: readonly DoneStep[] = [];
    for (;;) {
      state = calm(state, way);
      const { steps, refused } = decide({ state, steps: [], done });
      if (way.length > 400) return { what: 'it does not end', way: way.slice(-30) };
      if (steps.length === 0) {
        // Where a machine or a disk is lost a person may have to help; else nobody.
        if (refused.length > 0) return isWhole(state) ? { what: `it is refused: ${refused[0]?.message}`, way } : null;
        const left = unlike(state, isAlone);
        return left === null ? null : { what: left, way };
      }
      const failed = steps.some((step) => {
        const outcome = act(state, step);
        way.push(`${step.action} ${step.host}`);
        if (outcome === 'waits' || 'failed' in outcome) return true;
        state = calm(outcome, way);
        done = [...done, { action: step.action, host: step.host }];
        return false;
      });
      if (failed) break;
    }
  }
  return isWhole(state) ? { what: 'every run fails', way } : null;
}

/** Every machine is there, and every server has its data. */
function isWhole(state: State): boolean {
  const members = state.clusters[0] ?? [];
  const hasData = members.every(({ host, id }) => boxOf(state, host).data?.member === id);
  return hasData && Object.values(state.boxes).every(({ at }) => at === 'up');
}

/** Everything happens that happens by itself. */
function calm(start: State, way: string[]): State {
  let state = start;
  for (let next = happenings(state)[0]; next !== undefined; next = happenings(state)[0]) {
    way.push(`(${next[0]})`);
    state = next[1];
  }
  return state;
}

/** In what the fleet differs from what is declared although a run says that it is done. */
function unlike(state: State, isAlone: boolean): string | null {
  for (const [name, node] of Object.entries(state.nodes)) {
    if (node.cordoned) return `${name} stays cordoned`;
    if (node.removalRequested) return `the removal of ${name} is still asked for`;
  }
  // A rejoin minds its own host.
  for (const member of isAlone ? [] : (state.clusters[0] ?? [])) {
    if (!member.votes || !isWell(state, 0, member)) return `${member.host} is a member that does not serve`;
  }
  return null;
}
