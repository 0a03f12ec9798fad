import type { Observation } from '../observed/observation.js';

// k3s migrates from SQLite only at the start that creates etcd. If it exits meanwhile, as at a reboot, the next start
// finds etcd and ignores `state.db`. Depending on its release, k3s then keeps exiting, or serves whichever objects it
// had copied. Those may include the cluster's identity and the apply record, so only the host's files show the fault.
// That stays true if a playbook then joins other servers to the partial etcd.
//
// A `state.db` beside etcd is not enough, because it may be left over from an earlier installation.

/** Whether the host has begun to migrate the managed cluster's datastore to etcd, and has not finished. */
export function hasUnfinishedMigration({ hosts }: Observation, name: string): boolean {
  const host = hosts.get(name);
  if (host?.kind !== 'reached' || !host.hasUnmigratedSqlite) return false;
  // Earlier releases recorded nothing on SQLite but the role, and recorded the identity as soon as a server had etcd.
  const hasNoIdentity = [...hosts.values()].every((each) => each.kind !== 'reached' || each.clusterId === null);
  const wasManagedEarlier = hasNoIdentity && host.roleFile === 'server' && host.managedFiles === 'own';
  return host.wasOnSqlite === true || wasManagedEarlier;
}
