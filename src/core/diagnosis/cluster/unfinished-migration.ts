import { manualLink } from '#core/messages/manual.js';
import { STATUS } from '#core/operations/remedy.js';
import { hasUnfinishedMigration } from '#core/state/etcd/unfinished-migration.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { returnToSqlite, stopServer } from '../advice/host-commands.js';
import { type ClusterDetector, finding } from '../finding.js';

export const MIGRATION_GUIDE = 'docs/reference/single-server.md#if-the-migration-to-etcd-fails';

export const unfinishedMigration: ClusterDetector = (facts) =>
  listMigratingServers(facts).map((host) => {
    const cause = `The migration of ${host.name} from SQLite to etcd did not finish, so etcd may lack most objects.`;
    const actions = returnToSqlite(host);
    const next = actions
      ? 'To return to it, without what was written to etcd since, run:'
      : "To return to it, first repair the server's service in the Compose project, and run:";
    const fix = `k3s never resumes a migration, but state.db is intact: see ${manualLink(MIGRATION_GUIDE)}. ${next}`;
    // If a playbook has joined other servers to that etcd, they would keep serving it, and be taken for the cluster.
    const stops = actions ? facts.hosts.filter((other) => other !== host && other.isUp('server')).map(stopServer) : [];
    return { ...finding(cause, fix, ...stops, ...(actions ?? []), STATUS), hosts: [host.name] };
  });

/** k3s serves no API until it has copied the keys, so a first start that does not respond may still be copying. */
export function mayStillMigrate(facts: Facts): boolean {
  return listMigratingServers(facts).some((host) => {
    const responds = facts.state.observed.servers.get(host.name)?.identity.kind === 'known';
    return host.isUp('server') && host.service('server')?.restarts === 0 && !responds;
  });
}

function listMigratingServers({ hosts, state }: Facts): readonly HostFacts[] {
  return hosts.filter(({ name }) => hasUnfinishedMigration(state.observed, name));
}
