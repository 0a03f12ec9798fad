import type { Logger } from '../log.js';
import type { Review } from '../plan/state.js';
import type { RunReport } from '../report/run.js';

/** The world of one run, given by the entry. */
export interface Io {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly logger: Logger;
  /** Aborted by SIGINT and SIGTERM. */
  readonly signal: AbortSignal;
  /** RUNNER_TEMP. */
  readonly temp: string;
  /** Keeps a secret out of the log of a run on GitHub. */
  readonly mask: (secret: string) => void;
  /** Told the paths of secret files before they are made, and of temporary folders: the post step removes what is left. */
  readonly onSecretFiles: (paths: readonly string[]) => void;
  /** Finds the plan that was reviewed for a commit. Absent outside a workflow of the fleet repository. */
  readonly findReview?: (commit: string, inventory: string | null) => Promise<Review>;
  /** Shown what an apply has done so far. */
  readonly progress: (report: RunReport) => void;
}
