import { MIGRATION_GUIDE } from '#core/diagnosis/cluster/unfinished-migration.js';
import { findClusterBlockers } from '#core/diagnosis/views/blockers.js';
import { manualLink } from '#core/messages/manual.js';
import { advise, inlineCommands } from '#core/operations/advice.js';
import type { Note } from '#core/operations/refusal.js';
import { MANUAL } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { PlannedStep } from '../planned-step.js';

/**
 * The migration starts the revisions of all objects anew. A client that resumes its watch at an earlier, higher
 * revision then gets no events and no error. `start` precedes the `steps` of a run.
 */
export function staleWatchNotes(start: Facts, steps: readonly PlannedStep[]): readonly Note[] {
  const isCompleted = steps.some((step) => {
    if (step.action !== 'write-identity' || step.onSqlite || step.state !== 'done') return false;
    const host = start.host(step.host);
    return host?.isOnSqlite || host?.current?.wasOnSqlite;
  });
  if (!isCompleted) return [];
  const rest = start.hosts.some((host) => host.runsUnderSystemd)
    ? `Under systemd, most pods outlive a restart of k3s, so replace them as ${manualLink('docs/reference/single-server.md#restart-the-pods')} says. First restart k3s:`
    : 'To restart them, run:';
  const text = `Pods that kept running through the migration to etcd, such as CoreDNS, can miss changes. ${rest}`;
  // The promotions may have been reverted after the migration.
  const hasFewServers = start.state.desired.cluster.servers.length < 3;
  const options = hasFewServers ? { ignorePreflight: ['api-outage'] } : {};
  const advice = advise(text, { kind: 'maintenance', mode: 'restart', ...options });
  return [{ code: 'stale-watches', hosts: [], ...inlineCommands(advice) }];
}

/** The way back, for a run whose migration has left the API down. `end` follows the `steps` of that run. */
export function failedMigrationNotes(end: Facts, steps: readonly PlannedStep[]): readonly Note[] {
  const host = steps.find((step) => 'toEtcd' in step)?.host;
  if (host === undefined || end.members.isApiUp) return [];
  const [found] = findClusterBlockers(end, 'migration');
  if (found !== undefined) return [{ ...found, code: 'unfinished-migration' }];
  const message = `If k3s does not come up on ${host}, go back to SQLite: see ${manualLink(MIGRATION_GUIDE)}.`;
  return [{ code: 'unfinished-migration', message, hosts: [host], remedy: MANUAL }];
}
