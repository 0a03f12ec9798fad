import { CHECK_CODES, CHECKS, type CheckOutcome, type CheckResult } from './check.js';
import { waivesChecks } from './repairs.js';
import type { Scope } from './scope.js';

/** Decides which results block the run, and sorts them for the report. */
export function decideOutcomes(scope: Scope, results: readonly CheckResult[]): readonly CheckOutcome[] {
  return results
    .toSorted((a, b) => CHECK_CODES.indexOf(a.code) - CHECK_CODES.indexOf(b.code))
    .map((result) => ({ ...result, effect: decideEffect(scope, result) }));
}

function decideEffect(scope: Scope, result: CheckResult): CheckOutcome['effect'] {
  const { code, status } = result;
  const { level } = CHECKS[code];
  if (level === 'advisory' || status === 'pass' || status === 'warning') return 'none';
  if (level === 'mandatory' || result.isMandatory) return 'blocks';
  if (scope.facts.state.intent.ignorePreflight?.includes(code)) return 'ignored';
  return !result.bindsRepair && concernsOnlyRepairs(scope, result) ? 'waived' : 'blocks';
}

/** A result concerns the changing hosts that it names. If it names none of them, it concerns them all. */
function concernsOnlyRepairs(scope: Scope, { status, hosts }: CheckResult): boolean {
  if (scope.changing.length === 0) return false;
  const named = scope.changing.filter(({ name }) => hosts.includes(name));
  const concerned = named.length > 0 ? named : scope.changing;
  // A rejoin repairs a damaged cluster, so only a proven fault of the host itself stops it.
  const isOwnFault = status === 'failure' && named.length > 0;
  return concerned.every((host) => waivesChecks(scope.facts, scope, host) || (host.needsRejoin && !isOwnFault));
}
