import { checkHostEndStates } from '#core/diagnosis/views/end-state.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { nodeBeforeRestart } from '#core/state/restart/maintenance-progress.js';
import { batch, type NextSteps, runSteps, stop } from '../../host-plan.js';
import { beginRestart, finishRestart, verifyRestart } from '../node-restart.js';
import { buildRestart, planSnapshot } from './build-restart.js';
import { checkQueue } from './checks.js';
import { checkPathOfFailedNode } from './failed-node.js';
import { needsUpgrade } from './select-hosts.js';
import { checkCommandDeadline } from './unfinished.js';

/**
 * Upgrades one node out of turn. The record in the cluster may belong to another upgrade, which has to continue later.
 * So, as in a rollout, an annotation on the Node shows that its restart has yet to be verified.
 */
export function planOutOfTurn(facts: Facts, request: MaintenanceRequest, host: HostFacts): NextSteps {
  const restart = { ...buildRestart(host, request), isRepair: true };
  if (needsUpgrade(host, request) && !host.wasStarted) {
    const refused = [...checkCommandDeadline(facts), ...checkQueue(facts, request, [host])];
    if (refused.length === 0 && host.keepsExiting) refused.push(...checkPathOfFailedNode(facts, host));
    if (refused.length > 0) return stop(refused);
    const snapshot = planSnapshot(facts, request, [host]);
    if (snapshot.length > 0) return runSteps(snapshot);
    const before = { ...nodeBeforeRestart(host), target: restart.action.version };
    const preparation = host.did('record-node') ? [] : [{ action: 'record-node', before } as const];
    return beginRestart(facts, { ...restart, preparation });
  }
  const before = host.node?.beforeRestart ?? {};
  const hasBegun = host.wasStarted || before.target !== undefined;
  if (!hasBegun || host.isTakenOut) return stop([]);
  if (host.did('await-workloads')) return stop(checkHostEndStates(facts, [host]));
  return verifyRestart(facts, restart, before) ?? batch(host.name, restart.why, ...finishRestart(facts, host));
}
