// Parses the value of a single input. An invalid value throws a UserError that names the input and the accepted values.

import { isUserName } from '#core/fleet/topology/connection.js';
import { hasControlCharacter } from '#core/fleet/variable-reader.js';
import { UserError } from '#core/messages/errors.js';
import { bareOption, byFrontEnd, type OptionName, optionNamed } from '#core/messages/option-names.js';
import { IGNORABLE_CHECKS } from '#core/preflight/check.js';

/** Reads the inputs that need no parser of their own. An empty input is null, or else takes the `fallback`. */
interface InputReader {
  /** Any text, trimmed. */
  text(name: OptionName): string | null;
  /** Text without line breaks or other control characters. */
  line(name: OptionName): string | null;
  choice<T extends string>(name: OptionName, choices: readonly T[], fallback: T): T;
  /** `accepted` lists the valid values in the error. */
  boolean(name: OptionName, fallback: boolean, accepted?: string): boolean;
}

export function createInputReader(readInput: (name: string) => string): InputReader {
  const text = (name: OptionName): string | null => {
    const value = readInput(name).trim();
    return value === '' ? null : value;
  };
  const line = (name: OptionName): string | null => {
    const value = text(name);
    if (value === null || !hasControlCharacter(value)) return value;
    throw new UserError(`The ${optionNamed(name)} is ${quote(value)}. Use one line without control characters.`);
  };
  const choice = <T extends string>(name: OptionName, choices: readonly T[], fallback: T): T => {
    const value = text(name);
    if (value === null) return fallback;
    const found = choices.find((candidate) => candidate === value);
    if (found === undefined)
      throw new UserError(`The ${optionNamed(name)} is ${quote(value)}. Use one of ${choices.join(', ')}.`);
    return found;
  };
  const boolean = (name: OptionName, fallback: boolean, accepted = 'true or false'): boolean => {
    const value = text(name);
    if (value === null) return fallback;
    if (/^(?:true|True|TRUE)$/.test(value)) return true;
    if (/^(?:false|False|FALSE)$/.test(value)) return false;
    throw new UserError(`The ${optionNamed(name)} is ${quote(value)}. Use ${accepted}.`);
  };
  return { text, line, choice, boolean };
}

/** Accepts a location from `k3s etcd-snapshot list`, and `HOST:PATH`, as which the record of an upgrade names one. */
export function parseSnapshotPath(value: string | null, host: string | null): string | null {
  const local = value?.startsWith(`${host}:/`) ? value.slice(`${host}:`.length) : value;
  const path = local?.replace(/^file:\/\/(?=\/)/, '') ?? null;
  if (path === null || path.startsWith('/') || !path.includes('/')) return path;
  throw new UserError(
    `The ${optionNamed('snapshot')} is ${quote(path)}. The file must be on the host to recover from: copy it there, and use its absolute path or its name in server/db/snapshots.`,
  );
}

/** The value is not quoted in the error, because it may contain a password. */
export function parseMirrorUrl(value: string | null): string | null {
  if (value === null) return null;
  const url = URL.parse(value);
  if (url !== null && /^https?:$/.test(url.protocol) && !(url.username || url.password || url.search || url.hash))
    return url.href.replace(/\/+$/, '');
  throw new UserError(
    `The ${optionNamed('k3s-mirror')} must be an http or https URL without credentials or a query, such as https://mirror.example.org/k3s. fleet-role appends /VERSION/FILE to it.`,
  );
}

export function parseParallelism(value: string): number {
  if (/^\d+$/.test(value) && Number(value) >= 1 && Number(value) <= 200) return Number(value);
  throw new UserError(`The ${optionNamed('parallelism')} is ${quote(value)}. Use a whole number from 1 to 200.`);
}

export function parseBecomePassword(value: string | null): string | null {
  if (value === null || !/[\r\n]/.test(value)) return value;
  throw new UserError(
    `The sudo password${byFrontEnd({ action: ` (${bareOption('become-password')})`, cli: '' })} has several lines. Provide only the password.`,
  );
}

export function parseUserName(value: string | null): string | null {
  if (value === null || isUserName(value)) return value;
  throw new UserError(
    `The ${optionNamed('ssh-user')} is ${quote(value)}. Use a user name of letters, digits, "_", ".", "-".`,
  );
}

export function parseList(input: OptionName, value: string | null): readonly string[] {
  const names = (value ?? '')
    .split(/[,\r\n]+/)
    .map((name) => name.trim())
    .filter((name) => name !== '');
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined)
    throw new UserError(`The ${optionNamed(input)} lists ${quote(duplicate)} twice. Remove the duplicate.`);
  return names;
}

export function parseIgnoredChecks(value: string | null): readonly string[] {
  const codes = parseList('ignore-preflight', value);
  const invalid = codes.find((code) => !IGNORABLE_CHECKS.some((each) => each === code));
  if (invalid === undefined) return codes;
  throw new UserError(
    `The ${optionNamed('ignore-preflight')} lists ${quote(invalid)}, which is not a check that can be ignored. Quorum and fencing rules always apply. Use any of ${IGNORABLE_CHECKS.join(', ')}.`,
  );
}

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600 };
/** Node.js timers overflow at 2^31 milliseconds, which is about 24 days. */
const MAX_DURATION_SECONDS = 2_000_000;

/** Parses `90`, `90s`, `5m` or `1h` into seconds. */
export function parseDuration(
  name: OptionName,
  value: string | null,
  { fallback, min }: { readonly fallback: number; readonly min: number },
): number {
  if (value === null) return fallback;
  const [, amount, unit = ''] = /^(\d{1,9})([smh]?)$/.exec(value) ?? [];
  const seconds = Number(amount) * (SECONDS_PER_UNIT[unit] ?? 1);
  if (amount !== undefined && seconds >= min && seconds <= MAX_DURATION_SECONDS) return seconds;
  throw new UserError(
    `The ${optionNamed(name)} is ${quote(value)}. Use a duration such as 600, 10m or 1h, of at least ${min}s and at most 23 days.`,
  );
}

function quote(value: string): string {
  const text = JSON.stringify(value);
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}
