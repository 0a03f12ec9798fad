// Turns what was observed into the status of one cluster. A fault often shows up in several places, so the problems
// pass through stages that leave each fix in the report once.
//
// For example, after a cancelled move from n3 to n4, the detectors find n3 stopped and n4 cordoned. One apply corrects
// both, so the status reports the interrupted move with "fleet-role apply", and the two problems as its symptoms.

import { isWritingCommand } from '#core/operations/remedy.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import { type NextApply, planNextApply } from '#core/plan/next-apply/plan-next-apply.js';
import { sortInFixOrder } from '#core/plan/rules/fix-order.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { type CheckedCandidate, toPublishedCandidate } from './candidates.js';
import { type Fault, toStatusProblem } from './fault.js';
import { findFaults } from './find-faults.js';
import { withEachFixOnce } from './planned-fixes.js';
import { checkLeftoverKeys } from './purge-keys/leftover-keys.js';
import { readClusterValues, readHostStatus } from './readings.js';
import { explainBySituation, findSituation } from './situation.js';
import type { ClusterStatus } from './status-json.js';

/** `state` treats every cluster as enabled, so that its hosts are observed. `input` says whether it really is. */
export function evaluateStatus(
  input: PlanInput,
  state: ClusterState,
  evidence: StatusEvidence,
  candidates: readonly CheckedCandidate[],
): { readonly status: ClusterStatus; readonly apply: NextApply } {
  const facts = new Facts(state);
  const { cluster } = state.desired;
  const enabled = cluster.isEnabled === true && !input.preview;
  const readings = readClusterValues(facts, evidence, enabled);

  // 1. Find the problems, with the fixes that the next apply would make or ask for.
  const isSwap = evidence.lock.kind === 'known' && evidence.lock.value.isSwap;
  const apply = planNextApply(input, state, readings.lock.state === 'held' && !isSwap);
  const found = findFaults(facts, readings, evidence, apply);
  const situation = findSituation(apply, evidence);
  const hasError = found.some(({ severity }) => severity === 'error');
  const healthy = readings.quorum === true && !hasError && situation?.kind !== 'slow-api';

  // 2. State each fix once, and put the problems first that would get another problem's fix refused.
  let problems = sortInFixOrder(facts, withEachFixOnce(found), ({ advice }) => advice.remedy);
  // The advice on leftover keys depends on the cluster's health, so that check comes last.
  problems = [...problems, ...checkLeftoverKeys(facts, evidence, healthy)];

  // 3. If one situation explains other problems, it leads, and they become its symptoms.
  if (situation !== null) problems = explainBySituation(situation, problems, facts);
  if (!enabled) problems = problems.map(withEnablingFirst);

  const errors = problems.filter(({ severity }) => severity === 'error');
  const warnings = problems.filter(({ severity }) => severity === 'warning');
  const declaredHosts = cluster.valid ? facts.hosts.filter(({ entry }) => !entry.leaving) : [];
  const status = {
    name: cluster.name,
    healthy,
    ...(situation !== null && { situation: situation.kind }),
    ...readings,
    hosts: declaredHosts.map((host) => readHostStatus(facts, evidence, host)),
    candidates: candidates.map((each) => toPublishedCandidate(each, evidence)),
    problems: [...errors, ...warnings].map(toStatusProblem),
  };
  return { status, apply };
}

/**
 * The commands that change hosts need fleet-role to be enabled, so a fix with such a command gets that as its first
 * action. The remark goes before the closing full stop or colon: `To correct that, run:` becomes
 * `To correct that, run (commit fleet_role_enabled: true first):`.
 */
function withEnablingFirst(problem: Fault): Fault {
  const { advice } = problem;
  if (!advice.remedy.actions.some(isWritingCommand)) return problem;
  const text = advice.text.replace(/[.:]?$/, ' (commit fleet_role_enabled: true first)$&');
  const remedy = { ...advice.remedy, actions: [{ kind: 'enable' } as const, ...advice.remedy.actions] };
  return { ...problem, advice: { ...advice, text, remedy } };
}
