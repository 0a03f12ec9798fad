// On a terminal, init takes the repository all the way to a pull request that is ready to merge. It lists what is
// missing, asks once, and then works through the user's own logins to GitHub and the hosts. Each step looks before it
// acts, so after an interruption or a failure, the next init continues where this one stopped.

import { UserError } from '../../messages/errors.js';
import { textBlocks } from '../../report/block.js';
import { formatList } from '../../text/lists.js';
import { count } from '../../text/sentences.js';
import type { FileEdit } from '../inventory-editor/checkout.js';
import { plainTokenWarnings } from '../inventory-editor/plain-tokens.js';
import { say, show } from '../print.js';
import { type KeyOutcome, keyTag } from './authorized-keys.js';
import { composeFileSteps, intentBlocks, planCommit, type Step, stepBlocks } from './common-steps.js';
import type { DraftedWorkflow } from './draft-workflow.js';
import type { GitHubRepository } from './github-cli.js';
import { connectHosts, describeGrant, type Grant, planGrant, storeCredentials, storeNewKey } from './grant-access.js';
import { policySteps, registrationStep } from './network-steps.js';
import { actionAccessAdvice, listDoubts, mergeSteps } from './next-steps.js';
import { type Proposal, planProposal, propose, switchToHead } from './pull-request.js';
import { defaultLabels } from './runners.js';
import { keyNames, SecretStore } from './secret-store.js';
import { pinSteps } from './security-steps.js';
import type { InitSession } from './session.js';
import { awaitPlan, hasFailed, type Run, type RunTarget, readFailure, testAccess } from './workflow-runs.js';

/** @param paths the workflows, and the files with init's variables. */
export async function setUp(
  session: InitSession,
  github: GitHubRepository,
  workflow: DraftedWorkflow,
  { edits, paths }: { readonly edits: readonly FileEdit[]; readonly paths: readonly string[] },
): Promise<void> {
  const { checkout, settings, questions, options, progress } = session;
  const { project, names, spec, text } = workflow;

  // 1. Find out what is missing, and ask.
  const proposal = await planProposal(checkout, github, { base: spec.branch, names, paths, edits });
  const commit = planCommit(project, paths, 'The workflow');
  const files = proposal === null ? [] : [...new Set([...edits.map(({ path }) => path), ...commit.files])];
  const store = new SecretStore(github, text, names);
  await progress.during(`Reading ${github.name}`, async () => {
    if (/\b(?:secrets|vars)\./.test(text)) await store.load();
    if (workflow.isGenerated && (await github.lacksAction(spec.action)))
      throw new UserError(`GitHub does not have ${spec.action}. Push that commit, or name another with --action.`);
  });
  if (proposal !== null) rejectUnfinishedFiles(workflow, files);
  const grant = await planGrant(session, workflow, store);
  const place = store.environment
    ? `the environment ${store.environment} of ${github.name}`
    : `${github.name}, for use by anyone with write access`;
  const intents = [...describeGrant(grant, workflow, place), ...describeProposal(proposal, files, github.name)];
  if (canTest(workflow)) intents.push(ACCESS_TEST);
  if (intents.length === 0) return say('Nothing is left to set up.');
  const doubts = [...listDoubts(workflow, options, github.isPrivate), ...(proposal === null ? [] : commit.checks)];
  show([...stepBlocks([...pinSteps(text, names.path), ...doubts]), ...intentBlocks('init will:', intents)]);
  if (settings.dryRun) return;
  if (
    !(await questions?.confirm('Continue? --dry-run shows the files, and --remove undoes this.', doubts.length === 0))
  )
    throw new UserError('Nothing was changed.');

  // 2. Write the files first, because the next init reads the user's choices from them.
  if (proposal !== null) switchToHead(checkout, proposal);
  checkout.write(edits);
  const outcomes = await grantAccess(session, github, workflow, store, grant);

  // 3. Open the pull request, and test it.
  let url: string | null = null;
  if (proposal !== null) {
    const work = (): Promise<string> => propose(checkout, github, proposal, files);
    url = await progress.during('Pushing', work, (opened) => (proposal.existing ? undefined : `Opened ${opened}`));
  }
  reportHostProblems(workflow, outcomes);
  if (workflow.isGenerated) await runWorkflow(session, github, workflow, proposal, store, outcomes);
  else say(`${names.path} is your own, so init has not run it. Check that it reaches the hosts before you merge.`);
  if (url !== null) show(stepBlocks(mergeSteps(workflow, options, url, proposal?.isAdoption)));
}

const ACCESS_TEST = "test the workflow's access to the hosts";

/** What a set-up from nothing would do, for a dry run that does not contact GitHub. */
export async function showSetUp(session: InitSession, workflow: DraftedWorkflow): Promise<void> {
  const grant = await planGrant(session, workflow, null);
  const intents = [...describeGrant(grant, workflow, session.checkout.originName() ?? 'your repository on GitHub')];
  intents.push('commit the files, and open a pull request', ...(canTest(workflow) ? [ACCESS_TEST] : []));
  show(stepBlocks([...listDoubts(workflow, session.options), ...composeFileSteps(workflow.project)]));
  show(intentBlocks('On a terminal, init will also do whichever of these is missing:', intents));
}

/** A manual run of the user's own workflow could do anything, such as rejoin a server. */
function canTest({ isGenerated, spec }: DraftedWorkflow): boolean {
  return isGenerated && spec.network !== 'terminal';
}

/** init pushes these files itself, so the user gets no later chance to correct them. */
function rejectUnfinishedFiles({ project }: DraftedWorkflow, files: readonly string[]): void {
  const tokens = plainTokenWarnings(project.checkout, files).map((warning): Step => [warning]);
  const steps = [...tokens, ...composeFileSteps(project)];
  if (steps.length === 0) return;
  show(stepBlocks(steps));
  throw new UserError('Nothing was changed. Make that edit, and run this again.');
}

function describeProposal(proposal: Proposal | null, files: readonly string[], repository: string): readonly string[] {
  if (proposal === null) return [];
  const { head, existing, unpushed } = proposal;
  const lines = files.length === 0 ? [] : [`commit ${formatList(files, files.length)} to the branch ${head}`];
  if (unpushed > 0) lines.push(`push ${count(unpushed, 'earlier commit')} that only this clone has`);
  return [...lines, existing ? `continue with ${existing.html_url}` : `open a pull request in ${repository}`];
}

async function grantAccess(
  session: InitSession,
  github: GitHubRepository,
  workflow: DraftedWorkflow,
  store: SecretStore,
  grant: Grant,
): Promise<readonly KeyOutcome[]> {
  const { names } = workflow;
  let publicKey = grant.key === 'stored' ? store.variable(keyNames(names).publicKey) : undefined;
  if (grant.key === 'new')
    publicKey = await session.progress.during(
      'Storing a key',
      () => storeNewKey(workflow, store),
      'Stored a new SSH key',
    );
  const outcomes = await connectHosts(session, workflow, store, {
    ...grant,
    publicKey,
    tag: keyTag(names, github.name),
  });
  await storeCredentials(session, workflow, store, grant);
  return outcomes;
}

/** A host whose file init cannot edit may get the key from a playbook, so the access test decides about that one. */
function reportHostProblems(workflow: DraftedWorkflow, outcomes: readonly KeyOutcome[]): void {
  const failed = outcomes.filter(({ login, problem }) => problem && !listLostHosts(workflow).includes(login.name));
  show(textBlocks(failed.flatMap(({ problem }) => problem ?? [])));
  const unfinished = failed.flatMap(({ login, isVerified }) => (isVerified && canTest(workflow) ? [] : login.name));
  if (unfinished.length > 0)
    throw new UserError(`The set-up is unfinished on ${formatList(unfinished)}. Fix that, and run this again.`);
}

function listLostHosts({ project }: DraftedWorkflow): readonly string[] {
  return project.fleet.clusters.flatMap(({ lostHosts }) => lostHosts ?? []);
}

async function runWorkflow(
  { checkout, progress }: InitSession,
  github: GitHubRepository,
  workflow: DraftedWorkflow,
  proposal: Proposal | null,
  store: SecretStore,
  outcomes: readonly KeyOutcome[],
): Promise<void> {
  const { spec, names } = workflow;
  const branch = proposal?.head ?? spec.branch;
  const target: RunTarget = { github, path: names.path, branch, commit: checkout.git('rev-parse', 'HEAD') ?? '' };
  const expectSuccess = async (what: string, start: () => Promise<Run>, ifNoReport: string): Promise<void> => {
    const passed = (run: Run): string | undefined => (hasFailed(run) ? undefined : `The ${what} passed on ${branch}`);
    const run = await progress.during(`Waiting for the ${what} on GitHub`, start, passed);
    if (!hasFailed(run)) return;
    const reason = await readFailure(github, run);
    show(textBlocks(reason.length > 0 ? reason : [`The job left no report, so read its log. ${ifNoReport}`]));
    throw new UserError(`The ${what} failed: ${run.html_url}\nFix that, and run this again.`);
  };

  if (proposal !== null)
    await expectSuccess('plan', () => awaitPlan(target, proposal.existing !== undefined), actionAccessAdvice(spec));
  if (!canTest(workflow)) return;
  const labels = spec.runsOn ?? defaultLabels(spec.network);
  if (spec.network === 'self-hosted' && !(await github.hasRunner(labels))) show(stepBlocks([registrationStep(labels)]));
  const hasNewHost = outcomes.some(({ isChanged }) => isChanged);
  if (hasNewHost && proposal === null) show(stepBlocks(policySteps(workflow)));
  // On the fleet branch, an earlier manual run may have been any command.
  const validSince = proposal === null || hasNewHost ? Number.POSITIVE_INFINITY : (await store.load()).updatedAt;
  // The status of a cluster with a dead server is a failure, even if this pull request replaces that server.
  const mode = listLostHosts(workflow).length > 0 ? 'dry-run' : 'status';
  const ifWrong = `To correct a secret, run "gh secret set NAME --repo ${checkout.originName()}".`;
  await expectSuccess('access test', () => testAccess(target, mode, validSince), ifWrong);
}
