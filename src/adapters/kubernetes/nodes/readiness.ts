// Waits until a node works again after its k3s has been started or restarted.

import { runningTime } from '#adapters/os/running-time.js';
import { versionsDiffer } from '#core/fleet/k3s-version.js';
import { formatIgnoreOption } from '#core/messages/option-names.js';
import type { NodeBeforeRestart } from '#core/operations/restart-record.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { Servers } from '../kubectl/failover.js';
import { POLL_SECONDS, poll } from '../kubectl/poll.js';
import { findNode, queryServer } from '../observe.js';
import type { ClusterOptions, ClusterStep } from '../options.js';
import type { StepContext } from '../step-context.js';
import { BEFORE_RESTART } from './annotations.js';
import { annotateNode } from './patch-node.js';

/** A kubelet posts its status every ten seconds, independently of its Lease. */
const VERSION_UPDATE_SECONDS = 30;
/** How long the API server gets to reach the kubelet of a Ready Node. */
const KUBELET_SECONDS = 120;
/** A running kubelet renews its Lease every ten seconds. */
const HEARTBEAT_SECONDS = 12;
const HEARTBEAT_POLL_SECONDS = 1;

/** Executes the step `await-ready`. The version and the kubelet are checked only if the step asks for them. */
export async function awaitNode(
  servers: Servers,
  node: string,
  step: ClusterStep & { readonly action: 'await-ready' },
  context: StepContext,
  options: ClusterOptions,
): Promise<StepResult> {
  const ready = await awaitReady(servers, context, step.role === 'agent', options);
  if (!ready.ok) return ready;
  if (step.version !== undefined) await awaitVersion(servers, node, step.version, options);
  return step.reachesKubelet ? awaitKubelet(servers, node, options) : ready;
}

/**
 * Waits until all of these hold:
 * - The kubelet has renewed its Lease, which shows that the Node's status comes from the new k3s process.
 * - The host's own API server is ready, if the host is a voter.
 * - The Node is Ready.
 * - The Node has no server labels or annotations, if the host is an agent.
 */
function awaitReady(
  servers: Servers,
  context: StepContext,
  isAgent: boolean,
  options: ClusterOptions,
): Promise<StepResult> {
  const { health, heartbeat } = context.watch;
  const dueUntil = runningTime(options) + Math.min(HEARTBEAT_SECONDS, options.stepTimeoutSeconds) * 1000;
  // While the heartbeat is due, it is probably all that is missing, so the Lease is read more often than the rest.
  const isHeartbeatDue = (): boolean => !heartbeat.isSeen && runningTime(options) < dueUntil;
  const notReady = failed(`The Node ${context.node} is not Ready`);
  const check = async (): Promise<StepResult> => {
    await heartbeat.read(servers, context.node ?? '');
    if (isHeartbeatDue() && health.secondsSinceCheck < POLL_SECONDS) return notReady;
    const [observed, unhealthy] = await Promise.all([
      heartbeat.isSeen ? queryServer(servers, ['nodes'], context.node) : null,
      health.check(context.voters),
    ]);
    if (unhealthy.includes(context.step.host)) return failed(`The API server on ${context.step.host} is not ready`);
    const node = observed && findNode(observed, context.node);
    if (!node?.ready) return notReady;
    if (isAgent && node.hasServerMetadata)
      return failed(`The Node ${context.node} still has server labels or annotations`);
    return OK;
  };
  const pause = (): number => (isHeartbeatDue() ? HEARTBEAT_POLL_SECONDS : POLL_SECONDS);
  return poll(options.stepTimeoutSeconds, options, check, pause);
}

/** Gives the Node some time to report `version`. The planner judges the version afterwards, so a timeout is ignored. */
async function awaitVersion(servers: Servers, node: string, version: string, options: ClusterOptions): Promise<void> {
  await poll(VERSION_UPDATE_SECONDS, options, async () => {
    const running = findNode(await queryServer(servers, ['nodes'], node), node)?.version;
    return running && !versionsDiffer(running, version) ? OK : failed(`The Node does not report ${version}`);
  });
}

/** An agent's tunnel to the servers comes up some time after its Node is Ready. */
async function awaitKubelet(servers: Servers, node: string, options: ClusterOptions): Promise<StepResult> {
  const result = await poll(KUBELET_SECONDS, options, () => reachKubelet(servers, node));
  if (result.ok || options.signal.aborted) return result;
  // A timed-out poll blames step-timeout, which does not apply here, so one more attempt fetches the bare error.
  const last = await reachKubelet(servers, node);
  if (last.ok || options.signal.aborted) return last;
  return failed(
    `The API could reach the kubelet of ${node} before its restart, but cannot now: ${last.reason}. "kubectl logs" fails for its pods. Repair the kubelet's address or certificate, or accept the fault with ${formatIgnoreOption('node-address')}.`,
  );
}

/**
 * Calls the kubelet through the API server, as `kubectl logs` and `exec` do. That fails if the kubelet's address or
 * certificate is wrong.
 */
export function reachKubelet(servers: Servers, node: string): Promise<StepResult> {
  return servers.execute(['get', '--raw', `/api/v1/nodes/${node}/proxy/healthz`]);
}

/** Stores on the Node what it will be compared with after its restart. */
export async function recordNodeBeforeRestart(
  servers: Servers,
  node: string,
  observed: NodeBeforeRestart,
): Promise<StepResult> {
  const before = { ...observed, reachesKubelet: (await reachKubelet(servers, node)).ok };
  return annotateNode(servers, node, { [BEFORE_RESTART]: JSON.stringify(before) });
}
