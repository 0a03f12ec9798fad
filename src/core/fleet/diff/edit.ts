import type { Inventory } from '#core/inventory/inventory.js';
import type { Cluster, Host } from '../fleet.js';

/** One cluster and its inventory at both commits. */
export interface Edit {
  readonly before: Cluster;
  readonly after: Cluster;
  readonly baseInventory: Inventory;
  readonly inventory: Inventory;
  /** The hosts that are in the cluster at both commits: `old` in the base, and `host` in the head. */
  readonly kept: readonly { readonly old: Host; readonly host: Host }[];
  /** The hosts of the base that are gone, and whose name no cluster of the head has. */
  readonly removed: readonly Host[];
}

/**
 * The server to suggest in place of a former one. A host that was a server before the edit is preferred, because it has
 * the cluster's data.
 */
export function findSurvivingServer({ kept, after }: Edit): string {
  const stays = kept.find(({ old, host }) => old.role === 'server' && host.role === 'server');
  return stays?.host.name ?? after.servers[0] ?? '';
}
