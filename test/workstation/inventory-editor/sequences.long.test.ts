import { globSync, readFileSync, rmSync } from 'node:fs';
import { relative } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { allHosts } from '#core/fleet/fleet.js';
import { planVariables } from '#workstation/init/inventory/variables-edit.js';
import { propertyRuns } from '../../helpers/property-runs.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { LAYOUTS as INIT_LAYOUTS, projectOf, writeFiles } from '../init/layouts.js';
import { draftOf, inventoryOf, LAYOUTS, versionOf } from '../move/layouts.js';

// Each command must accept what the others have written, in any order.

const exampleOf = (name: string) => {
  const paths = globSync(`examples/${name}/{inventory.yml,group_vars/**/*.yml}`);
  return Object.fromEntries(paths.map((path) => [relative(`examples/${name}`, path), readFileSync(path, 'utf8')]));
};
const FLEETS = readFileSync('test/core/fleet/cases/fleets.jsonl', 'utf8').trim().split('\n');
const REPOSITORIES = [
  ...LAYOUTS.map(([name, , files]) => ({ name, files: versionOf(files, 'before'), inventory: inventoryOf(files) })),
  ...INIT_LAYOUTS.map(([name, , files]) => ({ name, files, inventory: Object.keys(files)[0] })),
  ...['headscale', 'k3s-ansible', 'native', 'tailscale', 'two-clusters'].map((name) => ({
    name,
    files: exampleOf(name),
    inventory: 'inventory.yml',
  })),
  ...FLEETS.map((line) => JSON.parse(line))
    .filter(({ expected }) => expected.servers.length > 1)
    .map(({ id, files, expected }) => ({ name: id, files, inventory: expected.inventory })),
];

const step = fc.record({
  kind: fc.constantFrom('init', 'move', 'lost', 'lost', 'back', 'back'),
  server: fc.nat(9),
  agent: fc.nat(9),
});
// The comment on an item of the list of lost hosts goes with that item.
const commentsIn = (files) =>
  Object.values(files)
    .flatMap((text) => text.replace(/^- .*/gm, '').match(/(?<=^|\s)#.*\S/gm) ?? [])
    .sort();
const rolesIn = ({ fleet }) => Object.fromEntries(allHosts(fleet).map(({ name, role }) => [name, role]));

async function play({ files: original, inventory }, steps, root: string): Promise<number> {
  const files = { ...original };
  writeFiles(root, files);
  let project = await projectOf(root, files, inventory);
  const roles = rolesIn(project);
  const moves = [];
  let [lost, count] = [project.fleet.clusters[0].lostHosts, 0];
  const write = async (edits) => {
    project.checkout.write(edits);
    for (const { path, after } of edits) files[path] = after;
    project = await projectOf(root, files, inventory);
  };
  for (const { kind, server, agent } of steps) {
    if (kind === 'init') {
      await write([await planVariables(project)].filter(Boolean));
      expect(await planVariables(project)).toBeNull();
    } else {
      const { hosts, servers } = project.fleet.clusters[0];
      // The operator has forbidden the demotion of a pinned voter.
      const pick = (role, at) => {
        const names = hosts.filter((host) => host.role === role && !host.pinned).map(({ name }) => name);
        return names[at % names.length];
      };
      const [from, to] =
        kind === 'back' ? (moves.pop()?.toReversed() ?? []) : [pick('server', server), pick('agent', agent)];
      if (from === undefined || to === undefined) continue;
      const isLost = kind === 'lost' && servers.length > 1;
      const words = `${from} ${to}${isLost ? ' --lost' : ''}`;
      const { edits, blockers } = await draftOf(project, words);
      expect([...blockers], words).toEqual([]);
      await write(edits);
      if (kind !== 'back') moves.push([from, to]);
      Object.assign(roles, { [from]: 'agent', [to]: 'server' });
      lost = [...lost.filter((name) => name !== to), ...(isLost ? [from] : [])];
      count += 1;
      if (servers.length > 1) expect(project.fleet.clusters[0].bootstrap, words).not.toBe(to);
      expect((await draftOf(project, words)).edits, words).toEqual([]);
    }
    expect(rolesIn(project)).toEqual(roles);
    expect(project.fleet.clusters[0].lostHosts).toEqual(lost);
    expect(commentsIn(files)).toEqual(commentsIn(original));
  }
  return count;
}

test('sequences of init and move give the requested roles and keep every comment', { timeout: 900_000 }, async () => {
  let moves = 0;
  const repository = fc.constantFrom(...REPOSITORIES.map(({ name }) => name));
  const property = fc.asyncProperty(repository, fc.array(step, { minLength: 3, maxLength: 7 }), async (name, steps) => {
    const root = await temporaryFolder('sequence');
    try {
      moves += await play(
        REPOSITORIES.find((each) => each.name === name),
        steps,
        root,
      );
    } finally {
      rmSync(root, { recursive: true });
    }
  });
  const numRuns = propertyRuns(80);
  await fc.assert(property, { seed: Number(process.env.FLEET_ROLE_SEED ?? 76), numRuns });
  expect(moves).toBeGreaterThan(numRuns);
});
