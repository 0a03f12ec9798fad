import { changesHosts } from '#core/operations/command-properties.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Step } from '#core/operations/step.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { isDisputed, runningMajority, votersToStart } from '#core/state/etcd/regaining-quorum.js';
import { isCrashing } from '#core/state/etcd/server-faults.js';
import { estimateMembership } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { step } from '../host-plan.js';

/**
 * Starts stopped servers that still have their datastore, because an interrupted run may have fenced a server that
 * quorum has come to depend on. A removed member cannot reach quorum alone, so it cannot form a second cluster. This
 * also starts a SQLite server that was stopped for its migration to etcd.
 */
export function restoreQuorum(facts: Facts): readonly Step[] {
  // While an API responds, even that of a second cluster, nothing is started. The API of a superseded server, whose
  // datastore dates from before a recovery, does not count.
  if (facts.members.foreignClusters.length > 0 || facts.members.isApiUp) return [];
  const { certain } = estimateMembership(facts);
  const advised = votersToStart(facts);
  const isSafeVoter = (host: HostFacts): boolean => {
    const wasMember = host.current?.clusterId != null || host.recovery.record !== null || advised.includes(host);
    return certain.includes(host) && wasMember && host.hasRoleFile && !isDisputed(facts, host);
  };
  const why = 'The cluster needs this server to regain quorum.';
  return facts.hosts
    .filter((host) => host.unknownState === null && !host.isUp('server'))
    .filter((host) => isSafeVoter(host) || isOnlySqliteServer(facts, host))
    .flatMap((host) => [
      step(host, { action: 'write-role', role: 'server' }, why),
      step(host, { action: 'start-service', role: 'server', restoresApi: true }, why),
    ]);
}

/**
 * Whether the outage is all that refuses the run, and its own steps should end it. A plan and a drift check start
 * nothing, so for them the outage remains a refusal.
 */
export function endsOutage(facts: Facts, steps: readonly Step[], refused: readonly Refusal[]): boolean {
  const started = steps.flatMap((each) => ('restoresApi' in each ? each.host : []));
  if (started.length === 0 || !changesHosts(facts.state.intent.mode)) return false;
  // If a majority runs already, the API is down for another reason.
  if (refused.some(({ code }) => code !== 'no-majority') || runningMajority(facts).length > 0) return false;
  const { certain, expected } = estimateMembership(facts);
  const isRunning = (host: HostFacts): boolean => host.isUp('server') && !isCrashing(host) && !isDisputed(facts, host);
  const voters = certain.filter((host) => started.includes(host.name) || isRunning(host));
  return facts.members.isSqlite || voters.length >= quorumOf(expected.length);
}

/**
 * The host has a SQLite datastore, and no other host shows any sign of being a server. Its role file decides and not
 * the inventory, because a demotion that was committed cannot be applied, or even refused, without the API.
 */
function isOnlySqliteServer({ hosts, members }: Facts, host: HostFacts): boolean {
  const mayBeServer = (other: HostFacts): boolean =>
    other !== host &&
    other.runningRole !== 'agent' &&
    (other.hasServerData || other.isUp('server') || other.unknownState !== null);
  return members.isSqlite && host.isOnSqlite && host.current?.roleFile === 'server' && !hosts.some(mayBeServer);
}
