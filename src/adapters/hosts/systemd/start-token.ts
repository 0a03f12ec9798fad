// Finds the token with which a unit will start, so that a preflight check can compare it with the cluster's before k3s
// is stopped. Only a digest is returned, with the file in which a wrong token has to be corrected.

import { isDeepStrictEqual } from 'node:util';
import type { Role } from '#core/fleet/fleet.js';
import { unknown } from '#core/state/observed/known.js';
import type { StartEvidence } from '#core/state/observed/preflight-evidence.js';
import { digestOfToken } from '../probes/token-digest.js';
import { rememberSecret } from '../remote/redact-secrets.js';
import type { PrepareStep } from '../runtime.js';
import { isInRuntimeDirectory, isNamedBeforeStart } from './config/created-at-start.js';
import { settingsOf, valueOfFlag } from './config/service-settings.js';
import { readFiles } from './files.js';
import { parseJoinFile } from './join-urls/settings.js';
import { JOIN_FILE, type Machine, persistentUnits } from './machine.js';
import { preparedToken } from './role-change/prepare.js';

type TokenEvidence = Pick<StartEvidence, 'token' | 'tokenSource'>;

/** The token with which an existing unit will start; null if it has none, and so uses the one that k3s has stored. */
export async function restartToken(machine: Machine, role: Role): Promise<TokenEvidence> {
  const units = persistentUnits(machine).filter((each) => each.role === role);
  const unit = units.find(({ runs }) => runs === role) ?? units.at(-1);
  if (unit === undefined) return { token: null };
  const foundIn = (path: string, token: string): TokenEvidence => ({
    token: digestOfToken(token),
    tokenSource: { host: machine.host.name, path },
  });
  const isWrittenAtStart = (path: string): boolean =>
    isInRuntimeDirectory(unit, path) || isNamedBeforeStart(unit, path);

  // A token file takes precedence over a token.
  const path = valueOfFlag(unit, 'token-file');
  if (path) {
    if (isWrittenAtStart(path)) return { token: unknown('the unit writes it when it starts') };
    const text = path.startsWith('/') ? (await readFiles(machine.connection, [path])).get(path)?.text : undefined;
    rememberSecret('token', text?.trim() ?? '');
    return text === undefined ? { token: unknown('its token file could not be read') } : foundIn(path, text);
  }

  const setting = settingsOf(unit).findLast(({ flag }) => flag === 'token');
  // Undefined if the token is in an `Environment=` line of the unit, or nowhere.
  const source = unit.files.find(({ settings }) => settings.some((each) => each === setting));
  // The join file overrides the unit's environment.
  const joinToken = (source?.kind ?? 'environment') === 'environment' ? parseJoinFile(machine).token : null;
  if (joinToken !== null) return foundIn(JOIN_FILE, joinToken);
  const token = setting?.values.at(-1);
  if (setting === undefined || !token) return { token: null };
  if (source !== undefined && isWrittenAtStart(source.path))
    return { token: unknown('the unit writes it when it starts') };
  // systemd expands variables in the unit, and one on the command line could even add another --token.
  const hasVariables = unit.files.at(-1)?.settings.some(({ text }) => /\s\$\w/.test(text));
  const isInUnit = source?.kind !== 'config' && source?.kind !== 'environment';
  const isExpanded = isInUnit && /[$%]/.test(token);
  const isEscaped = !setting.text.includes(token);
  if (hasVariables || isExpanded || isEscaped) return { token: unknown('it depends on variables or escape sequences') };
  return foundIn(source?.path ?? unit.path, token);
}

/** The token with which a new role will start. A wrong one has to be corrected on the peer if it comes from there. */
export async function newRoleToken(machine: Machine, step: PrepareStep, peer: Machine | null): Promise<TokenEvidence> {
  const text = await preparedToken(machine, step, peer);
  if (text === null) return { token: null };
  const token = digestOfToken(text);
  const ofPeer = peer === null ? null : await restartToken(peer, step.role);
  return ofPeer !== null && isDeepStrictEqual(ofPeer.token, token) ? ofPeer : { token };
}
