// Lists what an edit changes for each host of one cluster, such as "n4 is promoted, because it is now in the group
// server". Hosts are first paired across the two commits, so that a renamed host is not taken for a removal and an
// addition.

import { isDeepStrictEqual } from 'node:util';
import type { Warning } from '#core/messages/problem.js';
import { hasNewSshAddress } from '../addresses.js';
import type { Cluster, Host } from '../fleet.js';
import { formatJoinUrl, sameJoinUrl } from '../join-urls.js';
import { inlineTokenWarnings } from '../tools/token.js';
import { COMPOSE_PROJECT_VARIABLES, CONNECTION_VARIABLES, ENABLED } from '../variables.js';
import { CauseFinder, causeAtHost, describeRoleReason, nameRemovedHost } from './causes.js';
import type { Cause, Change, ChangeKind } from './change.js';
import { type HostPairs, keepsNodeName, pairHosts, removedHosts } from './host-pairs.js';
import { type ComparedClusters, listSideEffectWarnings } from './side-effect-warnings.js';
import { findVariableEdit } from './variable-edits.js';

/** The differences in one cluster between two commits. */
export interface Comparison {
  /** In the head's inventory order, followed by removed hosts in the base's order. */
  readonly changes: readonly Change[];
  readonly warnings: readonly Warning[];
  /** Removed hosts. If another machine now has a removed host's name, the address is appended to that name. */
  readonly leaving: readonly Host[];
  /** Each host of the head as it was in the base. Added hosts have no entry. */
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
  const compared: ComparedClusters = { base, head, pairs, finder };
  const changes = [
    ...head.hosts.flatMap((host) => listHostChanges(compared, host)),
    ...leaving.map((host) => buildRemoval(host, head)),
  ];
  return {
    changes: withoutKeptJoinUrls(changes, compared),
    warnings: [...tokenWarnings(compared), ...listSideEffectWarnings(compared)],
    leaving,
    pairs,
  };
}

/**
 * Warns about an inline Vault token when it is new to fleet-role, or when the operator is likely to run k3s-ansible
 * after this edit.
 */
function tokenWarnings({ base, head, pairs }: ComparedClusters): readonly Warning[] {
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

/**
 * If only a server's SSH address changed, nodes keep joining through its old address. The join URLs that are derived
 * from that address then differ between the commits, but that is no change.
 */
function withoutKeptJoinUrls(changes: readonly Change[], { head, pairs }: ComparedClusters): readonly Change[] {
  const urlOf = ({ address }: Host): string => formatJoinUrl(address, head.settings?.apiPort ?? 6443);
  const ignoredMoves = new Set<string>();
  for (const host of head.hosts) {
    const before = pairs.get(host.name);
    if (before !== undefined && hasNewSshAddress(before, host)) ignoredMoves.add(`${urlOf(before)} ${urlOf(host)}`);
  }
  const withOwnUrl = new Set(head.hosts.filter(({ serverUrl }) => serverUrl !== null).map(({ name }) => name));
  const isKept = ({ kind, host, joinUrl }: Change): boolean =>
    kind === 'join-url' && !withOwnUrl.has(host) && ignoredMoves.has(`${joinUrl.from} ${joinUrl.to}`);
  return changes.filter((change) => !isKept(change));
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

function buildRemoval(host: Host, cluster: Cluster): Change {
  const reason = `${host.name} was removed from ${cluster.name}`;
  return {
    host: host.name,
    kind: 'removed',
    cause: { commit: 'base', ...host.location, reason, subject: host.name },
    role: { from: host.role, to: null },
    joinUrl: { from: host.joinUrl, to: null },
  };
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

function listHostChanges({ base, head, pairs, finder }: ComparedClusters, host: Host): readonly Change[] {
  const before = pairs.get(host.name);
  if (before === undefined) return [buildAddition(host, describeAddition(host, head))];
  // An edit that disables fleet-role only releases the host, so its other differences are not listed.
  if (base.isEnabled === true && head.isEnabled === false)
    return [buildChange(before, host, 'controller-off', findSwitchEdit(before, host, 'fleet-role is disabled'))];

  const changes: Change[] = [];
  const add = (kind: ChangeKind, cause: Cause): void => {
    changes.push(buildChange(before, host, kind, cause));
  };
  if (before.name !== host.name || !keepsNodeName(before, host)) add('renamed', findRenameEdit(before, host));
  if (base.isEnabled === false && head.isEnabled === true)
    add('controller-on', findSwitchEdit(before, host, 'fleet-role is enabled'));
  if (before.role !== host.role) add(host.role === 'server' ? 'promotion' : 'demotion', finder.ofRole(before, host));
  else if (!hasSameJoinUrl(before, host)) add('join-url', finder.ofJoinUrl(before, host));
  if (!hasSameAccess(before, host)) add('connection', findConnectionEdit(before, host));
  return changes;
}

/** The edit that enabled or disabled fleet-role. */
function findSwitchEdit(before: Host, host: Host, defaultReason: string): Cause {
  return findVariableEdit(before, host, [ENABLED, 'role_controller']) ?? causeAtHost(host, defaultReason, null);
}

function findRenameEdit(before: Host, host: Host): Cause {
  const reason = keepsNodeName(before, host)
    ? `${before.name} is renamed to ${host.name} in the inventory`
    : `node ${before.nodeName} is renamed to ${host.nodeName}`;
  const edit = findVariableEdit(before, host, ['node_name']);
  return edit === null ? causeAtHost(host, reason) : { ...edit, reason };
}

function hasSameJoinUrl({ joinUrl: one }: Host, { joinUrl: other }: Host): boolean {
  return one === other || (one !== null && other !== null && sameJoinUrl(one, other));
}

const ACCESS_VARIABLES = [...CONNECTION_VARIABLES, 'node_mode', ...COMPOSE_PROJECT_VARIABLES];

/**
 * Whether both hosts have the same connection and the same place of installation. It compares field by field, because
 * serializing every host would dominate the cost of the diff.
 */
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
    isDeepStrictEqual(from.options, to.options) &&
    isDeepStrictEqual(a.composeFiles, b.composeFiles)
  );
}

/** The edit that changed the host's connection or project location. */
function findConnectionEdit(before: Host, host: Host): Cause {
  return (
    findVariableEdit(before, host, ACCESS_VARIABLES) ??
    causeAtHost(host, `the connection settings of ${host.name} changed`)
  );
}
