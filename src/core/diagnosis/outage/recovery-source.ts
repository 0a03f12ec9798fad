import { byFrontEnd } from '#core/messages/option-names.js';
import { type Advice, advise } from '#core/operations/advice.js';
import { type RemedyAction, STATUS } from '#core/operations/remedy.js';
import { findServerFault } from '#core/state/etcd/server-faults.js';
import { estimateMembership, isForeign, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { metricsOf, newestSnapshot, type StatusEvidence } from '#core/state/observed/status-evidence.js';
import { declareRole } from '../advice/manual-actions.js';

// Chooses what `fleet-role recover` should rebuild the control plane from. The sources, from best to worst, are:
//
// 1. the newest datastore of a surviving voter
// 2. the newest snapshot on a server
// 3. a datastore that an earlier recovery has superseded
// 4. a snapshot from the operator's backups
//
// Every text here continues the words "Rebuild the control plane", for example with "from the datastore of n1:".

const NO_DATASTORE = 'because no reachable server has a usable datastore';

/** Only `fleet-role status` has the `evidence` that is needed to compare datastores and to find snapshots. */
export function adviseRebuild(facts: Facts, evidence: StatusEvidence | undefined): Advice {
  if (evidence === undefined) {
    const voters = estimateMembership(facts).certain;
    const [only] = voters;
    if (only !== undefined && voters.length === 1) return adviseFromDatastore(only);
    return advise('with fleet-role recover. To find the newest datastore or snapshot, run:', STATUS);
  }
  const survivor = findSurvivor(facts, evidence);
  return survivor === undefined ? adviseWithoutSurvivor(facts, evidence) : adviseFromDatastore(survivor);
}

/** The voter to recover from. A recovery refuses one that it cannot change, so any other is preferred. */
export function findSurvivor(facts: Facts, evidence: StatusEvidence): HostFacts | undefined {
  const voters = estimateMembership(facts).certain;
  const changeable = voters.filter(({ current }) => current?.obstacle === null);
  return findBestDatastore(changeable, evidence) ?? findBestDatastore(voters, evidence);
}

function adviseWithoutSurvivor(facts: Facts, evidence: StatusEvidence): Advice {
  const servers = estimateMembership(facts).expected.filter((host) => isObserved(host) && !isForeign(facts, host));
  const restorable = servers.filter(canRestoreSnapshot);
  const snapshot = newestSnapshot(evidence, servers);
  if (snapshot !== null) {
    const { host, path } = snapshot;
    if (!restorable.some(({ name }) => name === host)) return adviseCopyingSnapshot(`${path} from ${host}`, restorable);
    return advise(`from the newest snapshot, ${NO_DATASTORE}:`, { kind: 'recover', host, snapshot: path });
  }
  // A server that joined during an unfinished recovery never got the record of that recovery. Its datastore then looks
  // superseded, although it may be current.
  const superseded = facts.hosts.filter((host) => host.isSuperseded && host.hasEtcdDatastore && isObserved(host));
  const best = findBestDatastore(superseded, evidence);
  if (best !== undefined) return adviseFromDatastore(best, ', which may lack the changes since the last recovery');
  return adviseCopyingSnapshot('one from your backups', restorable);
}

function canRestoreSnapshot({ current, isProvisioned }: HostFacts): boolean {
  return isProvisioned && current !== null && !valueOr(current.tombstone, true);
}

function adviseCopyingSnapshot(source: string, restorable: readonly HostFacts[]): Advice {
  const target = restorable[0]?.name;
  const destination = target ?? 'a server that has k3s and no tombstone';
  return advise(
    `from a snapshot, ${NO_DATASTORE}. Copy ${source} to ${destination}, then run:`,
    { kind: 'manual' },
    { kind: 'recover', host: target ?? 'HOST', snapshot: 'FILE' },
  );
}

function adviseFromDatastore(host: HostFacts, caveat = ''): Advice {
  const source = `from the datastore of ${host.name}${caveat}`;
  const recover: RemedyAction = { kind: 'recover', host: host.name };
  if (host.desiredRole === 'server') return advise(`${source}:`, recover);
  // Without the API, nothing shows that a clone lacks the commit which made this host a server.
  const declare = byFrontEnd({
    action: 'Declare it as a server again',
    cli: 'This inventory does not list it as a server, so pull first. If that does not help, declare it as a server again',
  });
  return advise(`${source}. ${declare}, commit that and run:`, declareRole(host, 'server'), recover);
}

/** The host to recover from. Declared servers are preferred, and among equals the one with the newest data. */
function findBestDatastore(hosts: readonly HostFacts[], evidence: StatusEvidence): HostFacts | undefined {
  // A damaged database is never used. A server that keeps exiting may have damage that no check finds, so it is a
  // candidate only if no server is free of faults.
  const { faultless, crashing } = Object.groupBy(hosts, (host) => findServerFault(host, evidence) ?? 'faultless');
  const candidates = faultless ?? crashing ?? [];

  // Commit indexes are exact. If some are unknown, the times of the last write are compared, provided all are known.
  const commitIndex = ({ name }: HostFacts): number => metricsOf(evidence, name)?.commitIndex ?? 0;
  const lastWrite = ({ name }: HostFacts): number => evidence.datastores.get(name)?.walModified ?? 0;
  const isKnownForAll = (measure: (host: HostFacts) => number): boolean =>
    candidates.every((host) => measure(host) > 0);
  const progress = [commitIndex, lastWrite].find(isKnownForAll) ?? commitIndex;

  const declared = candidates.filter((host) => host.desiredRole === 'server');
  const preferred = declared.length > 0 ? declared : candidates;
  return preferred.toSorted((a, b) => progress(b) - progress(a))[0];
}
