import type { Host, Role } from '../fleet.js';
import { PREFIX, ROLE_SOURCE } from '../variables.js';
import { isCollectionComposeHost } from './collection-override.js';

// The settings that exadev.github_runner derives from the roles and passes to a container as variables. Compose
// recreates a container whose variables have changed, so each of them can make a move restart other nodes.

export const TLS_SANS = `${PREFIX}tls_sans`;
export const DOMAIN = `${PREFIX}tailnet_domain`;

/**
 * A template for the host's own address, derived as the collection's filter cluster_topology does. By default, the TLS
 * SANs of each server list all servers, and so change with every move. A client asks a server only for that server's
 * name, so the own address is enough, and it depends on no other host.
 */
export const OWN_ADDRESS = `{{ ${PREFIX}node_address | default(${PREFIX}node_name | default(inventory_hostname, true) ~ ('.' ~ ${DOMAIN} if ${DOMAIN} | default('') else ''), true) }}`;

/** Whether a move changes the SANs of these hosts' containers, and `OWN_ADDRESS` for all of them would end that. */
export function wouldOwnSansHelp(hosts: readonly Host[]): boolean {
  // The playbook rejects a list that lacks the server's node name.
  const canUseOwn = ({ sources, address, nodeName }: Host): boolean =>
    !sources.has(ROLE_SOURCE) && !sources.has(TLS_SANS) && address.includes(nodeName ?? '');
  // The default list has every eligible host already.
  return hosts.some(isCollectionComposeHost) && hosts.every(canUseOwn) && hosts.some(({ eligible }) => !eligible);
}

/** The collection gives its bootstrap server no URL in .env unless one is declared. The join-url file applies there. */
export function serverUrlInEnv(host: Host, url: string): string {
  return host.bootstrap && !host.serverUrl ? '' : url;
}

/** The join URL that a container of this role gets when it is recreated. */
export function urlForContainer(host: Host, role: Role, joinUrl: string): string {
  return role === 'server' ? serverUrlInEnv(host, joinUrl) : joinUrl;
}
