import type { DesiredHost } from '../desired.js';
import { AddressIndex, type NodeLists } from './addresses.js';

// Finds out which nodes a host may be without asking the host, by comparing its inventory name and address with the
// cluster's Nodes and etcd members. host-to-node-mapping.ts has the overview.
//
// For example, the inventory has the host n1 at 10.0.0.1. The member of the node "alpha" has that address, and there is
// also a Node called "n1". The host has evidence for both nodes, and the evidence for "alpha" is the stronger.

/** What suggests that a certain host is a certain node. */
export interface Evidence {
  /** The node's etcd member has the host's address. */
  readonly hasMemberAddress: boolean;
  readonly hasNodeAddress: boolean;
  /** The inventory calls the host by the node's name. */
  readonly matchesInventoryName: boolean;
}

const NO_EVIDENCE: Evidence = { hasMemberAddress: false, hasNodeAddress: false, matchesInventoryName: false };

/** The member's address is the hardest to fake: a kubelet can change the address of its Node, but not that one. */
const STRONGEST_FIRST: readonly (keyof Evidence)[] = ['hasMemberAddress', 'hasNodeAddress', 'matchesInventoryName'];

/** Positive if `one` is stronger, and negative if `other` is. The strongest kind that only one of them has decides. */
export function compareEvidence(one: Evidence, other: Evidence): number {
  const decisive = STRONGEST_FIRST.find((kind) => one[kind] !== other[kind]);
  if (decisive === undefined) return 0;
  return one[decisive] ? 1 : -1;
}

export function hasAnyAddress({ hasMemberAddress, hasNodeAddress }: Evidence): boolean {
  return hasMemberAddress || hasNodeAddress;
}

/** k3s lowercases the hostname, and both an inventory name and a node name may include a domain. */
const shortName = (name: string): string => name.toLowerCase().split('.')[0] ?? '';

/** Whether the inventory calls the host by this node name, or did so before the edit. */
export function isNamedLike({ host, before }: Pick<DesiredHost, 'host' | 'before'>, node: string): boolean {
  const inventoryNames = [host.name, (before ?? host).name].map((name) => name.toLowerCase());
  return inventoryNames.some((name) => name === node || shortName(name) === node || name === shortName(node));
}

/** The evidence for all pairs of a host and a node, indexed in both directions. */
export class NodeEvidence {
  /** The names of all Nodes and members. */
  readonly registered: ReadonlySet<string>;
  /** By inventory name, and then by node name. */
  readonly #byHost = new Map<string, ReadonlyMap<string, Evidence>>();
  readonly #hostsByNode = new Map<string, readonly DesiredHost[]>();

  constructor(hosts: readonly DesiredHost[], lists: NodeLists) {
    const memberNames = lists.members.flatMap(({ nodeName }) => nodeName ?? []);
    this.registered = new Set([...memberNames, ...(lists.nodes?.keys() ?? [])]);
    const index: Index = {
      addresses: new AddressIndex(hosts, lists),
      nodesByShortName: Map.groupBy(this.registered, shortName),
    };
    for (const entry of hosts) {
      const byNode = collectEvidence(entry, index);
      this.#byHost.set(entry.host.name, byNode);
      for (const node of byNode.keys()) this.#hostsByNode.set(node, [...this.hostsFor(node), entry]);
    }
  }

  between({ host }: DesiredHost, node: string): Evidence {
    return this.#byHost.get(host.name)?.get(node) ?? NO_EVIDENCE;
  }

  /** The names of the nodes for which the host has any evidence, likeliest first. */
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
  readonly addresses: AddressIndex;
  readonly nodesByShortName: ReadonlyMap<string, readonly string[]>;
}

/** The evidence of one host, by node name. */
function collectEvidence(entry: DesiredHost, index: Index): ReadonlyMap<string, Evidence> {
  const byNode = new Map<string, Evidence>();
  const add = (kind: keyof Evidence, nodes: readonly string[]): void => {
    for (const node of nodes) {
      if (node !== '') byNode.set(node, { ...(byNode.get(node) ?? NO_EVIDENCE), [kind]: true });
    }
  };
  add('hasMemberAddress', index.addresses.listMembersAt(entry));
  add('hasNodeAddress', index.addresses.listNodesAt(entry));
  add('matchesInventoryName', listNodesNamedLike(entry, index));
  return byNode;
}

/** The nodes that have the host's inventory name, from after the edit or before it. */
function listNodesNamedLike(entry: DesiredHost, { nodesByShortName }: Index): readonly string[] {
  const inventoryNames = [entry.host.name, (entry.before ?? entry.host).name];
  const similarNodes = inventoryNames.flatMap((name) => nodesByShortName.get(shortName(name)) ?? []);
  return similarNodes.filter((node) => isNamedLike(entry, node));
}
