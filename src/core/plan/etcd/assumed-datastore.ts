import { DATASTORE, isSqliteAssumed, setsDatastore } from '#core/fleet/topology/assumptions.js';
import { commandFor } from '#core/messages/option-names.js';
import type { Note } from '#core/operations/refusal.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import type { Desired } from '#core/state/desired.js';
import { capitalize } from '#core/text/sentences.js';

// An offline plan has to guess the datastore. It assumes SQLite for a single server unless the inventory says
// otherwise, but the playbook may have started that server with etcd. A SQLite server cannot be moved, so the edit that
// moves the server may correct the guess by declaring etcd. An apply goes only by the datastore that it finds.

function declaresEtcd({ cluster }: Desired): boolean {
  return cluster.datastore === 'etcd' && setsDatastore(cluster);
}

/**
 * Whether the edit declares etcd in order to correct the guess, which it does if it also demotes or removes the server.
 * If the server stays, the same setting may ask for a migration, whose restart the plan must show.
 */
export function correctsDatastore(desired: Desired): boolean {
  if (desired.base === null || !isSqliteAssumed(desired.base) || !declaresEtcd(desired)) return false;
  return desired.hosts.some(
    ({ before, host, leaving }) => before?.role === 'server' && (leaving || host.role !== 'server'),
  );
}

export function assumedDatastoreNotes({ desired, observed }: ClusterState): readonly Note[] {
  if (observed.isLive || !correctsDatastore(desired)) return [];
  const hosts = desired.base?.servers ?? [];
  const message = `This plan assumes that ${hosts.join(', ')} already runs etcd, as ${DATASTORE} now says. If it runs SQLite, the apply refuses the move. ${capitalize(commandFor('status'))} shows the datastore.`;
  return [{ code: 'sqlite-moves', message, hosts }];
}

/** How to tell an offline plan that the server runs etcd. The result is empty or begins with a space. */
export function datastoreHint({ desired, observed }: ClusterState): string {
  if (observed.isLive || desired.base === null) return '';
  if (isSqliteAssumed(desired.base)) {
    return ` An offline plan assumes SQLite for a single server; if it already runs etcd, set ${DATASTORE}: etcd in this edit.`;
  }
  if (!declaresEtcd(desired)) return '';
  return ` The base commit declares SQLite. If the server already runs etcd, merge the change of ${DATASTORE} first, as a separate commit.`;
}
