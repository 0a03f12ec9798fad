import { ETCD_LABEL, SERVER_LABELS } from '../state/node-changes.js';
import {
  type Known,
  known,
  type LastAppliedRecord,
  type Member,
  type NodeObservation,
  PRESSURES,
  type ServerObservation,
  unknown,
  valueOr,
} from '../state/observation.js';
import { formatTaint, splitTaints } from '../state/taint.js';
import { BEFORE_RESTART, parseBeforeRestart } from './before-restart.js';
import { type Kubectl, type KubectlResult, readApiUrl } from './kubectl.js';
import { parseNodeArgs } from './node-args.js';
import { passwordSecretOf, passwordVerifier } from './node-password.js';
import { parseRecord } from './record.js';
import { type Row, rowsIn, table } from './table.js';
import { parseTaints, TAINTS } from './taints.js';
import { parseTakenOut, TAKEN_OUT } from './taken-out.js';

/** Names the run that cordoned a node. fleet-role never removes a cordon that lacks this annotation. */
export const CORDON = 'fleet-role/cordoned-by';

/** Holds the `Baseline` of the node's workloads, as JSON. */
export const BASELINE = 'fleet-role/ready-before';

const PREFIX = 'etcd.k3s.cattle.io/';
/** k3s finds the member of a Node by this label and the next two annotations. */
export const MEMBER_NAME = `${PREFIX}node-name`;
export const MEMBER_ADDRESS = `${PREFIX}node-address`;
/** The value "true" makes k3s remove the etcd member. */
export const REMOVE = `${PREFIX}remove`;
/** Names the last removed member. While it is set, k3s ignores the next removal request. */
export const REMOVED = `${PREFIX}removed-node-name`;

/** The metadata that k3s leaves on the Node of a demoted server. */
export const SERVER_ANNOTATIONS = [
  REMOVE,
  REMOVED,
  MEMBER_NAME,
  MEMBER_ADDRESS,
  `${PREFIX}local-snapshots-timestamp`,
  `${PREFIX}s3-snapshots-timestamp`,
  'k3s.io/encryption-config-hash',
];

const label = (name: string): string => `.metadata.labels.${name.replaceAll('.', '\\.')}`;
const annotation = (name: string): string => `.metadata.annotations.${name.replaceAll('.', '\\.')}`;
const condition = (type: string, field = 'status'): string => `.status.conditions[?(@.type=="${type}")].${field}`;

const SERVER_FIELDS = [...SERVER_LABELS.map(label), ...SERVER_ANNOTATIONS.map(annotation)];
const ADDRESSES = '.status.addresses[*].address';
export const INTERNAL_IPS = '.status.addresses[?(@.type=="InternalIP")].address';
/** k3s publishes its arguments, including those from config.yaml, and its K3S_ variables. It masks their secrets. */
const [NODE_ARGS, NODE_ENV] = [annotation('k3s.io/node-args'), annotation('k3s.io/node-env')];
const NODE_FIELDS = [
  '.metadata.name',
  '.spec.unschedulable',
  '.status.nodeInfo.kubeletVersion',
  condition('Ready'),
  condition('Ready', 'lastTransitionTime'),
  condition('EtcdIsVoter'),
  ...PRESSURES.map((type) => condition(type)),
  annotation(CORDON),
  TAINTS,
  ADDRESSES,
  INTERNAL_IPS,
  annotation(BASELINE),
  annotation(BEFORE_RESTART),
  annotation(TAKEN_OUT),
  NODE_ARGS,
  NODE_ENV,
  ...SERVER_FIELDS,
];
const PASSWORD_FIELDS = ['.metadata.name', '.data.hash'];
const RECORD_FIELDS = ['.data.commit', '.data.repository', '.data.pending', '.data.maintenance'];
const OBJECT_FIELDS = ['.kind', '.metadata.uid', ...RECORD_FIELDS];

/** Nodes are read before members: a member that is listed after its removal request was cleared was not removed. */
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
const ALL = Object.keys(QUERIES) as readonly Topic[];
/** Each query may need two requests. */
const OBSERVE_SECONDS = 90;

/** Queries a server in one remote command. Topics that are omitted are unknown. `node` selects a single Node. */
export async function queryServer(
  kubectl: Kubectl,
  topics: readonly Topic[] = ALL,
  node: string | null = null,
): Promise<ServerObservation> {
  const requested = ALL.filter((topic) => topics.includes(topic));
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
  const hashes = new Map(secrets.map((row) => [row.get('.metadata.name') ?? '', row.get('.data.hash') ?? '']));
  return {
    identity: objects.kind === 'unknown' ? objects : identityIn(objects.value),
    members: parseMembers(resultFor('members')),
    ready: parseReadiness(resultFor('ready')),
    nodes: nodes.kind === 'unknown' ? nodes : known(new Map(nodes.value.map((row) => nodeOf(row, hashes)))),
    record: objects.kind === 'unknown' ? objects : recordIn(objects.value),
  };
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

/** Observes one server, and distinguishes an unresponsive API from an unusable kubectl. */
export async function observeServer(kubectl: Kubectl, topics: readonly Topic[] = ALL): Promise<ServerObservation> {
  const server = await queryServer(kubectl, topics);
  if (server.identity.kind === 'known' || !topics.includes('objects')) return server;
  if (CREDENTIALS_ERROR.test(server.identity.why)) return { ...server, kubectlError: server.identity.why };
  const url = await readApiUrl(kubectl);
  return url.kind === 'known' ? server : { ...server, kubectlError: url.why };
}

function nodeOf(row: Row, passwordHashes: ReadonlyMap<string, string>): readonly [string, NodeObservation] {
  const text = (field: string): string | null => row.get(field) || null;
  const isVoter = text(condition('EtcdIsVoter'));
  const ready = text(condition('Ready')) === 'True';
  const pressures = PRESSURES.filter((type) => text(condition(type)) === 'True');
  const node = {
    pressures: pressures.length === 0 ? undefined : pressures,
    ...splitTaints((parseTaints(row.get(TAINTS)) ?? []).map(formatTaint)),
    flags: parseNodeArgs(text(NODE_ARGS)),
    acceptsPassword: passwordVerifier(passwordHashes.get(passwordSecretOf(row.get('.metadata.name') ?? ''))),
    ready,
    notReadySince: ready ? undefined : (text(condition('Ready', 'lastTransitionTime')) ?? undefined),
    unschedulable: text('.spec.unschedulable') === 'true',
    cordonedBy: text(annotation(CORDON)),
    isVoter: isVoter === null ? null : isVoter === 'True',
    removalRequested: text(annotation(REMOVE))?.toLowerCase() === 'true',
    previouslyRemoved: text(annotation(REMOVED)) !== null,
    hasServerMetadata: SERVER_FIELDS.some((field) => text(field) !== null),
    // Any kubelet can annotate its own Node, but none can give it this label.
    member: (text(label(ETCD_LABEL)) && text(annotation(MEMBER_NAME))) ?? undefined,
    addresses: text(ADDRESSES)?.split(' '),
    address: text(INTERNAL_IPS)?.split(' ')[0],
    hasBaseline: text(annotation(BASELINE)) !== null || undefined,
    beforeRestart: parseBeforeRestart(text(annotation(BEFORE_RESTART))),
    takenOut: parseTakenOut(text(annotation(TAKEN_OUT))),
    vpn: vpnOf(`${text(NODE_ARGS)} ${text(NODE_ENV)}`),
    version: text('.status.nodeInfo.kubeletVersion'),
  };
  return [row.get('.metadata.name') ?? '', node];
}

function vpnOf(settings: string): NodeObservation['vpn'] {
  const usesVpn = /"(?:--vpn-auth(?:-file)?|K3S_VPN_AUTH(?:_FILE)?)"/.test(settings);
  return usesVpn ? { hasNodeIp: /"(?:--node-ip|-i)"/.test(settings) } : undefined;
}

/**
 * Parses `/db/info`. An empty or partly invalid list is unknown, because skipped entries would look like removed
 * members.
 */
function parseMembers(result: KubectlResult | undefined): Known<readonly Member[]> {
  if (result?.kind !== 'ok') return unknown(result?.why ?? 'the query was not sent');
  let listed: unknown;
  try {
    listed = JSON.parse(result.text)?.members;
  } catch {
    // Invalid JSON is reported as unknown below.
  }
  const members = Array.isArray(listed) ? listed.map(memberOf) : [];
  const isValid = members.length > 0 && members.every((member) => member !== null);
  return isValid ? known(members) : unknown('the etcd member list is empty or malformed');
}

/** etcd omits fields that are false or empty. */
function memberOf(entry: Readonly<Record<string, unknown>> | null): Member | null {
  const { name = '', isLearner = false, peerURLs = [] } = entry ?? { name: null };
  if (typeof name !== 'string' || typeof isLearner !== 'boolean' || !Array.isArray(peerURLs)) return null;
  const addresses = peerURLs
    .filter((url) => URL.canParse(url))
    .map((url) => new URL(url).hostname.replace(/^\[|\]$/g, ''));
  const id = typeof entry?.ID === 'number' ? entry.ID : undefined;
  // k3s names a member after its node and eight hexadecimal digits.
  return { name, nodeName: /^(.+)-[0-9a-f]{8}$/.exec(name)?.[1] ?? null, addresses, learner: isLearner, id };
}

function identityIn(objects: readonly Row[]): Known<string> {
  const uid = objects.find((row) => row.get('.kind') === 'Namespace')?.get('.metadata.uid');
  return uid ? known(uid) : unknown('the API did not return the UID of the kube-system namespace');
}

function recordIn(objects: readonly Row[]): Known<LastAppliedRecord | null> {
  const identity = identityIn(objects);
  if (identity.kind === 'unknown') return identity;
  const row = objects.find((each) => each.get('.kind') === 'ConfigMap');
  return parseRecord(...RECORD_FIELDS.map((field) => row?.get(field)));
}
