import { parseJoinUrl } from '../../fleet/join-urls.js';
import type { ClusterState } from '../cluster-state.js';
import type { Members } from '../etcd/members.js';
import type { HostFacts } from '../host-facts.js';
import { valueOr } from '../observed/known.js';

// An endpoint is a join URL that is not simply a server's address, such as a virtual address, a DNS record or a proxy.
// A host keeps joining through one unless there is evidence that it is down, or that it will stop working.
//
// For example, the agents join through https://k3s.lan:6443, and an edit demotes n1. If that name resolves only to n1,
// the URL has to be replaced. If it resolves to an address that no host has, it is taken for a load balancer, and kept.

/** The parts of `Facts` that join URLs depend on. */
export interface JoinFacts {
  readonly hosts: readonly HostFacts[];
  readonly members: Members;
  readonly state: ClusterState;
}

/** Judges the endpoints of one cluster. */
export class Endpoints {
  readonly #facts: JoinFacts;
  /** The results of `#outlastsChange`, by URL. */
  readonly #lasting = new Map<string, boolean>();

  constructor(facts: JoinFacts) {
    this.#facts = facts;
  }

  /** Whether the URL answered a connection attempt; null if that is not known. */
  answers(url: string): boolean | null {
    const probe = this.#facts.state.observed.endpoints?.get(url);
    return probe === undefined ? null : valueOr(probe.answers, null);
  }

  /** Whether the host can go on joining through the URL. Only positive evidence counts against it. */
  isUsable(url: string, host: HostFacts): boolean {
    if (!this.#lasting.has(url)) this.#lasting.set(url, this.#outlastsChange(url));
    if (!this.#lasting.get(url)) return false;
    return this.answers(url) !== false || this.#canWaitForEndpoint(host);
  }

  /**
   * A virtual address goes down with the control plane, and may return with it. A working node can wait for that, but a
   * host that has to join now cannot.
   */
  #canWaitForEndpoint(host: HostFacts): boolean {
    const { hosts, state } = this.#facts;
    if (state.intent.recovery !== undefined) return true;
    const isControlPlaneDisturbed = hosts.some(
      (each) => each.isMember && (!each.isHealthyVoter || each.did('start-service')),
    );
    return (
      isControlPlaneDisturbed && host.runningRole === host.desiredRole && !host.needsRejoin && host.node?.ready === true
    );
  }

  /** False for a URL that leads to one machine only, unless that machine is a server and stays one. */
  #outlastsChange(url: string): boolean {
    const { hosts, members, state } = this.#facts;
    const name = parseJoinUrl(url)?.host;
    if (name === undefined) return false;

    const namedHost = this.#findHostCalled(name);
    if (namedHost !== undefined) return staysServer(namedHost) && this.answers(url) === true;

    // The URL may name a Node whose machine the inventory has dropped.
    const [namedNode, ...otherNodes] = [...(members.nodes ?? [])]
      .filter(([node, { addresses }]) => `${name}.`.startsWith(`${node}.`) || addresses?.includes(name))
      .map(([node]) => node);
    if (namedNode !== undefined && otherNodes.length === 0) {
      return hosts.some((host) => host.host.nodeName === namedNode && staysServer(host));
    }

    // Any other name is judged by the addresses that it resolves to. A proxy can run on an agent, so the name fails
    // only if all of them belong to departing servers.
    const addresses = state.observed.endpoints?.get(url)?.addresses ?? [];
    const leadsToDepartingServer = (address: string): boolean => {
      const host = this.#findHostCalled(address) ?? this.#findOnlyHostReporting(address);
      return host !== undefined && !staysServer(host) && (host.isMember || host.entry.before?.role === 'server');
    };
    return addresses.length === 0 || !addresses.every(leadsToDepartingServer);
  }

  /** The host that has this inventory name, node name or address, or had this address before the edit. */
  #findHostCalled(name: string): HostFacts | undefined {
    return this.#facts.hosts.find(({ host, entry: { before } }) =>
      [host.name, host.nodeName, host.address, before?.address].some((each) => each?.toLowerCase() === name),
    );
  }

  #findOnlyHostReporting(address: string): HostFacts | undefined {
    const reporting = this.#facts.hosts.filter(({ node }) => node?.addresses?.includes(address));
    return reporting.length === 1 ? reporting[0] : undefined;
  }
}

function staysServer(host: HostFacts): boolean {
  return host.desiredRole === 'server' && !host.needsRejoin;
}
