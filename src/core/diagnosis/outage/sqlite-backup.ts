import { BACKUPS } from '#core/fleet/upgrade/upgrade-path.js';
import { manualLink } from '#core/messages/manual.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';

// SQLite has neither replicas nor snapshots, so only a backup brings back a datastore that is lost or damaged.

/** The server whose cluster was on SQLite when fleet-role last saw it, unless another host has etcd data by now. */
export function findRecordedSqliteServer({ hosts }: Facts): HostFacts | undefined {
  const server = hosts.find(({ current }) => current?.wasOnSqlite && current.roleFile === 'server');
  return hosts.some((host) => host !== server && host.hasEtcdDatastore) ? undefined : server;
}

/** A clause, without its full stop. */
export function describeSqliteRestore(): string {
  return `restore a SQLite backup: see ${manualLink(BACKUPS.sqlite.guide)}`;
}

/** A sentence to put before the advice to read the log of these servers; empty unless one keeps exiting on SQLite. */
export function suggestDamagedSqlite(servers: readonly HostFacts[]): string {
  if (!servers.some((host) => host.isOnSqlite && host.keepsExiting)) return '';
  return `If the log shows a damaged database, ${describeSqliteRestore()}. `;
}
