import type { Change } from '../fleet/diff/change.js';
import type { Explanation } from '../fleet/explain.js';
import { COMMANDS } from '../operations/command-properties.js';
import { changesMemberList } from '../operations/step-properties.js';
import { type ClusterPlan, type PlannedStep, toleranceOf } from '../plan/plan.js';
import { locationOf, withoutNames } from '../problem.js';
import { formatList } from '../text/lists.js';
import { count, sentence } from '../text/sentences.js';
import { type Block, type Item, without } from './block.js';
import { driftHeadline, worstCluster } from './drift.js';
import { groupFindings } from './findings.js';
import { fitnessBlocks } from './fitness.js';
import { withLegend } from './legend.js';
import { nodeDiff } from './node-diff.js';
import { preflightBlocks } from './preflight.js';
import { purgedPaths } from './purge.js';
import { describePurpose } from './purpose.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { failuresOf, findingsOf, isUnchanged } from './selection.js';
import { statusBlocks, statusTitle } from './status.js';
import { describeUnchanged, headlineOf, summaryOf } from './summary.js';
import { describeStep } from './text.js';
import { timelineOf } from './timeline.js';

/** The whole report, with the summary first and the details last. */
export function documentOf(report: RunReport): readonly Block[] {
  return withLegend(contentOf(report), report.legend);
}

function contentOf(report: RunReport): readonly Block[] {
  const { plan, outside, explanation } = report;
  if (report.status !== undefined) return statusBlocks(report.status);
  if (explanation !== null) return explanationBlocks(explanation);
  const isSingleCluster = plan.clusters.length === 1;
  const unchanged = isSingleCluster ? [] : plan.clusters.filter(isUnchanged);
  const blocks = plan.clusters
    .filter((cluster) => !unchanged.includes(cluster))
    .flatMap((cluster): readonly Block[] => [
      ...(isSingleCluster ? [] : [{ kind: 'heading', text: cluster.cluster.name } as const]),
      ...driftHeadline(cluster),
      ...sectionOf(report, cluster),
    ]);
  const footer = [...describeUnchanged(report, unchanged), ...describeMovedBase(report)];
  const found = plan.clusters.flatMap(({ cluster }) =>
    cluster.discoverySummary === '' || !cluster.valid ? [] : [cluster.discoverySummary],
  );
  footer.push(...found);
  if (found.length > 0 && outside.length > 0) footer.push(`Other hosts: ${formatList(outside)}.`);
  footer.push(comparedWith(report));
  return [...blocks, ...otherFailures(report, blocks), { kind: 'text', lines: [...new Set(footer)] }];
}

/** A summary has at most the first failure. */
function otherFailures(report: RunReport, blocks: readonly Block[]): readonly Block[] {
  const shown = blocks.flatMap((block) => (block.kind === 'text' ? block.lines : []));
  const failures = failuresOf(report).map(({ reason }) => ({ code: null, text: sentence(reason) }));
  const items = without(failures, shown);
  return items.length === 0 ? [] : [{ kind: 'list', title: 'Failures', items }];
}

export function describeMovedBase({ movedBase }: RunReport): readonly string[] {
  if (movedBase === null) return [];
  const { branch, files } = movedBase;
  return [
    `${formatList(files)} changed on ${branch} after this branch diverged. Update this branch to see what the merge will do.`,
  ];
}

/** A one-line summary for the check run's title and the end of the log. */
export function titleOf(report: RunReport): string {
  const { plan, failures, explanation } = report;
  if (report.status !== undefined) return statusTitle(report.status);
  if (explanation !== null) return roleLines(explanation)[0] ?? '';
  const [failure] = failures;
  if (failure !== undefined) return `Failed${failure.step === null ? '' : ` at ${failure.step}`}: ${failure.reason}`;
  if (report.cancelled) return 'Cancelled';
  const changed = plan.clusters.filter((cluster) => !isUnchanged(cluster));
  const failing = changed.find(({ cluster, refusals }) => !cluster.valid || refusals.length > 0);
  const first =
    worstCluster(plan) ?? failing ?? changed.find(({ steps }) => steps.length > 0) ?? changed[0] ?? plan.clusters[0];
  if (first === undefined) return 'No cluster was found.';
  const summary = headlineOf(report, first);
  return changed.length > 1
    ? `${first.cluster.name}: ${summary} The report covers ${count(changed.length - 1, 'more cluster')}.`
    : summary;
}

function sectionOf(report: RunReport, plan: ClusterPlan): readonly Block[] {
  const { cluster, steps } = plan;
  const { errors, refusals, refusalLabel, warnings, risks, remedies, remarks, leftoverKeys, nodeStates, symptoms } =
    findingsOf(plan);
  const summary = summaryOf(report, plan);
  // The purpose names each renamed host, and only a refusal takes its place in the summary.
  const unexplained = plan.changes.filter(({ kind }) => kind !== 'renamed' || plan.refusals.length > 0);
  // Do not repeat a message that the summary already shows.
  const list = (title: string, items: readonly Item[]): readonly Block[] => {
    const remaining = without(items, summary);
    return remaining.length === 0 ? [] : [{ kind: 'list', title, items: remaining }];
  };
  // After a failure, the purpose in bold would draw the eye away from the result.
  const hasHeadline =
    !executesSteps(report) && report.failures.length === 0 && steps.length > 0 && summary[0] === describePurpose(plan);
  const picture = timelineOf(plan);
  return [
    ...(summary.length === 0 ? [] : [{ kind: 'text', lines: summary, hasHeadline } as const]),
    ...nodeDiff(plan),
    ...purgedPaths(plan),
    ...(picture.length === 0 ? [] : [{ kind: 'preformatted', lines: picture } as const]),
    ...list('Inventory errors', errors),
    ...list(refusalLabel, refusals),
    ...list('Symptoms', symptoms),
    ...list('Causes', cluster.valid && plan.base !== null ? causes(unexplained, plan.base) : []),
    ...list('Warnings', [...risks, ...warnings]),
    ...list('Notes', [...groupFindings(nodeStates, cluster), ...remedies, ...remarks, ...leftoverKeys]),
    ...preflightBlocks(plan.preflight, summary),
    ...fitnessBlocks(plan, report.fitness.get(cluster.name) ?? []),
    ...(steps.length === 0 ? [] : [stepTable(report, steps)]),
  ];
}

/** Lists each inventory line that caused a change once, with the affected hosts. */
export function causes(changes: readonly Change[], base: string): readonly Item[] {
  const groups = Map.groupBy(changes, ({ host, cause }) =>
    JSON.stringify([locationOf(cause), cause.subject === host ? withoutNames(cause.reason, [host]) : cause.reason]),
  );
  return [...groups.values()].map((group) => {
    const [first] = group as [Change, ...Change[]];
    const { commit, reason, subject, file, line } = first.cause;
    const location = locationOf(first.cause);
    const at = location === null ? '' : ` (${location}${commit === 'base' ? ', before the edit' : ''})`;
    const hosts = [...new Set(group.map(({ host }) => host))];
    const prefix = hosts.length === 1 && subject === first.host ? '' : `${formatList(hosts)}: `;
    const likewise = hosts.length > 1 && subject === first.host ? '; the same applies to the others' : '';
    const locations = [{ file, line, ...(commit === 'base' && { commit: base }) }];
    return { code: null, text: `${prefix}${reason}${likewise}${at}`, locations };
  });
}

const STATES: { readonly [S in PlannedStep['state']]: string } = {
  done: 'done',
  running: 'running',
  failed: 'failed',
  'to-come': '',
};

function stepTable(report: RunReport, steps: readonly PlannedStep[]): Block {
  const isCounted = steps.some(({ voters }) => voters !== null);
  const shown = executesSteps(report);
  const latestReason = new Map<string, string>();
  const rows = steps.map((step) => {
    const { number, voters, state, why, host } = step;
    const isRepeated = latestReason.get(host) === why;
    latestReason.set(host, why);
    const cells = [String(number), `${describeStep(step)}.${isRepeated ? '' : ` ${why}`}`];
    if (shown) cells.push(STATES[state]);
    if (isCounted)
      cells.push(...(voters === null ? ['', ''] : [String(voters.after.length), formatTolerance(toleranceOf(voters))]));
    return cells;
  });
  const head = ['', 'step', ...(shown ? ['state'] : []), ...(isCounted ? ['servers', 'fault tolerance'] : [])];
  const title = COMMANDS[report.plan.mode].report === 'drift' ? 'Steps to correct the drift' : 'Steps';
  return { kind: 'table', title: `${title}: ${steps.length}`, head, rows, keyRows: keySteps(steps) };
}

/** What a shortened table keeps, in order of priority. */
const KEY_STEPS: readonly ((step: PlannedStep) => boolean)[] = [
  ({ state }) => state === 'failed',
  changesMemberList,
  ({ action }) => action === 'snapshot' || action === 'delete-node',
  ({ action }) =>
    !['write-join-url', 'write-tls-sans', 'write-role', 'write-identity', 'install-guards'].includes(action),
];

function keySteps(steps: readonly PlannedStep[]): readonly number[] {
  return KEY_STEPS.flatMap((isKey) => steps.flatMap((step, index) => (isKey(step) ? index : [])));
}

function formatTolerance(tolerance: number): string {
  return tolerance < 1 ? 'none' : String(tolerance);
}

function comparedWith({ plan, isWorkTree }: RunReport): string {
  const { inventory, head, base, clusters, observed } = plan;
  const short = (commit: string): string => commit.slice(0, 12);
  const bases = new Set(clusters.map((cluster) => cluster.base));
  const against =
    base !== null
      ? ` and compared with ${short(base)}`
      : bases.size > 1 || clusters.some(({ cluster }) => !cluster.readable)
        ? ''
        : ', with no base commit to compare with';
  const source = isWorkTree ? 'from the working tree' : `at ${short(head)}`;
  const offline = observed
    ? ''
    : ' This plan is offline: hosts were not contacted, and are assumed to be healthy and to match the base commit.';
  return `${inventory ?? 'The inventory'} was read ${source}${against}.${offline}`;
}

// --- Explaining a host

const HIDDEN = '(set, not shown)';

function roleLines({ host, cluster, role }: Explanation): readonly string[] {
  const location = locationOf(host.location);
  return [...role, `${host.name} is listed in ${cluster.name}${location === null ? '' : ` (${location})`}.`];
}

function explanationBlocks(explanation: Explanation): readonly Block[] {
  const { variables, cluster } = explanation;
  const rows = variables.map(({ name, shown, source, overrides, ...location }) => [
    name,
    shown ?? HIDDEN,
    [source, locationOf(location)].filter((part) => part !== null && part !== '').join(', '),
    overrides
      .map((overridden) => `${overridden.shown ?? HIDDEN} from ${locationOf(overridden) ?? overridden.source}`)
      .join('; '),
  ]);
  // Most inventories set a variable once.
  const width = rows.some(([, , , overridden]) => overridden !== '') ? 4 : 3;
  const head = ['variable', 'value', 'source', 'overrides'].slice(0, width);
  const table = {
    kind: 'table',
    title: 'Relevant variables',
    head,
    rows: rows.map((row) => row.slice(0, width)),
  } as const;
  const items = [...cluster.problems, ...cluster.warnings].map(({ code, message, ...location }) => {
    return { code, text: `${locationOf(location) ?? cluster.name}: ${message}`, locations: [location] };
  });
  return [
    { kind: 'text', lines: roleLines(explanation) },
    ...(items.length === 0 ? [] : [{ kind: 'list', title: `Errors and warnings in ${cluster.name}`, items } as const]),
    ...(rows.length === 0 ? [] : [table]),
  ];
}
