import { UserError } from '../../errors.js';
import { countInLostHosts } from '../../fleet/diff/lost-hosts.js';
import type { Cluster, Host } from '../../fleet/fleet.js';
import { quoteCommands } from '../../operations/remedy.js';
import { listNames } from '../../text/lists.js';
import type { Project } from '../inventory-editor/project.js';

/** `fleet-role move FROM TO`, by inventory name. */
export interface Request {
  readonly from: string;
  readonly to: string;
  readonly isLost: boolean;
}

export interface Move extends Request {
  readonly cluster: Cluster;
  /** The inventory already has the requested roles. */
  readonly isDeclared: boolean;
  /** The edit adds `from` to the list of lost hosts. A name that is left from an earlier outage is listed again. */
  readonly addsName: boolean;
  /** The server that comes first afterwards. It is `to` only if no other server remains. */
  readonly first: string;
}

/** The committed versions of the inventory. */
export interface History {
  readonly isShallow: boolean;
  /** The newest version of the cluster in which the host is a server; null if there is none. */
  lastAsServer(host: string): Promise<Cluster | null>;
}

/**
 * Checks the operands. A move that was made earlier looks like one with swapped or mistyped operands, so the
 * history has to tell them apart.
 * @throws UserError unless they are, or were, a server and an agent of one cluster.
 */
export async function resolveMove(
  { fleet, inventory, source }: Project,
  request: Request,
  history: History,
): Promise<Move> {
  const { from, to, isLost } = request;
  const [own, cluster] = [from, to].map((name) => fleet.clusters.find((each) => hostIn(each, name)));
  const choices = (role: Host['role']): string => {
    const known = own ?? cluster;
    const hosts = (known ? [known] : fleet.clusters).flatMap((each) => each.hosts);
    const names = hosts.flatMap((host) => (host.role === role ? host.name : []));
    if (names.length === 0) return `The cluster has no ${role}. See docs/operations.md#add-a-node.`;
    return `${role === 'server' ? 'The first host must be a server' : 'The second host must be an agent'}: ${listNames(names, 20)}.`;
  };
  const unknown = (name: string, role: Host['role']): UserError =>
    new UserError(
      `The host ${JSON.stringify(name)} is not in ${inventory.groups.hosts.has(name) ? 'a cluster group' : 'the inventory'}. ${choices(role)} This run read ${source.path || '.'}.`,
    );
  if (cluster === undefined) throw unknown(to, 'agent');
  if (own !== undefined && own !== cluster)
    throw new UserError(`${from} is in ${own.name}, but ${to} is in ${cluster.name}. ${choices('agent')}`);
  const [isServer, isDeclared] = [cluster.servers.includes(from), cluster.servers.includes(to)];
  if (isServer && isDeclared) throw new UserError(`${to} is already a server. ${choices('agent')}`);
  const lastAsServer = isServer ? cluster : isDeclared ? await history.lastAsServer(from) : null;
  // A shallow clone cannot tell, so the operator is believed.
  const wasServer = lastAsServer !== null || cluster.lostHosts?.includes(from) || history.isShallow;
  if (!isServer && !(isDeclared && wasServer)) {
    if (own === undefined) throw unknown(from, 'server');
    if (!isDeclared) {
      const ifReplaced = ` If a server has already replaced ${from}, move that server to ${to} instead, without --lost.`;
      throw new UserError(`${from} is an agent. ${choices('server')}${isLost ? ifReplaced : ''}`);
    }
    const swapped = quoteCommands({ kind: 'move', host: to, to: from, lost: isLost });
    const condition = isLost ? `A lost agent needs no move. Only if ${to} is the lost one` : `To replace ${to}`;
    throw new UserError(`${from} is an agent and ${to} is a server. ${condition}, name it first: ${swapped}.`);
  }
  const candidates = cluster.hosts.filter(({ name, role }) => role === 'server' && name !== from);
  if (isLost && candidates.length === 0)
    throw new UserError(`${from} is the only server, so ${to} has no other server to join. See docs/recovery.md.`);
  const first =
    candidates.find(({ bootstrap }) => bootstrap) ??
    candidates.find(({ declaredBootstrap, serverUrl }) => declaredBootstrap !== false && serverUrl === null) ??
    candidates[0];
  // If the name was listed as often when the host was last a server, it is about an earlier outage.
  const isListed = countInLostHosts(cluster, from) > (lastAsServer === null ? 0 : countInLostHosts(lastAsServer, from));
  const addsName = isLost && !isListed;
  return { ...request, cluster, isDeclared, addsName, first: first?.name ?? to };
}

export function hostIn(cluster: Cluster | undefined, name: string): Host | undefined {
  return cluster?.hosts.find((host) => host.name === name);
}
