// Executes the step `prepare-service` on a systemd host, and previews it for the preflight checks. plan-preparation.ts
// works out the files.

import { memoize } from '#core/cache/memoize.js';
import type { ConfigProblem } from '#core/state/role-change/config-problem.js';
import { quoteWords } from '#core/text/quoting.js';
import { checkDataDirectory, copyManifests, setManifestsAside } from '../../data-directory/manifests.js';
import { DATASTORE_PATHS } from '../../data-directory/paths.js';
import { ConfigError, HostError } from '../../remote/command.js';
import type { PrepareStep } from '../../runtime.js';
import { ensureFiles } from '../files.js';
import { JOIN_FILE, type Machine, persistentUnits, systemctl } from '../machine.js';
import { AGENT_BACKUP, restoreAgentBackup, saveAgentBackup } from './agent-backup.js';
import { dataDirectoryOf, type Preparation, type PrepareAction, planPreparation } from './plan-preparation.js';

/**
 * Configures a role as the host's provisioning tool would, from a peer or from an existing unit for that role. Writes
 * the step's join URL, except in a migration to etcd and when it restores the agent's saved files. Does not start the
 * service.
 */
export async function prepare(inspected: Machine, step: PrepareAction, peer: Machine | null): Promise<void> {
  // A migration from SQLite to etcd needs only cluster-init. No peer shows where the tool would set that flag, so it
  // stays in the join file until k3s has migrated.
  if (step.toEtcd) return ensureFiles(inspected, [{ path: JOIN_FILE, mode: '600', text: 'K3S_CLUSTER_INIT=true\n' }]);
  const running = inspected.units.find(({ runs }) => runs !== null);
  if (running !== undefined)
    throw new HostError(
      `${running.unit} is still running. Stop it with ${quoteWords('systemctl', 'stop', running.unit)}, then retry.`,
    );
  if (restoresAgent(inspected, step)) {
    await setManifestsAside(dataDirectoryOf(inspected), null);
    return restoreAgentBackup(inspected);
  }
  const datastorePaths = [DATASTORE_PATHS.etcd, DATASTORE_PATHS.sqlite].map(
    (name) => `${inspected.dataDir}/server/${name}`,
  );
  const joins = step.role === 'server' && !datastorePaths.some((path) => inspected.files.has(path));
  if (joins && step.joinUrl === '')
    throw new HostError(
      'No server is available to join, and fleet-role does not bootstrap clusters. Start an existing server, then retry.',
    );
  const { machine, files, obsoleteUnit } = await planPreparation(inspected, step, peer, joins);
  if (step.role === 'server' && persistentUnits(machine).some(({ role }) => role === 'agent'))
    await saveAgentBackup(machine, files);
  const ownData = dataDirectoryOf(machine);
  const peerData = peer && dataDirectoryOf(peer);
  if (step.role === 'agent') await setManifestsAside(ownData, peerData);
  else if (joins && peerData !== null) await copyManifests(ownData, peerData, step.wasServer === true);
  if (obsoleteUnit !== null) await systemctl(machine, 'disable', obsoleteUnit);
  await ensureFiles(machine, files);
}

/** Whether the step undoes an unfinished promotion, for which the agent's own files have been saved. */
function restoresAgent({ files }: Machine, { role }: PrepareAction): boolean {
  return role === 'agent' && files.has(AGENT_BACKUP);
}

const previewsOf = memoize((_: Machine) => new Map<string, Promise<Preparation>>());

/**
 * The token check and the configuration check need the same files. For one inspection of a host, they are read once.
 */
function previewPreparation(machine: Machine, step: PrepareStep, peer: Machine | null): Promise<Preparation> {
  const previews = previewsOf(machine);
  const key = JSON.stringify([step, peer?.host.name]);
  const preview = previews.get(key) ?? planPreparation(machine, step, peer, step.role === 'server');
  previews.set(key, preview);
  return preview;
}

/** The problems that `prepare` would meet once the old role has stopped and its datastore is set aside. */
export async function checkPreparation(
  machine: Machine,
  step: PrepareStep,
  peer: Machine | null,
): Promise<readonly ConfigProblem[]> {
  if (step.toEtcd || restoresAgent(machine, step)) return [];
  try {
    const [{ problems }, inDataDirectory] = await Promise.all([
      previewPreparation(machine, step, peer),
      checkDataDirectory(step, dataDirectoryOf(machine), peer && dataDirectoryOf(peer)),
    ]);
    return [...problems, ...inDataDirectory];
  } catch (error) {
    if (error instanceof ConfigError) return [error.problem];
    throw error;
  }
}

/** The token in the configuration that `prepare` would write; null if there is none to check. Secret. */
export async function preparedToken(machine: Machine, step: PrepareStep, peer: Machine | null): Promise<string | null> {
  if (step.toEtcd || restoresAgent(machine, step)) return null;
  try {
    return (await previewPreparation(machine, step, peer)).configuredToken;
  } catch (error) {
    // `checkPreparation` reports it.
    if (error instanceof ConfigError) return null;
    throw error;
  }
}
