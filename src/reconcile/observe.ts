import pLimit, { type LimitFunction } from 'p-limit';
import type { ClusterApi } from '../cluster/cluster.js';
import type { Host } from '../fleet/fleet.js';
import type { Hosts } from '../hosts/hosts.js';
import type { DoneStep, HostObservation, Observation, RecordObservation } from '../plan/observation.js';
import { valueOr } from '../plan/observation.js';
import { type Desired, hostsToContact } from '../plan/state.js';

/** Everything that a run looks at and works with. */
export interface Clients {
  readonly hosts: Hosts;
  readonly cluster: ClusterApi;
  /** How many hosts are observed or changed at the same time. */
  readonly parallelism?: number;
  /** Milliseconds since 1970. */
  readonly clock: () => number;
  /** Ends early once the run is cancelled. */
  readonly sleep: (milliseconds: number) => Promise<void>;
}

/** Runs tasks on at most `parallelism` hosts at a time. */
export function hostLimit({ parallelism = 20 }: Clients): LimitFunction {
  return pLimit(parallelism);
}

/** A change of the members has reached every server long before that. */
const AGAIN_MILLISECONDS = 3000;

/**
 * Looks at the hosts that the run has business with, and asks every server among them what it says of the cluster. Hosts
 * in `known` are taken as they were seen a moment ago.
 */
export async function observe(
  desired: Desired,
  clients: Clients,
  done: readonly DoneStep[] = [],
  known: ReadonlyMap<string, HostObservation> = new Map(),
): Promise<Observation> {
  const limit = hostLimit(clients);
  const entries = hostsToContact(desired).map(({ host }) => host);
  const look = async (host: Host): Promise<HostObservation> =>
    known.get(host.name) ?? (await clients.hosts.observe(host));
  const seen = await Promise.all(entries.map((host) => limit(async () => [host.name, await look(host)] as const)));
  const hosts = new Map(seen);
  const serving = entries.filter((host) => {
    const now = hosts.get(host.name);
    const services = now?.kind === 'reached' ? valueOr(now.services, null) : null;
    return services?.server.state === 'running';
  });
  const ask = async (): Promise<Observation['servers']> =>
    new Map(
      await Promise.all(
        serving.map((host) => limit(async () => [host.name, await clients.cluster.observe(host)] as const)),
      ),
    );
  let servers = await ask();
  if (listsDiffer(servers)) {
    // What looks like two clusters may be one that is just changing.
    await clients.sleep(AGAIN_MILLISECONDS);
    servers = await ask();
  }
  return { observed: true, hosts, servers, done };
}

function listsDiffer(servers: Observation['servers']): boolean {
  const lists = [...servers.values()].flatMap(({ members }) =>
    members.kind === 'known'
      ? [
          members.value
            .map(({ name }) => name)
            .sort()
            .join(),
        ]
      : [],
  );
  return new Set(lists).size > 1;
}

/**
 * The last complete apply of a cluster that the run has no business with: its controller may have been turned off by a
 * commit whose apply never ended. Null where no server tells.
 */
export async function readLastApplied(
  { cluster, hosts }: Desired,
  clients: Clients,
): Promise<RecordObservation | null> {
  if (!cluster.valid) return null;
  for (const { host } of hosts.filter((entry) => entry.host.role === 'server')) {
    if ((await clients.hosts.observe(host)).kind !== 'reached') continue;
    const { record } = await clients.cluster.observe(host);
    if (record.kind === 'known') return record.value;
  }
  return null;
}
