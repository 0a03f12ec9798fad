import type { Host } from '../../fleet/fleet.js';
import type { ClusterState } from '../cluster-state.js';
import { type DesiredHost, isOrWasServer } from '../desired.js';
import type { Member } from '../observed/cluster.js';
import { holdsServerData, type ReachedHost } from '../observed/host.js';
import { valueOr } from '../observed/known.js';
import type { LastAppliedRecord } from '../observed/last-applied-record.js';
import type { NodeMapping } from '../observed/observation.js';
import { NodeEvidence, type NodeLists } from './evidence.js';

// The lookups that the rules for node names share. They decide nothing. host-to-node-mapping.ts has the overview.

/** The managed cluster, as found with the unchecked names. `Members` implements it. */
export interface ManagedCluster extends NodeLists {
  readonly apiServers: readonly Host[];
  readonly record: LastAppliedRecord | null;
  findMemberUnderOtherName(node: string): Member | undefined;
}

/** What the inventory, the hosts and the cluster each say about node names. A `node` parameter is a node name. */
export class NameSources {
  readonly state: ClusterState;
  readonly cluster: ManagedCluster;
  readonly evidence: NodeEvidence;
  readonly #uncheckedNames: NodeMapping['names'];
  readonly #hostsByName: ReadonlyMap<string | null, readonly DesiredHost[]>;

  constructor(state: ClusterState, cluster: ManagedCluster, uncheckedNames: NodeMapping['names']) {
    this.state = state;
    this.cluster = cluster;
    this.evidence = new NodeEvidence(state.desired.hosts, cluster);
    this.#uncheckedNames = uncheckedNames;
    this.#hostsByName = Map.groupBy(state.desired.hosts, (entry) => this.uncheckedNameOf(entry));
  }

  // --- The names that hosts declare or report

  /** The node name that the inventory declares for the host, or else the one that the host reports. */
  uncheckedNameOf({ host }: DesiredHost): string | null {
    return this.#uncheckedNames.get(host.name) ?? null;
  }

  /** The hosts that declare or report this name. Null selects the hosts that have no name. */
  hostsUsing(node: string | null): readonly DesiredHost[] {
    return this.#hostsByName.get(node) ?? [];
  }

  isUsedByAnyHost(node: string): boolean {
    return this.#hostsByName.has(node);
  }

  // --- What was observed on a host

  observationOf({ host }: DesiredHost): ReachedHost | null {
    const observation = this.state.observed.hosts.get(host.name);
    return observation?.kind === 'reached' ? observation : null;
  }

  /** Whether k3s is installed in either role. True if that is unknown. */
  hasK3s(entry: DesiredHost): boolean {
    const services = this.observationOf(entry)?.services;
    return services?.kind !== 'known' || Object.values(services.value).some(({ state }) => state !== 'absent');
  }

  /** Whether k3s runs in either role; null if that is unknown. */
  runsK3s(entry: DesiredHost): boolean | null {
    const current = this.observationOf(entry);
    const services = current && valueOr(current.services, null);
    return services && Object.values(services).some(({ state }) => state === 'running');
  }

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

  isMember(node: string): boolean {
    return this.cluster.all.some(({ nodeName }) => nodeName === node);
  }

  isReady(node: string): boolean {
    return this.cluster.nodes?.get(node)?.ready === true;
  }

  /** Whether the host has the node password that the cluster stores for this node. Each test is slow. */
  hasPassword(entry: DesiredHost, node: string): boolean {
    const accepts = this.cluster.nodes?.get(node)?.acceptsPassword;
    return accepts !== undefined && this.observationOf(entry)?.nodePasswords?.some(accepts) === true;
  }

  // --- Which node a host seems to be, whatever it reports

  likeliestNodeOf(entry: DesiredHost): string | undefined {
    return this.evidence.nodesFor(entry)[0];
  }

  /** Whether the host has no name, as when it is unreachable, and the evidence points to this node. */
  isPresumedOwner(entry: DesiredHost, node: string): boolean {
    return this.uncheckedNameOf(entry) === null && this.likeliestNodeOf(entry) === node;
  }

  /**
   * A Node or member that seems to be this host's, although no host uses its name. That suggests that the host had this
   * name before its hostname changed.
   */
  findAbandonedNode(entry: DesiredHost): string | undefined {
    const isAbandoned = (node: string): boolean =>
      !this.isUsedByAnyHost(node) &&
      !this.evidence.hostsFor(node).some((other) => other !== entry && this.isPresumedOwner(other, node));
    return this.evidence.nodesFor(entry).find(isAbandoned) ?? this.#findNodeByPassword(entry, isAbandoned);
  }

  /**
   * On a mesh VPN, the inventory may have neither the name nor the address of a Node. If the hostname then changes,
   * only the node password shows which Node the machine had. Each test of a password is slow, so this is the last
   * resort.
   */
  #findNodeByPassword(entry: DesiredHost, isCandidate: (node: string) => boolean): string | undefined {
    const candidates = [...this.evidence.registered].filter(isCandidate);
    if (candidates.length === 0 || this.hasPassword(entry, this.uncheckedNameOf(entry) ?? '')) return undefined;
    // An agent may have been cloned from a server, together with its password.
    const fitsRole = (node: string): boolean => !this.isMember(node) || this.mayBeServer(entry);
    return candidates.find((node) => fitsRole(node) && this.hasPassword(entry, node));
  }
}
