// A job's log is read from its end, so the full report is folded there, and these few lines follow it.

import { type Block, listBlocks, textBlocks } from './block.js';
import { statusEnding } from './commands/status.js';
import { buildClusterSections, formatTitle } from './document.js';
import type { RunReport } from './run-report.js';
import { selectFindings } from './select-findings.js';
import { describeInterruption } from './summary/interruption.js';
import { listMergeNotices } from './summary/merge-notices.js';
import { listClosingLines } from './summary/summary.js';
import { hasStoppedShort, isInterrupted } from './summary/unfinished-run.js';

/** The result and the next step. */
export function buildLogEnding(report: RunReport): readonly Block[] {
  if (report.status !== undefined) return statusEnding(report.status, report.mayRestart);
  if (isInterrupted(report)) {
    const { details, summary } = describeInterruption(report);
    return [...details, ...summary];
  }
  const { sections } = buildClusterSections(report.plan.clusters, (plan) => {
    // After a refusal, the summary has the one thing to do.
    const isComplete = !hasStoppedShort(report, plan) && plan.refusals.length === 0;
    const next = isComplete ? listBlocks('Next', selectFindings(plan).remedies) : [];
    return [...textBlocks(listClosingLines(report, plan)), ...next];
  });
  return sections.length > 0
    ? [...sections, ...textBlocks(listMergeNotices(report).flat())]
    : textBlocks([formatTitle(report)]);
}
