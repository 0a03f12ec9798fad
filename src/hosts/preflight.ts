import { type Known, known, unknown } from '../state/observation.js';
import {
  type Endpoint,
  type EtcdHealth,
  formatEndpoint,
  type HostEvidence,
  type PortState,
} from '../state/preflight-evidence.js';
import { firstLine } from './output.js';
import { describeFailure, quote } from './remote-command.js';
import type { Connection } from './ssh/connection.js';
import { parseTokenDigest, TOKEN_DIGEST } from './token-digest.js';

export interface ProbeRequest {
  readonly endpoints: readonly Endpoint[];
  /** Also query the health of this host's etcd member. */
  readonly etcd: boolean;
  /** The runner's clock, in milliseconds since 1970. */
  readonly clock: () => number;
}

export interface ProbeTarget {
  readonly connection: Connection;
  /** Runs the probe in the k3s container, if there is one. */
  readonly execPrefix: readonly string[];
  readonly program: string;
  readonly dataDir: string;
}

/** Long enough for TCP to send its SYN three times. */
const CONNECT_SECONDS = 5;
const PROBE_SECONDS = 90;

/** Hosts have bash but may lack wget. The rancher/k3s image has BusyBox's wget, but neither bash nor nc. */
export const REQUEST_FUNCTIONS = String.raw`unset http_proxy HTTP_PROXY all_proxy ALL_PROXY
export LC_ALL=C
limited() {
  "$@" 2>&1 &
  task=$!
  (sleep ${CONNECT_SECONDS}; kill $task) >/dev/null 2>&1 &
  wait $task 2>/dev/null
  echo "status=$?"
  kill -9 $! 2>/dev/null
  wait $! 2>/dev/null
}
# HOST PORT [PATH]: connects, and prints the response and the outcome.
send() {
  if command -v bash >/dev/null; then
    limited bash -c 'exec 3<>"/dev/tcp/$0/$1" || exit; [ -n "$2" ] || exit 0
      printf "GET %s HTTP/1.0\r\n\r\n" "$2" >&3; exec cat <&3' "$@"
  else
    case $1 in *:*) set -- "[$1]" "$2" "$3" ;; esac
    limited wget -q -O - "http://$1:$2$3"
  fi
}
request() { send "$@" | tr '\r\n' '  ' | cut -c 1-1000; }
icmp_errors() {
  { grep '^Icmp: [0-9]' /proc/net/snmp | cut -d ' ' -f 5; grep '^Icmp6InDestUnreachs' /proc/net/snmp6; } 2>/dev/null
}
# A firewall's ICMP error and a reset both appear as "Connection refused". Only the former raises the kernel's
# counter. Other traffic raises it too, so it must rise with each attempt and stay level in between.
is_rejected() {
  for attempt in 1 2; do
    before=$(icmp_errors)
    request "$@" >/dev/null
    after=$(icmp_errors)
    [ "$before" != "$after" ] || return 1
    sleep 0.3 2>/dev/null || sleep 1
    [ "$after" = "$(icmp_errors)" ] || return 1
  done
}
port() { printf 'port-%s %s\n' "$1" "$(request "$2" "$3")"; }
recheck() {
  if printf '%s\n' "$ports" | grep -q "^port-$1 .*refused" && is_rejected "$2" "$3"; then echo "rejected-$1 yes"; fi
}`;

/** `$1` is the data directory and `$2` the k3s binary. */
const DISK_AND_VERSION = String.raw`path=$1/server/db/etcd
until [ -d "$path" ] || [ "$path" = . ]; do path=$(dirname "$path"); done
printf 'path %s\n' "$path"
printf 'disk %s\n' "$(df -Pk "$path" 2>&1 | tail -n 1)"
du -k "$1/server/db/etcd/member/snap/db" "$1/server/db/state.db" 2>/dev/null | sed 's/^/datastore /; q'
printf 'version %s\n' "$("$2" --version 2>&1 | head -n 1)"`;

/**
 * Sets `listener` to the host and port of the metrics listener, which needs no certificate. wget hides the body of an
 * error, so an alarm is named by excluding it.
 */
export const ETCD_HEALTH = String.raw`listener=$(sed -n 's|^listen-metrics-urls:.*http://\([][0-9A-Za-z.:-]*\).*|\1|p' "$1/server/db/etcd/config" 2>/dev/null)
[ -n "$listener" ] || listener=127.0.0.1:2381
listener=$(echo "$listener" | sed 's/[][]//g; s/:\([0-9]*\)$/ \1/')
for alarm in healthy NOSPACE CORRUPT; do
  case $alarm in healthy) query= ;; *) query="?exclude=$alarm" ;; esac
  response=$(request $listener "/health$query")
  printf 'etcd-%s %s\n' "$alarm" "$response"
  case $response in *' 503 '*) ;; *) break ;; esac
done`;

function scriptFor({ endpoints, etcd }: ProbeRequest): string {
  const targets = endpoints.map(({ host, port }, index) => `${index} ${quote(host)} ${port}`);
  return [
    'echo "started $(date +%s)"',
    REQUEST_FUNCTIONS,
    `ports=$(${targets.map((target) => `port ${target} & `).join('')}wait)`,
    `printf '%s\\n' "$ports"`,
    // One at a time, because all attempts share the counter.
    ...targets.map((target) => `recheck ${target}`),
    DISK_AND_VERSION,
    TOKEN_DIGEST,
    'for name in token agent-token; do [ ! -r "$1/server/$name" ] || token_digest $name <"$1/server/$name"; done',
    etcd ? ETCD_HEALTH : '',
    'echo "finished $(date +%s)"',
  ].join('\n');
}

/** Gathers a host's evidence for the preflight checks in one remote command, which writes nothing. */
export async function probeHost(target: ProbeTarget, request: ProbeRequest): Promise<Known<HostEvidence>> {
  const command = [...target.execPrefix, 'sh', '-c', scriptFor(request), 'sh', target.dataDir, target.program];
  const sent = request.clock();
  const result = await target.connection.run(command.map(quote).join(' '), '', PROBE_SECONDS);
  const received = request.clock();
  if (result.kind !== 'done') return unknown(describeFailure(result));
  const fields = new Map([...result.stdout.matchAll(/^(\S+) (.*)$/gm)].map(([, key, value]) => [key, value]));
  const field = (key: string): string => fields.get(key) ?? '';
  const ports = request.endpoints.map((endpoint, index): [string, Known<PortState>] => [
    formatEndpoint(endpoint),
    fields.has(`rejected-${index}`) ? known('rejected') : portState(field(`port-${index}`)),
  ]);
  const free = / (-?\d+) +\d+% /.exec(field('disk'))?.[1];
  // `date` rounds down to whole seconds.
  const min = Number.parseInt(field('finished'), 10) * 1000 - received;
  const max = (Number.parseInt(field('started'), 10) + 1) * 1000 - sent;
  return known({
    ports: new Map(ports),
    disk:
      free === undefined ? unexpected(field('disk')) : known({ path: field('path'), freeBytes: Number(free) * 1024 }),
    datastoreBytes: (Number.parseInt(field('datastore'), 10) || 0) * 1024,
    version: installedVersion(field('version')),
    tokens: {
      server: parseTokenDigest(result.stdout, 'token', 'server/token cannot be read'),
      agent: parseTokenDigest(result.stdout, 'agent-token', 'server/agent-token cannot be read'),
    },
    clockOffset: Number.isNaN(min + max) ? unexpected(field('started')) : known({ min, max }),
    etcd: etcdHealth(field),
  });
}

/** The version in the first line of `k3s --version`. */
export function installedVersion(line: string): Known<string> {
  const version = /^\S+ version (v\d\S*)/.exec(line)?.[1];
  return version === undefined ? unexpected(line) : known(version);
}

function unexpected(output: string): Known<never> {
  return unknown(firstLine(output.replace(/status=\d+ *$/, '')) || 'the probe got no response');
}

/** The messages of bash and BusyBox, with glibc and musl. Any error after connecting proves that the port is open. */
const PORT_STATES: readonly (readonly [PortState, RegExp])[] = [
  ['open', /status=0 *$|server returned error|error getting response|bad header line|reset by peer/],
  ['refused', /Connection refused/],
  ['rejected', /No route to host|unreachable|connect.*(?:Permission denied|not permitted)/],
  ['unresolved', /bad address|not known|name resolution|No address associated|does not resolve/],
  ['filtered', /status=143|timed out/],
];

export function portState(output: string): Known<PortState> {
  const [state] = PORT_STATES.find(([, pattern]) => pattern.test(output)) ?? [];
  return state === undefined ? unexpected(output) : known(state);
}

export function etcdHealth(field: (key: string) => string): Known<EtcdHealth> {
  const health = (['healthy', 'NOSPACE', 'CORRUPT'] as const).find((each) =>
    field(`etcd-${each}`).includes('"health":"true"'),
  );
  if (health !== undefined) return known(health);
  return field('etcd-healthy').includes(' 503 ') ? known('unhealthy') : unexpected(field('etcd-healthy'));
}
