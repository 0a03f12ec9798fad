import { stopsIdleService } from '#core/operations/step.js';
import { startsService, stopsService } from '#core/operations/step-properties.js';
import { quorumOf } from '#core/state/etcd/members.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isJoinUrlAssumed, mayKeepEndpoint } from '../notes/join-urls.js';
import type { PlannedStep, Voters } from '../planned-step.js';
import { computeOutcome } from '../restart/maintenance/outcome.js';

// What a plan disrupts: which nodes it drains or restarts, and how many server failures etcd tolerates meanwhile. That
// depends on the state in which each step finds its host.
//
// For example, every demotion stops the server and starts an agent. On a working server, that is a restart. After a run
// that was cancelled once the server had left etcd, k3s has exited already, so the same steps only start the node.

/** Hosts are listed by inventory name, in the order in which the plan gets to them. */
export interface Impact {
  readonly drained: readonly string[];
  /** k3s runs there, stops and starts again, in either role. */
  readonly restarted: readonly string[];
  /** k3s or its pods run there, and stay stopped. */
  readonly stopped: readonly string[];
  /** k3s does not run there, and starts. */
  readonly started: readonly string[];
  /** Jobs may be running there, and the plan does not wait for them. */
  readonly interrupted: readonly string[];
  /**
   * The existing nodes that end with another join URL. `isAssumed` is set if an offline plan had to guess its address.
   */
  readonly joinUrls: readonly { readonly host: string; readonly url: string; readonly isAssumed: boolean }[];
  /** Null if the voters are unknown. */
  readonly availability: Availability | null;
}

export interface Availability {
  /** The number of etcd voters at the start, and after each change of it. */
  readonly sizes: readonly number[];
  /** The servers that stop or restart while they are voters. */
  readonly restartedVoters: readonly string[];
  /** Those of `restartedVoters` without which the API is unavailable. */
  readonly outages: readonly string[];
  /** The fewest further server failures that etcd tolerates at any step; negative during an outage. */
  readonly lowestTolerance: number;
  /** The server failures that etcd tolerates after the last step. */
  readonly finalTolerance: number;
  /** The numbers of the steps during which no server may fail. */
  readonly stepsWithoutTolerance: readonly number[];
}

export const NO_IMPACT: Impact = {
  drained: [],
  restarted: [],
  stopped: [],
  started: [],
  interrupted: [],
  joinUrls: [],
  availability: null,
};

/** `facts` is the state before the first of `planned`. */
export function computeImpact(facts: Facts, planned: readonly PlannedStep[]): Impact {
  // The operator's command has not disrupted a host on which it left k3s running.
  const { unchanged } = computeOutcome(facts, planned);
  const steps = planned.filter(({ action, host }) => action !== 'run-command' || !unchanged.includes(host));
  const disruptiveSteps = steps.filter((step) => step.action === 'drain' || stopsService(step) || startsService(step));
  const disruptions = groupByHost(facts, disruptiveSteps).map(({ host, own }) => computeDisruption(host, own));
  const hostsWhere = (test: (each: Disruption) => boolean): readonly string[] =>
    disruptions.filter(test).map(({ host }) => host);
  return {
    drained: hostsWhere(({ drains }) => drains),
    restarted: hostsWhere(({ stops, starts }) => stops && starts),
    stopped: hostsWhere(({ stops, starts }) => stops && !starts),
    started: hostsWhere(({ stops, starts }) => !stops && starts),
    interrupted: hostsWhere(({ interrupts }) => interrupts),
    joinUrls: groupByHost(facts, steps).flatMap(({ host, own }) => findNewJoinUrl(facts, host, own)),
    availability: computeAvailability(facts, steps),
  };
}

/** The impact of two plans in a row. `offset` is the number of steps in the first. */
export function joinImpacts(first: Impact, second: Impact, offset: number): Impact {
  const union = (key: 'drained' | 'restarted' | 'stopped' | 'started' | 'interrupted'): readonly string[] => [
    ...new Set([...first[key], ...second[key]]),
  ];
  return {
    drained: union('drained'),
    restarted: union('restarted'),
    stopped: union('stopped'),
    started: union('started'),
    interrupted: union('interrupted'),
    joinUrls: [...first.joinUrls, ...second.joinUrls],
    availability: joinAvailability(first.availability, second.availability, offset),
  };
}

function joinAvailability(
  first: Availability | null,
  second: Availability | null,
  offset: number,
): Availability | null {
  if (second === null) return first;
  const stepsWithoutTolerance = second.stepsWithoutTolerance.map((number) => offset + number);
  if (first === null) return { ...second, stepsWithoutTolerance };
  return {
    sizes: [...first.sizes, ...second.sizes.slice(1)],
    restartedVoters: [...new Set([...first.restartedVoters, ...second.restartedVoters])],
    outages: [...new Set([...first.outages, ...second.outages])],
    lowestTolerance: Math.min(first.lowestTolerance, second.lowestTolerance),
    finalTolerance: second.finalTolerance,
    stepsWithoutTolerance: [...first.stepsWithoutTolerance, ...stepsWithoutTolerance],
  };
}

function groupByHost(
  facts: Facts,
  steps: readonly PlannedStep[],
): readonly { readonly host: HostFacts; readonly own: readonly PlannedStep[] }[] {
  const groups = Map.groupBy(steps, (step) => facts.host(step.host));
  return [...groups].flatMap(([host, own]) => (host === undefined ? [] : { host, own }));
}

/** What the plan does to one host. */
interface Disruption {
  readonly host: string;
  readonly drains: boolean;
  readonly stops: boolean;
  readonly starts: boolean;
  readonly interrupts: boolean;
}

function computeDisruption(host: HostFacts, steps: readonly PlannedStep[]): Disruption {
  const stops = steps.some((step, index) => stopsSomething(host, step, steps.slice(0, index)));
  const starts = steps.some(startsService);
  // A cordon alone may be from a drain that was killed while jobs still ran. The fence is written only after the drain.
  const wasDrainedEarlier = host.isCordonedByUs && host.hasFenceFile;
  const drain = steps.find((step) => step.action === 'drain');
  const drains = drain === undefined ? wasDrainedEarlier && stops : drain.onlyCordons !== true;
  const endsRunningJobs = drain === undefined ? stops : !drain.waits;
  return { host: host.name, drains, stops, starts, interrupts: endsRunningJobs && !wasDrainedEarlier };
}

/** Whether the step stops k3s or pods that are running by then. `earlier` are the steps that precede it on the host. */
function stopsSomething(host: HostFacts, step: PlannedStep, earlier: readonly PlannedStep[]): boolean {
  if (!stopsService(step) || stopsIdleService(step)) return false;
  // Under systemd, pods outlive k3s. A removal ends them, and so may the operator's command.
  const endsPods = 'stopsPods' in step || (step.action === 'run-command' && host.current?.hasPods === true);
  const isUnobserved = host.service('server') === null;
  const mayBeUp = isUnobserved || host.isUp(isServerStep(step) ? 'server' : 'agent');
  return endsPods || mayBeUp || earlier.some(startsService);
}

function isServerStep(step: PlannedStep): boolean {
  return 'role' in step && step.role === 'server';
}

/** A plan may change a URL and later change it back, so only the last one counts. */
function findNewJoinUrl(facts: Facts, host: HostFacts, steps: readonly PlannedStep[]): Impact['joinUrls'] {
  if (host.node === null || mayKeepEndpoint(facts, host)) return [];
  let url = '';
  for (const step of steps) {
    if ('url' in step) url = step.url;
    else if ('joinUrl' in step) url = step.joinUrl;
  }
  if (url === '' || url === host.current?.joinUrl) return [];
  return [{ host: host.name, url, isAssumed: isJoinUrlAssumed(facts, host) }];
}

function computeAvailability(facts: Facts, steps: readonly PlannedStep[]): Availability | null {
  const moments: Moment[] = [];
  const sizes: number[] = [];
  let healthyBefore = Math.max(1, facts.members.healthyVoters.length);
  for (const step of steps) {
    if (step.voters === null) continue;
    moments.push(assessStep(facts, step, step.voters, healthyBefore));
    sizes.push(step.voters.before.length, step.voters.after.length);
    healthyBefore = step.voters.healthy;
  }
  const last = moments.at(-1);
  if (last === undefined) return null;
  const stops = moments.filter(({ stopsVoter }) => stopsVoter);
  return {
    sizes: sizes.filter((size, index) => size !== sizes[index - 1]),
    restartedVoters: [...new Set(stops.map(({ host }) => host))],
    outages: [...new Set(stops.filter(({ tolerance }) => tolerance < 0).map(({ host }) => host))],
    lowestTolerance: Math.min(...moments.map(({ tolerance }) => tolerance)),
    finalTolerance: last.tolerance,
    stepsWithoutTolerance: moments.filter(({ tolerance }) => tolerance < 1).map(({ number }) => number),
  };
}

/** The state of etcd during one step. */
interface Moment {
  readonly host: string;
  readonly number: number;
  readonly stopsVoter: boolean;
  /** The further server failures that etcd tolerates at the worst point of the step. */
  readonly tolerance: number;
}

function assessStep(facts: Facts, step: PlannedStep, voters: Voters, healthyBefore: number): Moment {
  const { host, number } = step;
  const stopsVoter =
    stopsService(step) && !stopsIdleService(step) && isServerStep(step) && voters.before.includes(host);
  // `voters.healthy` is counted at the end of the step, when a restarted server may be back. During the step, there is
  // one healthy voter fewer than before it.
  const wasHealthy = facts.members.isSqlite || facts.host(host)?.isHealthyVoter === true;
  const fewestHealthy = stopsVoter && wasHealthy ? Math.min(voters.healthy, healthyBefore - 1) : voters.healthy;
  return { host, number, stopsVoter, tolerance: fewestHealthy - quorumOf(voters.after.length) };
}
