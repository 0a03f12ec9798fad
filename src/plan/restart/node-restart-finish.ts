import { isOlderThan } from '../../fleet/k3s-version.js';
import type { ClusterAction } from '../../operations/step.js';
import { listTakenOutHosts } from '../../state/drain.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { stateBeforeRestart } from '../../state/restart/maintenance-progress.js';
import { ignoresCheck } from '../../state/restart/overridable-checks.js';
import { rolloutScope } from '../../state/restart/rollout.js';
import { isDriftCheck, isNodeOperation, runOf } from '../../state/run-kind.js';

// The end of a node restart or a role change: the node is uncordoned, and the run waits until its workloads are as
// ready as they were before the drain. The drain has stored that readiness on the Node, as the baseline.

type AwaitWorkloads = Extract<ClusterAction, { readonly action: 'await-workloads' }>;

/**
 * The node is back, but its workloads have not been seen to recover. A drift check ignores that, because it is no
 * difference from the inventory.
 */
export function awaitsWorkloads({ state }: Facts, host: HostFacts): boolean {
  const isRestartOpen = host.node?.hasBaseline === true || host.node?.beforeRestart !== undefined;
  return isRestartOpen && host.isInService && !host.isTakenOut && !isDriftCheck(state.intent);
}

export function finishRestart(facts: Facts, host: HostFacts): readonly ClusterAction[] {
  if (isDriftCheck(facts.state.intent)) return [{ action: 'uncordon' }];
  const wait = buildWorkloadWait(facts, host);
  return host.isCordonedByUs ? [{ action: 'uncordon', precedesWait: true }, wait] : [wait];
}

function buildWorkloadWait(facts: Facts, host: HostFacts): AwaitWorkloads {
  const { state } = facts;
  let wait: AwaitWorkloads = { action: 'await-workloads', ifUnready: decideIfUnready(facts, host) };
  if (ignoresCheck(state.intent, 'pod-placement')) wait = { ...wait, acceptsStranded: true };
  if (host.node?.unschedulable && !host.isCordonedByUs) wait = { ...wait, staysCordoned: true };
  // The baseline of a returning node may count pods of a node that was taken out after it.
  if (runOf(state).kind === 'uncordon' && listTakenOutHosts(facts).length > 0) wait = { ...wait, takenOut: 'other' };
  return wait;
}

/** What the run does about workloads that do not recover. */
function decideIfUnready(facts: Facts, host: HostFacts): AwaitWorkloads['ifUnready'] {
  const { state } = facts;
  if (ignoresCheck(state.intent, 'workloads')) {
    // The operator adds this override after a wait has timed out, so that wait is not repeated. The nodes that this run
    // starts or uncordons still get their time.
    return host.wasStarted || host.isCordonedByUs ? 'warns' : 'skips';
  }
  // A restart that harms workloads would harm them on the next node too, so it stops the run. A role change has to
  // finish, because half of it leaves an even number of servers.
  const isRollout = rolloutScope(state) !== 'none' && host.node?.beforeRestart !== undefined;
  // Any repair in an apply may bring a node up on a release that an upgrade has left there unverified.
  const hasNewRelease =
    host.did('restart-service') && isOlderThan(stateBeforeRestart(facts, host).version ?? '', host.nodeVersion);
  return isNodeOperation(state.intent) || isRollout || hasNewRelease ? 'fails' : 'warns';
}
