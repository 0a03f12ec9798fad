import { basename } from 'node:path';
import { machineOf, nodeAddressOf, nodeNameOf, type State, votersOf } from './fleet.js';
import { type Backend, k3sMemberName } from './kubectl.js';
import { rankOf } from './releases.js';

/** An etcd snapshot, or a copy of a datastore. The machines are no part of it, so a restore leaves them as they are. */
export interface Snapshot {
  readonly objects: Pick<State, 'nodes' | 'record' | 'pending'>;
  readonly configMap: Backend['configMap'];
  /** The members at that time, as in `peerUrlsOf`. */
  readonly peerUrls: Readonly<Record<string, string>>;
  /** The newest k3s release that a server ran at that time; undefined if the machines have no versions. */
  readonly release: string | undefined;
}

/** By file name. */
export type Snapshots = Map<string, Snapshot>;

export function snapshotOf(state: State, configMap: Backend['configMap']): Snapshot {
  const { nodes, record, pending } = state;
  const releases = votersOf(state, 0).flatMap(({ host }) => machineOf(state, host).k3s?.running ?? []);
  const release = releases.toSorted((a, b) => rankOf(a) - rankOf(b)).at(-1);
  return { objects: { nodes, record, pending }, configMap, peerUrls: peerUrlsOf(state, 0), release };
}

export const findSnapshot = (snapshots: Snapshots, path: string): Snapshot | undefined => snapshots.get(basename(path));

/** The peer URL of each member of a cluster, by member name. */
export function peerUrlsOf(state: State, cluster: number): Snapshot['peerUrls'] {
  return Object.fromEntries(
    (state.clusters[cluster] ?? []).map(({ host, id }) => [
      k3sMemberName(`${nodeNameOf(state, host)}-${id}`),
      `https://${nodeAddressOf(state, host)}:2380`,
    ]),
  );
}
