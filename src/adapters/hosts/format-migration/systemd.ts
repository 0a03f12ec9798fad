// Upgrades a systemd host from stored format 1. See docs/development/stored-formats.md.

import { run } from '../remote/command.js';
import { filesOf, valueOfFlag } from '../systemd/config/service-settings.js';
import type { TextFile } from '../systemd/config/settings-files.js';
import { ensureFiles } from '../systemd/files.js';
import { buildJoinFile, parseJoinFile, withJoinUrl } from '../systemd/join-urls/settings.js';
import { JOIN_FILE, type Machine, persistentUnits, ROLE_DIRECTORY, systemctl } from '../systemd/machine.js';

const ENVIRONMENT_FILE = `${ROLE_DIRECTORY}/k3s.env`;
const ROLE_FILE = `${ROLE_DIRECTORY}/role`;
/** The enablement state of k3s.service before an unfinished demotion disabled it. */
const POLICY_FILE = `${ROLE_DIRECTORY}/restart-policy`;
const DROP_INS = ['k3s', 'k3s-agent', 'k3s-'].map((unit) => `/etc/systemd/system/${unit}.service.d/fleet-role.conf`);
const OBSOLETE = [POLICY_FILE, `${ROLE_DIRECTORY}/join-url`, ENVIRONMENT_FILE, `${ROLE_DIRECTORY}/node-entrypoint.sh`];

/** Whether the host is in format 1 or partly upgraded. */
export function needsUpgrade(machine: Machine): boolean {
  return findOldDropIns(machine).length > 0 || filterRemovable(machine, OBSOLETE).length > 0;
}

/** The units have both the collection's condition and fleet-role's, and no role passes both. */
export function hasConflictingRoleFiles(machine: Machine): boolean {
  const [own, theirs] = [ROLE_FILE, machine.roleFile].map((path) => machine.files.get(path)?.text?.trim());
  return own !== undefined && own !== theirs && findOldDropIns(machine).length > 0;
}

/**
 * Replaces format 1 with `guards` (the condition script first, then its drop-ins) without restarting k3s.
 *
 * The order makes every intermediate state safe, with or without a reboot: the join URL is in its new place before a
 * drop-in stops loading k3s.env, the script accepts the arguments of both formats, and the old files are deleted only
 * after systemd has reloaded. Until then `needsUpgrade` stays true, so the next run finishes an interrupted upgrade.
 */
export async function upgrade(machine: Machine, guards: readonly TextFile[]): Promise<void> {
  const { files, hasCollectionGuards, roleFile, units } = machine;
  const dropIns = findOldDropIns(machine);
  // Units with their own condition get no drop-in, so a restriction in the old role file has to move to theirs.
  const fence = hasConflictingRoleFiles(machine) ? [{ path: roleFile, mode: '644', text: 'nobody' }] : [];
  const replacements = hasCollectionGuards ? fence : guards;
  const replaced = new Set(replacements.map(({ path }) => path));
  const removed = dropIns.filter((path) => !replaced.has(path));
  await ensureFiles(machine, [...joinSettings(machine), ...replacements, ...removed.map(deletion)]);
  // An interrupted run may have written every file without reloading.
  await run(machine.connection, 'systemctl daemon-reload');

  const server = units.find(({ runs }) => runs === 'server');
  if (server !== undefined && files.get(POLICY_FILE)?.text?.trim() === 'enabled') {
    await systemctl(machine, 'enable', server.unit);
  }
  const unused = hasCollectionGuards ? [ROLE_FILE, `${ROLE_DIRECTORY}/fleet-role-is.sh`] : [];
  await ensureFiles(machine, filterRemovable(machine, [...unused, ...OBSOLETE]).map(deletion));
}

/** The files that give each unit the join URL it has now, once k3s.env no longer overrides its own settings. */
function joinSettings(machine: Machine): readonly TextFile[] {
  return persistentUnits(machine).flatMap((unit) => {
    const own = { ...unit, files: unit.files.filter(({ path }) => path !== ENVIRONMENT_FILE) };
    const url = valueOfFlag(unit, 'server');
    if (url === null || own.files.length === unit.files.length) return [];
    const updated = valueOfFlag(own, 'server') === url ? null : withJoinUrl(own, url, false);
    const usesJoinFile = unit.role === 'server' && !machine.hasCollectionGuards;
    const files = updated === null ? [] : filesOf(updated);
    return usesJoinFile ? [...files, buildJoinFile(url, parseJoinFile(machine).token)] : files;
  });
}

/**
 * The drop-ins of format 1, which load k3s.env. On the collection's units, which have their own condition, a current
 * drop-in is obsolete too: it fenced the host before the collection installed them.
 */
function findOldDropIns({ files, hasCollectionGuards }: Machine): readonly string[] {
  const telltaleFiles = hasCollectionGuards ? [ENVIRONMENT_FILE, JOIN_FILE] : [ENVIRONMENT_FILE];
  return DROP_INS.filter((path) => telltaleFiles.some((file) => files.get(path)?.text?.includes(file)));
}

/** The paths that exist and that no unit file or drop-in of the operator refers to. */
function filterRemovable({ files, units }: Machine, paths: readonly string[]): readonly string[] {
  const texts = units.flatMap(filesOf).flatMap(({ path, text }) => (path.includes('/systemd/') ? (text ?? []) : []));
  return paths.filter((path) => files.has(path) && !texts.some((text) => text.includes(path)));
}

function deletion(path: string): TextFile {
  return { path, mode: '600', text: null };
}
