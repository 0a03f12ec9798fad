import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { GitRepository } from '../../helpers/git-server.js';
import type { PlanJson } from '../../helpers/plan-schema.js';
import { runHere } from '../../helpers/run-here.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { RELEASE, type RecordedRun } from './release.js';

let folder: string;
let repository: GitRepository;
beforeAll(async () => {
  folder = await temporaryFolder('contract');
  repository = await GitRepository.create(folder);
});
afterAll(() => rm(folder, { recursive: true }));

async function replay({ commits, inputs }: RecordedRun) {
  const base = await repository.commit(commits[0], { from: null });
  const head = await repository.commit(commits[1]);
  return runHere({ mode: 'plan', repository: folder, ref: head, 'base-ref': base, ...inputs });
}

/** A plan without its wording, commit IDs and step sequence, which may change between releases. */
function decisions({ base: _base, head: _head, clusters, ...rest }: PlanJson): object {
  return {
    ...rest,
    clusters: clusters.map(({ name, valid, controller, datastore, bootstrap, servers, hosts, changes, problems }) => ({
      name,
      valid,
      controller,
      datastore,
      bootstrap,
      servers,
      hosts,
      problems: problems.map(({ code, file, line }) => ({ code, file, line })),
      changes: changes.map(({ cause, ...change }) => ({ ...change, file: cause.file, line: cause.line })),
    })),
  };
}

/** The path of every field, and `path: type` of every scalar. */
function fields(value: unknown, path = ''): readonly string[] {
  if (value === null) return [path];
  if (Array.isArray(value)) return [path, ...value.flatMap((item) => fields(item, `${path}[]`))];
  if (typeof value !== 'object') return [path, `${path}: ${typeof value}`];
  return [path, ...Object.entries(value).flatMap(([key, item]) => fields(item, `${path}.${key}`))];
}

describe('plans of the release', () => {
  const { runs } = RELEASE;

  test.each(runs)('$name', async (recorded) => {
    const { json, verdict } = await replay(recorded);
    expect(decisions(json)).toMatchObject(decisions(recorded.plan));
    expect(verdict).toMatchObject({ result: recorded.result, exitCode: recorded.exitCode });
  });

  test('every JSON field keeps its type', async () => {
    const current = new Set<string>();
    const move = runs.find(({ name }) => name === 'server move') as RecordedRun;
    const samples = runs.filter(({ name }) => /server move|agent removal|invalid role|host settings|voter/.test(name));
    // An unreadable base yields a note.
    for (const sample of [...samples, { ...move, inputs: { 'base-ref': 'f'.repeat(40) } }]) {
      for (const field of fields((await replay(sample)).json)) current.add(field);
    }
    const missing = [...new Set(runs.flatMap(({ plan }) => fields(plan)))].filter((field) => !current.has(field));
    expect(missing).toEqual([]);
  });

  test('steps of a server move keep their values', async () => {
    const move = runs.find(({ name }) => name === 'server move') as RecordedRun;
    const { json } = await replay(move);
    const keys = ['action', 'host', 'role', 'service', 'value', 'state'];
    const steps = move.plan.clusters[0]?.steps;
    expect(steps?.length).toBeGreaterThan(5);
    for (const step of steps ?? []) {
      const expected = Object.fromEntries(Object.entries(step).filter(([key]) => keys.includes(key)));
      expect(json.clusters[0]?.steps).toContainEqual(expect.objectContaining(expected));
    }
  });
});
