import type { Hosts } from '#adapters/hosts/hosts.js';
import { readAwake } from '#adapters/os/running-time.js';
import type { Host } from '#core/fleet/fleet.js';
import { type Desired, type DesiredHost, hostsToContact, observationIfAddressTaken } from '#core/state/desired.js';
import type { HostObservation, ReachedHost } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import type { Observation } from '#core/state/observed/observation.js';
import { isInQuorum } from '#core/state/observed/status-evidence.js';
import { type Clients, hostLimit } from '../clients.js';
import { withJoinUrlProbes } from '../join-urls/endpoints.js';
import { observeMemberActivity } from '../lost-hosts/member-activity.js';
import { observeUntilStable, withInstalledReleases } from './crash-loops.js';
import { withMembershipLogs } from './exit-lines.js';
import { type EarlierAnswers, memberListKey, observeServers } from './observe-servers.js';
import { detectOnlyMembers } from './only-members.js';

/** Enough time for a membership change to reach every server. */
const PROPAGATION_MILLISECONDS = 3000;

type History = Pick<Observation, 'done' | 'endpoints' | 'certificateNames'>;

/**
 * Observes a cluster. Nothing is written. If this machine sleeps meanwhile, it starts again and reuses nothing.
 * @param history What the run has done so far, and the join URLs that it has probed.
 * @param reusedHosts These hosts are not observed again.
 * @param earlier The servers' earlier answers, which say themselves how far they may be reused.
 */
export function observe(
  desired: Desired,
  clients: Clients,
  history: History = { done: [] },
  reusedHosts: ReadonlyMap<string, HostObservation> = new Map(),
  earlier?: EarlierAnswers,
): Promise<Observation> {
  return readAwake(clients, (isRepeat) =>
    isRepeat
      ? observeOnce(desired, clients, history, new Map())
      : observeOnce(desired, clients, history, reusedHosts, earlier),
  );
}

async function observeOnce(
  desired: Desired,
  clients: Clients,
  history: History,
  reusedHosts: ReadonlyMap<string, HostObservation>,
  earlier?: EarlierAnswers,
): Promise<Observation> {
  const { done, endpoints, certificateNames } = history;
  const time = clients.clock();
  const limit = hostLimit(clients);

  // 1. Inspect each host over SSH.
  const entries = hostsToContact(desired);
  const observeHost = async (entry: DesiredHost): Promise<HostObservation> =>
    observationIfAddressTaken(entry) ?? reusedHosts.get(entry.host.name) ?? observeUntilStable(entry.host, clients);
  const hosts = new Map(
    await Promise.all(entries.map((entry) => limit(async () => [entry.host.name, await observeHost(entry)] as const))),
  );

  // 2. Query the API of each running server that has not been removed from etcd.
  const contacted = entries.map(({ host }) => host);
  const serving = contacted.filter(({ name }) => mayServeApi(hosts.get(name)));
  const queryServers = (): Promise<Observation['servers']> =>
    observeServers(serving, { desired, hosts, cluster: clients.cluster, limit, isFirst: done.length === 0, earlier });
  let servers = await queryServers();
  if (memberListsDiffer(servers)) {
    // A membership change in progress can look like two separate clusters.
    await clients.sleep(PROPAGATION_MILLISECONDS);
    servers = await queryServers();
  }
  // A host may have become unreachable since its inspection, which can be from an earlier observation. Its queries then
  // say nothing about its kubectl or its API.
  for (const [name, { sshError }] of servers) {
    if (sshError === undefined) continue;
    if (reusedHosts.has(name)) return observeOnce(desired, clients, history, selectUnreachable(reusedHosts));
    // It has answered a moment ago, so it must not count as turned off.
    hosts.set(name, { kind: 'unreachable', message: sshError, answersSsh: true });
  }
  servers = new Map([...servers].filter(([, { sshError }]) => sshError === undefined));

  // 3. Ask etcd and k3s themselves: the first two only in an outage, and the others only if a node may be down.
  servers = await withEtcdLeaders(serving, servers, clients.hosts);
  const withMembers = await detectOnlyMembers(contacted, { hosts, servers }, clients.hosts);
  const withLogs = await withMembershipLogs(contacted, { hosts: withMembers, servers }, clients);
  const inspectedHosts = await withInstalledReleases(desired, withLogs, clients);
  const activity = await observeMemberActivity(desired, { hosts, servers }, clients);

  // 4. Probe the join URLs that name no server, and those that the servers' certificate may lack.
  const observed = { isLive: true, time, hosts: inspectedHosts, servers, activity, done, endpoints, certificateNames };
  return withJoinUrlProbes(desired, observed, clients);
}

function selectUnreachable(hosts: Observation['hosts']): Observation['hosts'] {
  return new Map([...hosts].filter(([, { kind }]) => kind === 'unreachable'));
}

function mayServeApi(observation: HostObservation | undefined): boolean {
  if (observation?.kind !== 'reached' || wasRemoved(observation)) return false;
  return valueOr(observation.services, null)?.server.state === 'running';
}

/** k3s may keep running after its member's removal. Its API then has no etcd, and each query runs into a timeout. */
function wasRemoved({ tombstone }: ReachedHost): boolean {
  return valueOr(tombstone, false);
}

function memberListsDiffer(servers: Observation['servers']): boolean {
  const lists = [...servers.values()].filter(({ members }) => members.kind === 'known').map(memberListKey);
  return new Set(lists).size > 1;
}

/**
 * If no API server answers, only etcd itself shows whether they are busy or the cluster has lost quorum. This asks etcd
 * on each server whose API has timed out, and sets `hasEtcdLeader` if that member is part of a quorum.
 */
async function withEtcdLeaders(
  serving: readonly Host[],
  servers: Observation['servers'],
  hosts: Pick<Hosts, 'probeDatastore'>,
): Promise<Observation['servers']> {
  const isAnyApiUp = [...servers.values()].some(({ identity }) => identity.kind === 'known');
  if (isAnyApiUp) return servers;
  const probed = new Map(servers);
  await Promise.all(
    serving.map(async (host) => {
      const server = servers.get(host.name);
      const hasTimedOut = server?.ready.kind === 'unknown' && server.kubectlError === undefined;
      if (!hasTimedOut) return;
      if (isInQuorum(await hosts.probeDatastore(host))) probed.set(host.name, { ...server, hasEtcdLeader: true });
    }),
  );
  return probed;
}

/**
 * Reads the last-applied record of a cluster whose hosts are not observed otherwise. Returns null if no server has a
 * readable record.
 */
export async function readLastApplied(servers: readonly Host[], clients: Clients): Promise<LastAppliedRecord | null> {
  for (const host of servers) {
    const observed = await clients.hosts.observe(host);
    if (observed.kind !== 'reached' || observed.engine !== undefined || wasRemoved(observed)) continue;
    const { record } = await clients.cluster.observe(host);
    if (record.kind === 'known') return record.value;
  }
  return null;
}
