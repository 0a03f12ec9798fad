import type { Host } from '../fleet/fleet.js';
import { isOrWasServer } from './host-index.js';
import { holdsServerData } from './host-signs.js';
import { isNamedLike, NodeEvidence, type NodeLists, WEIGHT } from './node-evidence.js';
import {
  type LastAppliedRecord,
  type Member,
  type NameConflict,
  type NodeTies,
  type ReachedHost,
  valueOr,
} from './observation.js';
import { recoveryFilesOf } from './recovery-history.js';
import { pendingActivation } from './rollout.js';
import { isMaintenance } from './run.js';
import type { ClusterState, DesiredHost } from './state.js';

// When the node name that a host reports may be believed. node-names.ts has the overview.

/** The managed cluster, as found with the names that the hosts report. */
export interface ManagedCluster extends NodeLists {
  readonly apiServers: readonly Host[];
  readonly record: LastAppliedRecord | null;
  memberBehind(node: string): Member | undefined;
}

/** The names that hosts declare or report, compared with each other and with the evidence. */
export class Claims {
  readonly #state: ClusterState;
  readonly #cluster: ManagedCluster;
  readonly #evidence: NodeEvidence;
  readonly #names: NodeTies['names'];
  readonly #claimants: ReadonlyMap<string | null, readonly DesiredHost[]>;

  constructor(state: ClusterState, cluster: ManagedCluster, names: NodeTies['names']) {
    this.#state = state;
    this.#cluster = cluster;
    this.#evidence = new NodeEvidence(state.desired.hosts, cluster);
    this.#names = names;
    this.#claimants = Map.groupBy(state.desired.hosts, (entry) => this.nameOf(entry));
  }

  nameOf({ host }: DesiredHost): string | null {
    return this.#names.get(host.name) ?? null;
  }

  likeliestFor(entry: DesiredHost): string | undefined {
    return this.#evidence.nodesFor(entry)[0];
  }

  conflictOf(entry: DesiredHost): NameConflict | null {
    const reported = this.#observed(entry)?.nodeName ?? null;
    const declared = entry.host.nodeName;
    if (reported === null || reported === declared) return null;
    const conflict = (kind: NameConflict['kind'], other?: DesiredHost): NameConflict => ({
      kind,
      reported,
      other: other?.host.name ?? null,
      expected: declared ?? this.#unclaimedFor(entry) ?? null,
    });
    const others = (this.#claimants.get(reported) ?? []).filter((other) => other !== entry);
    const isRegistered = this.#evidence.registered.has(reported);
    if (declared !== null) return isRegistered || others.length > 0 ? conflict('declared', others[0]) : null;

    // New machines often share a default hostname until the playbook has run. A host that the inventory calls by the
    // name is going to need it, and a server cannot give its name up once it has joined.
    const needsName = (other: DesiredHost): boolean => this.#hasK3s(other) || isNamedLike(other, reported);
    const rivals = isRegistered ? others : this.#hasK3s(entry) ? others.filter(needsName) : [];
    const [rival] = rivals.toSorted((a, b) => this.#rank(b, reported) - this.#rank(a, reported));
    const lead = rival === undefined ? 1 : this.#rank(entry, reported) - this.#rank(rival, reported);
    if (lead <= 0) return conflict(lead < 0 ? 'duplicate' : 'undecided', rival);
    if (this.#cluster.nodes === null) {
      const namesake = this.#findNamesake(entry, reported);
      return namesake === undefined ? null : conflict('taken', namesake);
    }
    if (!isRegistered) {
      if (this.#hasLostItsName(entry)) {
        // The name of a host that has not joined yet suggests a wrong address rather than a new hostname.
        const namesake = this.#state.desired.hosts.find((other) => other !== entry && isNamedLike(other, reported));
        return namesake === undefined || others.includes(namesake) ? conflict('renamed') : conflict('taken', namesake);
      }
      const lender = this.#findLender(entry);
      return lender === undefined ? null : conflict('borrowed', lender);
    }

    const owner =
      this.#evidence.hostsFor(reported).find((other) => this.#outweighs(other, entry, reported)) ??
      this.#findSurvivor(entry, reported);
    if (owner !== undefined) return conflict('taken', owner);
    // A server that has started under a new name has a Node to confirm it, but its member has kept the old one.
    const former = this.#hasDatastore(entry) ? this.#cluster.memberBehind(reported)?.nodeName : null;
    if (former && !this.#claimants.has(former)) return { ...conflict('renamed'), expected: former };
    if (this.#isConfirmed(entry, reported)) return null;
    return conflict(this.#unclaimedFor(entry) === undefined ? 'unconfirmed' : 'renamed');
  }

  #observed({ host }: DesiredHost): ReachedHost | null {
    const observation = this.#state.observed.hosts.get(host.name);
    return observation?.kind === 'reached' ? observation : null;
  }

  #hasK3s(entry: DesiredHost): boolean {
    const services = this.#observed(entry)?.services;
    return services?.kind !== 'known' || Object.values(services.value).some(({ state }) => state !== 'absent');
  }

  #hasDatastore(entry: DesiredHost): boolean {
    const current = this.#observed(entry);
    return current !== null && holdsServerData(current, false);
  }

  #servesApi({ host }: DesiredHost): boolean {
    return this.#cluster.apiServers.some(({ name }) => name === host.name);
  }

  #isMember(node: string | undefined): boolean {
    return this.#cluster.all.some(({ nodeName }) => nodeName === node);
  }

  #hasPassword(entry: DesiredHost, node: string): boolean {
    const accepts = this.#cluster.nodes?.get(node)?.acceptsPassword;
    return accepts !== undefined && this.#observed(entry)?.nodePasswords?.some(accepts) === true;
  }

  /** The Node or member that seems to be this host's, although no host reports its name. */
  #unclaimedFor(entry: DesiredHost): string | undefined {
    const isOthers = (node: string): boolean =>
      this.#evidence.hostsFor(node).some((other) => other !== entry && this.#isSilentOwner(other, node));
    const isUnclaimed = (node: string): boolean => !this.#claimants.has(node) && !isOthers(node);
    return this.#evidence.nodesFor(entry).find(isUnclaimed) ?? this.#findByPassword(entry, isUnclaimed);
  }

  /**
   * On a mesh, the inventory may have neither the name nor the address of a Node. If the hostname then changes, only the
   * node password shows which Node the machine had. Each test of a password is slow, so this is the last resort.
   */
  #findByPassword(entry: DesiredHost, isCandidate: (node: string) => boolean): string | undefined {
    const reported = this.nameOf(entry) ?? '';
    const candidates = [...this.#evidence.registered].filter(isCandidate);
    if (candidates.length === 0 || this.#hasPassword(entry, reported)) return undefined;
    // An agent may have been cloned from a server, together with its password.
    const fitsRole = (node: string): boolean => !this.#isMember(node) || this.#mayBeServer(entry);
    return candidates.find((node) => fitsRole(node) && this.#hasPassword(entry, node));
  }

  #mayBeServer(entry: DesiredHost): boolean {
    return isOrWasServer(entry) || this.#hasDatastore(entry);
  }

  #isSilentOwner(entry: DesiredHost, node: string): boolean {
    return this.nameOf(entry) === null && this.likeliestFor(entry) === node;
  }

  /** Of two hosts that report one name, the one with the higher rank is its owner. The first sign that differs decides. */
  #rank(entry: DesiredHost, node: string): number {
    const weight = this.#evidence.weight(entry, node);
    const signs = [
      entry.host.nodeName === node,
      entry.listedAt === undefined,
      weight >= WEIGHT.memberAddress,
      this.#servesApi(entry),
      this.#unclaimedFor(entry) === undefined,
      isNamedLike(entry, node),
      weight >= WEIGHT.nodeAddress,
      this.#hasPassword(entry, node),
    ];
    return signs.reduce((rank, sign) => rank * 2 + Number(sign), 0);
  }

  /**
   * In an outage, only the inventory can contradict a host. It does if another host is called by the reported name and
   * reports a different one, only one of the two has a datastore, and that does not fit their declared roles.
   */
  #findNamesake(entry: DesiredHost, node: string): DesiredHost | undefined {
    if (isNamedLike(entry, node)) return undefined;
    const isMisplaced = (each: DesiredHost): boolean => this.#hasDatastore(each) !== (each.host.role === 'server');
    const other = this.#state.desired.hosts.find((each) => isNamedLike(each, node) && this.nameOf(each) !== null);
    return other !== undefined &&
      [entry, other].some(isMisplaced) &&
      this.#hasDatastore(entry) !== this.#hasDatastore(other)
      ? other
      : undefined;
  }

  /**
   * A server keeps its member name when its hostname changes. It would then look like a stranger with a stale datastore,
   * which an apply sets aside. If it serves the API, the member list itself is distrusted instead. Any other node runs
   * under its old name until it restarts, so a drain would miss its pods.
   */
  #hasLostItsName(entry: DesiredHost): boolean {
    const own = this.#unclaimedFor(entry);
    if (own === undefined) return false;
    if (!this.#isMember(own)) return this.#hasK3s(entry) && this.#cluster.nodes?.get(own)?.ready === true;
    // The address of a Node alone may have passed to another machine.
    const isCertain = this.#hasDatastore(entry) || this.#evidence.weight(entry, own) !== WEIGHT.nodeAddress;
    return isCertain && !this.#servesApi(entry);
  }

  /**
   * A clone registers under the name of a host whose k3s is stopped, and is then renamed without a restart. The Node
   * seems to be that host's, but it works at the clone's address, so draining or deleting it would hit the clone.
   */
  #findLender(entry: DesiredHost): DesiredHost | undefined {
    const node = this.likeliestFor(entry);
    if (node === undefined || !this.#runsK3s(entry) || this.#cluster.nodes?.get(node)?.ready !== true) return undefined;
    const weight = this.#evidence.weight(entry, node);
    const [claimant] = this.#claimants.get(node) ?? [];
    const isStopped = claimant !== undefined && this.#runsK3s(claimant) === false;
    return isStopped && weight >= WEIGHT.nodeAddress ? claimant : undefined;
  }

  /**
   * A recovery record has the inventory name of the survivor, and its member. If only this machine has the record, it is
   * that survivor, even if it answers at another host's address. Otherwise, a restore drill on an agent could pass for
   * a declared server's recovery.
   */
  #findSurvivor(entry: DesiredHost, node: string): DesiredHost | undefined {
    const { record } = recoveryFilesOf(this.#observed(entry));
    if (record === null || record.host === entry.host.name) return undefined;
    const { hosts } = this.#state.desired;
    const holders = hosts.filter((each) => recoveryFilesOf(this.#observed(each)).record?.id === record.id);
    const hasMember = this.#cluster.all.some(({ name, nodeName }) => name === record.member && nodeName === node);
    return hasMember && holders.length === 1 ? hosts.find(({ host }) => host.name === record.host) : undefined;
  }

  /** Null if that is unknown. */
  #runsK3s(entry: DesiredHost): boolean | null {
    const services = valueOr(this.#observed(entry)?.services ?? UNOBSERVED, null);
    return services && Object.values(services).some(({ state }) => state === 'running');
  }

  /** Whether the name that `entry` reports is more likely that of `other`, which does not report it. */
  #outweighs(other: DesiredHost, entry: DesiredHost, node: string): boolean {
    if (other === entry || this.nameOf(other) === node) return false;
    const [own, theirs] = [this.#evidence.weight(entry, node), this.#evidence.weight(other, node)];
    // A replacement may take over the name of a machine that is gone.
    if (other.leaving && this.nameOf(other) === null)
      return theirs > own && this.likeliestFor(other) === node && this.#cluster.nodes?.get(node)?.ready === true;
    // A clone has the node password too, so it can write its own address to the Node of a host that sleeps.
    if (this.#isSilentOwner(other, node)) return own < WEIGHT.memberAddress;
    if (theirs <= own || isNamedLike(entry, node)) return false;
    // Some inventories number their hosts differently from the hostnames, so a name alone proves little.
    if (theirs > WEIGHT.name || this.#mayChange(entry, node)) return true;
    // If a server and an agent seem to have changed places, the edit that asks for that would count as applied.
    return entry.host.role !== other.host.role && this.#isInRing(entry);
  }

  /** Going from each host to the one whose inventory name it reports leads back to the first. An offset never does. */
  #isInRing(first: DesiredHost): boolean {
    const seen = new Set<DesiredHost>();
    let entry: DesiredHost | undefined = first;
    while (entry !== undefined && !seen.has(entry)) {
      seen.add(entry);
      const node: string = this.nameOf(entry) ?? '';
      entry = this.#state.desired.hosts.find((each) => isNamedLike(each, node));
    }
    return entry === first;
  }

  #isConfirmed(entry: DesiredHost, node: string): boolean {
    const weight = this.#evidence.weight(entry, node);
    if (isNamedLike(entry, node) || weight >= WEIGHT.memberAddress) return true;
    if (this.#isMember(node)) {
      if (this.#servesApi(entry)) return !this.#isOtherMember(entry, node);
      // Whatever an agent shows, it may have copied from a server.
      if (!this.#mayBeServer(entry)) return false;
    }
    if (weight >= WEIGHT.nodeAddress) return true;
    if (this.#unclaimedFor(entry) !== undefined) return false;
    return !this.#mayChange(entry, node) || this.#hasPassword(entry, node) || this.#isLeftOver(node);
  }

  /** Serving the API shows that the host is a member, but its address or its node password may be another one's. */
  #isOtherMember(entry: DesiredHost, node: string): boolean {
    const own = this.#unclaimedFor(entry);
    if (own === undefined) return false;
    if (this.#evidence.weight(entry, own) >= WEIGHT.memberAddress) return true;
    const isRejected = this.#cluster.nodes?.get(node)?.acceptsPassword !== undefined && !this.#hasPassword(entry, node);
    return isRejected && this.#isMember(own) && this.#hasPassword(entry, own);
  }

  /**
   * A reinstalled machine on a mesh has no known address and a new password. Its name is still certain if every other
   * host is accounted for, and no machine outside the inventory can be using the name.
   */
  #isLeftOver(node: string): boolean {
    const silent = this.#claimants.get(null) ?? [];
    const inferred = silent.map((entry) => this.likeliestFor(entry));
    if (inferred.includes(undefined)) return false;
    const isTied = (name: string): boolean => this.#claimants.has(name) || inferred.includes(name);
    return this.#cluster.nodes?.get(node)?.ready !== true || [...this.#evidence.registered].every(isTied);
  }

  /** No step uses the name of a node that works in its declared role, unless the run restarts nodes. */
  #mayChange(entry: DesiredHost, node: string): boolean {
    const { host, leaving } = entry;
    const { intent } = this.#state;
    const service = valueOr(this.#observed(entry)?.services ?? UNOBSERVED, null)?.[host.role];
    const works = service?.state === 'running' && this.#cluster.nodes?.get(node)?.ready === true;
    const hasRole = this.#isMember(node) === (host.role === 'server');
    const isRolledOut = intent.rollout || pendingActivation(this.#state, host.role, this.#observed(entry)) !== null;
    const restarts = isRolledOut || (isMaintenance(intent) && (intent.host ?? host.name) === host.name);
    return leaving || restarts || !works || !hasRole;
  }
}

const UNOBSERVED = { kind: 'unknown', why: 'the host was not reached' } as const;
