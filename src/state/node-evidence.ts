import type { Host } from '../fleet/fleet.js';
import type { Member, NodeObservation } from './observation.js';
import type { DesiredHost } from './state.js';

// What the inventory and the cluster say about a host's node name, without asking the host.

/** How much each sign counts. A kubelet can change the address of its Node, but not that of an etcd member. */
export const WEIGHT = { memberAddress: 4, nodeAddress: 2, name: 1 } as const;

/** The managed cluster's lists. */
export interface NodeLists {
  readonly all: readonly Member[];
  /** Null if the Nodes could not be listed. */
  readonly nodes: ReadonlyMap<string, NodeObservation> | null;
}

/** k3s lowercases the hostname, and either name may include a domain. */
const shortName = (name: string): string => name.toLowerCase().split('.')[0] ?? '';

/** Whether the inventory calls the host by this node name, or did so before the edit. */
export function isNamedLike({ host, before }: Pick<DesiredHost, 'host' | 'before'>, node: string): boolean {
  return [host, before ?? host].some(({ name }) => {
    const own = name.toLowerCase();
    return own === node || shortName(own) === node || own === shortName(node);
  });
}

export class NodeEvidence {
  /** The names of all Nodes and members. */
  readonly registered: ReadonlySet<string>;
  readonly #weights = new Map<string, ReadonlyMap<string, number>>();
  readonly #hostsByNode = new Map<string, DesiredHost[]>();

  constructor(hosts: readonly DesiredHost[], { all: members, nodes }: NodeLists) {
    this.registered = new Set([...members.flatMap(({ nodeName }) => nodeName ?? []), ...(nodes?.keys() ?? [])]);
    const byShortName = Map.groupBy(this.registered, shortName);
    const addressOf = ({ address }: Host): string => address.toLowerCase();
    // Hosts behind one NAT gateway have the same address, which then identifies none of them.
    const users = Map.groupBy(
      hosts.filter(({ addressTakenBy }) => addressTakenBy === undefined),
      ({ host }) => addressOf(host),
    );
    const formerUsers = Map.groupBy(hosts, ({ host, before }) => addressOf(before ?? host));
    const nodeAt = nodesByAddress(nodes);
    for (const entry of hosts) {
      const [now, former] = [addressOf(entry.host), addressOf(entry.before ?? entry.host)];
      const addresses = [
        ...(users.get(now)?.length === 1 && entry.addressTakenBy === undefined ? [now] : []),
        ...(formerUsers.get(former)?.length === 1 ? [former] : []),
      ];
      // After a renumbering, a member keeps its former address, which another host may have by now.
      const peerAddresses = addresses.filter((each) => each === former || !formerUsers.has(each));
      const weights = new Map<string, number>();
      const add = (names: readonly (string | null | undefined)[], weight: number): void => {
        for (const name of new Set(names)) if (name) weights.set(name, (weights.get(name) ?? 0) + weight);
      };
      const own = members.filter((member) => member.addresses.some((each) => peerAddresses.includes(each)));
      add(
        own.map(({ nodeName }) => nodeName),
        WEIGHT.memberAddress,
      );
      // A working Node at an address that has passed to another host is that host's.
      const isOwn = (node?: string): boolean => entry.addressTakenBy === undefined || !nodes?.get(node ?? '')?.ready;
      add(addresses.map((each) => nodeAt.get(each)).filter(isOwn), WEIGHT.nodeAddress);
      const similar = [entry.host, entry.before ?? entry.host].flatMap(
        ({ name }) => byShortName.get(shortName(name)) ?? [],
      );
      add(
        similar.filter((name) => isNamedLike(entry, name)),
        WEIGHT.name,
      );
      this.#weights.set(entry.host.name, weights);
      for (const name of weights.keys()) this.#hostsByNode.set(name, [...this.hostsFor(name), entry]);
    }
  }

  /** The sum of the signs that the host is this node; 0 if there is none. */
  weight({ host }: DesiredHost, node: string): number {
    return this.#weights.get(host.name)?.get(node) ?? 0;
  }

  /** The registered names for which the host has any sign, likeliest first. */
  nodesFor({ host }: DesiredHost): readonly string[] {
    return [...(this.#weights.get(host.name) ?? [])].toSorted(([, a], [, b]) => b - a).map(([name]) => name);
  }

  /** The hosts that have any sign of being this node. */
  hostsFor(node: string): readonly DesiredHost[] {
    return this.#hostsByNode.get(node) ?? [];
  }
}

/** An address that several working Nodes report is that of a NAT gateway. A Node that is gone may have passed its own on. */
function nodesByAddress(nodes: NodeLists['nodes']): ReadonlyMap<string, string | undefined> {
  const reports = [...(nodes ?? [])].flatMap(([name, { addresses, ready }]) =>
    [...new Set(addresses)].map((address) => ({ name, address, ready })),
  );
  return new Map(
    [...Map.groupBy(reports, ({ address }) => address.toLowerCase())].map(([address, all]) => {
      const owners = all.length === 1 ? all : all.filter(({ ready }) => ready);
      return [address, owners.length === 1 ? owners[0]?.name : undefined];
    }),
  );
}
