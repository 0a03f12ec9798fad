// A local plan reads the working tree, but a command that changes hosts reads a commit. These checks keep an operator
// from applying another inventory than the one that was planned, or a commit that later runs cannot continue from.

import { UserError } from '#core/messages/errors.js';
import { commandNamed } from '#core/operations/command-properties.js';
import { formatList } from '#core/text/lists.js';
import { RUN_POLICIES } from '#engine/reconcile/executor/run-policy.js';
import type { CommandContext } from '../invocation/context.js';

/** The commit that a local run applies, such as `commit 3edd13fc2fda (main)`. */
export async function describeSource({ fleets, repository, settings }: CommandContext): Promise<string> {
  const { commit } = fleets.head;
  const name = settings.ref ?? settings.branch ?? (await repository.currentBranch());
  const label = `commit ${commit.slice(0, 12)}`;
  // A `ref` that is only the commit's hash would add nothing.
  return name === null || commit.startsWith(name) ? label : `${label} (${name})`;
}

/**
 * Before any host is contacted, reports uncommitted edits, and warns about a commit that a workflow could not continue
 * from. In a workflow, it does nothing.
 * @throws UserError on a terminal, if the working tree has another inventory and no `ref` was chosen.
 */
export async function checkSource(context: CommandContext): Promise<void> {
  const { settings, io } = context;
  if (io.env.GITHUB_EVENT_NAME) return;
  await checkUncommittedEdits(context);
  // A dry run records nothing, and a confirmation prompt shows the warning below the plan instead.
  if (settings.dryRun || io.confirm !== undefined) return;
  const warning = await describeRiskOfRecording(context);
  if (warning !== null) io.logger.warning(warning);
}

async function checkUncommittedEdits(context: CommandContext): Promise<void> {
  const { fleets, repository, settings, io } = context;
  const source = await describeSource(context);
  const files = await fleets.uncommitted();
  if (files.length === 0) return;
  const difference = `The working tree differs from ${source} in ${formatList(files)}.`;
  const isReadOnly = settings.dryRun || commandNamed(settings.mode)?.report === 'drift';
  if (io.isInteractive && !isReadOnly && settings.ref === null) {
    const isOnOtherBranch = settings.branch !== null && settings.branch !== (await repository.currentBranch());
    const fix = isOnOtherBranch
      ? `Merge the edits into ${settings.branch} or switch to it`
      : 'Commit or stash the edits';
    throw new UserError(`${difference} Only commits are applied. ${fix}, then run this again.`);
  }
  io.logger.warning(`${difference} These edits are left out, because only commits are applied.`);
}

/** Whether the command records its commit as the last applied one. */
export function recordsCommit({ settings }: CommandContext): boolean {
  const command = commandNamed(settings.mode);
  // A destructive command is never the application of a commit, but a restore replaces the record that it brings back.
  if (command?.isDestructive) return settings.snapshot !== null && !settings.abandon;
  // The mode `auto` names no command, and counts as an apply.
  return RUN_POLICIES[command?.run ?? 'apply'].recordsOutcome;
}

/** Explains why the commit is a poor choice for the last-applied record. Null if it is not. */
export async function describeRiskOfRecording(context: CommandContext): Promise<string | null> {
  const risk = await findRiskOfRecording(context);
  if (risk === null) return null;
  return `The cluster would record ${await describeSource(context)}, which ${risk}`;
}

/** A later apply is refused unless its commit descends from the recorded one. The result continues "which". */
async function findRiskOfRecording(context: CommandContext): Promise<string | null> {
  const { fleets, repository, settings } = context;
  const { commit, clusters } = fleets.head;
  if (!recordsCommit(context) || !clusters.some(({ isEnabled }) => isEnabled)) return null;
  if ((await repository.isPushed(commit)) === 'no') {
    return 'has not been pushed. Push it to the fleet branch unchanged, or applies from other clones will be refused.';
  }
  // If no fleet branch is set, it is the default branch, and the operator may be on another one by mistake.
  if (settings.branch !== null || (await repository.currentBranch()) === null) return null;
  const tip = await repository.defaultBranch();
  if (tip === null || (await repository.isAncestor(commit, tip)) !== 'no') return null;
  return 'is not on the default branch. Merge it without squashing or rebasing, or applies of that branch will be refused.';
}
