import type { Progress } from '#engine/commands/progress/progress.js';
import type { Options } from '#workstation/environment/options.js';
import type { Workspace } from '#workstation/inventory-editor/workspace.js';
import type { Questions } from './questions.js';

/** What every stage of one run of init works with. */
export interface InitSession extends Workspace {
  readonly options: Options;
  readonly progress: Progress;
  /** Null without a terminal, and with --yes. */
  readonly questions: Questions | null;
}
