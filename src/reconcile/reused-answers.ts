import type { Step } from '../operations/step.js';
import {
  changesMemberList,
  expectsRunningService,
  isPrerequisite,
  matchesAny,
  type StepSelector,
} from '../operations/step-properties.js';
import { needsMandate } from './mandate.js';

// A run observes the cluster after each batch of steps, but much of that
// cannot have changed. For example, after it has recorded the cluster identity on a new server, its next step uncordons
// that server. The Nodes are enough for that. The drain after it needs to know that every server is healthy now.

/** A drain can take an hour, in which any server may fail. */
const HEALTH_MILLISECONDS = 60_000;

/** These steps wait, save a snapshot, write configuration or edit a Node. None takes anything out of service. */
const HARMLESS: readonly StepSelector[] = [
  isPrerequisite,
  'prepare-service',
  'write-role',
  'sync-labels',
  'sync-taints',
  'clean-node',
  'uncordon',
  'await-voter',
  'await-ready',
  'await-workloads',
  'confirm-removed',
  'settle',
];

/** The step must follow a confirmation of the lock and a new observation of every server. */
export function needsFreshEvidence(step: Step): boolean {
  return needsMandate(step) || !matchesAny(step, HARMLESS);
}

function changesServer(step: Step): boolean {
  return changesMemberList(step) || (expectsRunningService(step) && 'role' in step && step.role === 'server');
}

/** Whether the servers' member lists and readiness, which were read `age` milliseconds ago, may serve the step `next`. */
export function keepsHealth(executed: readonly Step[], next: Step | undefined, age: number): boolean {
  const isRecent = age >= 0 && age < HEALTH_MILLISECONDS;
  return isRecent && next !== undefined && !needsFreshEvidence(next) && !executed.some(changesServer);
}
