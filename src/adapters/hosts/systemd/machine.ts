import type { Host, Role } from '#core/fleet/fleet.js';
import type { RestartHistory } from '../probes/crash-loop.js';
import { run } from '../remote/command.js';
import type { Connection } from '../ssh/connection.js';
import type { K3sService, TextFile } from './config/settings-files.js';

/** Holds the role file and fleet-role's other state. The collection exadev.github_runner uses the same directory. */
export const ROLE_DIRECTORY = '/etc/github-runner';
export const CONFIG_DIRECTORY = '/etc/rancher/k3s';
/** Holds the token until a server has joined, and the join URL if the provisioning tool does not store one. */
export const JOIN_FILE = `${ROLE_DIRECTORY}/join.env`;
/** Exists once no secret that an earlier release left readable remains to be repaired. */
export const SECRETS_CHECKED_FILE = `${ROLE_DIRECTORY}/secrets-checked`;

/** A unit that starts k3s, running or not. */
export interface Unit extends K3sService {
  /** The properties from `systemctl show`. */
  readonly properties: ReadonlyMap<string, string>;
  /** The role of the running process, which may differ from the role in the unit file. */
  readonly runs: Role | null;
}

/** The inspected state of a systemd host. */
export interface Machine {
  readonly host: Host;
  readonly connection: Connection;
  readonly user: string;
  readonly hostname: string;
  /** The systemd version, or null if systemd does not respond. */
  readonly systemd: number | null;
  /** Whether unit files can be written. False on immutable systems such as NixOS. */
  readonly isWritable: boolean;
  readonly units: readonly Unit[];
  /** The path of the role file that the host's guards read. */
  readonly roleFile: string;
  /** The collection exadev.github_runner wrote the units. They have its guards, so fleet-role installs none. */
  readonly hasCollectionGuards: boolean;
  readonly dataDir: string;
  /**
   * All inspected files by path. Most entries in the data directory only record existence. The inspection scripts also
   * add entries whose key is not a path, such as `addresses` and `full disk`.
   */
  readonly files: ReadonlyMap<string, TextFile>;
}

export async function systemctl(
  { connection }: Machine,
  command: string,
  unit: string,
  seconds?: number,
): Promise<string> {
  return run(connection, `read -r unit && systemctl ${command} "$unit"`, [unit], seconds);
}

/** systemd counts an automatic restart once `RestartSec` has passed, which ends the substate `auto-restart`. */
export function readRestarts(properties: Unit['properties']): Omit<RestartHistory, 'state'> {
  const restarts = Number(properties.get('NRestarts')) || 0;
  return { restarts, awaitsRestart: properties.get('SubState') === 'auto-restart' };
}

/** Excludes transient units, which some tools use to bootstrap a cluster. */
export function persistentUnits({ units }: Machine): Machine['units'] {
  return units.filter(({ path }) => !path.startsWith('/run/'));
}
