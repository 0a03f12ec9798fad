import { manualLink } from '#core/messages/manual.js';
import { type Advice, advise, withFallback } from '#core/operations/advice.js';
import { quoteCommands, STATUS } from '#core/operations/remedy.js';
import { estimateMembership, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { newestSnapshot, type StatusEvidence } from '#core/state/observed/status-evidence.js';
import { releaseGuards } from '../advice/host-commands.js';
import { PULL_BEFORE_BOOTSTRAP } from '../host/installation.js';
import { adviseRebuild } from './recovery-source.js';
import { describeSqliteRestore, findRecordedSqliteServer } from './sqlite-backup.js';

// An outage in which no datastore is left, as after an uninstall of k3s. The guards are still on the hosts, and keep a
// playbook from bootstrapping a new cluster there.

/**
 * The hosts whose guards still belong to a cluster of which no datastore is left. Empty unless every possible server
 * was inspected, because any other host could still have a datastore.
 */
export function listHostsWithOrphanedGuards(facts: Facts): readonly HostFacts[] {
  const { hosts, members } = facts;
  const anyApiResponds = members.isApiUp || members.foreignClusters.length > 0;
  if (anyApiResponds) return [];
  const { possible } = estimateMembership(facts);
  if (possible.length === 0 || !possible.every(isObserved) || hosts.some((host) => host.hasServerData)) return [];
  return hosts.filter(({ current, recovery, hasRoleFile }) => {
    if (current?.managedFiles !== 'own') return false;
    const hasRemovableRoleFile = hasRoleFile && !current.keepsRoleFile;
    return current.clusterId !== null || recovery.record !== null || hasRemovableRoleFile;
  });
}

/**
 * Advises on a cluster of which only the guards are left; null for any other. Either the data was lost or k3s was
 * uninstalled on purpose. If a snapshot is known, the printed command restores it. Otherwise it removes the guards.
 */
export function adviseOrphanedGuards(facts: Facts, evidence: StatusEvidence | undefined): Advice | null {
  const guarded = listHostsWithOrphanedGuards(facts);
  if (guarded.length === 0) return null;
  const removals = guarded.map(releaseGuards);
  const cause =
    'No host has a datastore, and the guards keep k3s from bootstrapping a new cluster. ' +
    `If a disk is not mounted, mount it. ${PULL_BEFORE_BOOTSTRAP}`;
  const ifUninstalled = "If k3s was uninstalled on purpose, remove fleet-role's files";
  const byManual = `${cause} ${ifUninstalled}: see ${manualLink('docs/reference/hosts.md#remove-fleet-role-from-the-whole-cluster')}.`;

  // Any etcd snapshot of a SQLite cluster is that of a migration which has failed or was undone.
  if (findRecordedSqliteServer(facts) !== undefined)
    return withFallback(advise(`${byManual} Otherwise, ${describeSqliteRestore()}.`), ...removals);
  if (evidence !== undefined && newestSnapshot(evidence, facts.hosts) !== null) {
    const rebuild = adviseRebuild(facts, evidence);
    const text = `${byManual} Otherwise, rebuild the control plane ${rebuild.text}`;
    return withFallback({ ...rebuild, text }, ...removals);
  }
  const firstServer = facts.state.desired.cluster.servers[0] ?? 'HOST';
  const restore = quoteCommands({ kind: 'recover', host: firstServer, snapshot: 'FILE' });
  const text =
    `${cause} To get the cluster back from a snapshot, run ${restore} once k3s is installed. ` +
    `${ifUninstalled} before your playbook creates an empty cluster`;
  if (evidence === undefined) return advise(`${text}. For the commands, run:`, STATUS);
  return advise(`${text}:`, ...removals);
}
