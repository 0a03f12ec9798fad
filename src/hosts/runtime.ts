import type { Host } from '../fleet/fleet.js';
import type { HostObservation, ReachedHost } from '../plan/observation.js';
import type { HostAction, Step } from '../plan/step.js';
import type { Connection } from './ssh/connection.js';

export type HostStep = Step & HostAction;

/** A host together with the way to it. */
export interface Peer {
  readonly host: Host;
  readonly connection: Connection;
}

/** One way in which k3s runs on a host. */
export interface Runtime {
  observe(connection: Connection, host: Host): Promise<HostObservation>;
  executeStep(
    connection: Connection,
    host: Host,
    step: HostStep,
    seen: ReachedHost,
    like: Peer | null,
  ): Promise<string | null>;
  /** The words that run a command where this service runs, by its name; none: the host itself. */
  execPrefix(host: Host, service: string): readonly string[];
}
