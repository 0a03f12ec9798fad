import type { TestMerge } from '#core/fleet/diff/moved-base.js';
import type { SourceLocation } from '#core/messages/problem.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Note, Refusal } from '#core/operations/refusal.js';
import { declaredGoals } from '#core/plan/outline/goals.js';
import type { ClusterPlan, Plan } from '#core/plan/plan.js';
import { classifyNote } from '../select-findings.js';
import { describePurpose } from '../summary/purpose.js';
import { escapeInvisible, escapePlainText } from './escape.js';
import { truncate } from './markdown.js';

/** A check annotation on a line at the head commit. The title and message are plain text. */
export interface Annotation {
  /** Relative to the repository root. */
  readonly path: string;
  /** Starts at 1. */
  readonly line: number;
  readonly level: AnnotationLevel;
  readonly title: string;
  readonly message: string;
}

export type AnnotationLevel = 'failure' | 'warning' | 'notice';

/** The most severe comes first. */
const LEVELS: readonly AnnotationLevel[] = ['failure', 'warning', 'notice'];
/** More annotations would obscure the diff, and the report lists everything anyway. */
const MAX_ANNOTATIONS = 50;
/** GitHub's limit for a title, and the runner's limit for a message. */
const TITLE_BYTES = 255;
const MESSAGE_BYTES = 4_000;

/**
 * The annotations of a plan, most severe first. A refusal is placed on the line of its first host, and a change on the
 * line that caused it.
 */
export function buildAnnotations(plan: Plan, testMerge: TestMerge | null = null): readonly Annotation[] {
  const all = plan.clusters
    .flatMap((cluster) => [...annotateFindings(cluster), ...annotateChanges(plan, cluster)])
    .flatMap((annotation) => moveToHead(annotation, testMerge));
  // Several clusters may report the same unreadable file.
  const unique = [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
  return unique.toSorted((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level)).slice(0, MAX_ANNOTATIONS);
}

/** The plan of a test merge has that commit's line numbers. A line that only the base branch has is not annotated. */
function moveToHead(annotation: Annotation, testMerge: TestMerge | null): readonly Annotation[] {
  const file = testMerge?.files.find(({ path }) => path === annotation.path);
  if (file === undefined) return [annotation];
  const line = file.lines[annotation.line - 1] ?? null;
  return line === null ? [] : [{ ...annotation, line }];
}

function annotateFindings({ cluster, refusals, notes }: ClusterPlan): readonly Annotation[] {
  const atHost = ({ code, message, hosts }: Refusal | Note, level: AnnotationLevel): readonly Annotation[] => {
    const host = cluster.hosts.find(({ name }) => hosts.includes(name));
    return host === undefined ? [] : annotate(host.location, level, code, message);
  };
  return [
    ...cluster.problems.flatMap((problem) => annotate(problem, 'failure', problem.code, problem.message)),
    ...refusals.flatMap((refusal) => atHost(refusal, 'failure')),
    ...notes.filter((note) => classifyNote(note) === 'warnings').flatMap((note) => atHost(note, 'warning')),
    ...cluster.warnings.flatMap((warning) => annotate(warning, 'warning', warning.code, warning.message)),
  ];
}

function annotateChanges({ mode }: Plan, { cluster, changes, base }: ClusterPlan): readonly Annotation[] {
  // Without a base, every host would be annotated as new. Drift and repairs, such as a rejoin, are not caused by edits.
  if (base === null || COMMANDS[mode].report === 'drift' || COMMANDS[mode].report === 'repair') return [];
  // Line numbers from the base commit do not apply to the files that the check run shows.
  const atHead = changes.filter(({ cause }) => cause.commit === 'head');
  const changesByLine = Map.groupBy(atHead, ({ cause }) => `${cause.file}:${cause.line}`);
  return [...changesByLine.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const title = describePurpose({ cluster, purpose: declaredGoals(group), changes: group });
    const reasons = [...new Set(group.map(({ cause }) => cause.reason))];
    return annotate(first.cause, 'notice', title, reasons.join('\n'));
  });
}

/** Empty if the location has no file. */
function annotate(
  { file, line }: SourceLocation,
  level: AnnotationLevel,
  title: string,
  message: string,
): readonly Annotation[] {
  if (file === null) return [];
  const texts = {
    title: truncate(escapeInvisible(title), TITLE_BYTES),
    message: truncate(escapePlainText(message), MESSAGE_BYTES),
  };
  return [{ path: file, line: line ?? 1, level, ...texts }];
}
