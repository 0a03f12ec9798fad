import { rm } from 'node:fs/promises';
import { readEvent } from '#adapters/github/events.js';
import { planToJson } from '#core/report/formats/plan-json.js';
import type { RunReport } from '#core/report/run-report.js';
import { computeVerdict, type Verdict } from '#core/report/verdict.js';
import { readSettings } from '#core/settings/settings.js';
import { run } from '#engine/commands/invocation/dispatch.js';
import { type PlanJson, validPlan } from './plan-schema.js';
import { RecordingLogger } from './recording-logger.js';
import { temporaryFolder } from './temporary.js';

export interface RunHere {
  readonly report: RunReport;
  readonly verdict: Verdict;
  readonly json: PlanJson;
  /** The secrets that the run registered for masking. */
  readonly masked: readonly string[];
}

/** Runs fleet-role in this process, with real git and without GitHub. Errors are thrown instead of reported. */
export async function runHere(inputs: Readonly<Record<string, string>>): Promise<RunHere> {
  const settings = readSettings((name) => inputs[name] ?? '');
  const event = readEvent({}, {}, settings);
  if (event.kind !== 'run') throw new Error(event.reason);
  const masked: string[] = [];
  const temp = await temporaryFolder('here');
  const report = await run(settings, event, {
    env: process.env,
    logger: new RecordingLogger(),
    signal: new AbortController().signal,
    temp,
    mask: (secret) => void masked.push(secret),
    onSecretFiles: () => {},
    during: (_text, work) => work(),
    progress: () => {},
  }).finally(() => rm(temp, { recursive: true, force: true }));
  return { report, verdict: computeVerdict(report), json: validPlan(planToJson(report.plan)), masked };
}
