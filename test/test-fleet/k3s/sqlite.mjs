// The SQLite datastore. k3s serves it through kine's etcd API; here a private single-member etcd takes kine's place.

import { appendFileSync, existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import * as etcd from './etcd.mjs';
import { retry } from './loops.mjs';
import { startProgram } from './processes.mjs';
import { DATA, fatal, log, SERVER } from './settings.mjs';

/** An empty file at k3s's path. The data in the directory beside it counts only while this file exists. */
const DATABASE = `${SERVER}/db/state.db`;
/** Named like SQLite's own companion files, such as state.db-wal, so that a backup has to treat it as one. */
export const DIRECTORY = `${DATABASE}-kine`;
export const KINE_URL = 'http://127.0.0.1:2399';

/** If this file exists, the next migration ends at the first key that begins with its content, as at a power cut. */
const MIGRATION_FAULT = `${DATA}/stand-in-migration-fault`;

export const hasSqlite = () => existsSync(DATABASE);

export function startKine() {
  if (!hasSqlite()) rmSync(DIRECTORY, { recursive: true, force: true });
  appendFileSync(DATABASE, '');
  return startPrivateEtcd({ 'data-dir': DIRECTORY });
}

/** Starts an etcd at KINE_URL that no other server can reach. */
export function startPrivateEtcd(flags) {
  return startProgram('etcd', {
    ...flags,
    'listen-client-urls': KINE_URL,
    'advertise-client-urls': KINE_URL,
    'listen-peer-urls': 'http://127.0.0.1:2398',
    'unsafe-no-fsync': true,
  }).once('close', (code) => code === null || fatal(`the SQLite datastore exited with ${code}`));
}

/** Copies all objects into the new etcd cluster and renames the database, as k3s does on `--cluster-init`. */
export async function migrateToEtcd() {
  log('Migrating content from sqlite to etcd');
  const kine = startKine();
  const range = { key: btoa('/registry/'), range_end: btoa('/registry0') };
  const { kvs = [] } = await retry('SQLite', () => etcd.call('kv/range', range, KINE_URL));
  const failsAt = existsSync(MIGRATION_FAULT) ? readFileSync(MIGRATION_FAULT, 'utf8').trim() : null;
  rmSync(MIGRATION_FAULT, { force: true });
  for (const { key, value } of kvs) {
    if (failsAt !== null && atob(key).startsWith(failsAt)) fatal('failed to migrate content from sqlite to etcd');
    await retry('etcd', () => etcd.call('kv/put', { key, value }));
  }
  kine.kill('SIGKILL');
  renameSync(DATABASE, `${DATABASE}.migrated`);
}
