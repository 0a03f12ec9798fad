import { LOST_HOSTS } from '#core/fleet/variables.js';
import { advise, withFallback } from '#core/operations/advice.js';
import { APPLY, FORCED_APPLY, quoteCommands } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isGivenUp } from '#core/state/lost-hosts/absence.js';
import { powerOff, reconnect } from '../advice/manual-actions.js';
import type { Finding, HostDetector } from '../finding.js';
import { connectionFixOf, datastoreUnknown, describeUnreachable, engineDown, obstacle } from '../host/access.js';
import { orPowerOff } from './beyond-repair.js';

// The edit declares an etcd member lost, but fleet-role gives a host up only once the cluster confirms that it is down.
// Otherwise the removed server could start again, and rejoin or bootstrap a second cluster. For example, n3 is declared
// lost because its SSH key no longer works, while its member still talks to the leader.

/** The run can neither give the host up, nor work with it for an ordinary role change. */
export const lossUnconfirmed: HostDetector = (facts, host) => {
  if (!host.isDeclaredLost || !host.isMember || isGivenUp(facts, host)) return null;
  const fault = findAccessFault(facts, host);
  if (fault === null) return null;
  switch (host.memberActivity) {
    case 'silent':
      return explainStillPoweredOn(host, fault);
    case 'active':
    case 'elsewhere':
      return explainActiveMember(host, fault);
    case 'unknown':
      return explainUnknownActivity(host);
  }
};

/** What prevents an ordinary role change on the host; null if nothing does. */
function findAccessFault(facts: Facts, host: HostFacts): Finding | null {
  const { name, observation } = host;
  if (observation?.kind !== 'unreachable')
    return engineDown(facts, host) ?? datastoreUnknown(facts, host) ?? obstacle(facts, host);
  const text = `For an ordinary role change, repair the SSH connection. ${connectionFixOf(host) ?? ''}`.trimEnd();
  return { cause: describeUnreachable(name, observation), fix: advise(text, reconnect(host)) };
}

/** The member is silent, but a machine at the host's address answers SSH. */
function explainStillPoweredOn(host: HostFacts, fault: Finding): Finding {
  const cause =
    `${host.name} is declared lost, but is still on, and its guards are not known to be active. ` +
    `It could start again as a server. ${fault.cause}`;
  const text = `Power ${host.name} off, then run:`;
  const isInspected = host.observation?.kind === 'unreachable' && host.observation.inspected !== undefined;
  if (isInspected) return { cause, fix: advise(text, powerOff(host), APPLY) };
  // The login has failed, so nothing shows whether it has reached the host itself or another machine.
  const fix = advise(
    `If another machine has its address, run ${quoteCommands(FORCED_APPLY)}. ${text}`,
    powerOff(host),
    APPLY,
  );
  return { cause, fix: withFallback(fix, FORCED_APPLY) };
}

function explainActiveMember(host: HostFacts, fault: Finding): Finding {
  const cause = `${host.name} is in ${LOST_HOSTS}, but its etcd member still talks to the others. ${fault.cause}`;
  return { cause, fix: orPowerOff(host, fault.fix, APPLY) };
}

function explainUnknownActivity(host: HostFacts): Finding {
  const { name } = host;
  const doubt = "the etcd leader's metrics could not be read, so its member may still be up";
  const cause = `${name} is in ${LOST_HOSTS}, but ${doubt}.`;
  const force = `make sure that ${name} is powered off, and run ${quoteCommands(FORCED_APPLY)}`;
  const text = `Run this again. If that does not help, ${force}.`;
  return { cause, fix: withFallback(advise(text, reconnect(host)), powerOff(host), FORCED_APPLY) };
}
