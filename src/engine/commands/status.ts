// `fleet-role status` reports the health of every cluster, whether or not fleet-role manages it. It changes nothing,
// and does not wait for the lock. For one cluster after the other, it:
//
// 1. observes the hosts, the API and etcd;
// 2. reads the lock, the workloads and the files of former servers, and checks the agents as candidates for promotion;
// 3. evaluates that evidence.
//
// It takes no steps. `evaluateStatus` decides the problems and their fixes.

import { aborted } from 'node:util';
import { UserError } from '#core/messages/errors.js';
import type { RunReport } from '#core/report/run-report.js';
import type { FailedCheck } from '#core/state/observed/forecast.js';
import type { ClusterStatus } from '#core/status/status-json.js';
import type { Assessment } from '#engine/reconcile/assess/assess.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { readHealth } from '#engine/reconcile/status/read-status.js';
import { withClients } from './execution/clients.js';
import { type CommandContext, createReport } from './invocation/context.js';

/** `init` passes `onAssessed`, which receives each cluster's observation, to compare it with the inventory. */
export function status(context: CommandContext, onAssessed?: (assessment: Assessment) => void): Promise<RunReport> {
  const { inputs, fleets, io } = context;
  return withClients(context, async (access) => {
    const clients = access.clients();
    const observedAt = new Date(clients.clock()).toISOString();
    const clusters: ClusterStatus[] = [];
    const mayRestart = new Map<string, readonly string[]>();
    const failedChecks: FailedCheck[] = [];
    for (const input of inputs) {
      const assess = async (probingClients: Clients): Promise<Assessment> => {
        const assessment = await access.assess(input, probingClients);
        onAssessed?.(assessment);
        return assessment;
      };
      const reading = readHealth(assess, clients, { checksCandidates: true });
      const phase = `Observing ${input.desired.cluster.name}`;
      const health = await io.during(phase, () => unlessCancelled(reading, io.signal));
      clusters.push(health.status);
      mayRestart.set(health.status.name, health.mayRestart);
      failedChecks.push(...health.failedChecks);
    }
    const healthy = clusters.length > 0 && clusters.every((cluster) => cluster.healthy);
    const { inventory, commit: head } = fleets.head;
    return {
      ...createReport(context, []),
      isFinished: true,
      mayRestart,
      failedChecks,
      status: { version: 1, healthy, observedAt, inventory, head, clusters },
    };
  });
}

/** A status changes nothing, so a cancelled run need not wait for unresponsive hosts. */
function unlessCancelled<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  const cancelled = aborted(signal, work).then(() => Promise.reject(new UserError('The run was cancelled.')));
  return Promise.race([cancelled, work]);
}
