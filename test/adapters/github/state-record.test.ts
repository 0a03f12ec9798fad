import { expect, test } from 'vitest';
import { checkRunId, readEarlierRuns } from '#adapters/github/earlier-runs.js';
import { formatStateRecords, isRecordOf, parseStateRecords, withHostNames } from '#adapters/github/state-record.js';
import { known, unknown } from '#core/state/observed/known.js';
import { listMarked } from '#core/state/state-record.js';
import { stateOf } from '../../core/plan/fleets.js';
import { planOf, reportOf } from '../../core/report/builders.js';

const COMMIT = 'c'.repeat(40);
const REPORT = reportOf(planOf());

/** A cluster in the middle of an upgrade, with these changes to the response of each server. */
function upgrading(agents: number, change: (response) => object = () => ({})) {
  const state = stateOf({ run: 'upgrade', servers: 3, agents });
  const [first, second, ...others] = state.observed.hosts.keys();
  const backup = `${first}:/private-directory/snapshots/fleet-role-private-node`;
  const active = { host: second, instance: '1', member: 'private-node-0a1b2c3d', address: '192.0.2.7', deadline: null };
  const maintenance = {
    mode: 'upgrade',
    host: null,
    clusters: ['private-cluster'],
    target: 'v1.35.4+k3s1',
    usesCommand: false,
    snapshot: backup,
    finished: [first],
    pending: [second, ...others],
    active,
  };
  const wayBack = { release: 'v1.34.7+k3s1', backup, savedAt: 1000 };
  const record = known({ commit: COMMIT, repository: 'private-repository', maintenance, wayBack });
  const servers = new Map(
    [...state.observed.servers].map(([name, each]) => [name, { ...each, record, ...change(each) }]),
  );
  return { ...state, observed: { ...state.observed, servers } };
}

test('the records of 1,000 hosts fit into a check run, and are read back whole', () => {
  const state = upgrading(197);
  const text = formatStateRecords(Array(5).fill(state), REPORT);
  expect(text.length).toBeLessThan(16_000);
  const names = [...state.observed.hosts.keys()];
  const [stored] = parseStateRecords(text);
  expect([isRecordOf(stored, [state.desired.cluster.name]), isRecordOf(stored, ['other'])]).toEqual([true, false]);
  const record = withHostNames(stored, [...names, 'added-later']);
  expect([...record.nodes.keys()]).toEqual(names);
  expect(listMarked(record, 'pending')).toEqual(names.slice(1));
  expect(['finished', 'backup', 'active'].map((mark) => listMarked(record, mark))).toEqual([
    [names[0]],
    [names[0]],
    [names[1]],
  ]);
});

test('records that would not fit are left out, so that GitHub accepts the report', () => {
  expect(parseStateRecords(formatStateRecords(Array(30).fill(upgrading(197)), REPORT))).toEqual([]);
});

test('a record has no name, path or address', () => {
  const state = upgrading(2);
  const text = formatStateRecords([state], REPORT);
  expect(text).toContain(COMMIT);
  expect(text).not.toMatch(new RegExp(`private|192\\.0|\\bn\\d\\b|${state.desired.cluster.name}`));
});

test("a Node's version cannot end the comment", () => {
  const version = '--> <b>';
  const state = upgrading(2, ({ nodes }) => ({
    nodes: known(new Map([...nodes.value].map(([name, node]) => [name, { ...node, version }]))),
  }));
  const text = formatStateRecords([state], REPORT);
  expect([text.indexOf('-->'), parseStateRecords(text)[0].nodes[0].release]).toEqual([text.length - 3, version]);
});

test.each(['nodes', 'record'])('a cluster whose API does not give its %s has no record', (key) => {
  const state = upgrading(2, () => ({ [key]: unknown('a timeout') }));
  expect(parseStateRecords(formatStateRecords([state], REPORT))).toEqual([]);
});

// Later versions must read this text as it stands.
const VERSION_1 = `<!-- fleet-role state v1 [{"cluster":"a51146d380","applied":"${COMMIT}","begun":[],"halted":"v1.34.8+k3s1","maintenance":{"mode":"upgrade","target":"v1.34.9+k3s1","usesCommand":false},"wayBack":{"release":"v1.34.7+k3s1","savedAt":1000},"nodes":[{"release":"v1.34.7+k3s1","marks":["pending","active"],"hosts":"6630d7f13a"}],"isStopped":true}] -->`;

test('version 1 is read', () => {
  const [stored] = parseStateRecords(VERSION_1);
  expect(isRecordOf(stored, ['lab'])).toBe(true);
  const record = withHostNames(stored, ['mini1', 'mini2']);
  expect(record).toMatchObject({ applied: COMMIT, halted: 'v1.34.8+k3s1', maintenance: { target: 'v1.34.9+k3s1' } });
  expect([listMarked(record, 'active'), record.nodes.get('mini2').release]).toEqual([['mini2'], 'v1.34.7+k3s1']);
});

test.each([
  ['v1 ', 'v2 '],
  [COMMIT, '--upload-pack=x'],
  ['"begun":[]', '"begun":7'],
  ['"v1.34.8+k3s1"', '8'],
  ['"upgrade"', '"reboot"'],
  ['1000', '1e99'],
  ['["pending","active"]', '"pending"'],
  ['"hosts":', '"names":'],
  ['[{"cluster"', '[null,{"cluster"'],
  ['}] -->', ' -->'],
])('a text with %s replaced by %s is no record', (from, to) => {
  expect(parseStateRecords(VERSION_1.replace(from, to))).toBeNull();
});

test("only the runs of this inventory are read, and only an earlier release's report is searched for a stop", () => {
  const run = (id: number, inventory: string, text: string | null) => ({
    id,
    name: 'any',
    external_id: checkRunId('apply', { inventory, dryRun: false }),
    conclusion: 'failure',
    completed_at: '2026-03-01T12:00:00Z',
    output: { summary: 'The host plan-differs does not answer.', text },
  });
  const runs = [run(1, 'a.ini', null), run(2, 'a.ini', '<!-- fleet-role state v1 [] -->'), run(3, 'b.ini', VERSION_1)];
  expect(readEarlierRuns(runs, ['a.ini'])).toMatchObject([{ isStopped: false }, { records: null, isStopped: true }]);
});
