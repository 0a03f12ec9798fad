import { isMeshAddress } from '#core/fleet/addresses.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { unknown, valueOr } from '#core/state/observed/known.js';
import {
  type ClusterEvidence,
  type Endpoint,
  formatEndpoint,
  type HostProbes,
  measured,
  type PortState,
} from '#core/state/observed/preflight-evidence.js';
import { type CheckResult, createResultBuilder } from './check.js';
import { canProbe, isRunning, type Scope } from './scope.js';

// The check `ports`. A new server that cannot reach its peers would fail only after its drain, so the connections
// are tested first. `listRoutes` lists them, the probes try each one from its host, and `checkPorts` judges the outcomes.
//
// For example, before n4 is promoted, n1 connects to port 2380 on n4. Nothing listens there yet, so "refused" proves
// that the path is open. A timeout shows a firewall, and a successful connection shows that another process has the
// port.

const result = createResultBuilder('ports');
const ETCD_PORTS = [2379, 2380];

/** A connection that a host's new role needs. */
export interface Route {
  /** The host whose new role needs it. This and `from` are inventory names. */
  readonly neededBy: string;
  readonly from: string;
  /** The destination's inventory name, or a description. */
  readonly to: string;
  readonly endpoint: Endpoint;
  /** True if something must listen there now, false if nothing may, and null if it does not matter. */
  readonly listens: boolean | null;
}

/** The connections to test: to each new join URL, and in both directions between each new server and every other. */
export function listRoutes(scope: Scope, cluster: ClusterEvidence): readonly Route[] {
  const { joining, servers, changing } = scope;
  if (cluster.apiPort.kind === 'unknown') return [];
  const apiPort = cluster.apiPort.value;
  const between = (newServer: HostFacts, from: HostFacts, to: HostFacts): readonly Route[] => {
    const host = findEtcdAddress(scope, cluster, to);
    if (host === null || from === to || !isConnected(scope, from) || !isConnected(scope, to)) return [];
    const ends = { neededBy: newServer.name, from: from.name, to: to.name };
    const listens = expectsEtcdListener(to);
    return [
      // `bind-address` can move the API to another address, and an agent's embedded registry uses this port too.
      { ...ends, endpoint: { host, port: apiPort }, listens: null },
      ...ETCD_PORTS.map((port) => ({ ...ends, endpoint: { host, port }, listens })),
    ];
  };
  const joinRoutes = changing.filter((host) => isConnected(scope, host)).flatMap((host) => joinRoute(scope, host));
  const peerRoutes = joining.flatMap((host) => {
    const outgoing = [...servers, ...joining].flatMap((peer) => between(host, host, peer));
    const incoming = servers.flatMap((peer) => between(host, peer, host));
    return [...outgoing, ...incoming];
  });
  return [...joinRoutes, ...peerRoutes];
}

function expectsEtcdListener(host: HostFacts): Route['listens'] {
  if (host.isHealthyVoter) return true;
  // A server that is joining or failing may or may not have started etcd.
  if (host.isUp('server') && !host.isOnSqlite) return null;
  return false;
}

function joinRoute(scope: Scope, host: HostFacts): readonly Route[] {
  const prepare = scope.stepsOf(host).find((step) => step.action === 'prepare-service');
  const endpoint = parseJoinUrl(prepare?.joinUrl ?? '');
  if (prepare === undefined || endpoint === null) return [];
  // The URL may lead to a server that an earlier step starts.
  const earlier = scope.steps.slice(0, scope.steps.indexOf(prepare));
  const listens = earlier.some(({ action }) => action === 'await-voter') ? null : true;
  return [{ neededBy: host.name, from: host.name, to: 'its join URL', endpoint, listens }];
}

/**
 * Whether the host is on the cluster's network now. k3s or its entrypoint starts a mesh, so that needs a running k3s.
 */
function isConnected({ facts }: Scope, host: HostFacts): boolean {
  const addresses = facts.members.all.flatMap((member) => member.addresses);
  const isDirect = addresses.length > 0 && !addresses.some(isMeshAddress);
  return isRunning(host) || (canProbe(host) && isDirect);
}

/** The address on which the host's etcd member listens, or will. The inventory's address may be for SSH only. */
function findEtcdAddress({ facts }: Scope, { addresses }: ClusterEvidence, host: HostFacts): string | null {
  const peerAddress = host.isHealthyVoter ? facts.members.memberOf(host.host)?.addresses[0] : undefined;
  const nodeAddress = valueOr(addresses, null)?.get(host.host.nodeName ?? '');
  // A Node that is not Ready may have the address of a machine that was replaced.
  const isCurrent = (host.node?.ready && isRunning(host)) || nodeAddress === host.host.address;
  return peerAddress ?? host.host.etcdLan?.address ?? (isCurrent ? nodeAddress : null) ?? null;
}

export function checkPorts(scope: Scope, cluster: ClusterEvidence, probes: HostProbes): readonly CheckResult[] {
  const routes = Map.groupBy(listRoutes(scope, cluster), ({ neededBy }) => neededBy);
  const missing = [cluster.addresses, cluster.apiPort].find((each) => each.kind === 'unknown');
  return scope.changing.flatMap((host) => {
    const { name } = host;
    const joins = scope.joining.includes(host);
    if (missing !== undefined && (joins || scope.has(host, 'prepare-service'))) {
      const evidence = `The addresses to test for ${name} could not be read: ${missing.why}.`;
      const fix = 'Check that "kubectl get nodes" works on a server.';
      return { ...result('unknown', [name], evidence, fix), apiError: missing.why };
    }
    const own = routes.get(name) ?? [];
    const problems = checkRoutes(name, own, probes);
    if (problems.length > 0) return problems;
    const wasIncomingTested = own.some(({ to }) => to === name);
    if (joins && !wasIncomingTested) {
      if (scope.isStoppedForChange(host)) return [];
      const direction = own.length === 0 ? 'to and from' : 'to';
      const evidence = `Connections ${direction} ${name} were not tested, because it is not a running node.`;
      const fix = 'Make sure that the API port and TCP ports 2379 and 2380 are open between all servers.';
      return result('warning', [name], evidence, fix);
    }
    if (own.length === 0) return [];
    const evidence = joins
      ? `The API and etcd ports are reachable in both directions between ${name} and the other servers.`
      : `${name} can reach its join URL.`;
    return result('pass', [name], evidence);
  });
}

const OPEN_FIREWALL = 'Allow these connections in the firewalls of both hosts and of the network between them.';
const FAULTS: Readonly<Record<PortState, { readonly cause: string; readonly fix: string }>> = {
  filtered: { cause: 'Connections time out (filtered)', fix: OPEN_FIREWALL },
  rejected: { cause: 'Connections are rejected by a firewall or have no route', fix: OPEN_FIREWALL },
  refused: {
    cause: 'Connections are refused where a server should be listening',
    fix: 'Check the address, and remove any firewall rule that rejects the port.',
  },
  unresolved: { cause: 'A name cannot be resolved', fix: "Correct the name or the host's DNS settings." },
  open: { cause: 'Another process already listens on an etcd port', fix: 'Stop that process, or change its port.' },
};

/** Returns one result for each kind of fault. */
function checkRoutes(hostName: string, routes: readonly Route[], probes: HostProbes): readonly CheckResult[] {
  const faults = routes.flatMap(({ from, to, endpoint, listens }) => {
    const address = formatEndpoint(endpoint);
    const state = measured(probes, from, ({ ports }) => ports.get(address) ?? unknown('the port was not probed'));
    const value = valueOr(state, null);
    const isAsExpected = (value === 'open' && listens !== false) || (value === 'refused' && listens !== true);
    if (isAsExpected) return [];
    return { state, value, text: `from ${from} to ${to} (${address})` };
  });
  return [...Map.groupBy(faults, ({ value }) => value).values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    if (first.state.kind === 'unknown') {
      const evidence = `The connection ${first.text} could not be tested: ${first.state.why}.`;
      return result('unknown', [hostName], evidence, 'Install bash on the host, or BusyBox wget in the k3s container.');
    }
    const { cause, fix } = FAULTS[first.state.value];
    return result('failure', [hostName], `${cause}: ${group.map(({ text }) => text).join(', ')}.`, fix);
  });
}
