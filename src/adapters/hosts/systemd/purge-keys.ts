// Lists and deletes the cluster keys that a former server has left on a systemd host. ../purge-keys.sh does both.

import type { Known } from '#core/state/observed/known.js';
import type { LeftoverKeys } from '#core/state/purge-keys.js';
import { quote } from '#core/text/quoting.js';
import { ADMIN_KUBECONFIG, keysArguments, LIST_SECONDS, PURGE_SECONDS, parseKeys } from '../purge-keys.js';
import { HostError, run } from '../remote/command.js';
import type { ConnectedHost } from '../runtime.js';
import { valueOfFlag } from './config/service-settings.js';
import { inspectMachine } from './inspect.js';
import { CONFIG_DIRECTORY, type Machine } from './machine.js';

export async function listKeys({ connection, host }: ConnectedHost): Promise<Known<LeftoverKeys>> {
  const list = async (script: string): Promise<Known<LeftoverKeys>> =>
    parseKeys(await connection.run(script, '', LIST_SECONDS));
  // Most agents have never been servers, and one command shows that.
  const found = await list(`sh ${keysArguments(host.dataDir, null)}`);
  if (found.kind === 'unknown' || found.value.paths.length === 0) return found;
  return list(scriptFor(await inspectMachine(connection, host), null));
}

export async function purgeKeys(machine: Machine, confirmed: readonly string[]): Promise<void> {
  const server = machine.units.find(({ runs }) => runs === 'server');
  if (server !== undefined) throw new HostError(`${server.unit} runs a k3s server, so nothing was deleted.`);
  await run(machine.connection, scriptFor(machine, confirmed), [], PURGE_SECONDS);
}

/**
 * Lists the keys, or deletes the `confirmed` paths. Each argument has a prefix that purge-keys.sh explains. In the
 * script, `$1` is the home directory of the SSH user, to which playbooks copy the admin kubeconfig.
 */
function scriptFor({ units, files, dataDir }: Machine, confirmed: readonly string[] | null): string {
  const paths = [
    `admin:${ADMIN_KUBECONFIG}`,
    `copy:${CONFIG_DIRECTORY}/k3s-copy.yaml`,
    'copy:/root/.kube/config',
    ...units.flatMap((unit) => valueOfFlag(unit, 'token-file') ?? []).map((path) => `token:${path}`),
    ...[...files.keys()].filter((path) => path.startsWith('/etc/')).map((path) => `config:${path}`),
  ];
  return `sh ${keysArguments(dataDir, confirmed)} ${paths.map(quote).join(' ')} "copy:$1/.kube/config"`;
}
