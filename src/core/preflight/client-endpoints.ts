import { parseJoinUrl } from '#core/fleet/join-urls.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { type CheckResult, createResultBuilder } from './check.js';
import type { Scope } from './scope.js';

const result = createResultBuilder('client-endpoints');

/**
 * Warns if a server that stops serving the API is likely to be where clients connect.
 *
 * Kubeconfigs and load balancers cannot be observed. Provisioning tools give them the endpoint that the nodes join, so
 * this check needs only the inventory.
 */
export function checkClientEndpoints(scope: Scope): readonly CheckResult[] {
  const stopping = scope.changing.filter((host) => stopsServingApi(scope, host));
  if (stopping.length === 0) return [];
  const endpoints = findEndpoints(scope);
  return stopping.map((host) => checkServer(host, endpoints));
}

function stopsServingApi(scope: Scope, host: HostFacts): boolean {
  if (host.member !== 'voter') return false;
  return host.desiredRole === 'server' ? takesOut(scope, host) : scope.has(host, 'confirm-removed');
}

/** What the join URLs led to before the edit. */
interface Endpoints {
  readonly servers: readonly string[];
  /** The first address that is no host's own, and so may be a load balancer or a DNS record. */
  readonly shared: string | undefined;
}

function findEndpoints({ facts }: Scope): Endpoints {
  const urls = [
    ...new Set(facts.hosts.flatMap(({ entry: { before } }) => (!before?.bootstrap && before?.joinUrl) || [])),
  ];
  const targets = urls.map((url) => facts.joinUrls.targetOf(url)?.name);
  const shared = urls.find((_, index) => targets[index] === undefined);
  return { servers: targets.filter((name) => name !== undefined), shared: parseJoinUrl(shared ?? '')?.host };
}

function checkServer({ name, entry, desiredRole }: HostFacts, { servers, shared }: Endpoints): CheckResult {
  const host = entry.before ?? entry.host;
  const isEndpoint = servers.includes(name) || (host.bootstrap && shared === undefined);
  const isTemporary = desiredRole === 'server';
  if (isEndpoint && isTemporary) {
    const evidence = `While ${name} is off, kubeconfigs that point to it fail.`;
    return result('warning', [name], evidence, 'Use another server meanwhile.');
  }
  if (isEndpoint) {
    const evidence = `${name} will no longer be a server, and kubeconfigs are likely to point to it.`;
    return result('warning', [name], evidence, 'Point kubeconfigs and any load balancer to a remaining server.');
  }
  if (shared === undefined || isTemporary) return result('pass', [name], `${name} is not the cluster's API endpoint.`);
  const evidence = `${name} will no longer be a server, and may be a backend of ${shared}.`;
  const fix = `If that is a load balancer or a DNS record, update it, and any kubeconfigs that point to ${name}.`;
  return result('warning', [name], evidence, fix);
}

/** With fewer than three servers, the API is down anyway while one is off, which the check `api-outage` reports. */
function takesOut(scope: Scope, host: HostFacts): boolean {
  return scope.has(host, 'take-out') && scope.servers.length >= 3;
}
