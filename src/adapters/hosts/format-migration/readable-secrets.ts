// Repairs the files in which earlier releases left a secret readable. See docs/development/stored-formats.md.
//
// Those releases kept the mode of a file that they overwrote, and did not record which files they wrote. Provisioning
// tools leave readable secrets as well, and restore those modes at every run. So only a host whose role was changed is
// examined, and only once: k3s-ansible may make config.yaml readable again without causing drift.

import { AGENT_PODS, DEMOTED_DATASTORE } from '../data-directory/paths.js';
import { planNamedFiles } from '../systemd/config/named-files.js';
import { holdsSecret, isPrivate } from '../systemd/config/secrets.js';
import { filesOf, valueOfFlag } from '../systemd/config/service-settings.js';
import type { TextFile } from '../systemd/config/settings-files.js';
import { ensureFiles, makePrivate } from '../systemd/files.js';
import { type Machine, persistentUnits, SECRETS_CHECKED_FILE, type Unit } from '../systemd/machine.js';

const CHECKED: TextFile = { path: SECRETS_CHECKED_FILE, mode: '644', text: '' };

/** The paths that `protectSecrets` would make private. */
export async function readableSecrets(machine: Machine): Promise<readonly string[]> {
  const { files, dataDir, roleFile, user } = machine;
  const hasChangedRole = [DEMOTED_DATASTORE, AGENT_PODS].some((name) => files.has(`${dataDir}/${name}`));
  if (user !== 'root' || files.has(CHECKED.path) || !files.has(roleFile) || !hasChangedRole) return [];
  const found = await Promise.all(
    persistentUnits(machine).map(async (unit) => {
      const { existing, secrets } = await planNamedFiles(unit, machine, null, false);
      return [
        ...settingsFilesOf(unit).filter(({ text }) => holdsSecret(text ?? '')),
        ...existing.filter(({ path }) => secrets.includes(path)),
      ];
    }),
  );
  return [...new Set(found.flat().flatMap((file) => (isPrivate(file) ? [] : file.path)))];
}

/** Excludes the unit and its drop-ins, which systemd shows to every user whatever their mode. */
function settingsFilesOf(unit: Unit): readonly TextFile[] {
  // This token file belongs to PyratLabs/ansible-role-k3s. The role then also renders config.yaml, and would restart
  // k3s to restore its mode. The agent that those releases derived without a peer has no token file.
  const isRendered = valueOfFlag(unit, 'token-file')?.endsWith('/cluster-token') === true;
  const files = unit.files.filter(({ kind }) => kind === 'environment' || (kind === 'config' && !isRendered));
  return filesOf({ ...unit, files, others: [] });
}

/** Changes only modes, so k3s keeps running. */
export async function protectSecrets(machine: Machine): Promise<void> {
  await makePrivate(machine.connection, await readableSecrets(machine));
  await ensureFiles(machine, [CHECKED]);
}

/**
 * The marker to write with a new role file, so that this release's role change is not taken for an earlier release's.
 * While an earlier one's files still need the repair, no marker is returned.
 */
export async function secretsCheckedFile(machine: Machine): Promise<readonly TextFile[]> {
  return (await readableSecrets(machine)).length === 0 ? [CHECKED] : [];
}
