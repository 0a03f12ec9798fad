import { expect } from 'vitest';
import type { Host } from '#core/fleet/fleet.js';
import type { MaintenanceRecord } from '#core/operations/restart-record.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { makePlan } from '#core/plan/make-plan.js';
import type { RunReport } from '#core/report/run-report.js';
import { computeVerdict } from '#core/report/verdict.js';
import type { Intent, MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Clients, CommandRequest } from '#engine/reconcile/clients.js';
import { applyCluster } from '#engine/reconcile/executor/execute.js';
import { observe } from '#engine/reconcile/observe/observe-cluster.js';
import { readStatus } from '../helpers/read-status.js';
import { advance, type Hooks, Simulation } from './clients.js';
import { restart } from './events.js';
import { isHealthy, k3sOf, machineOf, type State, votersOf, withMachine, withNode } from './fleet.js';
import { INTENT, maintenanceRequest } from './requests.js';
import { type Change, desiredOf, fleetOf } from './run.js';

export const OLD = 'v1.34.1+k3s1';
export const NEW = 'v1.34.3+k3s1';
const APPLIED = { commit: 'a'.repeat(40), repository: 'fleet' };

/** The operator's command. It exits 0 unless it returns a failure. */
export type Command = (simulation: Simulation, request: CommandRequest) => StepResult | undefined;
export type SlowCommand = (...args: Parameters<Command>) => Promise<ReturnType<Command>>;

export const playbook: Command = (simulation, { host: { name, role }, version }) => {
  const k3s = k3sOf(machineOf(simulation.state, name));
  const installed = withMachine(simulation.state, name, { k3s: { ...k3s, installed: version ?? k3s.installed } });
  simulation.state = restart(installed, name, role);
};

/** From now on, the machines count their starts of k3s, by which a restart is verified. */
export function withVersions(state: State, version = OLD): State {
  const k3s = { installed: version, running: version, starts: 0 };
  return Object.keys(state.machines).reduce((next, name) => withMachine(next, name, { k3s }), state);
}

export interface Invocation extends Hooks, Partial<Pick<MaintenanceRequest, 'host' | 'abandons' | 'allowsUnchanged'>> {
  readonly command?: Command | SlowCommand;
  /** The restarted node is not expected to be cordoned. */
  readonly isUndrained?: boolean;
  readonly intent?: Partial<Intent>;
  /** Replaces the model's lock. */
  readonly lock?: (signal: AbortSignal) => Pick<Clients['cluster'], 'acquire' | 'lockLoss'>;
  /** The run dies just before this step or write of its record, counted from 0, or once the function returns true. */
  readonly killedAt?: number | ((state: State) => boolean);
}

/** A fleet that keeps its record and its clock between runs of the real executor. */
export class MaintainedFleet {
  state: State;
  change: Change;
  declared = NEW;
  now = 1_800_000_000_000;
  configMap: Simulation['configMap'] = APPLIED;
  readonly snapshots: Simulation['snapshots'] = new Map();

  /** An agent is listed first, so that the inventory's order is not the right one. */
  constructor(change: Change = ['AA', 'SS', 'SS', 'SS'], systemd = true) {
    this.change = change;
    const fleet = withVersions(fleetOf(change, { systemd }));
    this.state = Object.keys(fleet.nodes).reduce(
      (state, name) => withNode(state, name, { workloads: 'ready', address: name }),
      fleet,
    );
  }

  get record(): MaintenanceRecord | null {
    return JSON.parse(this.configMap?.maintenance ?? 'null');
  }

  /** `restarted` lists a host once for each start. */
  get summary() {
    const machines = Object.entries(this.state.machines).map(([name, each]) => ({ name, ...k3sOf(each) }));
    return {
      restarted: machines.flatMap(({ name, starts }) => Array(starts).fill(name)),
      upgraded: machines.flatMap(({ name, running }) => (running === OLD ? [] : name)),
      cordoned: Object.keys(this.state.nodes).filter((name) => this.state.nodes[name]?.cordoned),
      pending: this.record?.pending ?? null,
    };
  }

  status(hooks: Hooks = {}) {
    return readStatus((clients) => this.#assess({ mode: 'status' }, clients), this.#simulation(hooks).clients(APPLIED));
  }

  async run(mode: 'restart' | 'upgrade' | 'apply', invocation: Invocation = {}) {
    const { command, host = null, abandons = false, allowsUnchanged = false, killedAt } = invocation;
    const kill = new AbortController();
    let writes = 0;
    const isDead = (): boolean => {
      if (typeof killedAt === 'function' ? killedAt(simulation.state) : writes++ === killedAt) kill.abort();
      return kill.signal.aborted;
    };
    const simulation = this.#simulation({
      onWait: advance,
      ...invocation,
      signal: kill.signal,
      inject: () => (isDead() ? 'fail' : undefined),
      beforeStaging: (name) => (isDead() ? 'fail' : invocation.beforeStaging?.(name)),
    });
    const base = simulation.clients(APPLIED);
    const clients: Clients = {
      ...base,
      cluster: {
        ...base.cluster,
        ...invocation.lock?.(kill.signal),
        recordMaintenance: async (...args) => (isDead() ? failed('killed') : base.cluster.recordMaintenance(...args)),
      },
      async runCommand(request) {
        if (isDead()) return failed('killed');
        expectSafeRestart(simulation.state, request.host.name);
        simulation.log.push(`run-command ${request.host.name}`);
        return (await command?.(simulation, request)) ?? OK;
      },
    };
    const settings = {
      host,
      abandon: abandons,
      allowUnchanged: allowsUnchanged,
      command: command ? 'a command' : null,
    };
    const maintenance = mode === 'apply' ? undefined : maintenanceRequest(mode, 'fleet', settings);
    const intent = { mode, host, maintenance, ...invocation.intent };
    const assess = () => this.#assess(intent, clients);
    const first = await assess();
    const { plan, failures } = await applyCluster(first, {
      ...clients,
      assess,
      signal: kill.signal,
      retryTimeoutSeconds: 15,
      progress() {},
    });
    for (const { step, before } of simulation.trace) {
      if (step.action === 'restart-service' && !invocation.isUndrained) expectSafeRestart(before, step.host);
      // A server whose turn was interrupted, and that is now to be demoted, waits for its replacement.
      const isLeaving = (name: string) =>
        machineOf(before, name).server === 'runs' && !first.input.desired.cluster.servers.includes(name);
      const awaited = Object.keys(before.nodes).filter(
        (name) => name !== step.host && before.nodes[name]?.hasBaseline && !isLeaving(name),
      );
      if (step.action === 'drain')
        expect(awaited, `workloads are still awaited at the drain of ${step.host}`).toEqual([]);
    }
    ({ state: this.state, configMap: this.configMap, now: this.now } = simulation);
    const cancelled = kill.signal.aborted;
    const { result } = computeVerdict({
      plan: { mode, clusters: [plan] },
      failures,
      cancelled,
    } as unknown as RunReport);
    const predicted = makePlan(first.input, first.intent, first.observed).steps;
    return { ...plan, result, failures, cancelled, predicted, log: simulation.log };
  }

  #simulation(hooks: Hooks): Simulation {
    const { configMap, now, snapshots } = this;
    return Object.assign(new Simulation(this.state, hooks), { configMap, now, snapshots });
  }

  async #assess(intent: Partial<Intent>, clients: Clients) {
    const plain = desiredOf(this.change);
    const k3sVersion: Host['k3sVersion'] = { text: this.declared, variable: 'k3s_version', file: null, line: null };
    const desired = {
      ...plain,
      cluster: { ...plain.cluster, hosts: plain.cluster.hosts.map((host) => ({ ...host, k3sVersion })) },
      hosts: plain.hosts.map((entry) => ({ ...entry, host: { ...entry.host, k3sVersion } })),
    };
    const input = { desired, preview: false, baseCommit: APPLIED.commit, changes: [], notes: [] };
    return { input, intent: { ...INTENT, head: APPLIED.commit, ...intent }, observed: await observe(desired, clients) };
  }
}

function expectSafeRestart(state: State, name: string): void {
  expect({
    otherVotersDown: votersOf(state, 0).filter((voter) => voter.host !== name && !isHealthy(state, 0, voter)),
    cordoned: Object.keys(state.nodes).filter((each) => state.nodes[each]?.cordoned),
  }).toEqual({ otherVotersDown: [], cordoned: [name] });
}
