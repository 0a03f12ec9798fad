// Every API query to a server whose etcd member has no leader would run into its timeout, but etcd itself answers at
// once. So the commands that expect an outage, `status` and `recover`, ask etcd first, and skip the API of such a
// server.
//
// `observe` knows nothing of this. Both commands hand it clients that make the extra probe.

import type { Host } from '#core/fleet/fleet.js';
import type { ServerObservation } from '#core/state/observed/cluster.js';
import type { HostObservation } from '#core/state/observed/host.js';
import { known, unknown, valueOr } from '#core/state/observed/known.js';
import { type DatastoreEvidence, isInQuorum } from '#core/state/observed/status-evidence.js';
import type { Assessment } from '../assess/assess.js';
import type { Clients } from '../clients.js';

/** k3s's election timeout. */
const ELECTION_MILLISECONDS = 5000;

const NO_LEADER = unknown('its etcd member has no leader');
/** Stands in for the answers of an API that was not asked. */
const LEADERLESS: ServerObservation = {
  identity: NO_LEADER,
  members: NO_LEADER,
  ready: known(false),
  nodes: NO_LEADER,
  record: NO_LEADER,
};

/** A member without quorum is probed again after the election timeout, in case the leader is just changing. */
export async function probeAfterElection(host: Host, { hosts, sleep }: Clients): Promise<DatastoreEvidence> {
  const first = await hosts.probeDatastore(host);
  if (first.metrics.kind === 'unknown' || isInQuorum(first)) return first;
  await sleep(ELECTION_MILLISECONDS);
  return hosts.probeDatastore(host);
}

/** For a recovery: clients that ask a server's etcd member before its API, unless that API responded the last time. */
export function skipLeaderless(clients: Clients): Clients {
  const respondedLastTime = new Map<string, boolean>();
  const observe: Clients['cluster']['observe'] = async (host, topics) => {
    if (!respondedLastTime.get(host.name)) {
      const datastore = await probeAfterElection(host, clients);
      if (isInQuorum(datastore) === false) return LEADERLESS;
    }
    const server = await clients.cluster.observe(host, topics);
    respondedLastTime.set(host.name, hasResponded(server));
    return server;
  };
  return { ...clients, cluster: { ...clients.cluster, observe } };
}

function hasResponded({ ready, identity, nodes }: ServerObservation): boolean {
  return valueOr(ready, false) || identity.kind === 'known' || nodes.kind === 'known';
}

/**
 * For a status: runs `assess`, and also returns the state of each server's datastore, by host. Each datastore is probed
 * right after its host is observed, so the result is at hand when the API of that host is about to be asked.
 */
export async function assessWithDatastores(
  assess: (clients: Clients) => Promise<Assessment>,
  clients: Clients,
): Promise<{ readonly assessment: Assessment; readonly datastores: ReadonlyMap<string, DatastoreEvidence> }> {
  const datastores = new Map<string, DatastoreEvidence>();
  const observeHostAndDatastore: Clients['hosts']['observe'] = async (host) => {
    const observation = await clients.hosts.observe(host);
    if (mayBeServer(host, observation)) datastores.set(host.name, await probeAfterElection(host, clients));
    return observation;
  };
  const observeApiUnlessLeaderless: Clients['cluster']['observe'] = async (host, topics) => {
    if (isInQuorum(datastores.get(host.name)) === false) return LEADERLESS;
    return clients.cluster.observe(host, topics);
  };
  const assessment = await assess({
    ...clients,
    hosts: { ...clients.hosts, observe: observeHostAndDatastore },
    cluster: { ...clients.cluster, observe: observeApiUnlessLeaderless },
  });
  return { assessment, datastores };
}

function mayBeServer({ role }: Host, observation: HostObservation): boolean {
  if (observation.kind !== 'reached' || observation.services.kind === 'unknown') return false;
  const isRunning = observation.services.value.server.state === 'running';
  return role === 'server' || isRunning || valueOr(observation.datastore, 'none') !== 'none';
}
