import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isSetUpAsAgent, type ReachedHost } from '#core/state/observed/host.js';
import { isDriftCheck, isNodeOperation } from '#core/state/run-kind.js';
import { step } from '../host-plan.js';
import { listConfigPeers, wasBootstrap } from '../role-change/config-peers.js';
import { asStepFlags, roleFlags } from '../role-change/flags.js';
import { computeServerPosition, findPositionToWrite } from '../role-change/server-position.js';

// The updates of a host's files that restart nothing. An apply makes them on all hosts before any other change, because
// a role change relies on the guards, and no join URL may name a server that is removed.

/** The step that brings one file up to date; null if it needs none. */
type FileUpdate = (facts: Facts, host: HostFacts, current: ReachedHost) => Step | null;

const FILE_UPDATES: readonly FileUpdate[] = [
  installGuards,
  recordSqliteIdentity,
  replaceForeignIdentity,
  protectSecrets,
  removeServerConfiguration,
  updateJoinUrl,
];

export function planFileUpdates(facts: Facts, host: HostFacts): readonly Step[] {
  const { current } = host;
  if (current === null || !host.isProvisioned) return [];
  return FILE_UPDATES.flatMap((update) => update(facts, host, current) ?? []);
}

function installGuards({ state }: Facts, host: HostFacts, current: ReachedHost): Step | null {
  if (current.hasGuards) return null;
  // Intact guards from an earlier release of fleet-role are not drift.
  if (current.hasEarlierGuards && isDriftCheck(state.intent)) return null;
  const why = current.hasEarlierGuards
    ? 'The guards are from an earlier release.'
    : 'The guards prevent a removed server from starting again.';
  return step(host, { action: 'install-guards' }, why);
}

/**
 * Without the identity, a server that loses `state.db` would start an empty cluster. Earlier releases did not record it
 * on SQLite, so its absence does not hold up a restart or an upgrade, and is drift only in a role volume, to which
 * those releases never wrote.
 */
function recordSqliteIdentity({ members, state }: Facts, host: HostFacts, current: ReachedHost): Step | null {
  const { identity } = members;
  if (identity === null || !host.isOnSqlite || !state.observed.isLive) return null;
  if ((isDriftCheck(state.intent) && current.roleVolume === undefined) || isNodeOperation(state.intent)) return null;
  if (current.clusterId === identity && current.wasOnSqlite) return null;
  return step(host, { action: 'write-identity', identity, onSqlite: true }, "The host has this cluster's datastore.");
}

/**
 * An agent may still have the identity file of a cluster that it belonged to before. The servers' files decide which
 * cluster is the managed one, so after its promotion that file would count in favour of the other cluster.
 */
function replaceForeignIdentity({ members }: Facts, host: HostFacts, current: ReachedHost): Step | null {
  const { identity } = members;
  if (host.desiredRole !== 'server' || !isSetUpAsAgent(current) || identity === null) return null;
  if ((current.clusterId ?? identity) === identity) return null;
  return step(host, { action: 'write-identity', identity }, 'The host has the identity of another cluster.');
}

function protectSecrets({ state }: Facts, host: HostFacts, current: ReachedHost): Step | null {
  const paths = current.readableSecrets ?? [];
  if (paths.length === 0 || state.intent.rollsBack || state.intent.recovery !== undefined) return null;
  return step(host, { action: 'protect-secrets', paths }, 'Other users can read the token or another secret.');
}

/** Cleans an agent that still has settings or units from its time as a server. */
function removeServerConfiguration(facts: Facts, host: HostFacts, current: ReachedHost): Step | null {
  const { desired, intent } = facts.state;
  if (!current.serverLeftovers?.length || intent.rollsBack) return null;
  const actualRole = host.runningRole ?? current.roleFile ?? 'agent';
  if (host.desiredRole !== 'agent' || actualRole !== 'agent' || host.isMember) return null;
  const cleanPeer = listConfigPeers(facts, host).find((peer) => !peer.current?.serverLeftovers?.length);
  const flags = asStepFlags(roleFlags(desired, host.name, 'agent'));
  const why = "A server's configuration would break the agent's next start or playbook run.";
  return step(host, { action: 'clean-agent', like: cleanPeer?.name ?? null, ...flags }, why);
}

/** The same step rewrites the files of a server that becomes, or stops being, the first server. */
function updateJoinUrl(facts: Facts, host: HostFacts, current: ReachedHost): Step | null {
  const url = facts.joinUrls.desiredFor(host);
  const position = findPositionToWrite(facts, host);
  if (host.desiredRole === 'nobody' || (current.joinUrl === url && position === undefined)) return null;
  const like = findPeerForNewPosition(facts, host, current)?.name ?? null;
  const why = url === '' ? 'The host is the only server.' : 'The join URL must point to a current server.';
  return step(host, { action: 'write-join-url', url, like, ...(position && { position }) }, why);
}

/** A running server that becomes, or stops being, the bootstrap server copies a server that had that status before. */
function findPeerForNewPosition(facts: Facts, host: HostFacts, current: ReachedHost): HostFacts | undefined {
  const isBootstrap = host.host.bootstrap;
  if (host.desiredRole !== 'server' || !host.isUp('server') || wasBootstrap(host) === isBootstrap) return undefined;
  // If the unit can be rewritten for its position alone, that is safer: the peer may have been rewritten already.
  if (current.serverForm !== undefined && computeServerPosition(facts, host) !== undefined) return undefined;
  return listConfigPeers(facts, host).find((other) => wasBootstrap(other) === isBootstrap);
}
