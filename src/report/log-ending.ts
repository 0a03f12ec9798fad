// A job's log is read from its end, so the full report is folded there, and these few lines follow it.

import { sentence } from '../text/sentences.js';
import { type Block, listBlocks, textBlocks } from './block.js';
import { statusBlocks, statusTitle } from './commands/status.js';
import { buildClusterSections, formatTitle } from './document.js';
import type { RunReport } from './run-report.js';
import { listReportedFailures, selectFindings } from './select-findings.js';
import { listMergeNotices } from './summary/merge-notices.js';
import { listClosingLines } from './summary/summary.js';
import { hasStoppedShort, isInterrupted } from './summary/unfinished-run.js';

/** The result and the next step. */
export function buildLogEnding(report: RunReport): readonly Block[] {
  const { status } = report;
  if (status !== undefined) {
    const errors = statusBlocks(status, false).filter((block) => block.kind === 'list' && block.title === 'Errors');
    return [...textBlocks([statusTitle(status)]), ...errors];
  }
  const { sections } = buildClusterSections(report.plan.clusters, (plan) => {
    // After a failure or a refusal, the summary has the one thing to do.
    const isComplete = !hasStoppedShort(report, plan) && plan.refusals.length === 0;
    const next = isComplete ? listBlocks('Next', selectFindings(plan).remedies) : [];
    return [...textBlocks(listClosingLines(report, plan)), ...next];
  });
  // The summary of a cluster without steps does not mention a failure, such as a record that could not be written.
  const isUnexplained = isInterrupted(report) && report.plan.clusters.every(({ steps }) => steps.length === 0);
  if (sections.length > 0 && !isUnexplained) return [...sections, ...textBlocks(listMergeNotices(report).flat())];
  const [failure] = listReportedFailures(report);
  if (failure === undefined) return textBlocks([formatTitle(report)]);
  return textBlocks([`Failed: ${sentence(failure.cause)}`, ...(failure.fix === null ? [] : [failure.fix])]);
}
