import type { Step } from '../../operations/step.js';
import {
  changesMemberList,
  expectsRunningService,
  isPrerequisite,
  matchesAny,
  type StepSelector,
} from '../../operations/step-properties.js';
import type { Observation } from '../../state/observed/observation.js';
import type { EarlierAnswers } from '../observe/observe-servers.js';
import { needsAuthorization } from './step-authorization.js';

// A run observes the cluster after each batch of steps, but most answers of the servers cannot have changed, or do not
// matter to the next step. This decides when an observation may keep the servers' earlier health and record.
//
// For example, after a run has recorded the cluster identity on a new server, its next step uncordons that server. The
// Nodes are enough for that. The drain after it needs to know that every server is healthy now.

/** The servers' health is not kept for longer than this. A drain can take an hour, in which any server may fail. */
const MAX_HEALTH_AGE_MILLISECONDS = 60_000;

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
  /** When the reused health of the servers was read. Null if the latest observation has read it itself. */
  #healthReadAt: number | null = null;
  /** The run has written the last-applied record since the latest observation. */
  #hasWrittenRecord = false;

  noteRecordWrite(): void {
    this.#hasWrittenRecord = true;
  }

  /** What the observation after the steps `executed` may keep of `latest`, if the plan continues with `next`. */
  select(latest: Observation, executed: readonly Step[], next: Step, now: number): EarlierAnswers {
    const readAt = this.#healthReadAt ?? latest.time;
    // If the clock has been set back, the age is unknown.
    const isRecent = readAt !== undefined && now >= readAt && now - readAt < MAX_HEALTH_AGE_MILLISECONDS;
    return {
      servers: latest.servers,
      keepsRecord: !this.#hasWrittenRecord,
      keepsHealth: isRecent && !needsFreshEvidence(next) && !executed.some(changesServer),
    };
  }

  /** An observation has replaced `previous`, and was allowed to keep `kept`. */
  noteObservation(previous: Observation, kept: EarlierAnswers | undefined): void {
    if (kept?.keepsHealth) this.#healthReadAt ??= previous.time ?? 0;
    else this.#healthReadAt = null;
    this.#hasWrittenRecord = false;
  }

  /**
   * Whether the latest observation is enough for these steps. The servers' health was kept for the step that the plan
   * predicted, but the run may now have other steps, or end.
   */
  sufficeFor(steps: readonly Step[]): boolean {
    if (this.#healthReadAt === null) return true;
    return steps.length > 0 && !steps.some(needsFreshEvidence);
  }
}
