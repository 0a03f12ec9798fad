import { metricValue } from '../fitness/metrics.js';
import { known, unknown } from '../state/observation.js';
import type { DatastoreEvidence } from '../state/status-evidence.js';
import { ETCD_HEALTH, etcdHealth, type ProbeTarget, REQUEST_FUNCTIONS } from './preflight.js';
import { describeFailure, quote } from './remote-command.js';

const PROBE_SECONDS = 40;

/** `$1` is the data directory. The size of the database file stands in for the metric if etcd is not running. */
const SCRIPT = `${REQUEST_FUNCTIONS}
${ETCD_HEALTH}
send $listener /metrics | grep -E '^etcd_(server_(has_leader|is_leader|quota_backend|proposals_committed)|mvcc_db_total)'
for segment in "$1"/server/db/etcd/member/wal/*.wal; do :; done
date -r "$segment" '+wal_modified %s' 2>/dev/null
du -k "$1/server/db/etcd/member/snap/db" "$1/server/db/state.db" 2>/dev/null | sed 's/[^0-9].*//; s/^/kibibytes /; q'`;

/** Reads an etcd member's state from its metrics listener, which also responds without quorum. */
export async function readEtcdStatus({
  connection,
  execPrefix,
  dataDir,
}: Omit<ProbeTarget, 'program'>): Promise<Omit<DatastoreEvidence, 'snapshots'>> {
  const command = [...execPrefix, 'sh', '-c', SCRIPT, 'sh', dataDir];
  const result = await connection.run(command.map(quote).join(' '), '', PROBE_SECONDS);
  if (result.kind !== 'done') {
    const failure = unknown(describeFailure(result));
    return { metrics: failure, health: failure, bytes: null };
  }
  const value = (name: string): number | null => metricValue(result.stdout, `${name} `);
  const health = etcdHealth((key) => new RegExp(`^${key} (.*)$`, 'm').exec(result.stdout)?.[1] ?? '');
  const [hasLeader, isLeader] = [value('etcd_server_has_leader'), value('etcd_server_is_leader')];
  const kibibytes = value('kibibytes');
  const quota = value('etcd_server_quota_backend_bytes');
  return {
    health,
    walModified: value('wal_modified') ?? undefined,
    bytes: value('etcd_mvcc_db_total_size_in_bytes') ?? (kibibytes === null ? null : kibibytes * 1024),
    metrics:
      hasLeader === null || isLeader === null
        ? unknown(health.kind === 'unknown' ? health.why : 'the response has no leader metrics')
        : known({
            hasLeader: hasLeader === 1,
            isLeader: isLeader === 1,
            commitIndex: value('etcd_server_proposals_committed_total'),
            // A negative quota disables the limit.
            quotaBytes: quota !== null && quota > 0 ? quota : null,
          }),
  };
}
