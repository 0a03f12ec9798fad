// The table of a plan's steps in the full report.

import { COMMANDS } from '#core/operations/command-properties.js';
import type { Action } from '#core/operations/step.js';
import { changesMemberList } from '#core/operations/step-properties.js';
import { toleranceOf } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import type { Block } from '../block.js';
import type { RunReport } from '../run-report.js';
import { describeStep } from '../step-descriptions.js';
import { executesSteps } from '../verdict.js';

const STATE_LABELS: { readonly [S in PlannedStep['state']]: string } = {
  done: 'done',
  running: 'running',
  failed: 'failed',
  'to-come': '',
};

/** These steps only write a file, so they are the first to go when a table is shortened. */
const FILE_WRITES: readonly Action[] = [
  'write-join-url',
  'write-tls-sans',
  'write-role',
  'write-identity',
  'install-guards',
];

/** The steps that a shortened table keeps, in order of priority. */
const KEY_STEPS: readonly ((step: PlannedStep) => boolean)[] = [
  ({ state }) => state === 'failed',
  changesMemberList,
  ({ action }) => action === 'snapshot' || action === 'delete-node',
  ({ action }) => !FILE_WRITES.includes(action),
];

/** Empty if there are no steps. */
export function stepTableBlocks(report: RunReport, steps: readonly PlannedStep[]): readonly Block[] {
  if (steps.length === 0) return [];
  const showsState = executesSteps(report);
  const showsVoters = steps.some(({ voters }) => voters !== null);
  const head = ['', 'step'];
  if (showsState) head.push('state');
  if (showsVoters) head.push('servers', 'fault tolerance');

  // Successive steps of a host often have the same reason, which only the first of them shows.
  const latestReasonByHost = new Map<string, string>();
  const rows = steps.map((step) => {
    const repeatsReason = latestReasonByHost.get(step.host) === step.why;
    latestReasonByHost.set(step.host, step.why);
    const description = repeatsReason ? `${describeStep(step)}.` : `${describeStep(step)}. ${step.why}`;
    const cells = [String(step.number), description];
    if (showsState) cells.push(STATE_LABELS[step.state]);
    if (showsVoters) cells.push(...formatVoterCells(step));
    return cells;
  });
  const title = COMMANDS[report.plan.mode].report === 'drift' ? 'Steps to correct the drift' : 'Steps';
  return [{ kind: 'table', title: `${title}: ${steps.length}`, head, rows, keyRows: listKeyRows(steps) }];
}

/** The number of servers and the fault tolerance after the step. */
function formatVoterCells({ voters }: PlannedStep): readonly [servers: string, tolerance: string] {
  if (voters === null) return ['', ''];
  const tolerance = toleranceOf(voters);
  return [String(voters.after.length), tolerance < 1 ? 'none' : String(tolerance)];
}

function listKeyRows(steps: readonly PlannedStep[]): readonly number[] {
  return KEY_STEPS.flatMap((isKey) => steps.flatMap((step, index) => (isKey(step) ? index : [])));
}
