import type { Host } from '../fleet/fleet.js';
import { known, type ServerObservation, unknown, valueOr } from '../state/observation.js';
import { type DatastoreEvidence, isInQuorum } from '../state/status-evidence.js';
import type { Clients } from './observe.js';

// Every API query to a server whose etcd member has no leader would run into its timeout. etcd itself answers at once.

/** k3s's election timeout. A member without quorum is probed again after it, in case the leader is changing. */
const ELECTION_MILLISECONDS = 5000;

const NO_LEADER = unknown('its etcd member has no leader');
export const LEADERLESS: ServerObservation = {
  identity: NO_LEADER,
  members: NO_LEADER,
  ready: known(false),
  nodes: NO_LEADER,
  record: NO_LEADER,
};

export async function probeAfterElection(host: Host, { hosts, sleep }: Clients): Promise<DatastoreEvidence> {
  const first = await hosts.probeDatastore(host);
  if (first.metrics.kind === 'unknown' || isInQuorum(first)) return first;
  await sleep(ELECTION_MILLISECONDS);
  return hosts.probeDatastore(host);
}

/** Clients that ask a server's etcd member before its API, unless that API responded the last time. */
export function skipLeaderless(clients: Clients): Clients {
  const responds = new Map<string, boolean>();
  const observe: Clients['cluster']['observe'] = async (host, topics) => {
    if (!responds.get(host.name) && isInQuorum(await probeAfterElection(host, clients)) === false) return LEADERLESS;
    const server = await clients.cluster.observe(host, topics);
    responds.set(
      host.name,
      valueOr(server.ready, false) || [server.identity, server.nodes].some(({ kind }) => kind === 'known'),
    );
    return server;
  };
  return { ...clients, cluster: { ...clients.cluster, observe } };
}
