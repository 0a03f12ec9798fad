import { addDisruptionWarnings } from '#core/diagnosis/advice/disruption-warnings.js';
import { stopService } from '#core/diagnosis/advice/host-commands.js';
import { addStaleIdentityAdvice } from '#core/diagnosis/advice/stale-identity.js';
import { findRecordedSqliteServer } from '#core/diagnosis/outage/sqlite-backup.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor, optionValue } from '#core/messages/option-names.js';
import { advise, inlineCommands } from '#core/operations/advice.js';
import type { Refusal, RefusalCode } from '#core/operations/refusal.js';
import { STATUS } from '#core/operations/remedy.js';
import { isCrashingInRecovery } from '#core/state/etcd/server-faults.js';
import { isForeign, mayBeServer } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { hasDamagedDatabase, type RecoveryRequest, type SourceEvidence } from '#core/state/recovery/request.js';
import { listOf } from '#core/text/lists.js';
import { capitalize } from '#core/text/sentences.js';
import { formatBytes } from '#core/text/sizes.js';
import { checkAccess } from './access.js';
import { findMovedSurvivor, inspectionOf, listIntactVoters, NOT_INSPECTED } from './evidence.js';
import { appendText, forcedRecovery, offerAbandonment, type ResetCheck, refuseReset } from './reset-refusals.js';
import { abandonRecoveryCommand, describeSuperseded } from './unfinished.js';

// The survivor is the server that the operator names to rebuild the cluster from. These checks ask whether it is a
// server of this cluster, and whether the source is usable. The source is its own database, or a snapshot on it.
//
// For example, a server with a tombstone is refused, because it has missed every write since its removal.

export const checkSurvivorAccess: ResetCheck = (facts, survivor) => {
  const other = facts.hosts.find((host) => host !== survivor && host.hasEtcdDatastore);
  const hint =
    survivor.current === null && other ? ` Name a surviving server to recover from, such as ${other.name}.` : '';
  return offerAbandonment(facts, survivor, appendText(checkAccess(facts, survivor), hint));
};

/** The survivor must be set up as an etcd server, and have current data unless a snapshot replaces that. */
export const checkUsableServer: ResetCheck = (facts, survivor, { snapshot }) => {
  const { name, current } = survivor;
  const unusable = (cause: string, fix = 'Choose another server.'): readonly Refusal[] =>
    refuseReset('unusable-survivor', [survivor], `${cause} ${fix}`);
  const orSnapshot = `Choose another server, or restore a snapshot with ${optionValue('snapshot', 'FILE')}.`;

  // Stopping the agent is advised only if the server has a datastore. Without one, the server would bootstrap a cluster
  // as soon as the agent released its ports.
  if (survivor.isUp('agent') && survivor.isUp('server') && survivor.hasEtcdDatastore) {
    const text = `${name} runs an agent next to its server. Stop the agent, then run this again:`;
    return refuseReset('unusable-survivor', [survivor], text, stopService(survivor, 'agent'));
  }
  if (survivor.service('server')?.state === 'absent' || survivor.isUp('agent')) {
    return unusable(`${name} is not set up as a server.`);
  }
  if (current !== null && valueOr(current.tombstone, false)) {
    return unusable(`${name} has an etcd tombstone: it was removed from the cluster, and its data is outdated.`);
  }
  const hasLostSqlite = findRecordedSqliteServer(facts) === survivor && !survivor.hasEtcdDatastore;
  if (survivor.isOnSqlite || (hasLostSqlite && snapshot === null)) {
    const fix = `Restore a backup as ${manualLink('docs/reference/single-server.md#restore-a-sqlite-backup')} describes.`;
    return unusable(`${name} uses SQLite, which has no quorum.`, fix);
  }
  if (snapshot === null) {
    if (!survivor.hasEtcdDatastore) return unusable(`${name} has no etcd datastore.`, orSnapshot);
    const hasNewerData = (host: HostFacts): boolean => host !== survivor && host.hasEtcdDatastore && !host.isSuperseded;
    if (survivor.isSuperseded && facts.hosts.some(hasNewerData)) {
      return unusable(describeSuperseded(facts, [name]), orSnapshot);
    }
  }
  if (current?.hostsHeadscale) {
    return unusable(`${name} runs the cluster's own Headscale, so it has no mesh address during a reset.`);
  }
  return [];
};

const CHECK_ADDRESS = 'Check its address in the inventory, or choose another server.';

/** Compares the survivor's cluster identity with that of the other servers or, failing that, its CA with the nodes'. */
export const checkSameCluster: ResetCheck = (facts, survivor, request) => {
  const own = survivor.current?.clusterId;
  const otherServers = facts.hosts.filter((host) => host !== survivor && mayBeServer(host));
  const identities = otherServers.flatMap((host) => host.current?.clusterId ?? []);
  if (differsFromAll(own, identities)) {
    const text = `${survivor.name} belongs to another cluster: the other servers have recorded a different identity. ${CHECK_ADDRESS}`;
    return refuseForeignSurvivor(facts, survivor, text);
  }
  // Agents follow whichever cluster their join URL leads to, so another server's record outweighs the CA that they
  // trust.
  const isConfirmed = identities.includes(own ?? '');
  return isConfirmed || !survivor.hasEtcdDatastore ? [] : checkSameCa(facts, survivor, request);
};

const checkSameCa: ResetCheck = (facts, survivor, request) => {
  const { name } = survivor;
  const { authorities } = request.evidence;
  const others = facts.hosts.filter(
    (host) => host !== survivor && authorities.has(host.name) && !isForeign(facts, host),
  );
  const trustedByOthers = others.flatMap((host) => authorities.get(host.name) ?? []);
  if (!differsFromAll(authorities.get(name), trustedByOthers)) return [];

  const cause = `${name} may belong to another cluster: the other nodes (${listOf(others)}) trust a different CA.`;
  const agents = others.filter((host) => host.runningRole === 'agent');
  if (agents.length === 0) return refuseReset('unusable-survivor', [survivor], `${cause} ${CHECK_ADDRESS}`);
  const text = `${cause} ${CHECK_ADDRESS} If these agents joined a second cluster instead, stop them and recover. The recovery starts them again:`;
  const sameCommand = { ...forcedRecovery(survivor, request), forceUnreachable: facts.state.intent.forceUnreachable };
  const advice = addDisruptionWarnings(
    facts,
    advise(text, ...agents.map((host) => stopService(host, 'agent')), sameCommand),
  );
  return [{ code: 'unusable-survivor', hosts: [name], ...inlineCommands(advice) }];
};

/** False if there is nothing to compare. */
function differsFromAll(own: string | null | undefined, others: readonly string[]): boolean {
  return own != null && others.length > 0 && !others.includes(own);
}

/** The recorded identity that the survivor differs from may itself be left over, in which case the advice changes. */
function refuseForeignSurvivor(
  facts: Facts,
  survivor: HostFacts,
  text: string,
  mismatched?: HostFacts,
): readonly Refusal[] {
  const advice = addStaleIdentityAdvice(facts, advise(text), mismatched);
  return [{ code: 'unusable-survivor', hosts: [survivor.name], ...inlineCommands(advice) }];
}

/** The source must be intact and this cluster's, the server token must decrypt it, and the disk must have room. */
export const checkSource: ResetCheck = (facts, survivor, { snapshot, evidence }) => {
  const { name, current } = survivor;
  const refuse = (code: RefusalCode, message: string): readonly Refusal[] => refuseReset(code, [survivor], message);
  const inspection = evidence.datastores.get(name) ?? NOT_INSPECTED;
  if (inspection.kind === 'unknown') {
    const message = `The datastore on ${name} could not be checked: ${inspection.why}. Fix that, then run this again.`;
    return refuse('unknown-state', message);
  }
  const { path, token, neededBytes, freeBytes } = inspection.value;

  const damage = describeDamage(inspection.value, snapshot);
  if (damage !== null || inspection.value.isForeign) {
    const problem = damage ?? 'belongs to another cluster';
    if (snapshot !== null) {
      const message = `The snapshot ${path} on ${name} ${problem}. Choose another file, and give its path as k3s sees it. ${capitalize(commandFor('status'))} shows the newest snapshot.`;
      return refuse('unusable-snapshot', message);
    }
    const message = `The database ${path} on ${name} ${problem}. Choose another server, or use ${optionValue('snapshot', 'FILE')}.`;
    if (damage !== null) return refuse('unusable-survivor', message);
    return refuseForeignSurvivor(facts, survivor, message, survivor);
  }

  if (token !== 'matches') {
    const cause =
      token === 'missing' ? `${name} has no server token` : `The server token on ${name} does not match ${path}`;
    const fix = `Put the token that belongs to this data in ${current?.dataDir}/server/token, and in the k3s configuration if that sets one.`;
    return refuse('unusable-token', `${cause}, so k3s could not decrypt the cluster's keys. ${fix}`);
  }

  if (freeBytes >= neededBytes) return [];
  const message = `${name} needs ${formatBytes(neededBytes)} in ${current?.dataDir}/server to copy and reset its datastore, but ${formatBytes(freeBytes)} are free. Free some space, then run this again.`;
  return refuse('no-space', message);
};

/** Null if the source can be read. */
function describeDamage(inspection: SourceEvidence, snapshot: string | null): string | null {
  if (inspection.source === 'missing') return 'does not exist';
  if (inspection.source === 'damaged') return 'is damaged, or is not an etcd snapshot';
  return snapshot === null && inspection.hasDamagedDatabase ? 'is damaged' : null;
}

/**
 * Replaces `checkSource` when a recovery is continued. The survivor has passed that check, and an interrupted reset may
 * have changed the token, the certificates and the free space since. But a reset neither removes the database nor gives
 * it another identity. If that has happened, the datastore is not the one that was checked.
 */
export const checkSameDatastore: ResetCheck = (facts, survivor, request) => {
  if (request.snapshot !== null) return [];
  if (hasDamagedDatabase(request.evidence, survivor.name)) {
    const text = `The database on ${survivor.name} is damaged. To give this recovery up and find another source, run:`;
    return refuseReset('unusable-survivor', [survivor], text, abandonRecoveryCommand(facts, survivor.name), STATUS);
  }
  if (survivor.hasEtcdDatastore && !inspectionOf(request, survivor)?.isForeign) return [];
  const message = `${survivor.name} no longer has the etcd datastore with which the recovery began. Check its ansible_host and its disk.`;
  return offerAbandonment(facts, survivor, refuseReset('unusable-survivor', [survivor], message));
};

/** A continued recovery must find the machine on which it began at the survivor's address. */
export const checkSameMachine: ResetCheck = (facts, survivor) => {
  const { marker } = survivor.recovery;
  const moved = marker === null ? undefined : findMovedSurvivor(facts, marker);
  if (moved === undefined) return [];
  const message = `The recovery began on the node ${moved.current?.nodeName}, which now answers at the address of ${moved.name} and not at that of ${survivor.name}. If their ansible_host or hostnames are wrong, correct them, then run this again.`;
  return offerAbandonment(facts, survivor, refuseReset('unknown-node', [survivor, moved], message));
};

/** Another server to recover from. One that does not crash is preferred, and then the one with the latest write. */
export function findOtherSurvivor(facts: Facts, request: RecoveryRequest): HostFacts | undefined {
  const crashRank = (host: HostFacts): number => Number(isCrashingInRecovery(host, request.evidence));
  const lastWrite = (host: HostFacts): number => inspectionOf(request, host)?.modified ?? 0;
  const checks = [checkUsableServer, checkSameCluster, checkSource];
  const isUsable = (host: HostFacts): boolean =>
    checks.every((check) => check(facts, host, { ...request, snapshot: null }).length === 0);
  return listIntactVoters(facts, request)
    .toSorted((a, b) => crashRank(a) - crashRank(b) || lastWrite(b) - lastWrite(a))
    .find((host) => host.name !== facts.state.intent.host && host.desiredRole === 'server' && isUsable(host));
}
