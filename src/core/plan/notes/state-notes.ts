import { findOwnPod } from '#core/diagnosis/cluster/own-pod.js';
import { findingToNotice } from '#core/diagnosis/finding.js';
import { PULL_BEFORE_BOOTSTRAP } from '#core/diagnosis/host/installation.js';
import { listHostsWithOrphanedGuards } from '#core/diagnosis/outage/orphaned-guards.js';
import { buildClusterConditionNotes, buildHostConditionNotes } from '#core/diagnosis/views/notes.js';
import { parseK3sVersion } from '#core/fleet/k3s-version.js';
import { manualLink } from '#core/messages/manual.js';
import type { Note } from '#core/operations/refusal.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { hostsToContact } from '#core/state/desired.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { runOf } from '#core/state/run-kind.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { keptFileNotes } from '../apply/turn-off.js';
import { recoveryNotes, supersededNotes } from '../recovery/notes.js';
import { joinUrlNotes } from './join-urls.js';

/** By minor version, the k3s patch release of March 2025. */
const MARCH_2025_PATCH: Readonly<Record<string, number>> = { 30: 11, 31: 7, 32: 3 };

/**
 * Earlier releases compare a restarting server's keys with the files on the server it joins (k3s pull request 11844).
 */
function comparesKeysOnDisk(version: string): boolean {
  const parsed = parseK3sVersion(version);
  return parsed !== null && (parsed.minor < 30 || parsed.patch < (MARCH_2025_PATCH[parsed.minor] ?? 0));
}

/**
 * The notes on the cluster's state before any step. A note tells the operator something, and refuses nothing. `atEnd`
 * is the state that the steps will leave.
 */
export function collectStateNotes(state: ClusterState, atEnd: Facts): readonly Note[] {
  if (!state.desired.cluster.valid) return [];
  const facts = new Facts(state);
  if (!state.observed.isLive) return joinUrlNotes(facts);
  if (state.intent.recovery !== undefined) return recoveryNotes(facts, state.intent.recovery);
  const contacted = new Set(hostsToContact(state.desired).map(({ host }) => host.name));
  const hosts = facts.hosts.filter(({ name }) => contacted.has(name));
  const notes = [
    ...supersededNotes(facts),
    ...joinUrlNotes(facts),
    ...unreachedRemovalNotes(state, hosts),
    ...hostOrMissingClusterNotes(facts, hosts, atEnd),
    ...buildClusterConditionNotes(facts),
    ...keptFileNotes(facts, hosts),
    ...keptJoinUrlFileNotes(state, hosts),
    ...keyRotationNotes(state, hosts),
    ...ownPodNotes(facts),
  ];
  const run = runOf(state);
  if (run.kind !== 'drain' && run.kind !== 'uncordon') return notes;
  // The result of these commands already says whether their own host is taken out, so that note is dropped. Of the
  // other hosts, nothing else matters.
  return notes.filter(({ code, hosts }) => {
    const isOnOwnHost = hosts.includes(run.host ?? '');
    return code === 'taken-out' ? !isOnOwnHost : isOnOwnHost;
  });
}

/** A run that changes hosts is refused if it has to stop its own node, and otherwise needs no warning. */
function ownPodNotes(facts: Facts): readonly Note[] {
  const { isDryRun, runsOn } = facts.state.intent;
  return isDryRun ? findOwnPod(facts, runsOn).map((found) => findingToNotice('runs-on-node', found)) : [];
}

/** One note, or none if there are no hosts. */
function noteOn(code: Note['code'], hosts: readonly HostFacts[], describe: (names: string) => string): readonly Note[] {
  return hosts.length === 0 ? [] : [{ code, message: describe(listOf(hosts)), hosts: namesOf(hosts) }];
}

/** For the hosts that have left the inventory, but could not be reached to stop k3s. */
function unreachedRemovalNotes({ intent }: ClusterState, hosts: readonly HostFacts[]): readonly Note[] {
  const unreached = hosts.filter((host) => host.desiredRole === 'nobody' && host.current === null);
  // Later runs keep trying to reach such a host, unless the operator gives it up or another host has its address.
  const forgotten = unreached.filter((host) => intent.forceUnreachable || host.entry.addressTakenBy !== undefined);
  const remembered = unreached.filter((host) => !forgotten.includes(host));
  const cause = (names: string): string => `fleet-role cannot reach ${names}, which the inventory no longer lists.`;
  const adviseWipe = (names: string): string =>
    `${cause(names)} No later run will fence it, so wipe it before it returns to the network.`;
  const adviseWait = (names: string): string =>
    `${cause(names)} Do not start k3s there until fleet-role has connected and fenced it.`;
  return [...noteOn('unreachable', forgotten, adviseWipe), ...noteOn('unreachable', remembered, adviseWait)];
}

/** If no host has k3s, one note on the cluster replaces the notes on each host. */
function hostOrMissingClusterNotes(facts: Facts, hosts: readonly HostFacts[], atEnd: Facts): readonly Note[] {
  const needsProvisioning = (host: HostFacts): boolean =>
    host.current !== null && host.desiredRole !== 'nobody' && !host.isProvisioned;
  const isClusterMissing = hosts.length > 0 && hosts.every(needsProvisioning);
  if (!isClusterMissing) {
    // The advice for a host without k3s depends on the guards that the steps install there.
    return hosts.flatMap((host) => {
      const source = needsProvisioning(host) ? atEnd : facts;
      return buildHostConditionNotes(source, source.host(host.name) ?? host);
    });
  }
  // Guards from an earlier cluster would block the bootstrap. The run is then refused, with advice on them.
  if (listHostsWithOrphanedGuards(facts).length > 0) return [];
  const { cluster } = facts.state.desired;
  const message = `k3s is not installed on any host of ${cluster.name}. ${PULL_BEFORE_BOOTSTRAP} Otherwise, bootstrap it with your provisioning tool, then run fleet-role to adopt it.`;
  return [{ code: 'no-cluster', message, hosts: cluster.servers }];
}

/** Disabling fleet-role removes its files, except for a join URL that a container still depends on. */
function keptJoinUrlFileNotes({ desired }: ClusterState, hosts: readonly HostFacts[]): readonly Note[] {
  if (desired.cluster.isEnabled === true) return [];
  return noteOn(
    'restart-pending',
    hosts.filter(({ current }) => current?.needsJoinUrlFile === true && !current.keepsRoleFile),
    (names) =>
      `The file join-url stays in the role directory on ${names}, where the server container would otherwise restart with an outdated join URL. Once the container has been recreated, delete the file: see ${manualLink('docs/reference/hosts.md#delete-the-guards-on-a-host')}.`,
  );
}

function keyRotationNotes({ desired }: ClusterState, hosts: readonly HostFacts[]): readonly Note[] {
  if (desired.cluster.isEnabled !== true || desired.cluster.servers.length <= 1) return [];
  return noteOn(
    'key-rotation',
    hosts.filter((each) => each.host.bootstrap && each.runsUnderSystemd && comparesKeysOnDisk(each.nodeVersion)),
    (names) =>
      `fleet-role gives the bootstrap server ${names} a join URL. With its k3s version, that can prevent a restart during a rotation of CA or encryption keys. Before a rotation, upgrade k3s or delete /etc/github-runner/join.env there.`,
  );
}
