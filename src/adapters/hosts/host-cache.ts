// What a run keeps for each host: its connection, the runtime and services that were last observed there, and whether
// fleet-role itself runs on it.

import type { Host, Role } from '#core/fleet/fleet.js';
import type { HostObservation, ServiceObservation } from '#core/state/observed/host.js';
import { type Known, valueOr } from '#core/state/observed/known.js';
import { Inspections } from './inspections.js';
import { isOwnMachine } from './probes/own-machine.js';
import type { ConnectedHost } from './runtime.js';
import type { Connection, Connector } from './ssh/connection.js';

/** An observation of a host, and the runtime (systemd or Compose) that has made it. */
export interface Detection {
  readonly runtime: Host['runtime'];
  readonly observed: HostObservation;
}

/** The connection to a host, and what has been read through it. */
interface Session {
  readonly connection: Connection;
  readonly inspections: Inspections;
}

export class HostCache {
  readonly #connector: Connector;
  readonly #isStatus: boolean;
  readonly #sessions = new Map<string, Session>();
  readonly #detections = new Map<string, Detection>();
  readonly #ownMachineAnswers = new Map<string, Known<boolean>>();

  /** `isStatus` is passed on to each host's `Inspections`. */
  constructor(connector: Connector, { isStatus }: { readonly isStatus: boolean }) {
    this.#connector = connector;
    this.#isStatus = isStatus;
  }

  /** The host's one connection, which is created on first use. */
  connection(host: Host): Connection {
    return this.#session(host).connection;
  }

  /** The host with its detected settings, its connection, and what has been read through that connection. */
  connect(host: Host): ConnectedHost {
    return { host: this.withDetectedSettings(host), ...this.#session(host) };
  }

  recordDetection(host: Host, detection: Detection): void {
    this.#detections.set(keyOf(host), detection);
  }

  /** The host with the runtime and the data directory that were observed there, because the inventory may omit them. */
  withDetectedSettings(host: Host): Host {
    const detection = this.#detections.get(keyOf(host));
    const runtime = detection?.runtime ?? host.runtime;
    const dataDir = detection?.observed.kind === 'reached' ? detection.observed.dataDir : host.dataDir;
    return { ...host, runtime, dataDir };
  }

  /** The unit or container of a role, as it was last observed. Undefined until the host's services have been read. */
  observedService(host: Host, role: Role): ServiceObservation | undefined {
    const observed = this.#detections.get(keyOf(host))?.observed;
    if (observed?.kind !== 'reached') return undefined;
    return valueOr(observed.services, null)?.[role];
  }

  /** Whether fleet-role itself runs on the host. Each call asks the host, until it has given a definite answer. */
  async isOwnMachine(host: Host): Promise<Known<boolean>> {
    const answer = this.#ownMachineAnswers.get(keyOf(host)) ?? (await isOwnMachine(this.connection(host)));
    if (answer.kind === 'known') this.#ownMachineAnswers.set(keyOf(host), answer);
    return answer;
  }

  #session(host: Host): Session {
    const session = this.#sessions.get(keyOf(host)) ?? {
      connection: this.#connector.connect(host.name, host.connection),
      inspections: new Inspections({ isStatus: this.#isStatus }),
    };
    this.#sessions.set(keyOf(host), session);
    return session;
  }
}

/** The inventory is read several times, so different Host objects can describe the same machine. */
function keyOf(host: Host): string {
  return JSON.stringify([host.name, host.connection]);
}
