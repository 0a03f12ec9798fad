// Warnings about a valid edit that does more than its author may expect. For example, listing a new host first can make
// it the bootstrap server and demote another host. Most warnings also say how to avoid the effect.

import { commandFor } from '#core/messages/option-names.js';
import type { SourceLocation, Warning } from '#core/messages/problem.js';
import { formatList } from '#core/text/lists.js';
import { NO_LOCATION } from '../discovery/discovered-cluster.js';
import { type Cluster, type Host, type Role, withArticle } from '../fleet.js';
import { findHostAt } from '../host-aliases.js';
import { parseJoinUrl } from '../join-urls.js';
import { toolOf } from '../tools/tools.js';
import { assignRoles } from '../topology/assign-roles.js';
import { describeSideEffects, predictRoleSideEffects } from '../topology/role-edit.js';
import { CONNECTION_VARIABLES, ENDPOINT_VARIABLES, PREFIX } from '../variables.js';
import { bootstrapUrl, type CauseFinder, nameRemovedHost } from './causes.js';
import type { Cause } from './change.js';
import { type HostPairs, removedHosts } from './host-pairs.js';
import { findVariableEdit } from './variable-edits.js';

/** One cluster in both commits. */
export interface ComparedClusters {
  readonly base: Cluster;
  readonly head: Cluster;
  readonly pairs: HostPairs;
  readonly finder: CauseFinder;
}

export function listSideEffectWarnings(compared: ComparedClusters): readonly Warning[] {
  const { hosts } = compared.head;
  return [
    ...bootstrapWarning(compared),
    ...hosts.flatMap((host) => roleWarning(compared, host)),
    ...toleranceWarning(compared),
    ...hosts.flatMap((host) => addressWarning(compared, host)),
    ...endpointWarning(compared),
    ...portWarning(compared),
  ];
}

/** Warnings must point into the head commit, so a cause in the base falls back to the host's entry. */
function locateInHead(cause: Cause, about: Host): SourceLocation {
  return cause.commit === 'head' ? { file: cause.file, line: cause.line } : about.location;
}

function withFormerName({ name }: Host, pairs: HostPairs): string {
  const former = pairs.get(name)?.name ?? name;
  return former === name ? name : `${name} (formerly ${former})`;
}

/** Warns when the bootstrap host changes and other nodes join through it. */
function bootstrapWarning({ base, head, pairs, finder }: ComparedClusters): readonly Warning[] {
  const current = head.hosts.find((host) => host.name === head.bootstrap);
  const previous = base.hosts.find((host) => host.name === base.bootstrap);
  if (current === undefined || previous === undefined || pairs.get(current.name) === previous) return [];
  // The bootstrap host is irrelevant when all nodes join through a shared endpoint.
  const isJoined = head.hosts.some((host) => host !== current && host.joinUrl === bootstrapUrl(head));
  if (!isJoined) return [];
  const cause = finder.ofBootstrap(current);
  const kept = head.hosts.find((host) => pairs.get(host.name) === previous);
  const fix = bootstrapFix(current, kept?.role === 'server' ? kept : undefined, finder);
  const former = kept === undefined ? nameRemovedHost(previous, head) : withFormerName(kept, pairs);
  const message = `Nodes will be configured to join through ${withFormerName(current, pairs)} instead of ${former}, because ${cause.reason}.${fix}`;
  return [
    {
      code: 'bootstrap-moved',
      message,
      ...locateInHead(cause, current),
      hosts: [current.name, (kept ?? previous).name],
    },
  ];
}

/**
 * How to get another bootstrap host than `current`: empty, or a sentence after a space. `kept` is the previous
 * bootstrap host, if it is still a server.
 */
function bootstrapFix(current: Host, kept: Host | undefined, finder: CauseFinder): string {
  const variable = toolOf(current).bootstrapVariable;
  const isDeclared = current.declaredBootstrap === true;
  if (kept === undefined && isDeclared) return '';
  const goal = kept === undefined ? ' To choose a different server,' : ` To keep ${kept.name},`;
  if (variable === null) {
    // This provisioning tool always bootstraps on the first listed server.
    const removal = isDeclared ? `remove ${PREFIX}bootstrap and ` : '';
    return `${goal} ${removal}list it first among the servers.`;
  }
  const isAppended = kept !== undefined && finder.appended.bootstrap?.name === kept.name;
  return `${goal} ${isAppended ? 'list new hosts last, or ' : ''}set ${variable}: true for it.`;
}

/** Warns when a host's role changes as a side effect of another edit. */
function roleWarning(compared: ComparedClusters, host: Host): readonly Warning[] {
  const { pairs, finder } = compared;
  const before = pairs.get(host.name);
  if (before === undefined || before.role === host.role || finder.ownRoleEdit(before, host) !== null) return [];
  const cause = finder.ofRole(before, host);
  const limit = findDisplacingLimit(compared, host);
  const reason =
    limit === null ? cause.reason : `${cause.reason}, and the limit ${PREFIX}max_servers is ${limit.current}`;
  const advice = limit?.needed
    ? `To keep it a server, raise that limit to ${limit.needed}.`
    : keepRoleAdvice(compared, host, before.role);
  const message = `${withFormerName(host, pairs)} becomes ${withArticle(host.role)} as a side effect: ${reason}. ${advice}`;
  return [{ code: 'role-moved', message, ...locateInHead(cause, host), hosts: [host.name] }];
}

interface ServerLimit {
  readonly current: number;
  /** The limit that keeps every displaced server; null if that would promote another host too. */
  readonly needed: number | null;
}

/**
 * With `max_servers: 3`, promoting two agents demotes two servers. Null unless a higher limit would keep this host a
 * server. Also null if the edit lowers the limit, which is then reported as the cause.
 */
function findDisplacingLimit({ base, head, pairs, finder }: ComparedClusters, host: Host): ServerLimit | null {
  const { hosts, servers, settings } = head;
  if (host.role !== 'agent' || settings === null || settings.maxServers < (base.settings?.maxServers ?? 0)) return null;
  const isDisplaced = (each: Host): boolean => {
    const before = pairs.get(each.name);
    return before?.role === 'server' && each.role === 'agent' && finder.ownRoleEdit(before, each) === null;
  };
  const rolesWith = (maxServers: number): ReadonlyMap<string, Role> =>
    assignRoles(hosts, { ...settings, maxServers }).roles;
  if (rolesWith(hosts.length).get(host.name) !== 'server') return null;

  const needed = servers.length + hosts.filter(isDisplaced).length;
  const raised = rolesWith(needed);
  const helpsToRaise = hosts.every((each) => raised.get(each.name) === (isDisplaced(each) ? 'server' : each.role));
  return { current: settings.maxServers, needed: helpsToRaise ? needed : null };
}

/**
 * How a host can keep its former `role`. Role assignment keeps the server count odd, so forcing one host's role either
 * moves another host or costs two servers. The advice is therefore tried out before it is given.
 */
function keepRoleAdvice({ base, head, pairs, finder }: ComparedClusters, host: Host, role: Role): string {
  const goal = `To keep it ${withArticle(role)},`;
  const serverCount = head.servers.length;
  const helpsToAppend = finder.appended.roles.get(host.name) === role;
  const hasRoomForTwoMore = serverCount + 2 <= (head.settings?.maxServers ?? 0);
  const lacksPartner = role === 'server' && serverCount % 2 === 1 && hasRoomForTwoMore;
  if (lacksPartner && !helpsToAppend) return `${goal} add another host that can be a server.`;

  const effects = predictRoleSideEffects(head, new Map([[host.name, role]]));
  const isForcingHarmful = effects.servers < Math.min(base.servers.length, serverCount) || effects.servers % 2 === 0;
  if (isForcingHarmful) {
    if (helpsToAppend) return `${goal} list new hosts last.`;
    return `${goal} list another host that can be a server before it. Otherwise the cluster cannot have ${serverCount} servers.`;
  }
  // Undoing another side effect of the same edit needs no mention.
  const moved = effects.moved.filter((other) => pairs.get(other.name)?.role !== other.role);
  const also = moved.length === 0 ? '' : `, which ${describeSideEffects({ ...effects, moved })}`;
  const alternative = helpsToAppend ? 'list new hosts last, or ' : '';
  return `${goal} ${alternative}set ${PREFIX}node_role: ${role} for it${also}.`;
}

/** How many servers may fail before quorum is lost. */
function declaredTolerance(cluster: Cluster): number {
  return Math.floor((cluster.servers.length - 1) / 2);
}

function toleranceWarning({ base, head, pairs, finder }: ComparedClusters): readonly Warning[] {
  const [previous, current] = [declaredTolerance(base), declaredTolerance(head)];
  if (base.datastore !== 'etcd' || current >= previous || head.servers.length === 0) return [];
  const demoted = head.hosts.find((host) => pairs.get(host.name)?.role === 'server' && host.role === 'agent');
  const before = demoted === undefined ? undefined : pairs.get(demoted.name);
  const location =
    demoted === undefined || before === undefined
      ? { file: head.hosts[0]?.location.file ?? null, line: null }
      : locateInHead(finder.ofRole(before, demoted), demoted);
  const message = `Going from ${base.servers.length} to ${head.servers.length} servers lowers etcd's failure tolerance from ${previous} to ${current}. Keep ${2 * previous + 1} servers to preserve it.`;
  return [{ code: 'tolerance-lowered', message, ...location, hosts: head.servers }];
}

/** etcd records each member's peer address, and k3s does not start if that address changes. */
function addressWarning({ base, head, pairs }: ComparedClusters, host: Host): readonly Warning[] {
  const before = pairs.get(host.name);
  if (before === undefined || !hasNewServerAddress(before, host) || head.servers.length < 2) return [];
  const { file, line } = findVariableEdit(before, host, CONNECTION_VARIABLES) ?? host.location;
  const keepsServerAddress = (other: Host): boolean => {
    const previous = pairs.get(other.name);
    return other.role === 'server' && previous?.role === 'server' && !hasNewServerAddress(previous, other);
  };
  const moved = head.hosts.filter((other) => hasNewServerAddress(pairs.get(other.name) ?? other, other));
  const staying = head.hosts.find(keepsServerAddress);
  if (staying !== undefined && moved.length <= declaredTolerance(base)) {
    const fix = `rejoin the server (${commandFor('rejoin', host.name)}). On a new machine, do that before you install k3s`;
    const message = `The address of server ${host.name} changed. If this is a new machine, or etcd uses the old address, ${fix}.`;
    return [{ code: 'server-address', message, file, line, hosts: [host.name] }];
  }
  // A rejoin needs quorum, so only a recovery helps, and one covers all servers.
  if (host !== moved[0]) return [];
  const hosts = moved.map(({ name }) => name);
  const message =
    `The address of ${formatList(hosts)} changed, and too few servers keep theirs for quorum. If you can, change one ` +
    'address at a time, each in a separate commit. If the addresses that etcd uses have changed already, commit this ' +
    `edit and run ${commandFor('recover', (staying ?? host).name)}.`;
  // A run that contacts the hosts sees whether etcd has quorum, and gives its own advice if it does not.
  return [{ code: 'server-address', message, file, line, hosts, isOfflineOnly: true }];
}

function hasNewServerAddress(before: Host, host: Host): boolean {
  const stays = before.role === 'server' && host.role === 'server' && before.name === host.name;
  return stays && before.address !== host.address;
}

/** fleet-role updates join URLs, but does not configure the port that servers listen on. */
function portWarning({ base, head }: ComparedClusters): readonly Warning[] {
  const [previous, current] = [base.settings?.apiPort, head.settings?.apiPort];
  if (previous === current) return [];
  const [first] = head.hosts;
  const variables = [`${PREFIX}api_port`, first?.joinPortVariable ?? '', 'api_port'];
  const source = variables.map((name) => first?.sources.get(name)).find((each) => each !== undefined);
  const { file, line } = source ?? NO_LOCATION;
  const message = `Nodes will join on port ${current} instead of ${previous}, but fleet-role does not change the port that servers listen on. Restart the servers with that https-listen-port before this edit is applied.`;
  return [{ code: 'api-port', message, file, line, hosts: [] }];
}

/** Warns when the shared endpoint is the address of an agent or a removed host. */
function endpointWarning({ base, head, pairs }: ComparedClusters): readonly Warning[] {
  const withoutOwnUrl = head.hosts.filter(({ serverUrl }) => serverUrl === null);
  const urls = new Set(withoutOwnUrl.flatMap(({ joinUrl }) => joinUrl ?? []));
  return [...urls].flatMap((url): readonly Warning[] => {
    const address = parseJoinUrl(url)?.host ?? '';
    const removed = removedHosts(base, pairs);
    const host = findHostAt([...head.hosts, ...removed], address);
    if (host === undefined || (host.role === 'server' && !removed.includes(host))) return [];
    const owner = `${host.name}, which is ${removed.includes(host) ? 'being removed' : 'an agent'}`;
    const source = head.hosts.flatMap(({ sources }) =>
      ENDPOINT_VARIABLES.flatMap((name) => sources.get(name) ?? []),
    )[0];
    const message = `The join endpoint ${address} is the address of ${owner}. Set it to a server's address or to an address that all servers share.`;
    return [{ code: 'endpoint', message, file: source?.file ?? null, line: source?.line ?? null, hosts: [] }];
  });
}
