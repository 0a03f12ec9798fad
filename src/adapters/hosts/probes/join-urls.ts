import { parseJoinUrl } from '#core/fleet/join-urls.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { UrlProbe } from '#core/state/observed/observation.js';
import { quote } from '#core/text/quoting.js';
import { describeFailure } from '../remote/command.js';
import { fieldIn } from '../remote/output.js';
import type { Connection } from '../ssh/connection.js';
import { type ProbeTarget, portState, REQUEST_FUNCTIONS } from './preflight.js';

const PROBE_SECONDS = 40;
/** The addresses that getent prints, or BusyBox's nslookup after those of the name server. */
const RESOLVED = /^\S+(?= +STREAM)|(?<=^Name:[\s\S]*^Address(?: \d+)?:\s+)\S+/gm;
/** What kubectl prints once it has sent the request, unlike for a missing or unreadable kubeconfig. */
const NO_READY_API =
  /Unable to connect to the server|connection to the server|Error from server|logged in to the server/;

/** Opens a TCP connection to a join URL from where k3s runs. No credentials are sent. */
export async function reachUrl(
  { connection, execPrefix }: Pick<ProbeTarget, 'connection' | 'execPrefix'>,
  url: string,
): Promise<UrlProbe> {
  const target = parseJoinUrl(url);
  if (target === null) return { answers: known(false), addresses: [] };
  const script = `${REQUEST_FUNCTIONS}\nport 0 "$1" "$2"\nlimited getent ahosts "$1"\ncommand -v getent || limited nslookup "$1"\nexit 0`;
  const command = [...execPrefix, 'sh', '-c', script, 'sh', target.host, String(target.port)];
  const result = await connection.run(command.map(quote).join(' '), '', PROBE_SECONDS);
  if (result.kind !== 'done') return { answers: unknown(describeFailure(result)), addresses: [] };
  const state = portState(fieldIn(result.stdout, 'port-0'));
  return {
    answers: state.kind === 'known' ? known(state.value === 'open') : state,
    addresses: result.stdout.match(RESOLVED) ?? [],
  };
}

/**
 * An open port would not show that a cluster works, because a load balancer or a server without quorum accepts
 * connections too. The kubelet's credentials may read `/readyz`, which includes etcd.
 */
export async function reachesApi(
  connection: Connection,
  { kubectl, dataDir }: { readonly kubectl: readonly string[]; readonly dataDir: string },
  url: string | null,
): Promise<Known<boolean>> {
  const options = [`--kubeconfig=${dataDir}/agent/kubelet.kubeconfig`, '--request-timeout=5s'];
  if (url !== null) options.push(`--server=${url}`);
  const command = [...kubectl, ...options, 'get', '--raw', '/readyz'];
  const result = await connection.run(command.map(quote).join(' '), '', PROBE_SECONDS);
  if (result.kind === 'done') return known(true);
  const hasAsked = result.kind === 'exited' && NO_READY_API.test(result.stderr);
  return hasAsked ? known(false) : unknown(describeFailure(result));
}
