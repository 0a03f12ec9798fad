import type { Host } from './fleet.js';
import { ENDPOINT_VARIABLES, PREFIX, ROLE_SOURCE } from './variables.js';

/** 100.64.0.0/10 and Tailscale's IPv6 prefix. */
const MESH_ADDRESS = /^(?:100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.|fd7a:115c:a1e0:)/;

export function isMeshAddress(address: string): boolean {
  return MESH_ADDRESS.test(address);
}

/** Whether a host's node address is only assumed from its SSH address, which other nodes may be unable to reach. */
export function isAddressAssumed({ sources, address }: Host): boolean {
  return (
    sources.has(ROLE_SOURCE) &&
    !sources.has(`${PREFIX}node_address`) &&
    !sources.has(`${PREFIX}tailnet_domain`) &&
    !ENDPOINT_VARIABLES.some((name) => sources.get(name)?.value === address)
  );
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
