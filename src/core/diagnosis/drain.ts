import { advise, withFallback } from '#core/operations/advice.js';
import { uncordon } from '#core/operations/remedy.js';
import { listTakenOutHosts } from '#core/state/drain.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { findAbsence } from '#core/state/lost-hosts/absence.js';
import { isDeadVoter } from '#core/state/lost-hosts/dead-voters.js';
import { quoteWords } from '#core/text/quoting.js';
import { formatAge } from '#core/text/time.js';
import { reconnect } from './advice/manual-actions.js';
import { type ClusterDetector, type Finding, finding, type HostDetector } from './finding.js';
import { adviseIfLost } from './lost-hosts/advice.js';

// What every report says about a node between `fleet-role drain` and `fleet-role uncordon`.

/** Such as `n2 was taken out 3 hours ago`. */
export function describeTakenOut({ state }: Facts, { name, node }: HostFacts): string {
  const now = state.observed.time ?? Number.NaN;
  const seconds = (now - Date.parse(node?.takenOut?.since ?? '')) / 1000;
  if (Number.isNaN(seconds)) return `${name} is taken out`;
  if (seconds < 60) return `${name} was taken out just now`;
  return `${name} was taken out ${formatAge(seconds)} ago`;
}

/** A host that is taken out and is down. The machine is expected back, so only the remedy's fallback gives it up. */
export const offlineForMaintenance: HostDetector = (facts, host) => {
  if (findAbsence(facts, host)?.reason !== 'taken-out') return null;
  const cause = `${describeTakenOut(facts, host)}, and ${describeDown(host)}.`;
  const fix = advise('When the machine is ready, run:', reconnect(host), uncordon(host.name));
  const mayBeLost = !host.answersSsh || isDeadVoter(facts, host);
  if (!mayBeLost) return { cause, fix };
  return { cause, fix: withFallback(fix, ...(adviseIfLost(facts, host).remedy.fallback ?? [])) };
};

function describeDown(host: HostFacts): string {
  if (!host.answersSsh) return 'does not answer SSH';
  // After a reboot, the reason may be a disk that FileVault has locked.
  if (host.observation?.kind === 'unreachable')
    return `cannot be logged in to. ${host.observation.message.replace(/\.$/, '')}`;
  const engine = host.current?.engine;
  if (engine !== undefined)
    return `its Docker engine is ${engine.error === undefined ? engine.state : 'starting or hung'}`;
  if (host.service('server') === null) return 'cannot be inspected';
  return `its k3s is ${host.runningRole === null ? 'stopped' : 'not ready'}`;
}

/** For a host that is taken out, whether or not it works. */
export function explainTakenOut(facts: Facts, host: HostFacts): Finding {
  const cause = `${describeTakenOut(facts, host)}.`;
  const lead = 'To return it to service, run';
  // `fleet-role uncordon` needs fleet-role to be enabled.
  if (facts.state.desired.cluster.isEnabled !== true)
    return finding(cause, `${lead} ${quoteWords('kubectl', 'uncordon', host.host.nodeName ?? host.name)}.`);
  return offlineForMaintenance(facts, host) ?? finding(cause, `${lead}:`, uncordon(host.name));
}

/** The hosts that are taken out, except those that `offlineForMaintenance` reports. */
export const takenOutNodes: ClusterDetector = (facts) =>
  listTakenOutHosts(facts)
    .filter((host) => host.desiredRole !== 'nobody' && findAbsence(facts, host)?.reason !== 'taken-out')
    .map((host) => ({ ...explainTakenOut(facts, host), hosts: [host.name] }));
