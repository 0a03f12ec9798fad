import type { CheckResult } from '../preflight/check.js';
import { checkNodeStorage, containerChanges, pathUses } from '../preflight/node-storage.js';
import type { Scope } from '../preflight/scope.js';
import type { Facts } from '../state/facts.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import type { Workloads } from '../state/workloads.js';
import { type Clients, hostLimit } from './observe.js';

/** Adds the checks of the data on the Compose hosts that change their role. */
export async function withStorageChecks(
  others: readonly CheckResult[],
  scope: Scope,
  workloads: Workloads,
  clients: Clients,
): Promise<readonly CheckResult[]> {
  const changes = containerChanges(scope);
  if (changes.length === 0) return others;
  const checked = await hostLimit(clients).map(changes, async (change) => {
    const paths = [...new Set(pathUses(workloads, change.host).map(({ path }) => path))];
    return checkNodeStorage(
      change,
      workloads,
      await clients.hosts.inspectStorage(change.host.host, change.role, paths),
    );
  });
  const results = checked.flat();
  // The workload check passes if no pod uses a volume, and would contradict these findings.
  const hasFindings = results.some(({ code }) => code === 'local-volumes');
  const kept = others.filter(({ code, status }) => !(hasFindings && code === 'local-volumes' && status === 'pass'));
  return [...kept, ...results];
}

/** A fenced host is left out, because the apply that finishes its change also copies its volumes. */
export async function readLeftoverVolumes({ hosts }: Facts, clients: Clients): Promise<StatusEvidence['volumes']> {
  const entries = await hostLimit(clients).map(hosts, async ({ host, current, hasFenceFile }) => {
    const storage = current?.storage;
    if (!storage?.isSeparate || storage.holder === null || hasFenceFile) return [];
    return [[host.name, await clients.hosts.listLeftoverVolumes(host, storage.holder)] as const];
  });
  return new Map(entries.flat());
}
