// Saves an agent's files before a promotion overwrites them, so that a rollback restores exactly that agent.

import { HostError, run } from '../../remote/command.js';
import type { TextFile } from '../config/settings-files.js';
import { ensureFiles, readFiles } from '../files.js';
import { type Machine, ROLE_DIRECTORY, systemctl } from '../machine.js';

/** The previous contents of every file that an unfinished promotion changed. It can hold the agent's token. */
export const AGENT_BACKUP = `${ROLE_DIRECTORY}/agent-backup.json`;
/** The change that deletes the backup. */
export const NO_AGENT_BACKUP: TextFile = { path: AGENT_BACKUP, mode: '600', text: null };

/** Saves the files that `changes` is about to replace or delete. A resumed promotion keeps the first saved version. */
export async function saveAgentBackup(machine: Machine, changes: readonly TextFile[]): Promise<void> {
  const saved = readBackup(machine);
  const unsaved = changes.filter(({ path }) => !saved.some((file) => file.path === path));
  const current = await readFiles(
    machine.connection,
    unsaved.map(({ path }) => path),
  );
  const originals = unsaved.flatMap(({ path, mode, text }) => {
    const original = current.get(path) ?? { path, mode, text: null };
    return original.text === text ? [] : original;
  });
  await ensureFiles(machine, [{ ...NO_AGENT_BACKUP, text: JSON.stringify([...saved, ...originals]) }]);
}

/** Puts the saved files back, and discards the backup last. */
export async function restoreAgentBackup(machine: Machine): Promise<void> {
  // A null text stands for a file that the promotion created. Those are deleted only after the others have been
  // restored, so that the host has a k3s unit at every moment.
  const saved = readBackup(machine).toSorted((a, b) => Number(a.text === null) - Number(b.text === null));
  const added = machine.units.filter((unit) => saved.some(({ path, text }) => path === unit.path && text === null));
  for (const { unit } of added) await systemctl(machine, 'disable', unit);
  const files = await readFiles(
    machine.connection,
    saved.map(({ path }) => path),
  );
  await ensureFiles({ ...machine, files }, saved);
  // An earlier run may have been interrupted between writing the units and reloading them.
  await run(machine.connection, 'systemctl daemon-reload');
  await ensureFiles(machine, [NO_AGENT_BACKUP]);
}

function readBackup({ files, host }: Machine): readonly TextFile[] {
  try {
    return [...JSON.parse(files.get(AGENT_BACKUP)?.text ?? '[]')];
  } catch {
    throw new HostError(
      `${AGENT_BACKUP} on ${host.name} is damaged. Move it away and retry. The configuration is then copied from another node.`,
    );
  }
}
