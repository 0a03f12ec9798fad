import type { DesiredHost } from '../desired.js';
import type { Member, NodeObservation } from '../observed/cluster.js';

// Finds the etcd members and the Nodes that have a host's address. An edit of the inventory may change that address,
// and the cluster may still show the old one, so both the current and the former address count.
//
// For example, an edit moves n1 from 10.0.0.1 to 10.0.0.2, and n2 from 10.0.0.2 to 10.0.0.3. Their etcd members keep
// the former addresses. The member at 10.0.0.1 is therefore that of n1, and the one at 10.0.0.2 is still that of n2.

/** The cluster's etcd members and Nodes. */
export interface NodeLists {
  readonly members: readonly Member[];
  /** By node name; null if the Nodes could not be listed. */
  readonly nodes: ReadonlyMap<string, NodeObservation> | null;
}

const currentAddressOf = ({ host }: DesiredHost): string => host.address.toLowerCase();

/** The address before the edit. It is the current one if the edit does not change it, or adds the host. */
const formerAddressOf = ({ host, before }: DesiredHost): string => (before ?? host).address.toLowerCase();

/** The edit removes this host, and gives its address to another one. */
const hasLostAddress = ({ addressTakenBy }: DesiredHost): boolean => addressTakenBy !== undefined;

export class AddressIndex {
  readonly #lists: NodeLists;
  readonly #hostsByCurrentAddress: ReadonlyMap<string, readonly DesiredHost[]>;
  readonly #hostsByFormerAddress: ReadonlyMap<string, readonly DesiredHost[]>;
  readonly #nodeByAddress: ReadonlyMap<string, string>;

  constructor(hosts: readonly DesiredHost[], lists: NodeLists) {
    this.#lists = lists;
    const hostsWithAddress = hosts.filter((entry) => !hasLostAddress(entry));
    this.#hostsByCurrentAddress = Map.groupBy(hostsWithAddress, currentAddressOf);
    this.#hostsByFormerAddress = Map.groupBy(hosts, formerAddressOf);
    this.#nodeByAddress = indexNodesByAddress(lists.nodes);
  }

  /** The node names of the etcd members that have an address of the host. */
  listMembersAt(entry: DesiredHost): readonly string[] {
    // In the example above, 10.0.0.2 is the current address of n1, but the member that has it belongs to n2.
    const belongedToOtherHost = (address: string): boolean =>
      address !== formerAddressOf(entry) && this.#hostsByFormerAddress.has(address);
    const addresses = this.#listUnsharedAddresses(entry).filter((address) => !belongedToOtherHost(address));
    const members = this.#lists.members.filter((member) => member.addresses.some((each) => addresses.includes(each)));
    return members.flatMap(({ nodeName }) => nodeName ?? []);
  }

  listNodesAt(entry: DesiredHost): readonly string[] {
    const nodes = this.#listUnsharedAddresses(entry).flatMap((address) => this.#nodeByAddress.get(address) ?? []);
    if (!hasLostAddress(entry)) return nodes;
    // If n6 has taken over the address of the removed n3, a Ready Node at that address is n6. Only a dead one is n3.
    return nodes.filter((node) => !this.#lists.nodes?.get(node)?.ready);
  }

  /** The host's current and former address. An address that hosts share, as behind a NAT gateway, identifies none. */
  #listUnsharedAddresses(entry: DesiredHost): readonly string[] {
    const current = currentAddressOf(entry);
    const former = formerAddressOf(entry);
    const addresses: string[] = [];
    if (!hasLostAddress(entry) && this.#hostsByCurrentAddress.get(current)?.length === 1) addresses.push(current);
    if (this.#hostsByFormerAddress.get(former)?.length === 1) addresses.push(former);
    return addresses;
  }
}

/** The name of the Node at each address that identifies a single Node. */
function indexNodesByAddress(nodes: NodeLists['nodes']): ReadonlyMap<string, string> {
  const nodeAddresses = [...(nodes ?? [])].flatMap(([name, { addresses, ready }]) =>
    [...new Set(addresses)].map((address) => ({ name, address, ready })),
  );
  const nodeByAddress = new Map<string, string>();
  for (const [address, nodesThere] of Map.groupBy(nodeAddresses, (each) => each.address.toLowerCase())) {
    // The Node of a dead machine still shows an address that another may have by now, so Ready Nodes take precedence.
    const candidates = nodesThere.length === 1 ? nodesThere : nodesThere.filter(({ ready }) => ready);
    // If several Ready Nodes show one address, it is that of a NAT gateway.
    const [node] = candidates;
    if (node !== undefined && candidates.length === 1) nodeByAddress.set(address, node.name);
  }
  return nodeByAddress;
}
