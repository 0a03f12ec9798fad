import type { Step } from '../operations/step.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isDisputed, membershipOf, votersToStart } from '../state/voters.js';
import { step } from './host-steps.js';

/**
 * Starts stopped servers that still have their datastore, because an interrupted run may have fenced a server that
 * quorum now depends on. A removed member cannot reach quorum alone, so it cannot form a second cluster. This also
 * starts a SQLite server that was stopped for its migration to etcd.
 */
export function restoreQuorum(facts: Facts): readonly Step[] {
  if (facts.members.foreignClusters.length > 0 || facts.members.identity !== null) return [];
  const { certain } = membershipOf(facts);
  const advised = votersToStart(facts);
  return facts.hosts
    .filter((host) => {
      const wasMember = host.current?.clusterId != null || host.recovery.record !== null || advised.includes(host);
      const isRestartable =
        certain.includes(host) && wasMember && host.current?.roleFile !== null && !isDisputed(facts, host);
      return (isRestartable || isOnlySqliteServer(facts, host)) && host.unknownState === null && !host.isUp('server');
    })
    .flatMap((host) => {
      const why = 'The cluster needs this server to regain quorum.';
      return [
        step(host, { action: 'write-role', role: 'server' }, why),
        step(host, { action: 'start-service', role: 'server', restoresApi: true }, why),
      ];
    });
}

/**
 * The host has a SQLite datastore, and no other host shows any sign of being a server. Its role file decides and not the
 * inventory, because a demotion that was committed cannot be applied, or even refused, without the API.
 */
function isOnlySqliteServer({ hosts, members }: Facts, host: HostFacts): boolean {
  const mayBeServer = (other: HostFacts): boolean =>
    other !== host &&
    other.runningRole !== 'agent' &&
    (other.hasServerData || other.isUp('server') || other.unknownState !== null);
  return members.isSqlite && host.isOnSqlite && host.current?.roleFile === 'server' && !hosts.some(mayBeServer);
}
