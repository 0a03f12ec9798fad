// Backs up a SQLite datastore under either runtime. The server is the cluster's only one, so a single script stops it,
// copies the files and installs any new release. If that script fails or is ended, it starts k3s again.

import { quote } from '#core/text/quoting.js';
import { remoteScript } from '../remote/script.js';

/** For the stop before a migration. A restart has a time limit of its own. */
export const BACKUP_SECONDS = 900;

export interface SqliteServer {
  readonly dataDir: string;
  /** Runs `sh` where the data directory can be reached. */
  readonly shell: string;
  readonly stop: string;
  readonly isStopped: string;
  /** Must also work while k3s is still stopping. */
  readonly start: string;
}

/** Leaves k3s stopped if it succeeds. `afterCopy` runs once the copy is whole, and has to exit if it fails. */
export function backUpScript(server: SqliteServer, afterCopy = '', keepsEarlier = false): string {
  const copy = quote(remoteScript('adapters/hosts/data-directory/sqlite-copy.sh'));
  return `datastore() { ${server.shell} -c ${copy} sh ${quote(`${server.dataDir}/server`)} "$@"; }
stop_k3s() { ${server.stop}; }
is_stopped() { ${server.isStopped}; }
${remoteScript('adapters/hosts/data-directory/sqlite-backup.sh', { START: server.start, EARLIER: keepsEarlier ? 'keep' : 'prune' })}${afterCopy}
trap - EXIT\n`;
}
