import { flagOf } from '#core/messages/option-names.js';
import { type Advice, advise, withCause } from '#core/operations/advice.js';
import { STATUS } from '#core/operations/remedy.js';
import { quorumOf } from '#core/state/etcd/members.js';
import { estimateMembership, isObserved } from '#core/state/etcd/voters.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { StatusEvidence } from '#core/state/observed/status-evidence.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { describePowerOff, powerOff } from '../advice/manual-actions.js';
import { addAlternative } from '../lost-hosts/beyond-repair.js';
import { listLastResort } from './lost-quorum.js';
import { adviseRebuild, findSurvivor } from './recovery-source.js';

// An outage in which a server answers SSH, but cannot be inspected or changed. Repairing it may restore quorum and loses
// nothing, so that comes first. A recovery has to fence every server that answers, so one that is beyond repair has to
// be powered off.
//
// For example, n1 is off, and the disk of n3 has turned read-only. The advice is to repair that disk, or else to power
// n3 off and recover from n2.

/** Null unless a server is broken in that way. It may be intact, so nothing justifies a rebuild yet. */
export function adviseRepairingServers(facts: Facts, evidence: StatusEvidence | undefined): Advice | null {
  const { expected } = estimateMembership(facts);
  const uninspected = expected.filter((host) => host.answersSsh && !isObserved(host));
  const obstructed = expected.filter(isDownWithObstacle);
  const broken = [...uninspected, ...obstructed];
  if (broken.length === 0) return null;
  const unknown = `The state of ${listOf(uninspected)} is unknown, and the cluster may be intact.`;
  const repair =
    uninspected.length > 0
      ? `${unknown} Fix the error reported there first.`
      : 'Fix that first, because it may restore quorum.';
  return addWayPastServers(facts, evidence, broken, advise(repair));
}

/** k3s does not work on the host, and something keeps fleet-role from changing it, such as a read-only disk. */
export function isDownWithObstacle(host: HostFacts): boolean {
  const { current } = host;
  // A wiped Mac lacks its Compose project. The playbook would repair that, but also bootstrap an empty cluster.
  if (!host.isProvisioned && !host.hasServerData) return false;
  return isObserved(host) && !host.isSteady && current?.obstacle != null && current.takenDown === undefined;
}

/** Extends the `repair` of the `broken` servers by their obstacles, and by what to do if it is impossible. */
export function addWayPastServers(
  facts: Facts,
  evidence: StatusEvidence | undefined,
  broken: readonly HostFacts[],
  repair: Advice,
): Advice {
  const advice = addAlternative(repair, adviseGivingUp(facts, evidence, broken));
  const obstacles = broken
    .filter(isDownWithObstacle)
    .map(({ name, current }) => `k3s is down on ${name}. ${current?.obstacle}`);
  return obstacles.length === 0 ? advice : withCause(obstacles.join(' '), advice);
}

function adviseGivingUp(facts: Facts, evidence: StatusEvidence | undefined, broken: readonly HostFacts[]): Advice {
  const { expected, certain, possible } = estimateMembership(facts);
  const others = certain.filter((host) => !broken.includes(host));
  const survivor = evidence === undefined ? undefined : findSurvivor(facts, evidence);
  // A failed login or inspection does not show that k3s is down, so it is no reason to name a rebuild.
  const areKnownDown = broken.every((host) => isDownWithObstacle(host) || host.current?.engine !== undefined);
  const needsRebuild = areKnownDown && others.length < quorumOf(expected.length);
  if (!needsRebuild || survivor === undefined || broken.includes(survivor))
    return advise(describePowerOff(namesOf(broken), 'run:'), ...broken.map(powerOff), STATUS);
  const lost = possible.filter((host) => host.current === null || broken.includes(host));
  const rebuild = adviseRebuild(facts, evidence);
  // The printed command lacks the flag, so that pasting it cannot start a second cluster.
  const then = `add ${flagOf('force-unreachable')} to rebuild the control plane ${rebuild.text}`;
  const text = describePowerOff(namesOf(lost), then);
  return { text, shown: rebuild.shown, remedy: { actions: listLastResort(lost, rebuild) } };
}
