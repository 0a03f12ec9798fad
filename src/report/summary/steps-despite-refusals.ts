// A refusal does not always stop the whole run, so a dry run says what the real run would still do. For example, if a
// preflight check blocks a promotion while the server n2 is stopped, the apply still repairs n2:
//
//   A failed check does not block a repair, so an apply still starts k3s on n2.

import { COMMANDS } from '../../operations/command-properties.js';
import { findCausingRefusal, type Refusal } from '../../operations/refusal.js';
import type { Action } from '../../operations/step.js';
import {
  isHostStep,
  listHostsOfSelectedSteps,
  restartsService,
  type StepSelector,
} from '../../operations/step-properties.js';
import { hasGoal } from '../../plan/outline/goals.js';
import type { ClusterPlan } from '../../plan/plan.js';
import type { PlannedStep } from '../../plan/planned-step.js';
import { isBlocked } from '../../preflight/check.js';
import { formatList } from '../../text/lists.js';
import type { RunReport } from '../run-report.js';
import { executesSteps } from '../verdict.js';
import { describeAvailability } from './impact.js';

/** What a real run would still do, although its dry run is blocked or refused. Empty if it would do nothing. */
export function describeStepsDespiteRefusals(report: RunReport, plan: ClusterPlan): string {
  const { preflight, refusals } = plan;
  const { mode, observed } = report.plan;
  if (executesSteps(report) || !observed || refusals.length === 0 || COMMANDS[mode].report === 'drift') return '';
  const run = COMMANDS[mode].run === 'apply' ? 'An apply' : `The ${mode}`;
  const blocked = isBlocked(preflight);
  const steps = blocked ? plan.steps.filter(({ host }) => preflight.waivedFor?.includes(host)) : plan.steps;

  const sentences: string[] = [];
  const effects = describeEffects(steps);
  if (effects !== '') {
    const subject = blocked ? `A failed check does not block a repair, so ${run.toLowerCase()}` : run;
    sentences.push(`${subject} still ${effects}.`);
  }
  if (!blocked) sentences.push(...describeAvailability(plan));

  const retryableCodes = listRetryableCodes(refusals);
  if (retryableCodes.length > 0) {
    sentences.push(describeWait(effects === '' ? run : 'It', retryableCodes));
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

/** The effects that are always named, each with the words that precede its hosts. */
const MAJOR_EFFECTS: readonly (readonly [selector: StepSelector, words: string])[] = [
  ['drain', 'drains'],
  ['remove-member', 'removes the etcd member of'],
  ['stop-service', 'stops k3s on'],
  ['set-datastore-aside', 'sets aside the datastore on'],
  ['delete-node', 'deletes the Node of'],
  ['start-service', 'starts k3s on'],
  [restartsService, 'restarts k3s on'],
  [(step) => restartsService(step) && 'version' in step, 'installs the declared k3s version on'],
];

const VERIFICATIONS: readonly Action[] = ['await-voter', 'await-ready', 'await-workloads', 'settle', 'confirm-removed'];

/** The words for the steps of one host that has no major effect. Only the most significant step is mentioned. */
function describeMinorEffect(steps: readonly PlannedStep[]): string {
  if (steps.some(isHostStep)) return 'updates the configuration of';
  if (steps.some(({ action }) => action === 'snapshot')) return 'saves an etcd snapshot on';
  if (steps.some(({ action }) => VERIFICATIONS.includes(action))) return 'verifies';
  return "updates the cluster's records of";
}

/** Such as `starts k3s on n2 and n3, and verifies n4`. It covers every host that has a step. */
function describeEffects(steps: readonly PlannedStep[]): string {
  const hostsByEffect = new Map<string, string[]>();
  for (const [selector, words] of MAJOR_EFFECTS) {
    const hosts = listHostsOfSelectedSteps(steps, [selector]);
    if (hosts.length > 0) hostsByEffect.set(words, [...hosts]);
  }
  const withMajorEffect = new Set([...hostsByEffect.values()].flat());
  for (const [host, ownSteps] of Map.groupBy(steps, (step) => step.host)) {
    if (withMajorEffect.has(host)) continue;
    const words = describeMinorEffect(ownSteps);
    const hosts = hostsByEffect.get(words) ?? [];
    hosts.push(host);
    hostsByEffect.set(words, hosts);
  }
  const phrases = [...hostsByEffect].map(([words, hosts]) => `${words} ${formatList(hosts)}`);
  if (phrases.length < 2) return phrases.join('');
  return `${phrases.slice(0, -1).join(', ')}, and ${phrases.at(-1)}`;
}
