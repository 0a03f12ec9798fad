// Decides what a finished run does with the drift issue. A drift check reports to it. A run that has changed hosts may
// have repaired the drift, but its success does not prove that: the rejoin of n2 succeeds while k3s is stopped on n5.
// If an issue is open, such a run therefore ends with a silent drift check, whose result updates or closes the issue.

import { fleetBranchRef } from '#adapters/git/refs.js';
import type { RunContext } from '#adapters/github/events.js';
import type { Workflow } from '#adapters/github/workflow.js';
import type { Logger } from '#core/messages/logger.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { RunReport } from '#core/report/run-report.js';
import { computeVerdict, executesSteps } from '#core/report/verdict.js';
import type { Settings } from '#core/settings/settings.js';
import { run } from './dispatch.js';
import type { Io } from './io.js';

/** Never throws, and does not affect the run's result. */
export async function followDrift(
  workflow: Workflow,
  report: RunReport,
  settings: Settings,
  event: RunContext,
  io: Io,
): Promise<void> {
  const { result, changed } = computeVerdict(report);
  if (!settings.driftIssue || result === 'failed' || io.signal.aborted) return;
  if (COMMANDS[event.mode].report === 'drift') return workflow.updateDriftIssue(report);

  // A refused run may have repaired some hosts, so the issue gets the new state. Its job is red, so it closes nothing.
  const isRefused = result === 'refused';
  if (!executesSteps(report) || (isRefused && !changed)) return;
  await workflow.reviewDriftIssues(report, !isRefused, (groups) => checkSilently(groups, settings, event, io));
}

/** Checks the clusters in `clusterGroups` as a scheduled run would. Null if the check was cancelled. */
async function checkSilently(
  clusterGroups: readonly string[],
  settings: Settings,
  event: RunContext,
  io: Io,
): Promise<RunReport | null> {
  const ofDriftCheck: Settings = {
    ...settings,
    mode: 'drift',
    clusterGroups,
    host: null,
    command: null,
    baseRef: null,
    rollout: 'declared',
    forceUnreachable: false,
    allowRollback: false,
    measure: false,
    // If another run has taken the lock since, that run reviews the issue, so this one does not wait for it.
    lockTimeout: 0,
  };
  // The branch may have moved on during the run, and a commit that has not been applied is drift too.
  const head = settings.ref ?? fleetBranchRef(settings.branch);
  const { debug } = io.logger;
  const logger: Logger = { debug, info: debug, notice: debug, warning: debug, error: debug, group() {} };
  const silent: Io = {
    ...io,
    completeRecord: undefined,
    logger,
    during: (_text, work) => work(),
    wait() {},
    progress() {},
  };
  const base = { kind: 'record', before: null } as const;
  const report = await run(ofDriftCheck, { ...event, mode: 'drift', head, base }, silent);
  return report.cancelled ? null : report;
}
