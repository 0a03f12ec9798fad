import type { Role } from '../../src/fleet/fleet.js';
import type { RoleFile } from '../../src/plan/observation.js';

// A small fleet as k3s and etcd make it behave. Each function gives the state after something happened; states are never
// changed in place.

export interface Box {
  /** `cut`: it runs on, and nobody reaches it, not even the others. */
  readonly at: 'up' | 'cut' | 'dead';
  readonly server: ServiceIs;
  readonly agent: ServiceIs;
  /** k3s as a server meets the guards at its next start. */
  readonly guarded: boolean;
  readonly roleFile: RoleFile;
  /** The host that it joins through; "" for nobody. */
  readonly join: string;
  /** The cluster that is written down there. */
  readonly written: number | null;
  /** What k3s starts from: a member of a cluster. */
  readonly data: { readonly cluster: number; readonly member: number } | null;
  readonly tombstone: boolean;
  readonly token: boolean;
}

/** `off`: stopped by hand, and not started with the machine. */
export type ServiceIs = 'runs' | 'held' | 'off' | 'absent';

export interface MemberIs {
  readonly host: string;
  readonly id: number;
  readonly votes: boolean;
}

export interface NodeIs {
  readonly cordoned: boolean;
  readonly removalRequested: boolean;
  readonly previouslyRemoved: boolean;
  readonly traces: boolean;
}

export interface State {
  readonly boxes: Readonly<Record<string, Box>>;
  /** The members of each cluster; the fleet's own is the first. */
  readonly clusters: readonly (readonly MemberIs[])[];
  readonly nodes: Readonly<Record<string, NodeIs>>;
  readonly record: boolean;
  readonly nextId: number;
}

export const NEW_NODE: NodeIs = { cordoned: false, removalRequested: false, previouslyRemoved: false, traces: false };

export function withBox(state: State, name: string, more: Partial<Box>): State {
  return { ...state, boxes: { ...state.boxes, [name]: { ...boxOf(state, name), ...more } } };
}

export function withNode(state: State, name: string, more: Partial<NodeIs> | null): State {
  const { [name]: node, ...others } = state.nodes;
  return { ...state, nodes: more === null ? others : { ...others, [name]: { ...(node ?? NEW_NODE), ...more } } };
}

function withMembers(state: State, cluster: number, members: readonly MemberIs[]): State {
  return { ...state, clusters: state.clusters.with(cluster, members) };
}

export function boxOf(state: State, name: string): Box {
  const box = state.boxes[name];
  if (box === undefined) throw new Error(`no host ${name}`);
  return box;
}

/** The member runs and can talk to the others. */
export function isWell(state: State, cluster: number, { host, id }: MemberIs): boolean {
  const { at, server, data } = boxOf(state, host);
  return at === 'up' && server === 'runs' && data?.cluster === cluster && data.member === id;
}

export function votersOf(state: State, cluster: number): readonly MemberIs[] {
  return (state.clusters[cluster] ?? []).filter(({ votes }) => votes);
}

/** More than half of the voters answer each other. */
export function hasQuorum(state: State, cluster: number): boolean {
  const voters = votersOf(state, cluster);
  return voters.length > 0 && voters.filter((voter) => isWell(state, cluster, voter)).length > voters.length / 2;
}

/** The cluster whose API answers on this host; null where none does. */
export function servedBy(state: State, name: string): number | null {
  const { at, server, data } = boxOf(state, name);
  if (at !== 'up' || server !== 'runs' || data === null || !hasQuorum(state, data.cluster)) return null;
  const isListed = state.clusters[data.cluster]?.some(({ host, id }) => host === name && id === data.member);
  return isListed ? data.cluster : null;
}

/** Starts k3s in a role, as whatever starts it would: a person, the machine, its restart policy, or fleet-role. */
export function start(state: State, name: string, role: Role): State {
  const box = boxOf(state, name);
  if (box[role] === 'absent') return state;
  const isNamed = box.roleFile === null || box.roleFile === role;
  if (role === 'agent') {
    const runs = isNamed || !box.guarded;
    // It registers its Node.
    return withBox(runs ? withNode(state, name, {}) : state, name, { agent: runs ? 'runs' : 'held' });
  }
  const isLost = box.data === null && box.join === '' && box.written !== null;
  if (box.guarded && (!isNamed || box.tombstone || isLost || (box.data === null && box.join !== '' && !box.token))) {
    return withBox(state, name, { server: 'held' });
  }
  if (box.tombstone) return start(withBox(state, name, { data: null, tombstone: false }), name, role);
  const running = withBox(state, name, { server: 'runs' });
  if (box.data !== null || (box.join !== '' && box.token)) return settle(running);
  // Nothing to start from and nobody to join: k3s begins a cluster.
  const cluster = state.clusters.length;
  const id = state.nextId;
  const begun = withBox(running, name, { data: { cluster, member: id } });
  return { ...begun, clusters: [...begun.clusters, [{ host: name, id, votes: true }]], nextId: id + 1 };
}

/** What happens by itself at once: removed members notice it. */
export function settle(state: State): State {
  let now = state;
  for (const [name, box] of Object.entries(state.boxes)) {
    if (box.server !== 'runs' || box.at !== 'up' || box.data === null) continue;
    const { cluster, member } = box.data;
    const isListed = now.clusters[cluster]?.some(({ id }) => id === member);
    // It writes its tombstone and ends, and what restarts it starts it again.
    if (!isListed && hasQuorum(now, cluster))
      now = start(withBox(now, name, { tombstone: true, server: 'off' }), name, 'server');
  }
  return now;
}

/** What k3s does in its own time: a server joins, a learner gets its vote, a member that was asked away goes. */
export function happenings(state: State): readonly (readonly [string, State])[] {
  const found: [string, State][] = [];
  for (const [name, box] of Object.entries(state.boxes)) {
    if (box.at !== 'up' || box.server !== 'runs') continue;
    const target = box.data === null && box.join !== '' ? servedBy(state, box.join) : null;
    const members = target === null ? [] : (state.clusters[target] ?? []);
    // One learner at a time, one member of a name, and every voter has to be there.
    const isOpen =
      members.some(({ votes, host }) => !votes || host === name) ||
      !members.every((one) => isWell(state, target ?? 0, one));
    if (target !== null && !isOpen) {
      const id = state.nextId;
      const joined = withMembers(state, target, [...members, { host: name, id, votes: false }]);
      const node = target === 0 ? withNode(joined, name, { traces: true }) : joined;
      found.push([
        `${name} joins`,
        { ...withBox(node, name, { data: { cluster: target, member: id } }), nextId: id + 1 },
      ]);
    }
  }
  state.clusters.forEach((members, cluster) => {
    if (!hasQuorum(state, cluster)) return;
    const learner = members.find((member) => !member.votes && isWell(state, cluster, member));
    if (learner !== undefined) {
      const voting = members.map((member) => (member === learner ? { ...member, votes: true } : member));
      found.push([`${learner.host} gets its vote`, withMembers(state, cluster, voting)]);
    }
    const stuck = members.find((member) => !member.votes && !isWell(state, cluster, member));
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
  const asked = Object.entries(state.nodes).find(([, node]) => node.removalRequested);
  if (asked !== undefined && hasQuorum(state, 0)) found.push([`${asked[0]} is taken out`, takenOut(state, asked[0])]);
  return found;
}

/** k3s acts on the request of a removal: one that was served before swallows it, and the last voter stays. */
function takenOut(state: State, name: string): State {
  const members = state.clusters[0] ?? [];
  const left = members.filter(({ host }) => host !== name);
  const done = withNode(state, name, {
    removalRequested: false,
    previouslyRemoved: !state.nodes[name]?.previouslyRemoved,
  });
  const well = left.filter((member) => member.votes && isWell(state, 0, member)).length;
  if (state.nodes[name]?.previouslyRemoved || well <= left.filter(({ votes }) => votes).length / 2) return done;
  return settle(withMembers(done, 0, left));
}

// --- Accidents

/** What can befall the fleet from outside, each counted as one. */
export function faults(state: State): readonly (readonly [string, State])[] {
  const found: [string, State][] = [];
  for (const [name, box] of Object.entries(state.boxes)) {
    if (box.at === 'cut') found.push([`${name} is back on the network`, settle(withBox(state, name, { at: 'up' }))]);
    if (box.at !== 'up') continue;
    found.push([`${name} reboots`, reboot(state, name)]);
    found.push([`${name} is cut off`, withBox(state, name, { at: 'cut' })]);
    found.push([`${name} dies`, withBox(state, name, { at: 'dead', server: 'off', agent: 'off' })]);
    if (box.data !== null) {
      const empty = withBox(state, name, { data: null, tombstone: false });
      found.push([`${name} loses its disk and reboots`, reboot(empty, name)]);
    }
    for (const role of ['server', 'agent'] as const) {
      if (box[role] === 'off' || box[role] === 'held')
        found.push([`somebody starts the ${role} of ${name}`, start(state, name, role)]);
    }
  }
  return found;
}

/** What ran, or was held, starts again with the machine. */
function reboot(state: State, name: string): State {
  const { server, agent } = boxOf(state, name);
  let now = withBox(state, name, {
    server: server === 'runs' ? 'off' : server,
    agent: agent === 'runs' ? 'off' : agent,
  });
  if (server === 'runs' || server === 'held') now = start(now, name, 'server');
  return agent === 'runs' || agent === 'held' ? start(now, name, 'agent') : now;
}
