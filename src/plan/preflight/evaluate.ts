import type { ClusterPlan } from '../plan.js';
import type { Refusal } from '../refusal.js';
import { CHECK_CODES, CHECKS, type CheckOutcome, type CheckResult, type Preflight } from './check.js';
import type { Scope } from './scope.js';

/** Decides which results block the run, and sorts them for the report. */
export function evaluate(scope: Scope, results: readonly CheckResult[]): readonly CheckOutcome[] {
  return results
    .toSorted((a, b) => CHECK_CODES.indexOf(a.code) - CHECK_CODES.indexOf(b.code))
    .map((result) => ({ ...result, effect: effectOf(scope, result) }));
}

function effectOf(scope: Scope, { code, status, hosts }: CheckResult): CheckOutcome['effect'] {
  const { level } = CHECKS[code];
  if (level === 'advisory' || status === 'pass' || status === 'warning') return 'none';
  if (level === 'mandatory') return 'blocks';
  if (scope.facts.state.intent.ignorePreflight?.includes(code)) return 'ignored';
  const named = scope.changing.filter(({ name }) => hosts.includes(name));
  // A rejoin repairs a damaged cluster, so only a proven fault of the host itself stops it.
  const isOwnFault = status === 'failure' && named.length > 0;
  const isWaived = (named.length > 0 ? named : scope.changing).every(
    (host) => scope.isRepair(host) || (host.needsRejoin && !isOwnFault),
  );
  return isWaived && scope.changing.length > 0 ? 'waived' : 'blocks';
}

/** Adds the results to a plan, with a refusal for each one that blocks it. */
export function withPreflight(plan: ClusterPlan, preflight: Preflight): ClusterPlan {
  const refusals = preflight.results
    // The membership check reports refusals that the plan already has.
    .filter(({ effect, code }) => effect === 'blocks' && code !== 'membership')
    .map(({ code, status, hosts, evidence, fix }): Refusal => {
      const verdict = status === 'failure' ? 'failed' : 'is inconclusive';
      const message = `The preflight check ${code} ${verdict}. ${evidence} ${fix} To proceed anyway, set ignore-preflight: ${code}.`;
      return { code: 'preflight', message, hosts };
    });
  return { ...plan, preflight, refusals: [...plan.refusals, ...refusals] };
}
