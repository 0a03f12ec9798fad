import { type Advice, hasCommands, inlineCommands, withFallback } from '#core/operations/advice.js';
import { type RemedyAction, STATUS } from '#core/operations/remedy.js';
import { isBeingTurnedOff } from '#core/state/adoption.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDownWithoutMember } from '#core/state/lost-hosts/absence.js';
import { isDeadVoter } from '#core/state/lost-hosts/dead-voters.js';
import { describePowerOff, powerOff } from '../advice/manual-actions.js';
import type { HostDetector } from '../finding.js';
import {
  adviseOnLeavingHost,
  adviseReplacingVoter,
  adviseTurningOffWithout,
  type GiveUpAdvice,
  listSafeToPrint,
} from './advice.js';

// A dead voter can still answer SSH, for example with a read-only disk or a Docker engine that does not start. The fix
// for such a fault is a repair, which may be impossible. The fix therefore also says how to replace the server.
// An agent with such a fault blocks every apply, but can be skipped or removed once it is off, so its fix says that.

/** Wraps a detector, so that its fix for a dead node that answers SSH also says how to give that node up. */
export function withReplacementAdvice(detector: HostDetector): HostDetector {
  return (facts, host) => {
    const found = detector(facts, host);
    if (found === null || !host.answersSsh) return found;
    if (isDeadVoter(facts, host))
      return host.isDeclaredLost ? found : { ...found, fix: extendRepair(facts, host, found.fix) };
    // Without its engine, a host does not show its node name, so its membership may be unknown. But it runs no k3s.
    const isStopped = host.current?.engine?.state === 'stopped' && !host.isMember && !host.node?.ready;
    const canBeOff = (isStopped && facts.members.isApiUp) || isDownWithoutMember(facts, host);
    return canBeOff ? { ...found, fix: addPowerOff(facts, host, found.fix) } : found;
  };
}

function extendRepair(facts: Facts, host: HostFacts, repair: Advice): Advice {
  if (isBeingTurnedOff(facts)) return addFallback(repair, adviseTurningOffWithout(facts, host));
  // Before adoption, no guard is known to keep the server from starting, so it can be given up only once it is off.
  if (!facts.isAdopted) return addPowerOff(facts, host, repair);
  if (host.desiredRole !== 'server') return addFallback(repair, adviseOnLeavingHost(facts, host));
  // No replacement was looked for if the server is taken out, and so expected to be down, or if it was not checked.
  if (!facts.state.observed.replacements?.has(host.name)) return repair;
  return addFallback(repair, adviseReplacingVoter(facts, host));
}

function addPowerOff({ nodeMapping }: Facts, host: HostFacts, repair: Advice): Advice {
  const mayBeOtherMachine = host.current === null || nodeMapping.conflicts.has(host.name);
  return mayBeOtherMachine ? repair : orPowerOff(host, repair, STATUS);
}

/** Adds that the operator can power the host off instead, and continue with `next`. */
export function orPowerOff(host: HostFacts, repair: Advice, next: RemedyAction): Advice {
  // A sentence that introduces commands has to come last, so the alternative goes inside it.
  const text = hasCommands(repair)
    ? `${repair.text.replace(/:$/, '')} (if ${host.name} is beyond repair, power it off instead):`
    : `${repair.text} ${describePowerOff([host.name])}`;
  return withFallback({ ...repair, text }, powerOff(host), next);
}

function addFallback(repair: Advice, giveUp: GiveUpAdvice): Advice {
  const fallback = giveUp.actions.filter(({ kind }) => kind !== 'power-off');
  return addAlternative(repair, { text: giveUp.text, shown: listSafeToPrint(giveUp), remedy: { actions: fallback } });
}

/** Adds what to do if the repair is impossible, both to the text and as the remedy's fallback. */
export function addAlternative(repair: Advice, alternative: Advice): Advice {
  const { text, shown } = alternative;
  const fallback = alternative.remedy.actions;
  const remedy = fallback.length > 0 ? { ...repair.remedy, fallback } : repair.remedy;
  if (!hasCommands(repair)) return { ...repair, text: `${repair.text} ${text}`, shown, remedy };

  // Only one set of commands can follow the text. The repair is the likelier one, so the other is quoted in a sentence.
  const cause = repair.cause === undefined ? '' : `${repair.cause} `;
  const fix = repair.text.slice(cause.length);
  const repairClause = fix.charAt(0).toLowerCase() + fix.slice(1);
  return { ...repair, text: `${cause}${inlineCommands(alternative).message} Otherwise, ${repairClause}`, remedy };
}
