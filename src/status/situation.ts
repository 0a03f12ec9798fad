import { describeSlowApi } from '../diagnosis/cluster/unknown-state.js';
import { RETRY_LATER } from '../diagnosis/finding.js';
import { blocksEveryRun, causeOnly, dependsOnCommit, type Situation } from '../diagnosis/situation.js';
import { withCause } from '../operations/remedy.js';
import type { NextApply } from '../plan/next-apply.js';
import type { Facts } from '../state/facts.js';
import type { StatusEvidence } from '../state/status-evidence.js';
import type { Fault } from './status.js';
import { unreadWorkloads } from './workload-problems.js';

/** A status reads more of the API than the planner does, so it may find the API slow by itself. */
export function situationOf(apply: NextApply, { workloads }: StatusEvidence): Situation | null {
  const why = unreadWorkloads(workloads);
  if (apply.situation?.kind === 'slow-api') return apply.situation;
  if (why === null) {
    // Another refusal of the whole cluster is a problem of its own, and more urgent than the change that it holds up.
    const isHeldUp = apply.isClusterBlocked && apply.situation !== null && !blocksEveryRun(apply.situation);
    return isHeldUp ? null : apply.situation;
  }
  const summary = describeSlowApi(why);
  const advice = withCause(summary, RETRY_LATER);
  return { kind: 'slow-api', summary, advice, hosts: [] };
}

/** The warnings that a change causes by itself until it is complete. */
const PASSING: readonly Fault['code'][] = [
  'left-cordoned',
  'leftover-volumes',
  'leftover-keys',
  'restart-pending',
  'guards-not-in-force',
  'unlisted-node',
  'unreachable',
  'obstacle',
  'no-token',
];
/** The errors that no change of roles causes, whichever host has them. */
const INDEPENDENT: readonly Fault['code'][] = ['two-identities', 'certificate-expired', 'etcd-alarm'];
/** What a status finds by comparing the whole cluster with the inventory. */
const FROM_INVENTORY: readonly Fault['code'][] = [
  'ghost-member',
  'unlisted-node',
  'version-differs',
  'restart-pending',
];

/** The situation as a problem, followed by the others. It is an error if it has the fix of one, or leaves the health unknown. */
export function explainBy(situation: Situation, problems: readonly Fault[], facts: Facts): readonly Fault[] {
  const { kind, hosts, advice } = situation;
  const explained = problems.map((problem): Fault => {
    const reduced = { ...problem, advice: causeOnly(problem.advice, situation) };
    if (isSymptom(problem, situation)) return { ...reduced, symptom: true };
    // The fault is real, but its fix would be refused until the situation is over.
    if (!blocksEveryRun(situation) || !dependsOnCommit(problem.advice)) return problem;
    return problem.severity === 'error' ? reduced : { ...reduced, symptom: true };
  });
  const isError =
    kind === 'slow-api' || explained.some((each) => each.severity === 'error' && !problems.includes(each));
  return [{ code: codeOf(situation, facts), severity: isError ? 'error' : 'warning', hosts, advice }, ...explained];
}

function isSymptom({ code, severity, hosts }: Fault, situation: Situation): boolean {
  const isOnInvolved = hosts.some((name) => situation.hosts.includes(name));
  switch (situation.kind) {
    case 'slow-api':
      // Without a plan, a host in another role may only be waiting for an apply.
      if (code === 'role-differs' || code === 'needs-rejoin') return true;
      // Without a host, the state that is unknown is the lock or the record, which come from the API too.
      return (isOnInvolved && code === 'unhealthy-voter') || (code === 'unknown-state' && hosts.length === 0);
    case 'stale-commit':
    case 'invalid-edit':
      return FROM_INVENTORY.includes(code) || (isOnInvolved && hosts.length <= 2);
    default:
      if (code === 'locked') return situation.kind === 'in-progress';
      if (code === 'restart-pending') return true;
      if (INDEPENDENT.includes(code)) return false;
      return isOnInvolved && (severity === 'error' || PASSING.includes(code));
  }
}

function codeOf({ kind, problemCode }: Situation, facts: Facts): Fault['code'] {
  if (problemCode !== undefined) return problemCode;
  if (kind === 'stale-commit') return 'rollback';
  if (kind !== 'slow-api') return 'pending-change';
  return facts.hosts.some((host) => host.unknownReadiness !== null) ? 'unknown-state' : 'api-unavailable';
}
