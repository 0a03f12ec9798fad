import type { ClusterAction } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { rolloutOf } from '../../state/rollout.js';
import { isDriftCheck, isMaintenance, runOf } from '../../state/run.js';
import { takenOutHosts } from '../../state/taken-out.js';
import { ignores } from '../../state/turn-checks.js';

/** The node is back, but its workloads have not been seen to recover. That is no difference from the inventory. */
export function awaitsWorkloads({ state }: Facts, host: HostFacts): boolean {
  const isTurnOpen = host.node?.hasBaseline === true || host.node?.beforeRestart !== undefined;
  return isTurnOpen && host.isInService && !host.isTakenOut && !isDriftCheck(state.intent);
}

/**
 * What ends a node's turn. A restart that harms workloads would harm them on the next node too, so it stops the run. A
 * role change has to finish, because half of it leaves an even number of servers.
 */
export function endTurn(facts: Facts, host: HostFacts): readonly ClusterAction[] {
  const { state } = facts;
  const { intent } = state;
  const isRollout = rolloutOf(state) !== 'none' && host.node?.beforeRestart !== undefined;
  const isRestart = isMaintenance(intent) || isRollout;
  // The override follows a wait that has timed out, which is not repeated. Later nodes still get their time.
  const overridden = host.wasStarted || host.isCordonedByUs ? 'warns' : 'skips';
  const ifUnready = ignores(intent, 'workloads') ? overridden : isRestart ? 'fails' : 'warns';
  if (isDriftCheck(intent)) return [{ action: 'uncordon' }];
  return [
    ...(host.isCordonedByUs ? [{ action: 'uncordon', precedesWait: true } as const] : []),
    {
      action: 'await-workloads',
      ifUnready,
      ...(ignores(intent, 'pod-placement') && { acceptsStranded: true }),
      ...(host.node?.unschedulable && !host.isCordonedByUs && { staysCordoned: true }),
      // The baseline of a returning node may count pods of a node that was taken out after it.
      ...(runOf(state).kind === 'uncordon' && takenOutHosts(facts).length > 0 && { takenOut: 'other' }),
    },
  ];
}
