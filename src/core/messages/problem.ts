import type { WordedDiagnostic } from './diagnostic.js';

/** Problems that make a cluster invalid. An invalid cluster is never applied. */
export const PROBLEM_CODES = [
  // Finding the inventory and its cluster
  'no-inventory',
  'several-inventories',
  'no-cluster',
  'unclear-roles',
  'no-such-group',
  'no-hosts',
  // Reading files
  'unreadable-file',
  'not-read',
  'unread-inventory',
  'unread-variables',
  'bad-syntax',
  'bad-structure',
  'duplicate-key',
  'bad-range',
  'bad-host-name',
  'group-loop',
  'group-as-host',
  'undefined-group',
  'vault-locked',
  'too-big',
  // Values
  'bad-value',
  'bad-join-url',
  'unresolved-template',
  'misspelt-variable',
  'setting-differs',
  // Roles
  'unknown-role',
  'many-bootstraps',
  'agent-bootstraps',
  'bootstrap-joins-elsewhere',
  'pinned-agent',
  'lost-server',
  'other-groups',
  'no-servers',
  'even-servers',
  'sqlite-servers',
  'external-database',
  'new-first-server',
  'other-runtime',
  'servers-stay',
  'etcd-lan-address',
  'nothing-to-join',
  'joins-itself',
  'duplicate-node-name',
  'bad-node-name',
  'host-in-two-clusters',
  'same-machine',
  'address-reused',
] as const;

export type ProblemCode = (typeof PROBLEM_CODES)[number];

/** A location in the fleet repository. `line` is 1-based, or null if no single line applies. */
export interface SourceLocation {
  readonly file: string | null;
  readonly line: number | null;
}

export interface Problem extends WordedDiagnostic<ProblemCode>, SourceLocation {
  /** The message names `file`, and `line` if there is one. */
  readonly namesFile?: true;
  /** The name of a variable that only an earlier release read. */
  readonly removedName?: string;
}

export interface VariableProblem extends Problem {
  /** The name of the variable that has the problem. */
  readonly variable: string;
}

/** Something that a reviewer should see although the cluster is valid. */
export interface Warning extends WordedDiagnostic, SourceLocation {
  /** The rollout that makes the warning void. */
  readonly rollout?: 'servers' | 'all';
  /** It takes the base commit for the hosts' state. A run that observes them has its own check. */
  readonly isOfflineOnly?: true;
  /** It concerns logging in to the hosts, and an offline plan is the same without that. */
  readonly isLiveOnly?: true;
  /** As in a `Problem`. */
  readonly namesFile?: true;
}

/** A warning about a whole file. The message must name the file. */
export function warnAboutFile(file: string, { code, message }: Pick<Warning, 'code' | 'message'>): Warning {
  return { code, message, namesFile: true, file, line: null, hosts: [] };
}

/** Formats `hosts.yml:12`; null if there is no file. */
export function locationOf({ file, line }: SourceLocation): string | null {
  return file === null || line === null ? file : `${file}:${line}`;
}

/** Prefixes a message with its location, unless its producer has put the location into the message. */
export function withLocation(problem: Pick<Problem, 'message' | 'file' | 'line' | 'namesFile'>): string {
  const location = problem.namesFile ? null : locationOf(problem);
  return location === null ? problem.message : `${location}: ${problem.message}`;
}

/** A whole host name or IPv4 address, so that `n1` does not match a part of `n10`. */
const NAME = /\w+(?:[.-]\w+)*/g;

/** A key under which a report merges the messages that differ only in their own host. */
export function withoutNames(message: string, names: readonly string[]): string {
  return message.replace(NAME, (word) => (names.includes(word) ? '\0' : word));
}
