import { findCausingRefusal, type Note, type NoteCode, type Notice, withNewMessage } from '../operations/refusal.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { Item } from './block.js';
import { groupFindings } from './group-findings.js';
import type { Failure, RunReport } from './run-report.js';

// Sorts a plan's errors, refusals, warnings and notes into the groups that a report shows besides its summary. The
// terminal and Markdown differ only in where they put each group. Each note belongs to one group, so a note with a new
// code reaches both.

export interface Findings {
  /** The one circumstance, such as a stale commit, that a drift check states before anything else. */
  readonly situation: readonly Item[];
  /** The refusals and notes that another one explains. */
  readonly symptoms: readonly Item[];
  /** The errors of the inventory. */
  readonly errors: readonly Item[];
  readonly refusals: readonly Item[];
  /** `Pending` if the refused hosts are only left for a later run. */
  readonly refusalLabel: 'Refused' | 'Pending';
  /** The most urgent come first, because a summary shows only one. */
  readonly warnings: readonly Item[];
  /** What a recovery puts at risk, such as recent writes. */
  readonly risks: readonly Item[];
  /** The notes that ask the operator to do something. */
  readonly remedies: readonly Item[];
  /** The notes that only inform. */
  readonly remarks: readonly Item[];
  /** The note, after every demotion, that the former server still has the cluster's keys. */
  readonly leftoverKeys: readonly Item[];
  /** The state in which an incomplete run leaves its nodes. These have a short form for the terminal. */
  readonly nodeStates: readonly Note[];
}

type NoteGroup = Exclude<keyof Findings, 'errors' | 'refusals' | 'refusalLabel'>;

/** Notes about a host that does not match the inventory, although the run may succeed. */
const HOST_NOTES: readonly NoteCode[] = ['unreachable', 'not-ready', 'not-provisioned', 'pending-change', 'taken-out'];
/** The notes whose group follows from their code. */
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
const URGENT_WARNINGS: readonly string[] = [
  'removed-still-listed',
  'pin-differs',
  'playbook-drops-guards',
  'playbook-recreates',
  'collection-rejects',
  'playbook-rejects',
];

export function selectFindings(plan: ClusterPlan): Findings {
  const { cluster } = plan;
  const symptomRefusals = plan.refusals.filter((refusal) => isSymptom(refusal, plan));
  const refusals = plan.refusals.filter((refusal) => !isSymptom(refusal, plan));
  const shownNotes = plan.notes.filter((note) => !repeatsRefusal(note, plan));
  const notes = Object.groupBy(shownNotes, (note): NoteGroup => {
    if (isSymptom(note, plan) || hasPrematureFix(note, plan)) return 'symptoms';
    return classifyNote(note);
  });
  const itemsOf = (group: NoteGroup): readonly Item[] => groupFindings(notes[group] ?? [], cluster);
  const urgentWarnings = cluster.warnings.filter(({ code }) => URGENT_WARNINGS.includes(code));
  const otherWarnings = cluster.warnings.filter(({ code }) => !URGENT_WARNINGS.includes(code));
  return {
    situation: itemsOf('situation'),
    symptoms: groupFindings([...symptomRefusals, ...(notes.symptoms ?? [])].map(withoutFix), cluster),
    errors: groupFindings(cluster.problems, cluster),
    refusals: groupFindings(refusals, cluster),
    refusalLabel: refusals.every(({ defers }) => defers) ? 'Pending' : 'Refused',
    warnings: groupFindings([...urgentWarnings, ...(notes.warnings ?? []), ...otherWarnings], cluster),
    risks: itemsOf('risks'),
    remedies: itemsOf('remedies'),
    remarks: itemsOf('remarks'),
    leftoverKeys: itemsOf('leftoverKeys'),
    nodeStates: notes.nodeStates ?? [],
  };
}

/** A notice is a symptom if it is marked as one, or if its host only waits for another host that is refused. */
function isSymptom(notice: Notice, plan: ClusterPlan): boolean {
  return notice.isSymptom === true || findCausingRefusal(notice, plan.refusals) !== undefined;
}

/** While the commit is stale or the API is slow, the fix of a note would be refused for the same reason. */
function hasPrematureFix(note: Note, { refusals }: ClusterPlan): boolean {
  const asksForCommand = note.remedy !== undefined || note.code === 'base-unreadable' || isHostNote(note);
  return asksForCommand && refusals.some(({ situation }) => situation !== undefined);
}

function withoutFix<T extends Notice>(notice: T): Omit<T, 'advice'> {
  return withNewMessage(notice, notice.advice?.cause ?? notice.message);
}

/** The group of a note that is not a symptom. */
export function classifyNote(note: Note): NoteGroup {
  if (note.isSituation) return 'situation';
  if (isHostNote(note)) return 'warnings';
  const group = GROUPS[note.code];
  if (group !== undefined) return group;
  return note.remedy === undefined ? 'remarks' : 'remedies';
}

export function isHostNote({ code }: Note): boolean {
  return HOST_NOTES.includes(code);
}

/** If refusals leave the rest of a restart pending, they say how to continue, so a note about that is omitted. */
function repeatsRefusal({ code, hosts }: Note, { refusals }: ClusterPlan): boolean {
  const deferred = refusals.flatMap((refusal) => (refusal.defers ? refusal.hosts : []));
  return code === 'maintenance-pending' && hosts.length > 0 && hosts.every((name) => deferred.includes(name));
}

/** Whether a cluster's report has nothing for a reviewer. */
export function isUnchanged(plan: ClusterPlan): boolean {
  const { situation, warnings, remedies } = selectFindings(plan);
  return (
    plan.cluster.valid &&
    !plan.drift?.headline &&
    [plan.steps, plan.changes, plan.refusals, situation, warnings, remedies].every(({ length }) => length === 0)
  );
}

/**
 * A cancellation makes the steps in progress fail. Those failures leave the operator nothing to fix, so a cancelled run
 * reports only the earlier ones.
 */
export function listReportedFailures({ failures, cancelled }: RunReport): readonly Failure[] {
  return failures.filter(({ precedesCancellation }) => !cancelled || precedesCancellation);
}
