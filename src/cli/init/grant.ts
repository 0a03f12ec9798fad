import { isIP } from 'node:net';
import type { Login } from './logins.js';

export const RUNNER_TAG = 'tag:ci';

/**
 * The policy entry that lets the runner reach the hosts over SSH, as JSON. A grant takes addresses and tags, but no
 * MagicDNS names, so `substitute` stands for the hosts in `names`.
 */
export function sshGrant(logins: readonly Login[], substitute: string): { grant: string; names: readonly string[] } {
  const direct = logins.filter(({ jumps }) => jumps.length === 0);
  const hosts = [...new Set(direct.map(({ host }) => host))];
  const names = hosts.filter((host) => isIP(host) === 0);
  const dst = [...hosts.filter((host) => isIP(host) !== 0), ...(names.length === 0 ? [] : [substitute])];
  const ip = [...new Set(direct.map(({ port }) => `tcp:${port}`))];
  return { grant: JSON.stringify({ src: [RUNNER_TAG], dst, ip }), names };
}
