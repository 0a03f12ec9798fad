import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { ignoresCheck } from '#core/state/restart/overridable-checks.js';
import { fence, planMemberRemoval } from '../etcd/member-removal.js';
import { needsEtcdMigration, planEtcdMigration } from '../etcd/sqlite-migration.js';
import { type HostPlan, proceed, refuseHost, step } from '../host-plan.js';
import { planRoleChange } from '../role-change/phases.js';
import { checkAddedAgentsJoined } from '../rules/added-agents.js';
import { planCompletion } from './completion.js';

// Derives one host's next steps from what was observed on it. Every change is a part of one sequence:
//
//   etcd/member-removal.ts  drain, fence, remove the etcd member
//   role-change/phases.ts   stop k3s, set the datastore aside, configure the role, copy the volumes, start k3s
//   apply/completion.ts     verify the node, uncordon it
//
// A promotion has no member to remove, a removal ends before the configuration, and a rejoin uses all of it. No
// progress is stored. Each call returns the steps up to the next observation, so any run can resume an interrupted one.
//
// For example, a demotion takes five calls: the drain; the fence; the removal of the member; everything from the stop
// to a Ready agent; and the uncordon. A run that finds a fenced server without a member begins with the fourth.
//
// Two special cases precede the role change: the reset of a replaced machine's node password, and the migration of a
// server from SQLite to etcd.

export function planHost(facts: Facts, host: HostFacts): HostPlan {
  const next = planNextPart(facts, host);
  // A server that runs a second cluster blocks every apply, including the one that would lift this refusal. It is
  // therefore fenced and stopped although its own change is refused.
  if (next.refused !== null && facts.members.servesForeignCluster(host.name)) {
    return proceed([fence(host), step(host, { action: 'stop-service', role: 'server' })]);
  }
  return next;
}

function planNextPart(facts: Facts, host: HostFacts): HostPlan {
  if (host.desiredRole === 'nobody' && host.did('drain', 'await-workloads')) return planWaitBeforeRemoval(facts, host);
  if (host.needsMemberRemoval) return planMemberRemoval(facts, host);
  if (host.hasStaleNodePassword) return planPasswordReset(host);
  if (needsEtcdMigration(facts, host)) return planEtcdMigration(host);
  if (runsOnlyDeclaredRole(host)) return planCompletion(facts, host);
  const premature = checkAddedAgentsJoined(facts, host);
  if (premature !== null) return refuseHost(premature);
  return planRoleChange(facts, host);
}

/**
 * The evicted pods have to run elsewhere before the node leaves, and before the next one is drained. If they do not, an
 * agent stays. A server leaves regardless, because half of its replacement would leave an even number of servers.
 */
function planWaitBeforeRemoval({ state: { intent } }: Facts, host: HostFacts): HostPlan {
  const mustFinish = host.hasServer || intent.rollsBack !== undefined || ignoresCheck(intent, 'workloads');
  const ifUnready = mustFinish ? 'warns' : 'fails';
  const wait = { action: 'await-workloads', ifUnready, nodeOutcome: 'removed' } as const;
  const acceptsStranded = ignoresCheck(intent, 'pod-placement') || ignoresCheck(intent, 'local-volumes');
  return proceed([step(host, acceptsStranded ? { ...wait, acceptsStranded } : wait)]);
}

/** k3s rejects a new machine that has the name of an earlier one, until the stored node password is deleted. */
function planPasswordReset(host: HostFacts): HostPlan {
  const why = 'The cluster has the node password of the machine that this one replaces.';
  const steps = [step(host, { action: 'reset-node-password' }, why)];
  // A running agent keeps retrying after it was rejected, so it needs only a wait and no restart.
  if (host.desiredRole === 'agent' && runsOnlyDeclaredRole(host)) {
    steps.push(step(host, { action: 'await-ready', role: 'agent' }, why));
  }
  return proceed(steps);
}

/** For a host that leaves the cluster, this means that no k3s, Node or pod remains. */
function runsOnlyDeclaredRole(host: HostFacts): boolean {
  switch (host.desiredRole) {
    case 'nobody':
      return host.runningRole === null && host.node === null && !host.current?.hasPods;
    case 'agent':
      return host.isUp('agent') && !host.isUp('server') && !host.node?.hasServerMetadata;
    case 'server':
      // A running server that is not a voter is either still joining or blocked by a stale datastore.
      return host.isUp('server') && !host.isUp('agent') && (host.member === 'voter' || host.isOnSqlite);
  }
}
