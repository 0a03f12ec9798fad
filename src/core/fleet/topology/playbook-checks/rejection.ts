// The playbook of exadev.github_runner asserts its settings before it changes a host, and many of those assertions
// depend on roles. A demoted host with `regrade: true`, for example, works until the next playbook run fails on it.
// The files in this directory find such settings, and each warning gives the line to change.

import type { SourceLocation, Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import type { Host } from '../../fleet.js';
import type { VariableReader } from '../../variable-reader.js';
import { PREFIX } from '../../variables.js';

export interface CheckedHost extends Host {
  /** Reports no problems. A value that it cannot resolve is not checked. */
  readonly reader: VariableReader;
}

export type Literal = boolean | number | string | readonly string[];

/** A variable as it is written at this location. On an INI host line, only Python's spelling gives a boolean. */
export function formatAssignment({ file }: SourceLocation, name: string, value: Literal): string {
  const json = JSON.stringify(value);
  if (/\.(?:ya?ml|json)$|(?:^|\/)(?:host|group)_vars\//.test(file ?? '')) return `${name}: ${json}`;
  if (typeof value === 'boolean') return `${name}=${value ? 'True' : 'False'}`;
  return `${name}=${Array.isArray(value) ? `'${json}'` : json}`;
}

/** `reason` is a clause, and `fix` is a sentence without its full stop. */
export function rejection(location: SourceLocation, hosts: readonly string[], reason: string, fix: string): Warning {
  const message = `The exadev.github_runner playbook would fail because ${reason}. ${fix}.`;
  return { code: 'collection-rejects', message, ...location, hosts };
}

/** A change to one variable of some hosts. */
export interface HostFix {
  /** The variable, without the prefix. */
  readonly short: string;
  readonly reason: (names: string) => string;
  /** The value to set, or the advice if only the user knows the value. */
  readonly value: Literal | ((names: string) => string);
}

/**
 * Warns that `hosts` need the fix. A host with a line of its own for the variable gets a warning at that line. A line
 * that other hosts of `all` also use must stay as it is, so the remaining hosts share one warning at the first one's
 * entry, where a host variable would override that line.
 */
export function rejectHosts(all: readonly CheckedHost[], hosts: readonly CheckedHost[], fix: HostFix): Warning[] {
  if (hosts.length === 0) return [];
  const name = PREFIX + fix.short;
  const users = Map.groupBy(all, (host) => lineOf(host, name));
  // The reader locates a variable that no line sets at the host's entry.
  const hasOwnLine = (host: CheckedHost): boolean =>
    host.reader.location(name) !== host.location && users.get(lineOf(host, name))?.length === 1;
  const warn = (group: readonly CheckedHost[], location: SourceLocation): Warning => {
    const affected = group.map((host) => host.name);
    const names = listNames(affected);
    const advice =
      typeof fix.value === 'function'
        ? fix.value(names)
        : `Set ${formatAssignment(location, name, fix.value)} for ${names}`;
    return rejection(location, affected, fix.reason(names), advice);
  };
  const { own = [], shared = [] } = Object.groupBy(hosts, (host) => (hasOwnLine(host) ? 'own' : 'shared'));
  return [
    ...own.map((host) => warn([host], host.reader.location(name))),
    ...(shared[0] === undefined ? [] : [warn(shared, shared[0].location)]),
  ];
}

/** Equal for hosts that take the variable from the same line. */
export function lineOf({ reader }: CheckedHost, name: string): string {
  const { file, line } = reader.location(name);
  return `${file}:${line}`;
}

/** A variable's value as text: empty if it is unset, and null if it cannot be resolved. */
export function textOf({ reader }: CheckedHost, short: string): string | null {
  if (!reader.isSet(PREFIX + short)) return '';
  const value = reader.value(PREFIX + short);
  // The reader gives no value for a template that resolves to an empty string either.
  return value === undefined ? reader.textIfKnown(PREFIX + short) : String(value).trim();
}
