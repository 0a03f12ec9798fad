import type { Change } from '../fleet/diff/change.js';
import type { Explanation } from '../fleet/explain.js';
import { type ClusterPlan, type PlannedStep, toleranceOf } from '../plan/plan.js';
import type { SourceLocation } from '../problem.js';
import { fitnessBlocks } from './fitness.js';
import { writes } from './result.js';
import type { RunReport } from './run.js';
import { summaryOf } from './summary.js';
import { count, describeStep, listing, locationOf, withLocation } from './text.js';
import { timelineOf } from './timeline.js';

/**
 * A report as a list of blocks, the same for check run, job summary, issue and terminal. Texts are plain and may hold
 * anything: whoever renders them makes them safe to show.
 */
export type Block =
  | { readonly kind: 'heading'; readonly text: string }
  /** One sentence a line. */
  | { readonly kind: 'text'; readonly lines: readonly string[] }
  /** Shown as it is, in letters of one width. */
  | { readonly kind: 'picture'; readonly lines: readonly string[] }
  | { readonly kind: 'list'; readonly title: string; readonly items: readonly Item[] }
  /** For those who want to know more: folded where that is possible. */
  | {
      readonly kind: 'table';
      readonly title: string;
      readonly head: readonly string[];
      readonly rows: readonly (readonly string[])[];
    };

export interface Item {
  /** The code of a message, by which the documentation has more about it; null for none. */
  readonly code: string | null;
  readonly text: string;
}

/** The whole report. Its first sentence says most, and what few want to know comes last. */
export function documentOf(report: RunReport): readonly Block[] {
  const { plan, movedBase, outside, explanation } = report;
  if (explanation !== null) return explained(explanation);
  const isOne = plan.clusters.length === 1;
  const quiet = isOne ? [] : plan.clusters.filter(isQuiet);
  const blocks = plan.clusters
    .filter((cluster) => !quiet.includes(cluster))
    .flatMap((cluster): readonly Block[] => [
      ...(isOne ? [] : [{ kind: 'heading', text: cluster.cluster.name } as const]),
      ...sectionOf(report, cluster),
    ]);
  const last: string[] = [];
  if (quiet.length > 0) last.push(`Nothing to do in ${listing(quiet.map(({ cluster }) => cluster.name))}.`);
  if (movedBase !== null) {
    const { branch, files } = movedBase;
    last.push(
      `${branch} has changed ${listing(files)} since this branch left it. Bring this branch up to date to see what the merge will do.`,
    );
  }
  const found = plan.clusters.flatMap(({ cluster }) => (cluster.how === '' || !cluster.valid ? [] : [cluster.how]));
  last.push(...found);
  if (found.length > 0 && outside.length > 0) last.push(`Other hosts: ${listing(outside)}.`);
  last.push(comparedWith(report));
  return [...blocks, { kind: 'text', lines: [...new Set(last)] }];
}

/** The one line that says it all, where GitHub lists checks and at the end of the log. */
export function titleOf(report: RunReport): string {
  const { plan, failures, explanation } = report;
  if (explanation !== null) return roleLines(explanation)[0] ?? '';
  const [failure] = failures;
  if (failure !== undefined) return `Failed${failure.step === null ? '' : ` at ${failure.step}`}: ${failure.reason}`;
  if (report.cancelled) return 'Cancelled';
  const loud = plan.clusters.filter((cluster) => !isQuiet(cluster));
  const [first] = loud.length > 0 ? loud : plan.clusters;
  if (first === undefined) return 'There is no cluster.';
  const [answer = ''] = summaryOf(report, first);
  return loud.length > 1 ? `${first.cluster.name}: ${answer} And ${count(loud.length - 1, 'more cluster')}.` : answer;
}

function isQuiet({ cluster, steps, refusals, changes }: ClusterPlan): boolean {
  return cluster.valid && steps.length + refusals.length + changes.length + cluster.warnings.length === 0;
}

function sectionOf(report: RunReport, plan: ClusterPlan): readonly Block[] {
  const { cluster, refusals, notes, steps } = plan;
  const answer = summaryOf(report, plan);
  const said = answer.join('\n');
  // No sentence twice.
  const list = (title: string, items: readonly Item[]): readonly Block[] => {
    const left = items.filter(({ text, code }) => code === null || !said.includes(text));
    return left.length === 0 ? [] : [{ kind: 'list', title, items: left }];
  };
  const found = (finding: { readonly code: string; readonly message: string } & SourceLocation): Item => {
    return { code: finding.code, text: withLocation(finding) };
  };
  const picture = timelineOf(plan);
  return [
    { kind: 'text', lines: answer },
    ...(picture.length === 0 ? [] : [{ kind: 'picture', lines: picture } as const]),
    ...list('Mistakes in the inventory', cluster.problems.map(found)),
    ...list(
      'Not done',
      refusals.map(({ code, message }) => ({ code, text: message })),
    ),
    ...list(
      'Why',
      cluster.valid && plan.base !== null
        ? causes(plan.changes.filter(({ cause }) => !said.includes(cause.reason)))
        : [],
    ),
    ...list('Warnings', cluster.warnings.map(found)),
    ...list(
      'Good to know',
      notes.map(({ code, message }) => ({ code, text: message })),
    ),
    ...fitnessBlocks(plan, report.fitness.get(cluster.name) ?? []),
    ...(steps.length === 0 ? [] : [stepTable(report, steps)]),
  ];
}

/** The lines that caused the changes, each once with its hosts. */
function causes(changes: readonly Change[]): readonly Item[] {
  const groups = Map.groupBy(changes, ({ host, cause }) =>
    JSON.stringify([locationOf(cause), cause.reason.replaceAll(host, '')]),
  );
  return [...groups.values()].map((group) => {
    const [first] = group as [Change, ...Change[]];
    const { commit, reason } = first.cause;
    const place = locationOf(first.cause);
    const at = place === null ? '' : ` (${place}${commit === 'base' ? ', before the edit' : ''})`;
    const hosts = [...new Set(group.map(({ host }) => host))];
    const who = hosts.length === 1 && reason.includes(first.host) ? '' : `${listing(hosts)}: `;
    const likewise = hosts.length > 1 && reason.includes(first.host) ? ', and likewise for the others' : '';
    return { code: null, text: `${who}${reason}${likewise}${at}` };
  });
}

const STATES: { readonly [S in PlannedStep['state']]: string } = {
  done: 'done',
  running: 'now',
  failed: 'failed',
  'to-come': '',
};

function stepTable(report: RunReport, steps: readonly PlannedStep[]): Block {
  const isCounted = steps.some(({ voters }) => voters !== null);
  const shown = writes(report);
  const rows = steps.map((step, index) => {
    const { number, voters, state, why, host } = step;
    const isSaid = steps.slice(0, index).findLast((before) => before.host === host)?.why === why;
    const cells = [String(number), `${describeStep(step)}${isSaid ? '' : `, since ${why}`}`];
    if (shown) cells.push(STATES[state]);
    if (isCounted)
      cells.push(...(voters === null ? ['', ''] : [String(voters.after.length), sparesOf(toleranceOf(voters))]));
    return cells;
  });
  const head = ['', 'step', ...(shown ? ['state'] : []), ...(isCounted ? ['servers', 'may fail'] : [])];
  const title = report.plan.mode === 'drift' ? 'What would mend it' : 'Every step';
  return { kind: 'table', title: `${title}: ${steps.length}`, head, rows };
}

function sparesOf(tolerance: number): string {
  return tolerance < 1 ? 'none' : String(tolerance);
}

function comparedWith({ plan, isWorkTree }: RunReport): string {
  const { inventory, head, base, clusters, observed } = plan;
  const short = (commit: string): string => commit.slice(0, 12);
  const bases = new Set(clusters.map((cluster) => cluster.base));
  const against = base !== null ? ` compared with ${short(base)}` : bases.size > 1 ? '' : ' compared with nothing';
  const state = isWorkTree ? 'as it lies here,' : `at ${short(head)}`;
  const seen = observed ? '' : ' No host was contacted: they are taken to be as the inventory declared them, and well.';
  return `${inventory ?? 'The inventory'} ${state}${against}.${seen}`;
}

// --- Explaining a host

const HIDDEN = '(set, not shown)';

function roleLines({ host, cluster, role }: Explanation): readonly string[] {
  const place = locationOf(host.place);
  return [...role, `It is listed in ${cluster.name}${place === null ? '' : ` (${place})`}.`];
}

function explained(explanation: Explanation): readonly Block[] {
  const { variables, cluster } = explanation;
  const rows = variables.map(({ name, shown, source, overrides, ...place }) => [
    name,
    shown ?? HIDDEN,
    [source, locationOf(place)].filter((part) => part !== null && part !== '').join(', '),
    overrides.map((lost) => `${lost.shown ?? HIDDEN} of ${locationOf(lost) ?? lost.source}`).join('; '),
  ]);
  // Most inventories set a variable once.
  const width = rows.some(([, , , lost]) => lost !== '') ? 4 : 3;
  const head = ['variable', 'value', 'from', 'instead of'].slice(0, width);
  const table = {
    kind: 'table',
    title: 'Variables that decide',
    head,
    rows: rows.map((row) => row.slice(0, width)),
  } as const;
  const items = [...cluster.problems, ...cluster.warnings].map(({ code, message, ...place }) => {
    return { code, text: `${locationOf(place) ?? cluster.name}: ${message}` };
  });
  return [
    { kind: 'text', lines: roleLines(explanation) },
    ...(items.length === 0 ? [] : [{ kind: 'list', title: `What is wrong in ${cluster.name}`, items } as const]),
    ...(rows.length === 0 ? [] : [table]),
  ];
}
