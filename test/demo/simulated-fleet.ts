import type { ClusterApi } from '../../src/cluster/cluster.js';
import type { Hosts } from '../../src/hosts/hosts.js';
import { known, type LastAppliedRecord, type Observation } from '../../src/plan/observation.js';
import { type Endpoint, formatEndpoint, type HostEvidence } from '../../src/plan/preflight/evidence.js';
import { NO_WORKLOADS } from '../../src/plan/preflight/workloads.js';
import type { Step } from '../../src/plan/step.js';
import { failed, OK, type StepResult } from '../../src/plan/step-result.js';
import type { Clients } from '../../src/reconcile/observe.js';
import { INTENT } from '../model/explore.js';
import { type State, transitions, votersOf } from '../model/fleet.js';
import { applyStep, clusterStateOf, desiredOf, fleetOf } from '../model/run.js';

/** In the model's notation: n1 to n3 are servers, n4 and n5 are agents. */
const ROLES = ['SS', 'SS', 'SS', 'AA', 'AA'];

/** The model's in-memory k3s cluster, behind the interfaces that the executor uses for SSH and the Kubernetes API. */
export class SimulatedFleet {
  #state: State;
  #lastApplied: LastAppliedRecord | null;
  #milliseconds = 0;

  constructor(lastApplied: LastAppliedRecord, setUp = (state: State): State => state) {
    this.#state = setUp(fleetOf(ROLES));
    this.#lastApplied = lastApplied;
  }

  /** The etcd voters and the running agents, on one line. */
  describe(): string {
    const voters = votersOf(this.#state, 0).map(({ host }) => host);
    const agents = Object.entries(this.#state.machines).flatMap(([name, { agent }]) =>
      agent === 'runs' ? [name] : [],
    );
    return `etcd voters: ${voters.join(', ')}; agents: ${agents.join(', ')}`;
  }

  /** The clients for a run that applies `target`. */
  clients(target: LastAppliedRecord): Clients {
    const hosts: Hosts = {
      observe: async ({ name }) => this.#observe().hosts.get(name) ?? notSimulated(`The host ${name}`),
      executeStep: async (_host, step) => this.#execute(step),
      checkConfig: async () => known([]),
      probe: async (_host, { endpoints }) => known(this.#probe(endpoints)),
      probeDatastore: () => notSimulated("etcd's metrics listener"),
      inspectDatastore: () => notSimulated('Recovery'),
      authority: async () => null,
      connection: () => notSimulated('SSH'),
      commands: () => notSimulated('kubectl'),
      metrics: () => notSimulated('Disk latency'),
      log: async () => [],
      close: async () => {},
    };
    const cluster: ClusterApi = {
      observe: async ({ name }) => ({
        ...(this.#observe().servers.get(name) ?? notSimulated(`The server ${name}`)),
        record: known(this.#lastApplied),
      }),
      executeStep: async (_servers, step) => this.#execute(step),
      snapshot: async ({ name }) => {
        const result = this.#execute({ action: 'snapshot', host: name, why: '' });
        return result.ok
          ? { kind: 'saved', location: '(simulated)', pruneError: null }
          : { kind: 'failed', reason: result.reason };
      },
      record: async (_servers, isManaged) => {
        this.#lastApplied = isManaged ? target : null;
        return OK;
      },
      acquire: async () => ({ kind: 'held', lock: { verify: async () => OK, release: async () => OK } }),
      probe: async () => ({
        addresses: known(new Map(Object.keys(this.#state.nodes).map((name) => [name, name]))),
        apiPort: known(6443),
        upgrades: known([]),
      }),
      observeWorkloads: async () => NO_WORKLOADS,
      lockState: () => notSimulated('The Lease'),
      ownNodes: async () => [],
      publishedFitness: async () => null,
    };
    const sleep = async (milliseconds: number): Promise<void> => {
      this.#milliseconds += milliseconds;
      this.#advance();
    };
    return { hosts, cluster, sleep, clock: () => this.#milliseconds };
  }

  #observe(): Observation {
    return clusterStateOf(this.#state, desiredOf(ROLES), INTENT, []).observed;
  }

  /** A healthy machine without a firewall. */
  #probe(endpoints: readonly Endpoint[]): HostEvidence {
    const stateOf = ({ host }: Endpoint) =>
      (this.#state.machines[host]?.server ?? 'runs') === 'runs' ? 'open' : 'refused';
    return {
      ports: new Map(endpoints.map((endpoint) => [formatEndpoint(endpoint), known(stateOf(endpoint))])),
      disk: known({ path: '/var/lib/rancher/k3s', freeBytes: 20 * 2 ** 30 }),
      datastoreBytes: 32 * 2 ** 20,
      version: known('v1.33.6+k3s1'),
      clockOffset: known({ min: -500, max: 500 }),
      etcd: known('healthy'),
    };
  }

  #execute(step: Step): StepResult {
    let outcome = applyStep(this.#state, step);
    while (outcome === 'waits' && this.#advance()) outcome = applyStep(this.#state, step);
    if (outcome === 'waits') return failed('The simulated cluster never reached the expected state.');
    if ('failed' in outcome) return failed(outcome.failed);
    this.#state = outcome;
    return OK;
  }

  /** Lets k3s take its next background action, such as promoting a learner. Returns false if there is none. */
  #advance(): boolean {
    const [next] = transitions(this.#state);
    if (next !== undefined) this.#state = next[1];
    return next !== undefined;
  }
}

function notSimulated(what: string): never {
  throw new Error(`${what} is not simulated.`);
}
