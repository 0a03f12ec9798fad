import { expect, test } from 'vitest';
import type { ClusterPlan, Plan } from '#core/plan/plan.js';
import type { StepState } from '#core/plan/planned-step.js';
import type { RunReport } from '#core/report/run-report.js';
import { computeVerdict, type Result } from '#core/report/verdict.js';
import { clusterOf, clusterPlanOf, planOf, reportOf, stepOf } from './builders.js';

const steps = (...states: readonly StepState[]): Partial<ClusterPlan> => {
  return { steps: states.map((state, at) => stepOf(at + 1, 'node4', { state })) };
};
const refused: Partial<ClusterPlan> = {
  refusals: [{ code: 'unreachable', message: 'node4 does not answer.', hosts: ['node4'] }],
};
const invalid: Partial<ClusterPlan> = { cluster: clusterOf({ valid: false }) };
const unmanaged: Partial<ClusterPlan> = { cluster: clusterOf({ valid: false, isEnabled: false }) };
const failures = [{ step: 'drain node4', cause: 'no answer', fix: null }];

type Case = [Plan['mode'], readonly Partial<ClusterPlan>[], Partial<RunReport>, Result, changed: boolean];

test.each<Case>([
  ['plan', [{}], {}, 'unchanged', false],
  ['plan', [steps('to-come')], {}, 'planned', true],
  ['plan', [steps('to-come'), refused], {}, 'refused', true],
  ['plan', [invalid], {}, 'refused', false],
  ['plan', [invalid], { sameInventory: true, isPullRequest: true }, 'unchanged', false],
  ['plan', [invalid], { isPullRequest: true }, 'refused', false],
  ['plan', [invalid], { sameInventory: true }, 'refused', false],
  ['apply', [invalid], { sameInventory: true }, 'refused', false],
  ['apply', [unmanaged], { sameInventory: true }, 'unchanged', false],
  ['explain', [invalid], {}, 'unchanged', false],
  ['drift', [steps('to-come')], {}, 'drifted', true],
  ['apply', [{}], {}, 'unchanged', false],
  ['apply', [steps('done', 'done')], {}, 'applied', true],
  ['apply', [steps('done', 'to-come')], {}, 'failed', true],
  ['apply', [steps('to-come')], { dryRun: true }, 'planned', true],
  ['apply', [steps('done'), refused], {}, 'refused', true],
  ['apply', [steps('failed')], { failures }, 'failed', false],
  ['apply', [steps('done')], { cancelled: true }, 'failed', true],
])('%s of %j with %j is %s', (mode, clusters, overrides, result, changed) => {
  const verdict = computeVerdict(reportOf(planOf({ mode, clusters: clusters.map(clusterPlanOf) }), overrides));
  const isSuccess = ['unchanged', 'planned', 'applied'].includes(result);
  const conclusion = overrides.cancelled ? 'cancelled' : isSuccess ? 'success' : 'failure';
  expect(verdict).toEqual({ result, changed, exitCode: isSuccess ? 0 : 1, conclusion });
});
