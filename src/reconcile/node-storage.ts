import type { CheckResult } from '../preflight/check.js';
import { checkNodeStorage, containerChanges, pathUses } from '../preflight/node-storage.js';
import type { Scope } from '../preflight/scope.js';
import type { Facts } from '../state/facts.js';
import { UNAFFECTED_STORAGE } from '../state/node-storage.js';
import { known } from '../state/observation.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import type { Workloads } from '../state/workloads.js';
import { type Clients, hostLimit } from './observe.js';

/** Checks the data on the Compose hosts whose container the plan can replace. */
export async function checkStorage(
  scope: Scope,
  workloads: Workloads,
  clients: Clients,
): Promise<readonly CheckResult[]> {
  const checked = await hostLimit(clients).map(containerChanges(scope), async (change) => {
    const paths = [...new Set(pathUses(workloads, change.host).map(({ path }) => path))];
    const request = { role: change.role, isRestart: change.isRestart, paths };
    const evidence =
      change.isRestart && paths.length === 0
        ? known(UNAFFECTED_STORAGE)
        : await clients.hosts.inspectStorage(change.host.host, request);
    return checkNodeStorage(change, workloads, evidence);
  });
  return checked.flat();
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
