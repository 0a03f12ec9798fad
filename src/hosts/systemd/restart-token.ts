import type { Role } from '../../fleet/fleet.js';
import { type Known, unknown } from '../../state/observation.js';
import type { TokenDigest } from '../../state/preflight-evidence.js';
import { rememberSecret } from '../redact.js';
import { digestOfToken } from '../token-digest.js';
import { isInRuntimeDirectory, isNamedBeforeStart } from './created-at-start.js';
import { settingsOf, valueOfFlag } from './derive-config.js';
import { readFiles } from './files.js';
import type { Machine } from './machine.js';
import { joinFileOf, persistentUnits } from './prepare.js';

/** The token with which an existing unit will start; null if it has none, and so uses the one that k3s has stored. */
export async function restartToken(machine: Machine, role: Role): Promise<Known<TokenDigest> | null> {
  const units = persistentUnits(machine).filter((each) => each.role === role);
  const unit = units.find(({ runs }) => runs === role) ?? units.at(-1);
  if (unit === undefined) return null;
  const isWrittenAtStart = (path: string): boolean =>
    isInRuntimeDirectory(unit, path) || isNamedBeforeStart(unit, path);
  const path = valueOfFlag(unit, 'token-file');
  if (path) {
    if (isWrittenAtStart(path)) return unknown('the unit writes it when it starts');
    const text = path.startsWith('/') ? (await readFiles(machine.connection, [path])).get(path)?.text : undefined;
    rememberSecret('token', text?.trim() ?? '');
    return text === undefined ? unknown('its token file could not be read') : digestOfToken(text);
  }
  const setting = settingsOf(unit).findLast(({ flag }) => flag === 'token');
  const source = unit.files.find(({ settings }) => settings.some((each) => each === setting));
  // The join file overrides the unit's environment.
  const joinToken = (source?.kind ?? 'environment') === 'environment' ? joinFileOf(machine).token : null;
  if (joinToken !== null) return digestOfToken(joinToken);
  const token = setting?.values.at(-1);
  if (setting === undefined || !token) return null;
  if (source !== undefined && isWrittenAtStart(source.path)) return unknown('the unit writes it when it starts');
  const hasVariables = unit.files.at(-1)?.settings.some(({ text }) => /\s\$\w/.test(text));
  const isExpanded = source?.kind !== 'config' && source?.kind !== 'environment' && /[$%]/.test(token);
  return hasVariables || isExpanded || !setting.text.includes(token)
    ? unknown('it depends on variables or escape sequences')
    : digestOfToken(token);
}
