import type { Run } from '#core/state/run-kind.js';

/** How the executor treats one kind of run. */
export interface RunPolicy {
  /** The preflight checks hold its steps back. They never delay a repair. */
  readonly runsPreflight: boolean;
  /** Its steps are limited to those that the operator confirmed. */
  readonly needsConfirmation: boolean;
  /** It stores what it has begun, so that older commits are refused and no host is forgotten. */
  readonly recordsPendingWork: boolean;
  /** It records or clears the applied commit. */
  readonly recordsOutcome: boolean;
  /**
   * An observation between its steps may keep earlier answers of the servers. A restart or an upgrade writes the record
   * in most steps, and those two and a recovery judge each step's outcome by the servers' health.
   */
  readonly reusesAnswers: boolean;
  /** If it does not finish, it reports the state of the nodes that it touched. */
  readonly describesNodes: boolean;
  /** What follows a failed step. The overview in execute.ts explains each value. */
  readonly afterFailure: 'waits' | 'ends' | 'rolls-back' | 'halts';
}

const APPLY: RunPolicy = {
  runsPreflight: true,
  needsConfirmation: true,
  recordsPendingWork: true,
  reusesAnswers: true,
  recordsOutcome: true,
  describesNodes: true,
  afterFailure: 'rolls-back',
};

/** For restart, upgrade, drain and uncordon. */
const NODE_OPERATION: RunPolicy = {
  ...APPLY,
  recordsPendingWork: false,
  reusesAnswers: false,
  recordsOutcome: false,
  afterFailure: 'halts',
};

const ROLLBACK: RunPolicy = {
  runsPreflight: false,
  needsConfirmation: false,
  recordsPendingWork: false,
  reusesAnswers: false,
  recordsOutcome: false,
  describesNodes: false,
  afterFailure: 'ends',
};

export const RUN_POLICIES: { readonly [K in Run['kind']]: RunPolicy } = {
  apply: APPLY,
  rejoin: { ...APPLY, afterFailure: 'ends' },
  disable: { ...APPLY, recordsPendingWork: false, reusesAnswers: false, afterFailure: 'ends' },
  rollback: ROLLBACK,
  'upgrade-rollback': ROLLBACK,
  recovery: { ...ROLLBACK, needsConfirmation: true, afterFailure: 'waits' },
  maintenance: NODE_OPERATION,
  drain: NODE_OPERATION,
  uncordon: NODE_OPERATION,
  drift: { ...ROLLBACK, needsConfirmation: true },
};
