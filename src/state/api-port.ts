import { parseJoinUrl } from '../fleet/join-url.js';
import type { JoinFacts } from './endpoints.js';
import { valueOr } from './observation.js';

/** The port on which nodes join a server. The inventory's port applies only if the hosts show no other. */
export function apiPortOf({ hosts, members, state: { desired, observed } }: JoinFacts): number {
  const declared = desired.cluster.settings?.apiPort ?? 6443;
  if (!observed.isLive) return declared;
  const portAtHost = (url: string): number | [] => {
    const target = parseJoinUrl(url);
    return target !== null && hosts.some(({ host }) => host.address.toLowerCase() === target.host) ? target.port : [];
  };
  // Docker or a proxy may publish the server's port under the declared one.
  const answering = [...(observed.endpoints ?? [])].flatMap(([url, { answers }]) =>
    valueOr(answers, false) ? portAtHost(url) : [],
  );
  if (answering.includes(declared)) return declared;
  const serving = hosts.filter(({ name }) => members.apiServers.some((server) => server.name === name));
  const servers = serving.length > 0 ? serving : hosts.filter((host) => host.hasServerData);
  const [listening] = servers.flatMap(({ current }) => current?.apiPort ?? []);
  if (listening !== undefined || hosts.some(({ host }) => host.joinPortVariable)) return listening ?? declared;
  return [...new Set(hosts.map(({ current }) => current?.joinUrl ?? ''))].flatMap(portAtHost)[0] ?? declared;
}
