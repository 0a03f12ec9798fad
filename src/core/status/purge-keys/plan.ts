// Deleting a former server's files cannot be undone, so the plan rests on the whole status. If every member of etcd is
// healthy and the host runs no server, none of its files can belong to a member, whatever names the hosts report.

import { finding, findingToNotice } from '#core/diagnosis/finding.js';
import { findClusterBlockers } from '#core/diagnosis/views/blockers.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import { APPLY, remedyOf, STATUS } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { wayBackNotes } from '#core/plan/notes/former-servers.js';
import { type ClusterPlan, emptyPlan } from '#core/plan/plan.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import type { LeftoverKeys } from '#core/state/purge-keys.js';
import type { ClusterStatus } from '../status-json.js';
import { isOnlyAgent } from './leftover-keys.js';

/** Plans `purge-keys` for a host that the inventory declares as an agent, or no longer lists. */
export function planPurge(name: string, facts: Facts, status: ClusterStatus, evidence: StatusEvidence): ClusterPlan {
  const { cluster } = facts.state.desired;
  const empty: ClusterPlan = { ...emptyPlan(cluster), purpose: [{ kind: 'purge-keys', hosts: [name] }] };
  if (!cluster.valid) return empty;
  const refusal = findRefusal(name, facts, status);
  if (refusal !== null) return { ...empty, refusals: [refusal] };
  const keys = evidence.keys?.get(name);
  if (keys?.kind !== 'known') {
    const why = keys?.why ?? 'it was not asked';
    const message = `The files on ${name} could not be listed: ${why}. Fix that, then run this again.`;
    return { ...empty, refusals: [{ code: 'unknown-state', message, hosts: [name] }] };
  }
  const { paths } = keys.value;
  const notes = listRemainingSecrets(name, keys.value, findSnapshotDirectory(status));
  if (paths.length === 0) return { ...empty, notes };
  const [server] = facts.members.apiServers;
  const lacksSnapshot = status.datastore === 'etcd' && status.snapshot.state !== 'found';
  const deletesNewestSnapshot = status.snapshot.state === 'found' && status.snapshot.host === name;
  const steps: Step[] = [{ action: 'purge-keys', host: name, paths, why: 'The host is no longer a server.' }];
  if (server !== undefined && (lacksSnapshot || deletesNewestSnapshot))
    steps.unshift({ action: 'snapshot', host: server.name, why: `The data on ${name} may be the latest backup.` });
  return {
    ...empty,
    notes: [...facts.hosts.flatMap((host) => (host.name === name ? wayBackNotes(facts, host) : [])), ...notes],
    steps: steps.map((step, index) => ({ ...step, number: index + 1, voters: null, state: 'to-come' })),
  };
}

function findRefusal(name: string, facts: Facts, { healthy, voters, problems }: ClusterStatus): Refusal | null {
  const host = facts.host(name);
  const [noLogin] = findClusterBlockers(facts, 'login');
  if (noLogin !== undefined) return noLogin;
  // In a stale clone, the inventory may call a server an agent.
  const [staleCommit] = healthy ? [] : findClusterBlockers(facts, 'commit');
  if (staleCommit !== undefined) return staleCommit;
  const isRemoved = host?.desiredRole === 'nobody';
  if (host?.isMember || (host?.isUp('server') && !isRemoved)) {
    const fix = `To finish its ${isRemoved ? 'removal' : 'demotion'} first, run:`;
    const found = finding(`${name} is still a server.`, fix, APPLY);
    return findingToNotice('still-server', { ...found, hosts: [name] });
  }
  if (healthy && voters?.healthy === voters?.total && host != null) {
    if (isRemoved) return checkRemovedHost(facts, host);
    if (isOnlyAgent(host)) return null;
  }
  const problem = problems.find(({ severity, hosts }) => severity === 'error' || hosts.includes(name));
  const place = problem?.hosts.length ? ` on ${problem.hosts.join(', ')}` : '';
  const detail = problem ? ` (${problem.code}${place})` : '';
  const message =
    `The cluster is not healthy${detail}, and a repair may need the data on ${name}. ` +
    `Run ${commandFor('status')}, fix what it reports, then run this again.`;
  return { code: 'unhealthy-cluster', message, hosts: problem?.hosts ?? [name], remedy: remedyOf(STATUS) };
}

/** A removed machine may have another use by now, so it must be as the removal of a former server leaves it. */
function checkRemovedHost({ members }: Facts, host: HostFacts): Refusal | null {
  const { name, observation } = host;
  if (observation?.kind === 'unreachable')
    return { code: 'unreachable', message: `fleet-role cannot reach ${name}. ${observation.message}`, hosts: [name] };
  let doubt = host.unknownState;
  if (host.current?.clusterId !== members.identity)
    doubt ??= 'the host has no record of having been a server of this cluster';
  if (!host.hasFenceFile || host.runningRole !== null || host.hasServerData)
    doubt ??= 'k3s runs there, or could start with a datastore';
  if (doubt === null) return null;
  const message = `Nothing is deleted on ${name}, because ${doubt}. If it was a server and has no other use now, wipe its disk.`;
  return { code: 'unknown-state', message, hosts: [name] };
}

/** Notes about the files that stay on the host, and still give control of the cluster after the purge. */
export function listRemainingSecrets(
  name: string,
  keys: LeftoverKeys,
  snapshotDirectory: string | undefined,
): readonly Note[] {
  const messages: string[] = [];
  if (keys.tokenFiles.length > 0) {
    messages.push(
      `${name} keeps the server token in ${keys.tokenFiles.join(', ')}, ` +
        `and that token can fetch the CA keys from a server. See ${manualLink('docs/reference/security.md#the-server-token')}.`,
    );
  }
  const sharedPaths = [...keys.external];
  const isCustom = snapshotDirectory !== undefined && !snapshotDirectory.endsWith('/server/db/snapshots');
  if (isCustom && keys.paths.length > 0) sharedPaths.push(snapshotDirectory);
  if (sharedPaths.length > 0) {
    messages.push(
      `Any snapshots or keys in ${sharedPaths.join(', ')} stay on ${name}, because other machines may share that ` +
        'storage. If they do, unmount it there. Otherwise delete the files.',
    );
  }
  if (keys.kubeconfigs.length > 0) {
    const stays = keys.kubeconfigs.length === 1 ? 'stays' : 'stay';
    messages.push(
      `${keys.kubeconfigs.join(', ')} ${stays} on ${name}, because only plain copies of the admin kubeconfig are ` +
        "deleted. If such a file has this cluster's admin user, remove that user from it.",
    );
  }
  return messages.map((message) => ({ code: 'secrets-remain', message, hosts: [name] }));
}

/** The directory of the cluster's newest snapshot, if one was found. */
function findSnapshotDirectory({ snapshot }: ClusterStatus): string | undefined {
  return snapshot.state === 'found' ? snapshot.path.replace(/\/[^/]*$/, '') : undefined;
}
