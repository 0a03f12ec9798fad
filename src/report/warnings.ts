import type { Note, NoteCode } from '../operations/refusal.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { Warning } from '../problem.js';

/** Notes about a host that does not match the inventory, although the run may succeed. */
const HOST_NOTES: readonly NoteCode[] = ['unreachable', 'not-ready', 'not-provisioned', 'pending-change'];
/** Warnings that a node is about to be stopped unexpectedly, or that the next playbook run would fail. */
const URGENT: readonly string[] = [
  'removed-still-listed',
  'pin-differs',
  'playbook-drops-guards',
  'playbook-recreates',
  'collection-rejects',
];

export function isHostNote({ code }: Note): boolean {
  return HOST_NOTES.includes(code);
}

/** A note that is shown as a warning. */
export function isWarningNote(note: Note): boolean {
  return (
    isHostNote(note) ||
    ['readable-secret', 'secrets-remain', 'workloads-not-ready', 'pods-stranded'].includes(note.code)
  );
}

/** Everything that is reported as a warning. The most urgent come first, because a summary shows only one. */
export function warningsOf({ cluster, notes }: ClusterPlan): readonly (Warning | Note)[] {
  const { urgent = [], other = [] } = Object.groupBy(cluster.warnings, ({ code }) =>
    URGENT.includes(code) ? 'urgent' : 'other',
  );
  return [...urgent, ...notes.filter(isWarningNote), ...other];
}
