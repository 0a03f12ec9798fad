import type { MaintenanceRecord } from '#core/operations/restart-record.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { assumedNodeName } from '#core/state/node-names/host-to-node-mapping.js';
import { type Member, type NodeObservation, PLAIN_NODE, type ServerObservation } from '#core/state/observed/cluster.js';
import { known } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';

// An observation has each server's own answers about the Nodes, the etcd members and the last applied commit. These
// functions build the answers that the servers will give after a step.

/** By the inventory name of the server that answers. */
export type ApiResponses = Observation['servers'];

/** Changes the answers of every server of the managed cluster. A server of a second cluster keeps its own. */
export function changeApiResponses({ members, state }: Facts, change: Partial<ServerObservation>): ApiResponses {
  const apiServers = new Set(members.apiServers.map(({ name }) => name));
  const responses = new Map(state.observed.servers);
  for (const [name, response] of state.observed.servers) {
    if (apiServers.has(name)) responses.set(name, { ...response, ...change });
  }
  return responses;
}

export function changeNode(facts: Facts, host: HostFacts, change: Partial<NodeObservation>): ApiResponses {
  return changeApiResponses(facts, { nodes: nodesWith(facts, host, change) });
}

/** The Nodes, with a change to that of `host`. If the host has no Node, it gets one. */
export function nodesWith(facts: Facts, host: HostFacts, change: Partial<NodeObservation>): ServerObservation['nodes'] {
  const node = { ...(host.node ?? PLAIN_NODE), ...change };
  return known(new Map(facts.members.nodes).set(assumedNodeName(host.host), node));
}

export function nodesWithout(facts: Facts, host: HostFacts): ServerObservation['nodes'] {
  const nodes = new Map(facts.members.nodes);
  nodes.delete(assumedNodeName(host.host));
  return known(nodes);
}

/** The cluster's record, with this restart or upgrade in progress, or with none. */
export function recordWith(
  { members }: Facts,
  maintenance: MaintenanceRecord | undefined,
): ServerObservation['record'] {
  return known(members.record && { ...members.record, maintenance });
}

/** The responses once the server on `host` has stopped answering. */
export function withoutServer({ members, state }: Facts, host: HostFacts, responses: ApiResponses): ApiResponses {
  // The only server's answers are kept, because that server restarts with the same cluster state, except in a recovery.
  const servesSqlite = members.isSqlite && members.servesApi(host.name);
  const isOnlyServer = responses.size === 1 || servesSqlite;
  if (isOnlyServer && members.isApiUp && state.intent.recovery === undefined) return responses;
  return new Map([...responses].filter(([name]) => name !== host.name));
}

/** The responses once `host` is a Ready server that answers too, and etcd has these members. */
export function withServer(facts: Facts, host: HostFacts, etcdMembers: readonly Member[]): ApiResponses {
  const { members, state } = facts;
  const lists = {
    members: known(etcdMembers),
    nodes: nodesWith(facts, host, { ready: true, isVoter: true, hasServerMetadata: true }),
  };
  const peer = state.observed.servers.get(members.apiServers[0]?.name ?? '');
  const own = { identity: known(members.identity ?? ''), ready: known(true), record: peer?.record ?? known(null) };
  return new Map(changeApiResponses(facts, lists)).set(host.name, { ...own, ...lists });
}

/** The survivor's answers after a reset. A datastore's Nodes cannot be read beforehand, so every host gets one. */
export function responseAfterReset({ hosts, members }: Facts, survivor: HostFacts): ServerObservation {
  return {
    identity: known(members.recoveries.lastReset?.identity ?? ''),
    members: known([newMember(survivor, 'voter')]),
    ready: known(true),
    nodes: known(new Map(hosts.map((host) => [assumedNodeName(host.host), PLAIN_NODE]))),
    record: known(null),
  };
}

/** k3s ends a member's name with a random suffix, so the predicted name is a placeholder. */
export function newMember(host: HostFacts, state: 'learner' | 'voter'): Member {
  const nodeName = assumedNodeName(host.host);
  return { name: `${nodeName}-new`, nodeName, addresses: [], learner: state === 'learner' };
}
