import { CHECK_CODES, CHECKS, type CheckOutcome, type CheckResult } from './check.js';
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
