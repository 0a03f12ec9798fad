import { findHostAt, isIpAddress } from '#core/fleet/host-aliases.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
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

    // The URL may name a machine that the inventory has dropped. After a recovery, it may still run the old cluster.
    if (state.desired.cluster.lostHosts?.some((lost) => `${name}.`.startsWith(`${lost}.`))) return false;
    const [namedNode, ...otherNodes] = [...(members.nodes ?? [])]
      .filter(([node, { addresses }]) => `${name}.`.startsWith(`${node}.`) || addresses?.includes(name))
      .map(([node]) => node);
    if (namedNode !== undefined && otherNodes.length === 0) {
      return hosts.some((host) => host.host.nodeName === namedNode && staysServer(host));
    }

    const hostAt = (address: string): HostFacts | undefined =>
      this.#findHostCalled(address) ?? this.#findOnlyHostReporting(address);
    return this.#findDepartingServerAt(url, hostAt) === undefined;
  }

  /**
   * A server that a DNS name resolves to, if all its addresses belong to departing servers. A proxy can run on an agent,
   * so any other address keeps the name usable.
   */
  #findDepartingServerAt(url: string, hostAt: (address: string) => HostFacts | undefined): HostFacts | undefined {
    const hosts = (this.#facts.state.observed.endpoints?.get(url)?.addresses ?? []).map(hostAt);
    return hosts.every((host) => host && !staysServer(host) && isOrWasMember(host)) ? hosts[0] : undefined;
  }

  /**
   * The host whose own address is in a URL that the inventory declares. `named` is the host whose node name begins it.
   *
   * The Node that holds a virtual address may report it, so a server's etcd peer address counts in place of its Node's.
   * A URL is probed only if it leads to no known server, so one that answers is shared, whatever it is called.
   */
  findOwner(url: string, named: HostFacts | undefined): HostFacts | undefined {
    const { hosts, state } = this.#facts;
    const name = parseJoinUrl(url)?.host ?? '';
    const hostAt = (address: string): HostFacts | undefined =>
      this.#findMemberAt(address) ??
      this.#findHostCalled(address) ??
      hosts.find((host) => !host.isMember && host.node?.address === address);
    const server =
      this.#findMemberAt(name) ?? (isIpAddress(name) ? undefined : this.#findDepartingServerAt(url, hostAt));
    if (server !== undefined || this.answers(url) === true) return server;
    const owner = hostAt(name) ?? named;
    // An offline plan cannot probe, so it has to assume that a proxy answers there.
    return !state.observed.isLive && owner && mayRunProxy(owner) ? undefined : owner;
  }

  #findMemberAt(address: string): HostFacts | undefined {
    const { hosts, members } = this.#facts;
    const [member, ...others] = members.all.filter(({ addresses }) => addresses.includes(address));
    return member && others.length === 0 ? hosts.find(({ name }) => name === members.hostOf(member)) : undefined;
  }

  /** The host to which the inventory gives this name or address, or which had this address before the edit. */
  #findHostCalled(name: string): HostFacts | undefined {
    const { hosts } = this.#facts;
    const owner = findHostAt(
      hosts.map(({ host }) => host),
      name,
    );
    return hosts.find(({ host, entry }) => (owner ? host === owner : entry.before?.address.toLowerCase() === name));
  }

  #findOnlyHostReporting(address: string): HostFacts | undefined {
    const reporting = this.#facts.hosts.filter(({ node }) => node?.addresses?.includes(address));
    return reporting.length === 1 ? reporting[0] : undefined;
  }
}

/** A join URL that leads to a host which has only ever been an agent can work only through a proxy there. */
export function mayRunProxy(host: HostFacts): boolean {
  return host.desiredRole === 'agent' && !isOrWasMember(host);
}

function isOrWasMember({ isMember, entry }: HostFacts): boolean {
  return isMember || entry.before?.role === 'server';
}

function staysServer(host: HostFacts): boolean {
  return host.desiredRole === 'server' && !host.needsRejoin;
}
