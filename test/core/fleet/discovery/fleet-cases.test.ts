import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFleet } from '#core/fleet/read-fleet.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';

/** A fleet in a real-world layout, with the expected discovery result. */
interface FleetCase {
  readonly id: string;
  readonly files: Readonly<Record<string, string>>;
  readonly expected: {
    readonly inventory: string;
    readonly servers: readonly string[];
    readonly agents: readonly string[];
    /** The virtual address that agents join through. */
    readonly join: string | null;
    readonly datastore: string;
  };
}

const cases = readFileSync(new URL('../cases/fleets.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as FleetCase);

test.each(cases)('reads the fleet $id without any input', async ({ files, expected }) => {
  const { fleet } = await readFleet(commitOf(files), NO_INPUTS, null);
  const [cluster, ...others] = fleet.clusters;
  expect(others).toEqual([]);
  expect(cluster?.problems).toEqual([]);
  expect({
    inventory: fleet.inventory,
    servers: cluster?.servers,
    agents: cluster?.hosts.filter(({ role }) => role === 'agent').map(({ name }) => name),
    datastore: cluster?.datastore,
  }).toEqual({
    inventory: expected.inventory,
    servers: expected.servers,
    agents: expected.agents,
    datastore: expected.datastore,
  });
  if (expected.join === null) return;
  const joining = cluster?.hosts.filter(({ bootstrap }) => !bootstrap).map(({ joinUrl }) => joinUrl) ?? [];
  expect(new Set(joining)).toEqual(new Set(joining.length === 0 ? [] : [`https://${expected.join}:6443`]));
});
