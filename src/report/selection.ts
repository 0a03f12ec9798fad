import { awaitedRefusal, type Note, type NoteCode, type Notice, reworded } from '../operations/refusal.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { Item } from './block.js';
import { groupFindings } from './findings.js';
import type { Failure, RunReport } from './run.js';

// Decides what a report says besides its summary. The terminal and Markdown differ only in where they put each group.
// Each note belongs to one group, so a note with a new code reaches both.

export interface Findings {
  /** What a drift check says before anything else. It has one item at most. */
  readonly situation: readonly Item[];
  /** The refusals and notes that another one explains. */
  readonly symptoms: readonly Item[];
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
  const { cluster } = plan;
  const { true: explained = [], false: refusals = [] } = Object.groupBy(
    plan.refusals,
    (each) => `${isSymptom(each, plan)}`,
  );
  const notes = Object.groupBy(
    plan.notes.filter((note) => !isCovered(note, plan)),
    (note) => (isSymptom(note, plan) || isPremature(note, plan) ? 'symptoms' : groupOf(note)),
  );
  const itemsOf = (group: NoteGroup): readonly Item[] => groupFindings(notes[group] ?? [], cluster);
  const { urgent = [], other = [] } = Object.groupBy(cluster.warnings, ({ code }) =>
    URGENT.includes(code) ? 'urgent' : 'other',
  );
  return {
    situation: itemsOf('situation'),
    symptoms: groupFindings([...explained, ...(notes.symptoms ?? [])].map(withoutFix), cluster),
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

/** A host that waits for another one needs no item of its own if that host has a refusal. */
function isSymptom(notice: Notice, plan: ClusterPlan): boolean {
  return notice.isSymptom === true || awaitedRefusal(notice, plan.refusals) !== undefined;
}

/** While the commit is stale or the API is slow, the fix of a note would be refused for the same reason. */
function isPremature(note: Note, { refusals }: ClusterPlan): boolean {
  const asksForCommand = note.remedy !== undefined || note.code === 'base-unreadable' || isHostNote(note);
  return asksForCommand && refusals.some(({ situation }) => situation !== undefined);
}

function withoutFix<T extends Notice>(notice: T): Omit<T, 'advice'> {
  return reworded(notice, notice.advice?.cause ?? notice.message);
}

export function groupOf(note: Note): NoteGroup {
  if (note.isSituation) return 'situation';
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
  const { situation, warnings, remedies } = findingsOf(plan);
  return (
    plan.cluster.valid &&
    !plan.drift?.headline &&
    [plan.steps, plan.changes, plan.refusals, situation, warnings, remedies].every(({ length }) => length === 0)
  );
}

/** A cancellation makes the steps in progress fail, which leaves the operator nothing to fix. */
export function failuresOf({ failures, cancelled }: RunReport): readonly Failure[] {
  return failures.filter(({ precedesCancellation }) => !cancelled || precedesCancellation);
}
