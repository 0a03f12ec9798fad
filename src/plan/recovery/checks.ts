import { withCosts } from '../../diagnosis/advice/costs.js';
import { readLog, stopServer, stopService } from '../../diagnosis/advice/host-commands.js';
import { unlessLeftOver } from '../../diagnosis/advice/leftover-identity.js';
import { startServers } from '../../diagnosis/advice/outage.js';
import { detectInCluster } from '../../diagnosis/conditions.js';
import { reportOf } from '../../diagnosis/finding.js';
import { adviseRenamed } from '../../diagnosis/host/name-conflict.js';
import { clusterBlockersOf } from '../../diagnosis/views/blockers.js';
import type { RecoveryMarker } from '../../operations/host-files.js';
import { type Refusal, type RefusalCode, reworded } from '../../operations/refusal.js';
import {
  advise,
  type FleetRoleCommand,
  inline,
  MANUAL,
  quoteCommands,
  type RemedyAction,
  STATUS,
} from '../../operations/remedy.js';
import { bareOption, optionNoun, optionValue } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { quorumOf } from '../../state/members.js';
import { isNotRunning } from '../../state/not-running.js';
import { unknown, valueOr } from '../../state/observation.js';
import { formatTime } from '../../state/recovery-history.js';
import { hasDamagedDatabase, type RecoveryRequest } from '../../state/recovery-request.js';
import { isCrashingInRecovery } from '../../state/server-faults.js';
import {
  hasSignOfServer,
  isForeign,
  isObserved,
  mayBeServer,
  membershipOf,
  votersToStart,
} from '../../state/voters.js';
import { listOf, namesOf } from '../../text/lists.js';
import { sentence } from '../../text/sentences.js';
import { accessBlocker, datastoreUnknownBlocker, identityBlocker } from '../rules/host-blockers.js';
import { abandonRecoveryCommand, describeSuperseded } from './superseded.js';

// The reasons not to reset a cluster. All are checked before the first write.

type Check = (facts: Facts, survivor: HostFacts, request: RecoveryRequest) => readonly Refusal[];

function refuse(
  code: RefusalCode,
  hosts: readonly HostFacts[],
  text: string,
  ...actions: readonly RemedyAction[]
): readonly Refusal[] {
  return [{ code, hosts: hosts.map(({ name }) => name), ...inline(advise(text, ...actions)) }];
}

/** The identity that the survivor differs from may itself be the wrong one. */
function refuseForeign(facts: Facts, survivor: HostFacts, text: string, mismatched?: HostFacts): readonly Refusal[] {
  const advice = unlessLeftOver(facts, advise(text), mismatched);
  return [{ code: 'unusable-survivor', hosts: [survivor.name], ...inline(advice) }];
}

function orElse(refusals: readonly Refusal[], ...fallback: readonly RemedyAction[]): readonly Refusal[] {
  return refusals.map((each) => ({ ...each, remedy: { ...(each.remedy ?? MANUAL), fallback } }));
}

function forcedRecovery({ name }: HostFacts, { snapshot }: RecoveryRequest): FleetRoleCommand {
  return { kind: 'recover', host: name, ...(snapshot !== null && { snapshot }), forceUnreachable: true };
}

/** The certain voters, without those whose database turned out to be damaged or another cluster's. */
function intactVoters(facts: Facts, { evidence, snapshot }: RecoveryRequest): readonly HostFacts[] {
  return membershipOf(facts).certain.filter(({ name }) => {
    if (hasDamagedDatabase(evidence, name)) return false;
    const isOfSnapshot = snapshot !== null && name === facts.state.intent.host;
    return isOfSnapshot || !valueOr(evidence.datastores.get(name) ?? NOT_INSPECTED, null)?.isForeign;
  });
}

/** Another server that passes the checks of a source: one that does not crash, if possible, with the latest write. */
export function findOtherSurvivor(facts: Facts, request: RecoveryRequest): HostFacts | undefined {
  const { datastores } = request.evidence;
  const crashes = (host: HostFacts): number => Number(isCrashingInRecovery(host, request.evidence));
  const written = ({ name }: HostFacts): number => valueOr(datastores.get(name) ?? NOT_INSPECTED, null)?.modified ?? 0;
  return intactVoters(facts, request)
    .toSorted((a, b) => crashes(a) - crashes(b) || written(b) - written(a))
    .find(
      (host) =>
        host.name !== facts.state.intent.host &&
        host.desiredRole === 'server' &&
        [checkSurvivor, checkSource].every((check) => check(facts, host, { ...request, snapshot: null }).length === 0),
    );
}

function withOtherSurvivor(facts: Facts, request: RecoveryRequest, refusal: Refusal): Refusal {
  const other = refusal.code === 'unusable-survivor' ? findOtherSurvivor(facts, request) : undefined;
  if (other === undefined) return refusal;
  return {
    ...refusal,
    ...inline(advise(`${refusal.message} To use ${other.name}, run:`, { kind: 'recover', host: other.name })),
  };
}

/** The identity that the recovered cluster must have; null if no host has recorded one. */
export function expectedIdentity({ hosts }: Facts, survivor: HostFacts): string | null {
  return [survivor, ...hosts.filter(mayBeServer)].find((host) => host.current?.clusterId)?.current?.clusterId ?? null;
}

/** Why no step can run on this host; empty if steps can. */
export function checkAccess(facts: Facts, host: HostFacts): readonly Refusal[] {
  if (host.observation?.kind === 'unreachable')
    return refuse('unreachable', [host], sentence(host.observation.message), { kind: 'reconnect', host: host.name });
  const blocker = accessBlocker(facts, host) ?? identityBlocker(facts, host);
  if (blocker !== null) return [blocker];
  // No step of a recovery touches the datastore of a running agent, whatever role is declared for it.
  return host.runningRole === 'agent' ? [] : [datastoreUnknownBlocker(facts, host) ?? []].flat();
}

/** No other recovery can begin until a pending one is given up. */
function withAbandonment(facts: Facts, survivor: HostFacts, refusals: readonly Refusal[]): readonly Refusal[] {
  const exit = facts.members.recoveries.pending.length > 0 ? [abandonRecoveryCommand(facts, survivor.name)] : [];
  const first = exit.length > 0 ? ` To give up this recovery first, run ${quoteCommands(...exit)}.` : '';
  return orElse(
    refusals.map((each) => reworded(each, each.message + first)),
    ...exit,
    STATUS,
  );
}

export const checkSurvivorAccess: Check = (facts, survivor) => {
  const other = facts.hosts.find((host) => host !== survivor && host.hasEtcdDatastore);
  const hint =
    survivor.current === null && other ? ` Name a surviving server to recover from, such as ${other.name}.` : '';
  const refusals = checkAccess(facts, survivor).map((each) => reworded(each, each.message + hint));
  return withAbandonment(facts, survivor, refusals);
};

const checkNoQuorum: Check = (facts, survivor, { evidence }) => {
  const { members, hosts, state } = facts;
  const serving = hosts.filter(({ name }) => members.apiServers.some((server) => server.name === name));
  const { name } = state.desired.cluster;
  if (serving.length > 0) {
    const cause = `${name} has quorum: its API responds on ${listOf(serving)}.`;
    return members.recoveries.pending.length > 0
      ? refuse(
          'has-quorum',
          serving,
          `${cause} To keep that cluster, run:`,
          abandonRecoveryCommand(facts, survivor.name),
        )
      : refuse('has-quorum', serving, `${cause} To see whether a server needs a start or a rejoin, run:`, STATUS);
  }
  const foreign = hosts.filter(
    (host) => members.recoveries.oldServers.has(host.name) || members.servesForeignCluster(host.name),
  );
  if (foreign.length > 0) {
    const message = `A cluster that may not be ${name} responds on ${listOf(foreign)}. Check the addresses in the inventory, stop k3s on the servers of the wrong cluster, then run this again.`;
    const old = foreign.filter((host) => members.recoveries.oldServers.has(host.name));
    const stops =
      old.length > 0 ? old.map(stopServer) : detectInCluster('second-cluster', facts).flatMap(({ fix }) => fix.shown);
    const advice = advise(stops.length > 0 ? `${message} To stop them and take its API down, run:` : message, ...stops);
    return [{ code: 'two-identities', hosts: namesOf(foreign), ...inline(unlessLeftOver(facts, advice)) }];
  }
  // A restore is the remedy for a CORRUPT alarm, but not for NOSPACE.
  const healthy = hosts.filter((host) => {
    const health = valueOr(evidence.etcd.get(host.name) ?? NOT_INSPECTED, null);
    return !host.isSuperseded && (health === 'healthy' || health === 'NOSPACE');
  });
  if (healthy.length === 0) return [];
  const message = `etcd has quorum on ${listOf(healthy)}, although the API does not respond. A reset would not help. Check the k3s log there:`;
  return refuse('has-quorum', healthy, message, ...healthy.map(readLog));
};

const NOT_INSPECTED = unknown('it was not inspected');

/** Without quorum, k3s may never write its kubeconfig. etcd itself must then show that quorum is lost. */
const checkQuorumKnown: Check = (facts, _survivor, { evidence }) =>
  clusterBlockersOf(facts, 'kubectl').filter(({ hosts: [name = ''] }) => {
    const health = evidence.etcd.get(name) ?? NOT_INSPECTED;
    return health.kind === 'unknown' && !isNotRunning(health);
  });

const checkNotRestorable: Check = (facts, survivor, request) => {
  const members = membershipOf(facts).expected;
  // An interrupted restore may have given the survivor a datastore that was never part of the old cluster.
  const wasEmpty = survivor.recovery.marker?.formerMember === null;
  const intact = intactVoters(facts, request).filter((host) => !(host === survivor && wasEmpty));
  const stopped = votersToStart(facts).filter((host) => intact.includes(host));
  const unmarked = intact.filter((host) => host.recovery.marker === null);
  // This recovery may have stopped the servers itself. They count again once a lost server is back.
  if (stopped.length === 0 || unmarked.length === 0 || intact.length < quorumOf(members.length)) return [];
  const cause = `Starting k3s on ${listOf(stopped)} would restore quorum without losing data: the datastore is still on ${intact.length} of ${members.length} servers.`;
  return facts.members.recoveries.pending.length > 0
    ? refuse(
        'quorum-restorable',
        stopped,
        `${cause} To start the servers that this recovery stopped, run:`,
        abandonRecoveryCommand(facts, survivor.name),
      )
    : refuse('quorum-restorable', stopped, `${cause} To start k3s there, run:`, ...startServers(stopped));
};

/** The inventory may still list the lost servers after a recovery, so a repeated command would pass the other checks. */
const checkNotRepeated: Check = ({ members }, survivor, { snapshot }) => {
  const record = members.recoveries.lastReset;
  const { name } = survivor;
  if (record?.host !== name || !survivor.hasEtcdDatastore || survivor.isSuperseded) return [];
  const time = formatTime(record.id);
  if (!survivor.isUp('server')) {
    const message = `${name} may be the only member since the recovery at ${time}, so starting it may restore quorum. Start k3s there first:`;
    return refuse('quorum-restorable', [survivor], message, ...startServers([survivor]));
  }
  if (snapshot === null || snapshot !== record.snapshot) return [];
  const message = `The snapshot ${snapshot} was already restored on ${name} at ${time}. To discard every change since, copy it to another name and restore the copy.`;
  return refuse('unusable-snapshot', [survivor], message);
};

const checkSurvivor: Check = (facts, survivor, request) => {
  const { snapshot, evidence } = request;
  const { name, current } = survivor;
  const others = facts.hosts.filter((host) => host !== survivor);
  const unusable = (cause: string, fix = 'Choose another server.'): readonly Refusal[] =>
    refuse('unusable-survivor', [survivor], `${cause} ${fix}`);
  const orSnapshot = `Choose another server, or restore a snapshot with ${optionValue('snapshot', 'FILE')}.`;
  // Without a datastore, the server would bootstrap a cluster as soon as the agent released its ports.
  if (survivor.isUp('agent') && survivor.isUp('server') && survivor.hasEtcdDatastore)
    return refuse(
      'unusable-survivor',
      [survivor],
      `${name} runs an agent next to its server. Stop the agent, then run this again:`,
      stopService(survivor, 'agent'),
    );
  if (survivor.service('server')?.state === 'absent' || survivor.isUp('agent'))
    return unusable(`${name} is not set up as a server.`);
  if (current !== null && valueOr(current.tombstone, false))
    return unusable(`${name} has an etcd tombstone: it was removed from the cluster, and its data is outdated.`);
  if (survivor.isOnSqlite)
    return unusable(`${name} uses SQLite, which has no quorum.`, 'Restore server/db from a backup, and start k3s.');
  if (snapshot === null && !survivor.hasEtcdDatastore) return unusable(`${name} has no etcd datastore.`, orSnapshot);
  const hasNewerData = others.some((host) => host.hasEtcdDatastore && !host.isSuperseded);
  if (snapshot === null && survivor.isSuperseded && hasNewerData)
    return unusable(describeSuperseded(facts, [name]), orSnapshot);
  if (current?.hostsHeadscale)
    return unusable(`${name} runs the cluster's own Headscale, so it has no mesh address during a reset.`);
  const differs = (own: string | null | undefined, witnesses: readonly string[]): boolean =>
    own != null && witnesses.length > 0 && !witnesses.includes(own);
  const identities = others.filter(mayBeServer).flatMap((host) => host.current?.clusterId ?? []);
  const witnesses = others.filter((host) => evidence.authorities.has(host.name) && !isForeign(facts, host));
  const authorities = witnesses.flatMap((host) => evidence.authorities.get(host.name) ?? []);
  const fix = 'Check its address in the inventory, or choose another server.';
  if (differs(current?.clusterId, identities))
    return refuseForeign(
      facts,
      survivor,
      `${name} belongs to another cluster: the other servers have recorded a different identity. ${fix}`,
    );
  // Agents follow whichever cluster their join URL leads to, so another server's record outweighs them.
  const isConfirmed = identities.includes(current?.clusterId ?? '');
  if (survivor.hasEtcdDatastore && !isConfirmed && differs(evidence.authorities.get(name), authorities)) {
    const cause = `${name} may belong to another cluster: the other nodes (${listOf(witnesses)}) trust a different CA.`;
    const agents = witnesses.filter((host) => host.runningRole === 'agent');
    if (agents.length === 0) return unusable(cause, fix);
    const text = `${cause} ${fix} If it is these agents that joined a second cluster, stop them and recover, which starts them again:`;
    const { forceUnreachable } = facts.state.intent;
    const again = { ...forcedRecovery(survivor, request), forceUnreachable };
    const stops = withCosts(facts, advise(text, ...agents.map((host) => stopService(host, 'agent')), again));
    return [{ code: 'unusable-survivor', hosts: [name], ...inline(stops) }];
  }
  return [];
};

/** A reset would make the survivor's data the cluster's, and the recovery would then set every other datastore aside. */
const checkNoRivals: Check = (facts) => clusterBlockersOf(facts, 'identity');

const checkSource: Check = (facts, survivor, { snapshot, evidence }) => {
  const { name, current } = survivor;
  const found = evidence.datastores.get(name) ?? NOT_INSPECTED;
  const refuseAs = (code: RefusalCode, message: string): readonly Refusal[] => refuse(code, [survivor], message);
  if (found.kind === 'unknown')
    return refuseAs(
      'unknown-state',
      `The datastore on ${name} could not be checked: ${found.why}. Fix that, then run this again.`,
    );
  const { path, source, token, isForeign, neededBytes, freeBytes } = found.value;
  const isDamaged = snapshot === null && found.value.hasDamagedDatabase;
  const problem =
    source === 'missing'
      ? 'does not exist'
      : source === 'damaged'
        ? 'is damaged, or is not an etcd snapshot'
        : isDamaged
          ? 'is damaged'
          : isForeign && 'belongs to another cluster';
  if (problem !== false) {
    if (snapshot !== null)
      return refuseAs(
        'unusable-snapshot',
        `The snapshot ${path} on ${name} ${problem}. Choose another file, by the path at which k3s sees it. "fleet-role status" shows the newest snapshot.`,
      );
    const message = `The database ${path} on ${name} ${problem}. Choose another server, or use ${optionValue('snapshot', 'FILE')}.`;
    return source === 'intact' && !isDamaged
      ? refuseForeign(facts, survivor, message, survivor)
      : refuseAs('unusable-survivor', message);
  }
  if (token !== 'matches') {
    const cause =
      token === 'missing' ? `${name} has no server token` : `The server token on ${name} does not match ${path}`;
    const fix = `Put the token of that data in ${current?.dataDir}/server/token, and in the k3s configuration if that sets one.`;
    return refuseAs('unusable-token', `${cause}, so k3s could not decrypt the cluster's keys. ${fix}`);
  }
  if (freeBytes >= neededBytes) return [];
  const [needed, free] = [Math.ceil(neededBytes / 2 ** 20), Math.floor(freeBytes / 2 ** 20)];
  const message = `${name} needs ${needed} MiB in ${current?.dataDir}/server to copy and reset its datastore, but ${free} MiB are free. Free some space, then run this again.`;
  return refuseAs('no-space', message);
};

/**
 * A marked survivor has passed the checks of its datastore, and an interrupted reset may have changed the token, the
 * certificates and the free space since. But a reset neither removes the database nor gives it another identity. If that
 * has happened, the datastore is not the one that was checked.
 */
const checkSameDatastore: Check = (facts, survivor, { snapshot, evidence }) => {
  if (snapshot !== null) return [];
  if (hasDamagedDatabase(evidence, survivor.name)) {
    const text = `The database on ${survivor.name} is damaged. To give this recovery up and find another source, run:`;
    return refuse('unusable-survivor', [survivor], text, abandonRecoveryCommand(facts, survivor.name), STATUS);
  }
  const isForeign = valueOr(evidence.datastores.get(survivor.name) ?? NOT_INSPECTED, null)?.isForeign === true;
  if (survivor.hasEtcdDatastore && !isForeign) return [];
  const message = `${survivor.name} no longer has the etcd datastore with which the recovery began. Check its ansible_host and its disk.`;
  return withAbandonment(facts, survivor, refuse('unusable-survivor', [survivor], message));
};

const nodeNameIn = (member: string): string => member.replace(/-[\da-f]+$/, '');

/**
 * The host that is now the machine on which the recovery began, if that is no longer its survivor. Every host has the
 * marker, so only the member name in it shows that two addresses were exchanged, or corrected, since.
 */
export function findMovedSurvivor(facts: Facts, { host, formerMember }: RecoveryMarker): HostFacts | undefined {
  const reported = facts.host(host)?.current?.nodeName;
  if (formerMember === null || reported == null || reported === nodeNameIn(formerMember)) return undefined;
  return facts.hosts.find(({ current }) => current?.nodeName === nodeNameIn(formerMember));
}

const checkSameMachine: Check = (facts, survivor) => {
  const { marker } = survivor.recovery;
  const moved = marker === null ? undefined : findMovedSurvivor(facts, marker);
  if (moved === undefined) return [];
  const message = `The recovery began on the node ${moved.current?.nodeName}, which now answers at the address of ${moved.name} and not at that of ${survivor.name}. If their ansible_host or hostnames are wrong, correct them, then run this again.`;
  return withAbandonment(facts, survivor, refuse('unknown-node', [survivor, moved], message));
};

/** A server whose hostname has changed would be taken for a lost one, and the recovered cluster would not know its Node. */
const checkMemberNames: Check = (facts, _survivor, { evidence }) =>
  facts.hosts.flatMap((host) => {
    const member = valueOr(evidence.datastores.get(host.name) ?? NOT_INSPECTED, null)?.member;
    const { nodeName } = host.host;
    if (!member || nodeName === null || nodeNameIn(member) === nodeName || isForeign(facts, host)) return [];
    const found = adviseRenamed(facts, host, nodeName, nodeNameIn(member));
    return reportOf('unknown-node', { ...found, hosts: [host.name] });
  });

/** The node names of the members in the survivor's database that no inventory host accounts for. */
export function listUnlistedMembers(
  { hosts }: Facts,
  survivor: HostFacts,
  { evidence }: RecoveryRequest,
): readonly string[] {
  const members = valueOr(evidence.datastores.get(survivor.name) ?? NOT_INSPECTED, null)?.members ?? [];
  const names = new Set(members.filter(Boolean).map(nodeNameIn));
  return [...names].filter((name) => !hosts.some(({ host }) => (host.nodeName ?? host.name) === name));
}

/** Deleting a lost server from the inventory does not remove its member. */
const checkUnlisted: Check = (facts, survivor, request) => {
  if (facts.state.intent.forceUnreachable) return [];
  const names = listUnlistedMembers(facts, survivor, request);
  const isListed = valueOr(request.evidence.datastores.get(survivor.name) ?? NOT_INSPECTED, null)?.members?.length;
  // The only member of a cluster cannot lose quorum.
  const isSuspect = !isListed && request.snapshot === null && membershipOf(facts).possible.length === 1;
  if (names.length === 0 && !isSuspect) return [];
  const cause = isSuspect
    ? `${survivor.name} is the only server in the inventory, but may not be the only etcd member.`
    : `The datastore on ${survivor.name} lists ${names.join(', ')} in etcd, but the inventory does not.`;
  const text = `${cause} Such servers cannot be fenced, and may still be running behind a network partition. Put them back in the inventory, or make sure that they are powered off and run:`;
  const powerOff = names.map((host): RemedyAction => ({ kind: 'power-off', host }));
  return refuse(
    'unreachable',
    [survivor],
    text,
    ...(isSuspect ? MANUAL.actions : powerOff),
    forcedRecovery(survivor, request),
  );
};

const checkFencing: Check = (facts, survivor, request) => {
  const { forceUnreachable, skipGuards } = facts.state.intent;
  const servers = facts.hosts.filter(mayBeServer);
  // A server that can be reached must be fenced, so the flag does not cover one that cannot be inspected.
  const unfenced = servers.filter((host) => host.current === null || !(isObserved(host) || hasSignOfServer(host)));
  const lost = [...unfenced.map(({ name }) => name), ...listUnlistedMembers(facts, survivor, request)];
  const forced = [
    ...lost.map((host): RemedyAction => ({ kind: 'power-off', host })),
    forcedRecovery(survivor, request),
  ];
  return servers.flatMap((host) => {
    if (unfenced.includes(host)) {
      if (host.answersSsh && !forceUnreachable) return checkAccess(facts, host);
      const risk = hasSignOfServer(host)
        ? 'may still be running behind a network partition. Make sure that it is powered off'
        : 'may be a server whose demotion was never applied. Make sure that it is powered off or runs only an agent';
      const fix = `${host.name} cannot be fenced, and ${risk}, then run ${quoteCommands(...forced)}.`;
      const refusals = checkAccess(facts, host).map((each) => reworded(each, `${each.message} ${fix}`));
      return forceUnreachable ? [] : orElse(refusals, ...forced);
    }
    if (skipGuards && host.isProvisioned && host.service('server')?.guarded === false)
      return refuse(
        'guards',
        [host],
        `${host.name} cannot be fenced because ${bareOption('install-guards')} is never. Remove that ${optionNoun()}.`,
      );
    return host.isProvisioned ? checkAccess(facts, host) : [];
  });
};

/** Why the cluster must not be reset from this server; empty if it may be. */
export function checkReset(facts: Facts, survivor: HostFacts, request: RecoveryRequest): readonly Refusal[] {
  const isContinued = survivor.recovery.marker?.id === request.id;
  const ofSurvivor = isContinued
    ? [checkSameMachine, checkSameDatastore]
    : [checkQuorumKnown, checkSurvivor, checkSource, checkNotRepeated];
  const checks: readonly Check[] = [
    checkNoQuorum,
    checkSurvivorAccess,
    () => clusterBlockersOf(facts, 'layout'),
    checkNotRestorable,
    ...ofSurvivor,
    checkNoRivals,
    checkMemberNames,
    checkFencing,
    checkUnlisted,
  ];
  for (const check of checks) {
    const refusals = check(facts, survivor, request);
    if (refusals.length === 0) continue;
    return isContinued ? refusals : refusals.map((each) => withOtherSurvivor(facts, request, each));
  }
  return [];
}
