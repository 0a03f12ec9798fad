import { COMMANDS } from '../operations/command-properties.js';
import { hostsOf, stopsService } from '../operations/step-properties.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { MaintenanceRequest } from '../state/maintenance-request.js';
import type { Line } from './block.js';
import { availability, disruption, minutesOf } from './impact.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';
import { count, formatList } from './text.js';
import { despiteRefusals } from './waivers.js';

export function describeMaintenance(
  { mode, abandons, usesCommand }: MaintenanceRequest,
  { cluster, steps }: ClusterPlan,
): string {
  if (abandons) return `Abandon the unfinished maintenance of ${cluster.name}.`;
  const hosts = hostsOf(steps, [stopsService]);
  if (hosts.length === 0) return `Finish the ${mode} of ${cluster.name}.`;
  const versions = [...new Set(steps.flatMap((step) => ('version' in step && step.version) || []))];
  const subject = COMMANDS[mode].upgrades
    ? `Upgrade ${formatList(hosts)} to k3s ${formatList(versions)}`
    : `Restart k3s on ${formatList(hosts)}`;
  return `${subject}${usesCommand ? ' with your command' : ''}${hosts.length > 1 ? ', in that order' : ''}.`;
}

/** The summary of a restart or an upgrade that has ended without a failed step. `warnings` begins with any refusal. */
export function maintenanceSummary(
  report: RunReport,
  request: MaintenanceRequest,
  plan: ClusterPlan,
  warnings: readonly Line[],
  checks: readonly Line[],
): readonly Line[] {
  const { steps, refusals, cluster } = plan;
  const done = steps.filter(({ state }) => state === 'done').length;
  const isPartial = refusals.length > 0 && steps.length > 0 && refusals.every(({ defers }) => defers);
  if (isPartial && executesSteps(report)) return [`Partly done: ${describeMaintenance(request, plan)}`, ...warnings];
  if (refusals.length > 0 && !isPartial)
    return [
      ...warnings,
      done === 0
        ? `No node was changed. ${despiteRefusals(report, plan)}`.trimEnd()
        : `The ${request.mode} stopped after ${count(done, 'step')}.`,
    ];
  if (steps.length === 0) {
    const why = request.abandons
      ? `${cluster.name} has no unfinished maintenance`
      : `${request.host ?? 'every node'} runs the declared k3s version`;
    return [`Nothing to do: ${why}.`, ...warnings];
  }
  const headline = describeMaintenance(request, plan);
  if (executesSteps(report)) return [`Done: ${headline}`, ...warnings];
  if (!steps.some(stopsService)) return [headline, ...warnings, 'This run has changed nothing.'];
  return [
    headline,
    disruption(plan),
    ...availability(plan),
    ...warnings,
    ...checks,
    `This run has changed nothing. The ${request.mode} takes about ${minutesOf(steps)}, plus any wait for running jobs. This command is experimental.`,
  ];
}
