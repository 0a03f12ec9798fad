import { metricValue } from '#core/etcd-fitness/metrics.js';
import { known, unknown } from '#core/state/observed/known.js';
import type { DatastoreEvidence } from '#core/state/observed/status-evidence.js';
import { quote } from '#core/text/quoting.js';
import { describeFailure } from '../remote/command.js';
import { fieldIn } from '../remote/output.js';
import { remoteScript } from '../remote/script.js';
import { ETCD_FUNCTIONS, etcdHealth, type ProbeTarget } from './preflight.js';

const PROBE_SECONDS = 40;

const SCRIPT = ETCD_FUNCTIONS + remoteScript('adapters/hosts/probes/etcd-status.sh');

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
  const health = etcdHealth((key) => fieldIn(result.stdout, key));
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
            receivedBytes: parseReceivedBytes(result.stdout),
          }),
  };
}

/** The bytes received from each peer, by member ID. The ID 0 is left out, because it counts all peers' keepalives. */
function parseReceivedBytes(metrics: string): ReadonlyMap<number, number> | undefined {
  const series = [...metrics.matchAll(/^etcd_network_peer_received_bytes_total\{From="(?!0")([0-9a-f]+)"\} (\S+)$/gm)];
  return series.length === 0
    ? undefined
    : new Map(series.map(([, id, bytes]) => [Number(BigInt(`0x${id}`)), Number(bytes)]));
}
