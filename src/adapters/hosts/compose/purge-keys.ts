// Lists and deletes the cluster keys that a former server has left on a Compose host. The shared script,
// ../purge-keys.sh, runs in a temporary container that has the server's volumes.

import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { type Known, known, unknown, valueOr } from '#core/state/observed/known.js';
import { type LeftoverKeys, NO_LEFTOVER_KEYS } from '#core/state/purge-keys.js';
import { quote } from '#core/text/quoting.js';
import { ADMIN_KUBECONFIG, keysArguments, LIST_SECONDS, PURGE_SECONDS, parseKeys } from '../purge-keys.js';
import { remoteScript } from '../remote/script.js';
import type { ConnectedHost } from '../runtime.js';
import { locateDatastore } from './datastore.js';
import { inspectProject } from './inspect-project.js';
import { CONTAINER_DATA_DIR, instanceOf, isUp, type Project, runInProject } from './project.js';

/** Where the collection's server mounts the volume to which it publishes the admin kubeconfig. */
const PUBLISHED = '/var/lib/github-runner-kubeconfig';

function defineFunctions({ definitions, volumes }: Project): string {
  const key = definitions.server?.volumes.find(({ target }) => target === PUBLISHED)?.source ?? '';
  const constants = { ADMIN_KUBECONFIG, DATA: CONTAINER_DATA_DIR, PUBLISHED, PUBLISHED_VOLUME: volumes.get(key) ?? '' };
  return remoteScript('adapters/hosts/compose/purge-keys.sh', constants);
}

export async function listKeys(own: ConnectedHost): Promise<Known<LeftoverKeys>> {
  const project = await inspectProject(own);
  const found = await runOnServerFiles(own, project, null);
  if (found.kind === 'unknown' || found.value.paths.length === 0) return found;
  // The server's service stays in the project, and takes its token from there.
  const hasToken = (project.containers.server ?? project.containers.agent)?.token === true;
  const tokenFiles = [...found.value.tokenFiles, ...(hasToken ? ['the Compose project'] : [])];
  return known({ ...found.value, tokenFiles });
}

export async function purgeKeys(
  own: ConnectedHost,
  confirmed: readonly string[],
  observed: ReachedHost,
): Promise<StepResult> {
  const project = await inspectProject(own);
  const { server } = project.containers;
  const before = valueOr(observed.services, null)?.server;
  if (server !== null && isUp(server)) {
    // A container that its guards hold runs no k3s, unless it has been restarted since it was observed.
    const isStillHeld = before?.state === 'held' && before.instance === instanceOf(server);
    if (!isStillHeld) return failed(`The server container ${server.name} is running, so nothing was deleted.`);
  }
  const result = await runOnServerFiles(own, project, confirmed);
  return result.kind === 'known' ? OK : failed(`${result.why}.`);
}

/** Lists the keys if `confirmed` is null, and otherwise deletes those paths. */
async function runOnServerFiles(
  own: ConnectedHost,
  project: Project,
  confirmed: readonly string[] | null,
): Promise<Known<LeftoverKeys>> {
  const { server, agent } = project.containers;
  const error = project.dockerError ?? project.composeError;
  // A server that was removed from the cluster has never had an agent's container.
  const container = agent ?? server;
  if (error !== null || container === null) return unknown(error ?? 'the host has no k3s container');
  const location = locateDatastore(project);
  if (location.kind === 'none') return known(NO_LEFTOVER_KEYS);
  if (location.kind === 'unreadable') return unknown(`the volume ${location.source} depends on a variable`);
  const enter =
    location.kind === 'volume' ? `in_volume ${quote(location.source)}` : `in_container ${(server ?? container).id}`;
  const token = `"token:$(variable ${container.id} K3S_TOKEN_FILE)"`;
  const lines: string[] = [];
  // The admin kubeconfig is in the server container's own file system, which a temporary container cannot mount.
  if (server && confirmed === null) lines.push(`list_kubeconfig ${server.id}`);
  if (server && confirmed?.includes(ADMIN_KUBECONFIG)) lines.push(`empty_kubeconfig ${server.id} || exit 1`);
  const access = confirmed === null ? ':ro' : '';
  lines.push(`${enter} '${access}' ${quote(container.image)} ${keysArguments(CONTAINER_DATA_DIR, confirmed)} ${token}`);
  const seconds = confirmed === null ? LIST_SECONDS : PURGE_SECONDS;
  return parseKeys(await runInProject(own, defineFunctions(project) + lines.join('\n'), seconds));
}
