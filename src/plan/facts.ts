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
import type { SafetyRules } from './rules/membership.js';
import type { ClusterState, DesiredHost } from './state.js';
import type { ClusterAction } from './step.js';

/** Questions about one host, each asked in one place and under one name. */
export class HostFacts {
  readonly entry: DesiredHost;
  readonly host: Host;
  /** What it should be: a server, an agent, or nothing of this cluster any more. */
  readonly desiredRole: Role | 'nobody';
  readonly observation: ReachedHost | Unreachable | null;
  /** Null for a host that was not reached. */
  readonly current: ReachedHost | null;
  readonly member: MemberState;
  readonly node: NodeObservation | null;
  readonly #world: ClusterState;
  readonly #members: Members;

  constructor(world: ClusterState, members: Members, entry: DesiredHost) {
    this.#world = world;
    this.#members = members;
    this.entry = entry;
    this.host = entry.host;
    this.desiredRole = entry.leaving ? 'nobody' : entry.host.role;
    this.observation = world.observed.hosts.get(entry.host.name) ?? null;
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

  /** k3s runs in this role, or is on its way. */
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

  /** There is anything of k3s on it. */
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

  /** It is a member that must not be one: it is declared something else, or is rejoined with a fresh datastore. */
  get needsMemberRemoval(): boolean {
    return this.isMember && (this.desiredRole !== 'server' || this.needsRejoin);
  }

  /** This run is to give it a fresh datastore, and has not done so yet. */
  get needsRejoin(): boolean {
    const { mode, host } = this.#world.intent;
    if (mode !== 'rejoin' || host !== this.name || this.did('start-service')) return false;
    // Who votes in the right cluster has nothing to mend, and who is joining it is on its way already.
    const joins = this.isUp('server') && (this.member === 'learner' || this.member === 'unstarted');
    return !this.isHealthyVoter && !joins;
  }

  /** Nothing that could start k3s as a server there would do so: the role file says so, and guards read it. */
  get isFenced(): boolean {
    const server = this.service('server');
    const names = this.current?.roleFile ?? 'server';
    return names !== 'server' && (server === null || server.guarded || server.state === 'absent');
  }

  /** What a server would start from and be a member with. */
  get hasDatastore(): boolean {
    return (
      this.current !== null &&
      valueOr(this.current.datastore, 'none') === 'etcd' &&
      !valueOr(this.current.tombstone, true)
    );
  }

  /** Something of a former server lies there, which would beat every join URL. */
  get hasServerData(): boolean {
    return (
      this.current !== null &&
      (valueOr(this.current.datastore, 'none') !== 'none' || valueOr(this.current.tombstone, false))
    );
  }

  /** Its cluster has no other server: all data is in one file there. */
  get isOnSqlite(): boolean {
    return this.current !== null && valueOr(this.current.datastore, 'none') === 'sqlite';
  }

  /** A run of fleet-role has its node take no new jobs. */
  get isCordonedByUs(): boolean {
    return this.node?.unschedulable === true && this.node.cordonedBy !== null;
  }

  /** What it is to be, as the end of a sentence: why its steps are done. */
  get reason(): string {
    if (this.needsRejoin) return 'it gets a fresh start';
    if (this.desiredRole === 'nobody') return 'it left the inventory';
    const verb = this.isUp(this.desiredRole) ? 'is' : 'becomes';
    return `it ${verb} ${withArticle(this.desiredRole)}`;
  }

  /** The step that frees it of its pods. */
  get drain(): ClusterAction & { readonly action: 'drain' } {
    return { action: 'drain', waits: this.#world.intent.drain === 'wait' };
  }

  /** It was drained by this run, and takes no new jobs since. */
  get isDrained(): boolean {
    const { drain } = this.#world.intent;
    if (drain === 'none' || this.node === null || !this.node.ready) return true;
    return this.node.unschedulable && this.did('drain', 'uncordon');
  }

  /** This run did the step there, and nothing that undoes it since. */
  did(action: string, undoneBy?: string): boolean {
    const done = this.#world.observed.done.filter(({ host }) => host === this.name).map((step) => step.action);
    return done.lastIndexOf(action) > done.lastIndexOf(undoneBy ?? '-');
  }
}

/** One cluster as a run sees it. */
export class Facts {
  readonly state: ClusterState;
  readonly members: Members;
  readonly hosts: readonly HostFacts[];

  /** The rules for changes of members. */
  readonly rules: SafetyRules;

  constructor(world: ClusterState, rules: SafetyRules) {
    this.rules = rules;
    this.state = withNodeNames(world);
    this.members = new Members(this.state);
    this.hosts = this.state.desired.hosts.map((entry) => new HostFacts(this.state, this.members, entry));
  }

  /** The last complete apply is written down: membership may be changed. */
  get isAdopted(): boolean {
    return this.members.record !== null;
  }

  /** The join URL of a host, in the way in which the others are told theirs. */
  urlOf({ address, nodeName }: Host): string {
    const domain = nodeName === null ? null : this.#domain;
    if (domain === null) return this.#urlAt(address);
    return this.#urlAt(nodeName?.includes('.') ? nodeName : `${nodeName}${domain}`);
  }

  /** What stands behind a node's name where the hosts join each other by name; null: they do by address. */
  get #domain(): string | null {
    const urls = this.hosts.map(({ current }) => current?.joinUrl ?? '');
    // One host that was told a name is no custom of the fleet.
    if (urls.some((url) => this.#hostAt(url) !== undefined)) return null;
    const domains = urls.flatMap((url) => this.hosts.map((host) => this.#domainBehind(host, url)));
    return domains.find((domain) => domain !== null) ?? null;
  }

  #urlAt(address: string): string {
    return joinUrlOf(address, this.state.desired.cluster.settings?.apiPort ?? 6443);
  }

  /** The host with the address that a join URL has; undefined where no single host has it. */
  #hostAt(url: string): HostFacts | undefined {
    return this.hosts.find(({ host }) => sameJoinUrl(this.#urlAt(host.address), url));
  }

  /** The host through which another one would join at its next start: by its address, or by its name, as some tools have it. */
  #joined({ host, current }: HostFacts): HostFacts | undefined {
    const url = current?.joinUrl ?? '';
    // What is declared for it may be the name of no single host, and begin like one.
    const isDeclared = sameJoinUrl(url, host.joinUrlFile ?? '');
    return this.#hostAt(url) ?? this.hosts.find((other) => !isDeclared && this.#domainBehind(other, url) !== null);
  }

  /** What a join URL has behind the node name of a host; null where it does not name it so. */
  #domainBehind({ host, entry }: HostFacts, url: string): string | null {
    const name = parseJoinUrl(url)?.host ?? '';
    const isLong = name.startsWith(`${host.nodeName}.`) && !host.address.startsWith(`${host.nodeName}.`);
    // An address that it had is no name of it.
    const isAddress = [host.address, entry.before?.address].includes(name);
    const isNamed = (name === host.nodeName || isLong) && !isAddress && sameJoinUrl(this.#urlAt(name), url);
    return isNamed ? name.slice(host.nodeName?.length) : null;
  }

  /** The hosts that were reached and would join through this one at their next start. */
  joiningThrough(host: HostFacts): readonly HostFacts[] {
    return this.hosts.filter((other) => other !== host && this.#joined(other) === host);
  }

  /**
   * What a host should join through now: what its provisioning tool would write, once that server votes; until then what
   * it has, as long as that one stays; else another server that stays. "" for the only etcd member.
   */
  joinUrl(host: HostFacts): string {
    const declared = host.host.joinUrlFile ?? '';
    const written = host.current?.joinUrl ?? '';
    const [wanted, there] = [this.#hostAt(declared), this.#joined(host)];
    // Its own choice, or an address that no single host has.
    if (host.host.serverUrl !== null || (declared !== '' && wanted === undefined)) return declared;
    // Whoever is named rightly stays named as its tool has done it.
    const to = (server: HostFacts): string => (server === there ? written : this.urlOf(server.host));
    // Its one server stays where it is, whatever is declared.
    if (this.members.isSqlite) return wanted === undefined ? '' : wanted.isUp('server') ? to(wanted) : written;
    // A join URL is only replaced or cleared on positive evidence from the member list.
    if (there?.member === 'unknown' || wanted?.member === 'unknown') return written;
    if (declared === '' && host.member === 'voter' && host.desiredRole === 'server' && this.members.all.length === 1)
      return '';
    const stays = (other: HostFacts | undefined): boolean =>
      other !== undefined &&
      other !== host &&
      other.member === 'voter' &&
      other.desiredRole === 'server' &&
      !other.needsRejoin;
    if (wanted !== undefined && stays(wanted)) return to(wanted);
    // A server that has its data joins nobody meanwhile.
    if (stays(there) || (host.member === 'voter' && host.hasDatastore && !host.needsMemberRemoval)) return written;
    const others = this.hosts.filter((other) => other !== host);
    const next =
      others.find(stays) ??
      others.find((other) => other === there && other.member === 'voter') ??
      others.find((other) => other.isHealthyVoter);
    return next === undefined ? written : to(next);
  }
}

/**
 * Where the inventory gives no node name, it is what the host itself says, or, where nobody asked, the host's name. A host
 * that is not reached is the node that its servers know by its address, or by its name if nobody else is that node.
 */
function withNodeNames(world: ClusterState): ClusterState {
  const { desired, observed } = world;
  const taken = new Set(desired.hosts.flatMap(({ before }) => (before === null ? [] : assumedNodeName(before))));
  const assumed = ({ host, before }: DesiredHost): string =>
    before !== null ? assumedNodeName(before) : taken.has(host.name) ? `${host.name} (new)` : host.name;
  const saidBy = ({ host }: DesiredHost): string | null => {
    const seen = observed.hosts.get(host.name);
    return host.nodeName ?? (seen?.kind === 'reached' ? seen.nodeName : null);
  };
  const said = new Set(desired.hosts.map(saidBy));
  const told = [...observed.servers.values()];
  const members = told.flatMap((server) => valueOr(server.members, []));
  const nodes = new Set(told.flatMap((server) => [...valueOr(server.nodes, new Map()).keys()]));
  const lost = (entry: DesiredHost): string | null => {
    const member = members.find(({ addresses }) => addresses.includes(entry.host.address));
    const called = assumed(entry);
    // k3s takes the host name in lower case, and an inventory often has its domain as well.
    const short = called.toLowerCase().split('.')[0] ?? '';
    const name = member?.nodeName ?? (nodes.has(called) || !nodes.has(short) ? called : short);
    // Where the cluster has a member that is nobody's, it may be this one.
    const isKnown = nodes.has(name) || members.every(({ nodeName }) => said.has(nodeName));
    return isKnown && !said.has(name) ? name : null;
  };
  const named = (entry: DesiredHost): Host => {
    const isLost = observed.hosts.get(entry.host.name)?.kind === 'unreachable';
    const other = !observed.observed ? assumed(entry) : isLost ? lost(entry) : null;
    return { ...entry.host, nodeName: saidBy(entry) ?? other };
  };
  const hosts = desired.hosts.map((entry) => ({ ...entry, host: named(entry) }));
  return { ...world, desired: { ...desired, hosts } };
}
