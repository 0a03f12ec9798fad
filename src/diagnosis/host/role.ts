import { type Role, withArticle } from '../../fleet/fleet.js';
import { roleEdit, sideEffectsOf } from '../../fleet/topology/role-edit.js';
import { type Advice, APPLY, advise, type RemedyAction, rejoin } from '../../operations/remedy.js';
import { byFrontEnd, commandFor } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isForeign, joinsAfterAdoption, refillsCluster } from '../../state/voters.js';
import { stopServer } from '../advice/host-commands.js';
import { adviseSurplusVoter } from '../advice/surplus-voter.js';
import { type Finding, finding, type HostDetector } from '../finding.js';

// Conditions in which a host's role, etcd member or datastore is not what the inventory declares.

/** An apply changes nothing while a second cluster runs, and only a declared server can rejoin. */
function leaveForeignCluster(host: HostFacts): readonly RemedyAction[] {
  if (host.desiredRole === 'server') return [rejoin(host.name)];
  return host.isUp('server') ? [stopServer(host), APPLY] : [APPLY];
}

export const foreignDatastore: HostDetector = (facts, host) =>
  isForeign(facts, host)
    ? finding(
        `${host.name} has the datastore of another cluster.`,
        'To move that aside, run:',
        ...leaveForeignCluster(host),
      )
    : null;

export const leftInventory: HostDetector = (_facts, { name, desiredRole }) =>
  desiredRole === 'nobody' ? finding(`${name} has left the inventory.`, 'To remove it, run:', APPLY) : null;

/** How to declare the role that the host runs. Where roles follow the order of hosts, one line may move other hosts. */
function describeKeeping({ hosts, state }: Facts, { name, host }: HostFacts, role: Role): string {
  const running = hosts.flatMap((each) => {
    const actual = each.isMember ? 'server' : each.runningRole;
    return actual === null || actual === each.host.role || each.entry.leaving ? [] : [[each.name, actual] as const];
  });
  const { moved, servers } = sideEffectsOf(state.desired.cluster, new Map([...running, [name, role]]));
  if (moved.length > 0) return "Declare each host's running role in the inventory.";
  const { file, line, text } = roleEdit(state.desired.cluster, host, role);
  const edit = `To keep that role, edit ${file === null ? 'the inventory' : `${file}:${line ?? 1}`} (${name} ${text}).`;
  return servers % 2 === 1
    ? edit
    : `${edit} That leaves ${servers} servers, so change one more host to keep the number odd.`;
}

/** `actual` continues "HOST is declared as a server, but". */
function otherRole(facts: Facts, host: HostFacts, other: Role, actual: string): Finding {
  const { name } = host;
  const cause = `${name} is declared as ${withArticle(host.host.role)}, but ${actual}.`;
  // Without the API, the record of the adoption cannot be read, but only an adopted host has a role file.
  const isAdopted = facts.members.identity === null ? host.current?.roleFile != null : facts.isAdopted;
  // Even the first apply stops an agent next to a working server. It also adds a server to an even number of them,
  // because no valid inventory matches that number.
  const needsNoAdoption = other === 'agent' && (host.isMember || host.isOnSqlite || refillsCluster(facts));
  if (isAdopted || needsNoAdoption || facts.members.recoveries.lastReset !== null)
    return finding(cause, 'To apply the declared role, run:', APPLY);
  const trim = adviseSurplusVoter(facts, host);
  if (trim !== null) return { cause, fix: trim };
  const stop = adviseUnjoinedServer(facts, host);
  if (stop !== null) return { cause, fix: stop };
  return finding(cause, describeKeeping(facts, host, other), { kind: 'declare', host: name, role: other });
}

/** A playbook has started a server on an agent, and it could not join. Declaring that role would not make it work either. */
export function adviseUnjoinedServer({ members }: Facts, host: HostFacts): Advice | null {
  const hasNotJoined = host.member === 'none' || (members.isSqlite && members.identity !== null);
  if (host.desiredRole !== 'agent' || !host.isUp('server') || !hasNotJoined || host.isOnSqlite) return null;
  return advise('That server has not joined the cluster. To stop it, run:', stopServer(host));
}

export const runsOtherRole: HostDetector = (facts, host) => {
  const other = host.desiredRole === 'server' ? 'agent' : 'server';
  if (host.desiredRole === 'nobody' || !host.isUp(other)) return null;
  return otherRole(facts, host, other, `runs as ${withArticle(other)}`);
};

export const stillMember: HostDetector = (facts, host) =>
  host.desiredRole === 'agent' && host.isMember ? otherRole(facts, host, 'server', 'is an etcd member') : null;

/** A declared server that is neither a working voter nor the server of a SQLite cluster. */
function isFailedServer({ members }: Facts, host: HostFacts): boolean {
  return host.desiredRole === 'server' && !(host.isOnSqlite && members.isSqlite) && !host.isHealthyVoter;
}

export const notMember: HostDetector = (facts, host) => {
  const { members } = facts;
  // A SQLite cluster has one server. If that responds, a server on any other host belongs to a second cluster.
  const isOutsideSqlite = members.isSqlite && (members.identity !== null || !host.isUp('server'));
  if (!isFailedServer(facts, host) || !(host.member === 'none' || isOutsideSqlite)) return null;
  // The first apply joins no server. A rejoin does, unless SQLite has to migrate or a failed server has to leave first.
  const needsRejoin = !facts.isAdopted && !members.isSqlite && members.all.every((each) => members.isHealthy(each));
  const cause = `${host.name} is declared as a server, but is not an etcd member.`;
  if (joinsAfterAdoption(facts, host)) {
    const fix = 'The first apply only adopts the cluster. Declare the host as an agent, and promote it after you run:';
    return finding(cause, fix, { kind: 'declare', host: host.name, role: 'agent' }, APPLY);
  }
  return finding(cause, 'To join it, run:', needsRejoin ? rejoin(host.name) : APPLY);
};

export const datastoreLost: HostDetector = (facts, host) => {
  if (host.current === null || !isFailedServer(facts, host)) return null;
  const isJoining = host.isUp('server') && host.member !== 'voter';
  if (isJoining || (host.hasEtcdDatastore && !isForeign(facts, host))) return null;
  const cause = `The datastore of ${host.name} is ${host.hasServerData ? 'stale' : 'missing'}.`;
  const workflow = byFrontEnd({ action: `start a workflow with ${commandFor('rejoin', host.name)}, or `, cli: '' });
  return finding(cause, `To replace its etcd member, ${workflow}run:`, rejoin(host.name));
};
