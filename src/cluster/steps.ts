import { type NodeObservation, type ServerObservation, valueOr } from '../plan/observation.js';
import { drain, patchNode, uncordon } from './drain.js';
import type { Kubectl } from './kubectl.js';
import {
  ETCD_LABEL,
  MEMBER_ADDRESS,
  MEMBER_NAME,
  queryServer,
  REMOVE,
  REMOVED,
  SERVER_ANNOTATIONS,
  SERVER_LABELS,
} from './observe.js';
import type { ClusterOptions, ClusterStep } from './options.js';
import { Servers } from './servers.js';
import { list } from './table.js';

const POLL_SECONDS = 3;
/**
 * How long all voters must have been healthy between two changes: etcd refuses one unless they were connected for five
 * seconds, and a server that restarts within ten of a removal may never hear of it.
 */
const SETTLE_SECONDS = 30;
/** The time that k3s gets to note that a former member does not vote any more: it looks every 15 seconds. */
const NO_VOTER_SECONDS = 60;

/** A step, and whom it goes through and is about. */
export interface StepContext {
  readonly through: readonly Kubectl[];
  readonly step: ClusterStep;
  /** The host's node name; null where nobody knows it. */
  readonly node: string | null;
  readonly voters: readonly Kubectl[];
}

/** Does one step. Null when it is done, or was done already; else why not, for people. */
export async function executeStep(context: StepContext, options: ClusterOptions): Promise<string | null> {
  const { through, step, node, voters } = context;
  const servers = new Servers(() => through);
  if (step.action === 'settle') return settle(voters, options);
  if (node === null) return `Nobody knows the node name of ${step.host}: its k3s has never run.`;
  switch (step.action) {
    case 'drain':
      return drain(servers, node, step.waits, options);
    case 'uncordon':
      return uncordon(servers, node);
    case 'remove-member':
      return removeMember(servers, node, step.member);
    case 'cancel-removal':
      return patchNode(servers, node, { metadata: { annotations: { [REMOVE]: null } } });
    case 'confirm-removed':
      return confirmRemoved(context, step.member, options);
    case 'await-voter':
      return awaitVoter(context, step.identity, options);
    case 'await-ready':
      return awaitReady(servers, context, step.role === 'agent', options);
    case 'clean-node': {
      if (step.of === 'removal') return patchNode(servers, node, without([], [REMOVE, REMOVED]));
      // Without the label k3s would never write it again, and the Node would say for ever that it votes.
      await until(NO_VOTER_SECONDS, options, async () => {
        return nodeIn(await queryServer(servers, ['nodes'], node), context)?.isVoter ? 'it votes' : null;
      });
      return patchNode(servers, node, without(SERVER_LABELS, SERVER_ANNOTATIONS));
    }
    case 'delete-node':
      return servers.execute(['delete', 'node', node, '--wait=false', '--ignore-not-found']);
  }
}

/** A merge patch that takes these from a Node. */
function without(labels: readonly string[], annotations: readonly string[]): object {
  const nothing = (names: readonly string[]): object => Object.fromEntries(names.map((name) => [name, null]));
  return { metadata: { labels: nothing(labels), annotations: nothing(annotations) } };
}

/**
 * Asks k3s to take the member out, in one patch that clears the note of an earlier removal, which would swallow the
 * request, and writes the label and the annotations by which k3s finds the member. That it is asked proves nothing.
 */
async function removeMember(servers: Servers, node: string, name: string): Promise<string | null> {
  const { members } = await queryServer(servers, ['members']);
  if (members.kind === 'unknown') return members.why;
  const member = members.value.find((each) => each.name === name);
  if (member === undefined) return null;
  const annotations = {
    [REMOVE]: 'true',
    [REMOVED]: null,
    [MEMBER_NAME]: name,
    [MEMBER_ADDRESS]: member.addresses[0],
  };
  return patchNode(servers, node, { metadata: { labels: { [ETCD_LABEL]: 'true' }, annotations } });
}

/** The proof of a removal: no server that answers lists the member any more. */
async function confirmRemoved(context: StepContext, name: string, options: ClusterOptions): Promise<string | null> {
  let isRefused = false;
  const why = await until(options.stepSeconds, options, async () => {
    const seen = await lookAtAll(context, ['nodes', 'members']);
    const isListed = (server: ServerObservation): boolean =>
      valueOr(server.members, []).some((member) => member.name === name);
    if (!seen.some((server) => server.members.kind === 'known')) return 'No server says which members there are';
    // k3s clears a request that it refuses without a word.
    isRefused = seen.some((server) => isListed(server) && nodeIn(server, context)?.removalRequested === false);
    return isRefused || !seen.some(isListed) ? null : `${name} is still a member`;
  });
  if (!isRefused) return why;
  return `k3s took the request back and ${name} is still a member. Run this again; if it stays so, the k3s logs of the servers say why.`;
}

/** Waits until every list of the same cluster shows a voter of that node, and the Node agrees where this k3s writes it. */
function awaitVoter(context: StepContext, identity: string, options: ClusterOptions): Promise<string | null> {
  return until(options.stepSeconds, options, async () => {
    const seen = (await lookAtAll(context, ['nodes', 'members', 'objects'])).filter(
      (server) => valueOr(server.identity, null) === identity && server.members.kind === 'known',
    );
    const votes = (server: ServerObservation): boolean =>
      valueOr(server.members, []).some((member) => member.nodeName === context.node && !member.learner) &&
      nodeIn(server, context)?.isVoter !== false;
    if (seen.length > 0 && seen.every(votes)) return null;
    return `${context.node} does not vote yet; the log of k3s on ${context.step.host} says more`;
  });
}

/**
 * Waits until the Node is Ready, without anything of a server where it is an agent's. Ready alone may be what the k3s
 * before said: only one that runs renews the Node's Lease, every ten seconds.
 */
function awaitReady(
  servers: Servers,
  context: StepContext,
  isAgent: boolean,
  options: ClusterOptions,
): Promise<string | null> {
  const lease = ['leases.coordination.k8s.io', '--namespace=kube-node-lease'];
  const renewals = new Set<string>();
  return until(options.stepSeconds, options, async () => {
    const node = nodeIn(await queryServer(servers, ['nodes'], context.node), context);
    const rows = await list(servers, [...lease, `--field-selector=metadata.name=${context.node}`], ['.spec.renewTime']);
    for (const row of valueOr(rows, [])) renewals.add(row.get('.spec.renewTime') ?? '');
    const what = `The Node ${context.node}`;
    if (!node?.ready || renewals.size < 2)
      return `${what} is not Ready; the log of k3s on ${context.step.host} says why`;
    return isAgent && node.hasServerMetadata ? `${what} still has the role of a server` : null;
  });
}

/** Waits until all voters have been healthy for long enough without a break. */
function settle(voters: readonly Kubectl[], options: ClusterOptions): Promise<string | null> {
  let since: number | null = null;
  return until(options.stepSeconds, options, async () => {
    const isHealthy = await Promise.all(
      voters.map(async (each) => valueOr((await queryServer(each, ['ready'])).ready, false)),
    );
    const sick = voters.filter((_, index) => !isHealthy[index]).map((voter) => voter.host);
    if (sick.length > 0 || voters.length === 0) {
      since = null;
      return `Not healthy: ${sick.join(', ') || 'no voter is known'}`;
    }
    since ??= options.clock();
    return options.clock() - since >= SETTLE_SECONDS * 1000 ? null : 'The servers are not healthy for long enough yet';
  });
}

function lookAtAll(
  { through, node }: StepContext,
  topics: Parameters<typeof queryServer>[1],
): Promise<ServerObservation[]> {
  return Promise.all(through.map((server) => queryServer(server, topics, node)));
}

function nodeIn(server: ServerObservation, { node }: StepContext): NodeObservation | undefined {
  return valueOr(server.nodes, null)?.get(node ?? '');
}

/** Looks until nothing is missing any more. Null then, else what was missing when the time ran out. */
async function until(
  seconds: number,
  { clock, sleep, signal }: ClusterOptions,
  missing: () => Promise<string | null>,
): Promise<string | null> {
  const began = clock();
  for (;;) {
    const why = await missing();
    if (why === null) return null;
    if (signal.aborted) return 'The run was cancelled while it waited.';
    if (clock() - began >= seconds * 1000) return `${why} (waited ${seconds} seconds, input step-timeout).`;
    await sleep(POLL_SECONDS * 1000);
  }
}
