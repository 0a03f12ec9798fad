// Measures a host for the preflight checks: which ports of other hosts it reaches, its free disk space, its clock, its
// k3s version, the digests of its tokens and the health of its etcd member. The script prints one `KEY VALUE` per line.

import { parseK3sVersion } from '#core/fleet/k3s-version.js';
import { type Known, known, notRunning, unknown, valueOr } from '#core/state/observed/known.js';
import {
  type Endpoint,
  type EtcdHealth,
  formatEndpoint,
  type HostEvidence,
  type PortState,
} from '#core/state/observed/preflight-evidence.js';
import { quote } from '#core/text/quoting.js';
import { describeFailure } from '../remote/command.js';
import { firstLine } from '../remote/output.js';
import { remoteScript } from '../remote/script.js';
import type { Connection } from '../ssh/connection.js';
import { parseTokenDigest, TOKEN_DIGEST } from './token-digest.js';

export interface ProbeRequest {
  readonly endpoints: readonly Endpoint[];
  /** Also query the health of this host's etcd member. */
  readonly etcd: boolean;
  /** Leaves the installed version unknown, which saves a start of k3s. */
  readonly skipsVersion?: boolean;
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

const PREFLIGHT_SECONDS = 90;
/** The errors of `docker exec`. */
const CONTAINER_DOWN = /is restarting|is not running/;

export const REQUEST_FUNCTIONS = remoteScript('adapters/hosts/probes/requests.sh');

const INSPECT_INSTALLATION = remoteScript('adapters/hosts/probes/preflight.sh');

/** Includes `REQUEST_FUNCTIONS`. `$1` is the data directory. */
export const ETCD_FUNCTIONS = REQUEST_FUNCTIONS + remoteScript('adapters/hosts/probes/etcd.sh');

function buildProbeScript({ endpoints, etcd }: ProbeRequest): string {
  const targets = endpoints.map(({ host, port }, index) => `${index} ${quote(host)} ${port}`);
  const lines = [
    'echo "started $(date +%s)"',
    etcd ? ETCD_FUNCTIONS : REQUEST_FUNCTIONS,
    targets.length > 0 ? 'errors_before=$(icmp_errors)' : '',
    `ports=$(${targets.map((target) => `port ${target} & `).join('')}wait)`,
    `printf '%s\\n' "$ports"`,
  ];
  if (targets.length > 0) {
    // A firewall's rejection looks like a closed port, but raises the kernel's counter of ICMP errors. If that has not
    // moved, no connection was rejected. Otherwise they are tried again one at a time, because they share the counter.
    lines.push('[ "$errors_before" != "$(icmp_errors)" ] || ports=', ...targets.map((target) => `recheck ${target}`));
  }
  lines.push(TOKEN_DIGEST, INSPECT_INSTALLATION, etcd ? 'etcd_health' : '', 'echo "finished $(date +%s)"');
  return lines.join('\n');
}

/** Gathers a host's evidence for the preflight checks in one remote command, which writes nothing. */
export async function probeHost(target: ProbeTarget, request: ProbeRequest): Promise<Known<HostEvidence>> {
  const program = request.skipsVersion ? '' : target.program;
  const command = [...target.execPrefix, 'sh', '-c', buildProbeScript(request), 'sh', target.dataDir, program];
  const sent = request.clock();
  const result = await target.connection.run(command.map(quote).join(' '), '', PREFLIGHT_SECONDS);
  const received = request.clock();
  if (result.kind === 'exited' && CONTAINER_DOWN.test(result.stderr)) return notRunning(describeFailure(result));
  if (result.kind !== 'done') return unknown(describeFailure(result));
  const fields = new Map([...result.stdout.matchAll(/^(\S+) (.*)$/gm)].map(([, key, value]) => [key, value]));
  const field = (key: string): string => fields.get(key) ?? '';
  const ports = request.endpoints.map((endpoint, index): [string, Known<PortState>] => [
    formatEndpoint(endpoint),
    fields.has(`rejected-${index}`) ? known('rejected') : portState(field(`port-${index}`)),
  ]);
  // In the output of `df -Pk`, the free space precedes the percentage.
  const free = / (-?\d+) +\d+% /.exec(field('disk'))?.[1];
  // The bounds of the clock offset. The script ran between `sent` and `received`, and `date` rounds down to a second.
  const min = Number.parseInt(field('finished'), 10) * 1000 - received;
  const max = (Number.parseInt(field('started'), 10) + 1) * 1000 - sent;
  const etcd = etcdHealth(field);
  const isEtcdClosed = valueOr(portState(field('etcd-healthy')), null) === 'refused';
  return known({
    ports: new Map(ports),
    disk:
      free === undefined ? unexpected(field('disk')) : known({ path: field('path'), freeBytes: Number(free) * 1024 }),
    datastoreBytes: (Number.parseInt(field('datastore'), 10) || 0) * 1024,
    version: installedVersion(field('version')),
    usesCgroupV1: field('cgroup') === 'v1',
    tokens: {
      server: parseTokenDigest(result.stdout, 'token', 'server/token cannot be read'),
      agent: parseTokenDigest(result.stdout, 'agent-token', 'server/agent-token cannot be read'),
    },
    clockOffset: Number.isNaN(min + max) ? unexpected(field('started')) : known({ min, max }),
    etcd: etcd.kind === 'unknown' && isEtcdClosed ? notRunning(etcd.why) : etcd,
  });
}

/** The version in the first line of `k3s --version`. */
export function installedVersion(line: string): Known<string> {
  const version = /^\S+ version (\S+)/.exec(line)?.[1];
  return version === undefined || parseK3sVersion(version) === null ? unexpected(line) : known(version);
}

/** An unknown value whose reason is the probe's own output. */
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

/**
 * Reads the lines of `etcd_health`, which asks /health first plainly and then without each alarm. The first healthy
 * answer therefore names the alarm, if there is one.
 */
export function etcdHealth(field: (key: string) => string): Known<EtcdHealth> {
  const health = (['healthy', 'NOSPACE', 'CORRUPT'] as const).find((each) =>
    field(`etcd-${each}`).includes('"health":"true"'),
  );
  if (health !== undefined) return known(health);
  return field('etcd-healthy').includes(' 503 ') ? known('unhealthy') : unexpected(field('etcd-healthy'));
}
