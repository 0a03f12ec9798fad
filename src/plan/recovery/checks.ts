import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { quorumOf } from '../members.js';
import { unknown, valueOr } from '../observation.js';
import type { Refusal, RefusalCode } from '../refusal.js';
import { accessBlocker, identityBlocker } from '../rules/blockers.js';
import { checkKubectl, checkSplitServers } from '../rules/unknown-state.js';
import { listOf } from '../status/fixes.js';
import { formatTime } from './history.js';
import type { RecoveryRequest } from './request.js';
import { describeSuperseded } from './superseded.js';

// The reasons not to reset a cluster. All are checked before the first write.

type Check = (facts: Facts, survivor: HostFacts, request: RecoveryRequest) => readonly Refusal[];

function refuse(code: RefusalCode, hosts: readonly HostFacts[], message: string): readonly Refusal[] {
  return [{ code, message, hosts: hosts.map(({ name }) => name) }];
}

/** Without an API there is no member list, so any host that is or was a server may have an etcd member. */
export function mayBeMember(host: HostFacts): boolean {
  if (host.runningRole === 'agent') return false;
  const roles = [host.host.role, host.entry.before?.role];
  // The collection's controller may have promoted an eligible host.
  const mayBeSwapped = host.service('server') === null && host.host.eligible === true && host.host.collectionController;
  return roles.includes('server') || host.hasServerData || host.isUp('server') || mayBeSwapped;
}

/** The servers that run with a datastore, if they are enough for quorum; otherwise none. */
export function runningMajority({ hosts }: Facts): readonly HostFacts[] {
  const members = hosts.filter((host) => mayBeMember(host) && !host.isSuperseded);
  const running = members.filter((host) => host.hasDatastore && host.isUp('server'));
  return running.length >= quorumOf(members.length) ? running : [];
}

/** The identity that the recovered cluster must have; null if no host has recorded one. */
export function expectedIdentity({ hosts }: Facts, survivor: HostFacts): string | null {
  return [survivor, ...hosts.filter(mayBeMember)].find((host) => host.current?.cluster)?.current?.cluster ?? null;
}

/** Why no step can run on this host; empty if steps can. */
export function checkAccess(facts: Facts, host: HostFacts): readonly Refusal[] {
  if (host.observation?.kind === 'unreachable') return refuse('unreachable', [host], host.observation.message);
  const blocker = accessBlocker(facts, host) ?? identityBlocker(facts, host);
  if (blocker !== null) return [blocker];
  if (host.unknownState === null) return [];
  const message = `The k3s data directory on ${host.name} could not be inspected: ${host.unknownState}. Fix that, then run this again.`;
  return refuse('unknown-state', [host], message);
}

const checkSurvivorAccess: Check = (facts, survivor) => {
  const other = facts.hosts.find((host) => host !== survivor && host.hasDatastore);
  const hint =
    survivor.current === null && other ? ` Name a surviving server to recover from, such as ${other.name}.` : '';
  return checkAccess(facts, survivor).map((each) => ({ ...each, message: each.message.replace(/\.?$/, '.') + hint }));
};

const checkNoQuorum: Check = ({ members, hosts, state }, survivor, { evidence }) => {
  const serving = hosts.filter(({ name }) => members.apiServers.some((server) => server.name === name));
  const { name } = state.desired.cluster;
  if (serving.length > 0) {
    const fix =
      members.recoveries.pending.length > 0
        ? `To keep that cluster, run fleet-role recover ${survivor.name} --abandon.`
        : 'To repair one server, run fleet-role rejoin HOST.';
    return refuse('has-quorum', serving, `${name} has quorum: its API responds on ${listOf(serving)}. ${fix}`);
  }
  const foreign = hosts.filter(
    (host) => members.recoveries.oldServers.has(host.name) || members.servesForeignCluster(host.name),
  );
  if (foreign.length > 0) {
    const message = `A cluster that may not be ${name} responds on ${listOf(foreign)}. Check the addresses in the inventory, stop k3s on the servers of the wrong cluster, then run this again.`;
    return refuse('two-identities', foreign, message);
  }
  // A restore is the remedy for a CORRUPT alarm, but not for NOSPACE.
  const healthy = hosts.filter((host) => {
    const health = valueOr(evidence.etcd.get(host.name) ?? NOT_INSPECTED, null);
    return !host.isSuperseded && (health === 'healthy' || health === 'NOSPACE');
  });
  if (healthy.length === 0) return [];
  const message = `etcd has quorum on ${listOf(healthy)}, although the API does not respond. A reset would not help. Check the k3s log there.`;
  return refuse('has-quorum', healthy, message);
};

const NOT_INSPECTED = unknown('it was not inspected');

/** Without quorum, k3s may never write its kubeconfig. etcd itself must then show that quorum is lost. */
const checkQuorumKnown: Check = (facts, _survivor, { evidence }) =>
  checkKubectl(facts).filter(({ hosts: [name = ''] }) => {
    const health = evidence.etcd.get(name) ?? NOT_INSPECTED;
    return health.kind === 'unknown' && !/Connection refused|is restarting|is not running/.test(health.why);
  });

const checkNotRestorable: Check = ({ hosts }, survivor) => {
  const members = hosts.filter((host) => mayBeMember(host) && !host.isSuperseded);
  // An interrupted restore may have given the survivor a datastore that was never part of the old cluster.
  const wasEmpty = survivor.recovery.marker?.formerMember === null;
  const intact = members.filter((host) => host.hasDatastore && !(host === survivor && wasEmpty));
  const stopped = intact.filter((host) => !host.isUp('server'));
  const unmarked = intact.filter((host) => host.recovery.marker === null);
  // This recovery may have stopped the servers itself. They count again once a lost server is back.
  if (stopped.length === 0 || unmarked.length === 0 || intact.length < quorumOf(members.length)) return [];
  const fix =
    unmarked.length < intact.length
      ? `Run fleet-role recover ${survivor.name} --abandon, which starts the servers that it stopped.`
      : 'Start k3s there, or run fleet-role apply.';
  const message = `Starting k3s on ${listOf(stopped)} would restore quorum without losing data: the datastore is still on ${intact.length} of ${members.length} servers. ${fix}`;
  return refuse('quorum-restorable', stopped, message);
};

/** The inventory may still list the lost servers after a recovery, so a repeated command would pass the other checks. */
const checkNotRepeated: Check = ({ members }, survivor, { snapshot }) => {
  const { record } = members.recoveries;
  const { name } = survivor;
  if (record?.host !== name || !survivor.hasDatastore || survivor.isSuperseded) return [];
  const time = formatTime(record.id);
  if (!survivor.isUp('server')) {
    const message = `${name} may be the only member since the recovery at ${time}, so starting it may restore quorum. Start k3s there first.`;
    return refuse('quorum-restorable', [survivor], message);
  }
  if (snapshot === null || snapshot !== record.snapshot) return [];
  const message = `The snapshot ${snapshot} was already restored on ${name} at ${time}. To discard every change since, copy it to another name and restore the copy.`;
  return refuse('unusable-snapshot', [survivor], message);
};

const checkSurvivor: Check = (facts, survivor, { snapshot, evidence }) => {
  const { name, current } = survivor;
  const others = facts.hosts.filter((host) => host !== survivor);
  const unusable = (cause: string, fix = 'Choose another server.'): readonly Refusal[] =>
    refuse('unusable-survivor', [survivor], `${cause} ${fix}`);
  const orSnapshot = 'Choose another server, or restore a snapshot with --snapshot FILE.';
  if (survivor.service('server')?.state === 'absent' || survivor.isUp('agent'))
    return unusable(`${name} is not set up as a server.`);
  if (current !== null && valueOr(current.tombstone, false))
    return unusable(`${name} has an etcd tombstone: it was removed from the cluster, and its data is outdated.`);
  if (survivor.isOnSqlite)
    return unusable(`${name} uses SQLite, which has no quorum.`, 'Restore server/db from a backup, and start k3s.');
  if (snapshot === null && !survivor.hasDatastore) return unusable(`${name} has no etcd datastore.`, orSnapshot);
  const hasNewerData = others.some((host) => host.hasDatastore && !host.isSuperseded);
  if (snapshot === null && survivor.isSuperseded && hasNewerData)
    return unusable(describeSuperseded(facts, [name]), orSnapshot);
  if (current?.hostsHeadscale)
    return unusable(`${name} runs the cluster's own Headscale, so it has no mesh address during a reset.`);
  const differs = (own: string | null | undefined, witnesses: readonly string[]): boolean =>
    own != null && witnesses.length > 0 && !witnesses.includes(own);
  const identities = others.filter(mayBeMember).flatMap((host) => host.current?.cluster ?? []);
  const authorities = others.flatMap((host) => evidence.authorities.get(host.name) ?? []);
  const fix = 'Check its address in the inventory, or choose another server.';
  if (differs(current?.cluster, identities))
    return unusable(`${name} belongs to another cluster: the other servers have recorded a different identity.`, fix);
  if (survivor.hasDatastore && differs(evidence.authorities.get(name), authorities))
    return unusable(`${name} belongs to another cluster: the other nodes trust a different CA.`, fix);
  return [];
};

const checkSource: Check = (_facts, survivor, { snapshot, evidence }) => {
  const { name, current } = survivor;
  const found = evidence.datastores.get(name) ?? NOT_INSPECTED;
  const refuseAs = (code: RefusalCode, message: string): readonly Refusal[] => refuse(code, [survivor], message);
  if (found.kind === 'unknown')
    return refuseAs(
      'unknown-state',
      `The datastore on ${name} could not be checked: ${found.why}. Fix that, then run this again.`,
    );
  const { path, source, token, isForeign, neededBytes, freeBytes } = found.value;
  const problem =
    source === 'missing'
      ? 'does not exist'
      : source === 'damaged'
        ? 'is damaged, or is not an etcd snapshot'
        : isForeign && 'belongs to another cluster';
  if (problem !== false) {
    return snapshot === null
      ? refuseAs(
          'unusable-survivor',
          `The database ${path} on ${name} ${problem}. Choose another server, or use --snapshot FILE.`,
        )
      : refuseAs(
          'unusable-snapshot',
          `The snapshot ${path} on ${name} ${problem}. Choose another file, by the path at which k3s sees it. fleet-role status shows the newest snapshot.`,
        );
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

const checkFencing: Check = (facts) => {
  const { forceUnreachable, skipGuards } = facts.state.intent;
  return facts.hosts.filter(mayBeMember).flatMap((host) => {
    if (host.observation?.kind === 'unreachable') {
      const message = `${host.observation.message.replace(/\.?$/, '.')} ${host.name} cannot be fenced, and may still be running behind a network partition. Make sure that it is powered off, then run this again with --force-unreachable.`;
      return forceUnreachable ? [] : refuse('unreachable', [host], message);
    }
    if (skipGuards && host.isProvisioned && host.service('server')?.guarded === false)
      return refuse(
        'guards',
        [host],
        `${host.name} cannot be fenced because install-guards is never. Remove that input.`,
      );
    return host.isProvisioned ? checkAccess(facts, host) : [];
  });
};

/** Why the cluster must not be reset from this server; empty if it may be. */
export function checkReset(facts: Facts, survivor: HostFacts, request: RecoveryRequest): readonly Refusal[] {
  // A marked survivor has passed these checks, and an interrupted reset may have changed its datastore since.
  const ofSurvivor =
    survivor.recovery.marker?.id === request.id ? [] : [checkQuorumKnown, checkSurvivor, checkSource, checkNotRepeated];
  const checks: readonly Check[] = [
    checkNoQuorum,
    checkSurvivorAccess,
    checkSplitServers,
    checkNotRestorable,
    ...ofSurvivor,
    checkFencing,
  ];
  for (const check of checks) {
    const refusals = check(facts, survivor, request);
    if (refusals.length > 0) return refusals;
  }
  return [];
}
