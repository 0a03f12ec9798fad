import type { RecoveryRecord } from '#core/operations/host-files.js';
import { type Inventory, stop } from './events.js';
import {
  hostnameOf,
  isTiedByPasswordOnly,
  type Machine,
  machineAt,
  machineOf,
  nodeNameOf,
  originalNameOf,
  reboot,
  type State,
  votersOf,
  withMachine,
} from './fleet.js';

// Faults after which a host's answers are wrong, or are those of another machine.

/** The machine comes back with the hostname of another, as a clone of it does. */
export function cloneHostname(state: State, name: string, other: string): State {
  return reboot(withMachine(state, name, { hostname: hostnameOf(state, other) }), name);
}

/** k3s notices the new hostname only at its next start. */
export function rename(state: State, name: string): State {
  return withMachine(state, name, { hostname: `renamed-${name}` });
}

/** Each host's SSH address leads to the other machine, as after a mistake in port forwarding. */
export function exchangeAddresses(state: State, name: string, other: string): State {
  const routes = { ...state.routes, [name]: machineAt(state, other), [other]: machineAt(state, name) };
  return { ...state, routes };
}

/** Gives the machine a copy of the cluster's data, of which it is the only member. */
function withCopy(state: State, name: string, sqlite?: true): State {
  const [cluster, id] = [state.clusters.length, state.nextId];
  const clusters = [...state.clusters, [{ host: name, id, votes: true }]];
  const copied = { ...state, clusters, nextId: id + 1, copies: [...(state.copies ?? []), cluster] };
  return withMachine(copied, name, { data: { cluster, member: id, ...(sqlite && { sqlite }) } });
}

/**
 * The machine boots from the disk that it had in `image`. The only member of that time needs no peer, so it serves its
 * old data next to the cluster, under the same identity.
 */
export function restoreImage(state: State, name: string, image: State): State {
  const { at, k3s, nodeName } = machineOf(state, name);
  const old = machineOf(image, name);
  const data = old.data && { ...old.data, cluster: state.original ?? 0 };
  const machine: Machine = { ...old, at, k3s, nodeName, data };
  const restored = { ...state, machines: { ...state.machines, [name]: machine } };
  const isStillAlone = state.clusters[0]?.length === 1 && state.clusters[0][0]?.id === data?.member;
  const forks = data !== null && image.clusters[0]?.length === 1 && !isStillAlone;
  return reboot(forks ? withCopy(restored, name, data.sqlite) : restored, name);
}

/** Later than any recovery that a sequence runs. */
const LATER = 1_900_000_000;
/** The snapshot of every recovery that was not run on the managed cluster. */
export const DRILL = '/backups/drill';
/** The identity of the cluster that some machines come from. */
export const FOREIGN = 99;

function recordOf(host: string, identity: string | null, member: string | null): RecoveryRecord {
  return { id: LATER, host, snapshot: DRILL, identity, formerMember: null, member };
}

/** The machine has been a node of another cluster, which was recovered. That record may lack the identity. */
export function leaveForeignFiles(state: State, name: string, hasIdentity: boolean): State {
  const record = recordOf('elsewhere', hasIdentity ? `cluster ${FOREIGN}` : null, hasIdentity ? 'elsewhere-99' : null);
  return withMachine(state, name, { record, ...(hasIdentity && { written: FOREIGN }) });
}

/** The machine has left another cluster during a recovery. */
export function leaveForeignMarker(state: State, name: string): State {
  return withMachine(state, name, {
    marker: { ...recordOf('elsewhere', `cluster ${FOREIGN}`, null), run: 'another run' },
  });
}

/** A snapshot of this cluster was restored on an agent as a drill. With `isRunning`, the agent still serves it. */
export function restoreDrill(state: State, name: string, { agents }: Inventory, isRunning: boolean): State {
  const { agent, data } = machineOf(state, name);
  const hasSnapshots = votersOf(state, 0).every(({ host }) => !machineOf(state, host).data?.sqlite);
  const isListedAsAgent = agents.some((host) => machineAt(state, host) === name);
  if (!agents.includes(name) || !isListedAsAgent || agent !== 'runs' || data !== null || !hasSnapshots) return state;
  const recorded = withMachine(state, name, {
    record: recordOf(name, 'cluster 0', `${nodeNameOf(state, name)}-${state.nextId}`),
  });
  if (!isRunning) return recorded;
  const serving = withMachine(stop(recorded, name), name, { server: 'runs', roleFile: 'server', written: 0 });
  return withCopy(serving, name);
}

/** Declaring such a machine as a server is how an operator confirms that its recovery was real. */
export function holdsDrill(state: State, name: string): boolean {
  const { record, data } = machineOf(state, name);
  return record?.snapshot === DRILL && state.copies?.includes(data?.cluster ?? 0) === true;
}

/**
 * A host's address leads to another machine, and nothing contradicts that: the hostname has changed too, or the inventory
 * has neither the name nor the address of any Node.
 */
export function hasUnrecognisableMachine(state: State): boolean {
  return Object.entries(state.routes ?? {}).some(
    ([host, machine]) =>
      machine !== host &&
      (isTiedByPasswordOnly(state) || hostnameOf(state, machine) !== originalNameOf(state, machine)),
  );
}
