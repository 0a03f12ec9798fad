import { LOST_HOSTS } from '../../fleet/variables.js';
import { APPLY, advise, quoteCommands, withFallback } from '../../operations/remedy.js';
import { inputHint } from '../../options.js';
import { type HostDetector, sentence } from '../finding.js';

/** The edit declares an unreachable member lost, and etcd does not bear that out. */
export const lossUnconfirmed: HostDetector = (_facts, host) => {
  const { name, observation, memberActivity } = host;
  if (!host.isDeclaredLost || host.isLost || !host.isMember) return null;
  if (observation?.kind !== 'unreachable' || host.answersSsh) return null;
  const [reconnect, powerOff] = [
    { kind: 'reconnect', host: name },
    { kind: 'power-off', host: name },
  ] as const;
  if (memberActivity === 'active') {
    const text = `Repair the SSH connection for an ordinary role change, or power ${name} off. Then run this again. ${sentence(observation.message)}`;
    return {
      cause: `${name} is in ${LOST_HOSTS} and does not answer SSH, but its etcd member still talks to the others.`,
      fix: withFallback(advise(text, reconnect), powerOff, APPLY),
    };
  }
  const forced = { ...APPLY, forceUnreachable: true };
  const text = `Run this again. If that does not help and ${name} is powered off, run ${quoteCommands(forced)}${inputHint('force-unreachable', true)}.`;
  return {
    cause: `${name} is in ${LOST_HOSTS}, but the etcd leader's metrics could not be read, so its member may still be up.`,
    fix: withFallback(advise(text, reconnect), powerOff, forced),
  };
};
