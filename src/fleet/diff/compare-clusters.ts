import { commandFor } from '../../options.js';
import type { SourceLocation, Warning } from '../../problem.js';
import { type Cluster, type Host, withArticle } from '../fleet.js';
import { joinUrlOf, parseJoinUrl, sameJoinUrl } from '../join-url.js';
import { hasNewSshAddress } from '../ssh-address.js';
import { inlineTokenWarnings } from '../tools/token.js';
import { toolOf } from '../tools/tools.js';
import { describeSideEffects, sideEffectsOf } from '../topology/role-edit.js';
import { CONNECTION_VARIABLES, ENABLED, ENDPOINT_VARIABLES, PREFIX } from '../variables.js';
import {
  bootstrapUrl,
  CauseFinder,
  causeAtHost,
  describeRoleReason,
  findVariableEdit,
  type HostPairs,
  nameRemovedHost,
} from './causes.js';
import type { Cause, Change, ChangeKind } from './change.js';
import { keepsNodeName, pairHosts, removedHosts } from './host-pairs.js';

/** The differences in one cluster between two commits. */
export interface Comparison {
  /** In the head's inventory order, followed by removed hosts in the base's order. */
  readonly changes: readonly Change[];
  readonly warnings: readonly Warning[];
  /** Removed hosts. If another machine now has a removed host's name, the address is appended to that name. */
  readonly leaving: readonly Host[];
  /** Added hosts have no entry. */
  readonly pairs: HostPairs;
}

/**
 * Compares a valid head with its base. Hosts with the same node name, or the same connection and directory, count as
 * one host. Without a base, every host is reported as added with `noBaseReason`.
 */
export function compareClusters(
  base: Cluster | null,
  head: Cluster,
  noBaseReason = 'there is no base to compare with',
): Comparison {
  if (base === null) {
    const changes = head.hosts.map((host) => buildAddition(host, noBaseReason));
    return { changes, warnings: inlineTokenWarnings(head), leaving: [], pairs: new Map() };
  }
  const pairs = pairHosts(base, head);
  const leaving = removedHosts(base, pairs).map((host) => {
    const name = nameRemovedHost(host, head);
    return name === host.name ? host : { ...host, name };
  });
  const finder = new CauseFinder(base, head, pairs);
  const turnedOff = base.isEnabled === true && head.isEnabled === false;
  const changes: Change[] = [];
  for (const host of head.hosts) {
    const before = pairs.get(host.name);
    if (turnedOff && before !== undefined) changes.push(controllerOff(before, host));
    else if (before === undefined) changes.push(buildAddition(host, describeAddition(host, head)));
    else changes.push(...listHostChanges(base, head, before, host, finder));
  }
  for (const host of leaving) {
    const cause: Cause = {
      commit: 'base',
      ...host.location,
      reason: `${host.name} was removed from ${head.name}`,
      subject: host.name,
    };
    changes.push({
      host: host.name,
      kind: 'removed',
      cause,
      role: { from: host.role, to: null },
      joinUrl: { from: host.joinUrl, to: null },
    });
  }
  return {
    changes: withoutKeptJoinUrls(changes, head, pairs),
    warnings: [...tokenWarnings(base, head, pairs), ...listSideEffectWarnings(base, head, pairs, finder)],
    leaving,
    pairs,
  };
}

/** Warns when an inline token is new to fleet-role, or when the edit is one that a k3s-ansible run follows. */
function tokenWarnings(base: Cluster, head: Cluster, pairs: HostPairs): readonly Warning[] {
  const isAffected = (host: Host): boolean => {
    const before = pairs.get(host.name);
    return (
      before === undefined ||
      before.token.kind !== host.token.kind ||
      before.role !== host.role ||
      before.address !== host.address ||
      before.k3sVersion?.text !== host.k3sVersion?.text
    );
  };
  const isAdopted = base.isEnabled !== true && head.isEnabled === true;
  return isAdopted || head.hosts.some(isAffected) ? inlineTokenWarnings(head) : [];
}

/** A server's new SSH address does not change the join URLs that point to it. */
function withoutKeptJoinUrls(changes: readonly Change[], head: Cluster, pairs: HostPairs): readonly Change[] {
  const urlOf = ({ address }: Host): string => joinUrlOf(address, head.settings?.apiPort ?? 6443);
  const kept = new Set(
    head.hosts.flatMap((host) => {
      const before = pairs.get(host.name);
      return before !== undefined && hasNewSshAddress(before, host) ? `${urlOf(before)} ${urlOf(host)}` : [];
    }),
  );
  const explicit = new Set(head.hosts.filter(({ serverUrl }) => serverUrl !== null).map(({ name }) => name));
  return changes.filter(
    ({ kind, host, joinUrl }) =>
      kind !== 'join-url' || explicit.has(host) || !kept.has(`${joinUrl.from} ${joinUrl.to}`),
  );
}

function buildAddition(host: Host, reason: string): Change {
  return {
    host: host.name,
    kind: 'added',
    cause: causeAtHost(host, reason),
    role: { from: null, to: host.role },
    joinUrl: { from: null, to: host.joinUrl },
  };
}

function describeAddition(host: Host, { name }: Cluster): string {
  const isNew = `${host.name} was added to ${name}`;
  return host.role === 'server' ? `${isNew} as a server because of ${describeRoleReason(host)}` : isNew;
}

function controllerOff(before: Host, host: Host): Change {
  const cause =
    findVariableEdit(before, host, [ENABLED, 'role_controller']) ?? causeAtHost(host, 'fleet-role is disabled', null);
  return buildChange(before, host, 'controller-off', cause);
}

function buildChange(before: Host, host: Host, kind: ChangeKind, cause: Cause): Change {
  return {
    host: host.name,
    kind,
    cause,
    role: { from: before.role, to: host.role },
    joinUrl: { from: before.joinUrl, to: host.joinUrl },
  };
}

function listHostChanges(
  base: Cluster,
  head: Cluster,
  before: Host,
  host: Host,
  finder: CauseFinder,
): readonly Change[] {
  const changes: Change[] = [];
  const keeps = keepsNodeName(before, host);
  if (before.name !== host.name || !keeps) {
    const what = keeps
      ? `${before.name} is renamed to ${host.name} in the inventory`
      : `node ${before.nodeName} is renamed to ${host.nodeName}`;
    const cause = findVariableEdit(before, host, ['node_name']);
    changes.push(
      buildChange(before, host, 'renamed', cause === null ? causeAtHost(host, what) : { ...cause, reason: what }),
    );
  }
  const turnedOn = base.isEnabled === false && head.isEnabled === true;
  if (turnedOn) {
    const cause =
      findVariableEdit(before, host, [ENABLED, 'role_controller']) ?? causeAtHost(host, 'fleet-role is enabled', null);
    changes.push(buildChange(before, host, 'controller-on', cause));
  }
  if (before.role !== host.role) {
    const kind = host.role === 'server' ? 'promotion' : 'demotion';
    changes.push(buildChange(before, host, kind, finder.ofRole(before, host)));
  } else if (!hasSameJoinUrl(before, host)) {
    changes.push(buildChange(before, host, 'join-url', finder.ofJoinUrl(before, host)));
  }
  const connectionCause = findConnectionEdit(before, host);
  if (connectionCause !== null) changes.push(buildChange(before, host, 'connection', connectionCause));
  return changes;
}

function hasSameJoinUrl({ joinUrl: one }: Host, { joinUrl: other }: Host): boolean {
  return one === other || (one !== null && other !== null && sameJoinUrl(one, other));
}

const ACCESS_VARIABLES = [
  ...CONNECTION_VARIABLES,
  'node_mode',
  'dir',
  'compose_project',
  'compose_files',
  'container_name',
  'agent_container_name',
  'docker_context',
];

/** Compares field by field, because serializing every host would dominate the cost of the diff. */
export function hasSameAccess(a: Host, b: Host): boolean {
  const from = a.connection;
  const to = b.connection;
  return (
    from.type === to.type &&
    from.host === to.host &&
    from.port === to.port &&
    from.user === to.user &&
    from.become === to.become &&
    from.keyFile === to.keyFile &&
    a.runtime === b.runtime &&
    a.directory === b.directory &&
    a.composeProject === b.composeProject &&
    a.dockerContext === b.dockerContext &&
    a.containers.k3s === b.containers.k3s &&
    a.containers['k3s-agent'] === b.containers['k3s-agent'] &&
    isSameList(from.options, to.options) &&
    isSameList(a.composeFiles, b.composeFiles)
  );
}

function isSameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  return (a.length === 0 && b.length === 0) || JSON.stringify(a) === JSON.stringify(b);
}

/** The edit that changed the host's connection or project location; null if neither changed. */
function findConnectionEdit(before: Host, host: Host): Cause | null {
  if (hasSameAccess(before, host)) return null;
  return (
    findVariableEdit(before, host, ACCESS_VARIABLES) ??
    causeAtHost(host, `the connection settings of ${host.name} changed`)
  );
}

/** How many servers may fail before quorum is lost. */
export function declaredTolerance(cluster: Cluster): number {
  return Math.floor((cluster.servers.length - 1) / 2);
}

/** Warnings about valid edits with side effects. For example, reordering hosts can change their roles. */
function listSideEffectWarnings(
  base: Cluster,
  head: Cluster,
  pairs: HostPairs,
  finder: CauseFinder,
): readonly Warning[] {
  return [
    ...bootstrapWarning(base, head, pairs, finder),
    ...head.hosts.flatMap((host) => roleWarning(base, head, pairs, host, finder)),
    ...toleranceWarning(base, head, pairs, finder),
    ...head.hosts.flatMap((host) => addressWarning(head, pairs, host)),
    ...endpointWarning(base, head, pairs),
    ...portWarning(base, head),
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
function bootstrapWarning(base: Cluster, head: Cluster, pairs: HostPairs, finder: CauseFinder): readonly Warning[] {
  const now = head.hosts.find((host) => host.name === head.bootstrap);
  const previous = base.hosts.find((host) => host.name === base.bootstrap);
  if (now === undefined || previous === undefined || pairs.get(now.name) === previous) return [];
  // The bootstrap host is irrelevant when all nodes join through a shared endpoint.
  const isJoined = head.hosts.some((host) => host !== now && host.joinUrl === bootstrapUrl(head));
  if (!isJoined) return [];
  const cause = finder.ofBootstrap(now);
  const kept = head.hosts.find((host) => pairs.get(host.name) === previous);
  const fix = bootstrapFix(now, kept?.role === 'server' ? kept : undefined, finder);
  const former = kept === undefined ? nameRemovedHost(previous, head) : withFormerName(kept, pairs);
  const message = `Nodes will be configured to join through ${withFormerName(now, pairs)} instead of ${former}, because ${cause.reason}.${fix}`;
  return [
    { code: 'bootstrap-moved', message, ...locateInHead(cause, now), hosts: [now.name, (kept ?? previous).name] },
  ];
}

/** `kept` is the previous bootstrap host, if it is still a server. */
function bootstrapFix(now: Host, kept: Host | undefined, finder: CauseFinder): string {
  const variable = toolOf(now).bootstrapVariable;
  const isDeclared = now.declaredBootstrap === true;
  if (kept === undefined && isDeclared) return '';
  const goal = kept === undefined ? ' To choose a different server,' : ` To keep ${kept.name},`;
  if (variable === null)
    return `${goal} ${isDeclared ? `remove ${PREFIX}bootstrap and ` : ''}list it first among the servers.`;
  const isAppended = kept !== undefined && finder.appended.bootstrap?.name === kept.name;
  return `${goal} ${isAppended ? 'list new hosts last, or ' : ''}set ${variable}: true for it.`;
}

/** Warns when a host's role changes as a side effect of another edit. */
function roleWarning(
  base: Cluster,
  head: Cluster,
  pairs: HostPairs,
  host: Host,
  finder: CauseFinder,
): readonly Warning[] {
  const before = pairs.get(host.name);
  if (before === undefined || before.role === host.role || finder.ownRoleEdit(before, host) !== null) return [];
  const cause = finder.ofRole(before, host);
  const message = `${withFormerName(host, pairs)} becomes ${withArticle(host.role)} as a side effect: ${cause.reason}. ${keepRoleAdvice(base, head, pairs, host, before, finder)}`;
  return [{ code: 'role-moved', message, ...locateInHead(cause, host), hosts: [host.name] }];
}

/** Role assignment keeps the server count odd, so forcing one host's role moves another host, or two servers go. */
function keepRoleAdvice(
  base: Cluster,
  head: Cluster,
  pairs: HostPairs,
  host: Host,
  { role }: Host,
  finder: CauseFinder,
): string {
  const goal = `To keep it ${withArticle(role)},`;
  const append = finder.appended.roles.get(host.name) === role ? 'list new hosts last' : '';
  const effects = sideEffectsOf(head, new Map([[host.name, role]]));
  const hasRoom = head.servers.length + 2 <= (head.settings?.maxServers ?? 0);
  const isEven = hasRoom && role === 'server' && head.servers.length % 2 === 1;
  if (append === '' && isEven) return `${goal} add another host that can be a server.`;
  if (effects.servers < Math.min(base.servers.length, head.servers.length) || effects.servers % 2 === 0)
    return `${goal} ${append || `list another host that can be a server before it. Otherwise the cluster cannot have ${head.servers.length} servers`}.`;
  // Undoing another side effect of the same edit needs no mention.
  const moved = effects.moved.filter(({ name, role }) => pairs.get(name)?.role !== role);
  const also = moved.length === 0 ? '' : `, which ${describeSideEffects({ ...effects, moved })}`;
  return `${goal} ${append && `${append}, or `}set ${PREFIX}node_role: ${role} for it${also}.`;
}

function toleranceWarning(base: Cluster, head: Cluster, pairs: HostPairs, finder: CauseFinder): readonly Warning[] {
  const [previous, now] = [declaredTolerance(base), declaredTolerance(head)];
  if (base.datastore !== 'etcd' || now >= previous || head.servers.length === 0) return [];
  const demoted = head.hosts.find((host) => pairs.get(host.name)?.role === 'server' && host.role === 'agent');
  const before = demoted === undefined ? undefined : pairs.get(demoted.name);
  const location =
    demoted === undefined || before === undefined
      ? { file: head.hosts[0]?.location.file ?? null, line: null }
      : locateInHead(finder.ofRole(before, demoted), demoted);
  const message = `Going from ${base.servers.length} to ${head.servers.length} servers lowers etcd's failure tolerance from ${previous} to ${now}. Keep ${2 * previous + 1} servers to preserve it.`;
  return [{ code: 'tolerance-lowered', message, ...location, hosts: head.servers }];
}

/** etcd records each member's peer address, and k3s does not start if that address changes. */
function addressWarning(head: Cluster, pairs: HostPairs, host: Host): readonly Warning[] {
  const before = pairs.get(host.name);
  if (before === undefined || !hasNewServerAddress(before, host) || head.servers.length < 2) return [];
  const { file, line } = findVariableEdit(before, host, CONNECTION_VARIABLES) ?? host.location;
  const keeps = (other: Host): boolean => {
    const previous = pairs.get(other.name);
    return other.role === 'server' && previous?.role === 'server' && !hasNewServerAddress(previous, other);
  };
  const fix = head.hosts.some(keeps)
    ? `rejoin the server (${commandFor('rejoin', host.name)}). On a new machine, do that before you install k3s`
    : 'the cluster will stay down, because no server keeps its address. Change one address at a time, each in a separate commit';
  const message = `The address of server ${host.name} changed. If this is a new machine, or etcd uses the old address, ${fix}.`;
  return [{ code: 'server-address', message, file, line, hosts: [host.name] }];
}

function hasNewServerAddress(before: Host, host: Host): boolean {
  const stays = before.role === 'server' && host.role === 'server' && before.name === host.name;
  return stays && before.address !== host.address;
}

/** fleet-role updates join URLs, but does not configure the port that servers listen on. */
function portWarning(base: Cluster, head: Cluster): readonly Warning[] {
  const [previous, now] = [base.settings?.apiPort, head.settings?.apiPort];
  if (previous === now) return [];
  const [first] = head.hosts;
  const { file, line } = first?.sources.get(`${PREFIX}api_port`) ??
    first?.sources.get(first.joinPortVariable ?? '') ??
    first?.sources.get('api_port') ?? { file: null, line: null };
  const message = `Nodes will join on port ${now} instead of ${previous}, but fleet-role does not change the port that servers listen on. Restart the servers with that https-listen-port before this edit is applied.`;
  return [{ code: 'api-port', message, file, line, hosts: [] }];
}

/** Warns when the shared endpoint is the address of an agent or a removed host. */
function endpointWarning(base: Cluster, head: Cluster, pairs: HostPairs): readonly Warning[] {
  const urls = new Set(head.hosts.flatMap(({ joinUrl, serverUrl }) => (serverUrl === null ? (joinUrl ?? []) : [])));
  return [...urls].flatMap((url): readonly Warning[] => {
    const address = parseJoinUrl(url)?.host;
    const hasAddress = (host: Host): boolean => host.address.toLowerCase() === address;
    const now = head.hosts.find(hasAddress);
    const gone = removedHosts(base, pairs).find(hasAddress);
    if (now?.role === 'server' || (now === undefined && gone === undefined)) return [];
    const owner = now === undefined ? `${gone?.name}, which is being removed` : `${now.name}, which is an agent`;
    const by = head.hosts.flatMap(({ sources }) => ENDPOINT_VARIABLES.flatMap((name) => sources.get(name) ?? []))[0];
    const message = `The join endpoint ${address} is the address of ${owner}. Set it to a server's address or to an address that all servers share.`;
    return [{ code: 'endpoint', message, file: by?.file ?? null, line: by?.line ?? null, hosts: [] }];
  });
}
