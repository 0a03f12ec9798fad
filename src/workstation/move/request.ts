// Checks the operands of `fleet-role move FROM TO` against the inventory.
//
// Usually FROM is a server and TO an agent. If it is the other way round, the operator has either swapped the operands
// or made this move already, and may be repeating it to add --lost. Only the git history tells these apart: after an
// earlier move, FROM is a server in an older commit.

import { countInLostHosts } from '#core/fleet/diff/lost-hosts.js';
import type { Cluster, Host, Role } from '#core/fleet/fleet.js';
import { UserError } from '#core/messages/errors.js';
import { manualLink } from '#core/messages/manual.js';
import { quoteCommands } from '#core/operations/remedy.js';
import { listNames } from '#core/text/lists.js';
import { clusterOf, type Project } from '#workstation/inventory-editor/project.js';
import type { History } from './history.js';

/** `fleet-role move FROM TO`, by inventory name. */
export interface Request {
  readonly from: string;
  readonly to: string;
  /** Set by --lost: `from` is dead, so the apply may remove it from etcd without reaching it. */
  readonly isLost: boolean;
}

export interface Move extends Request {
  readonly cluster: Cluster;
  /** The inventory already has the requested roles, so at most the list of lost hosts changes. */
  readonly isDeclared: boolean;
  /** The edit adds `from` to the list of lost hosts. If an earlier outage left it there, it is listed twice. */
  readonly addsLostHost: boolean;
  /** The server that comes first afterwards. It is `to` only if no other server remains. */
  readonly first: string;
}

/** @throws UserError unless the operands are, or were, a server and an agent of one cluster. */
export async function resolveMove(project: Project, request: Request, history: History): Promise<Move> {
  const { from, to, isLost } = request;
  const clusterOfFrom = clusterOf(project, from);
  const cluster = clusterOf(project, to);
  if (cluster === undefined) throw unknownHostError(project, to, 'agent', clusterOfFrom);
  if (clusterOfFrom !== undefined && clusterOfFrom !== cluster) {
    const choices = describeChoices([clusterOfFrom], 'agent');
    throw new UserError(`${from} is in ${clusterOfFrom.name}, but ${to} is in ${cluster.name}. ${choices}`);
  }

  const isFromServer = cluster.servers.includes(from);
  const isToServer = cluster.servers.includes(to);
  if (isFromServer && isToServer)
    throw new UserError(`${to} is already a server. ${describeChoices([cluster], 'agent')}`);

  // The newest version of the cluster in which `from` is a server.
  let lastAsServer: Cluster | null = cluster;
  if (!isFromServer) {
    if (!isToServer) throw notAServerError(project, request, cluster);
    lastAsServer = await history.lastAsServer(from);
    // A shallow clone lacks the history, so the operator is believed.
    const wasServer = lastAsServer !== null || cluster.lostHosts?.includes(from) || history.isShallow;
    if (!wasServer) throw notAServerError(project, request, cluster);
  }

  const first = chooseFirstServer(cluster, from);
  if (isLost && first === undefined)
    throw new UserError(
      `${from} is the only server, so ${to} has no other server to join. See ${manualLink('docs/trouble/backups.md')}.`,
    );
  const addsLostHost = isLost && !isListedForThisOutage(from, cluster, lastAsServer);
  return { ...request, cluster, isDeclared: isToServer, addsLostHost, first: first?.name ?? to };
}

/** Prefers the current bootstrap server, and then a server that the inventory does not mark as a joining one. */
function chooseFirstServer(cluster: Cluster, oldServer: string): Host | undefined {
  const remaining = cluster.hosts.filter(({ name, role }) => role === 'server' && name !== oldServer);
  return (
    remaining.find(({ bootstrap }) => bootstrap) ??
    remaining.find(({ declaredBootstrap, serverUrl }) => declaredBootstrap !== false && serverUrl === null) ??
    remaining[0]
  );
}

/** An entry in the list of lost hosts that was there when the host was last a server is about an earlier outage. */
function isListedForThisOutage(host: string, cluster: Cluster, lastAsServer: Cluster | null): boolean {
  const earlierEntries = lastAsServer === null ? 0 : countInLostHosts(lastAsServer, host);
  return countInLostHosts(cluster, host) > earlierEntries;
}

/** The error for a first operand that is not a server, and was not replaced by the second one either. */
function notAServerError(project: Project, { from, to, isLost }: Request, cluster: Cluster): UserError {
  if (hostIn(cluster, from) === undefined) return unknownHostError(project, from, 'server', cluster);
  if (!cluster.servers.includes(to)) {
    const ifReplaced = ` If a server has already replaced ${from}, move that server to ${to} instead, without --lost.`;
    return new UserError(
      `In the inventory, ${from} is an agent. ${describeChoices([cluster], 'server')}${isLost ? ifReplaced : ''}`,
    );
  }
  const swapped = quoteCommands({ kind: 'move', host: to, to: from, lost: isLost });
  const condition = isLost ? `A lost agent needs no move. Only if ${to} is the lost one` : `To replace ${to}`;
  return new UserError(`${from} is an agent and ${to} is a server. ${condition}, name it first: ${swapped}.`);
}

/** @param cluster the cluster of the other operand, if that is in one. */
function unknownHostError(
  { fleet, inventory, source }: Project,
  name: string,
  role: Role,
  cluster: Cluster | undefined,
): UserError {
  const place = inventory.groups.hosts.has(name) ? 'a cluster group' : 'the inventory';
  const choices = describeChoices(cluster === undefined ? fleet.clusters : [cluster], role);
  return new UserError(
    `The host ${JSON.stringify(name)} is not in ${place}. ${choices} This run read ${source.path || '.'}.`,
  );
}

/** Lists the hosts that would be valid as the operand with this role. */
function describeChoices(clusters: readonly Cluster[], role: Role): string {
  const hosts = clusters.flatMap((cluster) => cluster.hosts).filter((host) => host.role === role);
  const names = hosts.map(({ name }) => name);
  if (names.length === 0)
    return `The cluster has no ${role}. See ${manualLink('docs/guide/add-or-remove-nodes.md#add-a-node')}.`;
  const rule = role === 'server' ? 'The first host must be a server' : 'The second host must be an agent';
  return `${rule}: ${listNames(names, 20)}.`;
}

export function hostIn(cluster: Cluster | undefined, name: string): Host | undefined {
  return cluster?.hosts.find((host) => host.name === name);
}
