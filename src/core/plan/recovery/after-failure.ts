import { describePowerOff } from '#core/diagnosis/advice/manual-actions.js';
import { quoteCommands, STATUS } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { RecoveryRequest } from '#core/state/recovery/request.js';
import { forcedRecovery } from './reset-refusals.js';
import { isAboutToRewind } from './rewind.js';
import { findOtherSurvivor } from './survivor-and-snapshot-checks.js';
import { abandonRecoveryCommand } from './unfinished.js';

const RETRY = 'To retry, fix that and repeat your command.';

type Choices = readonly [first: string, second?: string];

/** What to do after a step has failed; null if that is simply to run the command again. `facts` precedes the run. */
export function adviseAfterFailure(facts: Facts, request: RecoveryRequest, { action, host }: Step): Choices | null {
  // The servers start last, so nothing is left to abandon.
  if (request.abandons && action === 'start-service')
    return [
      `The recovery is abandoned, but not every server has started. For the next step, run ${quoteCommands(STATUS)}.`,
    ];
  // A rewind saves its snapshot before it marks any host, so there is nothing to abandon yet.
  if (action === 'snapshot' && isAboutToRewind(facts) && !facts.members.recoveries.isUnfinished)
    return [RETRY, 'If no snapshot can be saved, first stop k3s on every server.'];
  // The marker is the first write to each server, so a failed disk shows here.
  const survivor = facts.host(facts.state.intent.host ?? '');
  if (action === 'mark-recovery' && survivor !== undefined && host !== survivor.name)
    return [RETRY, describePowerOff([host], `run ${quoteCommands(forcedRecovery(survivor, request))}.`)];
  if (action !== 'reset-cluster') return null;
  // The check before a reset reads only a part of the datastore or snapshot, so the reset may have found damage
  // elsewhere. After a rewind is abandoned, the old cluster works again, and needs no other survivor.
  const other = request.rewinds ? undefined : findOtherSurvivor(facts, request);
  const next = other === undefined ? STATUS : ({ kind: 'recover', host: other.name } as const);
  const source = request.snapshot === null ? `the datastore on ${host}` : 'the snapshot';
  return [
    `If ${source} is damaged, run ${quoteCommands(abandonRecoveryCommand(facts, host), next)}.`,
    'If the error has another cause, fix it and repeat your command, which continues the recovery.',
  ];
}
