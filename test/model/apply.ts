import type { Intent } from '#core/state/cluster-state.js';
import type { ApplyOptions } from '#engine/reconcile/executor/apply-options.js';
import { applyCluster } from '#engine/reconcile/executor/execute.js';
import { observe } from '#engine/reconcile/observe/observe-cluster.js';
import { assessRecovery, type RecoveryOptions } from '#engine/reconcile/recovery/gather-evidence.js';
import { type Hooks, Simulation } from './clients.js';
import type { State } from './fleet.js';
import { INTENT, recoveryOptions } from './requests.js';
import { type Change, desiredOf, fleetOf } from './run.js';

export { DATASTORE } from './clients.js';

export interface Scenario extends Hooks {
  readonly start?: State;
  readonly intent?: Partial<Intent>;
  /** Replaces options of the executor. */
  readonly options?: Partial<ApplyOptions>;
  /** Makes the run a recovery from `intent.host`. */
  readonly recovery?: Partial<RecoveryOptions>;
  /** False: as with role groups, the inventory leaves the node names to the hosts. */
  readonly declaresNames?: boolean;
  /** Replaces methods of the host client. */
  readonly hosts?: object;
}

let runs = 0;

/** Runs the real executor, preflight checks and wait steps on the model's fleet. */
export async function applyToModel(change: Change, scenario: Scenario = {}) {
  const intent = { ...INTENT, ...scenario.intent };
  const declared = desiredOf(change);
  const unnamed = declared.hosts.map((entry) => ({
    ...entry,
    host: { ...entry.host, nodeName: null },
    before: entry.before && { ...entry.before, nodeName: null },
  }));
  const desired = scenario.declaresNames === false ? { ...declared, hosts: unnamed } : declared;
  const simulation = new Simulation(scenario.start ?? fleetOf(change), scenario);
  const clients = simulation.clients();
  const options = {
    ...clients,
    hosts: { ...clients.hosts, ...scenario.hosts },
    signal: simulation.signal,
    retryTimeoutSeconds: 20,
    progress() {},
  };
  const input = { desired, preview: false, baseCommit: 'base', changes: [], notes: [] };
  let recovery = scenario.recovery && {
    ...recoveryOptions(`run ${++runs}`, { stepTimeout: 300 }),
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
  const { log, trace, state, hungRequests } = simulation;
  return { ...result, log, trace, state, hungRequests, first };
}
