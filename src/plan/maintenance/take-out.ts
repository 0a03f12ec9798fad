import { checkHosts } from '../../diagnosis/views/end-state.js';
import type { Refusal } from '../../operations/refusal.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { maintenanceOf } from '../../state/maintenance.js';
import { quoteWords } from '../../text/quoting.js';
import { agentRepairReason } from '../agent-repairs.js';
import { batch, type NextSteps, stop } from '../host-plan.js';
import { planFiles, planHost } from '../host-steps.js';
import { accessBlocker, hostBlocker, identityBlocker } from '../rules/host-blockers.js';
import { checkHost, checkRole, checkTurn, refuse, runsVersion, unapplied } from '../turn/checks.js';
import { beginTurn, recordNode, type Turn, verifyTurn } from '../turn/turn.js';
import { maintenanceBlockers } from './checks.js';
import { targetOf } from './selection.js';
import { describeUnfinished } from './unfinished.js';

// `drain` runs a node's turn up to its restart, marks the Node and leaves the machine to the operator. `uncordon` removes
// the mark and runs the rest.
//
// The mark goes before the node is verified. For example, a server may come back with an empty disk. Without the mark it
// is an ordinary broken node under fleet-role's cordon, so the usual advice repairs it, and that repair uncordons it.

export function planDrain(facts: Facts, host: HostFacts): NextSteps {
  const blockers = blockersOf(facts, () => true);
  if (blockers.length > 0) return stop(blockers);
  // The cluster has lost a broken agent already. If it waited for the others, two of them would block each other.
  const isRepair = host.desiredRole === 'agent' && !host.isInService;
  const refused = (isRepair ? checkHost : checkTurn)(facts, host);
  // The operator turns the machine off on this result, so the checks also follow the last step.
  if (refused.length > 0 || (host.isTakenOut && host.did('take-out'))) return stop(refused);
  if (host.node === null) return stop(checkHosts(facts, [host]));
  const why = 'A drain was requested.';
  const next = beginTurn(facts, {
    host,
    why,
    isRepair,
    restart: { action: 'take-out' },
    preparation: recordNode(host),
  });
  if (next.steps.at(-1)?.action !== 'take-out' || !host.did('drain')) return next;
  // Otherwise the drain of the next machine could evict the last ready replica.
  return batch(host.name, why, ...next.steps, { action: 'await-workloads', ifUnready: 'warns', takenOut: 'this' });
}

export function planUncordon(facts: Facts, host: HostFacts): NextSteps {
  const blockers = blockersOf(facts, (active) => active === host.name);
  if (blockers.length > 0) return stop(blockers);
  const unseen = accessBlocker(facts, host) ?? identityBlocker(facts, host);
  if (unseen !== null) return stop([unseen]);
  const why = 'An uncordon was requested.';
  if (host.isTakenOut) return batch(host.name, why, { action: 'take-back' });
  const unfit = [hostBlocker(facts, host) ?? checkRole(facts, host)].flat();
  if (unfit.length > 0) return stop(unfit);
  if (host.desiredRole === 'agent' && host.node?.hasServerMetadata) return stop([unapplied([host.name])]);
  const isTurnOpen = host.isCordonedByUs || host.node?.beforeRestart !== undefined;
  const next = isTurnOpen ? planReturn(facts, host, why) : stop([]);
  return next.steps.length + next.refused.length > 0 ? next : stop(checkInService(facts, host));
}

/** The open turn of an unfinished restart or upgrade has checks of its own, so only that command may end it. */
function blockersOf(facts: Facts, conflictsWith: (active: string) => boolean): readonly Refusal[] {
  const blockers = maintenanceBlockers(facts);
  const record = maintenanceOf(facts);
  const isUnfinished = blockers.length === 0 && record?.active && conflictsWith(record.active.host);
  return isUnfinished ? [describeUnfinished(facts, record)] : blockers;
}

/** Applies have skipped the host while it was down, so it first gets what they would have done: files and a start. */
function planReturn(facts: Facts, host: HostFacts, why: string): NextSteps {
  const files = planFiles(facts, host);
  if (files.length > 0) return { steps: files, refused: [] };
  const { role } = host.host;
  const needsRepair = !host.isUp(role) || host.hasOtherNodePassword || agentRepairReason(facts, host) !== null;
  // A wait would only delay the advice on such a server.
  if (!needsRepair && !host.wasStarted && host.service(role)?.isCrashLooping) return stop(checkHosts(facts, [host]));
  const unverified = needsRepair ? null : verifyTurn(facts, returnOf(host, why), host.node?.beforeRestart ?? {});
  if (unverified !== null) return unverified;
  const { steps, refused } = planHost(facts, host);
  return { steps, refused: refused === null ? [] : [refused] };
}

/** The operator's playbook may have installed the declared release meanwhile. */
function returnOf(host: HostFacts, why: string): Turn {
  const version = targetOf(host);
  return { host, why, restart: { action: 'take-out', ...(version && runsVersion(host, version) && { version }) } };
}

function checkInService(facts: Facts, host: HostFacts): readonly Refusal[] {
  const unhealthy = checkHosts(facts, [host]);
  if (unhealthy.length > 0 || !host.node?.unschedulable || host.did('await-workloads')) return unhealthy;
  const message = `${host.name} has a cordon that is not fleet-role's. If no other tool needs it, run ${quoteWords('kubectl', 'uncordon', host.host.nodeName ?? host.name)}.`;
  return refuse('foreign-cordon', host, message);
}
