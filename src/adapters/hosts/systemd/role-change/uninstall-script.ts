import { posix } from 'node:path';
import type { NamedFiles } from '../config/named-files.js';
import { findProgram, type K3sService } from '../config/settings-files.js';
import { readFiles } from '../files.js';
import type { Machine } from '../machine.js';

/** The k3s installer writes `UNIT-uninstall.sh`, which removes only that unit. Returns the edits that rename both. */
export async function renamedUninstallScript(
  { connection }: Machine,
  former: K3sService,
  service: K3sService,
): Promise<Pick<NamedFiles, 'files' | 'existing'> | null> {
  const [from, to] = [former, service].map(({ unit }) => unit.replace(/\.service$/, ''));
  const [program] = former.files.filter(({ kind }) => kind === 'command').map(findProgram);
  if (from === to || program === undefined) return null;
  const [script] = (await readFiles(connection, [`${posix.dirname(program)}/${from}-uninstall.sh`])).values();
  if (script === undefined) return null;
  // The script names the unit as the argument of these commands, and in the names of its files.
  const unitNames = /(?<=(?:disable|reset-failed|rc-update delete) )[\w-]+|[\w-]+(?=\.service|-uninstall\.sh)/g;
  const rename = (text: string): string => text.replace(unitNames, (name) => (name === from ? `${to}` : name));
  const files = [
    { path: rename(script.path), mode: script.mode, text: rename(script.text) },
    { ...script, text: null },
  ];
  return { files, existing: [script] };
}
