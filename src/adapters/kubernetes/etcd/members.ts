// Removes a server's etcd member, and waits for a new server to become a voter.
//
// fleet-role never asks etcd itself to remove a member. It annotates the member's Node, and k3s does the rest:
//
// 1. `requestMemberRemoval` sets etcd.k3s.cattle.io/remove=true.
// 2. `confirmMemberRemoved` waits until no server lists the member. If k3s refuses, it only clears the annotation.
// 3. `removeServerMetadata` deletes the labels and annotations that k3s leaves on the Node of a former server.

import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { ServerObservation } from '#core/state/observed/cluster.js';
import { valueOr } from '#core/state/observed/known.js';
import { ETCD_LABEL, SERVER_LABELS } from '#core/state/pods/node-changes.js';
import type { Servers } from '../kubectl/failover.js';
import type { Kubectl } from '../kubectl/kubectl.js';
import { poll } from '../kubectl/poll.js';
import { annotateNode, deleteNodeMetadata, patchNode } from '../nodes/patch-node.js';
import {
  LAST_REMOVED_MEMBER,
  MEMBER_ADDRESS,
  MEMBER_NAME,
  REMOVAL_REQUEST,
  SERVER_ANNOTATIONS,
} from '../nodes/server-metadata.js';
import { findNode, queryServer, type Topic } from '../observe.js';
import type { ClusterOptions } from '../options.js';
import type { StepContext } from '../step-context.js';

/** How long k3s gets to update EtcdIsVoter on a former member's Node. It checks every 15 seconds. */
const VOTER_UPDATE_SECONDS = 60;

/**
 * Requests an etcd member's removal from k3s. One patch sets the metadata that identifies the member and clears the
 * marker of an earlier removal, which would make k3s ignore the request. `confirmMemberRemoved` checks the outcome.
 */
export async function requestMemberRemoval(servers: Servers, node: string, name: string): Promise<StepResult> {
  const { members } = await queryServer(servers, ['members']);
  if (members.kind === 'unknown') return failed(members.why);
  const member = members.value.find((each) => each.name === name);
  if (member === undefined) return OK;
  const annotations = {
    [REMOVAL_REQUEST]: 'true',
    [LAST_REMOVED_MEMBER]: null,
    [MEMBER_NAME]: name,
    [MEMBER_ADDRESS]: member.addresses[0],
  };
  return patchNode(servers, node, { metadata: { labels: { [ETCD_LABEL]: 'true' }, annotations } });
}

/** Withdraws a request that k3s has not acted on. */
export function cancelMemberRemoval(servers: Servers, node: string): Promise<StepResult> {
  return annotateNode(servers, node, { [REMOVAL_REQUEST]: null });
}

/** Waits until no responding server lists the member. `name` is empty for a learner that never started. */
export async function confirmMemberRemoved(
  context: StepContext,
  name: string,
  options: ClusterOptions,
): Promise<StepResult> {
  const listsMember = ({ members }: ServerObservation): boolean =>
    valueOr(members, []).some((member) => member.name === name);
  const stillListsMember = async (other: Kubectl): Promise<boolean> =>
    listsMember(await queryServer(other, ['members']));

  let isRejected = false;
  const result = await poll(options.stepTimeoutSeconds, options, async () => {
    const first = await queryFirstServer(context, ['nodes', 'members'], ({ members }) => members.kind === 'known');
    if (first === null) return failed('No server returned the etcd member list');
    // k3s rejects a request by silently clearing the annotation. That ends the wait, and is reported below.
    const isRequestCleared = findNode(first.server, context.node)?.removalRequested === false;
    isRejected = name !== '' && listsMember(first.server) && isRequestCleared;
    if (isRejected) return OK;
    const isMember =
      listsMember(first.server) || (await Promise.all(first.others.map(stillListsMember))).includes(true);
    if (!isMember) return OK;
    // A learner that never started has no name, so its removal cannot be requested.
    if (name === '')
      return failed(`${context.step.host} is still listed as an etcd learner. k3s evicts it after five minutes`);
    return failed(`${name} is still an etcd member`);
  });
  if (!isRejected) return result;
  return failed(
    `k3s rejected the request to remove the etcd member ${name}. Retry, and check the k3s logs on the servers if it fails again.`,
  );
}

/** Deletes the annotations of an earlier removal, and leaves the Node's other server metadata. */
export function clearRemovalAnnotations(servers: Servers, node: string): Promise<StepResult> {
  return deleteNodeMetadata(servers, node, { labels: [], annotations: [REMOVAL_REQUEST, LAST_REMOVED_MEMBER] });
}

/** Makes the Node of a demoted server look like that of an agent. */
export async function removeServerMetadata(
  servers: Servers,
  node: string,
  options: ClusterOptions,
): Promise<StepResult> {
  // k3s updates EtcdIsVoter only while the Node has the etcd label, so it gets some time before the label is removed.
  // The metadata is removed even if this wait times out.
  await poll(VOTER_UPDATE_SECONDS, options, async () => {
    const observed = findNode(await queryServer(servers, ['nodes'], node), node);
    return observed?.isVoter ? failed(`${node} is still an etcd voter`) : OK;
  });
  return deleteNodeMetadata(servers, node, { labels: SERVER_LABELS, annotations: SERVER_ANNOTATIONS });
}

/**
 * Waits until every responding server of the cluster lists the node as a voter, and its condition EtcdIsVoter is not
 * false. `identity` is the cluster's, so that the answer of a server that has bootstrapped another cluster is ignored.
 */
export function awaitVoter(context: StepContext, identity: string, options: ClusterOptions): Promise<StepResult> {
  const { node } = context;
  const notYet = failed(`${node} is not an etcd voter yet`);
  const isOfCluster = (server: ServerObservation): boolean => valueOr(server.identity, null) === identity;
  const isUsable = (server: ServerObservation): boolean => isOfCluster(server) && server.members.kind === 'known';
  const lacksVoter = ({ members }: ServerObservation): boolean =>
    members.kind === 'known' && !members.value.some((member) => member.nodeName === node && !member.learner);
  const disagrees = async (other: Kubectl): Promise<boolean> =>
    lacksVoter(await queryServer(other, ['members'])) && isOfCluster(await queryServer(other, ['objects']));

  return poll(options.stepTimeoutSeconds, options, async () => {
    const first = await queryFirstServer(context, ['nodes', 'members', 'objects'], isUsable);
    if (first === null || lacksVoter(first.server) || findNode(first.server, node)?.isVoter === false) return notYet;
    const disagreements = await Promise.all(first.others.map(disagrees));
    return disagreements.includes(true) ? notYet : OK;
  });
}

/**
 * Returns the first usable answer, and the servers that have not been asked. A wait for all servers can take many
 * rounds, so the others are asked only once the first server's answer would end the wait.
 */
async function queryFirstServer(
  { through, node }: StepContext,
  topics: readonly Topic[],
  isUsable: (server: ServerObservation) => boolean,
): Promise<{ readonly server: ServerObservation; readonly others: readonly Kubectl[] } | null> {
  for (const [index, kubectl] of through.entries()) {
    const server = await queryServer(kubectl, topics, node);
    if (isUsable(server)) return { server, others: through.slice(index + 1) };
  }
  return null;
}
