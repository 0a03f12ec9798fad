import type { Host } from '../fleet/fleet.js';
import { type Known, known, unknown } from '../state/observation.js';
import { describeFailure, quote } from './remote-command.js';
import type { Connection } from './ssh/connection.js';

/**
 * `$1` is the k3s data directory. If `$2` is `yes`, the script imitates etcd's writes (2,300 bytes, then fsync) there
 * for up to one second. `dd` prints the duration of each write.
 */
const SCRIPT = `unset http_proxy HTTP_PROXY all_proxy ALL_PROXY
echo "now $(date +%s)"
grep -E '^Mem(Total|Available):' /proc/meminfo
grep '^election-timeout:' "$1/server/db/etcd/config"
# Fallback for hosts without curl or wget.
by_bash() { timeout 5 bash -c 'exec 3<>/dev/tcp/$0/2381 && printf "GET /metrics HTTP/1.0\\r\\n\\r\\n" >&3 && cat <&3' "$1"; }
get() { curl -gsf -m 5 "http://$2:2381/metrics" || timeout 5 wget -q -O - "http://$2:2381/metrics" || by_bash "$1"; }
# etcd listens on ::1 if the first service range is IPv6.
{ get 127.0.0.1 127.0.0.1 || get ::1 '[::1]'; } | grep -E '^(process_start_time|etcd_(disk|network_peer_round|server_leader_ch|server_quota|mvcc_db_total))'
[ "$2" = yes ] || exit 0
for directory in "$1/server/db" "$1/server" "$1"; do [ ! -d "$directory" ] || break; done
file=$directory/.fleet-role-measure
timeout 1 sh -c 'while dd if=/dev/zero of="$0" bs=2300 count=1 conv=notrunc,fsync; do :; done' "$file" 2>&1 | grep copied
rm -f "$file"
`;

/** Reads raw metrics for `fitness/`. `execPrefix` runs the script in the k3s container, if there is one. */
export async function readMetrics(
  connection: Connection,
  { dataDir }: Host,
  execPrefix: readonly string[],
  runDiskTest: boolean,
): Promise<Known<string>> {
  const command = [...execPrefix, 'sh', '-c', SCRIPT, 'sh', dataDir, runDiskTest ? 'yes' : 'no'];
  const result = await connection.run(`${command.map(quote).join(' ')} 2>/dev/null || true`, '', 30);
  return result.kind === 'done' ? known(result.stdout) : unknown(describeFailure(result));
}
