import type { Host } from '../fleet/fleet.js';
import { asPlainApply } from '../plan/next-apply.js';
import { canProbe } from '../preflight/scope.js';
import { Facts } from '../state/facts.js';
import { type HostObservation, valueOr } from '../state/observation.js';
import { type DatastoreEvidence, isInQuorum, type StatusEvidence } from '../state/status-evidence.js';
import { evaluateStatus } from '../status/evaluate.js';
import { isOnlyAgent } from '../status/leftover-keys.js';
import { replacementsFor } from '../status/replacements.js';
import type { ClusterStatus } from '../status/status.js';
import type { Assessment } from './assess.js';
import { checkCandidates, shareStorage, withSharedQueries } from './candidates.js';
import { withDamage } from './damage.js';
import { LEADERLESS, probeAfterElection } from './leaderless.js';
import { readLeftoverVolumes } from './node-storage.js';
import { type Clients, hostLimit } from './observe.js';

/** Observes one cluster through `assess` and evaluates its health. It writes nothing and never waits for the lock. */
export async function readStatus(
  assess: (clients: Clients) => Promise<Assessment>,
  clients: Clients,
): Promise<ClusterStatus> {
  return (await readHealth(assess, clients, checkCandidates)).status;
}

export interface Health {
  readonly facts: Facts;
  readonly evidence: StatusEvidence;
  readonly status: ClusterStatus;
}

/** The status and its evidence. By default, no agent is checked as a candidate for promotion. */
export async function readHealth(
  assess: (clients: Clients) => Promise<Assessment>,
  clients: Clients,
  findCandidates?: typeof checkCandidates,
): Promise<Health> {
  const datastores = new Map<string, DatastoreEvidence>();
  const { input, intent, observed } = await assess(withDatastoreProbes(clients, datastores));
  const facts = new Facts(asPlainApply({ desired: input.desired, intent, observed }));
  const shared = withSharedQueries(clients, facts);
  const { identity, apiServers } = facts.members;
  const storage = shareStorage(shared, facts, (sharing) => findCandidates?.(facts, sharing));
  const [lockAndTime, versions, keys, volumes, candidates, workloads] = await Promise.all([
    // The Lease's expiry is judged at the time of reading, however long the other probes take.
    clients.cluster.lockState(facts.members.apiServers).then((lock) => ({ lock, now: clients.clock() })),
    readVersions(facts, clients),
    readKeys(facts, clients),
    readLeftoverVolumes(facts, storage.clients),
    storage.checked,
    identity === null || apiServers.length === 0 ? null : shared.cluster.observeWorkloads(apiServers),
  ]);
  const evidence = {
    datastores: await withDamage(facts, datastores, clients),
    versions,
    keys,
    volumes,
    workloads,
    ...lockAndTime,
  };
  const replacements = candidates && replacementsFor(facts, candidates);
  const judged = asPlainApply({ desired: input.desired, intent, observed: { ...observed, replacements } });
  return { facts, evidence, status: evaluateStatus(input, judged, evidence, candidates ?? []) };
}

/** Clients that add each server's datastore to `datastores` when they observe the host, and skip leaderless servers. */
function withDatastoreProbes(clients: Clients, datastores: Map<string, DatastoreEvidence>): Clients {
  const { hosts, cluster } = clients;
  const isLeaderless = ({ name }: Host): boolean => isInQuorum(datastores.get(name)) === false;
  const observe = async (host: Host): Promise<HostObservation> => {
    const observation = await hosts.observe(host);
    if (mayBeServer(host, observation)) datastores.set(host.name, await probeAfterElection(host, clients));
    return observation;
  };
  return {
    ...clients,
    hosts: { ...hosts, observe },
    cluster: {
      ...cluster,
      observe: async (host, topics) => (isLeaderless(host) ? LEADERLESS : cluster.observe(host, topics)),
    },
  };
}

function mayBeServer({ role }: Host, observation: HostObservation): boolean {
  if (observation.kind !== 'reached' || observation.services.kind === 'unknown') return false;
  const isRunning = observation.services.value.server.state === 'running';
  return role === 'server' || isRunning || valueOr(observation.datastore, 'none') !== 'none';
}

async function readVersions({ hosts }: Facts, clients: Clients): Promise<StatusEvidence['versions']> {
  const withoutNode = hosts.filter((host) => host.node === null && canProbe(host));
  const entries = await hostLimit(clients).map(withoutNode, async ({ host }) => {
    const probe = await clients.hosts.probe(host, { endpoints: [], etcd: false, clock: clients.clock });
    return [host.name, probe.kind === 'known' ? valueOr(probe.value.version, null) : null] as const;
  });
  return new Map(entries);
}

async function readKeys({ hosts }: Facts, clients: Clients): Promise<StatusEvidence['keys']> {
  const read = hostLimit(clients).map(
    hosts.filter(isOnlyAgent),
    async ({ host }) => [host.name, await clients.hosts.listKeys(host)] as const,
  );
  return new Map(await read);
}
