import { expect, test } from 'vitest';
import { readEarlierRuns } from '#adapters/github/earlier-runs.js';
import { isRecordOf, withHostNames } from '#adapters/github/state-record.js';
import { listMarked } from '#core/state/state-record.js';
import { AWAITING_STATE, CHECK_RUN, CRASHING_STATE, NIGHTLY_STATE } from './releases.js';

const HOSTS = ['mini1', 'mini2', 'mini3', 'mini4', 'mini5'];

test('the check run of 14314c3 is found under any name, and its state record is read whole', () => {
  const [run] = readEarlierRuns([{ ...CHECK_RUN, name: 'another name' }], [null]);
  expect(run).toMatchObject({ mode: 'apply', isStopped: false, time: Date.parse(CHECK_RUN.completed_at) });
  const [stored] = run.records;
  expect(isRecordOf(stored, ['github_runner_cluster'])).toBe(true);
  const record = withHostNames(stored, HOSTS);
  expect(record).toMatchObject({
    applied: 'b2a32ce7309fd32b148589d60a88b638bbe8648f',
    begun: ['8cae9ac1a2ad289fb026c4cd17436b001a1832eb'],
    awaitsRemoval: false,
    halted: 'v1.34.8+k3s1, v1.34.9+k3s1',
    maintenance: { mode: 'upgrade', target: 'v1.34.8+k3s1', usesCommand: false },
    wayBack: { release: 'v1.34.7+k3s1', savedAt: 1_772_366_400_000 },
  });
  expect([listMarked(record, 'pending'), listMarked(record, 'backup')]).toEqual([HOSTS, ['mini1']]);
  expect(record.nodes.get('mini2')).toMatchObject({
    release: 'v1.34.7+k3s1',
    tried: 'v1.34.9+k3s1',
    marks: ['pending', 'active', 'cordoned', 'down', 'crashing', 'unsettled'],
  });
});

test.each([
  [AWAITING_STATE, { release: 'v1.34.8+k3s1', marks: ['pending', 'active', 'awaits-workloads', 'backup'] }],
  [CRASHING_STATE, { release: 'v1.34.7+k3s1', installed: 'v1.35.4+k3s1', marks: expect.arrayContaining(['crashing']) }],
])('the state record of 8a014f21 is read whole: %#', (text, mini2) => {
  const [run] = readEarlierRuns([{ ...CHECK_RUN, output: { summary: '', text } }], [null]);
  const record = withHostNames(run.records[0], HOSTS);
  expect(listMarked(record, 'pending')).toEqual(HOSTS);
  expect(record.nodes.get('mini2')).toMatchObject(mini2);
});

test('the state record of 19418044 is read whole, and forecasts nothing', () => {
  const [run] = readEarlierRuns([{ ...CHECK_RUN, output: { summary: '', text: NIGHTLY_STATE } }], [null]);
  const { nodes, isSwapping, wayBack } = withHostNames(run.records[0], HOSTS);
  expect([...nodes.values()].map(({ release, marks }) => [release, ...marks].join(' '))).toEqual(
    ['', ' backup', '', '', ' taken-out'].map((marks) => `v1.34.8+k3s1${marks}`),
  );
  expect([isSwapping, wayBack.release]).toEqual([undefined, 'v1.34.7+k3s1']);
});
