/** What makes a cluster invalid: it is never applied as long as one of these stands. */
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
  'bad-syntax',
  'bad-structure',
  'duplicate-key',
  'bad-range',
  'bad-host-name',
  'group-loop',
  'undefined-group',
  'vault-locked',
  'too-big',
  // Values
  'bad-value',
  'bad-join-url',
  'unresolved-template',
  'misspelt-variable',
  'conflicting-variables',
  'setting-differs',
  // Roles
  'unknown-role',
  'many-bootstraps',
  'agent-bootstraps',
  'bootstrap-joins-elsewhere',
  'pinned-agent',
  'other-groups',
  'no-servers',
  'even-servers',
  'sqlite-servers',
  'external-database',
  'new-first-server',
  'other-runtime',
  'servers-stay',
  'nothing-to-join',
  'joins-itself',
  'duplicate-node-name',
  'bad-node-name',
  'host-in-two-clusters',
  'same-machine',
] as const;

export type ProblemCode = (typeof PROBLEM_CODES)[number];

/** A place in the fleet repository. `line` counts from 1; null when the cause has no line. */
export interface SourceLocation {
  readonly file: string | null;
  readonly line: number | null;
}

export interface Problem extends SourceLocation {
  readonly code: ProblemCode;
  /** A sentence that says what is wrong and the way out. */
  readonly message: string;
  /** Inventory names, in inventory order. */
  readonly hosts: readonly string[];
}

/** Something that a reviewer should see although the cluster is valid. */
export interface Warning extends SourceLocation {
  readonly code: string;
  readonly message: string;
  readonly hosts: readonly string[];
}
