import { hostsWithLeftoverGuards } from '../diagnosis/advice/outage.js';
import { clusterNotes, hostNotes } from '../diagnosis/views/notes.js';
import { parseK3sVersion } from '../fleet/k3s-version.js';
import type { Note } from '../operations/refusal.js';
import { purgeKeys, quoteCommands } from '../operations/remedy.js';
import type { Step } from '../operations/step.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { runOf } from '../state/run.js';
import { type ClusterState, hostsToContact } from '../state/state.js';
import { joinUrlNotes } from './join-url-notes.js';
import { recoveryNotes, supersededNotes } from './recovery/notes.js';

/** By minor version, the k3s patch release of March 2025. */
const MARCH_2025_PATCH: Readonly<Record<string, number>> = { 30: 11, 31: 7, 32: 3 };

/** Earlier releases compare a restarting server's keys with the files on the server it joins (k3s pull request 11844). */
function comparesKeysOnDisk(version: string): boolean {
  const parsed = parseK3sVersion(version);
  return parsed !== null && (parsed.minor < 30 || parsed.patch < (MARCH_2025_PATCH[parsed.minor] ?? 0));
}

export function notesOf(state: ClusterState): readonly Note[] {
  const { cluster } = state.desired;
  if (!cluster.valid) return [];
  if (!state.observed.isLive) return joinUrlNotes(new Facts(state));
  const facts = new Facts(state);
  if (state.intent.recovery !== undefined) return recoveryNotes(facts, state.intent.recovery);
  const notes = [...supersededNotes(facts), ...joinUrlNotes(facts)];
  const contacted = new Set(hostsToContact(state.desired).map(({ host }) => host.name));
  const hosts = facts.hosts.filter(({ name }) => contacted.has(name));
  const addNote = (
    code: Note['code'],
    applies: (host: HostFacts) => boolean,
    message: (names: string) => string,
  ): void => {
    const names = hosts.filter(applies).map(({ name }) => name);
    if (names.length > 0) notes.push({ code, message: message(names.join(', ')), hosts: names });
  };
  const isUnreached = (host: HostFacts): boolean => host.desiredRole === 'nobody' && host.current === null;
  const isForgotten = (host: HostFacts): boolean =>
    state.intent.forceUnreachable || host.entry.addressTakenBy !== undefined;
  const unreached = (names: string): string => `fleet-role cannot reach ${names}, which the inventory no longer lists.`;
  addNote(
    'unreachable',
    (host) => isUnreached(host) && isForgotten(host),
    (names) => `${unreached(names)} No later run will fence it, so wipe it before it returns to the network.`,
  );
  addNote(
    'unreachable',
    (host) => isUnreached(host) && !isForgotten(host),
    (names) => `${unreached(names)} Do not start k3s there until fleet-role has connected and fenced it.`,
  );
  const needsProvisioning = (host: HostFacts): boolean =>
    host.current !== null && host.desiredRole !== 'nobody' && !host.isProvisioned;
  if (hosts.length > 0 && hosts.every(needsProvisioning)) {
    const message = `Cluster ${cluster.name} does not exist yet. Bootstrap it with your provisioning tool, then run fleet-role to adopt it.`;
    if (hostsWithLeftoverGuards(facts).length === 0)
      notes.push({ code: 'no-cluster', message, hosts: cluster.servers });
  } else {
    notes.push(...hostNotes(facts, hosts));
  }
  notes.push(...clusterNotes(facts));
  addNote(
    'restart-pending',
    ({ current }) => cluster.isEnabled !== true && current?.needsJoinUrlFile === true && !current.keepsRoleFile,
    (names) =>
      `fleet-role.d/join-url stays on ${names}, where the server container would otherwise restart with an outdated join URL. Delete the file once the container has been recreated.`,
  );
  addNote(
    'key-rotation',
    ({ host, node, runsUnderSystemd }) =>
      cluster.isEnabled === true &&
      host.bootstrap &&
      runsUnderSystemd &&
      cluster.servers.length > 1 &&
      comparesKeysOnDisk(node?.version ?? ''),
    (names) =>
      `fleet-role gives the bootstrap server ${names} a join URL. With its k3s version, that can prevent a restart during a rotation of CA or encryption keys. Before a rotation, upgrade k3s or delete /etc/github-runner/join.env there.`,
  );
  const run = runOf(state);
  if (run.kind !== 'drain' && run.kind !== 'uncordon') return notes;
  // The result says whether its own host is taken out. Of the other hosts, only that matters.
  return notes.filter(({ code, hosts }) => hosts.includes(run.host ?? '') !== (code === 'taken-out'));
}

/** A demotion deletes nothing, and the host then runs other people's jobs. `facts` precedes the steps. */
export function demotionNotes(facts: Facts, steps: readonly Step[]): readonly Note[] {
  // An interrupted run may have set the datastore aside already.
  const isResumed = (host: HostFacts): boolean =>
    host.entry.before?.role === 'server' && host.member === 'none' && (host.hasFenceFile || host.isUnverified);
  const demoting = steps.filter(({ action, host: name }) => {
    const host = facts.host(name);
    return host?.desiredRole === 'agent' && (action === 'set-datastore-aside' || isResumed(host));
  });
  const hosts = [...new Set(demoting.map(({ host }) => host))];
  const [first, second] = hosts;
  if (first === undefined) return [];
  const command = quoteCommands(purgeKeys(second === undefined ? first : 'HOST'));
  const message = `The CA keys stay on ${hosts.join(', ')} until you run ${command}.`;
  return [{ code: 'leftover-keys', message, hosts }];
}
