import { parseJoinUrl } from '../../fleet/join-urls.js';
import { known, unknown } from '../../state/observed/known.js';
import type { UrlProbe } from '../../state/observed/observation.js';
import { quote } from '../../text/quoting.js';
import { describeFailure } from '../remote/command.js';
import { type ProbeTarget, portState, REQUEST_FUNCTIONS } from './preflight.js';

const PROBE_SECONDS = 40;
/** The addresses that getent prints, or BusyBox's nslookup after those of the name server. */
const RESOLVED = /^\S+(?= +STREAM)|(?<=^Name:[\s\S]*^Address(?: \d+)?:\s+)\S+/gm;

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
  const state = portState(/^port-0 (.*)$/m.exec(result.stdout)?.[1] ?? '');
  return {
    answers: state.kind === 'known' ? known(state.value === 'open') : state,
    addresses: result.stdout.match(RESOLVED) ?? [],
  };
}
