import { expect, test } from 'vitest';
import { assessFitness, type Fitness, suggestSwap } from '#core/etcd-fitness/fitness.js';
import { parsePublishedFitness } from '#core/etcd-fitness/published.js';
import { withFitnessWarnings } from '#core/report/sections/fitness.js';

const DISK = 'etcd_disk_wal_fsync_duration_seconds';
const COMMIT = 'etcd_disk_backend_commit_duration_seconds';
const TRIP = 'etcd_network_peer_round_trip_time_seconds';

/** A histogram whose samples all have the given duration. As in etcd, the buckets start at 1 ms and double. */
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
  ['a slow disk', true, server(40), 'unfit', 'disk write latency is 64 ms (must be below 10 ms)'],
  ['a slow database', true, server(1.5, 33), 'unfit', 'etcd commit latency is 64 ms (must be below 25 ms)'],
  [
    'a slow link to only one peer',
    true,
    server(1.5, 3, `${histogram(TRIP, 900, 200, 'To="a",')}\n${histogram(TRIP, 1.1, 200, 'To="b",')}`),
    'fit',
    '',
  ],
  [
    'slow links to all peers',
    true,
    server(
      1.5,
      3,
      `election-timeout: 1000\n${histogram(TRIP, 900, 200, 'To="a",')}\n${histogram(TRIP, 300, 200, 'To="b",')}`,
    ),
    'unfit',
    'the round-trip time to the nearest server is 510 ms (must be below 100 ms)',
  ],
  [
    'a server that has just started',
    true,
    server(40).replace('now 1000600', 'now 1000060'),
    'unknown',
    'k3s started only 60 seconds ago',
  ],
  ['few writes', true, `${MACHINE}${STARTED}${histogram(DISK, 40, 20)}`, 'unknown', 'etcd has too few write samples'],
  ['no etcd metrics', true, MACHINE, 'unknown', 'etcd returned no metrics (http://127.0.0.1:2381/metrics)'],
  ['empty output', true, '', 'unknown', 'etcd returned no metrics (http://127.0.0.1:2381/metrics)'],
  ['an agent', false, MACHINE, 'unknown', 'disk latency was not measured'],
  ['a good agent', false, MACHINE + writes(2), 'fit', ''],
  ['a fast agent with one slow write', false, MACHINE + writes(2) + writes(90, 1), 'fit', ''],
  ['a slow agent', false, MACHINE + writes(50, 20), 'unfit', 'disk write latency is 50 ms (must be below 10 ms)'],
  [
    'an agent with too little memory',
    false,
    MACHINE.replace('8000000', '948000') +
      writes(2).replaceAll('2.3 kB, 2.2 KiB', '2.2KB').replaceAll(' s,', ' seconds,'),
    'unfit',
    'total memory is 926 MiB (a server needs 1.5 GiB)',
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
  ['the fastest agent replaces the slowest server', {}, 'n2', 'n5'],
  ['a pinned server stays', { n2: { pinned: true } }, 'n1', 'n5'],
  ['only eligible hosts are suggested if any are marked', { n4: { eligible: true } }, 'n2', 'n4'],
  ['an agent of unknown fitness is not suggested', { n6: { eligible: true } }, 'n2', undefined],
])('%s', (_, marks: Readonly<Record<string, object>>, leaves, joins) => {
  const hosts = ALL.map(({ host: name }) => host(name, marks[name]));
  const exchange = suggestSwap({ hosts } as never, ALL);
  expect({ leaves: exchange?.leaves.host, joins: exchange?.joins?.host }).toEqual({ leaves, joins });
});

test("the collection's published verdicts are used until they are stale", () => {
  // The keys are those of the collection's scripts/fleet-role.jq, which gives every figure for every host.
  const none = {
    rtt_p99_ms: null,
    rtt_peer: null,
    wal_fsync_p99_ms: null,
    backend_commit_p99_ms: null,
    fdatasync_p99_ms: null,
    min_available_mib: null,
    leader_changes: 0,
    restarts: 0,
  };
  const host = { eligible: true, pinned: false, link: 'wired', link_source: 'label', samples: 100, reasons: [] };
  const reasons = ['WAL fsync p99 is 40 ms, not under 10 ms'];
  const status = {
    last_run: '2026-12-17T10:00:00Z',
    membership: { voters: ['n1', 'n2', 'n3'], changed_at: null, cooldown_until: null },
    hosts: {
      n2: { ...host, role: 'voter', verdict: 'unfit', reasons, figures: { ...none, wal_fsync_p99_ms: 40 } },
      n4: { role: 'standby', verdict: 'odd' },
      n5: { ...host, role: 'standby', verdict: 'fit', figures: { ...none, rtt_p99_ms: 1.2, fdatasync_p99_ms: 3 } },
    },
    ranking: ['n5'],
    blocks: [],
  };
  const at = Date.parse(status.last_run);
  const found = parsePublishedFitness(JSON.stringify(status), at + 60_000);
  expect(found?.get('n2')).toMatchObject({ isServer: true, verdict: 'unfit', reasons, disk: 40 });
  expect(found?.get('n4')).toMatchObject({ isServer: false, verdict: 'unknown', disk: null });
  expect(found?.get('n5')).toMatchObject({
    disk: 3,
    metrics: ['rtt p99 ms 1.2', 'fdatasync p99 ms 3', 'leader changes 0', 'restarts 0'],
  });
  expect(parsePublishedFitness(JSON.stringify(status), at + 3_600_000)).toBeNull();
  expect(['', 'null', '{}', '[]', '{"hosts": 1}'].map((text) => parsePublishedFitness(text, at))).toEqual([
    null,
    null,
    null,
    null,
    null,
  ]);
});

test.each([
  ['no swap between equal disks', 950, /below 10 ms\)\.$/],
  ['a move to a faster disk', 0, /run "fleet-role move n3 n4"/],
])('suggests %s', (_, fastWrites, message) => {
  const buckets = Object.entries({ '0.001': 0, '0.002': fastWrites, '0.016': fastWrites, '0.032': 1000, '+Inf': 1000 });
  const lines = buckets.map(([le, n]) => `etcd_disk_wal_fsync_duration_seconds_bucket{le="${le}"} ${n}`);
  const writes = Array.from({ length: 101 }, (_, i) => `2300 bytes copied, ${i % 20 === 19 ? 0.03 : 0.002} s, 1 MB/s`);
  const { cluster } = withFitnessWarnings(
    { cluster: { hosts: [{ name: 'n3', role: 'server' }], warnings: [] } } as never,
    [
      assessFitness('n3', true, ['now 9000', 'process_start_time_seconds 1000', ...lines].join('\n')),
      assessFitness('n4', false, writes.join('\n')),
    ],
  );
  expect(cluster.warnings[0]?.message).toMatch(message);
});
