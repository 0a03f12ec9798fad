import { describePowerOff } from '#core/diagnosis/advice/manual-actions.js';
import { addAlternative } from '#core/diagnosis/lost-hosts/beyond-repair.js';
import { advise, adviseInWords, inlineCommands } from '#core/operations/advice.js';
import { noticeAsAdvice, type Refusal, type RefusalCode, withNewMessage } from '#core/operations/refusal.js';
import { type FleetRoleCommand, MANUAL, quoteCommands, type RemedyAction, STATUS } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { RecoveryRequest } from '#core/state/recovery/request.js';
import { namesOf } from '#core/text/lists.js';
import { abandonRecoveryCommand } from './unfinished.js';

// What the checks before a reset share: their type, and the functions that build their refusals.

/** Why the cluster must not be reset from `survivor`; empty if this check has no objection. */
export type ResetCheck = (facts: Facts, survivor: HostFacts, request: RecoveryRequest) => readonly Refusal[];

/** One refusal, whose `text` is followed by the commands among `actions`. */
export function refuseReset(
  code: RefusalCode,
  hosts: readonly HostFacts[],
  text: string,
  ...actions: readonly RemedyAction[]
): readonly Refusal[] {
  return [{ code, hosts: namesOf(hosts), ...inlineCommands(advise(text, ...actions)) }];
}

/** Gives each refusal a `fallback`: what the operator can do if its own fix is impossible. */
export function addFallback(refusals: readonly Refusal[], ...fallback: readonly RemedyAction[]): readonly Refusal[] {
  return refusals.map((each) => ({ ...each, remedy: { ...(each.remedy ?? MANUAL), fallback } }));
}

export function appendText(refusals: readonly Refusal[], text: string): readonly Refusal[] {
  return refusals.map((each) => withNewMessage(each, each.message + text));
}

/** Adds how to do without a machine that answers SSH. It can usually be repaired, so its own fix comes first. */
export function offerPowerOff(
  { name }: HostFacts,
  refusals: readonly Refusal[],
  actions: readonly RemedyAction[],
): readonly Refusal[] {
  // No command follows the text, because pasting a forced recovery could start a second cluster.
  const text = describePowerOff([name], `run ${quoteCommands(...actions)}.`);
  return refusals.map((each) => {
    if (each.remedy?.fallback?.[0]?.kind === 'power-off') return each;
    return { ...each, ...inlineCommands(addAlternative(noticeAsAdvice(each), adviseInWords(text, ...actions))) };
  });
}

/** For refusals that may need another survivor. No other recovery can begin until a pending one is given up. */
export function offerAbandonment(facts: Facts, survivor: HostFacts, refusals: readonly Refusal[]): readonly Refusal[] {
  const isPending = facts.members.recoveries.isUnfinished;
  const exit = isPending ? [abandonRecoveryCommand(facts, survivor.name)] : [];
  const advice = isPending ? ` To give up this recovery first, run ${quoteCommands(...exit)}.` : '';
  return addFallback(appendText(refusals, advice), ...exit, STATUS);
}

export function forcedRecovery({ name }: HostFacts, { snapshot, rewinds }: RecoveryRequest): FleetRoleCommand {
  const forced = { kind: 'recover', host: name, forceUnreachable: true } as const;
  if (snapshot === null) return forced;
  return rewinds ? { ...forced, snapshot, allowRollback: true } : { ...forced, snapshot };
}
