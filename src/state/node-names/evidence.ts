import type { Host } from '../../fleet/fleet.js';
import type { DesiredHost } from '../desired.js';
import type { Member, NodeObservation } from '../observed/cluster.js';

// Finds out which nodes a host may be without asking the host, by comparing its inventory name and address with the
// cluster's Nodes and etcd members. host-to-node-mapping.ts has the overview.
//
// For example, the inventory has the host n1 at 10.0.0.1. The member of the node "alpha" has that address, and there is
// also a Node called "n1". The host has evidence for both nodes, and the evidence for "alpha" is the stronger.

/** What suggests that a certain host is a certain node. */
export interface Evidence {
  /** The node's etcd member has the host's address. */
  readonly hasMemberAddress: boolean;
  /** The Node has the host's address. */
  readonly hasNodeAddress: boolean;
  /** The inventory calls the host by the node's name. */
  readonly hasName: boolean;
}

const NO_EVIDENCE: Evidence = { hasMemberAddress: false, hasNodeAddress: false, hasName: false };

/** A kubelet can change the address of its Node, but not that of an etcd member. */
const STRONGEST_FIRST: readonly (keyof Evidence)[] = ['hasMemberAddress', 'hasNodeAddress', 'hasName'];

/** Positive if `one` is stronger, and negative if `other` is. The strongest kind that only one of them has decides. */
export function compareEvidence(one: Evidence, other: Evidence): number {
  const decisive = STRONGEST_FIRST.find((kind) => one[kind] !== other[kind]);
  if (decisive === undefined) return 0;
  return one[decisive] ? 1 : -1;
}

export function hasAnyAddress({ hasMemberAddress, hasNodeAddress }: Evidence): boolean {
  return hasMemberAddress || hasNodeAddress;
}

/** The managed cluster's etcd members and Nodes. */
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

/** The evidence for all pairs of a host and a node, indexed in both directions. */
export class NodeEvidence {
  /** The names of all Nodes and members. */
  readonly registered: ReadonlySet<string>;
  /** By inventory name, and then by node name. */
  readonly #byHost = new Map<string, ReadonlyMap<string, Evidence>>();
  readonly #hostsByNode = new Map<string, readonly DesiredHost[]>();

  constructor(hosts: readonly DesiredHost[], lists: NodeLists) {
    const memberNames = lists.all.flatMap(({ nodeName }) => nodeName ?? []);
    this.registered = new Set([...memberNames, ...(lists.nodes?.keys() ?? [])]);
    const index = buildIndex(hosts, lists, this.registered);
    for (const entry of hosts) {
      const byNode = collectEvidence(entry, lists, index);
      this.#byHost.set(entry.host.name, byNode);
      for (const node of byNode.keys()) this.#hostsByNode.set(node, [...this.hostsFor(node), entry]);
    }
  }

  between({ host }: DesiredHost, node: string): Evidence {
    return this.#byHost.get(host.name)?.get(node) ?? NO_EVIDENCE;
  }

  /** The registered names for which the host has any evidence, likeliest first. */
  nodesFor({ host }: DesiredHost): readonly string[] {
    const candidates = [...(this.#byHost.get(host.name) ?? [])];
    return candidates.toSorted(([, a], [, b]) => compareEvidence(b, a)).map(([node]) => node);
  }

  /** The hosts that have any evidence of being this node, in inventory order. */
  hostsFor(node: string): readonly DesiredHost[] {
    return this.#hostsByNode.get(node) ?? [];
  }
}

/** Lookup tables, so that the work for one host does not grow with the number of hosts. */
interface Index {
  /** The hosts at each address after the edit, and before it. */
  readonly hostsAt: ReadonlyMap<string, readonly DesiredHost[]>;
  readonly formerHostsAt: ReadonlyMap<string, readonly DesiredHost[]>;
  readonly nodeAt: ReadonlyMap<string, string>;
  readonly nodesByShortName: ReadonlyMap<string, readonly string[]>;
}

const addressOf = ({ address }: Host): string => address.toLowerCase();

function buildIndex(hosts: readonly DesiredHost[], { nodes }: NodeLists, registered: ReadonlySet<string>): Index {
  const keepingAddress = hosts.filter(({ addressTakenBy }) => addressTakenBy === undefined);
  return {
    hostsAt: Map.groupBy(keepingAddress, ({ host }) => addressOf(host)),
    formerHostsAt: Map.groupBy(hosts, ({ host, before }) => addressOf(before ?? host)),
    nodeAt: indexNodesByAddress(nodes),
    nodesByShortName: Map.groupBy(registered, shortName),
  };
}

/**
 * If several Nodes report one address, a Node that is gone may have passed it on, so only the Ready ones count. If
 * several of those report it, it is the address of a NAT gateway, and identifies none of them.
 */
function indexNodesByAddress(nodes: NodeLists['nodes']): ReadonlyMap<string, string> {
  const reports = [...(nodes ?? [])].flatMap(([name, { addresses, ready }]) =>
    [...new Set(addresses)].map((address) => ({ name, address, ready })),
  );
  const nodeAt = new Map<string, string>();
  for (const [address, all] of Map.groupBy(reports, ({ address }) => address.toLowerCase())) {
    const [owner, ...others] = all.length === 1 ? all : all.filter(({ ready }) => ready);
    if (owner !== undefined && others.length === 0) nodeAt.set(address, owner.name);
  }
  return nodeAt;
}

/** The evidence of one host, by node name. */
function collectEvidence(entry: DesiredHost, lists: NodeLists, index: Index): ReadonlyMap<string, Evidence> {
  const byNode = new Map<string, Evidence>();
  const add = (node: string | null | undefined, kind: keyof Evidence): void => {
    if (node) byNode.set(node, { ...(byNode.get(node) ?? NO_EVIDENCE), [kind]: true });
  };
  const before = entry.before ?? entry.host;
  const addresses = listIdentifyingAddresses(entry, index);

  // After a renumbering, a member keeps its former address. An address that was another host's therefore does not
  // count.
  const peerAddresses = addresses.filter((each) => each === addressOf(before) || !index.formerHostsAt.has(each));
  for (const member of lists.all) {
    if (member.addresses.some((each) => peerAddresses.includes(each))) add(member.nodeName, 'hasMemberAddress');
  }

  for (const address of addresses) {
    const node = index.nodeAt.get(address);
    // If the address has passed to another host, a Ready Node at that address is the other host's.
    const isSuccessorsNode = entry.addressTakenBy !== undefined && lists.nodes?.get(node ?? '')?.ready;
    if (!isSuccessorsNode) add(node, 'hasNodeAddress');
  }

  for (const { name } of [entry.host, before]) {
    const similar = index.nodesByShortName.get(shortName(name)) ?? [];
    for (const node of similar) if (isNamedLike(entry, node)) add(node, 'hasName');
  }
  return byNode;
}

/**
 * The host's address after the edit and before it. Hosts behind one NAT gateway share an address, which is left out.
 */
function listIdentifyingAddresses(entry: DesiredHost, { hostsAt, formerHostsAt }: Index): readonly string[] {
  const current = addressOf(entry.host);
  const former = addressOf(entry.before ?? entry.host);
  const addresses: string[] = [];
  if (hostsAt.get(current)?.length === 1 && entry.addressTakenBy === undefined) addresses.push(current);
  if (formerHostsAt.get(former)?.length === 1) addresses.push(former);
  return addresses;
}
