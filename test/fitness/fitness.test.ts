import { expect, test } from 'vitest';
import { assessFitness, exchangeOf, type Fitness } from '../../src/fitness/fitness.js';
import { readPublished } from '../../src/fitness/published.js';

const DISK = 'etcd_disk_wal_fsync_duration_seconds';
const COMMIT = 'etcd_disk_backend_commit_duration_seconds';
const TRIP = 'etcd_network_peer_round_trip_time_seconds';

/** A histogram of etcd's, whose samples all took about this long; etcd counts from a thousandth of a second on, doubling. */
function histogram(name: string, milliseconds: number, samples = 1000, labels = ''): string {
  const bounds = Array.from({ length: 14 }, (_, index) => 0.001 * 2 ** index);
  const buckets = bounds.map(
    (bound) => `${name}_bucket{${labels}le="${bound}"} ${bound * 1000 > milliseconds ? samples : 0}`,
  );
  return [
    `# TYPE ${name} histogram`,
    ...buckets,
    `${name}_bucket{${labels}le="+Inf"} ${samples}`,
    `${name}_sum 1`,
  ].join('\n');
}

const MACHINE = 'now 1000600\nMemTotal:        8000000 kB\nMemAvailable:    4000000 kB\n';
const STARTED =
  'process_start_time_seconds 1.0e+06\netcd_mvcc_db_total_size_in_bytes 4.1e+07\netcd_server_quota_backend_bytes 2.147483648e+09\n';
const server = (disk: number, commit = 3, more = ''): string =>
  `${MACHINE}${STARTED}${histogram(DISK, disk)}\n${histogram(COMMIT, commit)}\n${more}`;
const writes = (milliseconds: number, count = 150): string =>
  `2300 bytes (2.3 kB, 2.2 KiB) copied, ${milliseconds / 1000} s, 1.9 MB/s\n`.repeat(count);

test.each([
  ['a good server', true, server(1.5), 'fit', ''],
  ['a slow disk', true, server(40), 'unfit', 'its disk takes 64 ms, and less than 10 ms is wanted'],
  [
    'a slow database',
    true,
    server(1.5, 33),
    'unfit',
    'a change of the database takes 64 ms, and less than 25 ms is wanted',
  ],
  [
    'one slow link, which is the fault of its other end',
    true,
    server(1.5, 3, `${histogram(TRIP, 900, 200, 'To="a",')}\n${histogram(TRIP, 1.1, 200, 'To="b",')}`),
    'fit',
    '',
  ],
  [
    'far from everybody',
    true,
    server(
      1.5,
      3,
      `election-timeout: 1000\n${histogram(TRIP, 900, 200, 'To="a",')}\n${histogram(TRIP, 300, 200, 'To="b",')}`,
    ),
    'unfit',
    'even the nearest other server is away 510 ms, and less than 100 ms is wanted',
  ],
  [
    'a server that has just started',
    true,
    server(40).replace('now 1000600', 'now 1000060'),
    'unknown',
    'k3s started 60 seconds ago there',
  ],
  ['few writes', true, `${MACHINE}${STARTED}${histogram(DISK, 40, 20)}`, 'unknown', 'it has written too little so far'],
  ['no figures', true, MACHINE, 'unknown', 'its etcd tells nothing of itself (http://127.0.0.1:2381/metrics)'],
  ['a host that says nothing', true, '', 'unknown', 'its etcd tells nothing of itself (http://127.0.0.1:2381/metrics)'],
  ['an agent', false, MACHINE, 'unknown', 'its disk was not measured'],
  ['a good agent', false, MACHINE + writes(2), 'fit', ''],
  ['a good agent that stumbled once', false, MACHINE + writes(2) + writes(90, 1), 'fit', ''],
  ['a slow agent', false, MACHINE + writes(50, 20), 'unfit', 'its disk takes 50 ms, and less than 10 ms is wanted'],
  [
    'a small agent',
    false,
    MACHINE.replace('8000000', '948000') +
      writes(2).replaceAll('2.3 kB, 2.2 KiB', '2.2KB').replaceAll(' s,', ' seconds,'),
    'unfit',
    'it has 926 MiB of memory, and a server needs 1.5 GiB',
  ],
])('%s', (_, isServer, text, verdict, reason) => {
  expect(assessFitness('n1', isServer, text)).toMatchObject({ verdict, reasons: reason === '' ? [] : [reason] });
});

const host = (name: string, marks = {}) => ({ name, pinned: false, eligible: null, ...marks });
const fitness = (name: string, isServer: boolean, verdict: Fitness['verdict'], disk: number | null): Fitness => {
  return { host: name, isServer, verdict, disk, reasons: [], metrics: [] };
};
const ALL = [
  fitness('n1', true, 'unfit', 30),
  fitness('n2', true, 'unfit', 60),
  fitness('n3', true, 'fit', 1),
  fitness('n4', false, 'fit', 5),
  fitness('n5', false, 'fit', 3),
  fitness('n6', false, 'unknown', null),
];

test.each([
  ['the worst server goes, and the best agent comes', {}, 'n2', 'n5'],
  ['a pinned server stays', { n2: { pinned: true } }, 'n1', 'n5'],
  ['where hosts are marked only these come', { n4: { eligible: true } }, 'n2', 'n4'],
  ['who is not known to be fit does not come', { n6: { eligible: true } }, 'n2', undefined],
])('%s', (_, marks: Readonly<Record<string, object>>, leaves, joins) => {
  const hosts = ALL.map(({ host: name }) => host(name, marks[name]));
  const exchange = exchangeOf({ hosts } as never, ALL);
  expect([exchange?.leaves.host, exchange?.joins?.host]).toEqual([leaves, joins]);
});

test('what the collection publishes is taken as it is, while it is new', () => {
  const metrics = { rtt_p99_ms: 1.2, rtt_peer: 'n1', wal_fsync_p99_ms: 40, fdatasync_p99_ms: null };
  const reasons = ['WAL fsync p99 is 40 ms, not under 10 ms'];
  const status = {
    last_run: '2026-12-17T10:00:00Z',
    hosts: { n2: { role: 'voter', verdict: 'unfit', reasons, metrics }, n4: { role: 'standby', verdict: 'odd' } },
  };
  const at = Date.parse(status.last_run);
  const found = readPublished(JSON.stringify(status), at + 60_000);
  expect(found?.get('n2')).toMatchObject({ isServer: true, verdict: 'unfit', reasons, disk: 40 });
  expect(found?.get('n4')).toMatchObject({ isServer: false, verdict: 'unknown', disk: null });
  expect(readPublished(JSON.stringify(status), at + 3_600_000)).toBeNull();
  expect(['', 'null', '{}', '[]', '{"hosts": 1}'].map((text) => readPublished(text, at))).toEqual([
    null,
    null,
    null,
    null,
    null,
  ]);
});
