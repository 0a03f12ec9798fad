// The Action and the CLI run the same commands. Each passes them an `Io`, through which a command reads its
// environment, logs, shows progress and asks for confirmation.

import type { Workflow } from '#adapters/github/workflow.js';
import type { Workstation } from '#adapters/hosts/ssh/options.js';
import type { Logger } from '#core/messages/logger.js';
import type { RunReport } from '#core/report/run-report.js';
import type { Clients } from '#engine/reconcile/clients.js';
import type { Audience } from '#engine/revisions/secrets/confidential.js';
import type { ProgressEvent } from '../progress/progress.js';

/** The signals after which a run stops and cleans up. A terminal sends SIGHUP when it is closed. */
export const INTERRUPTS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** The process environment and callbacks available to a command. */
export interface Io extends Operator {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly logger: Logger;
  /** Aborted when the process receives one of the `INTERRUPTS`. */
  readonly signal: AbortSignal;
  /** The directory for temporary files. */
  readonly temp: string;
  /** Keeps a secret out of the log of a run on GitHub. */
  readonly mask: (secret: string) => void;
  /** Called with secret files before they are created, and with temporary directories, for cleanup in the post step. */
  readonly onSecretFiles: (paths: readonly string[]) => void;
  /** Absent outside a workflow of the fleet repository. */
  readonly findReview?: Workflow['findReview'];
  /** Set if the run leaves a state record. The last call for a cluster has what the record says. */
  readonly onObserved?: Clients['onObserved'];
  /** Adds the forecast to the states that `onObserved` has received. The hosts must still be connected. */
  readonly completeRecord?: ((clients: Clients) => Promise<void>) | undefined;
  /** Shows `text` while `work` runs. `done` is the line that remains afterwards. */
  readonly during: <T>(text: string, work: () => Promise<T>, done?: string) => Promise<T>;
  /** Shows what the work of `during` is waiting for, in a command that has no report yet. */
  readonly wait?: (text: string, limitSeconds?: number) => void;
  /** Called whenever an apply makes progress. The `report` is built only if it is shown. */
  readonly progress: (report: () => RunReport, event: ProgressEvent) => void;
}

/** What a user at a command line adds to a run. */
export interface Operator {
  /** The operator's own SSH setup. Absent in the Action, so other code also tests it to tell the two apart. */
  readonly workstation?: Workstation;
  /** The absolute path from which the Vault password was read. The operator's command gets it too. */
  readonly vaultPasswordFile?: string | undefined;
  /** The command was started from a terminal. */
  readonly isInteractive?: boolean;
  /** Set on a terminal, and in a workflow of the fleet repository. */
  readonly listEarlierRuns?: Workflow['listEarlierRuns'] | undefined;
  /** Shows the plan and asks for `phrase`, or else for yes. Absent if no confirmation is needed. */
  readonly confirm?: (report: RunReport, question: string, signal: AbortSignal, phrase?: string) => Promise<boolean>;
}

/**
 * Who may read the output. Only an operator at a terminal is its sole reader. A CI service keeps the output even if it
 * gives its job a terminal, and so may any program that runs fleet-role without one.
 */
export function audienceOf({ isInteractive, env }: Io): Audience {
  return isInteractive && !env.CI && !env.GITHUB_ACTIONS ? 'operator' : 'others';
}
