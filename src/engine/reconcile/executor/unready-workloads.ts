// What a run says of workloads that have not recovered in time. A step either fails for them, or goes on with a note.

import { formatIgnoreOption, withIgnoredChecks } from '#core/messages/option-names.js';
import type { Note } from '#core/operations/refusal.js';
import { quoteCommands } from '#core/operations/remedy.js';
import type { StepResult } from '#core/operations/step-result.js';
import { findBadRelease } from '#core/plan/restart/maintenance/bad-release.js';
import { commandOf } from '#core/preflight/scope.js';
import type { Facts } from '#core/state/facts.js';
import { listObjects } from '#core/state/pods/workloads.js';
import { ignoresCheck } from '#core/state/restart/overridable-checks.js';
import { formatList } from '#core/text/lists.js';
import { sentence } from '#core/text/sentences.js';
import type { StepContext } from './step-context.js';

type Failure = StepResult & { readonly ok: false };

const DESCRIBE_POD = '"kubectl describe pod" shows why a pod is not ready.';

/** Adds the advice to a wait that has timed out. Any other result stays as it is. */
export function failForWorkloads(result: StepResult, { facts, notes }: StepContext): StepResult {
  if (result.ok || !result.hasTimedOut) return result;
  const command = commandOf(facts.state);
  const goOn = command
    ? `run ${quoteCommands({ ...command, ignorePreflight: withIgnoredChecks('workloads') })}`
    : `add ${formatIgnoreOption('workloads')}`;
  const { shortfalls } = result;
  if (shortfalls === undefined) return { ...result, reason: `${result.reason} To continue regardless, ${goOn}.` };

  const found = facts.state.intent.maintenance && findBadRelease(facts, { releases: null, shortfalls });
  if (found) notes.push({ code: 'bad-release', message: found.fix, hosts: found.hosts });
  const advice = `${DESCRIBE_POD} The cause may be unrelated to this run. To continue regardless, ${goOn}.`;
  return { ...result, reason: `${result.reason} ${advice}` };
}

/** The run finishes, but is red unless the operator has accepted such workloads. */
export function describeUnready({ reason, shortfalls }: Failure, hosts: readonly string[], { state }: Facts): Note {
  const note: Note = { code: 'workloads-not-ready', message: `${reason} ${DESCRIBE_POD}`, hosts };
  if (ignoresCheck(state.intent, 'workloads')) return note;
  const names = shortfalls?.map(({ workload }) => workload);
  const failure = names
    ? `${formatList(names)} ${names.length === 1 ? 'has' : 'have'} not recovered`
    : 'the workloads could not be checked';
  return { ...note, failure: `The change is complete, but ${failure}.` };
}

export function describeExcused(workloads: readonly string[], host: string): Note {
  const message = `These workloads are not ready, possibly because they need a pod whose node is asleep or cordoned: ${listObjects(workloads)}. Check them once that node is back.`;
  return { code: 'workloads-not-ready', message, hosts: [host] };
}

export function describeRejectedTrial(why: string): Note {
  const message = `Admission rejected the pod that tests a node's new release, so nodes took pods without that test: ${sentence(why)} Exempt the label fleet-role/trial in kube-system from that policy.`;
  return { code: 'trial-rejected', message, hosts: [] };
}
