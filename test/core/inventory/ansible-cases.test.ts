import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFleet } from '#core/fleet/read-fleet.js';
import { commitOf, NO_INPUTS } from '../../helpers/commit-files.js';

/** An inventory and the host variables that ansible-core 2.14 reads from it. */
interface InventoryCase {
  readonly id: string;
  readonly files: Readonly<Record<string, string>>;
  readonly expected: {
    readonly order: readonly string[];
    readonly hosts: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
    readonly topology: {
      readonly valid: boolean;
      readonly servers: readonly string[];
      readonly hosts: Readonly<Record<string, object>>;
    };
  };
}

const cases = readFileSync(new URL('../fleet/cases/inventory.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as InventoryCase);

test.each(cases)('reads variables as Ansible does ($id)', async ({ files, expected }) => {
  const { fleet, inventory } = await readFleet(commitOf(files), NO_INPUTS, null);
  const [cluster] = fleet.clusters;
  expect(cluster?.hosts.map(({ name }) => name)).toEqual(expected.order);
  for (const [host, variables] of Object.entries(expected.hosts)) {
    for (const [name, value] of Object.entries(variables)) {
      expect(inventory?.resolve(host, name), `${name} of ${host}`).toMatchObject({ kind: 'known', value });
    }
  }
  // The collection accepts names such as Box1, which are not valid Kubernetes node names.
  if (!expected.topology.valid) return;
  expect(cluster?.servers).toEqual(expected.topology.servers);
  for (const host of cluster?.hosts ?? []) expect(host).toMatchObject(expected.topology.hosts[host.name] ?? {});
});
