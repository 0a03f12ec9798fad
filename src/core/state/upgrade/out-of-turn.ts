import { memoize } from '#core/cache/memoize.js';
import { isOlderThan, oldestOf } from '#core/fleet/k3s-version.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import { isRecordOf } from '#core/operations/restart-record.js';
import type { ClusterState } from '../cluster-state.js';
import type { DesiredHost } from '../desired.js';
import type { Members } from '../etcd/members.js';
import type { HostFacts } from '../host-facts.js';

// `upgrade HOST` takes an agent, or a server on which k3s keeps exiting, *out of turn*: whatever else is unfinished or
// broken. Neither restart can cost quorum, and the other repairs may depend on it.
//
// For example, n4 has slept through a release, and is declared a server in place of the dead n3. It cannot join with
// its old release. So `upgrade n4` treats it as the agent that it still is.

/** The part of `Facts` that exists before its hosts do. */
interface ClusterFacts {
  readonly state: ClusterState;
  readonly members: Members;
}

/** The version of each present server, by inventory name. One that is down counts only if it is to stay a server. */
export const serverVersions = memoize(({ state, members }: ClusterFacts): ReadonlyMap<string, string> => {
  const servers = state.desired.hosts.filter(({ host, leaving }) => {
    const staysVoter = host.role === 'server' && !leaving && members.stateOf(host) === 'voter';
    return staysVoter || members.servesApi(host.name);
  });
  return new Map(servers.map(({ host }) => [host.name, members.nodes?.get(host.nodeName ?? '')?.version ?? '']));
});

/** What this run makes of the host, in place of its inventory entry. Null unless it upgrades the host out of turn. */
export function outOfTurnEntry(facts: ClusterFacts, named: HostFacts): DesiredHost | null {
  const { entry, host, node } = named;
  const request = facts.state.intent.maintenance;
  if (request?.host !== host.name || !COMMANDS[request.mode].upgrades || request.usesCommand) return null;
  const record = facts.members.record?.maintenance;
  const hasOwnRecord = record && isRecordOf(record, request);
  if (node === null || hasOwnRecord || named.did('end-maintenance')) return null;

  if (named.hasServer || named.current?.roleFile === 'server') {
    const isRepair = named.service('server')?.isCrashLooping || named.did('record-node');
    return isRepair ? { ...entry, isOutOfTurn: true, host: { ...host, role: 'server' } } : null;
  }
  // The next release may be declared already, although the servers cannot get it before this host has joined them.
  const limit = oldestOf(serverVersions(facts).values());
  // An agent that keeps exiting gets the declared one, because the servers' release may be what has broken it.
  const isBehind = isOlderThan(named.nodeVersion, limit) && !named.did('record-node');
  const catchesUp = !named.service('agent')?.isCrashLooping && (isBehind || node.beforeRestart?.target === limit);
  let { k3sVersion } = host;
  if (k3sVersion !== null && catchesUp && isOlderThan(limit, k3sVersion.text))
    k3sVersion = { ...k3sVersion, text: limit };
  return { ...entry, isOutOfTurn: true, host: { ...host, role: 'agent', k3sVersion } };
}
