// The summary of an apply that ends with an upgrade, because of `fleet_role_upgrade`, and of its plan. For example:
//
//   Upgrade n1, n2, n3 and n4 to k3s v1.34.2+k3s1.
//   k3s changes from v1.34.1+k3s1 to v1.34.2+k3s1.
//   Release notes: https://github.com/k3s-io/k3s/releases/tag/v1.34.2+k3s1
//   4 nodes are drained and restarted, one at a time: n1, n2, n3 and n4. GitHub Actions jobs finish first.
//   For about 2 minutes, any server failure makes the API unavailable.

import { releaseOf } from '#core/fleet/k3s-version.js';
import type { MaintenanceGoal } from '#core/plan/outline/goals.js';
import type { ClusterPlan, PlanParts } from '#core/plan/plan.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { backgroundLine, type Line } from '../block.js';
import type { RunReport } from '../run-report.js';
import {
  describeAvailability,
  describeDisruption,
  describeOwnDisruption,
  describePossibleRestarts,
} from '../summary/impact.js';
import type { FindingLines, Summary } from '../summary/parts.js';
import { describePurpose, listReplacedVersions } from '../summary/purpose.js';
import { listChangedHosts } from '../summary/steps-despite-refusals.js';
import { countDoneSteps, isUnfinished } from '../summary/unfinished-run.js';
import { executesSteps } from '../verdict.js';
import { summarizeApply, summarizePlanned } from './apply.js';

const RELEASE_PAGES = 'https://github.com/k3s-io/k3s/releases/tag/';

export function summarizeApplyAndUpgrade(
  report: RunReport,
  plan: ClusterPlan,
  parts: PlanParts,
  findings: FindingLines,
): Summary {
  const { apply, upgrade } = parts;
  if (upgrade.refusals.length > 0 && !isUnfinished(report)) {
    const body = [...findings.firstFinding, describeRefused(upgrade)];
    // After a run, the line "Partly done" has the other changes.
    if (apply.steps.length === 0 || executesSteps(report)) return { body };
    const others = `The apply still makes its other changes: ${describePurpose(apply)}`;
    const possible = report.plan.observed ? [] : describePossibleRestarts(plan);
    // The general line on what a refused plan still changes is needed only if that includes a part of the upgrade.
    const despiteRefusals = listChangedHosts(report, upgrade).length === 0 ? [] : undefined;
    return { body: [...body, others, ...possible], despiteRefusals };
  }
  if (executesSteps(report) || isUnfinished(report)) return summarizeApply(report, plan, findings);
  // The upgrade may only have a record to finish.
  if (upgrade.impact.restarted.length === 0) return summarizePlanned(report, plan, findings);
  const possible = report.plan.observed ? [] : describePossibleRestarts(plan);
  return summarizePlanned(report, plan, findings, [...possible, ...describeImpact(report, parts)]);
}

function describeRefused(upgrade: ClusterPlan): string {
  const done = countDoneSteps(upgrade.steps);
  if (done > 0) return `The upgrade stopped after ${count(done, 'step')}.`;
  return upgrade.steps.length === 0
    ? 'The apply upgrades no node.'
    : `The upgrade cannot finish: ${describePurpose(upgrade)}`;
}

function describeImpact(report: RunReport, { apply, upgrade }: PlanParts): readonly Line[] {
  const hasOtherChanges = apply.steps.length > 0;
  const lines: Line[] = [...describeOwnDisruption(apply), ...describeAvailability(apply)];
  const goal = upgrade.purpose.find((each) => each.kind === 'upgrade');
  if (goal?.kind !== 'upgrade') return lines;
  lines.push(...describeReleases(goal, hasOtherChanges), describeDisruption(upgrade), ...describeAvailability(upgrade));
  // The leader is unknown offline, and may change with the servers.
  const isOrderOpen = !report.plan.observed || hasOtherChanges;
  const servers = upgrade.impact.availability?.restartedVoters ?? [];
  if (isOrderOpen && servers.length > 1)
    lines.push(backgroundLine('The server that leads etcd by then is upgraded after the others.'));
  if (report.plan.observed && !upgrade.preflight.ran)
    lines.push("The upgrade's checks of the hosts run after the other changes.");
  return [...lines, 'Do not run your playbook with the new version until the upgrade has finished.'];
}

function describeReleases(goal: MaintenanceGoal, followsChanges: boolean): readonly Line[] {
  const { versions } = goal;
  const replaced = listReplacedVersions(goal);
  if (replaced.length === 0) return [];
  const subject = followsChanges ? 'Then k3s' : 'k3s';
  const urls = versions.map((version) => `${RELEASE_PAGES}${releaseOf(version)}`);
  return [
    `${subject} changes from ${formatList(replaced)} to ${formatList(versions)}.`,
    ...urls.map((url): Line => ({ code: null, text: `Release notes: ${url}`, url })),
  ];
}
