import type { Host, Role } from '#core/fleet/fleet.js';
import type { ClusterState } from '../cluster-state.js';
import { type DesiredHost, isOrWasServer } from '../desired.js';
import type { Member, NodeObservation } from '../observed/cluster.js';
import { holdsServerData, type ReachedHost, type ServiceObservation } from '../observed/host.js';
import { valueOr } from '../observed/known.js';
import type { LastAppliedRecord } from '../observed/last-applied-record.js';
import type { NodeMapping } from '../observed/observation.js';
import { NodeEvidence } from './evidence.js';

// The lookups that the rules for node names share. host-to-node-mapping.ts has the overview.
//
// A host "uses" the node name that the inventory declares for it, or else the one that it reports. That is its
// "unchecked name", because the rules have yet to decide whether it may be believed. "Evidence" is a match between a
// node and the host's inventory name or address, and exists even for a host that is unreachable.

/** What the servers report about the cluster that the inventory describes. `Members` implements it. */
export interface ManagedCluster {
  readonly all: readonly Member[];
  /** By node name; null if the Nodes could not be listed. */
  readonly nodes: ReadonlyMap<string, NodeObservation> | null;
  /** The hosts whose API server responds for this cluster. */
  readonly apiServers: readonly Host[];
  /** What the last apply has recorded in the cluster. */
  readonly record: LastAppliedRecord | null;
  /** The etcd member of this Node, if the member goes by a different node name. */
  findMemberUnderOtherName(node: string): Member | undefined;
}

/** What the inventory, the hosts and the cluster each say about node names. A `node` parameter is a node name. */
export class NameSources {
  readonly state: ClusterState;
  readonly cluster: ManagedCluster;
  /** The inventory's hosts, including those that the edit removes. */
  readonly hosts: readonly DesiredHost[];
  /** The cluster's etcd members. */
  readonly members: readonly Member[];
  readonly evidence: NodeEvidence;
  readonly #uncheckedNames: NodeMapping['names'];
  readonly #hostsByUncheckedName: ReadonlyMap<string | null, readonly DesiredHost[]>;

  constructor(state: ClusterState, cluster: ManagedCluster, uncheckedNames: NodeMapping['names']) {
    this.state = state;
    this.cluster = cluster;
    this.hosts = state.desired.hosts;
    this.members = cluster.all;
    this.evidence = new NodeEvidence(this.hosts, { members: this.members, nodes: cluster.nodes });
    this.#uncheckedNames = uncheckedNames;
    this.#hostsByUncheckedName = Map.groupBy(this.hosts, (entry) => this.uncheckedNameOf(entry));
  }

  // --- The names that hosts declare or report

  /** The node name that the inventory declares for the host, or else the one that the host reports. */
  uncheckedNameOf({ host }: DesiredHost): string | null {
    return this.#uncheckedNames.get(host.name) ?? null;
  }

  /** False if the inventory declares no node name and the host has reported none, as when it is unreachable. */
  declaresOrReportsName(entry: DesiredHost): boolean {
    return this.uncheckedNameOf(entry) !== null;
  }

  hostsWithoutName(): readonly DesiredHost[] {
    return this.#hostsByUncheckedName.get(null) ?? [];
  }

  hostsUsing(node: string): readonly DesiredHost[] {
    return this.#hostsByUncheckedName.get(node) ?? [];
  }

  isUsedByAnyHost(node: string): boolean {
    return this.#hostsByUncheckedName.has(node);
  }

  // --- What was observed on a host

  /** Null if the host was not reached. */
  observationOf({ host }: DesiredHost): ReachedHost | null {
    const observation = this.state.observed.hosts.get(host.name);
    return observation?.kind === 'reached' ? observation : null;
  }

  /** The host's k3s service for each role; null if they could not be observed. */
  servicesOf(entry: DesiredHost): Readonly<Record<Role, ServiceObservation>> | null {
    const observation = this.observationOf(entry);
    return observation === null ? null : valueOr(observation.services, null);
  }

  /** Whether k3s is installed in either role. True if that is unknown. */
  hasK3s(entry: DesiredHost): boolean {
    const services = this.servicesOf(entry);
    return services === null || Object.values(services).some(({ state }) => state !== 'absent');
  }

  /** Whether k3s runs in either role; null if that is unknown. */
  runsK3s(entry: DesiredHost): boolean | null {
    const services = this.servicesOf(entry);
    return services === null ? null : Object.values(services).some(({ state }) => state === 'running');
  }

  /** False if that is unknown, and for a host that is set up as an agent. */
  hasDatastore(entry: DesiredHost): boolean {
    const current = this.observationOf(entry);
    return current !== null && holdsServerData(current, false);
  }

  mayBeServer(entry: DesiredHost): boolean {
    return isOrWasServer(entry) || this.hasDatastore(entry);
  }

  // --- What the cluster shows

  servesApi({ host }: DesiredHost): boolean {
    return this.cluster.apiServers.some(({ name }) => name === host.name);
  }

  /** Whether a Node or an etcd member has this name. */
  isRegistered(node: string): boolean {
    return this.evidence.registered.has(node);
  }

  isMember(node: string): boolean {
    return this.members.some(({ nodeName }) => nodeName === node);
  }

  isReady(node: string): boolean {
    return this.cluster.nodes?.get(node)?.ready === true;
  }

  /** k3s keeps a node password on each machine, and its hash in the cluster. This says whether that hash was read. */
  canTestPassword(node: string): boolean {
    return this.cluster.nodes?.get(node)?.acceptsPassword !== undefined;
  }

  /** Whether a node password on the host matches the hash for this node. Each test is slow. */
  hasPassword(entry: DesiredHost, node: string): boolean {
    const accepts = this.cluster.nodes?.get(node)?.acceptsPassword;
    const passwords = this.observationOf(entry)?.nodePasswords ?? [];
    return accepts !== undefined && passwords.some(accepts);
  }

  // --- Which node a host seems to be, whatever it reports

  /** The node for which the host has the strongest evidence; undefined if it has none. */
  likeliestNodeOf(entry: DesiredHost): string | undefined {
    return this.evidence.nodesFor(entry)[0];
  }

  /**
   * The name that the host seems to have had before its hostname changed. For example, the host at 10.0.0.4 reports
   * "new", while the Node at that address is called "old", and no host uses that name. The earlier name is "old".
   */
  findEarlierName(entry: DesiredHost): string | undefined {
    const byEvidence = this.evidence.nodesFor(entry).find((node) => this.#isAvailableTo(entry, node));
    return byEvidence ?? this.#findEarlierNameByPassword(entry);
  }

  /**
   * On a mesh VPN, neither the inventory name nor the address of a host need match its Node. Only the node password
   * then shows which Node the machine had. Each test of a password is slow, so this is the last resort.
   */
  #findEarlierNameByPassword(entry: DesiredHost): string | undefined {
    const available = [...this.evidence.registered].filter((node) => this.#isAvailableTo(entry, node));
    if (available.length === 0) return undefined;
    const passwordFitsCurrentName = this.hasPassword(entry, this.uncheckedNameOf(entry) ?? '');
    if (passwordFitsCurrentName) return undefined;
    // An agent may have been cloned from a server, together with its password. That does not make it the server.
    const candidates = this.mayBeServer(entry) ? available : available.filter((node) => !this.isMember(node));
    return candidates.find((node) => this.hasPassword(entry, node));
  }

  /** The node is free to be this host's: its name is unused, and no other host is presumed to be that node. */
  #isAvailableTo(entry: DesiredHost, node: string): boolean {
    if (this.isUsedByAnyHost(node)) return false;
    const others = this.evidence.hostsFor(node).filter((other) => other !== entry);
    return !others.some((other) => this.#isPresumedOwner(other, node));
  }

  /** A host that could not be asked for its name is presumed to be the node for which it has the strongest evidence. */
  #isPresumedOwner(entry: DesiredHost, node: string): boolean {
    return !this.declaresOrReportsName(entry) && this.likeliestNodeOf(entry) === node;
  }
}
