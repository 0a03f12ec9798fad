import type { RecoveryMarker } from '#core/operations/host-files.js';
import { estimateMembership, hasSignOfServer, mayBeServer } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { unknown, valueOr } from '#core/state/observed/known.js';
import { hasDamagedDatabase, type RecoveryRequest, type SourceEvidence } from '#core/state/recovery/request.js';

// Reads what a recovery found in the servers' datastores before its first step.

export const NOT_INSPECTED = unknown('it was not inspected');

/** What the inspection of the host's datastore found; null if it failed, or was not made. */
export function inspectionOf({ evidence }: RecoveryRequest, { name }: HostFacts): SourceEvidence | null {
  return valueOr(evidence.datastores.get(name) ?? NOT_INSPECTED, null);
}

/** The hosts that are certainly voters, without those whose database turned out to be damaged or another cluster's. */
export function listIntactVoters(facts: Facts, request: RecoveryRequest): readonly HostFacts[] {
  return estimateMembership(facts).certain.filter((host) => {
    if (hasDamagedDatabase(request.evidence, host.name)) return false;
    // If a snapshot is to be restored, the survivor's `isForeign` describes that snapshot and not its own database.
    const describesSnapshot = request.snapshot !== null && host.name === facts.state.intent.host;
    return describesSnapshot || !inspectionOf(request, host)?.isForeign;
  });
}

/**
 * Whether the host must not keep running beside the recovered cluster. An agent that sleeps cannot be inspected, but a
 * rewind has seen the member list, which rules it out.
 */
export function mayBeOldServer({ nonMembers = [] }: RecoveryRequest, host: HostFacts): boolean {
  return nonMembers.includes(host.name) ? hasSignOfServer(host) : mayBeServer(host);
}

/** k3s names an etcd member after its node and adds a hexadecimal suffix, as in `n1-5f3a9c2e`. */
export function nodeNameIn(member: string): string {
  return member.replace(/-[\da-f]+$/, '');
}

/** The node names of the members in the survivor's database that no inventory host accounts for. */
export function listUnlistedMembers(facts: Facts, survivor: HostFacts, request: RecoveryRequest): readonly string[] {
  const members = inspectionOf(request, survivor)?.members ?? [];
  const names = new Set(members.filter(Boolean).map(nodeNameIn));
  return [...names].filter((name) => !facts.hosts.some(({ host }) => (host.nodeName ?? host.name) === name));
}

/**
 * The operator may exchange or correct two addresses after a recovery has begun, so that the machine on which it began
 * answers as another inventory host. This finds that host. Every host has the marker, so only the etcd member name in
 * it identifies the machine.
 */
export function findMovedSurvivor(facts: Facts, marker: RecoveryMarker): HostFacts | undefined {
  if (marker.formerMember === null) return undefined;
  const originalName = nodeNameIn(marker.formerMember);
  const reportedName = facts.host(marker.host)?.current?.nodeName;
  if (reportedName == null || reportedName === originalName) return undefined;
  return facts.hosts.find(({ current }) => current?.nodeName === originalName);
}
