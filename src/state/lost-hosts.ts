import { addsLostHost } from '../fleet/diff/lost-hosts.js';
import type { Desired, DesiredHost } from './state.js';

/** Whether the edit that the run applies adds the host to `fleet_role_lost_hosts`. */
export function isDeclaredLost({ cluster, base }: Desired, { host }: DesiredHost): boolean {
  return base !== null && addsLostHost(base, cluster, host.name);
}
