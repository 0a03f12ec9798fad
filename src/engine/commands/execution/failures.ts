import { byFrontEnd, commandFor } from '#core/messages/option-names.js';
import { type FleetRoleCommand, quoteCommands, type Switches } from '#core/operations/remedy.js';
import { ROLLOUT_SWITCHES } from '#core/operations/rollout.js';
import type { Failure } from '#core/report/run-report.js';
import { describeStep } from '#core/report/step-descriptions.js';
import { SAME_COMMAND } from '#core/report/summary/unfinished-run.js';
import type { RunFailure } from '#engine/reconcile/executor/ending.js';
import type { CommandContext } from '../invocation/context.js';

/** `repeat` is what the operator has to run, as `describeRepeat` words it. */
export function adviseRetry(repeat: string): string {
  return `To retry, fix that and run ${repeat}.`;
}

/** What continues this run. A job may have been started by a push, so its operator is told the command. */
export function describeRepeat(context: CommandContext): string {
  const command = findOwnCommand(context);
  return command === null ? SAME_COMMAND : byFrontEnd({ action: quoteCommands(command), cli: SAME_COMMAND });
}

/** Null if a remedy cannot express the command. */
function findOwnCommand({ event: { mode }, settings }: CommandContext): FleetRoleCommand | null {
  const { host, rollout, ignorePreflight, forceUnreachable, allowRollback, abandon } = settings;
  if (settings.command !== null) return null;
  let switches: Switches = { ...ROLLOUT_SWITCHES[rollout], forceUnreachable, allowRollback, abandon };
  if (ignorePreflight.length > 0) switches = { ...switches, ignorePreflight };
  switch (mode) {
    case 'apply':
      return { kind: mode, ...switches };
    case 'restart':
    case 'upgrade':
      return { kind: 'maintenance', mode, ...(host === null ? {} : { host }), ...switches };
    case 'rejoin':
    case 'drain':
    case 'uncordon':
    case 'purge-keys':
      return host === null ? null : { kind: mode, host, ...switches };
    default:
      return null;
  }
}

/** Words a failure of the executor for the report. */
export function toFailure(failure: RunFailure, advice: string): Failure {
  if (failure.kind !== 'step') {
    const { kind, reason } = failure;
    // Running the command again does not repair servers that hold different data.
    return {
      step: null,
      cause: reason,
      fix: advice,
      isFinal: kind === 'diverged',
      isUnconfirmed: kind === 'unconfirmed',
    };
  }
  const { step, reason, precedesCancellation = false } = failure;
  // In an outage, only `upgrade` and the merge that declares a later release install it.
  const installsInOutage = step.action === 'restart-service' && step.restoresApi && step.replacesFailed;
  return {
    step: `${step.action} ${step.host}`,
    host: step.host,
    reason,
    // A step's name is an imperative, which would read as advice if it began the sentence.
    cause: `${step.isRollback ? "The rollback's step" : 'The step'} "${describeStep(step)}" failed: ${reason}`,
    fix: installsInOutage ? adviseRetry(commandFor('upgrade')) : advice,
    precedesCancellation,
  };
}
