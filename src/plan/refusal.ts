/** Why fleet-role will not do something, with the fact and the way out in the message. */
export interface Refusal {
  readonly code: RefusalCode;
  readonly message: string;
  /** Inventory names. */
  readonly hosts: readonly string[];
  /** It may pass by itself within minutes: an apply waits before it gives up. */
  readonly retryable?: true;
}

export const REFUSAL_CODES = [
  // What stops a whole cluster
  'two-identities',
  'no-majority',
  'no-quorum',
  'rollback',
  'plan-differs',
  'kubectl-failed',
  'untrusted-members',
  'unknown-state',
  'unsupported-server',
  'swapped',
  'hosts-headscale',
  // What stops one host
  'unreachable',
  'obstacle',
  'renamed',
  'unknown-node',
  'runs-on-node',
  'running-role',
  'adoption',
  'needs-rejoin',
  'sqlite-moves',
  'no-token',
  'old-k3s',
  'no-peer',
  // What stops a change of members
  'unhealthy-voter',
  'pending-change',
  'guards',
  'joins-leaving',
] as const;

export type RefusalCode = (typeof REFUSAL_CODES)[number];

export const NOTE_CODES = [
  'base-unreadable',
  'unreachable',
  'not-provisioned',
  'no-cluster',
  'guards-not-in-force',
  'ghost-member',
  'restart-pending',
  'snapshot-saved',
] as const;

export type NoteCode = (typeof NOTE_CODES)[number];

/** What readers should know beside steps and refusals. Notes never change what is done. */
export interface Note {
  readonly code: NoteCode;
  readonly message: string;
  readonly hosts: readonly string[];
}
