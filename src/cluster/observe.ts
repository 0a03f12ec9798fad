import {
  type Known,
  known,
  type Member,
  type NodeObservation,
  type RecordObservation,
  type ServerObservation,
  unknown,
} from '../plan/observation.js';
import { type Kubectl, type KubectlResult, readApiUrl } from './kubectl.js';
import { type Row, rowsIn, table } from './table.js';

/** Our cordon carries the run that made it, so that nobody else's is ever lifted. */
export const CORDON = 'fleet-role/cordoned-by';

const PREFIX = 'etcd.k3s.cattle.io/';
/** k3s finds the member of a Node by this label and the next two annotations. */
export const ETCD_LABEL = 'node-role.kubernetes.io/etcd';
export const MEMBER_NAME = `${PREFIX}node-name`;
export const MEMBER_ADDRESS = `${PREFIX}node-address`;
/** "true" asks k3s to take the member out. */
export const REMOVE = `${PREFIX}remove`;
/** The member that was taken out last; while it is there, k3s swallows the next request. */
export const REMOVED = `${PREFIX}removed-node-name`;

/** What k3s leaves on the Node of a server that became an agent. */
export const SERVER_LABELS = ['node-role.kubernetes.io/control-plane', ETCD_LABEL, 'node-role.kubernetes.io/master'];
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
const condition = (type: string): string => `.status.conditions[?(@.type=="${type}")].status`;

const TRACES = [...SERVER_LABELS.map(label), ...SERVER_ANNOTATIONS.map(annotation)];
const NODE_FIELDS = [
  '.metadata.name',
  '.spec.unschedulable',
  '.status.nodeInfo.kubeletVersion',
  condition('Ready'),
  condition('EtcdIsVoter'),
  annotation(CORDON),
  ...TRACES,
];
const OBJECT_FIELDS = ['.kind', '.metadata.uid', '.data.commit', '.data.repository'];

/** In this order: a member that is listed after its removal is no longer asked for was not removed. */
const QUESTIONS = {
  nodes: ['get', 'nodes', table(NODE_FIELDS)],
  members: ['get', '--raw', '/db/info'],
  // A record that is not there is left out; the namespace beside it proves that it was Kubernetes that said so.
  objects: [
    'get',
    'namespaces/kube-system',
    'configmaps/fleet-role',
    '--namespace=kube-system',
    '--ignore-not-found',
    table(OBJECT_FIELDS),
  ],
  ready: ['get', '--raw', '/readyz'],
} as const;
type Topic = keyof typeof QUESTIONS;
const ALL = Object.keys(QUESTIONS) as readonly Topic[];
/** Each of the questions may need two requests. */
const LOOK_SECONDS = 90;

/**
 * What a server says, by one remote command. A wait asks for the topics that it needs, and for one Node alone: the rest is
 * unknown then.
 */
export async function queryServer(
  kubectl: Kubectl,
  topics = ALL,
  node: string | null = null,
): Promise<ServerObservation> {
  const asked = ALL.filter((topic) => topics.includes(topic));
  const only = node === null ? [] : [`--field-selector=metadata.name=${node}`];
  const questions = asked.map((topic) => ({
    args: [...QUESTIONS[topic], ...(topic === 'nodes' ? only : [])],
    needsLoopback: topic === 'members',
  }));
  const answers = await kubectl.run(questions, LOOK_SECONDS);
  const answerTo = (topic: Topic): KubectlResult | undefined => answers[asked.indexOf(topic)];
  const objects = rowsIn(answerTo('objects'), OBJECT_FIELDS);
  const nodes = rowsIn(answerTo('nodes'), NODE_FIELDS);
  const ready = answerTo('ready');
  return {
    identity: objects.kind === 'unknown' ? objects : identityIn(objects.value),
    members: membersIn(answerTo('members')),
    ready: ready?.kind === 'answered' ? known(ready.text.trim() === 'ok') : unknown(ready?.why ?? 'it was not asked'),
    nodes: nodes.kind === 'unknown' ? nodes : known(new Map(nodes.value.map(nodeOf))),
    record: objects.kind === 'unknown' ? objects : recordIn(objects.value),
  };
}

/** The API server responded, or kubectl refused to trust it. Neither says anything about etcd. */
const CREDENTIALS_ERROR = /Unauthorized|Forbidden|must be logged in|x509:/;

/** Observes one server, and tells an API that does not respond from a kubectl that cannot be used. */
export async function observeServer(kubectl: Kubectl): Promise<ServerObservation> {
  const server = await queryServer(kubectl);
  if (server.identity.kind === 'known') return server;
  if (CREDENTIALS_ERROR.test(server.identity.why)) return { ...server, kubectlError: server.identity.why };
  const url = await readApiUrl(kubectl);
  return url.kind === 'known' ? server : { ...server, kubectlError: url.why };
}

function nodeOf(row: Row): readonly [string, NodeObservation] {
  const text = (field: string): string | null => row.get(field) || null;
  const isVoter = text(condition('EtcdIsVoter'));
  const node = {
    ready: text(condition('Ready')) === 'True',
    unschedulable: text('.spec.unschedulable') === 'true',
    cordonedBy: text(annotation(CORDON)),
    isVoter: isVoter === null ? null : isVoter === 'True',
    removalRequested: text(annotation(REMOVE))?.toLowerCase() === 'true',
    previouslyRemoved: text(annotation(REMOVED)) !== null,
    hasServerMetadata: TRACES.some((field) => text(field) !== null),
    version: text('.status.nodeInfo.kubeletVersion'),
  };
  return [row.get('.metadata.name') ?? '', node];
}

/**
 * The members that `/db/info` lists. A list that is empty or holds anything that etcd does not write is unknown as a
 * whole: half a list would be read as members that are gone.
 */
function membersIn(answer: KubectlResult | undefined): Known<readonly Member[]> {
  if (answer?.kind !== 'answered') return unknown(answer?.why ?? 'it was not asked');
  let listed: unknown;
  try {
    listed = JSON.parse(answer.text)?.members;
  } catch {
    // It is no list.
  }
  const members = Array.isArray(listed) ? listed.map(memberOf) : [];
  const isWhole = members.length > 0 && members.every((member) => member !== null);
  return isWhole ? known(members) : unknown('the member list is not what etcd writes');
}

/** etcd leaves out what is false or empty. */
function memberOf(entry: Readonly<Record<string, unknown>> | null): Member | null {
  const { name = '', isLearner = false, peerURLs = [] } = entry ?? { name: null };
  if (typeof name !== 'string' || typeof isLearner !== 'boolean' || !Array.isArray(peerURLs)) return null;
  const addresses = peerURLs
    .filter((url) => URL.canParse(url))
    .map((url) => new URL(url).hostname.replace(/^\[|\]$/g, ''));
  // k3s names a member after its node and eight hexadecimal digits.
  return { name, nodeName: /^(.+)-[0-9a-f]{8}$/.exec(name)?.[1] ?? null, addresses, learner: isLearner };
}

function identityIn(objects: readonly Row[]): Known<string> {
  const uid = objects.find((row) => row.get('.kind') === 'Namespace')?.get('.metadata.uid');
  return uid ? known(uid) : unknown('the namespace kube-system is not what Kubernetes answers');
}

/** A ConfigMap without a commit counts as none. */
function recordIn(objects: readonly Row[]): Known<RecordObservation | null> {
  const identity = identityIn(objects);
  if (identity.kind === 'unknown') return identity;
  const row = objects.find((each) => each.get('.kind') === 'ConfigMap');
  const [commit = '', repository = ''] = [row?.get('.data.commit'), row?.get('.data.repository')];
  if (commit === '') return known(null);
  if (/^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(commit) && repository !== '') return known({ commit, repository });
  return unknown(
    'the record (ConfigMap kube-system/fleet-role) is damaged. Delete it: the next apply then begins anew',
  );
}
