// Finds out whether a Compose host has a datastore. A wrong "none" could let a server with old data rejoin, so the
// server's volume is examined even if its container has been removed.

import type { Host, Role } from '#core/fleet/fleet.js';
import type { DatastoreObservation, ReachedHost } from '#core/state/observed/host.js';
import { type Known, known, unknown, valueOr } from '#core/state/observed/known.js';
import { DATASTORE_PATHS, hasUnmigratedSqlite } from '../data-directory/paths.js';
import { composeCommand } from './advice.js';
import { parseProbe } from './probe.js';
import { CONTAINER_DATA_DIR, type Project } from './project.js';

type DatastoreLocation =
  /** In the container of this role, or nowhere, because the server has no volume yet. */
  | { readonly kind: Role | 'none' }
  /** In a volume or a directory that no container mounts. `image` is the agent's, for a temporary container. */
  | { readonly kind: 'volume'; readonly source: string; readonly image: string | null }
  /** In a volume whose name depends on a variable. */
  | { readonly kind: 'unreadable'; readonly source: string };

/** Where the datastore can be read: in the server container, in an agent that shares its volume, or in the volume. */
export function locateDatastore({ containers, definitions, volumes }: Project): DatastoreLocation {
  if (containers.server !== null) return { kind: 'server' };
  const volume = (role: Role) => definitions[role]?.volumes.find(({ target }) => target === CONTAINER_DATA_DIR)?.source;
  const declared = volume('server');
  if (declared === volume('agent') && containers.agent !== null) return { kind: 'agent' };
  if (declared === undefined) return { kind: 'none' };
  const isPathOrVariable = /[/$]/.test(declared);
  const source = isPathOrVariable ? declared : volumes.get(declared);
  if (source === undefined) return { kind: 'none' };
  if (source.includes('$')) return { kind: 'unreadable', source };
  return { kind: 'volume', source, image: containers.agent?.image ?? null };
}

type DatastoreState = Pick<ReachedHost, 'datastore' | 'hasUnmigratedSqlite' | 'tombstone'>;

export const unknownDatastore = (why: string): DatastoreState => ({ datastore: unknown(why), tombstone: unknown(why) });

export function observeDatastore(host: Host, project: Project, probeOutput: string): DatastoreState {
  const location = locateDatastore(project);
  if (location.kind === 'none') return { datastore: known('none'), tombstone: known(false) };
  const unreadable = (source: string): DatastoreState => {
    const create = composeCommand(host, project, 'up', '--no-start', project.definitions.server?.service ?? 'k3s');
    return unknownDatastore(`the volume ${source} cannot be inspected without a container. Run "${create}" there`);
  };
  if (location.kind === 'unreadable') return unreadable(location.source);
  const { has, isComplete } = parseProbe(location.kind, probeOutput);
  if (location.kind === 'volume' && !isComplete) return unreadable(location.source);
  const [etcd, sqlite] = [has(DATASTORE_PATHS.etcd), has(DATASTORE_PATHS.sqlite)];
  const datastore = (): Known<DatastoreObservation> => {
    if (etcd.kind === 'unknown') return etcd;
    if (sqlite.kind === 'unknown') return sqlite;
    if (etcd.value) return known('etcd');
    return known(sqlite.value ? 'sqlite' : 'none');
  };
  return {
    datastore: datastore(),
    hasUnmigratedSqlite: hasUnmigratedSqlite((path) => valueOr(has(path), false)),
    tombstone: has(DATASTORE_PATHS.tombstone),
  };
}
