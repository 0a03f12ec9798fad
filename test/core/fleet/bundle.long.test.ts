import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runAction } from '../../helpers/action.js';
import { GitServer } from '../../helpers/git-server.js';
import { validPlan } from '../../helpers/plan-schema.js';

// Plans a sample of the fleets from role-moves.test.ts with the bundled Action and a real git repository.

interface Move {
  readonly id: string;
  readonly files: Readonly<Record<string, string>>;
  readonly moved: Readonly<Record<string, string>> | null;
  readonly expected: {
    readonly inventory: string;
    readonly servers: readonly string[];
    readonly agents: readonly string[];
  };
}

const moves = readFileSync(new URL('./cases/fleets.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Move)
  .filter(({ moved }) => moved !== null)
  .filter((_, index) => index % 8 === 0);

let git: GitServer;
beforeAll(async () => {
  git = await GitServer.start({ tokens: null });
});
afterAll(() => git.close());

test.each(moves)('the bundle plans the fleet $id', { timeout: 120_000 }, async ({ id, files, moved, expected }) => {
  const repository = await git.createRepository(`fleets/${id}`);
  const base = await repository.commit({ ...files });
  const head = await repository.commit({ ...moved });
  const given = { mode: 'plan', repository: repository.dir, ref: head, 'base-ref': base, 'check-run': 'false' };
  const result = await runAction({ inputs: given });
  expect({ exitCode: result.exitCode, result: result.outputs.result }, result.log).toEqual({
    exitCode: 0,
    result: 'planned',
  });
  const plan = validPlan(result.outputs.plan);
  expect(plan.inventory).toBe(expected.inventory);
  expect(plan.clusters).toHaveLength(1);
  expect(plan.clusters[0]).toMatchObject({ valid: true, problems: [], refusals: [] });
  // Each move swaps the last server with the first agent.
  const hostsWith = (kind: string) =>
    plan.clusters[0]?.changes.filter((each) => each.kind === kind).map(({ host }) => host);
  expect({ promoted: hostsWith('promotion'), demoted: hostsWith('demotion') }).toEqual({
    promoted: expected.agents.slice(0, 1),
    demoted: expected.servers.slice(-1),
  });
  expect(result.summary).toMatch(/^This is a preview: nothing is written until `fleet_role_enabled` is true\./m);
});
