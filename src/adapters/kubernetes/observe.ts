// Asks one server what it knows of the cluster: its identity, etcd members, Nodes, readiness and last-applied record.
// There is no failover, because the planner compares the servers' answers, for example to find a second cluster.

import type { Member, NodeObservation, ServerObservation } from '#core/state/observed/cluster.js';
import { type Known, known, unknown, valueOr } from '#core/state/observed/known.js';
import type { LastAppliedRecord } from '#core/state/observed/last-applied-record.js';
import { type Kubectl, type KubectlResult, PRINT_API_URL, parseApiUrl } from './kubectl/kubectl.js';
import { type Row, rowsIn, table } from './kubectl/table.js';
import { parseRecord } from './last-applied-record.js';
import { NODE_FIELDS, parseNodeRow } from './nodes/node-table.js';

const PASSWORD_FIELDS = ['.metadata.name', '.data.hash'];
const RECORD_KEYS = ['commit', 'repository', 'pending', 'maintenance', 'haltedUpgrade', 'wayBack'];
const RECORD_FIELDS = RECORD_KEYS.map((key) => `.data.${key}`);
const OBJECT_FIELDS = ['.kind', '.metadata.uid', ...RECORD_FIELDS];

/**
 * The queries run in this order, and the Nodes must precede the members. k3s clears a removal request whether it
 * removes the member or refuses to, so only a member list that was read afterwards shows which it did.
 */
const QUERIES = {
  nodes: ['get', 'nodes', table(NODE_FIELDS)],
  members: ['get', '--raw', '/db/info'],
  // A missing ConfigMap prints nothing. The namespace proves that the query itself worked.
  objects: [
    'get',
    'namespaces/kube-system',
    'configmaps/fleet-role',
    '--namespace=kube-system',
    '--ignore-not-found',
    table(OBJECT_FIELDS),
  ],
  // Node password Secrets have no type of their own in older k3s releases. Helm's Secrets are large.
  passwords: [
    'get',
    'secrets',
    '--namespace=kube-system',
    '--field-selector=type!=helm.sh/release.v1',
    table(PASSWORD_FIELDS),
  ],
  ready: ['get', '--raw', '/readyz'],
} as const;
/** Each topic costs a kubectl process. `objects` are the cluster identity and the last-applied record. */
export type Topic = keyof typeof QUERIES;
const ALL_TOPICS = Object.keys(QUERIES) as readonly Topic[];
/** Each query may need two requests. */
const OBSERVE_SECONDS = 90;

/** Queries a server in one remote command. Topics that are omitted are unknown. `node` selects a single Node. */
export async function queryServer(
  kubectl: Kubectl,
  topics: readonly Topic[] = ALL_TOPICS,
  node: string | null = null,
): Promise<ServerObservation> {
  const requested = ALL_TOPICS.filter((topic) => topics.includes(topic));
  const only = node === null ? [] : [`--field-selector=metadata.name=${node}`];
  const calls = requested.map((topic) => ({
    args: [...QUERIES[topic], ...(topic === 'nodes' ? only : [])],
    needsLoopback: topic === 'members',
  }));
  const results = await kubectl.run(calls, OBSERVE_SECONDS);
  const resultFor = (topic: Topic): KubectlResult | undefined => results[requested.indexOf(topic)];
  const objects = rowsIn(resultFor('objects'), OBJECT_FIELDS);
  const nodes = rowsIn(resultFor('nodes'), NODE_FIELDS);
  const secrets = valueOr(rowsIn(resultFor('passwords'), PASSWORD_FIELDS), []);
  const hashes = new Map(secrets.map((row) => [row.get('.metadata.name') ?? '', row.get('.data.hash') ?? ''] as const));
  return {
    identity: objects.kind === 'unknown' ? objects : findClusterIdentity(objects.value),
    members: parseMembers(resultFor('members')),
    ready: parseReadiness(resultFor('ready')),
    nodes: nodes.kind === 'unknown' ? nodes : known(new Map(nodes.value.map((row) => parseNodeRow(row, hashes)))),
    record: objects.kind === 'unknown' ? objects : findRecord(objects.value),
  };
}

/** Undefined if the Node does not exist, or if the Nodes could not be read. */
export function findNode(server: ServerObservation, node: string | null): NodeObservation | undefined {
  return valueOr(server.nodes, null)?.get(node ?? '');
}

/** What kubectl prints if `/readyz` reports a failed check, or if nothing listens on the API server's port. */
const NOT_READY = /Error from server \((?:InternalError|ServiceUnavailable)\)|connection (?:to .* was )?refused/i;

/** A server that does not answer in time may only be busy, so its readiness is unknown. */
function parseReadiness(result: KubectlResult | undefined): Known<boolean> {
  if (result === undefined) return unknown('the query was not sent');
  if (result.kind === 'ok') return known(result.text.trim() === 'ok');
  return result.kind === 'refused' && NOT_READY.test(result.why) ? known(false) : unknown(result.why);
}

/** The API server responded, or kubectl refused to trust it. Neither indicates an etcd problem. */
const CREDENTIALS_ERROR = /Unauthorized|Forbidden|must be logged in|x509:/;

/** Observes one server, and tells an unresponsive API from an unusable kubectl, and from a host that SSH cannot reach. */
export async function observeServer(
  kubectl: Kubectl,
  topics: readonly Topic[] = ALL_TOPICS,
): Promise<ServerObservation> {
  const server = await queryServer(kubectl, topics);
  if (server.identity.kind === 'known' || !topics.includes('objects')) return server;
  if (CREDENTIALS_ERROR.test(server.identity.why)) return { ...server, kubectlError: server.identity.why };
  const [result] = await kubectl.run([PRINT_API_URL]);
  if (result?.kind === 'unreachable') return { ...server, sshError: result.why };
  const url = parseApiUrl(kubectl, result);
  return url.kind === 'known' ? server : { ...server, kubectlError: url.why };
}

/** Parses `/db/info`. An empty or partly invalid list is unknown, since a skipped entry would look removed. */
function parseMembers(result: KubectlResult | undefined): Known<readonly Member[]> {
  if (result?.kind !== 'ok') return unknown(result?.why ?? 'the query was not sent');
  let listed: unknown;
  try {
    listed = JSON.parse(result.text)?.members;
  } catch {
    // Invalid JSON is reported as unknown below.
  }
  const members = Array.isArray(listed) ? listed.map(parseMember) : [];
  const isValid = members.length > 0 && members.every((member) => member !== null);
  return isValid ? known(members) : unknown('the etcd member list is empty or malformed');
}

/** Null if the entry is malformed. etcd omits fields that are false or empty. */
function parseMember(entry: Readonly<Record<string, unknown>> | null): Member | null {
  if (entry === null) return null;
  const { name = '', isLearner = false, peerURLs = [] } = entry;
  if (typeof name !== 'string' || typeof isLearner !== 'boolean' || !Array.isArray(peerURLs)) return null;
  const addresses = peerURLs
    .filter((url) => URL.canParse(url))
    .map((url) => new URL(url).hostname.replace(/^\[|\]$/g, ''));
  const id = typeof entry.ID === 'number' ? entry.ID : undefined;
  // k3s names a member after its node and eight hexadecimal digits.
  const nodeName = /^(.+)-[0-9a-f]{8}$/.exec(name)?.[1] ?? null;
  return { name, nodeName, addresses, learner: isLearner, id };
}

function findClusterIdentity(objects: readonly Row[]): Known<string> {
  const uid = objects.find((row) => row.get('.kind') === 'Namespace')?.get('.metadata.uid');
  return uid ? known(uid) : unknown('the API did not return the UID of the kube-system namespace');
}

function findRecord(objects: readonly Row[]): Known<LastAppliedRecord | null> {
  const identity = findClusterIdentity(objects);
  if (identity.kind === 'unknown') return identity;
  const row = objects.find((each) => each.get('.kind') === 'ConfigMap');
  return parseRecord(...RECORD_FIELDS.map((field) => row?.get(field)));
}
