import type { Progress } from '../commands/progress/progress.js';
import type { Workspace } from '../inventory-editor/workspace.js';
import type { Options } from '../workstation/options.js';
import type { Questions } from './questions.js';

/** What every stage of one run of init works with. */
export interface InitSession extends Workspace {
  readonly options: Options;
  readonly progress: Progress;
  /** Null without a terminal, and with --yes. */
  readonly questions: Questions | null;
}
