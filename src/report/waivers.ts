import { COMMANDS } from '../operations/command-properties.js';
import type { ClusterPlan } from '../plan/plan.js';
import { isBlocked } from '../preflight/check.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { count, formatList } from './text.js';

/** What a real run would still do, although its dry run is blocked or refused. Empty if it would do nothing. */
export function despiteRefusals(report: RunReport, { preflight, refusals, steps }: ClusterPlan): string {
  const { mode, observed } = report.plan;
  if (executesSteps(report) || !observed || refusals.length === 0 || COMMANDS[mode].report === 'drift') return '';
  const run = COMMANDS[mode].run === 'apply' ? 'An apply' : `The ${mode}`;
  const waits = refusals.some(({ retryable }) => retryable)
    ? [`${run} waits for this to clear, and continues if it does.`]
    : [];
  if (isBlocked(preflight)) {
    const hosts = preflight.waivedFor ?? [];
    const waiver = `Waived for a repair: ${run.toLowerCase()} still takes the steps on ${formatList(hosts)}.`;
    return [...(hosts.length === 0 ? [] : [waiver]), ...waits].join(' ');
  }
  const hosts = [...new Set(steps.map(({ host }) => host))];
  return [
    ...(steps.length === 0 ? [] : [`${run} still takes ${count(steps.length, 'step')} on ${formatList(hosts)}.`]),
    ...waits,
  ].join(' ');
}
