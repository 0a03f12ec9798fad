import type { Facts } from './facts.js';
import { memoize } from './memoize.js';

export const takenOutHosts = memoize(({ hosts }: Facts) => hosts.filter((host) => host.isTakenOut));
