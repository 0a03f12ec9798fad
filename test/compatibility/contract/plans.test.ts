import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { GitRepository } from '../../helpers/git-server.js';
import type { PlanJson } from '../../helpers/plan-schema.js';
import { runHere } from '../../helpers/run-here.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { RELEASES, type RecordedRun } from './releases.js';

let folder: string;
let repository: GitRepository;
beforeAll(async () => {
  folder = await temporaryFolder('contract');
  repository = await GitRepository.create(folder);
});
afterAll(() => rm(folder, { recursive: true }));

/** Most runs are recorded for several releases, and today's answer to them is the same for each. */
const answers = new Map<string, ReturnType<typeof runHere>>();

function replay(run: RecordedRun) {
  const key = JSON.stringify([run.commits, run.inputs]);
  if (!answers.has(key)) answers.set(key, planToday(run));
  return answers.get(key);
}

async function planToday({ commits, inputs }: RecordedRun) {
  const base = await repository.commit(commits[0], { from: null });
  const head = await repository.commit(commits[1]);
  return runHere({ mode: 'plan', repository: folder, ref: head, 'base-ref': base, ...inputs });
}

/** A plan without its wording, commit IDs and step sequence, which may change between releases. */
function decisions({ base: _base, head: _head, clusters, ...rest }: PlanJson, isFirstRelease = false): object {
  return {
    ...rest,
    clusters: clusters.map(({ name, valid, controller, datastore, bootstrap, servers, hosts, changes, problems }) => ({
      name,
      valid,
      controller,
      datastore,
      bootstrap,
      servers,
      // Native hosts always use sudo since 86afccf: see docs/development/compatibility.md.
      hosts: hosts.map((host) =>
        isFirstRelease && host.runtime === 'native'
          ? { ...host, connection: { ...host.connection, become: true } }
          : host,
      ),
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

describe.each(RELEASES)('plans of release $release', ({ release, runs }) => {
  test.each(runs)('$name', async (recorded) => {
    const { json, verdict } = await replay(recorded);
    expect(decisions(json)).toMatchObject(decisions(recorded.plan, release === 'f513c13'));
    expect(verdict).toMatchObject({ result: recorded.result, exitCode: recorded.exitCode });
  });

  test('every JSON field keeps its type', async () => {
    const current = new Set<string>();
    const move = runs.find(({ name }) => name === 'server move') as RecordedRun;
    const samples = runs.filter(({ name }) =>
      /server move|agent removal|invalid role|host settings|eligible hosts|voter/.test(name),
    );
    // An unreadable base yields a note.
    for (const sample of [...samples, { ...move, inputs: { 'base-ref': 'f'.repeat(40) } }]) {
      for (const field of fields((await replay(sample)).json)) current.add(field);
    }
    const missing = [...new Set(runs.flatMap(({ plan }) => fields(plan)))].filter((field) => !current.has(field));
    // These counts became lists in 86afccf: see docs/development/compatibility.md.
    const redefined = ['before', 'after'].map((key) => `.clusters[].steps[].voters.${key}: number`);
    expect(missing).toEqual(release === 'f513c13' ? redefined : []);
  });

  test('steps of a server move keep their values', async () => {
    const move = runs.find(({ name }) => name === 'server move') as RecordedRun;
    const { json } = await replay(move);
    const retired = ['write-environment', 'clear-password', 'write-record'];
    const keys = ['action', 'host', 'role', 'service', 'value', 'state'];
    const steps = move.plan.clusters[0]?.steps.filter(({ action }) => !retired.includes(action));
    expect(steps?.length).toBeGreaterThan(5);
    for (const step of steps ?? []) {
      const expected = Object.fromEntries(Object.entries(step).filter(([key]) => keys.includes(key)));
      expect(json.clusters[0]?.steps).toContainEqual(expect.objectContaining(expected));
    }
  });
});
