import { type Host, type Role, withArticle } from '../fleet/fleet.js';
import { joinUrlOf, parseJoinUrl, sameJoinUrl } from '../fleet/join-url.js';
import { type MemberState, Members } from './members.js';
import {
  type NodeObservation,
  type ReachedHost,
  type ServiceObservation,
  type Unreachable,
  valueOr,
} from './observation.js';
import { assumedNodeName } from './offline.js';

import type { ClusterState, DesiredHost } from './state.js';
import type { ClusterAction } from './step.js';

/** The desired and observed state of one host, with the predicates that the planner derives from them. */
export class HostFacts {
  readonly entry: DesiredHost;
  readonly host: Host;
  /** `nobody` means that the host is leaving the cluster. */
  readonly desiredRole: Role | 'nobody';
  readonly observation: ReachedHost | Unreachable | null;
  /** Null for a host that was not reached. */
  readonly current: ReachedHost | null;
  readonly member: MemberState;
  readonly node: NodeObservation | null;
  readonly #state: ClusterState;
  readonly #members: Members;

  constructor(state: ClusterState, members: Members, entry: DesiredHost) {
    this.#state = state;
    this.#members = members;
    this.entry = entry;
    this.host = entry.host;
    this.desiredRole = entry.leaving ? 'nobody' : entry.host.role;
    this.observation = state.observed.hosts.get(entry.host.name) ?? null;
    this.current = this.observation?.kind === 'reached' ? this.observation : null;
    this.member = members.stateOf(entry.host);
    this.node = members.nodes?.get(entry.host.nodeName ?? '') ?? null;
  }

  get name(): string {
    return this.host.name;
  }

  service(role: Role): ServiceObservation | null {
    return this.current === null ? null : (valueOr(this.current.services, null)?.[role] ?? null);
  }

  /** Whether k3s is running or starting in this role. */
  isUp(role: Role): boolean {
    const state = this.service(role)?.state;
    return state === 'running' || state === 'starting';
  }

  /** The role in which k3s runs or is starting; null if it does neither. */
  get runningRole(): Role | null {
    return this.isUp('server') ? 'server' : this.isUp('agent') ? 'agent' : null;
  }

  /** Why the host's services or datastore could not be observed; null if they were, or if the host is unreachable. */
  get unknownState(): string | null {
    const facts = [this.current?.services, this.current?.datastore, this.current?.tombstone];
    return facts.find((fact) => fact?.kind === 'unknown')?.why ?? null;
  }

  /** Whether a k3s service is installed. Unknown services count as installed. */
  get isProvisioned(): boolean {
    if (this.current?.services.kind === 'unknown') return true;
    return (['server', 'agent'] as const).some((role) => (this.service(role)?.state ?? 'absent') !== 'absent');
  }

  get isMember(): boolean {
    return this.member === 'voter' || this.member === 'learner' || this.member === 'unstarted';
  }

  get isHealthyVoter(): boolean {
    const member = this.#members.memberOf(this.host);
    return this.member === 'voter' && member !== null && this.#members.isHealthy(member);
  }

  /** The host has an etcd member, but is no longer declared a server or must rejoin with an empty datastore. */
  get needsMemberRemoval(): boolean {
    return this.isMember && (this.desiredRole !== 'server' || this.needsRejoin);
  }

  /** The host is the target of a rejoin, and this run has not restarted it yet. */
  get needsRejoin(): boolean {
    const { mode, host } = this.#state.intent;
    if (mode !== 'rejoin' || host !== this.name || this.did('start-service')) return false;
    // A healthy voter needs no repair, and a joining server only needs time.
    const isJoining = this.isUp('server') && (this.member === 'learner' || this.member === 'unstarted');
    return !this.isHealthyVoter && !isJoining;
  }

  /** The k3s server cannot start: the role file forbids it, and the guards enforce the role file. */
  get isFenced(): boolean {
    const server = this.service('server');
    const allowedRole = this.current?.roleFile ?? 'server';
    return allowedRole !== 'server' && (server === null || server.guarded || server.state === 'absent');
  }

  /** The host has an etcd datastore without a tombstone. */
  get hasDatastore(): boolean {
    return (
      this.current !== null &&
      valueOr(this.current.datastore, 'none') === 'etcd' &&
      !valueOr(this.current.tombstone, true)
    );
  }

  /** The host has a datastore or a tombstone. k3s ignores the join URL while a datastore exists. */
  get hasServerData(): boolean {
    return (
      this.current !== null &&
      (valueOr(this.current.datastore, 'none') !== 'none' || valueOr(this.current.tombstone, false))
    );
  }

  get isOnSqlite(): boolean {
    return this.current !== null && valueOr(this.current.datastore, 'none') === 'sqlite';
  }

  /** The node was cordoned by this or an earlier run of fleet-role. */
  get isCordonedByUs(): boolean {
    return this.node?.unschedulable === true && this.node.cordonedBy !== null;
  }

  /** The default `why` of this host's steps. */
  get reason(): string {
    if (this.needsRejoin) return 'The server rejoins with an empty datastore.';
    if (this.desiredRole === 'nobody') return 'The host was removed from the inventory.';
    return `The inventory declares the host as ${withArticle(this.desiredRole)}.`;
  }

  get drain(): ClusterAction & { readonly action: 'drain' } {
    return { action: 'drain', waits: this.#state.intent.drain === 'wait' };
  }

  /** The node needs no drain, or this run drained it and it is still cordoned. */
  get isDrained(): boolean {
    const { drain } = this.#state.intent;
    if (drain === 'none' || this.node === null || !this.node.ready) return true;
    return this.node.unschedulable && this.did('drain', 'uncordon');
  }

  /** Whether this run executed `action` on the host, and has not executed `undoneBy` since. */
  did(action: string, undoneBy?: string): boolean {
    const done = this.#state.observed.done.filter(({ host }) => host === this.name).map((step) => step.action);
    return done.lastIndexOf(action) > done.lastIndexOf(undoneBy ?? '-');
  }
}

/** Returns the reason why a membership change is unsafe now, or null if the rule allows it. */
export type SafetyRule = (facts: Facts, host: HostFacts) => Refusal | null;

/** The rules are a parameter so that the model tests can omit one and show the failure that it prevents. */
export interface SafetyRules {
  /** Checked immediately before a host joins etcd. */
  readonly join: readonly SafetyRule[];
  /** Checked immediately before an etcd member is removed. */
  readonly leave: readonly SafetyRule[];
}

/** The planner's view of one cluster. */
export class Facts {
  readonly state: ClusterState;
  readonly members: Members;
  readonly hosts: readonly HostFacts[];
  readonly joinUrls: JoinUrls;
  readonly rules: SafetyRules;

  constructor(state: ClusterState, rules: SafetyRules) {
    this.rules = rules;
    this.state = withNodeNames(state);
    this.members = new Members(this.state);
    this.hosts = this.state.desired.hosts.map((entry) => new HostFacts(this.state, this.members, entry));
    this.joinUrls = new JoinUrls(this.hosts, this.members, state.desired.cluster.settings?.apiPort ?? 6443);
  }

  /** Whether a complete apply is on record. Membership changes require one. */
  get isAdopted(): boolean {
    return this.members.record !== null;
  }
}

/** Resolves the hosts' current join URLs and chooses new ones. */
export class JoinUrls {
  readonly #hosts: readonly HostFacts[];
  readonly #members: Members;
  readonly #apiPort: number;

  constructor(hosts: readonly HostFacts[], members: Members, apiPort: number) {
    this.#hosts = hosts;
    this.#members = members;
    this.#apiPort = apiPort;
  }

  /** The URL of a server, by name or by address to match the cluster's existing join URLs. */
  urlOf({ address, nodeName }: Host): string {
    const domain = nodeName === null ? null : this.#domain;
    if (domain === null) return this.#urlAt(address);
    return this.#urlAt(nodeName?.includes('.') ? nodeName : `${nodeName}${domain}`);
  }

  /** The domain suffix after the node name in the existing join URLs; null if they use addresses. */
  get #domain(): string | null {
    const urls = this.hosts.map(({ current }) => current?.joinUrl ?? '');
    // Names are used only if no host joins by address.
    if (urls.some((url) => this.#hostAt(url) !== undefined)) return null;
    const domains = urls.flatMap((url) => this.hosts.map((host) => this.#domainSuffix(host, url)));
    return domains.find((domain) => domain !== null) ?? null;
  }

  #urlAt(address: string): string {
    return joinUrlOf(address, this.#apiPort);
  }

  /** The host whose address is in the URL; undefined for any other endpoint, such as a load balancer. */
  #hostAt(url: string): HostFacts | undefined {
    return this.hosts.find(({ host }) => sameJoinUrl(this.#urlAt(host.address), url));
  }

  /** The server that a host would join at its next start. Provisioning tools refer to it by address or by name. */
  #joinTarget({ host, current }: HostFacts): HostFacts | undefined {
    const url = current?.joinUrl ?? '';
    // A declared URL may be a shared endpoint whose name only happens to start with a node name.
    const isDeclared = sameJoinUrl(url, host.joinUrlFile ?? '');
    return this.#hostAt(url) ?? this.hosts.find((other) => !isDeclared && this.#domainSuffix(other, url) !== null);
  }

  /** The suffix after the host's node name in the URL; null if the URL does not refer to the host by name. */
  #domainSuffix({ host, entry }: HostFacts, url: string): string | null {
    const name = parseJoinUrl(url)?.host ?? '';
    const isQualified = name.startsWith(`${host.nodeName}.`) && !host.address.startsWith(`${host.nodeName}.`);
    // The host's current or previous address does not count as a name.
    const isAddress = [host.address, entry.before?.address].includes(name);
    const isNamed = (name === host.nodeName || isQualified) && !isAddress && sameJoinUrl(this.#urlAt(name), url);
    return isNamed ? name.slice(host.nodeName?.length) : null;
  }

  /** The reachable hosts whose join URL points to this host. */
  joiningThrough(host: HostFacts): readonly HostFacts[] {
    return this.hosts.filter((other) => other !== host && this.#joinTarget(other) === host);
  }

  /**
   * The join URL that a host should have now. In order of preference, it points to the declared server if that is a
   * voter, to the current target if that remains a server, or to another remaining server. It is empty for the only
   * etcd member.
   */
  desiredFor(host: HostFacts): string {
    const declared = host.host.joinUrlFile ?? '';
    const written = host.current?.joinUrl ?? '';
    const [declaredTarget, currentTarget] = [this.#hostAt(declared), this.#joinTarget(host)];
    // An explicit server URL or a shared endpoint is used as declared.
    if (host.host.serverUrl !== null || (declared !== '' && declaredTarget === undefined)) return declared;
    // Keep the provisioning tool's spelling of a URL that already points to the right server.
    const urlFor = (server: HostFacts): string => (server === currentTarget ? written : this.urlOf(server.host));
    // A SQLite server cannot move, regardless of the inventory.
    if (this.members.isSqlite)
      return declaredTarget === undefined ? '' : declaredTarget.isUp('server') ? urlFor(declaredTarget) : written;
    // A join URL is only replaced or cleared on positive evidence from the member list.
    if (currentTarget?.member === 'unknown' || declaredTarget?.member === 'unknown') return written;
    if (declared === '' && host.member === 'voter' && host.desiredRole === 'server' && this.members.all.length === 1)
      return '';
    const stays = (other: HostFacts | undefined): boolean =>
      other !== undefined &&
      other !== host &&
      other.member === 'voter' &&
      other.desiredRole === 'server' &&
      !other.needsRejoin;
    if (declaredTarget !== undefined && stays(declaredTarget)) return urlFor(declaredTarget);
    // A voter with a datastore does not use its join URL, so the update can wait.
    if (stays(currentTarget) || (host.member === 'voter' && host.hasDatastore && !host.needsMemberRemoval))
      return written;
    const others = this.hosts.filter((other) => other !== host);
    const next =
      others.find(stays) ??
      others.find((other) => other === currentTarget && other.member === 'voter') ??
      others.find((other) => other.isHealthyVoter);
    return next === undefined ? written : urlFor(next);
  }
}

/**
 * Fills in the node names that the inventory omits. A reachable host reports its own, and an offline plan uses the
 * inventory name. An unreachable host is matched to an etcd member by address, or else to an unclaimed Node by name.
 */
function withNodeNames(state: ClusterState): ClusterState {
  const { desired, observed } = state;
  const taken = new Set(desired.hosts.flatMap(({ before }) => (before === null ? [] : assumedNodeName(before))));
  const assumed = ({ host, before }: DesiredHost): string =>
    before !== null ? assumedNodeName(before) : taken.has(host.name) ? `${host.name} (new)` : host.name;
  const explicitName = ({ host }: DesiredHost): string | null => {
    const observation = observed.hosts.get(host.name);
    return host.nodeName ?? (observation?.kind === 'reached' ? observation.nodeName : null);
  };
  const explicitNames = new Set(desired.hosts.map(explicitName));
  const servers = [...observed.servers.values()];
  const members = servers.flatMap((server) => valueOr(server.members, []));
  const nodes = new Set(servers.flatMap((server) => [...valueOr(server.nodes, new Map()).keys()]));
  const inferName = (entry: DesiredHost): string | null => {
    const member = members.find(({ addresses }) => addresses.includes(entry.host.address));
    const assumedName = assumed(entry);
    // k3s lowercases the hostname, and inventory names often include a domain.
    const short = assumedName.toLowerCase().split('.')[0] ?? '';
    const name = member?.nodeName ?? (nodes.has(assumedName) || !nodes.has(short) ? assumedName : short);
    // An etcd member that matches no host may belong to this one, so the name is then uncertain.
    const isKnown = nodes.has(name) || members.every(({ nodeName }) => explicitNames.has(nodeName));
    return isKnown && !explicitNames.has(name) ? name : null;
  };
  const named = (entry: DesiredHost): Host => {
    const isUnreachable = observed.hosts.get(entry.host.name)?.kind === 'unreachable';
    const other = !observed.observed ? assumed(entry) : isUnreachable ? inferName(entry) : null;
    return { ...entry.host, nodeName: explicitName(entry) ?? other };
  };
  const hosts = desired.hosts.map((entry) => ({ ...entry, host: named(entry) }));
  return { ...state, desired: { ...desired, hosts } };
}
