// The two rules for a commit that a workflow applies: the fleet branch must not have superseded it, and its role changes
// must have been reviewed if `require-reviewed-plan` says so. This file decides which of them hold for a run.

import type { RunContext } from '#adapters/github/events.js';
import { unreviewed } from '#adapters/github/reviewed-plan.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Settings } from '#core/settings/settings.js';
import type { AssessOptions } from '#engine/reconcile/assess/assess.js';
import type { Fleets } from '#engine/revisions/read-fleets.js';
import type { Io } from '../invocation/io.js';

export type CommitRules = Pick<AssessOptions, 'mayBeSuperseded' | 'isPush' | 'findPullRequest' | 'reviewRequirement'>;

const OUTSIDE_WORKFLOW = unreviewed('Only a workflow of the fleet repository can look up the reviewed plan.');

export function chooseCommitRules(settings: Settings, event: RunContext, io: Io, { head }: Fleets): CommitRules {
  const { run, access, isDestructive } = COMMANDS[event.mode];
  const isApply = run === 'apply' && access === 'writes' && !isDestructive;
  const mayBeSuperseded = (isApply || run === 'rejoin') && settings.ref === null && event.checkCommit === head.commit;

  const isPush = io.env.GITHUB_EVENT_NAME === 'push';
  const isOnlyForMerges = settings.requireReviewedPlan === 'merges';
  const isExempt = isOnlyForMerges && io.env.GITHUB_EVENT_NAME === 'workflow_dispatch';
  const rules = { mayBeSuperseded, isPush, findPullRequest: access === 'writes' ? io.findReview : undefined };
  if (!isApply || !settings.requireReviewedPlan || isExempt) return rules;
  const findPullRequest = io.findReview ?? (async () => OUTSIDE_WORKFLOW);
  const listEarlierRuns = isPush ? io.listEarlierRuns : undefined;
  return { ...rules, reviewRequirement: { isOnlyForMerges, findPullRequest, listEarlierRuns } };
}
