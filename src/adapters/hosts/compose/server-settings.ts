// A move changes two variables of the servers that stay: their TLS SANs and their join URL. When the collection's
// playbook writes those, Compose recreates the servers without a drain. A rollout therefore applies them first.

import type { Host } from '#core/fleet/fleet.js';
import { serverUrlInEnv } from '#core/fleet/tools/collection-settings.js';
import { type EnvEdit, type EnvVariable, findPeerAddress, isLiteral, joinUrlIn, variableIn } from './env.js';
import type { Project } from './project.js';

interface Setting {
  readonly variable: EnvVariable;
  readonly inContainer: string;
  readonly desired: string;
}

function compareSettings(host: Host, { env, files, containers: { server } }: Project): readonly Setting[] {
  if (server === null || host.role !== 'server') return [];
  const settings: Setting[] = [];
  const sans = variableIn(env, 'K3S_TLS_SAN_LIST');
  // The operator maintains the .env of a project that selects a profile.
  const isTemplated = variableIn(env, 'COMPOSE_PROFILES') === undefined;
  const followsInventory =
    isTemplated && sans !== undefined && isDerivedList(host, sans.value.split(' '), files.get('servers'));
  if (followsInventory && server.tlsSans !== null)
    settings.push({ variable: sans, inContainer: server.tlsSans, desired: host.tlsSans.join(' ') });
  const url = joinUrlIn(env, 'server');
  const written = files.get('join-url');
  if (url !== undefined && written !== undefined)
    settings.push({ variable: url, inContainer: server.joinUrl, desired: serverUrlInEnv(host, written) });
  return settings.filter(({ variable }) => isLiteral(variable));
}

/**
 * Whether the playbook derived this SAN list from an inventory, so that fleet-role may update it. A list was set
 * elsewhere if it lacks the host itself. It also was if it has all declared names and a further one that is not among
 * the `recorded` servers, which would explain it as a former server.
 */
function isDerivedList(host: Host, names: readonly string[], recorded = ''): boolean {
  const declared = declaredNames(host);
  const servers = [...declared, ...recorded.split(' ')];
  const isExtended = declared.every((name) => names.includes(name)) && names.some((name) => !servers.includes(name));
  return names.includes(host.address) && !isExtended;
}

/** The names at which the inventory expects the cluster. A host's own SANs need not have the other servers. */
export function declaredNames({ serverAddresses, tlsSans }: Host): readonly string[] {
  return [...new Set([...serverAddresses, ...tlsSans])];
}

/** The variables whose value in the server container is outdated. */
export function staleServerSettings(host: Host, project: Project): readonly string[] {
  return compareSettings(host, project).flatMap(({ variable, inContainer, desired }) =>
    inContainer === desired ? [] : variable.name,
  );
}

export function editsForServerSettings(host: Host, project: Project): readonly EnvEdit[] {
  return compareSettings(host, project).flatMap(({ variable: { line, name, value }, desired }) =>
    value === desired ? [] : { line, text: `${name}=${desired}` },
  );
}

/** Why a new member would advertise the wrong etcd peer address; null if it would not. */
export function missingPeerAddress(host: Host, { env }: Project): string | null {
  const { role, etcdLan } = host;
  if (role !== 'server' || !etcdLan) return null;
  const address = findPeerAddress(env, host);
  if (address && address === (etcdLan.address ?? address)) return null;
  return "github_runner_cluster_etcd_peers_over_lan is on, but .env does not have this host's K3S_ETCD_PEER_ADDRESS. Declare the host as an eligible agent with its github_runner_cluster_etcd_lan_address. Run the playbook for that host only. Then promote the host in a separate commit.";
}
