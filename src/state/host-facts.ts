import { type Host, ROLES, type Role, withArticle } from '../fleet/fleet.js';
import type { Action, ClusterAction } from '../operations/step.js';
import { startsService } from '../operations/step-properties.js';
import type { ClusterState } from './cluster-state.js';
import type { DesiredHost } from './desired.js';
import type { MemberState, Members } from './etcd/members.js';
import { isDeclaredLost } from './lost-hosts/declared-lost.js';
import { memoize } from './memoize.js';
import type { MemberActivity, NodeObservation } from './observed/cluster.js';
import {
  type ReachedHost,
  type RecoveryFiles,
  recoveryFilesOf,
  type ServiceObservation,
  type Unreachable,
} from './observed/host.js';
import { valueOr } from './observed/known.js';
import type { DoneStep } from './observed/observation.js';
import { ignoresCheck } from './restart/overridable-checks.js';
import { pendingActivation } from './restart/rollout.js';
import { rejoinTarget } from './run-kind.js';

type DrainAction = ClusterAction & { readonly action: 'drain' };

const stepsByHost = memoize((done: ClusterState['observed']['done']) => Map.groupBy(done, ({ host }) => host));

/**
 * The desired and observed state of one host, with the predicates that the planner derives from them.
 *
 * For example, a server that the edit demotes has `desiredRole` "agent", `runningRole` "server" and `member` "voter",
 * so `needsMemberRemoval` is true. After each step, the host is observed again and gets new facts.
 */
export class HostFacts {
  /** The host before and after the edit. */
  readonly entry: DesiredHost;
  /** The inventory's description of the host, with its final node name. */
  readonly host: Host;
  /** `nobody` means that the host is leaving the cluster. */
  readonly desiredRole: Role | 'nobody';
  /** Null if the run did not contact the host. */
  readonly observation: ReachedHost | Unreachable | null;
  /** What was found on the host: `observation`, or null if the host was not reached. */
  readonly current: ReachedHost | null;
  readonly member: MemberState;
  /** Null if the host has no Node or no known node name, or if the Nodes could not be listed. */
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

  /** The inventory name. */
  get name(): string {
    return this.host.name;
  }

  // --- Whether the host can be reached

  /** A machine at the host's address is known to be up, whether or not it could be inspected. */
  get answersSsh(): boolean {
    return this.observation?.kind === 'reached' || this.observation?.answersSsh === true;
  }

  /** Why the host's services or datastore could not be observed; null if they were, or if the host is unreachable. */
  get unknownState(): string | null {
    const facts = [this.current?.services, this.current?.datastore, this.current?.tombstone];
    return facts.find((fact) => fact?.kind === 'unknown')?.why ?? null;
  }

  /** The edit adds the host to `fleet_role_lost_hosts`. The run may still refuse to give it up. */
  get isDeclaredLost(): boolean {
    return isDeclaredLost(this.#state.desired, this.entry);
  }

  // --- Its k3s services

  /** The role's unit or container; null if the host was not reached, or its services are unknown. */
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
    if (this.isUp('server')) return 'server';
    return this.isUp('agent') ? 'agent' : null;
  }

  /** Whether a k3s service is installed. Unknown services count as installed. */
  get isProvisioned(): boolean {
    if (this.current?.services.kind === 'unknown') return true;
    return ROLES.some((role) => (this.service(role)?.state ?? 'absent') !== 'absent');
  }

  /**
   * The inventory may omit the runtime or imply the wrong one, so it decides only where no k3s was observed: offline,
   * and on a host that is unreachable or has none. Otherwise the services decide, because only a systemd unit has a
   * `program`.
   */
  get runsUnderSystemd(): boolean {
    const isObserved = this.#state.observed.isLive && this.service('server') !== null && this.isProvisioned;
    if (!isObserved) return this.host.runtime === 'native';
    return ROLES.some((role) => this.service(role)?.program !== undefined);
  }

  /** The role file allows neither role. That stops k3s only where the guards are active. */
  get hasFenceFile(): boolean {
    return this.current?.roleFile === 'nobody';
  }

  /** The k3s server cannot start: the role file forbids it, and the guards enforce the role file. */
  get isFenceEnforced(): boolean {
    const server = this.service('server');
    const allowsServer = this.current?.containerAllowsServer || (this.current?.roleFile ?? 'server') === 'server';
    if (allowsServer) return false;
    return server === null || server.guarded || server.state === 'absent';
  }

  // --- Its datastore

  /** The host has an etcd datastore without a tombstone. */
  get hasEtcdDatastore(): boolean {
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

  /** The host has a SQLite datastore that may be the cluster's. Any other `state.db` is only stale server data. */
  get isOnSqlite(): boolean {
    if (this.current === null || valueOr(this.current.datastore, 'none') !== 'sqlite') return false;
    const { isSqlite, identity } = this.#members;
    // While the cluster does not respond, any host that does not run an agent may be its server.
    if (identity === null) return this.runningRole !== 'agent';
    return isSqlite && this.#servesApi;
  }

  /**
   * The host's own files show that its datastore is the managed cluster's, so a start cannot begin a second cluster.
   */
  get hasRecordedDatastore(): boolean {
    if (this.isSuperseded) return false;
    if (this.#members.isSqlite) return this.isOnSqlite && this.current?.roleFile === 'server';
    return this.hasEtcdDatastore && this.current?.clusterId != null;
  }

  /** The host has a datastore from before the latest recovery, or one that cannot be told from such a datastore. */
  get isSuperseded(): boolean {
    const { recoveries } = this.#members;
    const isUpToDate = recoveries.isCurrent(this.name) && !recoveries.oldServers.has(this.name);
    if (isUpToDate) return false;
    const isForeign = this.#members.servesForeignCluster(this.name);
    return this.hasServerData && !this.isMember && this.runningRole !== 'agent' && !isForeign;
  }

  /** The marker and the record that a recovery has written on the host. */
  get recovery(): RecoveryFiles {
    return recoveryFilesOf(this.current);
  }

  // --- Its etcd member

  get isMember(): boolean {
    return this.member === 'voter' || this.isLearner;
  }

  /** The host's etcd member was added, but does not vote yet. */
  get isLearner(): boolean {
    return this.member === 'learner' || this.member === 'unstarted';
  }

  /**
   * The host has no member, or every member belongs to another host. The latter is the only proof for a host without a
   * node name, such as one without a container, or a lost one whose replacement has taken its name.
   */
  get cannotBeMember(): boolean {
    if (this.member !== 'unknown') return this.member === 'none';
    const { all, untrustedReason } = this.#members;
    return all.length > 0 && untrustedReason === null && this.#members.areAllMatched;
  }

  get isHealthyVoter(): boolean {
    const member = this.#members.memberOf(this.host);
    return this.member === 'voter' && member !== null && this.#members.isHealthy(member);
  }

  /** A voter that only has to be started. */
  get isStoppedVoter(): boolean {
    return this.member === 'voter' && !this.needsMemberRemoval && this.hasEtcdDatastore && !this.isUp('server');
  }

  /** Whether the other members hear from the host's member. It is measured only if the edit declares a host lost. */
  get memberActivity(): MemberActivity {
    const member = this.#members.memberOf(this.host);
    return (member && this.#state.observed.activity?.get(member.name)) ?? 'unknown';
  }

  // --- Whether it works

  /** k3s has finished starting, and does not keep exiting. */
  get isSteady(): boolean {
    const service = this.runningRole === null ? null : this.service(this.runningRole);
    return service?.state === 'running' && !service.isCrashLooping;
  }

  /** The node works in the role that it runs. */
  get isInService(): boolean {
    return this.isSteady && this.node?.ready === true && (this.runningRole === 'agent' || this.isApiReady);
  }

  /** The host's own API server responds for the managed cluster, and is ready. */
  get isApiReady(): boolean {
    const server = this.#state.observed.servers.get(this.name);
    return server !== undefined && this.#servesApi && valueOr(server.ready, false);
  }

  /** The host's own API server responds for the managed cluster. */
  get #servesApi(): boolean {
    return this.#members.apiServers.some(({ name }) => name === this.name);
  }

  /**
   * Why it is unknown whether this server works; null if that is known. It is unknown if the readiness probe got no
   * answer, and nothing else shows a fault.
   */
  get unknownReadiness(): string | null {
    const server = this.#state.observed.servers.get(this.name);
    if (server?.ready.kind !== 'unknown' || server.kubectlError !== undefined || !this.isSteady) return null;
    if (this.#members.identity === null) return server.hasEtcdLeader ? server.ready.why : null;
    const holdsData = this.isOnSqlite || (this.member === 'voter' && this.hasEtcdDatastore);
    const isForeign = this.#members.servesForeignCluster(this.name);
    // A server's kubelet reports through its own API server, so a real failure soon shows in its Node.
    const showsFault = !holdsData || isForeign || this.node?.ready === false;
    return showsFault ? null : server.ready.why;
  }

  // --- Its Node

  /** `fleet-role drain` has handed the machine to the operator, who may turn it off at any time. */
  get isTakenOut(): boolean {
    return this.node?.unschedulable === true && this.node.takenOut !== undefined;
  }

  /** The node was cordoned by this or an earlier run of fleet-role, and any run may return it to service. */
  get isCordonedByUs(): boolean {
    return this.node?.unschedulable === true && this.node.cordonedBy !== null && !this.isTakenOut;
  }

  /** The cluster is known to hold another node password for the host's name than the host has. */
  get isPasswordRejected(): boolean {
    const accepts = this.node?.acceptsPassword;
    const passwords = this.current?.nodePasswords;
    if (this.desiredRole === 'nobody' || accepts === undefined || passwords === undefined) return false;
    return !passwords.some(accepts);
  }

  /** The cluster holds the node password of another machine for the host's name, and no live machine uses that name. */
  get hasOtherNodePassword(): boolean {
    const { node } = this;
    if (node === null || !this.isPasswordRejected) return false;
    // The Node of a removed server stays Ready for a while.
    const isRemovedServer = node.hasServerMetadata && this.member === 'none' && !this.isOnSqlite;
    return !node.ready || isRemovedServer;
  }

  // --- What has to change

  /** The host is declared a server, and has yet to join etcd. */
  get needsJoin(): boolean {
    return this.desiredRole === 'server' && !this.isMember && !this.isOnSqlite;
  }

  /** The host has an etcd member, but is no longer declared a server or must rejoin with an empty datastore. */
  get needsMemberRemoval(): boolean {
    return this.isMember && (this.desiredRole !== 'server' || this.needsRejoin);
  }

  get changesMembership(): boolean {
    return this.needsMemberRemoval || this.needsJoin;
  }

  /** The host is the target of a rejoin, and this run has not restarted it yet. */
  get needsRejoin(): boolean {
    if (rejoinTarget(this.#state.intent) !== this.name || this.did('start-service')) return false;
    // A healthy voter needs no repair, and a joining server only needs time.
    const isJoining = this.isUp('server') && this.isLearner;
    return !this.isHealthyVoter && !isJoining;
  }

  /** The outdated variables of a server container that stays a server. */
  get staleSettings(): readonly string[] {
    if (this.desiredRole !== 'server') return [];
    return this.current?.staleSettings ?? [];
  }

  /** What this run's rollout restarts the node to activate, such as `guards`; null if it does not restart it. */
  get pendingActivation(): string | null {
    const role = this.desiredRole;
    if (role === 'nobody' || !this.isUp(role) || this.isTakenOut) return null;
    return pendingActivation(this.#state, role, this.current);
  }

  /** The default `why` of this host's steps. */
  get reasonForSteps(): string {
    if (this.#state.intent.rollsBack?.includes(this.name))
      return 'The role change failed, so the node returns to service.';
    if (this.needsRejoin) return 'The server rejoins with an empty datastore.';
    if (this.desiredRole === 'nobody') return 'The inventory no longer lists the host in this cluster.';
    return `The inventory declares the host as ${withArticle(this.desiredRole)}.`;
  }

  /** The action of this host's drain step. */
  get drainAction(): DrainAction {
    const { intent } = this.#state;
    const waits = intent.drain === 'wait';
    const action: { -readonly [Key in keyof DrainAction]: DrainAction[Key] } = { action: 'drain', waits };
    if (waits && this.isApiReady) action.stopsApi = true;
    // The collection's memory regrading cordons a server while it runs at a reduced level. The level is stored with the
    // datastore, so nothing would lift that cordon once the datastore is set aside. The drain therefore takes it over.
    const endsRegrading = this.needsMemberRemoval && this.service('server')?.regradeLevel !== undefined;
    if (endsRegrading && !this.isTakenOut) action.takesCordon = true;
    if (ignoresCheck(intent, 'cluster-dns')) action.keepsDns = true;
    if (this.desiredRole === 'server' && this.node?.hasServerMetadata === false) action.becomesServer = true;
    return action;
  }

  // --- What runs have done here

  /** The steps that this run has completed here, in order. */
  get doneSteps(): readonly DoneStep[] {
    return stepsByHost(this.#state.observed.done).get(this.name) ?? [];
  }

  /** Whether this run executed `action` on the host, and has not executed `undoneBy` since. */
  did(action: Action, undoneBy?: Action): boolean {
    const done = this.doneSteps.map((step) => step.action);
    if (undoneBy === undefined) return done.includes(action);
    return done.lastIndexOf(action) > done.lastIndexOf(undoneBy);
  }

  /** This run has started or restarted k3s here. */
  get wasStarted(): boolean {
    return this.doneSteps.some(startsService);
  }

  /** The node needs no drain, or this run drained it and it is still cordoned. */
  get isDrained(): boolean {
    const { drain } = this.#state.intent;
    if (drain === 'none' || this.node === null || !this.node.ready) return true;
    return this.node.unschedulable && this.did('drain', 'uncordon');
  }

  /** An earlier run or this one has stopped or started k3s here, and has not seen the node work since. */
  get isUnverified(): boolean {
    return this.#members.record?.pending?.unverified.includes(this.name) === true && !this.did('await-ready');
  }

  /**
   * The edit gives the host a new role, the command names it, or this run or an unfinished one has taken it out of
   * service.
   */
  get isAffected(): boolean {
    const { desired, intent } = this.#state;
    const isEdited = desired.base !== null && this.entry.before?.role !== this.desiredRole;
    const isTouched = this.wasStarted || this.did('await-ready') || this.isUnverified || this.isCordonedByUs;
    return isEdited || isTouched || intent.host === this.name;
  }
}

/** A declared server on which k3s is not installed yet. */
export function isUnprovisionedServer(host: HostFacts): boolean {
  return host.desiredRole === 'server' && host.current !== null && !host.isProvisioned;
}
