import type { Host } from './fleet.js';
import { ENDPOINT_VARIABLES, PREFIX, ROLE_SOURCE } from './variables.js';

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
