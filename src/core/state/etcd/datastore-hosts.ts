import type { ClusterState } from '../cluster-state.js';
import { type ReachedHost, recoveryFilesOf } from '../observed/host.js';
import { valueOr } from '../observed/known.js';

// What a host's own files and services say about its datastore. The search for conflicting datastores uses these tests
// instead of `HostFacts`, because it runs before it is known which cluster is the managed one.

export type State = Pick<ClusterState, 'desired' | 'observed'>;

export type NamedHost = ReachedHost & { readonly name: string };

export function listReachedHosts({ observed }: State): readonly NamedHost[] {
  return [...observed.hosts].flatMap(([name, host]) => (host.kind === 'reached' ? { name, ...host } : []));
}

export function runsAgent({ services }: ReachedHost): boolean {
  return valueOr(services, null)?.agent.state === 'running';
}

/** A datastore was seen, and no tombstone. */
export function hasUsableDatastore({ datastore, tombstone }: ReachedHost): boolean {
  return valueOr(datastore, 'none') !== 'none' && !valueOr(tombstone, false);
}

export function isServerWithDatastore(host: ReachedHost): boolean {
  return hasUsableDatastore(host) && !runsAgent(host);
}

export function hasSqlite({ datastore }: ReachedHost): boolean {
  return valueOr(datastore, null) === 'sqlite';
}

/** The host has the file that `fleet-role recover` writes once it has rebuilt the cluster from one server. */
export function hasRecoveryRecord(host: ReachedHost): boolean {
  return recoveryFilesOf(host).record !== null;
}
