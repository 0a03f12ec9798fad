import type { Step } from '#core/operations/step.js';
import { restartsService } from '#core/operations/step-properties.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { namesOf } from '#core/text/lists.js';

// If every node's restart observed every host, a restart of the whole cluster would take quadratic time. But while one
// node restarts, it is enough to watch other agents through their Nodes, which every observation reads anew.
//
// For example, before n40 restarts, the run logs in to the servers, to n40 and to n39, which it has just restarted. It
// logs in to n7 only if that Node has stopped being Ready, or has become Ready after a sleep.

/** The agents whose earlier observations are enough for these steps. Empty unless they are one node's restart. */
export function listIdleAgents(facts: Facts, steps: readonly Step[]): ReadonlySet<string> {
  const host = facts.host(steps[0]?.host ?? '');
  if (host === undefined || steps.some((step) => step.host !== host.name || step.action === 'end-maintenance'))
    return new Set();
  // In an apply, the steps of a server may also change etcd's members.
  const isRollout = staysAgent(host) && (host.pendingActivation !== null || host.node?.beforeRestart !== undefined);
  if (!isRollout && facts.state.intent.maintenance === undefined) return new Set();

  // A Node stays Ready for a while after a crash, which would probably happen to the next node too.
  const previous = facts.state.observed.done.findLast(restartsService);
  const others = facts.hosts.filter((each) => each !== host && each.name !== previous?.host && staysAgent(each));
  return new Set(namesOf(others.filter((each) => (each.current !== null) === (each.node?.ready === true))));
}

function staysAgent({ desiredRole, isMember }: HostFacts): boolean {
  return desiredRole === 'agent' && !isMember;
}
