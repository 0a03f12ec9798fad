import type { Host } from '#core/fleet/fleet.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import { quote } from '#core/text/quoting.js';
import { describeFailure } from '../remote/command.js';
import { remoteScript } from '../remote/script.js';
import type { Connection } from '../ssh/connection.js';
import { ETCD_FUNCTIONS } from './preflight.js';

const SCRIPT = ETCD_FUNCTIONS + remoteScript('adapters/hosts/probes/metrics.sh');

/** Reads raw metrics for `core/etcd-fitness`. `execPrefix` runs the script in the k3s container, if there is one. */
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
