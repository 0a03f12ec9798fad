import { COMMANDS } from '../operations/command-properties.js';
import { awaitedRefusal } from '../operations/refusal.js';
import { hostsOf, isHostStep, restartsService, type StepSelector } from '../operations/step-properties.js';
import type { ClusterPlan, PlannedStep } from '../plan/plan.js';
import { hasGoal } from '../plan/purpose.js';
import { isBlocked } from '../preflight/check.js';
import { formatList } from '../text/lists.js';
import { availability } from './impact.js';
import { executesSteps } from './result.js';
import type { RunReport } from './run.js';

/** What a real run would still do, although its dry run is blocked or refused. Empty if it would do nothing. */
export function despiteRefusals(report: RunReport, plan: ClusterPlan): string {
  const { preflight, refusals, steps } = plan;
  const { mode, observed } = report.plan;
  if (executesSteps(report) || !observed || refusals.length === 0 || COMMANDS[mode].report === 'drift') return '';
  const run = COMMANDS[mode].run === 'apply' ? 'An apply' : `The ${mode}`;
  const blocked = isBlocked(preflight);
  const effects = describeSteps(blocked ? steps.filter(({ host }) => preflight.waivedFor?.includes(host)) : steps);
  const sentences =
    effects === '' ? [] : [`${blocked ? `Waived for a repair: ${run.toLowerCase()}` : run} still ${effects}.`];
  if (!blocked) sentences.push(...availability(plan));
  // Some reports list the refusals above this text and some below, so it names their codes.
  const awaited = refusals.filter(({ retryable }) => retryable).map((each) => awaitedRefusal(each, refusals) ?? each);
  const codes = [...new Set(awaited.map(({ code }) => `[${code}]`))];
  if (codes.length === 0 && !blocked && hasGoal(plan, 'restore-quorum'))
    sentences.push('Once the API responds, it plans again and makes every change that is not refused.');
  if (codes.length === 0) return sentences.join(' ');
  const [noun, clears] = codes.length === 1 ? ['refusal', 'it does'] : ['refusals', 'they do'];
  const wait = `${effects === '' ? run : 'It'} waits for the ${noun} ${formatList(codes)} to clear, and continues if ${clears}.`;
  return [...sentences, wait].join(' ');
}

/** The effects that are always named. A host's name follows the words. */
const EFFECTS: readonly (readonly [StepSelector, string])[] = [
  ['drain', 'drains'],
  ['remove-member', 'removes the etcd member of'],
  ['stop-service', 'stops k3s on'],
  ['set-datastore-aside', 'sets aside the datastore on'],
  ['delete-node', 'deletes the Node of'],
  ['start-service', 'starts k3s on'],
  [restartsService, 'restarts k3s on'],
];

/** For a host without such an effect, the first of these that applies. */
function minorEffect(steps: readonly PlannedStep[]): string {
  const has = (...actions: readonly PlannedStep['action'][]): boolean =>
    steps.some(({ action }) => actions.includes(action));
  if (steps.some(isHostStep)) return 'updates the configuration of';
  if (has('snapshot')) return 'saves an etcd snapshot on';
  if (has('await-voter', 'await-ready', 'await-workloads', 'settle', 'confirm-removed')) return 'verifies';
  return "updates the cluster's records of";
}

/** Such as `starts k3s on n2 and n3`. Names every host that has a step. */
function describeSteps(steps: readonly PlannedStep[]): string {
  const major = EFFECTS.map(([selector, words]) => ({ words, hosts: hostsOf(steps, [selector]) }));
  const named = new Set(major.flatMap(({ hosts }) => hosts));
  const others = [...Map.groupBy(steps, ({ host }) => host)].filter(([host]) => !named.has(host));
  const minor = [...Map.groupBy(others, ([, own]) => minorEffect(own))].map(([words, group]) => ({
    words,
    hosts: group.map(([host]) => host),
  }));
  const phrases = [...major, ...minor]
    .filter(({ hosts }) => hosts.length > 0)
    .map(({ words, hosts }) => `${words} ${formatList(hosts)}`);
  return phrases.length < 2 ? phrases.join('') : `${phrases.slice(0, -1).join(', ')}, and ${phrases.at(-1)}`;
}
