import { type Role, withArticle } from '#core/fleet/fleet.js';
import { predictRoleSideEffects, roleEdit } from '#core/fleet/topology/role-edit.js';
import { type Advice, advise, withFallback } from '#core/operations/advice.js';
import { APPLY, type RemedyAction, rejoin } from '#core/operations/remedy.js';
import { joinsAfterAdoption, makesUpForLoss } from '#core/state/adoption.js';
import { isForeign } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { storedWork, wasServer } from '#core/state/lost-hosts/deferred-work.js';
import { stopServer } from '../advice/host-commands.js';
import { declareRole, powerOff } from '../advice/manual-actions.js';
import { adviseSurplusVoter } from '../advice/surplus-voter.js';
import { type Finding, finding, type HostDetector } from '../finding.js';

// Conditions in which a host's role, etcd member or datastore is not what the inventory declares.

/** A declared server rejoins. Any other host needs an apply, which changes nothing until the second cluster stops. */
function leaveForeignCluster(host: HostFacts): readonly RemedyAction[] {
  if (host.desiredRole === 'server') return [rejoin(host.name)];
  return host.isUp('server') ? [stopServer(host), APPLY] : [APPLY];
}

export const foreignDatastore: HostDetector = (facts, host) => {
  if (!isForeign(facts, host)) return null;
  const cause = `${host.name} has the datastore of another cluster.`;
  return finding(cause, 'To move that datastore aside, run:', ...leaveForeignCluster(host));
};

export const leftInventory: HostDetector = (_facts, { name, desiredRole }) =>
  desiredRole === 'nobody' ? finding(`${name} has left the inventory.`, 'To remove it, run:', APPLY) : null;

/** How to make the inventory declare `role`, which the host runs. */
function describeDeclaringRole({ hosts, state }: Facts, { name, host }: HostFacts, role: Role): string {
  const { cluster } = state.desired;
  const differingRoles = new Map<string, Role>();
  for (const each of hosts) {
    const actual = each.isMember ? 'server' : each.runningRole;
    if (actual !== null && actual !== each.host.role && !each.entry.leaving) differingRoles.set(each.name, actual);
  }
  differingRoles.set(name, role);
  // Where roles follow the order of the hosts, editing one line may change other hosts, so no line is suggested.
  const { moved, servers } = predictRoleSideEffects(cluster, differingRoles);
  if (moved.length > 0) return "Declare each host's running role in the inventory.";

  const { file, line, text } = roleEdit(cluster, host, role);
  const location = file === null ? 'the inventory' : `${file}:${line ?? 1}`;
  const edit = `To keep that role, edit ${location} (${name} ${text}).`;
  if (servers % 2 === 1) return edit;
  return `${edit} That leaves ${servers} servers, so change one more host to keep the number odd.`;
}

/** What made a run give a former server up, such as a full disk, may not show until a step fails there again. */
function adviseApplyingRole(facts: Facts, host: HostFacts): Advice {
  const wasLeftBehind = wasServer(host) && storedWork(facts).deferred.includes(host.name);
  if (!wasLeftBehind) return advise('To apply the declared role, run:', APPLY);
  const text =
    'The last apply could not change it. If it is beyond repair, power it off and remove it from the inventory. ' +
    'Once the host works again, run:';
  return withFallback(advise(text, APPLY), powerOff(host), declareRole(host, 'nobody'), APPLY);
}

/** `evidence` shows that the host has `actualRole`. It continues the words "n2 is declared as a server, but". */
function explainWrongRole(facts: Facts, host: HostFacts, actualRole: Role, evidence: string): Finding {
  const cause = `${host.name} is declared as ${withArticle(host.host.role)}, but ${evidence}.`;
  if (canApplyChangeRole(facts, host, actualRole)) return { cause, fix: adviseApplyingRole(facts, host) };
  // Before adoption, the inventory has to match the running roles, unless the host is a server that should be stopped.
  const stop = adviseSurplusVoter(facts, host) ?? adviseUnjoinedServer(facts, host);
  if (stop !== null) return { cause, fix: stop };
  return finding(cause, describeDeclaringRole(facts, host, actualRole), declareRole(host, actualRole));
}

/** The first apply only adopts a cluster as it runs. With a few exceptions, only later ones change roles. */
function canApplyChangeRole(facts: Facts, host: HostFacts, actualRole: Role): boolean {
  // Without the API, the record of the adoption cannot be read, but only an adopted host has a role file.
  const isAdopted = facts.members.isApiUp ? facts.isAdopted : host.hasRoleFile;
  if (isAdopted || facts.members.recoveries.lastReset !== null) return true;
  // Even the first apply stops an agent next to a working server.
  return (actualRole === 'agent' && (host.isMember || host.isOnSqlite)) || makesUpForLoss(facts, host);
}

/**
 * For a declared agent on which a playbook has started a server that could not join; null for any other host. Declaring
 * the host as a server would not make it work either, so the advice is to stop it.
 */
export function adviseUnjoinedServer({ members }: Facts, host: HostFacts): Advice | null {
  const hasNotJoined = host.member === 'none' || (members.isSqlite && members.isApiUp);
  if (host.desiredRole !== 'agent' || !host.isUp('server') || !hasNotJoined || host.isOnSqlite) return null;
  return advise('That server has not joined the cluster. To stop it, run:', stopServer(host));
}

export const runsOtherRole: HostDetector = (facts, host) => {
  const other = host.desiredRole === 'server' ? 'agent' : 'server';
  if (host.desiredRole === 'nobody' || !host.isUp(other)) return null;
  return explainWrongRole(facts, host, other, `runs as ${withArticle(other)}`);
};

export const stillMember: HostDetector = (facts, host) =>
  host.desiredRole === 'agent' && host.isMember ? explainWrongRole(facts, host, 'server', 'is an etcd member') : null;

/** A declared server that is neither a working voter nor the server of a SQLite cluster. */
function isFailedServer({ members }: Facts, host: HostFacts): boolean {
  return host.desiredRole === 'server' && !(host.isOnSqlite && members.isSqlite) && !host.isHealthyVoter;
}

export const notMember: HostDetector = (facts, host) => {
  const { members } = facts;
  // A SQLite cluster has one server. If that responds, a server on any other host belongs to a second cluster.
  const isOutsideSqlite = members.isSqlite && (members.isApiUp || !host.isUp('server'));
  if (!isFailedServer(facts, host) || !(host.member === 'none' || isOutsideSqlite)) return null;
  const cause = `${host.name} is declared as a server, but is not an etcd member.`;
  if (joinsAfterAdoption(facts, host)) {
    const fix = 'The first apply only adopts the cluster. Declare the host as an agent, and promote it after you run:';
    return finding(cause, fix, declareRole(host, 'agent'), APPLY);
  }
  // The first apply joins no server. A rejoin does, unless SQLite has to migrate or a failed server has to leave first.
  const needsRejoin = !facts.isAdopted && !members.isSqlite && members.all.every((each) => members.isHealthy(each));
  return finding(cause, 'To join it, run:', needsRejoin ? rejoin(host.name) : APPLY);
};

export const datastoreLost: HostDetector = (facts, host) => {
  if (host.current === null || !isFailedServer(facts, host)) return null;
  const isJoining = host.isUp('server') && host.member !== 'voter';
  if (isJoining) return null;
  if (host.hasEtcdDatastore && !isForeign(facts, host)) return null;
  const cause = `The datastore of ${host.name} is ${host.hasServerData ? 'stale' : 'missing'}.`;
  return finding(cause, 'To replace its etcd member, run:', rejoin(host.name));
};
