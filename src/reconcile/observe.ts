import pLimit, { type LimitFunction } from 'p-limit';
import type { ClusterApi } from '../cluster/cluster.js';
import type { Host } from '../fleet/fleet.js';
import type { Hosts } from '../hosts/hosts.js';
import type { StepResult } from '../operations/step-result.js';
import type { HostObservation, LastAppliedRecord, Observation } from '../state/observation.js';
import { valueOr } from '../state/observation.js';
import { type Desired, type DesiredHost, hostsToContact, withoutAddress } from '../state/state.js';
import type { WaitOptions } from '../wait.js';
import { observeSettled } from './crash-watch.js';
import { observeEndpoints } from './endpoints.js';
import { observeMemberActivity } from './member-activity.js';
import { type EarlierAnswers, memberNames, observeServers, withEtcdLeaders } from './observe-servers.js';
import { withOnlyMembers } from './only-members.js';

/** One run of the operator's command. */
export interface CommandRequest {
  readonly host: Host;
  /** The target of an upgrade. */
  readonly version: string | null;
  readonly timeoutSeconds: number;
  /** Stops the command. */
  readonly signal: AbortSignal;
}

/** A run's access to the hosts, the cluster and the clock. */
export interface Clients extends WaitOptions {
  readonly hosts: Hosts;
  readonly cluster: ClusterApi;
  readonly runCommand?: ((request: CommandRequest) => Promise<StepResult>) | undefined;
  /** How many hosts are observed or changed at the same time. */
  readonly parallelism?: number;
  /** Receives a description of slow work. */
  readonly onWait?: (text: string, limitSeconds?: number) => void;
  readonly debug?: (text: string) => void;
}

/** Runs tasks on at most `parallelism` hosts at a time. */
export function hostLimit({ parallelism = 20 }: Clients): LimitFunction {
  return pLimit(parallelism);
}

/** Enough time for a membership change to reach every server. */
const PROPAGATION_MILLISECONDS = 3000;

/**
 * Observes the hosts in scope, then queries each running server. Observations in `known` are reused, and so are
 * `earlier` answers where they say so.
 */
export async function observe(
  desired: Desired,
  clients: Clients,
  { done, endpoints }: Pick<Observation, 'done' | 'endpoints'> = { done: [] },
  known: ReadonlyMap<string, HostObservation> = new Map(),
  earlier?: EarlierAnswers,
): Promise<Observation> {
  const time = clients.clock();
  const limit = hostLimit(clients);
  const contacted = hostsToContact(desired);
  const entries = contacted.map(({ host }) => host);
  const observeHost = async (entry: DesiredHost): Promise<HostObservation> =>
    withoutAddress(entry) ?? known.get(entry.host.name) ?? observeSettled(entry.host, clients);
  const observations = await Promise.all(
    contacted.map((entry) => limit(async () => [entry.host.name, await observeHost(entry)] as const)),
  );
  const hosts = new Map(observations);
  const serving = entries.filter((host) => {
    const observation = hosts.get(host.name);
    const services = observation?.kind === 'reached' ? valueOr(observation.services, null) : null;
    return services?.server.state === 'running';
  });
  const queryServers = (): Promise<Observation['servers']> =>
    observeServers(serving, desired, clients.cluster, limit, done.length === 0, hosts, earlier);
  let servers = await queryServers();
  if (memberListsDiffer(servers)) {
    // A membership change in progress can look like two separate clusters.
    await clients.sleep(PROPAGATION_MILLISECONDS);
    servers = await queryServers();
  }
  servers = await withEtcdLeaders(serving, servers, clients.hosts);
  const inspected = await withOnlyMembers(entries, { hosts, servers }, clients.hosts);
  const activity = await observeMemberActivity(desired, { hosts, servers }, clients);
  const observed = { isLive: true, time, hosts: inspected, servers, activity, done, endpoints };
  return { ...observed, endpoints: await observeEndpoints(desired, observed, clients.hosts, clients.sleep) };
}

function memberListsDiffer(servers: Observation['servers']): boolean {
  const lists = [...servers.values()].filter(({ members }) => members.kind === 'known').map(memberNames);
  return new Set(lists).size > 1;
}

/**
 * Reads the last-applied record of an unmanaged cluster, because the apply that disabled management may not have
 * finished. Returns null if no server has a readable record.
 */
export async function readLastApplied(
  { cluster, hosts }: Desired,
  clients: Clients,
): Promise<LastAppliedRecord | null> {
  if (!cluster.valid) return null;
  for (const { host } of hosts.filter((entry) => entry.host.role === 'server')) {
    const observed = await clients.hosts.observe(host);
    if (observed.kind !== 'reached' || observed.engine !== undefined) continue;
    const { record } = await clients.cluster.observe(host);
    if (record.kind === 'known') return record.value;
  }
  return null;
}
