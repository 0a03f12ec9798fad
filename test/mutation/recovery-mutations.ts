// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code
import type { Mutation } from './mutate.js';

const scriptTest = (name: string) => ({ file: 'test/node/recover-datastore.long.test.ts', name });
const modelTest = (name: string) => ({ file: 'test/model/recover.test.ts', name });
const restoreTest = (name: string) => ({ file: 'test/engine/commands/restore.long.test.ts', name });

const RECOVERY: readonly Mutation[] = [
  {
    name: 'recovery: a finished reset is repeated',
    file: 'src/node/recover-datastore.sh',
    from: '[ ! -e "$backup/reset-finished" ] || return 0',
    to: ':',
    test: scriptTest('runs once'),
  },
  {
    name: "recovery: a snapshot's checksum is ignored",
    file: 'src/node/recover-datastore.sh',
    from: '[ "${actual%% *}" =',
    to: 'true || [ "" =',
    test: scriptTest('altered'),
  },
  {
    name: 'recovery: servers keep running during the reset',
    file: 'src/core/plan/recovery/steps.ts',
    from: 'mayBeServer(host) && isOld(host)',
    to: 'host === survivor && isOld(host)',
    test: modelTest('five servers.*planned steps'),
  },
  {
    name: 'recovery: the marker does not block an apply',
    file: 'src/core/plan/recovery/unfinished.ts',
    from: 'pending[0] !== undefined',
    to: 'false',
    test: modelTest('three servers.*killed'),
  },
  {
    name: 'recovery: the larger side is preferred',
    file: 'src/core/state/etcd/managed-cluster.ts',
    from: '!recoveries.oldServers.has(name)',
    to: 'true',
    test: modelTest('are reported'),
  },
  {
    name: 'recovery: old servers are started to regain quorum',
    file: 'src/core/plan/etcd/restore-quorum.ts',
    from: 'certain.includes(host)',
    to: 'host.hasEtcdDatastore',
    test: modelTest('recovered server alone'),
  },
  {
    name: 'recovery: a run goes on after a takeover',
    file: 'src/engine/reconcile/executor/execute-step.ts',
    from: 'recoveryFilesOf(current).marker?.run !== host.recovery.marker?.run',
    to: 'false',
    test: modelTest('takes over'),
  },
  {
    name: 'recovery: an unlisted majority is ignored',
    file: 'src/core/plan/recovery/fencing-checks.ts',
    from: 'adviseUnlistedMajority(evidence.unlistedMajority)',
    to: 'null',
    test: restoreTest('servers that the inventory has lost'),
  },
  {
    name: 'recover: a cluster that answers at an unlisted server is restored',
    file: 'src/core/plan/recovery/reset-checks.ts',
    from: '  checkNoQuorum,\n  checkNoUnlistedApi,',
    to: '  checkNoQuorum,',
    test: { file: 'test/model/unlisted-servers.test.ts', name: 'is refused without any agent' },
  },
];

const REWINDS: readonly Mutation[] = [
  {
    name: 'rewind: allow-rollback needs no snapshot',
    file: 'src/engine/commands/recover.ts',
    from: 'snapshot !== null && allowRollback',
    to: 'allowRollback',
    test: restoreTest('no snapshot is named'),
  },
  {
    name: 'rewind: a server needs no free space',
    file: 'src/core/plan/recovery/rewind.ts',
    from: 'freeBytes < needed',
    to: 'false',
    test: restoreTest('lacks the space'),
  },
  {
    name: 'rewind: snapshots are pruned',
    file: 'src/core/state/upgrade/backups.ts',
    from: 'facts.state.intent.recovery !== undefined',
    to: 'false',
    test: restoreTest('prunes no snapshot'),
  },
];

const MIGRATION: readonly Mutation[] = [
  {
    name: 'backup: none is planned before the migration to etcd',
    file: 'src/core/plan/etcd/sqlite-migration.ts',
    from: ', backsUp: true',
    to: '',
    test: { file: 'test/core/plan/etcd/sqlite-migration.test.ts', name: 'is backed up' },
  },
  {
    name: 'backup: Compose makes none before the migration to etcd',
    file: 'src/adapters/hosts/compose/step-scripts.ts',
    from: 'if (backsUp) return',
    to: 'if (false) return',
    test: { file: 'test/adapters/hosts/compose/runtime.test.ts', name: 'before a migration' },
  },
  {
    name: 'backup: systemd makes none before the migration to etcd',
    file: 'src/adapters/hosts/systemd/runtime.ts',
    from: "step.action === 'stop-service' && step.backsUp",
    to: 'false',
    test: { file: 'test/adapters/hosts/systemd/runtime.test.ts', name: 'before a migration' },
  },
  {
    name: 'backup: a start of k3s during the copy is ignored',
    file: 'src/adapters/hosts/data-directory/sqlite-backup.sh',
    from: '! is_stopped',
    to: 'false',
    test: { file: 'test/adapters/hosts/sqlite-backup.long.test.ts', name: 'systemd.*started during the copy' },
  },
  {
    name: 'migration: a command runs on the etcd of an unfinished migration',
    file: 'src/core/plan/next-steps.ts',
    from: 'if (unfinishedMigration.length > 0) return stop(unfinishedMigration);',
    to: '',
    test: { file: 'test/model/sqlite.test.ts', name: 'refuses every command' },
  },
  {
    name: 'migration: a failed one is not recognised once a playbook has joined other servers',
    file: 'src/core/state/etcd/unfinished-migration.ts',
    from: '{ hosts }: Observation, name: string): boolean {',
    to: '{ hosts, servers }, name) { if (servers.get(name)?.members.value?.length > 1) return false;',
    test: { file: 'test/model/incidents/failed-migration.test.ts', name: 'the playbook installs two new servers' },
  },
];

/** Recoveries and restores, and the migration from SQLite to etcd. */
export const RECOVERY_MUTATIONS: readonly Mutation[] = [...RECOVERY, ...REWINDS, ...MIGRATION];
