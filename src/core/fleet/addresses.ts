import type { Host } from './fleet.js';
import { ENDPOINT_VARIABLES, PREFIX, ROLE_SOURCE } from './variables.js';

/** 100.64.0.0/10 and Tailscale's IPv6 prefix. */
const MESH_ADDRESS = /^(?:100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.|fd7a:115c:a1e0:)/;

export function isMeshAddress(address: string): boolean {
  return MESH_ADDRESS.test(address);
}

/** Whether the inventory has no other address for the host than its SSH address. */
export function hasOnlySshAddress({ sources }: Host): boolean {
  return sources.has(ROLE_SOURCE) && !sources.has(`${PREFIX}node_address`) && !sources.has(`${PREFIX}tailnet_domain`);
}

/**
 * Whether a host's node address is only assumed from its SSH address, which other nodes may be unable to reach. It is
 * not if the inventory also tells the nodes to join through that address.
 */
export function isAddressAssumed(host: Host): boolean {
  const isEndpoint = ENDPOINT_VARIABLES.some((name) => host.sources.get(name)?.value === host.address);
  return hasOnlySshAddress(host) && !isEndpoint;
}

/** Whether a server's node address changed only as a side effect of a new SSH address. */
export function hasNewSshAddress(before: Host, host: Host): boolean {
  return (
    before.address !== host.address &&
    before.connection.host !== host.connection.host &&
    before.role === 'server' &&
    host.role === 'server' &&
    isAddressAssumed(host)
  );
}
