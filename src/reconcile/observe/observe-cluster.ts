import { type Desired, type DesiredHost, hostsToContact, observationIfAddressTaken } from '../../state/desired.js';
import type { HostObservation } from '../../state/observed/host.js';
import { valueOr } from '../../state/observed/known.js';
import type { LastAppliedRecord } from '../../state/observed/last-applied-record.js';
import type { Observation } from '../../state/observed/observation.js';
import { type Clients, hostLimit } from '../clients.js';
import { observeEndpoints } from '../join-urls/endpoints.js';
import { observeMemberActivity } from '../lost-hosts/member-activity.js';
import { observeUntilStable } from './crash-loops.js';
import { type EarlierAnswers, memberNames, observeServers, withEtcdLeaders } from './observe-servers.js';
import { detectOnlyMembers } from './only-members.js';

/** Enough time for a membership change to reach every server. */
const PROPAGATION_MILLISECONDS = 3000;

/**
 * Observes a cluster. Nothing is written.
 * @param history What the run has done so far, and the endpoints that it has probed.
 * @param reusedHosts These hosts are not observed again.
 * @param earlier The servers' earlier answers, which say themselves how far they may be reused.
 */
export async function observe(
  desired: Desired,
  clients: Clients,
  history: Pick<Observation, 'done' | 'endpoints'> = { done: [] },
  reusedHosts: ReadonlyMap<string, HostObservation> = new Map(),
  earlier?: EarlierAnswers,
): Promise<Observation> {
  const { done, endpoints } = history;
  const time = clients.clock();
  const limit = hostLimit(clients);

  // 1. Inspect each host over SSH.
  const entries = hostsToContact(desired);
  const observeHost = async (entry: DesiredHost): Promise<HostObservation> =>
    observationIfAddressTaken(entry) ?? reusedHosts.get(entry.host.name) ?? observeUntilStable(entry.host, clients);
  const hosts = new Map(
    await Promise.all(entries.map((entry) => limit(async () => [entry.host.name, await observeHost(entry)] as const))),
  );

  // 2. Query the API of each running server.
  const contacted = entries.map(({ host }) => host);
  const serving = contacted.filter(({ name }) => runsServer(hosts.get(name)));
  const queryServers = (): Promise<Observation['servers']> =>
    observeServers(serving, desired, clients.cluster, limit, done.length === 0, hosts, earlier);
  let servers = await queryServers();
  if (memberListsDiffer(servers)) {
    // A membership change in progress can look like two separate clusters.
    await clients.sleep(PROPAGATION_MILLISECONDS);
    servers = await queryServers();
  }

  // 3. Ask etcd itself. The first two do so only in an outage, and the third only if a host is declared lost.
  servers = await withEtcdLeaders(serving, servers, clients.hosts);
  const inspectedHosts = await detectOnlyMembers(contacted, { hosts, servers }, clients.hosts);
  const activity = await observeMemberActivity(desired, { hosts, servers }, clients);

  // 4. Probe the join URLs that name no server.
  const observed = { isLive: true, time, hosts: inspectedHosts, servers, activity, done, endpoints };
  return { ...observed, endpoints: await observeEndpoints(desired, observed, clients.hosts, clients.sleep) };
}

function runsServer(observation: HostObservation | undefined): boolean {
  return observation?.kind === 'reached' && valueOr(observation.services, null)?.server.state === 'running';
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
