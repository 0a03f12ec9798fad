import { LOST_HOSTS } from '../../fleet/variables.js';
import { APPLY, advise, quoteCommands, withFallback } from '../../operations/remedy.js';
import { inputHint } from '../../options.js';
import { absenceOf } from '../../state/absence.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import type { Finding, HostDetector } from '../finding.js';
import { datastoreUnknown, describeUnreachable, engineDown, obstacle } from './access.js';

const FORCED = { ...APPLY, forceUnreachable: true };

/** The edit declares a member lost, and the run can neither give its host up nor work with it. */
export const lossUnconfirmed: HostDetector = (facts, host) => {
  if (!host.isDeclaredLost || !host.isMember || absenceOf(facts, host)?.reason === 'lost') return null;
  const fault = faultOf(facts, host);
  if (fault === null) return null;
  const { name } = host;
  const powerOff = { kind: 'power-off', host: name } as const;
  const forced = `${quoteCommands(FORCED)}${inputHint('force-unreachable', true)}`;
  switch (host.memberActivity) {
    case 'silent': {
      // Nothing shows whether a login that fails has reached the host itself.
      const isInspected = host.observation?.kind === 'unreachable' && host.observation.inspected !== undefined;
      const ifOther = isInspected ? '' : `If another machine has its address, run ${forced}. `;
      const fix = advise(`${ifOther}Power ${name} off, then run:`, powerOff, APPLY);
      return {
        cause: `${name} is declared lost, but is still on, and its guards are not known to be active. It could start again as a server. ${fault.cause}`,
        fix: isInspected ? fix : withFallback(fix, FORCED),
      };
    }
    case 'active': {
      const text = `If ${name} is beyond repair, power it off and run this again. ${fault.fix.text}`;
      return {
        cause: `${name} is in ${LOST_HOSTS}, but its etcd member still talks to the others. ${fault.cause}`,
        fix: withFallback({ ...fault.fix, text }, powerOff, APPLY),
      };
    }
    case 'unknown': {
      const text = `Run this again. If that does not help, make sure that ${name} is powered off, and run ${forced}.`;
      return {
        cause: `${name} is in ${LOST_HOSTS}, but the etcd leader's metrics could not be read, so its member may still be up.`,
        fix: withFallback(advise(text, { kind: 'reconnect', host: name }), powerOff, FORCED),
      };
    }
  }
};

/** What prevents an ordinary move; null if nothing does. */
function faultOf(facts: Facts, host: HostFacts): Finding | null {
  const { name, observation } = host;
  if (observation?.kind !== 'unreachable')
    return engineDown(facts, host) ?? datastoreUnknown(facts, host) ?? obstacle(facts, host);
  const text = 'For an ordinary role change, repair the SSH connection instead.';
  return { cause: describeUnreachable(name, observation), fix: advise(text, { kind: 'reconnect', host: name }) };
}
