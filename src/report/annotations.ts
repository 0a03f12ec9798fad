import type { ClusterPlan, Plan } from '../plan/plan.js';
import type { SourceLocation } from '../problem.js';
import { plain, visible } from './escape.js';
import { cut } from './markdown.js';
import { whatChanges } from './summary.js';

/** A remark on a line of a file at the head. All texts are plain. */
export interface Annotation {
  /** From the repository root. */
  readonly path: string;
  /** From 1. */
  readonly line: number;
  readonly level: AnnotationLevel;
  readonly title: string;
  readonly message: string;
}

export type AnnotationLevel = 'failure' | 'warning' | 'notice';

const LEVELS: readonly AnnotationLevel[] = ['failure', 'warning', 'notice'];
/** More would bury a diff, and everything is in the report as well. */
const MOST = 50;
/** Characters of a title that GitHub takes, and of a message that the runner shows. */
const TITLE_BYTES = 255;
const MESSAGE_BYTES = 4_000;

/**
 * What a reviewer should see on the lines of the fleet repository, worst first: problems, refusals (on the line of their
 * first host), warnings, and changes on the line that caused them.
 */
export function annotationsOf(plan: Plan): readonly Annotation[] {
  const all = plan.clusters.flatMap((cluster) => [...findings(cluster), ...changes(plan, cluster)]);
  // A file that cannot be read is one problem of several clusters.
  const once = [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
  return once.toSorted((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level)).slice(0, MOST);
}

function findings({ cluster, refusals }: ClusterPlan): readonly Annotation[] {
  return [
    ...cluster.problems.flatMap((problem) => on(problem, 'failure', problem.code, problem.message)),
    ...refusals.flatMap(({ code, message, hosts }) => {
      const host = cluster.hosts.find(({ name }) => hosts.includes(name));
      return host === undefined ? [] : on(host.place, 'failure', code, message);
    }),
    ...cluster.warnings.flatMap((warning) => on(warning, 'warning', warning.code, warning.message)),
  ];
}

function changes(plan: Plan, { cluster, changes: all, base }: ClusterPlan): readonly Annotation[] {
  // Without a base every line would say that its host is new, and drift is not about edits.
  if (base === null || plan.mode === 'drift' || plan.mode === 'rejoin') return [];
  // A line of the base may be another line, or none, in the files that the check run shows.
  const here = all.filter(({ cause }) => cause.commit === 'head');
  const lines = Map.groupBy(here, ({ cause }) => `${cause.file}:${cause.line}`);
  return [...lines.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const reasons = [...new Set(group.map(({ cause }) => cause.reason))];
    return on(first.cause, 'notice', whatChanges({ cluster, base, changes: group, steps: [] }), reasons.join('\n'));
  });
}

function on(
  { file, line }: SourceLocation,
  level: AnnotationLevel,
  title: string,
  message: string,
): readonly Annotation[] {
  if (file === null) return [];
  const texts = { title: cut(visible(title), TITLE_BYTES), message: cut(plain(message), MESSAGE_BYTES) };
  return [{ path: file, line: line ?? 1, level, ...texts }];
}
