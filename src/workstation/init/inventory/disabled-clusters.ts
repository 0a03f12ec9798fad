import { ENABLED } from '#core/fleet/variables.js';
import type { Variable } from '#core/inventory/inventory.js';
import type { Project } from '#workstation/inventory-editor/project.js';

/**
 * The clusters that do not set `fleet_role_enabled`, although another cluster is enabled. Setting it for the group all
 * would adopt them unasked.
 */
export function clustersLeftOff({ fleet: { clusters }, inventory }: Project): readonly string[] {
  if (!clusters.some(({ isEnabled }) => isEnabled)) return [];
  return clusters
    .filter(({ isEnabled, servers: [host = ''] }) => !isEnabled && inventory.valuesOf(host, ENABLED).length === 0)
    .map(({ name }) => name);
}

/** The assignments that keep a cluster disabled. They are the user's decision, so init leaves them alone. */
export function disablingVariables({ fleet, inventory }: Project): readonly Variable[] {
  return fleet.clusters.flatMap(({ isEnabled, servers: [host = ''] }) =>
    isEnabled ? [] : inventory.valuesOf(host, ENABLED).slice(0, 1),
  );
}
