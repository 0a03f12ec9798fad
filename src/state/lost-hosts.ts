import type { Desired, DesiredHost } from './state.js';

/**
 * Whether this edit adds the host to `fleet_role_lost_hosts`. A name that was there before is a promise about an earlier
 * outage. An invalid base was never applied, so its names have not been used up.
 */
export function isDeclaredLost({ cluster, base }: Desired, { host }: DesiredHost): boolean {
  if (base === null || !cluster.lostHosts?.includes(host.name)) return false;
  return !(base.valid && base.lostHosts?.includes(host.name));
}
