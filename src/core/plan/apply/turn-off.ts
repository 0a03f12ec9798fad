import { withArticle } from '#core/fleet/fleet.js';
import { manualLink } from '#core/messages/manual.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import { APPLY, FORCED_APPLY, quoteCommands, remedyOf } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { storedWork } from '#core/state/lost-hosts/deferred-work.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { runOf } from '#core/state/run-kind.js';
import { type HostPlan, type NextSteps, NO_STEPS, proceed, refuseHost, runSteps, step, stop } from '../host-plan.js';
import { clusterBlockers } from '../rules/blockers.js';
import { accessBlocker } from '../rules/host-blockers.js';

// Plans the run that follows `fleet_role_enabled: false`. It removes the guards and the role files from the hosts, and
// deletes what fleet-role has stored in the cluster. Nothing restarts.
//
// The run is refused if a host still depends on those files. For example, the demotion of n3 was interrupted after its
// etcd member had been removed. Without its guards, the server on n3 could start at the next reboot as a second
// cluster. A host that is asleep may be in that state too, so any refusal leaves all hosts as they are.
//
// "The collection" is the Ansible collection exadev.github_runner, which provisions some clusters. It uses role files
// too, so not every such file is fleet-role's to remove. Two fields of a host's observation, `current`, tell which are:
//
//   keepsRoleFile   The collection needs this host's role file, so the step `remove-guards` leaves it in place.
//   managedFiles    What that step would remove: nothing (`none`), only files that the collection writes as well
//                   (`shared`), or at least one file that only fleet-role writes (`own`).

const WHY = 'fleet-role is disabled for this cluster.';

export function planStopManaging(facts: Facts, hosts: readonly HostFacts[]): NextSteps {
  // Of the problems that block an apply, only one applies here: the commit is older than the last applied one. Its code
  // is `rollback`, because applying it would roll the inventory back.
  const olderCommit = clusterBlockers(facts).filter(({ code }) => code === 'rollback');
  if (olderCommit.length > 0) return stop(olderCommit);

  const hostPlans = hosts.map((host) => planFileRemoval(facts, host));
  const refused = [...hostPlans.flatMap((plan) => plan.refused ?? []), ...checkPendingRemovals(facts)];
  return refused.length > 0 ? stop(refused) : runSteps(hostPlans.flatMap(({ steps }) => steps));
}

/** Says what stays on the hosts that the run leaves out. */
export function keptFileNotes(facts: Facts, hosts: readonly HostFacts[]): readonly Note[] {
  if (runOf(facts.state).kind !== 'disable' || !wasManaged(facts)) return [];
  const leftOut = hosts.filter((host) => cannotRemoveFiles(host) && planFileRemoval(facts, host).refused === null);
  return leftOut.map(({ name, host, isMember }) => {
    const files =
      host.runtime === 'compose'
        ? `the Compose override in ${host.directory} and the directory that it mounts`
        : 'the systemd drop-ins and /etc/github-runner';
    const member = isMember ? ' Its etcd member stays too, and counts towards quorum.' : '';
    const message = `${name} is left out, so its guards and role files stay: ${files}.${member} If it returns, see ${manualLink('docs/reference/adoption.md#a-host-is-dead')}.`;
    return { code: 'unreachable', message, hosts: [name] };
  });
}

/**
 * If a host is unreachable when it leaves the inventory, fleet-role stores its name in the cluster, so that a later
 * apply stops its k3s. Disabling would delete that list, so it is refused unless the operator forces it.
 */
function checkPendingRemovals(facts: Facts): readonly Refusal[] {
  const names = storedWork(facts).removed.map(({ host }) => host);
  if (names.length === 0 || facts.state.intent.forceUnreachable) return [];
  const message = `k3s has not been stopped yet on ${names.join(', ')}, which left the inventory while unreachable. Keep fleet_role_enabled: true until an apply has reached every removed host. To forget the removed hosts instead, run ${quoteCommands(FORCED_APPLY)}.`;
  const remedy = { ...remedyOf({ kind: 'enable' }, APPLY), fallback: [FORCED_APPLY] };
  return [{ code: 'pending-change', message, hosts: names, remedy }];
}

function planFileRemoval(facts: Facts, host: HostFacts): HostPlan {
  const { current, runningRole } = host;
  if (current === null || cannotRemoveFiles(host))
    return { steps: [], refused: facts.state.intent.forceUnreachable ? null : accessBlocker(facts, host) };
  if (!wasManaged(facts) || current.managedFiles === 'none') return NO_STEPS;

  const refused = checkRoleSwitch(host, current) ?? checkSecondCluster(facts, host);
  if (refused !== null) return refuseHost(refused);

  const steps: Step[] = [];
  // An interrupted role change may have left the host fenced. If the role file stays, that fence would block the next
  // start of k3s, so it is replaced with the role that is running.
  const wouldStayFenced = current.keepsRoleFile === true && host.hasFenceFile;
  if (wouldStayFenced && runningRole !== null) {
    steps.push(step(host, { action: 'write-role', role: runningRole }, WHY));
  }
  steps.push(step(host, { action: 'remove-guards' }, WHY));
  return proceed(steps);
}

function cannotRemoveFiles({ current }: HostFacts): boolean {
  if (current === null || current.services.kind === 'unknown') return true;
  // After `docker compose down`, the missing containers are an obstacle to every other step, but not to this one.
  return current.managedFiles === 'own' && current.obstacle !== null && current.takenDown === undefined;
}

/** In a cluster that fleet-role has never managed, any guards and role files are the collection's, so they stay. */
function wasManaged({ isAdopted, hosts }: Facts): boolean {
  return isAdopted || hosts.some((host) => host.current?.managedFiles === 'own' || host.did('remove-guards'));
}

/** Refuses a host that runs in another role than the inventory declares, and would switch without its role file. */
function checkRoleSwitch(host: HostFacts, current: ReachedHost): Refusal | null {
  const { runningRole, desiredRole, name } = host;
  if (runningRole === null || runningRole === desiredRole) return null;
  // A host is "eligible" if the inventory lets the collection make it a server (`voter_eligible`). The collection
  // starts such a host in the role that its role file names, whatever the inventory declares.
  const followsRoleFile = current.keepsRoleFile === true && host.host.eligible === true;
  if (followsRoleFile) return null;
  const message = `${name} runs as ${withArticle(runningRole)} but is declared ${withArticle(host.host.role)}, and would start in the declared role without its role file. Declare it ${withArticle(runningRole)} in the same commit, or keep fleet-role enabled until the role change is applied.`;
  return { code: 'running-role', message, hosts: [name], remedy: remedyOf({ kind: 'enable' }, APPLY) };
}

/** Refuses a former or broken server that, without its guards, would join again or bootstrap a second cluster. */
function checkSecondCluster({ hosts }: Facts, host: HostFacts): Refusal | null {
  const { name } = host;
  const isLeavingEtcd = host.isMember && host.node?.removalRequested === true;
  const needsGuards = isLeavingEtcd || isStoppedServerWithoutData(host);
  if (!needsGuards) return null;
  // If no other host has an etcd datastore, there is no first cluster for a second one to conflict with.
  const hasOtherServers = hosts.some((other) => other !== host && other.hasEtcdDatastore);
  if (!hasOtherServers) return null;
  const cause = isLeavingEtcd ? 'is being removed from etcd' : 'has no usable datastore';
  const message = `The server on ${name} ${cause}, and only its guards keep it from starting a second cluster. Commit fleet_role_enabled: true and run ${quoteCommands(APPLY)}. Disable fleet-role once that has succeeded.`;
  return { code: 'pending-change', message, hosts: [name], remedy: remedyOf({ kind: 'enable' }, APPLY) };
}

/**
 * Whether the host has a stopped server with no usable datastore. Examples are a fenced server whose member was
 * removed, and a server whose datastore was wiped.
 */
function isStoppedServerWithoutData(host: HostFacts): boolean {
  const hasServerInstalled = host.service('server')?.state !== 'absent';
  const isStoppedServer = hasServerInstalled && host.runningRole === null;
  // If the role file says "agent", the host is an agent. If there is none, no role file holds the server back anyway.
  const isServerOrFenced = host.current?.roleFile === 'server' || host.hasFenceFile;
  return isStoppedServer && isServerOrFenced && !hasUsableDatastore(host);
}

/** Whether the server would return to its own cluster if it started. */
function hasUsableDatastore(host: HostFacts): boolean {
  if (host.isOnSqlite) return true;
  // An etcd datastore is of no use once its member is gone, or once `fleet-role recover` has superseded it by
  // rebuilding the cluster from another server.
  if (host.member === 'none' || host.isSuperseded) return false;
  return host.hasEtcdDatastore;
}
