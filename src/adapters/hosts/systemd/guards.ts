// Installs, checks and removes the guards of a systemd host.
//
// The guards are one script and a drop-in for each k3s unit, whose ExecCondition runs that script. If the role file
// does not allow the unit's role, systemd skips the start. The collection's units have such a condition of their own,
// so fleet-role installs nothing there.

import { asset } from '#assets.js';
import { quoteWords } from '#core/text/quoting.js';
import { isReleased } from '../format-migration/released.js';
import { needsUpgrade, upgrade } from '../format-migration/systemd.js';
import { RECOVERY_FILES } from '../recovery/files.js';
import { HostError, run } from '../remote/command.js';
import type { TextFile } from './config/settings-files.js';
import { ensureFiles } from './files.js';
import { inspectMachine } from './inspect.js';
import {
  JOIN_FILE,
  type Machine,
  persistentUnits,
  ROLE_DIRECTORY,
  SECRETS_CHECKED_FILE,
  systemctl,
  type Unit,
} from './machine.js';
import { AGENT_BACKUP } from './role-change/agent-backup.js';

/** Holds the identity of the host's cluster, which is the UID of kube-system. */
export const IDENTITY_FILE = `${ROLE_DIRECTORY}/cluster`;
/** Exists from the time when the identity is recorded on SQLite until the migration to etcd is complete. */
export const SQLITE_FILE = `${ROLE_DIRECTORY}/sqlite`;
/** On an eligible host, the role that fleet-role last wrote. The collection's controller changes only the role file. */
export const APPLIED_ROLE_FILE = `${ROLE_DIRECTORY}/applied-role`;
const GUARD_SCRIPT = `${ROLE_DIRECTORY}/fleet-role-is.sh`;

/** Whether systemd has loaded a guard for this unit, of any release. */
export function isGuarded({ properties }: Unit): boolean {
  return properties.get('ExecCondition')?.includes('fleet-role-is') === true;
}

/** Whether the host has the guard files of this release, or the collection's guards. */
export function hasGuards(machine: Machine): boolean {
  if (needsUpgrade(machine)) return false;
  return (
    machine.hasCollectionGuards ||
    buildGuardFiles(machine).every(({ path, text }) => machine.files.get(path)?.text === text)
  );
}

/** Where the host's guards are neither this release's nor an earlier one's. */
export function listGuardDifferences(machine: Machine): readonly string[] {
  const { files, units, dataDir, hasCollectionGuards } = machine;
  if (hasCollectionGuards) return [];
  const current = buildGuardFiles(machine);
  // Format 1 had a drop-in for each existing unit, and none for future units.
  const paths = needsUpgrade(machine)
    ? [GUARD_SCRIPT, ...units.map(({ unit }) => dropInPath(unit))]
    : current.map(({ path }) => path);
  return paths.flatMap((path) => {
    const text = files.get(path)?.text;
    if (text == null) return `${path} is missing`;
    const isCurrent = current.some((file) => file.path === path && file.text === text);
    // A released drop-in is known by the hash of its template, which has a placeholder for the data directory.
    const templates = [text, text.replaceAll(escapeForUnit(dataDir), '@DATA_DIR@')];
    return isCurrent || templates.some((each) => isReleased(path, each)) ? [] : `${path} was modified`;
  });
}

function dropInPath(unit: string): string {
  return `/etc/systemd/system/${unit}.d/fleet-role.conf`;
}

/** In a quoted word, systemd needs `\` and `"` escaped, and `%` and `$` doubled. */
function escapeForUnit(text: string): string {
  return text.replace(/[\\"]/g, '\\$&').replace(/[%$]/g, '$&$&');
}

/** The guard script and drop-ins for current and future k3s units. `k3s-.service.d` applies to every `k3s-*` unit. */
function buildGuardFiles({ units, dataDir }: Machine): readonly TextFile[] {
  const text = asset('node/systemd/fleet-role.conf').replace('@DATA_DIR@', () => escapeForUnit(dataDir));
  const names = [
    'k3s.service',
    'k3s-.service',
    ...units.map(({ unit }) => unit).filter((name) => !/^k3s[-.]/.test(name)),
  ];
  return [
    { path: GUARD_SCRIPT, mode: '755', text: asset('node/fleet-role-is.sh') },
    ...names.map((name) => ({ path: dropInPath(name), mode: '644', text })),
  ];
}

/** Upgrades a host that is in an earlier stored format, and returns its state afterwards. */
export async function upgradeIfNeeded(machine: Machine): Promise<Machine> {
  if (!needsUpgrade(machine)) return machine;
  await upgrade(machine, buildGuardFiles(machine));
  return inspectMachine(machine.connection, machine.host);
}

export async function installGuards(found: Machine): Promise<void> {
  const machine = await upgradeIfNeeded(found);
  if (machine.hasCollectionGuards) return;
  await ensureFiles(machine, buildGuardFiles(machine));
  // Always reload, because an earlier run may have been interrupted after writing the files.
  await run(machine.connection, 'systemctl daemon-reload');
  const { units } = await inspectMachine(machine.connection, machine.host);
  const unit = units.find((each) => !isGuarded(each))?.unit;
  if (unit !== undefined)
    throw new HostError(
      `The guards of ${unit} are not active. Run ${quoteWords('systemctl', 'cat', unit)} and look for a drop-in that resets ExecCondition.`,
    );
}

/** The files to remove when a host is no longer managed. Excludes the collection's guards and role file. */
export function managedPaths(machine: Machine): readonly string[] {
  const guards = machine.hasCollectionGuards
    ? []
    : [...buildGuardFiles(machine).map(({ path }) => path), machine.roleFile];
  const recovery = RECOVERY_FILES.map((name) => `${ROLE_DIRECTORY}/${name}`);
  const records = [APPLIED_ROLE_FILE, SECRETS_CHECKED_FILE, IDENTITY_FILE, SQLITE_FILE];
  return [...guards, ...recovery, JOIN_FILE, AGENT_BACKUP, ...records];
}

export async function removeGuards(machine: Machine): Promise<void> {
  const files = managedPaths(machine).map((path) => ({ path, mode: '600', text: null }));
  // k3s cannot start while a loaded drop-in calls a missing script, so the drop-ins go first. The reload is
  // unconditional because an earlier run may have been interrupted just before it.
  const isDropIn = ({ path }: TextFile): boolean => path.includes('.service.d/');
  await ensureFiles(machine, files.filter(isDropIn));
  await run(machine.connection, 'systemctl daemon-reload');
  await ensureFiles(
    machine,
    files.filter((file) => !isDropIn(file)),
  );
  const running = persistentUnits(machine).find(({ runs }) => runs !== null);
  if (running !== undefined) await systemctl(machine, 'enable', running.unit);
}
