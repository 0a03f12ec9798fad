import type { Fleet } from '#core/fleet/fleet.js';
import { declareClusters } from '#core/fleet/topology/clusters.js';
import { CommitReader } from '#core/inventory/commit-reader.js';
import { Inventory } from '#core/inventory/inventory.js';
import type { Value } from '#core/inventory/value.js';
import { NO_INPUTS } from './commit-files.js';

/** Inventory variables. The collection's variables are written without their prefix. */
export type Variables = Readonly<Record<string, Value>>;

export interface InventorySketch {
  readonly group?: string;
  readonly groupVars?: Variables;
  readonly hosts: Readonly<Record<string, Variables>>;
}

/**
 * Builds an inventory with predictable line numbers. The first group's variables start on line 2, and its hosts are on
 * lines 10, 20, 30 and so on. Each host's variables follow it, one per line.
 */
export function inventoryText(...sketches: readonly InventorySketch[]): string {
  const lines: string[] = [];
  const put = (line: number, first: string, variables: Variables = {}): void => {
    const own = Object.entries(variables).map(([short, value]) => {
      const name = /^(?:ansible_|fleet_role_|github_runner|k3s_|api_endpoint)/.test(short)
        ? short
        : `github_runner_cluster_${short}`;
      return `${JSON.stringify(name)}: ${JSON.stringify(value)},`;
    });
    for (const [index, text] of [first, ...own].entries()) lines[line + index] = text;
  };
  let line = 0;
  for (const { group = 'github_runner_cluster', groupVars, hosts } of sketches) {
    put(line + 1, `${JSON.stringify(group)}: { vars: {`, groupVars);
    put(line + 9, '}, hosts: {');
    for (const [name, own] of Object.entries(hosts)) {
      line += 10;
      put(line, `${JSON.stringify(name)}: {`, own);
      put(line + 9, '},');
    }
    line += 10;
    put(line, '}},');
  }
  return `{${Array.from(lines, (text = '') => text)
    .slice(1)
    .join('\n')}}`;
}

/** Parses an inventory of these groups with the production reader. */
export function sketchInventory(...sketches: readonly InventorySketch[]): Inventory {
  const files = new Map([['inventory.yml', Buffer.from(inventoryText(...sketches))]]);
  return new Inventory(['inventory.yml'], new CommitReader(files, null));
}

/** Reads a fleet in which each of these groups is a cluster. */
export function sketchFleet(commit: string, ...sketches: readonly InventorySketch[]): Fleet {
  const clusterGroups = sketches.map(({ group = 'github_runner_cluster' }) => group);
  const { clusters } = declareClusters(sketchInventory(...sketches), { ...NO_INPUTS, clusterGroups });
  return { commit, inventory: 'inventory.yml', clusters };
}
