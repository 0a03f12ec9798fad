import type { Vpn } from '../fleet/known-issues.js';
import { isMeshAddress } from '../fleet/mesh-address.js';
import { checkUpgradePath, type Exposures, exposuresByRole, type UpgradeFault } from '../fleet/upgrade-path.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { memoize } from './memoize.js';

export function vpnOf({ members }: Facts, host: HostFacts | undefined): Vpn {
  if (!host?.node) return undefined;
  if (host.node.vpn === undefined) return null;
  const addresses = members.memberOf(host.host)?.addresses ?? [];
  return { ...host.node.vpn, hasEtcdOnLan: addresses.length > 0 && !addresses.some(isMeshAddress) };
}

export const observedExposures = memoize(
  (facts: Facts): Exposures =>
    exposuresByRole(
      facts.hosts.map(({ host }) => host),
      ({ name }) => vpnOf(facts, facts.host(name)),
    ),
);

/** Why the host cannot go from the version that it runs to the declared one. Empty if either is unknown. */
export function upgradeFaultsOf(facts: Facts, { host, node, isMember }: HostFacts): readonly UpgradeFault[] {
  return checkUpgradePath(node?.version ?? '', host.k3sVersion?.text ?? '', isMember, observedExposures(facts));
}
