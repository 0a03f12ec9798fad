import type { SourceLocation, Warning } from '../../problem.js';
import { type Cluster, type Host, withArticle } from '../fleet.js';
import { parseJoinUrl, sameJoinUrl } from '../join-url.js';
import { machineOf } from '../topology/connection.js';
import { CONNECTION_VARIABLES, ENABLED, ENDPOINT_VARIABLES, PREFIX } from '../variables.js';
import { bootstrapUrl, CauseFinder, causeAtHost, ownEdit, type Pairs, roleReason } from './causes.js';
import type { Cause, Change, ChangeKind } from './change.js';

/** What differs between two commits for one cluster. */
export interface Comparison {
  /** In the head's inventory order, then removed hosts in the base's. */
  readonly changes: readonly Change[];
  readonly warnings: readonly Warning[];
  /** Hosts of the base that the head's cluster no longer has; where another machine has the name now, told by address. */
  readonly leaving: readonly Host[];
  /** By head name, the same host at the base. A host that is not in it is added. */
  readonly pairs: Pairs;
}

/**
 * Compares a valid head with its base. A removed and an added host with the same node name, or with the same
 * connection and directory, are one host. Without a base every host is added, for the reason `whyNone`, and nothing
 * counts as removed.
 */
export function compareClusters(
  base: Cluster | null,
  head: Cluster,
  whyNone = 'there is no base to compare with',
): Comparison {
  if (base === null) {
    const changes = head.hosts.map((host) => added(host, whyNone));
    return { changes, warnings: [], leaving: [], pairs: new Map() };
  }
  const pairs = pairHosts(base, head);
  const names = new Set(head.hosts.map(({ name }) => name));
  const leaving = withoutPair(base, pairs).map((host) =>
    names.has(host.name) ? { ...host, name: `${host.name} at ${host.connection.host}` } : host,
  );
  const finder = new CauseFinder(base, head, pairs);
  const turnedOff = base.controller === true && head.controller === false;
  const changes: Change[] = [];
  for (const host of head.hosts) {
    const before = pairs.get(host.name);
    if (turnedOff && before !== undefined) changes.push(controllerOff(before, host));
    else if (before === undefined) changes.push(added(host, whyNew(host, head)));
    else changes.push(...hostChanges(base, head, before, host, finder));
  }
  for (const host of leaving) {
    const cause: Cause = {
      commit: 'base',
      ...host.place,
      reason: `${host.name} is no longer among the servers and agents of ${head.name}`,
    };
    changes.push({
      host: host.name,
      kind: 'removed',
      cause,
      role: { from: host.role, to: null },
      joinUrl: { from: host.joinUrl, to: null },
    });
  }
  return { changes, warnings: editWarnings(base, head, pairs, finder), leaving, pairs };
}

/** What one host is known by at two commits, the surest first: a name can be given to another machine. */
const SAME: readonly ((host: Host) => string | null)[] = [
  (host) => `${host.name} ${projectOf(host)}`,
  projectOf,
  ({ name }) => name,
  ({ nodeName }) => nodeName,
];

function pairHosts(base: Cluster, head: Cluster): Pairs {
  const pairs = new Map<string, Host>();
  const kept = new Set<Host>();
  for (const keyOf of SAME) {
    const left = new Map(base.hosts.filter((host) => !kept.has(host)).map((host) => [keyOf(host), host]));
    for (const host of head.hosts) {
      const key = keyOf(host);
      const same = key === null || pairs.has(host.name) ? undefined : left.get(key);
      if (same === undefined || kept.has(same)) continue;
      pairs.set(host.name, same);
      kept.add(same);
    }
  }
  return pairs;
}

/** The hosts of the base that no host of the head is. */
function withoutPair(base: Cluster, pairs: Pairs): readonly Host[] {
  if (pairs.size === base.hosts.length) return [];
  const kept = new Set(pairs.values());
  return base.hosts.filter((host) => !kept.has(host));
}

/**
 * Whether one host has the same node name at both commits. Where one of the two names is not known, it is the same host
 * by its inventory name or by its machine, and whoever looks at it is told its node name.
 */
export function keepsNodeName(before: Host, after: Host): boolean {
  return before.nodeName === null || after.nodeName === null || before.nodeName === after.nodeName;
}

/** Hosts with one of these are the same machine's same project, whatever they are called. */
export function projectOf({ connection, directory }: Host): string {
  return JSON.stringify([machineOf(connection), directory]);
}

function added(host: Host, reason: string): Change {
  return {
    host: host.name,
    kind: 'added',
    cause: causeAtHost(host, reason),
    role: { from: null, to: host.role },
    joinUrl: { from: null, to: host.joinUrl },
  };
}

function whyNew(host: Host, { name }: Cluster): string {
  const isNew = `${host.name} is new in ${name}`;
  return host.role === 'server' ? `${isNew}, and a server by ${roleReason(host)}` : isNew;
}

function controllerOff(before: Host, host: Host): Change {
  const cause = ownEdit(before, host, [ENABLED, 'role_controller']) ?? causeAtHost(host, 'fleet-role is disabled');
  return change(before, host, 'controller-off', cause);
}

function change(before: Host, host: Host, kind: ChangeKind, cause: Cause): Change {
  return {
    host: host.name,
    kind,
    cause,
    role: { from: before.role, to: host.role },
    joinUrl: { from: before.joinUrl, to: host.joinUrl },
  };
}

function hostChanges(base: Cluster, head: Cluster, before: Host, host: Host, finder: CauseFinder): readonly Change[] {
  const changes: Change[] = [];
  const keeps = keepsNodeName(before, host);
  if (before.name !== host.name || !keeps) {
    const what = keeps
      ? `${before.name} is called ${host.name} in the inventory now`
      : `the node ${before.nodeName} is called ${host.nodeName} now`;
    const cause = ownEdit(before, host, ['node_name']);
    changes.push(
      change(before, host, 'renamed', cause === null ? causeAtHost(host, what) : { ...cause, reason: what }),
    );
  }
  const asEnabled = base.controller === false && head.controller === true;
  if (asEnabled) {
    const cause = ownEdit(before, host, [ENABLED, 'role_controller']) ?? causeAtHost(host, 'fleet-role is enabled');
    changes.push(change(before, host, 'controller-on', cause));
  }
  if (before.role !== host.role) {
    const kind = host.role === 'server' ? 'promotion' : 'demotion';
    changes.push(change(before, host, kind, finder.ofRole(before, host)));
  } else if (!joinsAlike(before, host)) {
    changes.push(change(before, host, 'join-url', finder.ofJoinUrl(before, host)));
  }
  const reach = connectionEdit(before, host);
  if (reach !== null) changes.push(change(before, host, 'connection', reach));
  return changes;
}

function joinsAlike({ joinUrl: one }: Host, { joinUrl: other }: Host): boolean {
  return one === other || (one !== null && other !== null && sameJoinUrl(one, other));
}

const REACH_VARIABLES = [
  ...CONNECTION_VARIABLES,
  'node_mode',
  'dir',
  'compose_project',
  'compose_files',
  'container_name',
  'agent_container_name',
  'docker_context',
];

/** Field by field: two texts of JSON for each host would be most of the cost of comparing. */
function isReachedAlike(a: Host, b: Host): boolean {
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

/** How the host is reached and where its project lies differs: the line that did it, or null when nothing does. */
function connectionEdit(before: Host, host: Host): Cause | null {
  if (isReachedAlike(before, host)) return null;
  return ownEdit(before, host, REACH_VARIABLES) ?? causeAtHost(host, `${host.name} is reached in another way`);
}

/** How many servers may fail before quorum is lost. */
export function declaredTolerance(cluster: Cluster): number {
  return Math.floor((cluster.servers.length - 1) / 2);
}

/** What a reviewer should know although it is allowed: the rule has no memory, so order moves roles. */
function editWarnings(base: Cluster, head: Cluster, pairs: Pairs, finder: CauseFinder): readonly Warning[] {
  return [
    ...bootstrapWarning(base, head, pairs, finder),
    ...head.hosts.flatMap((host) => roleWarning(head, pairs.get(host.name), host, finder)),
    ...toleranceWarning(base, head, pairs, finder),
    ...head.hosts.flatMap((host) => addressWarning(head, pairs, host)),
    ...endpointWarning(base, head, pairs),
    ...portWarning(base, head),
  ];
}

/** A line of the base is no line of the head: then the reader is sent to the host that it is about. */
function locationOf(cause: Cause, about: Host): SourceLocation {
  return cause.commit === 'head' ? { file: cause.file, line: cause.line } : about.place;
}

/** Another host bootstraps the cluster, and others join through it. */
function bootstrapWarning(base: Cluster, head: Cluster, pairs: Pairs, finder: CauseFinder): readonly Warning[] {
  const now = head.hosts.find((host) => host.name === head.bootstrap);
  const then = base.hosts.find((host) => host.name === base.bootstrap);
  if (now === undefined || then === undefined || pairs.get(now.name) === then) return [];
  // Where all join through one address, it matters to nobody who is the first.
  const isJoined = head.hosts.some((host) => host !== now && host.joinUrl === bootstrapUrl(head));
  if (!isJoined) return [];
  const cause = finder.ofBootstrap(now);
  const kept = head.hosts.find((host) => pairs.get(host.name) === then && host.role === 'server');
  const setIt = `set ${PREFIX}bootstrap: true for`;
  const wayOut =
    kept === undefined
      ? now.declaredBootstrap === true
        ? ''
        : ` To choose another server for that, ${setIt} it.`
      : ` To keep ${then.name}, ${finder.appended.bootstrap?.name === kept.name ? 'list new hosts behind the others, or ' : ''}${setIt} it.`;
  const former = then.name === now.name ? `${then.name} at ${then.connection.host}` : then.name;
  const message = `When k3s starts, machines look for the cluster at ${now.name} instead of ${former} (${cause.reason}); they are told so.${wayOut}`;
  return [{ code: 'bootstrap-moved', message, ...locationOf(cause, now), hosts: [now.name, then.name] }];
}

/** A host gets another role although its own lines did not change. */
function roleWarning(head: Cluster, before: Host | undefined, host: Host, finder: CauseFinder): readonly Warning[] {
  if (before === undefined || before.role === host.role || finder.ownRoleEdit(before, host) !== null) return [];
  const cause = finder.ofRole(before, host);
  const append = finder.appended.roles.get(host.name) === before.role ? 'list new hosts behind the others, or ' : '';
  // The rule keeps the number odd: who insists on this one loses another.
  const isEven = before.role === 'server' && head.servers.length % 2 === 1 && append === '';
  const way = isEven ? 'add another machine that may be one' : `${append}set ${PREFIX}node_role: ${before.role} for it`;
  const message = `${host.name} becomes ${withArticle(host.role)} although its own lines did not change (${cause.reason}). To keep it ${withArticle(before.role)}, ${way}.`;
  return [{ code: 'role-moved', message, ...locationOf(cause, host), hosts: [host.name] }];
}

function toleranceWarning(base: Cluster, head: Cluster, pairs: Pairs, finder: CauseFinder): readonly Warning[] {
  const [then, now] = [declaredTolerance(base), declaredTolerance(head)];
  if (base.datastore !== 'etcd' || now >= then || head.servers.length === 0) return [];
  const demoted = head.hosts.find((host) => pairs.get(host.name)?.role === 'server' && host.role === 'agent');
  const before = demoted === undefined ? undefined : pairs.get(demoted.name);
  const place =
    demoted === undefined || before === undefined
      ? { file: head.hosts[0]?.place.file ?? null, line: null }
      : locationOf(finder.ofRole(before, demoted), demoted);
  const message = `The cluster goes from ${base.servers.length} to ${head.servers.length} servers and then survives the loss of ${now} instead of ${then}. To survive as much as before, keep ${2 * then + 1} servers.`;
  return [{ code: 'tolerance-lowered', message, ...place, hosts: head.servers }];
}

/** The other servers know a server by its address, and k3s does not start with another one. */
function addressWarning(head: Cluster, pairs: Pairs, host: Host): readonly Warning[] {
  const before = pairs.get(host.name);
  if (before === undefined || !isElsewhere(before, host) || head.servers.length < 2) return [];
  const { file, line } = ownEdit(before, host, CONNECTION_VARIABLES) ?? host.place;
  const keeps = (other: Host): boolean => {
    const then = pairs.get(other.name);
    return other.role === 'server' && then?.role === 'server' && !isElsewhere(then, other);
  };
  const way = head.hosts.some(keeps)
    ? 'install k3s there, and give it a fresh start (mode: rejoin)'
    : 'no server keeps its address, so the whole cluster would stay down; change them one after the other';
  const message = `${host.name} has another address. If it is a new machine, or the other servers know it by the old address, ${way}.`;
  return [{ code: 'server-address', message, file, line, hosts: [host.name] }];
}

/** A server that stays one, under its name, at another address. */
function isElsewhere(before: Host, host: Host): boolean {
  const stays = before.role === 'server' && host.role === 'server' && before.name === host.name;
  return stays && before.address !== host.address;
}

/** Machines are told where to join; on which port servers listen is up to their provisioning. */
function portWarning(base: Cluster, head: Cluster): readonly Warning[] {
  const [then, now] = [base.settings?.apiPort, head.settings?.apiPort];
  if (then === now) return [];
  const [first] = head.hosts;
  const { file, line } = first?.sources.get(`${PREFIX}api_port`) ??
    first?.sources.get('api_port') ?? { file: null, line: null };
  const message = `Machines will look for the cluster on port ${now} instead of ${then}, and no server listens there because of this edit. Change that with your provisioning tool first.`;
  return [{ code: 'api-port', message, file, line, hosts: [] }];
}

/** The address that the inventory gives for all is that of one machine, and that one is no server any more. */
function endpointWarning(base: Cluster, head: Cluster, pairs: Pairs): readonly Warning[] {
  const urls = new Set(head.hosts.flatMap(({ joinUrl, serverUrl }) => (serverUrl === null ? (joinUrl ?? []) : [])));
  return [...urls].flatMap((url): readonly Warning[] => {
    const address = parseJoinUrl(url)?.host;
    const isThere = (host: Host): boolean => host.address.toLowerCase() === address;
    const now = head.hosts.find(isThere);
    const gone = withoutPair(base, pairs).find(isThere);
    if (now?.role === 'server' || (now === undefined && gone === undefined)) return [];
    const who = now === undefined ? `${gone?.name}, which leaves` : `${now.name}, which is an agent`;
    const by = head.hosts.flatMap(({ sources }) => ENDPOINT_VARIABLES.flatMap((name) => sources.get(name) ?? []))[0];
    const message = `${address} is where machines look for the cluster, and it is the address of ${who}. Name a server there, or an address that all servers share.`;
    return [{ code: 'endpoint', message, file: by?.file ?? null, line: by?.line ?? null, hosts: [] }];
  });
}
