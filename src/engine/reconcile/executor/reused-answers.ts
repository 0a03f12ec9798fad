import type { Step } from '#core/operations/step.js';
import {
  changesMemberList,
  expectsRunningService,
  isPrerequisite,
  matchesAny,
  type StepSelector,
} from '#core/operations/step-properties.js';
import type { Observation } from '#core/state/observed/observation.js';
import type { EarlierAnswers } from '../observe/observe-servers.js';
import { needsAuthorization } from './step-authorization.js';

// A run observes the cluster after each batch of steps, but most answers of the servers cannot have changed, or do not
// matter to the next step. This decides when an observation may keep the servers' earlier health and record.
//
// For example, after a run has recorded the cluster identity on a new server, its next step uncordons that server. The
// Nodes are enough for that. The drain after it needs to know that every server is healthy now. `RunObserver`
// limits the age of everything that is kept.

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
  return needsAuthorization(step) || !matchesAny(step, HARMLESS);
}

function changesServer(step: Step): boolean {
  return changesMemberList(step) || (expectsRunningService(step) && 'role' in step && step.role === 'server');
}

/** Tracks which parts of a run's latest observation come from an earlier one. */
export class ReusedAnswers {
  /** The latest observation has not read the health of the servers itself. */
  #hasReusedHealth = false;
  /** The run has written the last-applied record since the latest observation. */
  #hasWrittenRecord = false;

  noteRecordWrite(): void {
    this.#hasWrittenRecord = true;
  }

  /** What the observation after the steps `executed` may keep of `latest`, if the plan continues with `next`. */
  select(latest: Observation, executed: readonly Step[], next: Step): EarlierAnswers {
    return {
      servers: latest.servers,
      keepsRecord: !this.#hasWrittenRecord,
      keepsHealth: !needsFreshEvidence(next) && !executed.some(changesServer),
    };
  }

  /** There is a new observation, which was allowed to keep `kept`. */
  noteObservation(kept: EarlierAnswers | undefined): void {
    this.#hasReusedHealth = kept?.keepsHealth === true;
    this.#hasWrittenRecord = false;
  }

  /**
   * Whether the latest observation is enough for these steps. The servers' health was kept for the step that the plan
   * predicted, but the run may now have other steps, or end.
   */
  sufficeFor(steps: readonly Step[]): boolean {
    if (!this.#hasReusedHealth) return true;
    return steps.length > 0 && !steps.some(needsFreshEvidence);
  }
}
