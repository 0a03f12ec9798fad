import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { restartWithoutWaiting } from './advice/host-commands.js';
import { type ClusterDetector, finding, type HostDetector } from './finding.js';

// k3s's certificates last a year, and k3s renews them only when it starts. A cluster that is left running therefore
// loses its API, and the restart that repairs it cannot use that API for a drain or the lock.

/** How early to warn. A restart renews certificates that expire within 90 days or more, so it helps by then. */
const WARNING_MILLISECONDS = 30 * 86_400_000;

/** Whether a certificate expires within that time of the observation, and a restart is a safe way to renew it. */
function expiresWithin(milliseconds: number, { state }: Facts, host: HostFacts): boolean {
  const expiresAt = host.current?.firstExpiry?.expiresAt;
  const now = state.observed.time;
  if (expiresAt === undefined || now === undefined || expiresAt > now + milliseconds) return false;
  // A server that has lost its datastore could bootstrap a second cluster when it restarts.
  return host.runningRole === 'agent' || (host.isUp('server') && (host.hasEtcdDatastore || host.isOnSqlite));
}

function hasExpired(facts: Facts, host: HostFacts): boolean {
  return expiresWithin(0, facts, host);
}

function formatFirstExpiry(hosts: readonly HostFacts[]): string {
  const times = hosts.flatMap(({ current }) => current?.firstExpiry?.expiresAt ?? []);
  return new Date(Math.min(...times)).toISOString().slice(0, 10);
}

const describeExpired = (hosts: readonly HostFacts[]): string =>
  `k3s's certificates on ${listOf(hosts)} expired on ${formatFirstExpiry(hosts)}.`;

export const certificateExpired: HostDetector = (facts, host) => {
  if (!hasExpired(facts, host)) return null;
  const restart = restartWithoutWaiting(host, host.runningRole ?? 'agent');
  return finding(describeExpired([host]), 'To renew them once the servers work, run:', restart);
};

export const serverCertificatesExpired: ClusterDetector = (facts) => {
  const servers = facts.hosts.filter((host) => host.isUp('server') && hasExpired(facts, host));
  if (servers.length === 0) return [];
  const fix =
    servers.length === 1
      ? 'To renew them, run:'
      : 'A restart renews them. A restarted server may not become ready ' +
        'before the others restart too, so do not wait in between. Run:';
  const restarts = servers.map((host) => restartWithoutWaiting(host, 'server'));
  return [{ ...finding(describeExpired(servers), fix, ...restarts), hosts: namesOf(servers) }];
};

export const certificatesExpiring: ClusterDetector = (facts) => {
  const hosts = facts.hosts.filter(
    (host) => expiresWithin(WARNING_MILLISECONDS, facts, host) && !hasExpired(facts, host),
  );
  const [first] = hosts;
  if (first === undefined) return [];
  const cause = `k3s's certificates on ${listOf(hosts)} expire soon, the first on ${formatFirstExpiry(hosts)}.`;
  const restartAll = { kind: 'maintenance', mode: 'restart' } as const;
  const restart = hosts.length === 1 ? { ...restartAll, host: first.name } : restartAll;
  return [{ ...finding(cause, 'To renew them with a drained restart, run:', restart), hosts: namesOf(hosts) }];
};
