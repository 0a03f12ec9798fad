import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { Servers } from '../kubectl/failover.js';
import { poll } from '../kubectl/poll.js';
import type { ClusterOptions } from '../options.js';
import { admitPods, findPodsBlockedByCordon } from '../pods/blocked-by-cordon.js';
import { uncordon } from './cordon.js';

const WEBHOOK_DOWN = /failed calling webhook/;

/**
 * Lifts fleet-role's cordon. The drain may have evicted an admission webhook for Nodes whose replacement fits only this
 * node, so that each would wait for the other. The pods that the cordon keeps Pending are then let through it.
 */
export async function returnToService(
  servers: Servers,
  node: string,
  options: ClusterOptions,
  keepsBaseline = false,
): Promise<StepResult> {
  // GitHub kills a cancelled run after ten seconds, which leaves no time to fail over or to wait.
  const attempt = (): Promise<StepResult> =>
    options.signal.aborted
      ? servers.race((server) => uncordon(server, node, keepsBaseline))
      : uncordon(servers, node, keepsBaseline);
  // Only a webhook that is down makes the poll go on. Any other outcome ends it, and is returned as it is.
  let result: StepResult = OK;
  await poll(options.stepTimeoutSeconds, options, async () => {
    result = await attempt();
    if (result.ok || !WEBHOOK_DOWN.test(result.reason)) return OK;
    options.progress(`Waiting for an admission webhook that must approve the uncordon of ${node}.`);
    await admitPods(servers, node, await findPodsBlockedByCordon(servers));
    return failed(result.reason);
  });
  return result;
}
