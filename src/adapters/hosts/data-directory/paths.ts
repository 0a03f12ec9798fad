/** The paths, relative to the server directory, that show the state of the datastore. */
export const DATASTORE_PATHS = {
  etcd: 'db/etcd/member/wal',
  sqlite: 'db/state.db',
  migratedSqlite: 'db/state.db.migrated',
  tombstone: 'db/etcd/tombstone',
};

/** k3s creates etcd first, then copies the keys, and renames `state.db` last. `exists` tests one of the paths above. */
export function hasUnmigratedSqlite(exists: (path: string) => boolean): boolean {
  return exists(DATASTORE_PATHS.etcd) && exists(DATASTORE_PATHS.sqlite) && !exists(DATASTORE_PATHS.migratedSqlite);
}

/** Relative to the data directory. */
export const ETCD_DIRECTORY = 'server/db/etcd';

export const NODE_PASSWORD = '/etc/rancher/node/password';

/** The file in the data directory that tells the collection's start scripts how much of the server role to run. */
export const REGRADE_LEVEL = 'regrade-level';
export const DEMOTED_DATASTORE = 'server/db.demoted';
/** On a promoted host, the names of the static pods that it already had as an agent. */
export const AGENT_PODS = 'agent/fleet-role-agent-pods';
