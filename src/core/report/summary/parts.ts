import type { Line } from '../block.js';

/**
 * The first lines of a cluster's report. Markdown shows the parts together. A terminal prints the list of changed nodes
 * and the findings between `body` and `closing`.
 */
export interface Summary {
  /** Says that the plan is only a preview. It is set while fleet-role is not enabled for the cluster. */
  readonly previewNotice?: string;
  /** What the run changes although it is refused. */
  readonly despiteRefusals?: readonly Line[] | undefined;
  /** What will happen or has happened. Its first line is also the title of the report. */
  readonly body: readonly Line[];
  /**
   * The last line of a plan that has not been executed, which usually says what to do next. A terminal omits it when a
   * prompt follows.
   */
  readonly closing?: readonly Line[];
}

/** The lines about findings that a summary includes. Both lists are empty if the caller shows the findings itself. */
export interface FindingLines {
  /** The first refusal or, if there is none, the first warning. A second line counts the others. */
  readonly firstFinding: readonly Line[];
  /** The first preflight warning and the number of others, or that all checks passed. */
  readonly preflight: readonly Line[];
}

/** The closing line of a dry run. */
export const NOTHING_CHANGED = 'This run has changed nothing.';

/** All parts of a summary, in order. */
export function joinSummary({ previewNotice, despiteRefusals = [], body, closing = [] }: Summary): readonly Line[] {
  if (previewNotice === undefined) return [...despiteRefusals, ...body, ...closing];
  return [previewNotice, ...body, ...closing];
}
