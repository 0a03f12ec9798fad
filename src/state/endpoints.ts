import { parseJoinUrl } from '../fleet/join-url.js';
import type { HostFacts } from './host-facts.js';
import type { Members } from './members.js';
import { valueOr } from './observation.js';
import type { ClusterState } from './state.js';

export interface JoinFacts {
  readonly hosts: readonly HostFacts[];
  readonly members: Members;
  readonly state: ClusterState;
}

/** Judges the join URLs that are not simply a server's, such as a virtual address, a DNS record or a proxy. */
export class Endpoints {
  readonly #facts: JoinFacts;
  readonly #lasting = new Map<string, boolean>();

  constructor(facts: JoinFacts) {
    this.#facts = facts;
  }

  /** Null if that is not known. */
  answers(url: string): boolean | null {
    const probe = this.#facts.state.observed.endpoints?.get(url);
    return probe === undefined ? null : valueOr(probe.answers, null);
  }

  /** Whether the host can go on joining through the URL. Only positive evidence counts against it. */
  isUsable(url: string, host: HostFacts): boolean {
    if (!this.#lasting.has(url)) this.#lasting.set(url, this.#outlastsChange(url));
    return this.#lasting.get(url) === true && (this.answers(url) !== false || this.#mayReturn(host));
  }

  /** A virtual address goes down with the control plane. A host that has to join now cannot wait for it. */
  #mayReturn(host: HostFacts): boolean {
    const { hosts, state } = this.#facts;
    if (state.intent.recovery !== undefined) return true;
    const isDisturbed = hosts.some((each) => each.isMember && (!each.isHealthyVoter || each.did('start-service')));
    return isDisturbed && host.runningRole === host.desiredRole && !host.needsRejoin && host.node?.ready === true;
  }

  /** False for a URL that leads to one machine only, unless that machine is a server and stays one. */
  #outlastsChange(url: string): boolean {
    const { hosts, members, state } = this.#facts;
    const name = parseJoinUrl(url)?.host;
    if (name === undefined) return false;
    const at = (address: string): HostFacts | undefined =>
      hosts.find(({ host, entry: { before } }) =>
        [host.name, host.nodeName, host.address, before?.address].some((each) => each?.toLowerCase() === address),
      );
    const stays = (host: HostFacts): boolean => host.desiredRole === 'server' && !host.needsRejoin;
    const named = at(name);
    if (named !== undefined) return stays(named) && this.answers(url) === true;
    // The inventory may have dropped the machine of such a Node.
    const owners = [...(members.nodes ?? [])].filter(
      ([node, { addresses }]) => `${name}.`.startsWith(`${node}.`) || addresses?.includes(name),
    );
    if (owners.length === 1) return hosts.some((host) => host.host.nodeName === owners[0]?.[0] && stays(host));
    const reporting = (address: string): HostFacts | undefined => {
      const all = hosts.filter(({ node }) => node?.addresses?.includes(address));
      return all.length === 1 ? all[0] : undefined;
    };
    const resolved = state.observed.endpoints?.get(url)?.addresses.map((each) => at(each) ?? reporting(each)) ?? [];
    // A proxy can run on an agent, so only a departing server counts against a name.
    return (
      resolved.length === 0 ||
      resolved.some(
        (host) => host === undefined || stays(host) || (!host.isMember && host.entry.before?.role !== 'server'),
      )
    );
  }
}
