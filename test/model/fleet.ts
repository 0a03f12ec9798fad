import type { Role } from '#core/fleet/fleet.js';
import type { RecoveryMarker, RecoveryRecord, RoleFile } from '#core/operations/host-files.js';
import type { PendingWork } from '#core/state/observed/last-applied-record.js';

// A model of how k3s and etcd behave in a small fleet. States are immutable, and each transition returns a new one.

export interface Machine {
  /** `cut`: the machine is running but partitioned from the network. */
  readonly at: 'up' | 'cut' | 'dead';
  /** The machine is dead, but something still answers SSH at its address. */
  readonly death?: Death | undefined;
  readonly server: ModelService;
  readonly agent: ModelService;
  /** The guards apply to the server's next start. */
  readonly guarded: boolean;
  readonly roleFile: RoleFile;
  /** The host in the join URL; empty if there is none. */
  readonly join: string;
  /** The recorded cluster identity. */
  readonly written: number | null;
  /** The datastore, which belongs to one member of one cluster. A SQLite cluster has a single member. */
  readonly data: { readonly cluster: number; readonly member: number; readonly sqlite?: true } | null;
  /** The identity was recorded on SQLite. */
  readonly wasOnSqlite?: boolean | undefined;
  /** The `state.db` that a failed migration has left beside `data`. k3s ignores it while etcd exists. */
  readonly unmigrated?: Machine['data'] | undefined;
  /**
   * The next migration ends half way. Afterwards, older releases of k3s serve what they have copied, with or without
   * the namespace that gives the cluster its identity, and newer ones keep exiting.
   */
  readonly migrationFault?: MigrationFault | undefined;
  readonly tombstone: boolean;
  readonly token: boolean;
  readonly marker?: RecoveryMarker | null;
  readonly record?: RecoveryRecord | null;
  /** The copy that a recovery made of `data`. */
  readonly backup?: { readonly id: number; readonly data: Machine['data']; readonly isReset: boolean } | null;
  /** k3s runs in units that the playbook installs. Otherwise it runs in containers. */
  readonly systemd?: boolean;
  /** The Docker engine cannot be used. A stopped one has taken k3s with it, whereas k3s keeps running in a hung one. */
  readonly engine?: 'stopped' | 'hung' | undefined;
  /** The role directory is a Docker volume, which cannot be read or written while the engine is down. */
  readonly hasRoleVolume?: boolean;
  /** `docker compose down` has removed the k3s containers. */
  readonly isTakenDown?: boolean;
  /** A new or wiped Mac has no Compose project yet, so fleet-role can write nothing there. */
  readonly lacksProject?: boolean;
  /** The other services of the Compose project have no containers. */
  readonly lacksServices?: boolean;
  /** The TLS SANs and the join URL among the container's variables. */
  readonly container?: { readonly sans: string; readonly url: string };
  /** The guard scripts are not installed. */
  readonly lacksGuards?: boolean | undefined;
  /** `join.env` under systemd. Its token permits one start without a datastore. */
  readonly joinFile?: { readonly host: string; readonly token: boolean } | null | undefined;
  /** `server/db.demoted` exists. It is empty once the keys are purged. */
  readonly demoted?: boolean | 'purged';
  /** `cluster-init` is set, so a SQLite datastore migrates at the next start. */
  readonly initsEtcd?: boolean;
  /** k3s exits at every start in this role, for a reason that only an operator can fix. */
  readonly crashes?: Role | null;
  /** k3s exits at its next start only. Once that has `happened`, the service `loops` until its automatic restart. */
  readonly singleExit?: 'pending' | 'happened' | undefined;
  /** k3s still works, but the disk has no room for an etcd member. */
  readonly isShortOfSpace?: boolean;
  /** The agent's `config.yaml` has flags that only a server accepts. */
  readonly serverConfig?: boolean | undefined;
  /** A file in which an earlier release left the token readable. */
  readonly readableSecret?: string | undefined;
  /** The host in the URL that the agent was last started with, and whether it has learnt the servers from it. */
  readonly dialled?: { readonly host: string; readonly answered: boolean } | undefined;
  /** The identity of the cluster whose CA the agent trusts. The default is the managed cluster. */
  readonly trusts?: number | undefined;
  /** The node name that the machine reports. The default is `originalNameOf`. */
  readonly hostname?: string | undefined;
  /** The name of the machine's Node and member. It follows the hostname when k3s registers anew. */
  readonly nodeName?: string | undefined;
  /** The flags that the playbook has written for each role, as words. Left out where settings are not modelled. */
  readonly settings?: Settings | undefined;
  /** k3s's versions, and how often it has started. Left out where states are enumerated. */
  readonly k3s?: K3s | undefined;
}

export type Settings = Readonly<Partial<Record<Role, readonly string[]>>>;

export const MIGRATION_FAULTS = ['serves nothing', 'serves a part', 'keeps exiting'] as const;
export type MigrationFault = (typeof MIGRATION_FAULTS)[number];

interface K3s {
  readonly installed: string;
  readonly running: string;
  readonly starts: number;
  readonly staged?: string | undefined;
}

/**
 * With a disk fault, k3s keeps exiting. A stranger with another host key rejects the login, whereas `stranger` and
 * `{ takenBy }`, another machine of the fleet, accept it.
 */
export type Death =
  'read-only disk' | 'full disk' | 'broken engine' | 'other host key' | 'stranger' | { readonly takenBy: string };

/** `off`: stopped, and not started at boot. `loops`: in a crash loop. `waits`: an agent whose URL does not answer. */
export type ModelService = 'runs' | 'held' | 'off' | 'absent' | 'loops' | 'waits';

export const isActive = (service: ModelService): boolean => ['runs', 'loops', 'waits'].includes(service);

export interface ModelMember {
  readonly host: string;
  readonly id: number;
  readonly votes: boolean;
}

export interface ModelNode {
  readonly cordoned: boolean;
  readonly removalRequested: boolean;
  readonly previouslyRemoved: boolean;
  readonly hasServerMetadata: boolean;
  /** Where workloads are modelled: they are `ready`, or `starting` or `broken` since the node was taken out of service. */
  readonly workloads?: 'ready' | 'starting' | 'broken';
  readonly hasBaseline?: boolean;
  readonly beforeRestart?: object | undefined;
  readonly takenOut?: { readonly since: string; readonly keepsCordon: boolean } | undefined;
  /** The cordon is another client's. */
  readonly isCordonForeign?: boolean;
  readonly address?: string;
  /** The annotation `k3s.io/node-args`. */
  readonly args?: readonly string[];
}

export interface State {
  readonly machines: Readonly<Record<string, Machine>>;
  /** The members of each cluster. The managed cluster has index 0. */
  readonly clusters: readonly (readonly ModelMember[])[];
  /** The clusters that resets left behind. They have the identity of the managed one. */
  readonly former?: readonly number[];
  /** The clusters that run on a copy of the managed one's data, such as an old disk image. They have its identity too. */
  readonly copies?: readonly number[];
  /** The cluster that was the managed one at the start, if a reset has changed that. */
  readonly original?: number;
  /** For each host whose SSH address leads to another machine: that machine. */
  readonly routes?: Readonly<Record<string, string>> | undefined;
  /** The hostnames differ from the inventory names, as where an inventory lists addresses or aliases. */
  readonly hasAliases?: boolean;
  /** Members and Nodes have addresses that the inventory does not know. */
  readonly isOnMesh?: boolean;
  /** The servers have an `agent-token`, with which the agents join. */
  readonly hasAgentToken?: boolean;
  /** k3s keeps running after its member's removal, as v1.34.1 does. Otherwise it exits. */
  readonly outlivesRemoval?: boolean;
  /** This k3s release exits at every start, before its kubelet has reported its version. */
  readonly brokenRelease?: string | undefined;
  /** The broken release works on servers. */
  readonly breaksOnlyAgents?: boolean;
  readonly nodes: Readonly<Record<string, ModelNode>>;
  readonly record: boolean;
  readonly pending?: PendingWork | undefined;
  /** The load balancer that the playbook points hosts at, instead of the first server. */
  readonly endpoint?: string;
  /** The machines' SSH names that some server has had in its `tls-san`. k3s shares them, and never drops one. */
  readonly tlsSans?: readonly string[];
  /** No server has had the load balancer in its `tls-san`. */
  readonly lacksEndpointSan?: boolean;
  readonly nextId: number;
}

export const NEW_NODE: ModelNode = {
  cordoned: false,
  removalRequested: false,
  previouslyRemoved: false,
  hasServerMetadata: false,
};

/** A machine without any of fleet-role's files. */
export const UNMANAGED: Partial<Machine> = {
  lacksGuards: true,
  guarded: false,
  roleFile: null,
  written: null,
  wasOnSqlite: undefined,
  joinFile: null,
  marker: null,
  record: null,
};

export function withMachine(state: State, name: string, patch: Partial<Machine>): State {
  return { ...state, machines: { ...state.machines, [name]: { ...machineOf(state, name), ...patch } } };
}

export function withNode(state: State, name: string, patch: Partial<ModelNode> | null): State {
  const { [name]: node, ...others } = state.nodes;
  return { ...state, nodes: patch === null ? others : { ...others, [name]: { ...(node ?? NEW_NODE), ...patch } } };
}

function withMembers(state: State, cluster: number, members: readonly ModelMember[]): State {
  return { ...state, clusters: state.clusters.with(cluster, members) };
}

export function machineOf(state: State, name: string): Machine {
  const machine = state.machines[name];
  if (machine === undefined) throw new Error(`no host ${name}`);
  return machine;
}

/** The machine at the SSH address of an inventory host. */
export const machineAt = (state: State, host: string): string => state.routes?.[host] ?? host;

/** The hostname that the machine was installed with. */
export const originalNameOf = (state: State, name: string): string => (state.hasAliases ? `box-${name}` : name);
export const hostnameOf = (state: State, name: string): string =>
  machineOf(state, name).hostname ?? originalNameOf(state, name);
export const nodeNameOf = (state: State, name: string): string =>
  state.machines[name]?.nodeName ?? originalNameOf(state, name);

/** The address of the machine's member and Node. */
export const nodeAddressOf = (state: State, name: string): string => (state.isOnMesh ? `mesh-${name}` : name);

/** The machine that has this address on either network, or this DNS name. Any other address is returned as it is. */
export const ownerOf = (address: string): string => address.replace(/^mesh-|\.example\.net$/, '');

/** Whether the servers' certificate has this name. A joining server verifies it, whereas an agent does not. */
export function isInCertificate(state: State, name: string): boolean {
  const owner = ownerOf(name);
  if (!(owner in state.machines)) return !state.lacksEndpointSan;
  return [nodeNameOf(state, owner), nodeAddressOf(state, owner), ...(state.tlsSans ?? [])].includes(name);
}

export function withTlsSan(state: State, name: string): State {
  return isInCertificate(state, name) ? state : { ...state, tlsSans: [...(state.tlsSans ?? []), name] };
}

/** Neither a name nor an address ties a host to its Node, so only the node password can. */
export const isTiedByPasswordOnly = ({ hasAliases, isOnMesh }: State): boolean => Boolean(hasAliases && isOnMesh);

/** The machine whose Node or member has this name; undefined if the cluster has neither. */
export function machineNamed(state: State, node: string): string | undefined {
  const registered = [...(state.clusters[0] ?? []).map(({ host }) => host), ...Object.keys(state.nodes)];
  return registered.find((name) => nodeNameOf(state, name) === node);
}

/**
 * The state once k3s has presented the machine's hostname; null if the cluster rejects it, because another machine has
 * that name. A member keeps its name. The Node of an agent's former name is dropped, as if someone had deleted it.
 */
function register(state: State, name: string): State | null {
  const hostname = hostnameOf(state, name);
  if ((machineNamed(state, hostname) ?? name) !== name) return null;
  const keepsName = hostname === nodeNameOf(state, name) || state.clusters[0]?.some(({ host }) => host === name);
  return keepsName ? state : withMachine(state, name, { nodeName: hostname });
}

/** Commands for k3s and kubectl work on the machine. */
export function isOperable(state: State, name: string): boolean {
  const { at, engine } = machineOf(state, name);
  return at === 'up' && engine === undefined;
}

/** The member is running and can reach its peers. */
export function isHealthy(state: State, cluster: number, { host, id }: ModelMember): boolean {
  const { at, server, data } = machineOf(state, host);
  return at === 'up' && server === 'runs' && data?.cluster === cluster && data.member === id;
}

/** The machine has the datastore of a member that the managed cluster no longer lists. */
export function hasUnlistedMember(state: State, name: string): boolean {
  const { data } = machineOf(state, name);
  return data?.cluster === 0 && !state.clusters[0]?.some(({ id }) => id === data.member);
}

export function votersOf(state: State, cluster: number): readonly ModelMember[] {
  return (state.clusters[cluster] ?? []).filter(({ votes }) => votes);
}

export function hasQuorum(state: State, cluster: number): boolean {
  const voters = votersOf(state, cluster);
  return voters.length > 0 && voters.filter((voter) => isHealthy(state, cluster, voter)).length > voters.length / 2;
}

/** The cluster whose API this host serves; null if there is none. */
export function servedBy(state: State, name: string): number | null {
  const { at, server, data } = machineOf(state, name);
  if (at !== 'up' || server !== 'runs' || data === null || !hasQuorum(state, data.cluster)) return null;
  const isListed = state.clusters[data.cluster]?.some(({ host, id }) => host === name && id === data.member);
  return isListed ? data.cluster : null;
}

/** Clusters with one identity share their CA. The managed cluster has identity 0. */
export function identityOf(state: State, cluster: number): number {
  return state.former?.includes(cluster) || state.copies?.includes(cluster) ? 0 : cluster;
}

/** The host's kubelet reports to the managed cluster. */
export function hasKubelet(state: State, name: string): boolean {
  const { at, agent, trusts } = machineOf(state, name);
  return servedBy(state, name) === 0 || (at === 'up' && agent === 'runs' && !trusts);
}

/** An agent takes the CA of the cluster at its URL. While that URL is unchanged, it also tries the servers it knew. */
function connectAgent(before: State, name: string, host: string): State {
  const { systemd, dialled, trusts = 0 } = machineOf(before, name);
  const answered = dialled?.host === host && dialled.answered;
  const state = register(before, name);
  // k3s retries a rejected node password indefinitely.
  if (state === null) return withMachine(before, name, { agent: 'waits', dialled: { host, answered } });
  // A container that has registered before is assumed to know a live server.
  const target = ownerOf(host);
  const isStranded = !(name in state.nodes) && target in state.machines && servedBy(state, target) === null;
  if (!systemd && !isStranded) return withMachine(withNode(state, name, {}), name, { agent: 'runs' });
  // An address that belongs to no machine is a load balancer in front of the managed cluster.
  const direct = target in state.machines ? servedBy(state, target) : host !== '' && hasQuorum(state, 0) ? 0 : null;
  const cluster = direct ?? (answered && hasQuorum(state, trusts) ? trusts : null);
  if (cluster === null) return withMachine(state, name, { agent: 'waits', dialled: { host, answered } });
  const connected = { agent: 'runs', dialled: { host, answered: true }, trusts: identityOf(state, cluster) } as const;
  return withMachine(connected.trusts === 0 ? withNode(state, name, {}) : state, name, connected);
}

/** The decision of `fleet-role-is.sh` under systemd, and of `node-entrypoint.sh` in a container. */
function isHeld(machine: Machine, role: Role): boolean {
  if (!machine.guarded) return false;
  if (machine.roleFile !== null && machine.roleFile !== role) return true;
  if (role === 'agent') return false;
  if (machine.tombstone || machine.data !== null) return machine.tombstone;
  const wasMember = machine.written !== null || machine.record != null || Boolean(machine.demoted);
  if (machine.systemd) return machine.joinFile ? !machine.joinFile.token : wasMember;
  return machine.join === '' ? wasMember : !machine.token;
}

/** Starts k3s in a role. The effect is the same for an operator, a reboot, a restart policy and fleet-role. */
export function start(state: State, name: string, role: Role): State {
  const after = launch(state, name, role);
  const { k3s, [role]: before } = machineOf(state, name);
  if (k3s === undefined || before === 'runs' || !isActive(machineOf(after, name)[role])) return after;
  const running = hasBrokenRelease(state, name, role) ? k3s.running : k3s.installed;
  return publishArguments(withMachine(after, name, { k3s: { ...k3s, running, starts: k3s.starts + 1 } }), name, role);
}

/** A k3s that works publishes its arguments on its Node. */
export function publishArguments(state: State, name: string, role: Role): State {
  const { settings, [role]: service } = machineOf(state, name);
  if (settings === undefined || service !== 'runs' || !(name in state.nodes)) return state;
  return withNode(state, name, { args: [role, ...(settings[role] ?? [])] });
}

export function hasBrokenRelease(state: State, name: string, role: Role): boolean {
  if (state.breaksOnlyAgents && role === 'server') return false;
  return state.brokenRelease !== undefined && machineOf(state, name).k3s?.installed === state.brokenRelease;
}

/** `docker compose up --no-start`. A new container has the guards that are installed. */
export function createContainer(state: State, name: string, role: Role): State {
  return withMachine(state, name, { isTakenDown: false, [role]: 'off', guarded: !machineOf(state, name).lacksGuards });
}

function launch(state: State, name: string, role: Role): State {
  const machine = machineOf(state, name);
  if (machine.isTakenDown) return launch(createContainer(state, name, role), name, role);
  if (machine[role] === 'absent' || machine[role] === 'waits') return state;
  if (machine.systemd && machine[role] === 'runs') return state;
  if (machine.singleExit === 'happened') return launch(withMachine(state, name, { singleExit: undefined }), name, role);
  if (isHeld(machine, role)) return withMachine(state, name, { [role]: 'held' });
  const isPortTaken = machine.systemd && machine[role === 'agent' ? 'server' : 'agent'] === 'runs';
  // The process has been started with the present URL, although it exits before it dials.
  if (hasBrokenRelease(state, name, role)) {
    const dialled = machine.dialled?.host === machine.join ? machine.dialled : { host: machine.join, answered: false };
    return withMachine(state, name, { [role]: 'loops', dialled });
  }
  if (machine.crashes === role || isPortTaken || (role === 'agent' && machine.serverConfig))
    return withMachine(state, name, { [role]: 'loops' });
  if (machine.singleExit === 'pending') return withMachine(state, name, { [role]: 'loops', singleExit: 'happened' });
  if (role === 'agent') return connectAgent(state, name, machine.join);
  if (machine.tombstone) return start(withMachine(state, name, { data: null, tombstone: false }), name, role);
  const running = withMachine(state, name, { server: 'runs' });
  if (machine.unmigrated && machine.data && machine.migrationFault === 'keeps exiting')
    return withMachine(state, name, { server: 'loops' });
  if (machine.data?.sqlite && machine.initsEtcd && machine.migrationFault)
    return launch(interruptMigration(state, name), name, role);
  if (machine.data?.sqlite && machine.initsEtcd)
    return withMachine(running, name, { data: { cluster: machine.data.cluster, member: machine.data.member } });
  // A restored snapshot may lack the server's Node, or have it from its time as an agent.
  if (machine.backup?.isReset && servedBy(running, name) === 0)
    return settle(withNode(running, name, { hasServerMetadata: true }));
  if (machine.data !== null) return settle(running);
  if (machine.join !== '' && machine.token)
    return isInCertificate(state, machine.join) ? settle(running) : withMachine(state, name, { server: 'loops' });
  // Without a datastore or a usable join URL, k3s bootstraps a new cluster.
  const cluster = state.clusters.length;
  const id = state.nextId;
  const bootstrapped = withMachine(running, name, { data: { cluster, member: id } });
  return { ...bootstrapped, clusters: [...bootstrapped.clusters, [{ host: name, id, votes: true }]], nextId: id + 1 };
}

/** k3s has created etcd, and exits before it has copied every key. The restart policy starts it again. */
function interruptMigration(state: State, name: string): State {
  const { data, migrationFault } = machineOf(state, name);
  const [cluster, id] = [state.clusters.length, state.nextId];
  const next = { ...state, clusters: [...state.clusters, [{ host: name, id, votes: true }]], nextId: id + 1 };
  const copies = migrationFault === 'serves a part' ? { copies: [...(state.copies ?? []), cluster] } : {};
  return withMachine({ ...next, ...copies }, name, { server: 'off', data: { cluster, member: id }, unmigrated: data });
}

/** Removed members detect their removal immediately. */
export function settle(state: State): State {
  let next = state;
  for (const [name, machine] of Object.entries(state.machines)) {
    if (machine.server !== 'runs' || machine.at !== 'up' || machine.data === null) continue;
    const { cluster, member } = machine.data;
    const isListed = next.clusters[cluster]?.some(({ id }) => id === member);
    if (isListed || !hasQuorum(next, cluster)) continue;
    // k3s writes a tombstone. If it exits, the restart policy starts it again.
    next = withMachine(next, name, { tombstone: true });
    if (!state.outlivesRemoval) next = start(withMachine(next, name, { server: 'off' }), name, 'server');
  }
  return next;
}

/** The asynchronous transitions of k3s: a server joins, a learner is promoted or evicted, or a member is removed. */
export function transitions(state: State): readonly (readonly [string, State])[] {
  const found: [string, State][] = [];
  for (const [name, machine] of Object.entries(state.machines)) {
    if (machine.at !== 'up') continue;
    for (const role of ['server', 'agent'] as const) {
      const service = machine[role];
      if (service !== 'loops' && service !== 'waits') continue;
      const next =
        service === 'loops' ? start(state, name, role) : connectAgent(state, name, machine.dialled?.host ?? '');
      // A start that fails in the middle of a migration leaves the service as it was, but not the datastore.
      const { [role]: after, unmigrated } = machineOf(next, name);
      if (after !== service || unmigrated !== machine.unmigrated) found.push([`${name} retries its ${role}`, next]);
    }
    if (machine.server !== 'runs') continue;
    const mayJoin = machine.data === null && machine.join !== '' && isInCertificate(state, machine.join);
    const through = ownerOf(machine.join);
    const target = !mayJoin ? null : through in state.machines ? servedBy(state, through) : 0;
    const members = target === null ? [] : (state.clusters[target] ?? []);
    // A join requires that there is no learner, no member with the same name and no unhealthy voter.
    const isBlocked =
      members.some(({ votes, host }) => !votes || host === name || machineOf(state, host).data?.sqlite) ||
      !members.every((one) => isHealthy(state, target ?? 0, one));
    const named = target === null || isBlocked ? null : register(state, name);
    if (target !== null && named !== null) {
      const id = state.nextId;
      const joined = withMembers(named, target, [...members, { host: name, id, votes: false }]);
      const node =
        target === 0 ? publishArguments(withNode(joined, name, { hasServerMetadata: true }), name, 'server') : joined;
      found.push([
        `${name} joins`,
        { ...withMachine(node, name, { data: { cluster: target, member: id } }), nextId: id + 1 },
      ]);
    }
  }
  state.clusters.forEach((members, cluster) => {
    if (!hasQuorum(state, cluster)) return;
    const learner = members.find((member) => !member.votes && isHealthy(state, cluster, member));
    if (learner !== undefined) {
      const voting = members.map((member) => (member === learner ? { ...member, votes: true } : member));
      found.push([`${learner.host} becomes a voter`, withMembers(state, cluster, voting)]);
    }
    const stuck = members.find((member) => !member.votes && !isHealthy(state, cluster, member));
    if (stuck !== undefined) {
      found.push([
        `${stuck.host} is evicted`,
        settle(
          withMembers(
            state,
            cluster,
            members.filter((one) => one !== stuck),
          ),
        ),
      ]);
    }
  });
  const requested = Object.entries(state.nodes).find(([, node]) => node.removalRequested);
  if (requested !== undefined && hasQuorum(state, 0))
    found.push([`${requested[0]} is removed`, processRemoval(state, requested[0])]);
  return found;
}

/** Applies k3s's own transitions until none is left. */
export function quiesce(state: State): State {
  const [next] = transitions(state);
  return next === undefined ? state : quiesce(next[1]);
}

/** k3s ignores a removal request if an earlier removal left its annotation, or if quorum would be lost. */
function processRemoval(state: State, name: string): State {
  const members = state.clusters[0] ?? [];
  const left = members.filter(({ host }) => host !== name);
  const done = withNode(state, name, {
    removalRequested: false,
    previouslyRemoved: !state.nodes[name]?.previouslyRemoved,
  });
  const healthy = left.filter((member) => member.votes && isHealthy(state, 0, member)).length;
  if (state.nodes[name]?.previouslyRemoved || healthy <= left.filter(({ votes }) => votes).length / 2) return done;
  return settle(withMembers(done, 0, left));
}

/** Exchanges the managed cluster with another. */
function swapClusters(state: State, other: number): State {
  const swapped = (cluster: number) => (cluster === 0 ? other : cluster === other ? 0 : cluster);
  const machines = Object.entries(state.machines).map(([name, { data, ...machine }]) => [
    name,
    { ...machine, data: data && { ...data, cluster: swapped(data.cluster) } },
  ]);
  const clusters = state.clusters.map((_, index) => state.clusters[swapped(index)] ?? []);
  return { ...state, clusters, machines: Object.fromEntries(machines), original: swapped(state.original ?? 0) };
}

/** `--cluster-reset`. The other members keep their member list, and never learn of the reset. */
export function reset(state: State, name: string): State {
  const [cluster, id] = [state.clusters.length, state.nextId];
  const clusters = [...state.clusters, [{ host: name, id, votes: true }]];
  const next = { ...state, clusters, nextId: id + 1, former: [...(state.former ?? []), cluster] };
  return swapClusters(withMachine(next, name, { data: { cluster, member: id } }), cluster);
}

export function undoReset(state: State, name: string): State {
  const { backup, data } = machineOf(state, name);
  const before = backup?.isReset ? swapClusters(state, state.former?.at(-1) ?? 0) : state;
  return withMachine(before, name, { data: backup ? backup.data : data, backup: null });
}

// --- Faults

/** The external faults that can occur in this state. */
export function faults(state: State): readonly (readonly [string, State])[] {
  const found: [string, State][] = [];
  for (const [name, machine] of Object.entries(state.machines)) {
    if (machine.at === 'cut')
      found.push([`${name} is back on the network`, settle(withMachine(state, name, { at: 'up' }))]);
    if (machine.at !== 'up') continue;
    found.push([`${name} reboots`, reboot(state, name)]);
    found.push([`${name} is cut off`, withMachine(state, name, { at: 'cut' })]);
    found.push([`${name} dies`, withMachine(state, name, { at: 'dead', server: 'off', agent: 'off' })]);
    if (machine.data !== null) {
      const empty = withMachine(state, name, { data: null, tombstone: false });
      found.push([`${name} loses its disk and reboots`, reboot(empty, name)]);
    }
    for (const role of ['server', 'agent'] as const) {
      if (machine[role] === 'off' || machine[role] === 'held')
        found.push([`somebody starts the ${role} of ${name}`, start(state, name, role)]);
    }
  }
  return found;
}

/** Every enabled service starts again at boot. */
export function reboot(state: State, name: string): State {
  const machine = machineOf(state, name);
  const enabled = (['server', 'agent'] as const).filter((role) => isActive(machine[role]) || machine[role] === 'held');
  const down = withMachine(state, name, Object.fromEntries(enabled.map((role) => [role, 'off'])));
  return enabled.reduce((next, role) => start(next, name, role), down);
}

/** The versions and starts of a machine, which only the tests of restarts and upgrades set. */
export function k3sOf({ k3s }: Machine): K3s {
  if (k3s === undefined) throw new Error('The machine has no k3s version. Use `withVersions`.');
  return k3s;
}
