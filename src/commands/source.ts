import { UserError } from '../errors.js';
import { commandNamed } from '../operations/command-properties.js';
import { RUN_POLICIES } from '../reconcile/run-policy.js';
import { formatList } from '../text/lists.js';
import type { CommandContext } from './context.js';

/** The commit that a local run applies, such as `commit 3edd13fc2fda (main)`. */
export async function describeSource({ fleets, repository, settings }: CommandContext): Promise<string> {
  const { commit } = fleets.head;
  const name = settings.ref ?? settings.branch ?? (await repository.currentBranch());
  return `commit ${commit.slice(0, 12)}${name === null || commit.startsWith(name) ? '' : ` (${name})`}`;
}

/**
 * A local plan reads the working tree, but an apply reads a commit. Reports the difference before any host is
 * contacted, and warns about a commit that a workflow could not continue from.
 * @throws UserError on a terminal, if the working tree has another inventory and no `ref` was chosen.
 */
export async function checkSource(context: CommandContext): Promise<void> {
  const { fleets, repository, settings, io } = context;
  if (io.env.GITHUB_EVENT_NAME) return;
  const source = await describeSource(context);
  const files = await fleets.uncommitted();
  if (files.length > 0) {
    const difference = `The working tree differs from ${source} in ${formatList(files)}.`;
    const isReadOnly = settings.dryRun || commandNamed(settings.mode)?.report === 'drift';
    if (io.isInteractive && !isReadOnly && settings.ref === null) {
      const isElsewhere = settings.branch !== null && settings.branch !== (await repository.currentBranch());
      const fix = isElsewhere ? `Merge the edits into ${settings.branch} or switch to it` : 'Commit or stash the edits';
      throw new UserError(`${difference} Only commits are applied. ${fix}, then run this again.`);
    }
    io.logger.warning(`${difference} These edits are left out, because only commits are applied.`);
  }
  // A confirmation prompt shows the warning below the plan instead.
  const warning = io.confirm === undefined || settings.dryRun ? await recordWarning(context) : null;
  if (warning !== null) io.logger.warning(warning);
}

export function recordsCommit({ settings }: CommandContext): boolean {
  const { run = 'apply', isDestructive = false } = commandNamed(settings.mode) ?? {};
  // A destructive command is never the application of a commit.
  return !isDestructive && RUN_POLICIES[run].recordsOutcome;
}

/** Explains why the commit is a poor choice for the last-applied record; null if it is not. */
export async function recordWarning(context: CommandContext): Promise<string | null> {
  const risk = await riskOfRecording(context);
  return risk && `The cluster would record ${await describeSource(context)}, which ${risk}`;
}

async function riskOfRecording(context: CommandContext): Promise<string | null> {
  const { fleets, repository, settings } = context;
  const { commit, clusters } = fleets.head;
  if (!recordsCommit(context) || !clusters.some(({ isEnabled }) => isEnabled)) return null;
  if ((await repository.isPushed(commit)) === 'no') {
    return 'has not been pushed. Push it to the fleet branch unchanged, or applies from other clones will be refused.';
  }
  if (settings.branch !== null || (await repository.currentBranch()) === null) return null;
  const tip = await repository.defaultBranch();
  if (tip === null || (await repository.isAncestor(commit, tip)) !== 'no') return null;
  return 'is not on the default branch. Merge it without squashing or rebasing, or applies of that branch will be refused.';
}
