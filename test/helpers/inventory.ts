import type { Fleet } from '../../src/fleet/fleet.js';
import { declareClusters } from '../../src/fleet/topology/clusters.js';
import { CommitReader } from '../../src/inventory/commit-reader.js';
import { Inventory } from '../../src/inventory/inventory.js';
import type { Value } from '../../src/inventory/value.js';
import { NO_INPUTS } from './commit-files.js';

/** Variables as a test writes them; the collection's stand without their prefix. */
export type Variables = Readonly<Record<string, Value>>;

export interface InventorySketch {
  readonly group?: string;
  readonly groupVars?: Variables;
  readonly hosts: Readonly<Record<string, Variables>>;
}

/**
 * The text of an inventory, with every line where a test can count it: the variables of the first group from line 2 on,
 * its hosts on the lines 10, 20, 30 …, the variables of a host right below it, one a line.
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

/** An inventory of these groups, read as any other. */
export function sketchInventory(...sketches: readonly InventorySketch[]): Inventory {
  const files = new Map([['inventory.yml', Buffer.from(inventoryText(...sketches))]]);
  return new Inventory(['inventory.yml'], new CommitReader(files, null));
}

/** What a commit with these groups declares: each of them is a cluster. */
export function fleetOf(commit: string, ...sketches: readonly InventorySketch[]): Fleet {
  const clusterGroups = sketches.map(({ group = 'github_runner_cluster' }) => group);
  const { clusters } = declareClusters(sketchInventory(...sketches), { ...NO_INPUTS, clusterGroups });
  return { commit, inventory: 'inventory.yml', clusters };
}
