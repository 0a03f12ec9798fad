import type { Role } from '#core/fleet/fleet.js';
import {
  type Death,
  isActive,
  type Machine,
  machineOf,
  quiesce,
  reboot,
  type Settings,
  type State,
  settle,
  start,
  UNMANAGED,
  withMachine,
  withTlsSan,
} from './fleet.js';
import { declaredFor, rankOf } from './releases.js';

// What happens to a fleet without fleet-role: faults, an operator's own commands, and k3s-ansible's playbooks.

/** The hosts of each group, in order. */
export interface Inventory {
  readonly servers: readonly string[];
  readonly agents: readonly string[];
  /** The node names that are declared, by host. */
  readonly nodeNames?: Readonly<Record<string, string>>;
  /** `fleet_role_lost_hosts`. */
  readonly lost?: readonly string[];
  /** `k3s_version`. An inventory with a version also sets `fleet_role_upgrade`. */
  readonly version?: string | undefined;
  /** The hosts that have a `k3s_version` of their own. */
  readonly versions?: Readonly<Record<string, string>> | undefined;
  /** `extra_server_args` and `extra_agent_args`. An inventory with settings also has k3s-ansible's other variables. */
  readonly settings?: Settings | undefined;
}

/** `reset.yml` removes k3s and its data, but none of fleet-role's files. */
export function uninstall(state: State, name: string): State {
  return withMachine(state, name, {
    server: 'absent',
    agent: 'absent',
    data: null,
    unmigrated: undefined,
    backup: null,
    tombstone: false,
    demoted: false,
    token: false,
    join: machineOf(state, name).joinFile?.host ?? '',
    crashes: null,
    initsEtcd: false,
    serverConfig: false,
    dialled: undefined,
    trusts: undefined,
  });
}

/** A new disk, with neither k3s nor fleet-role's files. Such a host is observed as a systemd host. */
export function wipe(state: State, name: string): State {
  return uninstall(withMachine(state, name, { ...UNMANAGED, systemd: true }), name);
}

/** The machine is lost, as far as the operator can tell. */
export function powerOff(state: State, name: string): State {
  return withMachine(state, name, { at: 'dead', engine: undefined, death: undefined });
}

export function die(state: State, name: string, death: Death): State {
  return withMachine(powerOff(state, name), name, { death });
}

/** To its peers, a node whose engine has stopped is cut off. SSH still answers. */
export function stopEngine(state: State, name: string): State {
  return withMachine(state, name, { at: 'cut', engine: 'stopped' });
}

export function withRoleVolumes(state: State): State {
  return Object.keys(state.machines).reduce((next, name) => withMachine(next, name, { hasRoleVolume: true }), state);
}

export function hangEngine(state: State, name: string): State {
  return withMachine(state, name, { engine: 'hung' });
}

/** The restart policy starts the containers again. */
export function startEngine(state: State, name: string): State {
  return settle(reboot(withMachine(state, name, { at: 'up', engine: undefined }), name));
}

/** `docker compose down` keeps the volumes and the project's files. */
export function composeDown(state: State, name: string): State {
  return withMachine(stop(state, name), name, { isTakenDown: true, lacksServices: true });
}

/** The fleet as its provisioning tool has left it: without fleet-role's files, and with every host joining the first. */
export function beforeAdoption(state: State, { servers }: Inventory): State {
  const [first = ''] = servers;
  return Object.keys(state.machines).reduce(
    (next, name) => withMachine(next, name, { ...UNMANAGED, join: name === first ? '' : first }),
    state,
  );
}

/** Heals a partition, or boots a machine that was thought lost. */
export function reconnect(state: State, name: string): State {
  if (machineOf(state, name).engine) return startEngine(state, name);
  const up = withMachine(state, name, { at: 'up', death: undefined });
  return machineOf(state, name).at === 'dead' ? reboot(up, name) : settle(up);
}

export function loseDatastore(state: State, name: string): State {
  return reboot(
    withMachine(state, name, { data: null, unmigrated: undefined, backup: null, tombstone: false, demoted: false }),
    name,
  );
}

export function stop(state: State, name: string, roles: readonly Role[] = ['server', 'agent']): State {
  const installed = roles.filter((role) => machineOf(state, name)[role] !== 'absent');
  return withMachine(state, name, Object.fromEntries(installed.map((role) => [role, 'off'])));
}

export function restart(state: State, name: string, role: Role): State {
  return start(stop(state, name, [role]), name, role);
}

/** What an operator does on a server to undo its upgrade. */
export function putBack(state: State, name: string, version: string, role: Role = 'server'): State {
  const { k3s } = machineOf(state, name);
  return restart(withMachine(state, name, { k3s: { ...k3s, installed: version } }), name, role);
}

/** k3s crashes in this role from now on, even if the host takes the role only later. */
export function crashLoop(state: State, name: string, role: Role): State {
  const broken = withMachine(state, name, { crashes: role });
  return isActive(machineOf(state, name)[role]) ? restart(broken, name, role) : broken;
}

/** k3s exits once at its next start, and works when systemd or Docker starts it again. */
export function exitsOnce(state: State, name: string): State {
  return withMachine(state, name, { singleExit: 'pending' });
}

/** Removes the cause of a crash loop. */
export function repair(state: State, name: string): State {
  return quiesce(withMachine(state, name, { crashes: null }));
}

/** The `state.db` of another cluster takes the place of the host's datastore. */
export function leftoverSqlite(state: State, name: string): State {
  const [cluster, id] = [state.clusters.length, state.nextId];
  const next = { ...state, clusters: [...state.clusters, [{ host: name, id, votes: true }]], nextId: id + 1 };
  return withMachine(next, name, { data: { cluster, member: id, sqlite: true }, tombstone: false });
}

/** The host is reinstalled, and the k3s installer runs on it without a URL. */
export function straySqlite(state: State, name: string): State {
  return withMachine(leftoverSqlite(wipe(state, name), name), name, { server: 'runs', token: true });
}

/** Moves the etcd of a failed migration aside, and turns `cluster-init` off. The cause of the failure has passed. */
export function undoMigration(state: State, name: string): State {
  const { unmigrated, server } = machineOf(state, name);
  if (!unmigrated || isActive(server)) return state;
  return withMachine(state, name, {
    data: unmigrated,
    unmigrated: undefined,
    initsEtcd: false,
    migrationFault: undefined,
  });
}

/** Makes SQLite the datastore of a cluster's only server. As after an earlier release, no identity is recorded. */
export function onSqlite(state: State, name: string): State {
  const { data } = machineOf(state, name);
  return withMachine(state, name, { data: data && { ...data, sqlite: true }, written: null });
}

/** Every host joins through a virtual address that the inventory does not mention. */
export function behindLoadBalancer(state: State): State {
  const host = 'api.example.com';
  return Object.entries(state.machines).reduce<State>(
    (next, [name, { join, joinFile, dialled }]) =>
      withMachine(next, name, {
        join: join && host,
        joinFile: joinFile && { ...joinFile, host },
        dialled: dialled && { ...dialled, host },
      }),
    { ...state, endpoint: host },
  );
}

/** `site.yml` downloads the declared release if the host has no k3s or an older one. It never downgrades. */
function download({ k3s, server, agent }: Machine, declared: string): Machine['k3s'] {
  if (k3s === undefined || declared === '') return k3s;
  const isInstalled = server !== 'absent' || agent !== 'absent';
  return isInstalled && rankOf(k3s.installed) >= rankOf(declared) ? k3s : { ...k3s, installed: declared };
}

/**
 * `site.yml` configures and restarts each reachable host in `limit`. The first server gets no URL, and `cluster-init`
 * if there are other servers. Every other host joins it, and each server has that address in its `tls-san`. The unit of
 * a host's former role is left as it is.
 */
export function playbook(
  state: State,
  inventory: Inventory,
  limit = [...inventory.servers, ...inventory.agents],
): State {
  const { servers, agents } = inventory;
  const [first = ''] = servers;
  const hosts = [...servers, ...agents].filter((name) => limit.includes(name) && machineOf(state, name).at === 'up');
  return hosts.reduce((before, name) => {
    const { agent, joinFile } = machineOf(before, name);
    const role = servers.includes(name) ? 'server' : 'agent';
    const configured = withMachine(before, name, {
      [role]: 'off',
      k3s: download(machineOf(before, name), declaredFor(inventory, name)),
      ...(inventory.settings && { settings: inventory.settings }),
      token: true,
      join: name === first ? (joinFile?.host ?? '') : (state.endpoint ?? first),
      initsEtcd: name === first && servers.length > 1,
      serverConfig: role === 'server' && agent !== 'absent',
    });
    return quiesce(start(role === 'server' ? withTlsSan(configured, first) : configured, name, role));
  }, state);
}
