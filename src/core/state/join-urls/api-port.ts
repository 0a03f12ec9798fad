import { parseJoinUrl } from '#core/fleet/join-urls.js';
import { valueOr } from '../observed/known.js';
import type { JoinFacts } from './endpoints.js';

/**
 * The port on which nodes join a server. The inventory's port applies only if the hosts show no other. For example, if
 * the inventory has no port and the servers listen on 7443, new join URLs get 7443.
 */
export function inferApiPort({ hosts, members, state: { desired, observed } }: JoinFacts): number {
  const declared = desired.cluster.settings?.apiPort ?? 6443;
  if (!observed.isLive) return declared;
  // The port of a load balancer says nothing about the servers, so only URLs with a host's address count.
  const portsIn = (urls: readonly string[]): readonly number[] =>
    urls
      .flatMap((url) => parseJoinUrl(url) ?? [])
      .filter((target) => hosts.some(({ host }) => host.address.toLowerCase() === target.host))
      .map(({ port }) => port);

  // Docker or a proxy may publish the server's port under the declared one.
  const answering = [...(observed.endpoints ?? [])].filter(([, { answers }]) => valueOr(answers, false));
  if (portsIn(answering.map(([url]) => url)).includes(declared)) return declared;

  const serving = hosts.filter(({ name }) => members.servesApi(name));
  const servers = serving.length > 0 ? serving : hosts.filter((host) => host.hasServerData);
  const [listening] = servers.flatMap(({ current }) => current?.apiPort ?? []);
  if (listening !== undefined) return listening;

  // No server shows its port. A port that the inventory sets explicitly comes before that of the existing join URLs.
  if (hosts.some(({ host }) => host.joinPortVariable)) return declared;
  const joinUrls = new Set(hosts.map(({ current }) => current?.joinUrl ?? ''));
  return portsIn([...joinUrls])[0] ?? declared;
}
