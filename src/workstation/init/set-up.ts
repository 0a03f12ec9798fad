// On a terminal, init takes the repository all the way to a pull request that is ready to merge. It lists what is
// missing, asks once, and then works through the user's own logins to GitHub and the hosts. Each step looks before it
// acts, so after an interruption or a failure, the next init continues where this one stopped.

import { isWorkflowPath } from '#adapters/github/merge-effect.js';
import { UserError } from '#core/messages/errors.js';
import { formatList } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import type { GitHubRepository } from '#workstation/environment/github-cli.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import { say, show } from '#workstation/terminal/print.js';
import type { KeyOutcome } from './access/authorized-keys.js';
import { exposureDoubts } from './access/environment.js';
import { checkLogins, describeGrant, grantAccess, planGrant } from './access/grant-access.js';
import { reads, SecretStore } from './access/secret-store.js';
import { askForVaultPassword } from './access/vault-password.js';
import { composeFileSteps, intentBlocks, type Step, stepBlocks } from './next-steps/common-steps.js';
import { pinSteps } from './next-steps/pin-actions.js';
import { listDoubts, mergeSteps } from './next-steps/workflow-steps.js';
import type { Commit } from './pull-request/commit.js';
import { type Proposal, planProposal, propose, switchToHead } from './pull-request/open-pull-request.js';
import { canTest, isTestedByMerge, testWorkflow } from './pull-request/test-workflow.js';
import { requireConfirmation } from './questions.js';
import type { InitSession } from './session.js';
import type { DraftedWorkflow } from './workflow/draft-workflow.js';

/** @param paths the workflows, and the files with init's variables. */
export async function setUp(
  initial: InitSession,
  github: GitHubRepository,
  drafted: DraftedWorkflow,
  paths: readonly string[],
  edits: readonly FileEdit[],
): Promise<void> {
  let [session, workflow] = [initial, drafted];
  const { checkout, settings, options, progress } = session;
  const { names, spec, text } = workflow;

  // 1. Find out what is missing, and ask.
  const proposal = await planProposal(github, workflow, paths, edits);
  const store = new SecretStore(github, text, names);
  await progress.during(`Reading ${github.name}`, async () => {
    if (workflow.isProtected || /\b(?:secrets|vars)\./.test(text))
      await store.load(workflow.isProtected ? store.environment : null);
    if (workflow.isGenerated && (await github.lacksAction(spec.action)))
      throw new UserError(`GitHub does not have ${spec.action}. Push that commit, or name another with --action.`);
  });
  const grant = await planGrant(session, workflow, store);
  if (proposal !== null) rejectUnfinishedFiles(workflow, proposal);
  const placeOf = (name: string): string =>
    store.environmentFor(name) === null
      ? `${github.name}, for use by anyone with write access`
      : `the environment ${store.environment} of ${github.name}`;
  const intents = [...describeGrant(grant, workflow, placeOf), ...describeProposal(proposal, github.name)];
  const merged = checkout.readAt(`refs/remotes/origin/${spec.branch}`, names.path);
  const readsOpenKey =
    reads(merged, names.keys.privateKey) && new SecretStore(github, merged, names).environment === null;
  const locksOutBase = workflow.isProtected && readsOpenKey && grant.key !== 'unused';
  if (locksOutBase) intents.push(`leave the workflow on ${spec.branch} without a key until you merge`);
  if (canTest(workflow) && !isTestedByMerge(workflow, proposal)) intents.push(ACCESS_TEST);
  if (intents.length === 0) return say('Nothing is left to set up.');
  const findDoubts = (): readonly Step[] => [
    ...listDoubts(workflow, options, github.isPrivate),
    ...exposureDoubts(workflow, store),
    ...(proposal === null ? [] : [...baseDoubts(session, github, proposal), ...proposal.commit.checks]),
  ];
  // Most doubts are about the logins, so they wait until the Vault password has shown those.
  const asksFirst = grant.awaitsVaultPassword && !settings.dryRun;
  const doubts = asksFirst ? [] : findDoubts();
  show([...stepBlocks([...pinSteps(text, names.path), ...doubts]), ...intentBlocks('init will:', intents)]);
  if (settings.dryRun) return;
  const question = 'Continue? --dry-run shows the files, and --remove revokes the access.';
  await requireConfirmation(session, question, doubts.length === 0, 'changed');
  if (asksFirst) {
    ({ session, workflow } = await askForVaultPassword(session, workflow));
    const remaining = findDoubts();
    show(stepBlocks(remaining));
    if (remaining.length > 0) await requireConfirmation(session, 'Continue?', false, 'changed');
  }
  await checkLogins(session, workflow, store, grant);

  // 2. Write the files first, because the next init reads the user's choices from them.
  if (proposal !== null) switchToHead(checkout, proposal);
  checkout.write(edits);
  const outcomes = await grantAccess(session, workflow, store, grant);

  // 3. Open the pull request, and test it.
  let url: string | null = null;
  if (proposal !== null) {
    const work = (): Promise<string> => propose(checkout, github, proposal);
    url = await progress.during('Pushing', work, (opened) => (proposal.existing ? undefined : `Opened ${opened}`));
  }
  reportHostProblems(workflow, outcomes);
  if (workflow.isGenerated) await testWorkflow(session, workflow, proposal, store, outcomes);
  else say(`${names.path} is your own, so init has not run it. Check that it reaches the hosts before you merge.`);
  if (locksOutBase) say(`The workflow on ${spec.branch} has no key until the merge.`);
  if (url !== null) show(stepBlocks(mergeSteps(workflow, options, url, proposal?.isAdoption)));
}

const ACCESS_TEST = "test the workflow's access to the hosts";

/** What a set-up from nothing would do, for a dry run that does not contact GitHub. */
export async function showSetUp(session: InitSession, workflow: DraftedWorkflow, commit: Commit): Promise<void> {
  rejectSecrets(commit);
  const grant = await planGrant(session, workflow, null);
  const intents = [
    ...describeGrant(grant, workflow, () => session.checkout.originName() ?? 'your repository on GitHub'),
    `commit the files, and open a pull request into ${workflow.spec.branch}`,
  ];
  if (canTest(workflow)) intents.push(ACCESS_TEST);
  show(stepBlocks([...listDoubts(workflow, session.options), ...composeFileSteps(workflow.project), ...commit.checks]));
  show(intentBlocks('On a terminal, init will also do whichever of these is missing:', intents));
}

/** init pushes these files itself, so the user gets no later chance to correct them. */
function rejectUnfinishedFiles({ project }: DraftedWorkflow, { commit, startsUpdate }: Proposal): void {
  rejectSecrets(commit);
  const steps = composeFileSteps(project);
  show(stepBlocks(steps));
  if (steps.length > 0) throw new UserError('Nothing was changed. Make that edit, and run this again.');
  const uncommitted = project.checkout.uncommitted();
  const ownEdits = commit.files.filter((path) => uncommitted.has(path) && !isWorkflowPath(path));
  if (startsUpdate && ownEdits.length > 0)
    throw new UserError(
      `The pull request would also apply your uncommitted edits of ${formatList(ownEdits)}. Commit them to a branch if it should, or else stash them, and run this again.`,
    );
}

function rejectSecrets({ refusal }: Commit): void {
  if (refusal !== null) throw new UserError(`${refusal}\nNothing was changed. Correct that, and run this again.`);
}

/** An init that could not ask GitHub, as with --yes, may have written a former default branch into the workflow. */
function baseDoubts(
  { settings }: InitSession,
  { defaultBranch }: GitHubRepository,
  { base, hasWorkflow }: Proposal,
): readonly Step[] {
  if (base === defaultBranch || hasWorkflow || settings.branch !== null) return [];
  return [
    [
      `The workflow applies ${base}, but the default branch is ${defaultBranch}. To apply that instead, run init again with --branch ${defaultBranch}.`,
    ],
  ];
}

function describeProposal(proposal: Proposal | null, repository: string): readonly string[] {
  if (proposal === null) return [];
  const { base, head, existing, unpushed } = proposal;
  const { files } = proposal.commit;
  const lines = files.length === 0 ? [] : [`commit ${formatList(files, files.length)} to the branch ${head}`];
  if (unpushed > 0) lines.push(`push ${count(unpushed, 'earlier commit')} that only this clone has`);
  if (existing && existing.base.ref !== base)
    lines.push(`change the pull request's base from ${existing.base.ref} to ${base}`);
  const pullRequest = existing ? `continue with ${existing.html_url}` : `open a pull request in ${repository}`;
  return [...lines, `${pullRequest}, from ${head} into ${base}`];
}

/** A host whose file init cannot edit may get the key from a playbook, so the access test decides about that one. */
function reportHostProblems(workflow: DraftedWorkflow, outcomes: readonly KeyOutcome[]): void {
  const failed = outcomes.filter(({ login, problem }) => problem && !login.isLost);
  say(...failed.flatMap(({ problem }) => problem ?? []));
  const unfinished = failed.flatMap(({ login, isVerified }) => (isVerified && canTest(workflow) ? [] : login.name));
  if (unfinished.length > 0)
    throw new UserError(`The set-up is unfinished on ${formatList(unfinished)}. Fix that, and run this again.`);
}
