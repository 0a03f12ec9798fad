import type { Host } from '../fleet/fleet.js';
import { parseJoinUrl } from '../fleet/join-url.js';
import type { HostFacts } from '../state/host-facts.js';
import { type CheckResult, resultsOf } from './check.js';
import type { Scope } from './scope.js';

const result = resultsOf('client-endpoints');

/**
 * Kubeconfigs and load balancers cannot be observed. Provisioning tools give them the endpoint that the nodes join, so
 * this check needs only the inventory.
 */
export function checkClientEndpoints(scope: Scope): readonly CheckResult[] {
  const leaving = scope.changing.filter(
    (host) =>
      host.member === 'voter' &&
      (host.desiredRole === 'server' ? takesOut(scope, host) : scope.has(host, 'confirm-removed')),
  );
  if (leaving.length === 0) return [];
  const before = scope.facts.hosts.map(({ entry }) => entry.before ?? entry.host);
  const urls = scope.facts.hosts.map(({ entry: { before } }) => (before?.bootstrap ? null : before?.joinUrl));
  const endpoints = [...new Set(urls.flatMap((url) => parseJoinUrl(url ?? '')?.host ?? []))];
  const shared = endpoints.find((endpoint) => !before.some((host) => isAt(host, endpoint)));
  return leaving.map(({ name, entry, desiredRole }) => {
    const host = entry.before ?? entry.host;
    const isEndpoint = endpoints.some((endpoint) => isAt(host, endpoint)) || (host.bootstrap && shared === undefined);
    const returns = desiredRole === 'server';
    if (isEndpoint && returns)
      return result(
        'warning',
        [name],
        `While ${name} is off, kubeconfigs that point to it fail.`,
        'Use another server meanwhile.',
      );
    if (isEndpoint) {
      const evidence = `${name} stops serving the API, and kubeconfigs are likely to point to it.`;
      return result('warning', [name], evidence, 'Point kubeconfigs and any load balancer to a remaining server.');
    }
    if (shared === undefined || returns) return result('pass', [name], `${name} is not the cluster's API endpoint.`);
    const evidence = `${name} stops serving the API, and may be a backend of ${shared}.`;
    const fix = `If that is a load balancer or a DNS record, update it, and any kubeconfigs that point to ${name}.`;
    return result('warning', [name], evidence, fix);
  });
}

/** With fewer than three servers, no other one could serve the clients. */
function takesOut(scope: Scope, host: HostFacts): boolean {
  return scope.has(host, 'take-out') && scope.servers.length >= 3;
}

function isAt({ name, nodeName, address }: Host, endpoint: string): boolean {
  return [name, nodeName, address].some((each) => each !== null && `${endpoint}.`.startsWith(`${each.toLowerCase()}.`));
}
