import type { NodeBeforeRestart } from '../../operations/maintenance-record.js';
import type { StepAction } from '../../operations/step.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { nodeBeforeRestart } from '../../state/maintenance.js';
import { ignores } from '../../state/turn-checks.js';
import { batch, type NextSteps, SETTLE_AFTER_START } from '../host-plan.js';
import { checkQuorumKept, checkReturn, checkTurn } from './checks.js';
import { drainForRestart } from './drain.js';

// A turn restarts a node in the role that it has:
//
//   beginTurn    check, drain, check, restart
//   verifyTurn   wait for the node, compare it with what it was
//   endTurn      uncordon, wait for its workloads
//
// Each call returns the steps up to the next observation. The caller selects the node, and knows whether it has restarted.
// `fleet-role drain` and `fleet-role uncordon` are the two halves of a turn in which the operator does the restart.

export interface Turn {
  readonly host: HostFacts;
  readonly why: string;
  /** Without a `version`, the node must keep the one that it has. */
  readonly restart: StepAction & {
    readonly action: 'restart-service' | 'run-command' | 'take-out';
    readonly version?: string;
  };
  /** The node is broken, so it does not wait for the others to be healthy. */
  readonly isRepair?: boolean;
  /** What has yet to happen between the drain and the restart. */
  readonly preparation?: readonly StepAction[];
  /** No observation separates the restart from the wait: an apply would take the only server's restart for an outage. */
  readonly awaitsAtOnce?: boolean;
}

export function beginTurn(facts: Facts, turn: Turn): NextSteps {
  const { host, why, restart, isRepair, preparation = [], awaitsAtOnce } = turn;
  const refused = isRepair ? checkQuorumKept(facts, host) : checkTurn(facts, host);
  if (refused.length > 0) return { steps: [], refused };
  // A command or the operator may reboot the host, which no pod outlives.
  const drain = restart.action === 'restart-service' ? drainForRestart(facts, host) : host.drainAction;
  // Without a kubelet, evicted pods would never terminate.
  const first = batch(host.name, why, host.isSteady && !host.isDrained && drain, ...preparation);
  if (first.steps.length > 0) return first;
  return batch(
    host.name,
    why,
    restart,
    ...(awaitsAtOnce ? awaitReturn(facts, turn, host.node?.beforeRestart ?? {}) : []),
  );
}

/** The preparation of a turn that has no record in the ConfigMap. A repeated turn keeps what the first one found. */
export function recordNode(host: HostFacts): readonly StepAction[] {
  return host.node?.beforeRestart === undefined ? [{ action: 'record-node', before: nodeBeforeRestart(host) }] : [];
}

/** Null once the node is back as expected. */
export function verifyTurn(facts: Facts, turn: Turn, before: NodeBeforeRestart): NextSteps | null {
  const { host, why, restart } = turn;
  if (!host.did('await-ready', restart.action)) return batch(host.name, why, ...awaitReturn(facts, turn, before));
  const refused = checkReturn(facts, host, before, restart.version);
  return refused.length > 0 ? { steps: [], refused } : null;
}

function awaitReturn(
  { state }: Facts,
  { host, restart: { version } }: Turn,
  before: NodeBeforeRestart,
): readonly StepAction[] {
  const { role } = host.host;
  const reachesKubelet = before.reachesKubelet === true && !ignores(state.intent, 'node-address');
  return [
    {
      action: 'await-ready',
      role,
      ...(version !== undefined && { version }),
      ...(reachesKubelet && { reachesKubelet }),
    },
    ...(role === 'server' ? [SETTLE_AFTER_START] : []),
  ];
}
