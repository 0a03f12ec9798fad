import { isIP } from 'node:net';
import { directConnections, type Login } from '../access/logins.js';

/** The tag with which the workflow's runner joins the mesh network. */
export const RUNNER_TAG = 'tag:ci';

/**
 * The entry for a Tailscale or Headscale policy that lets the runner reach the hosts over SSH, as JSON. A grant takes
 * addresses and tags, but no MagicDNS names. The hosts that have only a name are therefore returned as `names`, and
 * `substitute` stands for them in the grant.
 */
export function sshGrant(logins: readonly Login[], substitute: string): { grant: string; names: readonly string[] } {
  const direct = directConnections(logins);
  const hosts = [...new Set(direct.map(({ host }) => host))];
  const names = hosts.filter((host) => isIP(host) === 0);
  const dst = [...hosts.filter((host) => isIP(host) !== 0), ...(names.length === 0 ? [] : [substitute])];
  const ip = [...new Set(direct.map(({ port }) => `tcp:${port}`))];
  return { grant: JSON.stringify({ src: [RUNNER_TAG], dst, ip }), names };
}
