import type { Step } from '../operations/step.js';
import {
  changesMemberList,
  expectsRunningService,
  isPrerequisite,
  matchesAny,
  type StepSelector,
} from '../operations/step-properties.js';
import type { Observation } from '../state/observation.js';
import { needsMandate } from './mandate.js';
import type { EarlierAnswers } from './observe-servers.js';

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

/** Tracks which parts of a run's latest observation come from an earlier one. */
export class ReusedAnswers {
  /** When the servers' health was read. Null if the latest observation has read it. */
  #healthReadAt: number | null = null;
  #hasWrittenRecord = false;

  noteRecordWrite(): void {
    this.#hasWrittenRecord = true;
  }

  /** What the observation after the steps `executed` may keep of `latest`, if the plan continues with `next`. */
  select(latest: Observation, executed: readonly Step[], next: Step | undefined, now: number): EarlierAnswers {
    const age = now - (this.#healthReadAt ?? latest.time ?? Number.NaN);
    const isRecent = age >= 0 && age < HEALTH_MILLISECONDS;
    return {
      servers: latest.servers,
      keepsRecord: !this.#hasWrittenRecord,
      keepsHealth: isRecent && next !== undefined && !needsFreshEvidence(next) && !executed.some(changesServer),
    };
  }

  /** An observation has replaced `previous`, and was allowed to keep `kept`. */
  noteObservation(previous: Observation, kept: EarlierAnswers | undefined): void {
    this.#healthReadAt = kept?.keepsHealth ? (this.#healthReadAt ?? previous.time ?? 0) : null;
    this.#hasWrittenRecord = false;
  }

  /**
   * Whether the latest observation is enough for these steps. The servers' health was kept for the step that the plan
   * predicted, but the run may now have other steps, or end.
   */
  sufficeFor(steps: readonly Step[]): boolean {
    return this.#healthReadAt === null || (steps.length > 0 && !steps.some(needsFreshEvidence));
  }
}
