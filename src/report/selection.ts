import type { Note, NoteCode } from '../operations/refusal.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { Item } from './block.js';
import { groupFindings } from './findings.js';
import type { Failure, RunReport } from './run.js';

// Decides what a report says besides its summary. The terminal and Markdown differ only in where they put each group.
// Each note belongs to one group, so a note with a new code reaches both.

export interface Findings {
  readonly errors: readonly Item[];
  readonly refusals: readonly Item[];
  /** `Pending` if the refused hosts are only left for a later run. */
  readonly refusalLabel: 'Refused' | 'Pending';
  /** The most urgent come first, because a summary shows only one. */
  readonly warnings: readonly Item[];
  /** What a recovery may cost. */
  readonly risks: readonly Item[];
  /** The notes that ask the operator to do something. */
  readonly remedies: readonly Item[];
  readonly remarks: readonly Item[];
  /** The notice that follows every demotion. */
  readonly leftoverKeys: readonly Item[];
  /** The state in which an incomplete run leaves its nodes. These have a short form for the terminal. */
  readonly nodeStates: readonly Note[];
}

type NoteGroup = Exclude<keyof Findings, 'errors' | 'refusals' | 'refusalLabel'>;

/** Notes about a host that does not match the inventory, although the run may succeed. */
const HOST_NOTES: readonly NoteCode[] = ['unreachable', 'not-ready', 'not-provisioned', 'pending-change', 'taken-out'];
const GROUPS: Readonly<Partial<Record<NoteCode, NoteGroup>>> = {
  'readable-secret': 'warnings',
  'secrets-remain': 'warnings',
  'workloads-not-ready': 'warnings',
  'pods-stranded': 'warnings',
  'role-flags': 'warnings',
  'playbook-restarts': 'warnings',
  'data-loss': 'risks',
  unfenced: 'risks',
  'leftover-keys': 'leftoverKeys',
  'node-state': 'nodeStates',
};
/** Warnings that a node is about to be stopped unexpectedly, or that the next playbook run would fail. */
const URGENT: readonly string[] = [
  'removed-still-listed',
  'pin-differs',
  'playbook-drops-guards',
  'playbook-recreates',
  'collection-rejects',
  'playbook-rejects',
];

export function findingsOf(plan: ClusterPlan): Findings {
  const { cluster, refusals } = plan;
  const notes = Object.groupBy(
    plan.notes.filter((note) => !isCovered(note, plan)),
    groupOf,
  );
  const itemsOf = (group: NoteGroup): readonly Item[] => groupFindings(notes[group] ?? [], cluster);
  const { urgent = [], other = [] } = Object.groupBy(cluster.warnings, ({ code }) =>
    URGENT.includes(code) ? 'urgent' : 'other',
  );
  return {
    errors: groupFindings(cluster.problems, cluster),
    refusals: groupFindings(refusals, cluster),
    refusalLabel: refusals.every(({ defers }) => defers) ? 'Pending' : 'Refused',
    warnings: groupFindings([...urgent, ...(notes.warnings ?? []), ...other], cluster),
    risks: itemsOf('risks'),
    remedies: itemsOf('remedies'),
    remarks: itemsOf('remarks'),
    leftoverKeys: itemsOf('leftoverKeys'),
    nodeStates: notes.nodeStates ?? [],
  };
}

export function groupOf(note: Note): NoteGroup {
  return isHostNote(note) ? 'warnings' : (GROUPS[note.code] ?? (note.remedy === undefined ? 'remarks' : 'remedies'));
}

export function isHostNote({ code }: Note): boolean {
  return HOST_NOTES.includes(code);
}

/** A refusal that leaves the rest of a restart pending already says how to continue. */
function isCovered({ code, hosts }: Note, { refusals }: ClusterPlan): boolean {
  const deferred = refusals.flatMap((refusal) => (refusal.defers ? refusal.hosts : []));
  return code === 'maintenance-pending' && hosts.length > 0 && hosts.every((name) => deferred.includes(name));
}

/** Whether a cluster's report has nothing for a reviewer. */
export function isUnchanged(plan: ClusterPlan): boolean {
  const { refusals, warnings, remedies } = findingsOf(plan);
  return (
    plan.cluster.valid &&
    !plan.drift?.headline &&
    [plan.steps, plan.changes, refusals, warnings, remedies].every(({ length }) => length === 0)
  );
}

/** A cancellation makes the steps in progress fail, which leaves the operator nothing to fix. */
export function failuresOf({ failures, cancelled }: RunReport): readonly Failure[] {
  return failures.filter(({ precedesCancellation }) => !cancelled || precedesCancellation);
}
