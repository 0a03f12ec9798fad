// A refusal does not always stop the whole run. A plan then begins with what the run would still change, and a result
// with what it has changed. For example, a preflight check blocks a promotion while the server n2 is stopped:
//
//   plan    A failed check does not block a repair, so an apply still starts k3s on n2.
//   result  Partly done: this run started k3s on n2.

import { COMMANDS } from '#core/operations/command-properties.js';
import { findCausingRefusal, type Refusal, type RefusalCode } from '#core/operations/refusal.js';
import type { Action } from '#core/operations/step.js';
import {
  isHostStep,
  isPrerequisite,
  listHostsOfSelectedSteps,
  restartsService,
  type StepSelector,
} from '#core/operations/step-properties.js';
import { hasGoal } from '#core/plan/outline/goals.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import { isBlocked } from '#core/preflight/check.js';
import { formatList } from '#core/text/lists.js';
import { capitalize } from '#core/text/sentences.js';
import type { RunReport } from '../run-report.js';
import { executesSteps } from '../verdict.js';
import { describeAvailability } from './impact.js';
import { isUnfinished } from './unfinished-run.js';

/** A plan with one of these refusals lists its steps for information, and takes none of them. */
const HOLDS_ALL_STEPS: readonly RefusalCode[] = ['plan-differs', 'earlier-cluster', 'unconfirmed'];

/** The steps that the run has completed or, in a plan, those that its refusals do not hold back. */
function listTakenSteps(report: RunReport, plan: ClusterPlan): readonly PlannedStep[] {
  const { steps, preflight, refusals, parts } = plan;
  if (executesSteps(report)) return steps.filter(({ state }) => state === 'done');
  const isOnlyShown = plan.preview || report.isDraft || COMMANDS[report.plan.mode].report === 'drift';
  if (isOnlyShown) return [];
  if (parts !== undefined) return [parts.apply, parts.upgrade].flatMap((part) => listTakenSteps(report, part));
  if (refusals.some(({ code }) => HOLDS_ALL_STEPS.includes(code))) return [];
  if (!isBlocked(preflight)) return steps;
  const isRepair = ({ host }: PlannedStep): boolean => preflight.waivedFor?.includes(host) === true;
  return steps.slice(0, steps.findLastIndex(isRepair) + 1).filter((step) => isRepair(step) || isPrerequisite(step));
}

/** The hosts that the run has changed, or would change. Those on which more than files change come first. */
export function listChangedHosts(report: RunReport, plan: ClusterPlan): readonly string[] {
  const changes = listTakenSteps(report, plan).filter(({ action }) => !VERIFICATIONS.includes(action));
  return [...new Set([...changes.filter((step) => !isPrerequisite(step)), ...changes].map(({ host }) => host))];
}

/** A sentence of the title, for a run that changes some hosts and is refused too, in the same cluster or in another. */
export function nameChangesDespiteRefusals(report: RunReport): readonly string[] {
  const { clusters } = report.plan;
  const hosts =
    isRefused(report) && report.isFinished ? clusters.flatMap((plan) => listChangedHosts(report, plan)) : [];
  if (hosts.length === 0) return [];
  return [`${executesSteps(report) ? 'Partly done: changed' : 'Would still change'} ${formatList(hosts)}.`];
}

export function isRefused({ plan: { clusters } }: RunReport): boolean {
  return clusters.some((plan) => !plan.cluster.valid || isStoppedByRefusal(plan));
}

/** A restart or an upgrade that only leaves some hosts for later describes its work as usual. */
export function isStoppedByRefusal({ refusals }: ClusterPlan): boolean {
  return refusals.some(({ defers }) => !defers);
}

/** The first line of the summary of a cluster that is refused, and changed nevertheless. */
export function describeChangesDespiteRefusals(report: RunReport, plan: ClusterPlan): readonly string[] {
  if (!isStoppedByRefusal(plan) || isUnfinished(report) || listChangedHosts(report, plan).length === 0) return [];
  const steps = listTakenSteps(report, plan);
  if (executesSteps(report)) return [`Partly done: this run ${describeEffects(steps, 'past')}.`];
  const still = `${nameRun(report)} still ${describeEffects(steps, 'present')}.`;
  if (!report.plan.observed) return [`If its preflight checks pass, ${still}`];
  const isRepair = isBlocked(plan.preflight) && plan.parts === undefined;
  return [isRepair ? `A failed check does not block a repair, so ${still}` : capitalize(still)];
}

function nameRun({ plan: { mode } }: RunReport): string {
  if (COMMANDS[mode].run === 'recovery') return 'the recovery';
  return COMMANDS[mode].run === 'apply' ? 'an apply' : `the ${mode}`;
}

/** How a real run would go on from the refusals of its dry run. Empty if it would just end. */
export function describeCourseOfRefusedRun(report: RunReport, plan: ClusterPlan): string {
  const { preflight, refusals } = plan;
  const { mode, observed } = report.plan;
  if (executesSteps(report) || !observed || refusals.length === 0 || COMMANDS[mode].report === 'drift') return '';
  const blocked = isBlocked(preflight);
  const sentences = blocked ? [] : [...describeAvailability(plan)];
  const retryableCodes = listRetryableCodes(refusals);
  if (retryableCodes.length > 0) {
    sentences.push(describeWait(capitalize(nameRun(report)), retryableCodes));
  } else if (!blocked && hasGoal(plan, 'restore-quorum')) {
    sentences.push('Once the API responds, it plans again and makes every change that is not refused.');
  }
  return sentences.join(' ');
}

/** The codes of the refusals that a run waits for. A refusal that another one causes counts as that other one. */
function listRetryableCodes(refusals: readonly Refusal[]): readonly string[] {
  const retryable = refusals.filter((refusal) => refusal.retryable);
  return [...new Set(retryable.map((refusal) => (findCausingRefusal(refusal, refusals) ?? refusal).code))];
}

/** Some reports list the refusals above this sentence and some below, so it refers to them by their codes. */
function describeWait(subject: string, codes: readonly string[]): string {
  const list = formatList(codes.map((code) => `[${code}]`));
  if (codes.length === 1) return `${subject} waits for the refusal ${list} to clear, and continues if it does.`;
  return `${subject} waits for the refusals ${list} to clear, and continues if they do.`;
}

/** The words that precede the hosts of an effect, in a plan and in a result. */
type Wording = Readonly<Record<'present' | 'past', string>>;

function word(present: string, past: string, object = ''): Wording {
  return { present: `${present} ${object}`.trimEnd(), past: `${past} ${object}`.trimEnd() };
}

/** The effects that are always named. */
const MAJOR_EFFECTS: readonly (readonly [StepSelector, Wording])[] = [
  ['drain', word('drains', 'drained')],
  ['remove-member', word('removes', 'removed', 'the etcd member of')],
  ['stop-service', word('stops', 'stopped', 'k3s on')],
  ['reset-cluster', word('resets', 'reset', 'etcd on')],
  ['set-datastore-aside', word('sets', 'set', 'aside the datastore on')],
  ['delete-node', word('deletes', 'deleted', 'the Node of')],
  ['start-service', word('starts', 'started', 'k3s on')],
  ['restart-service', word('restarts', 'restarted', 'k3s on')],
  ['run-command', word('runs', 'ran', 'your command for')],
  [(step) => restartsService(step) && 'version' in step, word('installs', 'installed', 'the declared k3s version on')],
  ['await-voter', word('verifies', 'verified', 'the etcd membership of')],
  ['uncordon', word('uncordons', 'uncordoned')],
  ['remove-guards', word('removes', 'removed', 'the guards from')],
  ['purge-keys', word('deletes', 'deleted', "the former server's keys on")],
];

const VERIFICATIONS: readonly Action[] = [
  'await-voter',
  'await-ready',
  'await-workloads',
  'await-deadline',
  'settle',
  'confirm-removed',
];

/** The words for the steps of one host that has no major effect. Only the most significant step is mentioned. */
function describeMinorEffect(steps: readonly PlannedStep[]): Wording {
  if (steps.some(isHostStep)) return word('updates', 'updated', 'the configuration of');
  if (steps.some(({ action }) => action === 'snapshot')) return word('saves', 'saved', 'an etcd snapshot on');
  if (steps.every(({ action }) => VERIFICATIONS.includes(action))) return word('verifies', 'verified');
  return word('updates', 'updated', "the cluster's records of");
}

/** Such as `starts k3s on n2 and n3, and verifies n4`. It covers every host that has a step. */
function describeEffects(steps: readonly PlannedStep[], tense: keyof Wording): string {
  const hostsByEffect = new Map<string, string[]>();
  for (const [selector, words] of MAJOR_EFFECTS) {
    const hosts = listHostsOfSelectedSteps(steps, [selector]);
    if (hosts.length > 0) hostsByEffect.set(words[tense], [...hosts]);
  }
  const withMajorEffect = new Set([...hostsByEffect.values()].flat());
  for (const [host, ownSteps] of Map.groupBy(steps, (step) => step.host)) {
    if (withMajorEffect.has(host)) continue;
    const words = describeMinorEffect(ownSteps)[tense];
    const hosts = hostsByEffect.get(words) ?? [];
    hosts.push(host);
    hostsByEffect.set(words, hosts);
  }
  const phrases = [...hostsByEffect].map(([words, hosts]) => `${words} ${formatList(hosts)}`);
  if (phrases.length < 2) return phrases.join('');
  return `${phrases.slice(0, -1).join(', ')}, and ${phrases.at(-1)}`;
}
