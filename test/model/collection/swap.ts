import { stop } from '../events.js';
import { quiesce, type State, start, withMachine, withNode } from '../fleet.js';
import { type Cluster, CONTROL_PLANE, DOMAIN, ETCD_LABEL, waitUntil } from './cluster.js';
import type { Scheduler } from './scheduler.js';

// The steps of a swap in exadev.github_runner 4.29.5, after fleet-role-swap.jq and the actions of fleet-role.sh. The
// hosts' actuators act in the same pass as the controller that asks them, and never fail.

export const DESIRED_ROLE = `${DOMAIN}desired-role`;
export const SWAP_MARKS = ['role-swap', 'role-step', 'snapshot-request'];
const LEVEL = `${DOMAIN}regrade-level`;

export type SwapStep = 'snapshot' | 'drain' | 'promote' | 'evict' | 'step-down' | 'remove' | 'cleanup';

export interface Swap {
  readonly id: string;
  readonly out: string;
  readonly in: string;
  readonly manual: boolean;
  step: SwapStep;
}

/** The controller resumes this script in each pass in which it holds the Lease. */
export function* carryOutSwap(cluster: Cluster, scheduler: Scheduler, swap: Swap): Generator<void> {
  const { id, out, in: candidate } = swap;
  const [keeper] = cluster.voters.filter((name) => name !== out);
  const areVotersReady = () => cluster.voters.every(cluster.isReady);
  const ask = (node: string, step: string, labels: object) => {
    scheduler.evictFrom(node);
    cluster.edit(node, { metadata: { labels } });
    cluster.annotate(node, { 'role-swap': id, 'role-step': step });
  };

  yield* waitUntil(areVotersReady);
  cluster.annotate(keeper, { 'snapshot-request': id });
  yield;

  swap.step = 'drain';
  cluster.cordon(candidate, true);
  yield;

  yield* waitUntil(areVotersReady);
  swap.step = 'promote';
  ask(candidate, 'promote', { [DESIRED_ROLE]: 'server' });
  if (!cluster.voters.includes(candidate)) cluster.state = switchRole(cluster.state, candidate, 'server', keeper);
  yield* waitUntil(() => cluster.voters.includes(candidate) && cluster.isReady(candidate));
  cluster.cordon(candidate, false);
  yield;

  yield* waitUntil(areVotersReady);
  swap.step = 'evict';
  cluster.taint(out, CONTROL_PLANE, 'true');
  cluster.cordon(out, true);
  yield;

  swap.step = 'step-down';
  ask(out, 'step-down', { [DESIRED_ROLE]: 'agent', [LEVEL]: 'etcd-only' });
  yield;

  swap.step = 'remove';
  if (cluster.voters.includes(out)) {
    const removed = quiesce(withNode(cluster.state, out, { removalRequested: true, previouslyRemoved: false }));
    cluster.state = switchRole(removed, out, 'agent', keeper);
  }
  yield;

  // The label `desired-role` stays on both Nodes.
  swap.step = 'cleanup';
  cluster.state = withNode(cluster.state, out, { hasServerMetadata: false, previouslyRemoved: false });
  cluster.edit(out, { metadata: { labels: { [ETCD_LABEL]: null, [CONTROL_PLANE]: null, [LEVEL]: null } } });
  cluster.taint(out, CONTROL_PLANE, null);
  yield* waitUntil(() => cluster.isReady(out));
  cluster.cordon(out, false);
  yield;

  for (const node of [keeper, out, candidate])
    cluster.annotate(node, Object.fromEntries(SWAP_MARKS.map((mark) => [mark, null])));
}

/** An actuator records the role and the join URL in the role directory, and starts the other container. */
function switchRole(state: State, name: string, role: 'server' | 'agent', join: string): State {
  const files = { roleFile: role, join, data: null, tombstone: false };
  const container = { ...state.machines[name].container, url: `https://${join}:6443` };
  return quiesce(start(withMachine(stop(state, name), name, { ...files, container, [role]: 'off' }), name, role));
}
