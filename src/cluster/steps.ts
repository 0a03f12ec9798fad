import { versionsDiffer } from '../fleet/k3s-version.js';
import { failed, OK, type StepResult } from '../operations/step-result.js';
import { ETCD_LABEL, SERVER_LABELS } from '../state/node-changes.js';
import { type NodeObservation, type ServerObservation, valueOr } from '../state/observation.js';
import { overrideOf } from '../state/turn-checks.js';
import { awaitWorkloads } from './baseline.js';
import { BEFORE_RESTART } from './before-restart.js';
import { patchNode, takeBack, takeOut } from './cordon.js';
import { drain } from './drain.js';
import { settle } from './health-watch.js';
import type { Kubectl } from './kubectl.js';
import { syncLabels } from './labels.js';
import { passwordSecretOf } from './node-password.js';
import { MEMBER_ADDRESS, MEMBER_NAME, queryServer, REMOVE, REMOVED, SERVER_ANNOTATIONS } from './observe.js';
import type { ClusterOptions, ClusterStep, StepOptions } from './options.js';
import { POLL_SECONDS, poll } from './poll.js';
import { Servers } from './servers.js';
import { list } from './table.js';
import { syncTaints } from './taints.js';
import { returnToService } from './uncordon.js';
import type { Watch } from './watches.js';

/** How long k3s gets to update EtcdIsVoter on a former member's Node. It checks every 15 seconds. */
const VOTER_UPDATE_SECONDS = 60;
/** A kubelet posts its status every ten seconds, independently of its Lease. */
const VERSION_UPDATE_SECONDS = 30;
const KUBELET_SECONDS = 120;
/** A running kubelet renews its Lease every ten seconds. */
const HEARTBEAT_SECONDS = 12;
const HEARTBEAT_POLL_SECONDS = 1;
const FINALIZERS = '.metadata.finalizers';

export interface StepContext {
  readonly through: readonly Kubectl[];
  readonly step: ClusterStep;
  /** The host's node name, or null if it is unknown. */
  readonly node: string | null;
  /** The servers whose own API a wait step checks. */
  readonly voters: readonly Kubectl[];
  /** What has been seen since the node's restart. */
  readonly watch: Watch;
  /** Aborted, with a sentence as its reason, when the run loses the cluster lock. */
  readonly lockLoss?: AbortSignal;
}

/** Steps are idempotent: one that is already complete succeeds. */
export async function executeStep(context: StepContext, options: StepOptions): Promise<StepResult> {
  const { through, step, node, voters } = context;
  const servers = new Servers(() => through);
  if (step.action === 'settle') return settle(voters, step.seconds, context.watch.health, options);
  if (node === null) return failed(`The node name of ${step.host} is unknown because k3s has never run on it.`);
  switch (step.action) {
    case 'drain': {
      // A drain can last for hours, so losing the lock ends it as a cancellation does.
      const { lockLoss } = context;
      const signal = lockLoss === undefined ? options.signal : AbortSignal.any([options.signal, lockLoss]);
      const result = await drain(servers, node, step.waits, { ...options, signal }, step);
      return lockLoss?.aborted ? failed(String(lockLoss.reason)) : result;
    }
    case 'record-node': {
      const before = { ...step.before, reachesKubelet: (await reachKubelet(servers, node)).ok };
      return patchNode(servers, node, { metadata: { annotations: { [BEFORE_RESTART]: JSON.stringify(before) } } });
    }
    case 'take-out':
      return takeOut(servers, node, options.clock());
    case 'take-back':
      return takeBack(servers, node, options.run);
    case 'uncordon':
      return returnToService(servers, node, options, step.precedesWait);
    case 'await-workloads':
      return awaitWorkloads(servers, node, step, options);
    case 'remove-member':
      return removeMember(servers, node, step.member);
    case 'cancel-removal':
      return patchNode(servers, node, { metadata: { annotations: { [REMOVE]: null } } });
    case 'confirm-removed':
      return confirmRemoved(context, step.member, options);
    case 'await-voter':
      return awaitVoter(context, step.identity, options);
    case 'await-ready': {
      const ready = await awaitReady(servers, context, step.role === 'agent', options);
      if (ready.ok && step.version !== undefined) await awaitVersion(servers, context, step.version, options);
      return ready.ok && step.reachesKubelet ? awaitKubelet(servers, node, options) : ready;
    }
    case 'clean-node': {
      if (step.of === 'removal') return patchNode(servers, node, deletionPatch([], [REMOVE, REMOVED]));
      // k3s updates EtcdIsVoter only while the Node has the etcd label, so wait before removing the label.
      await poll(VOTER_UPDATE_SECONDS, options, async () => {
        return nodeIn(await queryServer(servers, ['nodes'], node), context)?.isVoter
          ? failed(`${node} is still an etcd voter`)
          : OK;
      });
      return patchNode(servers, node, deletionPatch(SERVER_LABELS, SERVER_ANNOTATIONS));
    }
    case 'sync-labels':
      return syncLabels(servers, node, step);
    case 'sync-taints':
      return syncTaints(servers, node, step);
    case 'reset-node-password':
      return servers.execute([
        'delete',
        'secret',
        passwordSecretOf(node),
        '--namespace=kube-system',
        '--ignore-not-found',
      ]);
    case 'delete-node':
      return deleteNode(servers, node, options);
  }
}

/**
 * When a Node with the etcd label is deleted, k3s removes whichever member its annotations name. That can be the member
 * of a healthy server which once started under this Node's name, so the label goes first.
 */
async function deleteNode(servers: Servers, node: string, options: ClusterOptions): Promise<StepResult> {
  const unlabelled = await patchNode(servers, node, deletionPatch([ETCD_LABEL], []));
  if (!unlabelled.ok && !unlabelled.reason.includes('(NotFound)')) return unlabelled;
  const deleted = await servers.execute(['delete', 'node', node, '--wait=false', '--ignore-not-found']);
  if (!deleted.ok) return deleted;
  let finalizers: readonly string[] = [];
  const gone = await poll(options.stepTimeoutSeconds, options, async () => {
    const rows = await list(
      servers,
      ['nodes', `--field-selector=metadata.name=${node}`],
      ['.metadata.name', FINALIZERS],
    );
    if (rows.kind === 'unknown') return failed(rows.why);
    if (rows.value.length === 0) return OK;
    finalizers = JSON.parse(rows.value[0]?.get(FINALIZERS) || '[]');
    return failed(`The Node ${node} still exists`);
  });
  if (gone.ok || !gone.hasTimedOut) return gone;
  // The host is gone, so nothing on it would explain the timeout.
  if (finalizers.length === 0) return failed(gone.reason);
  return failed(
    `${gone.reason} Its finalizers hold it: ${finalizers.join(', ')}. Repair the controller that owns each, or remove them with "kubectl edit node ${node}".`,
  );
}

function deletionPatch(labels: readonly string[], annotations: readonly string[]): object {
  const nulls = (names: readonly string[]): object => Object.fromEntries(names.map((name) => [name, null]));
  return { metadata: { labels: nulls(labels), annotations: nulls(annotations) } };
}

/**
 * Requests an etcd member's removal from k3s. One patch sets the metadata that identifies the member and clears the
 * marker of an earlier removal, which would make k3s ignore the request. `confirmRemoved` checks the outcome.
 */
async function removeMember(servers: Servers, node: string, name: string): Promise<StepResult> {
  const { members } = await queryServer(servers, ['members']);
  if (members.kind === 'unknown') return failed(members.why);
  const member = members.value.find((each) => each.name === name);
  if (member === undefined) return OK;
  const annotations = {
    [REMOVE]: 'true',
    [REMOVED]: null,
    [MEMBER_NAME]: name,
    [MEMBER_ADDRESS]: member.addresses[0],
  };
  return patchNode(servers, node, { metadata: { labels: { [ETCD_LABEL]: 'true' }, annotations } });
}

/** Waits until no responding server lists the member. */
async function confirmRemoved(context: StepContext, name: string, options: ClusterOptions): Promise<StepResult> {
  let isRefused = false;
  const result = await poll(options.stepTimeoutSeconds, options, async () => {
    const isListed = ({ members }: ServerObservation): boolean =>
      valueOr(members, []).some((member) => member.name === name);
    const first = await queryFirstServer(context, ['nodes', 'members'], ({ members }) => members.kind === 'known');
    if (first === null) return failed('No server returned the etcd member list');
    // k3s rejects a request by silently clearing the annotation.
    isRefused = name !== '' && isListed(first.server) && nodeIn(first.server, context)?.removalRequested === false;
    if (isRefused) return OK;
    const lists = async (other: Kubectl): Promise<boolean> => isListed(await queryServer(other, ['members']));
    const isMember = isListed(first.server) || (await Promise.all(first.others.map(lists))).includes(true);
    if (!isMember) return OK;
    // A learner that never started has no name, so its removal cannot be requested.
    if (name === '')
      return failed(`${context.step.host} is still listed as an etcd learner. k3s evicts it after five minutes`);
    return failed(`${name} is still an etcd member`);
  });
  if (!isRefused) return result;
  return failed(
    `k3s rejected the request to remove the etcd member ${name}. Retry, and check the k3s logs on the servers if it fails again.`,
  );
}

/** Waits until every responding server of the cluster lists the node as a voter, and EtcdIsVoter is not false. */
function awaitVoter(context: StepContext, identity: string, options: ClusterOptions): Promise<StepResult> {
  return poll(options.stepTimeoutSeconds, options, async () => {
    const notYet = failed(`${context.node} is not an etcd voter yet`);
    const isOfCluster = (server: ServerObservation): boolean => valueOr(server.identity, null) === identity;
    const lacksVoter = ({ members }: ServerObservation): boolean =>
      members.kind === 'known' && !members.value.some((member) => member.nodeName === context.node && !member.learner);
    const isUsable = (server: ServerObservation): boolean => isOfCluster(server) && server.members.kind === 'known';
    const first = await queryFirstServer(context, ['nodes', 'members', 'objects'], isUsable);
    if (first === null || lacksVoter(first.server) || nodeIn(first.server, context)?.isVoter === false) return notYet;
    const disagrees = async (other: Kubectl): Promise<boolean> =>
      lacksVoter(await queryServer(other, ['members'])) && isOfCluster(await queryServer(other, ['objects']));
    return (await Promise.all(first.others.map(disagrees))).includes(true) ? notYet : OK;
  });
}

/** Waits for a new heartbeat, a Ready Node, a server's own API, and the end of an agent's server metadata. */
function awaitReady(
  servers: Servers,
  context: StepContext,
  isAgent: boolean,
  options: ClusterOptions,
): Promise<StepResult> {
  const { health, heartbeat } = context.watch;
  const dueUntil = options.clock() + Math.min(HEARTBEAT_SECONDS, options.stepTimeoutSeconds) * 1000;
  // While the heartbeat is due, it is probably all that is missing, so the Lease is read more often than the rest.
  const isHeartbeatDue = (): boolean => !heartbeat.isSeen && options.clock() < dueUntil;
  const notReady = failed(`The Node ${context.node} is not Ready`);
  const check = async (): Promise<StepResult> => {
    await heartbeat.read(servers, context.node ?? '');
    if (isHeartbeatDue() && health.secondsSinceCheck < POLL_SECONDS) return notReady;
    const [observed, unhealthy] = await Promise.all([
      heartbeat.isSeen ? queryServer(servers, ['nodes'], context.node) : null,
      health.check(context.voters),
    ]);
    if (unhealthy.includes(context.step.host)) return failed(`The API server on ${context.step.host} is not ready`);
    const node = observed && nodeIn(observed, context);
    if (!node?.ready) return notReady;
    return isAgent && node.hasServerMetadata
      ? failed(`The Node ${context.node} still has server labels or annotations`)
      : OK;
  };
  const pause = (): number => (isHeartbeatDue() ? HEARTBEAT_POLL_SECONDS : POLL_SECONDS);
  return poll(options.stepTimeoutSeconds, options, check, pause);
}

/** `kubectl logs` and `exec` take this path. It fails if the kubelet's address or certificate is wrong. */
export function reachKubelet(servers: Servers, node: string): Promise<StepResult> {
  return servers.execute(['get', '--raw', `/api/v1/nodes/${node}/proxy/healthz`]);
}

/** An agent's tunnel to the servers comes up some time after its Node is Ready. */
async function awaitKubelet(servers: Servers, node: string, options: ClusterOptions): Promise<StepResult> {
  const result = await poll(KUBELET_SECONDS, options, () => reachKubelet(servers, node));
  const last = result.ok || options.signal.aborted ? result : await reachKubelet(servers, node);
  if (last.ok || options.signal.aborted) return last;
  return failed(
    `The API could reach the kubelet of ${node} before its restart, but cannot now: ${last.reason}. "kubectl logs" fails for its pods. Repair its address or certificate, or accept that with ${overrideOf('node-address')}.`,
  );
}

/** The planner judges the version afterwards, so a timeout is no failure. */
async function awaitVersion(
  servers: Servers,
  context: StepContext,
  version: string,
  options: ClusterOptions,
): Promise<void> {
  await poll(VERSION_UPDATE_SECONDS, options, async () => {
    const running = nodeIn(await queryServer(servers, ['nodes'], context.node), context)?.version;
    return running && !versionsDiffer(running, version) ? OK : failed(`The Node does not report ${version}`);
  });
}

/**
 * The first usable answer, and the servers that have not been asked. A wait for all servers can take many rounds. While
 * one server shows that it must go on, the others need not be asked.
 */
async function queryFirstServer(
  { through, node }: StepContext,
  topics: Parameters<typeof queryServer>[1],
  isUsable: (server: ServerObservation) => boolean,
): Promise<{ readonly server: ServerObservation; readonly others: readonly Kubectl[] } | null> {
  for (const [index, kubectl] of through.entries()) {
    const server = await queryServer(kubectl, topics, node);
    if (isUsable(server)) return { server, others: through.slice(index + 1) };
  }
  return null;
}

function nodeIn(server: ServerObservation, { node }: StepContext): NodeObservation | undefined {
  return valueOr(server.nodes, null)?.get(node ?? '');
}
