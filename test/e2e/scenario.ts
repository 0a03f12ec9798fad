import { expect, test } from 'vitest';
import type { ActionResult } from '../helpers/action.js';
import type { ToolName } from '../test-fleet/fleet.js';

declare module 'vitest' {
  /** Provided by vitest.e2e.config.ts. Only the files that run once per layout get a `tool`. */
  interface ProvidedContext {
    tool: ToolName;
    isFullSuite: boolean;
  }
}

/**
 * Returns a function that declares the stages of a scenario. Each stage continues from the state that the previous one
 * left, so none is retried, and the rest are skipped once one throws. A failed `expect.soft` skips nothing.
 */
export function stages(): (title: string, body: () => Promise<void>) => void {
  let unfinished: string | null = null;
  return (title, body) =>
    test(title, { retry: 0 }, async ({ skip }) => {
      skip(unfinished !== null, `"${unfinished}" failed`);
      unfinished = title;
      await body();
      unfinished = null;
    });
}

/** The run's log, followed by its outcome. CI keeps only the last lines of a failed assertion's message. */
export function describeRun({ log, exitCode, outputs }: ActionResult): string {
  const { result, 'failed-step': step, 'failure-reason': reason } = outputs;
  return `${log}\nexit ${exitCode}, result ${result}${step ? `, step ${step}` : ''}\n${reason ?? ''}\n`;
}

/** Asserts that a run exited 0 with this `result` output. */
export function expectResult(run: ActionResult, result: 'applied' | 'planned' | 'unchanged'): void {
  expect([run.exitCode, run.outputs.result], describeRun(run)).toEqual([0, result]);
}

/** The steps of a run's `plan` output, each as `ACTION HOST`. */
export function stepsOf({ outputs }: ActionResult): readonly string[] {
  const plan: { clusters: { steps: { action: string; host: string }[] }[] } = JSON.parse(outputs.plan ?? '');
  return plan.clusters.flatMap(({ steps }) => steps.map(({ action, host }) => `${action} ${host}`));
}

/** Asserts that a run was refused for this reason alone. */
export function expectRefusal(run: ActionResult, code: string, hosts: readonly string[]): void {
  expect([run.exitCode, run.outputs.result], describeRun(run)).toEqual([1, 'refused']);
  expect(JSON.parse(run.outputs.plan ?? '').clusters[0].refusals).toMatchObject([{ code, hosts }]);
}

/** The log line that opens a `start-service` step for a server. */
export const SERVER_START = /^(?:\d+\/\d+|Rollback:) .*\bstarts? (the )?k3s\b.*\bserver/im;
