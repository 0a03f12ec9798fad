import { memoize } from '#core/cache/memoize.js';
import type { Facts } from './facts.js';

/**
 * The hosts that `fleet-role drain` has taken out of service, and `uncordon` has not returned yet. They may still be
 * running. The list is kept, because the planner asks for it once per host.
 */
export const listTakenOutHosts = memoize(({ hosts }: Facts) => hosts.filter((host) => host.isTakenOut));
