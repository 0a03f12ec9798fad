import { causeAtHost } from '#core/fleet/diff/causes.js';
import type { Change } from '#core/fleet/diff/change.js';
import { type Role, withArticle } from '#core/fleet/fleet.js';
import type { Step } from '#core/operations/step.js';
import { isRoutine } from '#core/operations/step-properties.js';
import type { Scope } from '#core/preflight/scope.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { rejoinTarget } from '#core/state/run-kind.js';
import { namesOf } from '#core/text/lists.js';
import { describeHostDrift } from './host-drift.js';

// Corrects the changes between two commits by what the hosts run. The base commit does not describe the hosts if an
// apply was interrupted or could not be recorded, or if a host has drifted.
//
// For example, an edit moves the server role from n3 to n4, and its first apply was killed after the promotion. The
// next plan lists only the demotion of n3. If the role file of n1 has been deleted meanwhile, it also lists n1 as
// repaired.

export function observedChanges(declared: readonly Change[], scope: Scope): readonly Change[] {
  const { hosts } = scope.facts;
  // A rejoin leaves the role changes of other hosts to an apply.
  const target = rejoinTarget(scope.facts.state.intent);
  const isLeftOut = (host: HostFacts): boolean =>
    (target !== null && host.name !== target) || isChangeComplete(host, scope);
  const leftOut = new Set(namesOf(hosts.filter(isLeftOut)));
  const pending = declared.filter((change) => !(isRoleChange(change) && leftOut.has(change.host)));

  const pendingByHost = Map.groupBy(pending, ({ host }) => host);
  const movesServer = hosts.some((host) => scope.has(host, 'await-voter', 'confirm-removed'));
  const undeclared = hosts.flatMap(
    (host) => findUndeclaredChange(scope, host, pendingByHost.get(host.name) ?? [], movesServer) ?? [],
  );
  return [...pending, ...undeclared];
}

/**
 * The change that explains a host's steps if its `declared` changes do not. `movesServer` says that the plan adds or
 * removes an etcd member on some host.
 */
function findUndeclaredChange(
  scope: Scope,
  hostFacts: HostFacts,
  declared: readonly Change[],
  movesServer: boolean,
): Change | null {
  const { host } = hostFacts;
  const steps = scope.stepsOf(hostFacts).filter(({ action }) => action !== 'snapshot');
  const isExplained = declared.some(({ kind }) => kind !== 'join-url' && kind !== 'connection');
  if (steps.length === 0 || isExplained) return null;

  const currentRole = observedRole(hostFacts) ?? (hostFacts.node?.hasServerMetadata ? 'server' : host.role);
  const change = (kind: Change['kind'], reason: string): Change => ({
    host: host.name,
    kind,
    cause: causeAtHost(host, reason, null),
    role: { from: currentRole, to: host.role },
    joinUrl: { from: host.joinUrl, to: host.joinUrl },
  });
  if (currentRole !== host.role && scope.has(hostFacts, 'start-service', 'confirm-removed')) {
    const reason = `the host is ${withArticle(currentRole)}, but is declared as ${withArticle(host.role)}`;
    return change(host.role === 'server' ? 'promotion' : 'demotion', reason);
  }
  if (hostFacts.isSuperseded && host.role === 'server') {
    return change('rejoin', 'its datastore is from before a recovery');
  }
  // A declared change of the join URL or the connection accounts for any lesser steps.
  if (declared.length > 0) return null;

  const urlWrites = steps.filter((step) => step.action === 'write-join-url');
  const onlyFollowsMove = movesServer && urlWrites.length === steps.length;
  // A server on SQLite gets its identity and its join URL only with the migration to etcd, so those steps are no drift.
  const migrates = steps.some((step) => 'toEtcd' in step);
  if (onlyFollowsMove || migrates) {
    const joinUrl = { from: hostFacts.current?.joinUrl || null, to: urlWrites.at(-1)?.url || null };
    return { ...change('join-url', 'the join URL follows the change of servers'), joinUrl };
  }
  const differences = describeHostDrift(scope.facts, hostFacts, steps);
  return differences.length === 0 ? null : change('repaired', differences.join('; '));
}

export function isRoleChange({ kind }: Change): boolean {
  return ['promotion', 'demotion', 'added', 'removed'].includes(kind);
}

/** A host that has an etcd member counts as a server, even if k3s is stopped there. */
export function observedRole(host: HostFacts): Role | null {
  return host.isMember ? 'server' : host.runningRole;
}

/** An earlier run has completed the host's change. */
function isChangeComplete(host: HostFacts, scope: Scope): boolean {
  if (scope.facts.members.nodes === null) return false;
  // A run that was cancelled could not record which nodes it had seen working, so the next one checks them again.
  const isRecheck = ({ action }: Step): boolean => ['await-ready', 'settle'].includes(action) && host.isInService;
  const hasWorkLeft = scope.stepsOf(host).some((step) => !isRoutine(step) && !isRecheck(step));
  if (hasWorkLeft) return false;
  // An unreachable host counts only if an earlier commit has removed it, and the cluster has no trace of it.
  if (host.current === null) return host.entry.listedAt !== undefined && host.node === null && !host.isMember;
  if (host.unknownState !== null && host.runningRole !== 'agent') return false;
  if (host.desiredRole === 'nobody') return observedRole(host) === null && host.node === null;
  return observedRole(host) === host.desiredRole;
}
