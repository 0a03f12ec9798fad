import { findLikeliestLine } from '#adapters/hosts/probes/logs.js';
import type { Facts } from '#core/state/facts.js';
import { type Clients, hostLimit } from '../clients.js';

/** Reads the log of each k3s that keeps exiting, and of no other, for `Observation.exitLines`. */
export async function readExitLines({ hosts }: Facts, clients: Clients): Promise<Map<string, string | undefined>> {
  const exiting = hosts.filter(({ keepsExiting }) => keepsExiting);
  const entries = await hostLimit(clients).map(exiting, async (each) => {
    const lines = await clients.hosts.log(each.host, each.service(each.host.role)?.name ?? '');
    return [each.name, findLikeliestLine(lines)] as const;
  });
  return new Map(entries);
}
