import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { advance, Simulation } from './clients.js';
import { type State, votersOf } from './fleet.js';
import { fleetOf } from './run.js';

/** In the model's notation: n1 to n3 are servers, n4 and n5 are agents. */
const ROLES = ['SS', 'SS', 'SS', 'AA', 'AA'];

/** The model's in-memory k3s cluster, behind the interfaces that the executor uses for SSH and the Kubernetes API. */
export class SimulatedFleet {
  readonly #simulation: Simulation;

  constructor(lastApplied: LastAppliedRecord | null, setUp = (state: State): State => state) {
    this.#simulation = new Simulation(setUp(fleetOf(ROLES)), { onWait: advance });
    this.#simulation.configMap = lastApplied && {
      commit: lastApplied.commit,
      repository: lastApplied.repository || 'fleet',
    };
  }

  /** The etcd voters and the running agents, on one line. */
  describe(): string {
    const { state } = this.#simulation;
    const voters = votersOf(state, 0).map(({ host }) => host);
    const agents = Object.entries(state.machines).flatMap(([name, { agent }]) => (agent === 'runs' ? [name] : []));
    return `etcd voters: ${voters.join(', ')}; agents: ${agents.join(', ')}`;
  }

  /** The clients for a run that applies `target`. */
  clients(target: LastAppliedRecord): Clients {
    return this.#simulation.clients({ ...target, repository: target.repository || 'fleet' });
  }
}
