import { stopsIdleService } from '../operations/step.js';
import { startsService, stopsService } from '../operations/step-properties.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { quorumOf } from '../state/members.js';
import { isJoinUrlAssumed, mayKeepEndpoint } from './join-url-notes.js';
import { computeOutcome } from './maintenance/outcome.js';
import type { PlannedStep } from './planned-step.js';

// What a plan costs. That depends on the state in which each step finds its host.
//
// For example, every demotion stops the server and starts an agent. On a working server, that is a restart. After a run
// that was cancelled once the server had left etcd, k3s has exited already, so the same steps only start the node.

/** Hosts are listed by inventory name, in the order of their turns. */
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
  /** The existing nodes that end with another join URL. */
  readonly joinUrls: readonly { readonly host: string; readonly url: string; readonly isAssumed: boolean }[];
  /** Null if the voters are unknown. */
  readonly availability: Availability | null;
}

export interface Availability {
  /** The number of etcd voters at the start, and after each change of it. */
  readonly sizes: readonly number[];
  /** The servers that stop or restart while they are voters. */
  readonly restartedVoters: readonly string[];
  /** Those without which the API is unavailable. */
  readonly outages: readonly string[];
  /** The fewest further server failures that etcd tolerates at any step; negative during an outage. */
  readonly lowestTolerance: number;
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
  const { unchanged } = computeOutcome(facts, planned);
  const steps = planned.filter(({ action, host }) => action !== 'run-command' || !unchanged.includes(host));
  const byHost = <T>(selected: readonly PlannedStep[], map: (host: HostFacts, own: readonly PlannedStep[]) => T): T[] =>
    [...Map.groupBy(selected, ({ host }) => facts.host(host))].flatMap(([host, own]) => (host ? [map(host, own)] : []));
  const turns = byHost(
    steps.filter((step) => step.action === 'drain' || stopsService(step) || startsService(step)),
    computeDisruption,
  );
  const where = (test: (turn: Disruption) => boolean): readonly string[] => turns.filter(test).map(({ host }) => host);
  return {
    drained: where(({ drains }) => drains),
    restarted: where(({ stops, starts }) => stops && starts),
    stopped: where(({ stops, starts }) => stops && !starts),
    started: where(({ stops, starts }) => !stops && starts),
    interrupted: where(({ interrupts }) => interrupts),
    joinUrls: byHost(steps, (host, own) => (mayKeepEndpoint(facts, host) ? [] : newJoinUrl(facts, host, own))).flat(),
    availability: computeAvailability(facts, steps),
  };
}

interface Disruption {
  readonly host: string;
  readonly drains: boolean;
  readonly stops: boolean;
  readonly starts: boolean;
  readonly interrupts: boolean;
}

function computeDisruption(host: HostFacts, steps: readonly PlannedStep[]): Disruption {
  const stops = steps.some((step, index) => {
    if (!stopsService(step) || stopsIdleService(step)) return false;
    // Under systemd, pods outlive k3s. A removal ends them, and so may the operator's command.
    const endsPods = 'stopsPods' in step || (step.action === 'run-command' && host.current?.hasPods === true);
    const isUp = host.service('server') === null || host.isUp(isServerStep(step) ? 'server' : 'agent');
    return endsPods || isUp || steps.slice(0, index).some(startsService);
  });
  const drain = steps.find((step) => step.action === 'drain');
  // A cordon alone may be from a drain that was killed while jobs still ran. The fence is written only after the drain.
  const wasDrained = host.isCordonedByUs && host.hasFenceFile;
  return {
    host: host.name,
    drains: drain === undefined ? wasDrained && stops : drain.keepsPods !== true,
    stops,
    starts: steps.some(startsService),
    interrupts: !wasDrained && (drain === undefined ? stops : !drain.waits),
  };
}

function isServerStep(step: PlannedStep): boolean {
  return 'role' in step && step.role === 'server';
}

/** A plan may change a URL and later change it back. */
function newJoinUrl(facts: Facts, host: HostFacts, steps: readonly PlannedStep[]): Impact['joinUrls'] {
  const { name, current, node } = host;
  const url = steps.flatMap((step) => ('url' in step ? step.url : 'joinUrl' in step ? step.joinUrl : [])).at(-1);
  return node === null || !url || url === current?.joinUrl
    ? []
    : [{ host: name, url, isAssumed: isJoinUrlAssumed(facts, host) }];
}

function computeAvailability(facts: Facts, steps: readonly PlannedStep[]): Availability | null {
  const counted = steps.flatMap((step) => (step.voters === null ? [] : [{ step, ...step.voters }]));
  const moments = counted.map(({ step, before, after, healthy }, index) => {
    const { host, number } = step;
    const stopsVoter = stopsService(step) && !stopsIdleService(step) && isServerStep(step) && before.includes(host);
    // A step counts the voters at its end, when a restarted server may be back.
    const wasHealthy = facts.members.isSqlite || facts.host(host)?.isHealthyVoter === true;
    const healthyBefore = counted[index - 1]?.healthy ?? Math.max(1, facts.members.healthyVoters.length);
    const fewest = stopsVoter && wasHealthy ? Math.min(healthy, healthyBefore - 1) : healthy;
    return { host, number, stopsVoter, tolerance: fewest - quorumOf(after.length) };
  });
  const last = moments.at(-1);
  if (last === undefined) return null;
  const sizes = counted.flatMap(({ before, after }) => [before.length, after.length]);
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
