import { causeAtHost } from '../fleet/diff/causes.js';
import type { Change } from '../fleet/diff/change.js';
import { type Role, withArticle } from '../fleet/fleet.js';
import type { Step } from '../operations/step.js';
import { isRoutine } from '../operations/step-properties.js';
import type { Scope } from '../preflight/scope.js';
import type { HostFacts } from '../state/host-facts.js';
import { rejoinTarget } from '../state/run.js';
import { differencesOf } from './differences.js';

/**
 * Corrects the changes between two commits by what the hosts run. The base commit does not describe the hosts if an
 * apply was interrupted or could not be recorded.
 */
export function observedChanges(declared: readonly Change[], scope: Scope): readonly Change[] {
  const { hosts } = scope.facts;
  // A rejoin leaves the role changes of other hosts to an apply.
  const target = rejoinTarget(scope.facts.state.intent);
  const isLeftOut = (host: HostFacts): boolean => (target !== null && host.name !== target) || isSettled(host, scope);
  const leftOut = new Set(hosts.filter(isLeftOut).map(({ name }) => name));
  const pending = declared.filter((change) => !(isRoleChange(change) && leftOut.has(change.host)));
  const byHost = Map.groupBy(pending, ({ host }) => host);
  const movesServer = hosts.some((host) => scope.has(host, 'await-voter', 'confirm-removed'));
  const undeclared = hosts.flatMap((facts): readonly Change[] => {
    const { host, name } = facts;
    const kinds = (byHost.get(name) ?? []).map(({ kind }) => kind);
    const steps = scope.stepsOf(facts).filter(({ action }) => action !== 'snapshot');
    if (steps.length === 0 || kinds.some((kind) => kind !== 'join-url' && kind !== 'connection')) return [];
    const from = observedRole(facts) ?? (facts.node?.hasServerMetadata ? 'server' : host.role);
    const change = (kind: Change['kind'], reason: string, joinUrl = { from: host.joinUrl, to: host.joinUrl }) => [
      { host: name, kind, cause: causeAtHost(host, reason, null), role: { from, to: host.role }, joinUrl },
    ];
    if (from !== host.role && scope.has(facts, 'start-service', 'confirm-removed')) {
      const reason = `the host is ${withArticle(from)}, but is declared as ${withArticle(host.role)}`;
      return change(host.role === 'server' ? 'promotion' : 'demotion', reason);
    }
    if (facts.isSuperseded && host.role === 'server')
      return change('rejoin', 'its datastore is from before a recovery');
    if (kinds.length > 0) return [];
    // A server on SQLite gets its identity and its join URL only with the migration to etcd.
    const migrates = steps.some((step) => 'toEtcd' in step);
    const writes = steps.filter((step) => step.action === 'write-join-url');
    if (!migrates && (!movesServer || writes.length < steps.length)) {
      const differences = differencesOf(scope.facts, facts, steps);
      return differences.length === 0 ? [] : change('repaired', differences.join('; '));
    }
    const joinUrl = { from: facts.current?.joinUrl || null, to: writes.at(-1)?.url || null };
    return change('join-url', 'the join URL follows the change of servers', joinUrl);
  });
  return [...pending, ...undeclared];
}

export function isRoleChange({ kind }: Change): boolean {
  return ['promotion', 'demotion', 'added', 'removed'].includes(kind);
}

export function observedRole(host: HostFacts): Role | null {
  return host.isMember ? 'server' : host.runningRole;
}

/** An earlier run has completed the host's change. */
function isSettled(host: HostFacts, scope: Scope): boolean {
  if (scope.facts.members.nodes === null) return false;
  // A run that was cancelled could not record which nodes it had seen working, so the next one checks them again.
  const isRecheck = ({ action }: Step): boolean => ['await-ready', 'settle'].includes(action) && host.isInService;
  if (!scope.stepsOf(host).every((step) => isRoutine(step) || isRecheck(step))) return false;
  if (host.current === null) return host.entry.listedAt !== undefined && host.node === null && !host.isMember;
  if (host.unknownState !== null && host.runningRole !== 'agent') return false;
  if (host.desiredRole === 'nobody') return observedRole(host) === null && host.node === null;
  return observedRole(host) === host.desiredRole;
}
