import type { Host, Role } from '../fleet/fleet.js';
import {
  type HostObservation,
  type Known,
  type ReachedHost,
  type ServiceObservation,
  valueOr,
} from '../plan/observation.js';
import { composeWithEntrypoint } from './compose/entrypoint.js';
import { compose } from './compose/runtime.js';
import { readMetrics } from './metrics.js';
import type { HostStep, Runtime } from './runtime.js';
import type { Connection, Connector } from './ssh/connection.js';
import { systemd } from './systemd/runtime.js';

/** What a run can do on hosts. Nothing is contacted before the first call. Never throws for a host's fault. */
export interface Hosts {
  observe(host: Host): Promise<HostObservation>;
  /**
   * Does one step; null when it is done, else a sentence that says why not and the way out. `seen` is what the plan saw:
   * a service that somebody started since is left alone. `like` is the host that it takes after.
   */
  executeStep(host: Host, step: HostStep, seen: ReachedHost, like: Host | null): Promise<string | null>;
  connection(host: Host): Connection;
  /** How to run kubectl and k3s on a server, according to its last observation. */
  commands(host: Host): K3sCommands;
  /**
   * What a host says of how well it holds the cluster's data, or would hold it, for `fitness/` to read. `role` is the one that
   * it runs. `writes`: it may write to its disk for a second to find out.
   */
  metrics(host: Host, role: Role, writes: boolean): Promise<Known<string>>;
  close(): Promise<void>;
}

export interface K3sCommands {
  readonly kubectl: readonly string[];
  readonly k3s: readonly string[];
  readonly dataDir: string;
}

/** The hosts of a run, each with one connection. `connector` is closed with them. */
export function createHosts(connector: Connector, { replaceEntrypoint = false } = {}): Hosts {
  const runtimes = { compose: replaceEntrypoint ? composeWithEntrypoint : compose, native: systemd };
  const connections = new Map<string, Connection>();
  // A host is read again and again, and stays the same machine.
  const keyOf = (host: Host): string => JSON.stringify([host.name, host.connection]);
  const connection = (host: Host): Connection => {
    const made = connections.get(keyOf(host)) ?? connector.connect(host.name, host.connection);
    connections.set(keyOf(host), made);
    return made;
  };
  // The inventory need not say that k3s runs in containers, or where its data is.
  const found = new Map<string, { readonly runtime: Host['runtime']; readonly seen: HostObservation }>();
  const asFound = (host: Host): Host => {
    const { runtime, seen } = found.get(keyOf(host)) ?? { runtime: host.runtime, seen: null };
    return { ...host, runtime, dataDir: seen?.kind === 'reached' ? seen.dataDir : host.dataDir };
  };
  const runtimeOf = (host: Host): Runtime => runtimes[asFound(host).runtime];
  const serviceOf = (host: Host, role: Role): ServiceObservation | undefined => {
    const seen = found.get(keyOf(host))?.seen;
    return seen?.kind === 'reached' ? valueOr(seen.services, null)?.[role] : undefined;
  };
  const inside = (host: Host, role: Role): readonly string[] =>
    runtimeOf(host).execPrefix(host, serviceOf(host, role)?.name ?? '');
  return {
    connection,
    async observe(host) {
      const { obstacle } = host;
      // As the inventory describes the way, it leads nowhere, or elsewhere.
      if (obstacle !== null) return { kind: 'unreachable', message: obstacle.message };
      let { runtime } = asFound(host);
      let seen = await runtimes[runtime].observe(connection(host), asFound(host));
      if (runtime === 'native' && runsK3s(seen) === false) {
        const other = await runtimes.compose.observe(connection(host), host);
        if (runsK3s(other) === true) [runtime, seen] = ['compose', other];
      }
      if (runsK3s(seen) !== null) found.set(keyOf(host), { runtime, seen });
      return seen;
    },
    executeStep(host, step, seen, like) {
      const peer = like === null ? null : { host: asFound(like), connection: connection(like) };
      return runtimeOf(host).executeStep(connection(host), asFound(host), step, seen, peer);
    },
    commands(host) {
      const { runtime, dataDir } = asFound(host);
      const prefix = inside(host, 'server');
      const k3s = [...prefix, serviceOf(host, 'server')?.program ?? 'k3s'];
      // `k3s kubectl` fails in the rancher/k3s image (k3s issue 8696). On a host, a plain `kubectl` may not be k3s's.
      return { kubectl: [...(runtime === 'compose' ? prefix : k3s), 'kubectl'], k3s, dataDir };
    },
    metrics: (host, role, writes) => readMetrics(connection(host), asFound(host), inside(host, role), writes),
    close: () => connector.close(),
  };
}

/** Whether there is anything that would start k3s; null where nobody knows. */
function runsK3s(seen: HostObservation): boolean | null {
  if (seen.kind !== 'reached' || seen.services.kind === 'unknown') return null;
  const { server, agent } = seen.services.value;
  return server.state !== 'absent' || agent.state !== 'absent';
}
