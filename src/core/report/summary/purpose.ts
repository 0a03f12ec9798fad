// Words the goals of a plan as one line, such as "Promote n4 to server and demote n3 to agent."

import { findRoleVariable } from '#core/fleet/diff/causes.js';
import { isOlderThan, versionsDiffer } from '#core/fleet/k3s-version.js';
import { changesMemberList, isDisruptive, startsService } from '#core/operations/step-properties.js';
import { changesRoles, type Goal, type HostGoalKind, type MaintenanceGoal } from '#core/plan/outline/goals.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import { capitalize, sentence } from '#core/text/sentences.js';

type PlanOutline = Pick<ClusterPlan, 'cluster' | 'purpose' | 'changes'> & Partial<Pick<ClusterPlan, 'steps'>>;

/** Builds an imperative clause from a formatted list of hosts. */
type Clause = (hosts: string, goal: Goal) => string;

/** The goals for single hosts. Their clauses are joined into one sentence. */
const CLAUSES: Readonly<Record<HostGoalKind, Clause>> = {
  promote: (hosts, { isResumed }) => `${isResumed ? 'finish promoting' : 'promote'} ${hosts} to server`,
  demote: (hosts, goal) => {
    if (goal.isLost) return `remove the lost ${goal.hosts.length > 1 ? 'servers' : 'server'} ${hosts} from etcd`;
    return `${goal.isResumed ? 'finish demoting' : 'demote'} ${hosts} to agent`;
  },
  remove: (hosts, { isResumed }) => `${isResumed ? 'finish removing' : 'remove'} ${hosts} from the cluster`,
  'add-server': (hosts, goal) => `add ${hosts} as ${goal.hosts.length > 1 ? 'servers' : 'a server'}`,
  'add-agent': (hosts, goal) => `add ${hosts} as ${goal.hosts.length > 1 ? 'agents' : 'an agent'}`,
  rejoin: (hosts) => `rejoin ${hosts} with an empty datastore`,
  repair: (hosts, { release }) => (release ? `repair ${hosts} with k3s ${release}` : `correct the drift on ${hosts}`),
  verify: (hosts, goal) => `verify that ${hosts} ${goal.hosts.length > 1 ? 'work' : 'works'}`,
  'update-guards': (hosts) => `update the start-up guards on ${hosts}`,
  'update-join-url': (hosts) => `update the join URL on ${hosts}`,
  'update-connection': (hosts) => `use new connection settings for ${hosts}`,
};

/** What the plan of one cluster is for, in one line. */
export function describePurpose(plan: PlanOutline): string {
  const renamed = plan.changes.filter(({ kind }) => kind === 'renamed');
  const renames =
    renamed.length > 1
      ? [`${renamed.length} hosts are renamed, to ${formatList(renamed.map(({ host }) => host))}.`]
      : renamed.map(({ cause }) => sentence(cause.reason));
  // All goals in `CLAUSES` yield the same joint sentence, which the set keeps once.
  const sentences = new Set(plan.purpose.map((goal) => describeGoal(goal, plan)));
  return [...renames, ...sentences].join(' ') || 'No host changes.';
}

function describeGoal(goal: Goal, plan: PlanOutline): string {
  const { name } = plan.cluster;
  const hosts = formatList(goal.hosts);
  switch (goal.kind) {
    case 'restore-quorum':
      return `Start k3s ${goal.release ? `${goal.release} ` : ''}on ${hosts} to restore the API.`;
    case 'adopt':
      return describeAdoption(goal, plan);
    case 'stop-managing':
      return `Stop managing ${name} and remove fleet-role's files from its hosts. k3s keeps running.`;
    case 'roll-out':
      return `Roll out the pending settings on ${hosts}.`;
    case 'roll-back':
      return `Roll back the failed change to ${hosts}.`;
    case 'restart':
    case 'upgrade':
      return describeMaintenance(goal, name);
    case 'drain':
      return `Take ${hosts} out of service.`;
    case 'uncordon':
      return `Return ${hosts} to service.`;
    case 'abandon-maintenance':
      return `Abandon the unfinished maintenance of ${name}.`;
    case 'recover': {
      const source = goal.snapshot === null ? 'the datastore' : `the snapshot ${goal.snapshot}`;
      return `${goal.isResumed ? 'Continue the recovery of' : 'Recover'} ${name} from ${source} on ${hosts}.`;
    }
    case 'abandon-recovery': {
      const data = goal.keepsReset
        ? 'The recovered data stays, because it may be in use'
        : 'The servers keep the data that they had before it';
      return `Abandon the recovery of ${name} from ${hosts}. ${data}.`;
    }
    case 'purge-keys':
      return `Delete the former server's CA keys, datastores and snapshots on ${hosts}.`;
    default:
      goal.kind satisfies HostGoalKind;
      return describeHostGoals(plan);
  }
}

function describeAdoption({ isResumed }: Goal, { cluster, purpose, changes }: PlanOutline): string {
  if (isResumed) return `Finish adopting ${cluster.name}.`;
  const enablesFleetRole = changes.some(({ kind }) => kind === 'controller-on');
  if (enablesFleetRole) {
    return (
      `Start managing ${cluster.name}. Inventory edits will change its roles, ` +
      'and guards on every host will prevent removed servers from restarting.'
    );
  }
  return purpose.some(changesRoles) ? `Adopt ${cluster.name}.` : `Adopt ${cluster.name} with its current roles.`;
}

/** Null unless the adoption stays unrecorded after the plan's steps. A note says how to activate the guards. */
export function describeUnfinishedAdoption({ cluster, adoptionAwaits }: ClusterPlan): string | null {
  if (adoptionAwaits === undefined) return null;
  return `The adoption of ${cluster.name} is unfinished until the guards are active on ${formatList(adoptionAwaits)}.`;
}

function describeMaintenance(goal: MaintenanceGoal, cluster: string): string {
  const { kind, hosts, versions, replacedTarget, request } = goal;
  if (hosts.length === 0)
    return replacedTarget ? `Give up the upgrade to k3s ${replacedTarget}.` : `Finish the ${kind} of ${cluster}.`;
  const order = hosts.length > 1 && goal.isOrdered ? ', in that order' : '';
  if (request.allowsUnchanged) return `Run your command for ${formatList(hosts)}${order}.`;
  let action = `Restart k3s on ${formatList(hosts)}`;
  if (kind === 'upgrade')
    action = `${isDowngrade(goal) ? 'Downgrade' : 'Upgrade'} ${formatList(hosts)} to k3s ${formatList(versions)}`;
  if (kind === 'upgrade' && listReplacedVersions(goal).length === 0 && goal.previousVersions.length > 0)
    action = `Restart ${formatList(hosts)} with k3s ${formatList(versions)}`;
  return `${action}${request.usesCommand ? ' with your command' : ''}${order}.`;
}

/** Whether every node that changes its release gets an older one. */
export function isDowngrade(goal: MaintenanceGoal): boolean {
  const replaced = listReplacedVersions(goal);
  return replaced.length > 0 && replaced.every((each) => goal.versions.every((version) => isOlderThan(version, each)));
}

/** Empty after a revert, if the upgrade only restarts a node that a cancelled run has left with its old release. */
export function listReplacedVersions({ previousVersions, versions }: MaintenanceGoal): readonly string[] {
  return previousVersions.filter((each) => versions.some((version) => versionsDiffer(each, version)));
}

function addsServers({ kind }: Goal): boolean {
  return kind === 'promote' || kind === 'add-server';
}

/** The goals in the order in which the run begins them. Among those without steps, new servers come first, as usual. */
function inOrderOfSteps({ purpose, steps = [] }: PlanOutline): readonly Goal[] {
  // Before the first change, files may be written and servers started on many hosts, which says nothing about the order.
  const changing = steps
    .filter((step) => !('restoresApi' in step))
    .filter((step) => isDisruptive(step) || startsService(step) || changesMemberList(step));
  const position = (goal: Goal): number => {
    const index = changing.findIndex(({ host }) => goal.hosts.includes(host));
    if (index >= 0) return index;
    return addsServers(goal) ? changing.length : changing.length + 1;
  };
  return purpose.toSorted((one, other) => position(one) - position(other));
}

function describeHostGoals(plan: PlanOutline): string {
  const { cluster, purpose } = plan;
  const clauses = inOrderOfSteps(plan).flatMap((goal) => {
    // The list of new servers is never shortened.
    const hosts = formatList(goal.hosts, addsServers(goal) ? goal.hosts.length : undefined);
    return goal.kind in CLAUSES ? CLAUSES[goal.kind as HostGoalKind](hosts, goal) : [];
  });
  const text = `${capitalize(formatList(clauses, clauses.length))}.`;

  // A host without a role variable can become a server merely by its position, which a reviewer could overlook.
  const newServers = new Set(purpose.filter(addsServers).flatMap(({ hosts }) => hosts));
  const assignedByOrder = cluster.hosts
    .filter((host) => newServers.has(host.name) && findRoleVariable(host) === null)
    .map(({ name }) => name);
  if (assignedByOrder.length === 0) return text;
  return `${text} The order of hosts assigns the server role to ${formatList(assignedByOrder)}.`;
}
