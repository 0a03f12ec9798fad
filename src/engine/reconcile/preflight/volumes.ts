import type { CheckResult } from '#core/preflight/check.js';
import { type ContainerChange, checkNodeStorage, listPathUses } from '#core/preflight/volumes.js';
import { known } from '#core/state/observed/known.js';
import type { Workloads } from '#core/state/pods/workloads.js';
import { UNAFFECTED_STORAGE } from '#core/state/volumes.js';
import { type Clients, hostLimit } from '../clients.js';

/** The preflight check of the pods' data on each Compose host whose container is replaced. */
export async function checkStorage(
  changes: readonly ContainerChange[],
  workloads: Workloads,
  clients: Clients,
): Promise<readonly CheckResult[]> {
  const resultsByHost = await hostLimit(clients).map(changes, async (change) => {
    const { host, role, isRestart } = change;
    const paths = [...new Set(listPathUses(workloads, host).map(({ path }) => path))];
    // A restart keeps the role, so the host need not be asked unless a pod stores data in one of the node's paths.
    if (isRestart && paths.length === 0) return checkNodeStorage(change, workloads, known(UNAFFECTED_STORAGE));
    const evidence = await clients.hosts.inspectStorage(host.host, { role, isRestart, paths });
    return checkNodeStorage(change, workloads, evidence);
  });
  return resultsByHost.flat();
}
