import type { Host } from '../fleet/fleet.js';
import { type Known, known, unknown } from '../plan/observation.js';
import { failureOf, quote } from './scripts.js';
import type { Connection } from './ssh/connection.js';

/**
 * `$1` is k3s's data directory. With `yes` as `$2` it writes, for a second at most, what etcd writes for each change
 * (2,300 bytes, then a sync) where its data would lie. `dd` tells how long each one took.
 */
const SCRIPT = `unset http_proxy HTTP_PROXY all_proxy ALL_PROXY
echo "now $(date +%s)"
grep -E '^Mem(Total|Available):' /proc/meminfo
grep '^election-timeout:' "$1/server/db/etcd/config"
url=http://127.0.0.1:2381/metrics
# Some machines have neither of the two, and bash can do it by itself.
by_bash() { timeout 5 bash -c 'exec 3<>/dev/tcp/127.0.0.1/2381 && printf "GET /metrics HTTP/1.0\\r\\n\\r\\n" >&3 && cat <&3'; }
{ curl -sf -m 5 "$url" || wget -q -T 5 -O - "$url" || by_bash; } | grep -E '^(process_start_time|etcd_(disk|network_peer_round|server_leader_ch|server_quota|mvcc_db_total))'
[ "$2" = yes ] || exit 0
for directory in "$1/server/db" "$1/server" "$1"; do [ ! -d "$directory" ] || break; done
file=$directory/.fleet-role-measure
timeout 1 sh -c 'while dd if=/dev/zero of="$0" bs=2300 count=1 conv=notrunc,fsync; do :; done' "$file" 2>&1 | grep copied
rm -f "$file"
`;

/**
 * What a host says of how well it holds, or would hold, the cluster's data, for `fitness/` to read. `inside` are the words
 * that run a command where k3s runs; none: on the host itself.
 */
export async function readMetrics(
  connection: Connection,
  { dataDir }: Host,
  inside: readonly string[],
  writes: boolean,
): Promise<Known<string>> {
  const words = [...inside, 'sh', '-c', SCRIPT, 'sh', dataDir, writes ? 'yes' : 'no'];
  const result = await connection.run(`${words.map(quote).join(' ')} 2>/dev/null || true`, '', 30);
  return result.kind === 'done' ? known(result.stdout) : unknown(failureOf(result) ?? '');
}
