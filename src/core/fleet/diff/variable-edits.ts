// Compares the variables of one host in two commits, and words a difference as the cause of a change.

import type { Host, Source } from '../fleet.js';
import { ENDPOINT_VARIABLES, FLAG_VARIABLES, PREFIX, ROLE_SOURCE } from '../variables.js';
import type { Cause } from './change.js';

/**
 * The edit to the first of these variables that differs between base and head for this host, or null. The collection's
 * variables are given without their prefix.
 */
export function findVariableEdit(before: Host, after: Host, shortNames: readonly string[]): Cause | null {
  const subject = after.name;
  for (const name of shortNames.flatMap((short) => listSourceNames(short, before, after))) {
    const from = before.sources.get(name);
    const to = after.sources.get(name);
    if (from?.value === to?.value) continue;
    if (to !== undefined)
      return { commit: 'head', file: to.file, line: to.line, subject, reason: describeNewValue(subject, name, to) };
    if (from !== undefined) {
      const reason = `${name} of ${subject} is no longer set${formatValue(from)}`;
      return { commit: 'base', file: from.file, line: from.line, subject, reason };
    }
  }
  return null;
}

function describeNewValue(host: string, name: string, to: Source): string {
  if (name === ROLE_SOURCE) return `${host} is now in ${to.value}`;
  // Name the source only when the file and line do not make it obvious.
  const isObvious = to.source === `host ${host}` || to.source === to.file;
  return `${name} of ${host} changed${formatValue(to)}${isObvious ? '' : ` in ${to.source}`}`;
}

/** Such as ` to server`; empty if the value may be a secret. */
function formatValue({ shown }: Source): string {
  return shown === null ? '' : ` to ${shown}`;
}

/** In the groups layout, the source that applies when the prefixed variable is not set. */
const FALLBACK_VARIABLES: Readonly<Record<string, string>> = {
  node_role: ROLE_SOURCE,
  api_port: 'api_port',
  node_address: 'ansible_host',
};

/** The keys in `Host.sources` that can supply a setting, highest precedence first. */
function listSourceNames(short: string, before: Host, after: Host): readonly string[] {
  const isFullName =
    /^(?:ansible_|k3s_|fleet_role_)/.test(short) ||
    ENDPOINT_VARIABLES.includes(short) ||
    FLAG_VARIABLES.includes(short);
  if (isFullName) return [short];
  const prefixed = PREFIX + short;
  const fallback = FALLBACK_VARIABLES[short];
  if (fallback === undefined || !after.sources.has(ROLE_SOURCE)) return [prefixed];
  const isFallbackOverridden = before.sources.has(prefixed) && after.sources.has(prefixed);
  return isFallbackOverridden ? [prefixed] : [prefixed, fallback];
}
