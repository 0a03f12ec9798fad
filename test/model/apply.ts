import type { Host } from '../../src/fleet/fleet.js';
import { known, type Observation } from '../../src/plan/observation.js';
import { NOT_RUN } from '../../src/plan/preflight/check.js';
import type { Intent } from '../../src/plan/state.js';
import type { Step } from '../../src/plan/step.js';
import { failed, OK } from '../../src/plan/step-result.js';
import { type ApplyOptions, applyCluster } from '../../src/reconcile/execute.js';
import { observe } from '../../src/reconcile/observe.js';
import { assessRecovery, type RecoveryOptions } from '../../src/reconcile/recovery.js';
import { INTENT } from './explore.js';
import { hasQuorum, machineOf, type State, transitions } from './fleet.js';
import { applyStep, type Change, clusterStateOf, desiredOf, fleetOf, UNRESPONSIVE } from './run.js';

export interface Scenario {
  readonly start?: State;
  readonly intent?: Partial<Intent>;
  /** Changes the fleet each time that the run waits. */
  readonly onWait?: (state: State) => State;
  /** Changes what the run observes, given the number of steps done. */
  readonly distort?: (observed: Observation, steps: number) => Observation;
  /** Replaces options of the executor. */
  readonly options?: Partial<ApplyOptions>;
  /** The action that fails. */
  readonly failing?: Step['action'];
  /** Called with the number of each attempted step, from 0. `lost` executes the step but reports a failure. */
  readonly inject?: (step: Step, index: number) => 'fail' | 'lost' | undefined;
  /** Changes the fleet between the observation and a step. */
  readonly beforeStep?: (state: State, step: Step) => State;
  /** Makes the run a recovery from `intent.host`. */
  readonly recovery?: Partial<RecoveryOptions>;
  /** Replaces methods of the host client. */
  readonly hosts?: object;
  readonly signal?: AbortSignal;
}

export const DATASTORE = {
  path: '/data',
  source: 'intact',
  modified: 1_772_366_400,
  token: 'matches',
  isForeign: false,
  member: null,
  authority: 'ca',
  neededBytes: 2 ** 28,
  freeBytes: 2 ** 30,
} as const;

let runs = 0;

/** Runs the real executor on the model's fleet. `log` has each finished step, plus `lock` and `record`. */
export async function applyToModel(change: Change, scenario: Scenario = {}) {
  const { onWait = (same) => same, distort = (same) => same, failing } = scenario;
  const intent = { ...INTENT, ...scenario.intent };
  const desired = desiredOf(change);
  let state = scenario.start ?? fleetOf(change);
  let now = 0;
  let attempts = 0;
  const log: string[] = [];
  const trace: { step: Step; before: State; after: State }[] = [];
  const observed = () => distort(clusterStateOf(state, desired, intent, []).observed, trace.length);
  const executeStep = async (_: unknown, step: Step) => {
    // A snapshot is slow, so any step that runs concurrently finishes first.
    if (step.action === 'snapshot') await new Promise((resolve) => setImmediate(resolve));
    state = scenario.beforeStep?.(state, step) ?? state;
    const fault = scenario.inject?.(step, attempts++);
    if (step.action === failing || fault === 'fail') return failed('injected failure');
    for (let tries = 0; tries < 20; tries++) {
      const outcome = applyStep(state, step);
      if (outcome !== 'waits') {
        if ('failed' in outcome) return failed(outcome.failed);
        trace.push({ step, before: state, after: outcome });
        state = outcome;
        log.push(`${step.action} ${step.host}`);
        return fault === 'lost' ? failed('connection lost') : OK;
      }
      state = transitions(state)[0]?.[1] ?? state;
    }
    return failed('timed out');
  };
  const options = {
    signal: scenario.signal ?? new AbortController().signal,
    retryTimeoutSeconds: 20,
    progress() {},
    preflight: async () => NOT_RUN,
    clock: () => now,
    async sleep(milliseconds: number) {
      now += milliseconds;
      state = onWait(state);
    },
    hosts: {
      observe: async ({ name }: Host) => observed().hosts.get(name),
      executeStep,
      log: async () => ['no space left on device'],
      authority: async () => 'ca',
      probe: async () => known({ etcd: known('unhealthy') }),
      inspectDatastore: async ({ name }: Host) =>
        known({
          ...DATASTORE,
          member: machineOf(state, name).data && `${name}-${machineOf(state, name).data?.member}`,
        }),
      ...scenario.hosts,
    },
    cluster: {
      observe: async ({ name }: Host) => observed().servers.get(name) ?? UNRESPONSIVE,
      executeStep,
      async snapshot({ name }: Host) {
        const result = await executeStep(null, { action: 'snapshot', host: name, why: '' });
        return result.ok
          ? { kind: 'saved', location: '/snapshots/new', pruneError: null }
          : { kind: 'failed', reason: result.reason };
      },
      async record() {
        log.push('record');
        return OK;
      },
      async acquire() {
        log.push('lock');
        return {
          kind: 'held',
          lock: {
            verify: async () =>
              [0, ...(state.former ?? [])].some((cluster) => hasQuorum(state, cluster))
                ? OK
                : failed('the API is down'),
            release: async () => OK,
          },
        };
      },
    },
  } as unknown as ApplyOptions;
  const input = { desired, preview: false, baseCommit: 'base', changes: [], notes: [] };
  let recovery = scenario.recovery && {
    run: `run ${++runs}`,
    snapshot: null,
    abandons: false,
    timeoutSeconds: 300,
    ...scenario.recovery,
  };
  const assess = async () => {
    const assessment = { input, intent, observed: await observe(desired, options) };
    if (recovery === undefined) return assessment;
    const found = await assessRecovery(assessment, recovery, { ...options, clock: () => runs * 1000 });
    recovery = found.request;
    return found;
  };
  const first = await assess();
  const result = await applyCluster(first, { ...options, assess, ...scenario.options });
  return { ...result, log, trace, state, first };
}
