import { compose } from '#adapters/hosts/compose/runtime.js';
import { asFailure } from '#adapters/hosts/remote/command.js';
import type { ConnectedHost } from '#adapters/hosts/runtime.js';
import type { Connection, Connector } from '#adapters/hosts/ssh/connection.js';
import type { Host, Role } from '#core/fleet/fleet.js';
import type { HostAction } from '#core/operations/step.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import type { Fleet } from '../test-fleet/fleet.js';
import type { Machine } from '../test-fleet/machine.js';
import { DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { CONTAINERS } from './host-state.js';

/** A machine of a Compose fleet, driven step by step through the Compose runtime. */
export class ComposeHost {
  readonly machine: Machine;
  readonly #fleet: Fleet;
  readonly #host: Host;
  readonly #connection: Connection;

  constructor(fleet: Fleet, connector: Connector, name: string, dockerContext: string | null = null) {
    this.#fleet = fleet;
    this.machine = fleet.machine(name);
    const { address } = this.machine;
    const host: Partial<Host> = {
      name,
      role: 'agent',
      runtime: 'compose',
      directory: DIRECTORY,
      dataDir: '/var/lib/rancher/k3s',
      composeProject: 'github-runner',
      composeFiles: [],
      containers: { k3s: CONTAINERS.server, 'k3s-agent': CONTAINERS.agent },
      dockerContext,
      tlsSans: [],
      serverAddresses: [],
      connection: { type: 'ssh', host: address, port: 22, user: null, become: false, keyFile: null, options: [] },
    };
    this.#host = host as Host;
    this.#connection = connector.connect(name, this.#host.connection);
  }

  get peer(): ConnectedHost {
    return { host: this.#host, connection: this.#connection };
  }

  async observe(): Promise<ReachedHost> {
    const observed = await compose.observe(this.peer);
    if (observed.kind !== 'reached') throw new Error(observed.message);
    return observed;
  }

  async states(): Promise<Record<Role, string>> {
    const { services } = await this.observe();
    if (services.kind === 'unknown') throw new Error(services.why);
    return { server: services.value.server.state, agent: services.value.agent.state };
  }

  until(role: Role, state: string): Promise<void> {
    return this.#fleet.until(`the ${role} is ${state}`, async () => (await this.states())[role] === state);
  }

  /** Executes the steps after one observation; throws at the first that fails. */
  async execute(...actions: readonly HostAction[]): Promise<void> {
    const observed = await this.observe();
    for (const action of actions) {
      const failure = await this.try(action, observed);
      if (failure !== null) throw new Error(`${action.action}: ${failure}`);
    }
  }

  /** Executes one step and returns its failure, or null. */
  async try(action: HostAction, observed?: ReachedHost): Promise<string | null> {
    const step = { host: this.#host.name, why: '', ...action };
    const result = await compose
      .executeStep(this.peer, step, observed ?? (await this.observe()), null)
      .catch(asFailure);
    return result.ok ? null : result.reason;
  }

  /** Runs an operator's command in the project directory. */
  shell(script: string): Promise<string> {
    return this.machine.run(`cd ${DIRECTORY} && ${script}`);
  }

  /** The node password and the Tailscale state. */
  identity(role: Role): Promise<string> {
    return this.shell(
      `docker exec ${CONTAINERS[role]} cat /etc/rancher/node/password /var/lib/tailscale/tailscaled.state`,
    );
  }

  /** Changes when the container is restarted or recreated. */
  instance(role: Role): Promise<string> {
    return this.shell(`docker inspect --format '{{.Id}} {{.State.StartedAt}}' ${CONTAINERS[role]}`);
  }
}
