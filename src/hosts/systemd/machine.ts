import type { Host, Role } from '../../fleet/fleet.js';
import type { Connection } from '../ssh/connection.js';
import { run } from './commands.js';
import type { K3sService } from './derive-config.js';
import type { TextFile } from './settings.js';

export const ROLE_DIRECTORY = '/etc/github-runner';
export const CONFIG_DIRECTORY = '/etc/rancher/k3s';
/** What a server without a datastore joins with, and the join URL of a server whose tool keeps none. */
export const JOIN_FILE = `${ROLE_DIRECTORY}/join.env`;

/** A unit that starts k3s, running or not. */
export interface Unit extends K3sService {
  /** What `systemctl show` says of it, by property. */
  readonly properties: ReadonlyMap<string, string>;
  /** The role in which its k3s runs at this moment, whatever its file says by now. */
  readonly runs: Role | null;
}

/** A host with what its files and systemd say of it. */
export interface Machine {
  readonly host: Host;
  readonly connection: Connection;
  readonly user: string;
  readonly hostname: string;
  /** systemd's version; null where none answers. */
  readonly systemd: number | null;
  /** Units can be written: they cannot where the system is built as a whole, as on NixOS. */
  readonly isWritable: boolean;
  readonly units: readonly Unit[];
  /** Where the role is read: by guards of the host's own tool, where it has some, else by ours. */
  readonly roleFile: string;
  readonly hasOwnGuards: boolean;
  readonly dataDir: string;
  /** By path, all that was read. Of what lies in the data directory only that it is there. */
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
