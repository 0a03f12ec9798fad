import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFleet } from '#core/fleet/read-fleet.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';

/** An exadev.github_runner cluster and the roles that the collection assigns. */
interface TopologyCase {
  readonly id: string;
  readonly groupVars: Readonly<Record<string, unknown>>;
  readonly hosts: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly expected: {
    readonly valid: boolean;
    readonly bootstrap: string | null;
    readonly servers: readonly string[];
    readonly hosts: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  };
}

const casesOf = (file: string): readonly TopologyCase[] =>
  readFileSync(new URL(`../cases/${file}.jsonl`, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as TopologyCase);

test.each([...casesOf('topology'), ...casesOf('topology-controller-on')])(
  'assigns the same roles as the collection ($id)',
  async ({ groupVars, hosts, expected }) => {
    const inventory = { all: { children: { github_runner_cluster: { vars: groupVars, hosts } } } };
    const { fleet } = await readFleet(commitOf({ 'inventory.json': JSON.stringify(inventory) }), NO_INPUTS, null);
    const [cluster] = fleet.clusters;
    expect(cluster?.valid).toBe(expected.valid);
    if (!expected.valid) return;
    expect(cluster?.bootstrap).toBe(expected.bootstrap);
    expect(cluster?.servers).toEqual(expected.servers);
    // Compare every host field that the case records.
    for (const host of cluster?.hosts ?? []) expect(host).toMatchObject(expected.hosts[host.name] ?? {});
  },
);
