import { allHosts } from '#core/fleet/fleet.js';
import type { ReadFleet } from '#core/fleet/read-fleet.js';
import { isReadVariable } from '#core/fleet/variables.js';
import type { LockedFile } from '#core/inventory/commit-reader.js';

/** What a workflow needs SOPS for. */
export interface SopsUse {
  /** A run that logs in reads an encrypted value. */
  readonly connects: boolean;
  /** This workstation cannot decrypt all of the files. */
  readonly isLocked: boolean;
  /** The SOPS files of the clusters' hosts. */
  readonly files: readonly LockedFile[];
}

/** Compares the inventory as this workstation reads it (`local`) with what a runner without sops would read. */
export function sopsUse(local: ReadFleet, keyless: ReadFleet): SopsUse {
  const hosts = allHosts(local.fleet);
  const lockedIn = ({ inventory }: ReadFleet): readonly LockedFile[] => {
    const locked = new Set(hosts.flatMap(({ name }) => inventory?.lockedFilesOf(name) ?? []));
    // Unlike a Vault file, a SOPS file shows the names of its variables.
    return [...locked].filter(({ names }) => names !== null);
  };
  const files = lockedIn(keyless);
  // A template can pass on a variable of any name, which only the comparison shows.
  const connects =
    files.some(({ names }) => names?.some(isReadVariable)) ||
    (files.length > 0 && settingsOf(local) !== settingsOf(keyless));
  return { connects, isLocked: lockedIn(local).length > 0, files };
}

function settingsOf(reading: ReadFleet): string {
  return JSON.stringify(allHosts(reading.fleet).map((host) => [host, host.connection.becomePassword?.()]));
}
