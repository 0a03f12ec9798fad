// A playbook can load settings from files that fleet-role does not see, so a default is only an assumption.

import type { Cluster, Host } from '../fleet.js';
import { ENDPOINT_VARIABLES, PREFIX } from '../variables.js';

export const DATASTORE = `${PREFIX}datastore`;

export function setsEndpoint({ sources }: Host, variables: readonly string[] = ENDPOINT_VARIABLES): boolean {
  return variables.some((name) => !['', 'null'].includes(sources.get(name)?.value ?? ''));
}

/**
 * Whether the inventory declares no join address for the host, so that the bootstrap server's is assumed. The bootstrap
 * server never has one, so for it the other hosts decide.
 */
export function isJoinAddressAssumed({ hosts }: Cluster, host: Host): boolean {
  const isDeclared = (each: Host): boolean =>
    Boolean(each.joinAddressVariable) ||
    each.serverUrl !== null ||
    (each.connectionProblem === null && setsEndpoint(each));
  return !(host.bootstrap ? hosts.some(isDeclared) : isDeclared(host));
}

export function setsDatastore({ hosts }: Cluster): boolean {
  return hosts.some(({ sources }) => sources.has(DATASTORE));
}

export function isSqliteAssumed(cluster: Cluster): boolean {
  return cluster.datastore === 'sqlite' && !setsDatastore(cluster);
}
