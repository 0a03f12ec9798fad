// `fleet-role init` sets up a fleet repository. It enables fleet-role in the inventory and writes the GitHub workflow.
// On a terminal, set-up.ts then gives that workflow access to the hosts, and opens the pull request.
//
// It also pins the groups: it records in `fleet_role_clusters` which groups hold the servers and the agents, so that
// later runs need not infer that from their names.

import { UserError } from '#core/messages/errors.js';
import type { Logger } from '#core/messages/logger.js';
import { withGivenOptions } from '#core/messages/option-names.js';
import type { Block } from '#core/report/block.js';
import { withCodeReference } from '#core/report/formats/code-reference.js';
import { readSettings } from '#core/settings/settings.js';
import { formatList } from '#core/text/lists.js';
import type { FrontEnd } from '#engine/commands/invocation/invoke.js';
import { audienceOf } from '#engine/commands/invocation/io.js';
import { Progress } from '#engine/commands/progress/progress.js';
import { Confidential } from '#engine/revisions/secrets/confidential.js';
import { GitHubRepository } from '#workstation/environment/github-cli.js';
import type { Options } from '#workstation/environment/options.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import { editBlocks } from '#workstation/inventory-editor/edit-diff.js';
import { filesWithVariables } from '#workstation/inventory-editor/group-all.js';
import { withoutPlainSecrets } from '#workstation/inventory-editor/plain-secrets.js';
import { type Project, withoutHosts } from '#workstation/inventory-editor/project.js';
import { linesOf } from '#workstation/inventory-editor/unpublished.js';
import { readWorkspaceProject, withWorkspace } from '#workstation/inventory-editor/workspace.js';
import { phaseView } from '#workstation/terminal/live-progress.js';
import { say, show } from '#workstation/terminal/print.js';
import { withSshDefaults } from './access/logins.js';
import { declarableAddress, offerEndpoint } from './inventory/api-endpoint.js';
import { offerComparison } from './inventory/compare-with-cluster.js';
import { discoveryBlocks } from './inventory/discovery-report.js';
import { hostsToLeaveOut } from './inventory/doubted-hosts.js';
import { findOtherInventories, selectionBlocks } from './inventory/other-inventories.js';
import {
  planCorrection,
  protectCommittedPins,
  rejectStaleWorkflow,
  withPinnedGroups,
} from './inventory/second-init.js';
import { planVariables } from './inventory/variables-edit.js';
import { type Step, stepBlocks } from './next-steps/common-steps.js';
import { terminalSteps } from './next-steps/terminal-steps.js';
import { upgradeBlocks } from './next-steps/upgrade-advice.js';
import { stepsAfterFiles } from './next-steps/workflow-steps.js';
import { type Commit, planCommit } from './pull-request/commit.js';
import { createQuestions, requireConfirmation } from './questions.js';
import { removeSetUp } from './remove.js';
import type { InitSession } from './session.js';
import { setUp, showSetUp } from './set-up.js';
import { readChoices } from './workflow/choices.js';
import { type DraftedWorkflow, draftWorkflow } from './workflow/draft-workflow.js';
import { chooseNames } from './workflow/existing-workflow.js';
import { DEFAULT_NAMES, type Names } from './workflow/workflow-names.js';

/** Returns the exit code. */
export async function runInit(options: Options, { readInput, operator }: FrontEnd, logger: Logger): Promise<number> {
  rejectUnsupportedOptions(options);
  // If init contacts the hosts, it does so as `status` does.
  const settings = readSettings((name) => (name === 'mode' ? 'status' : readInput(name)));
  await withWorkspace('init', settings, operator, logger, async (workspace) => {
    const questions = workspace.io.isInteractive && !options.yes ? await createQuestions() : null;
    const progress = new Progress(phaseView(logger), settings);
    const session = await withPinnedGroups({ ...workspace, options, questions, progress });
    if (!options.remove) return setUpRepository(session);
    const project = await readWorkspaceProject(session);
    // The key's tag names the repository, so without a remote, the removal cannot even revoke the key, and says so.
    const hasOrigin = session.checkout.originName() !== null;
    const github = hasOrigin ? await openGitHub(session, 'revoke the key on the hosts.') : null;
    await removeSetUp(withSshDefaults(session, project), project, github);
  });
  return 0;
}

async function setUpRepository(initial: InitSession): Promise<void> {
  const { options, settings, questions } = initial;
  const givenChoices = readChoices(options, settings);
  const usesGitHub = questions !== null && options.workflow !== 'false';
  const github = usesGitHub
    ? await openGitHub(initial, 'write files. To apply from this terminal without GitHub, use --no-workflow.')
    : null;

  // 1. Discover the clusters in the inventory, and show them.
  const discovered = await readWorkspaceProject(initial);
  const others = await findOtherInventories(initial, discovered);
  const correction = await planCorrection(initial, discovered, others);
  const leftOut = await hostsToLeaveOut(discovered, questions);
  const project = withoutHosts(discovered, leftOut);
  const session = withSshDefaults(initial, project);
  const workflowNames =
    options.workflow === 'false' ? null : chooseNames(project, Boolean(options.overwrite), correction?.inventory);
  const sharedAddress = declarableAddress(project);
  const otherPaths = others.map(({ location }) => location.path);
  showDiscovery(session, project, workflowNames, discoveryBlocks(project, sharedAddress !== undefined, otherPaths));

  // 2. Draft the variables that enable fleet-role and pin the groups.
  await protectCommittedPins(project, session.repository);
  let variablesEdit = await planVariables(project, leftOut);

  // 3. If the user agrees, compare the inventory with the running clusters. A repeated set-up pins nothing, and must
  // also work for a new host that has no k3s yet.
  const isRepeated = github !== null && variablesEdit === null && !settings.observe;
  const editThatOmitsHosts = leftOut.length === 0 ? null : variablesEdit;
  const joinUrls = isRepeated
    ? null
    : await offerComparison(session, project, editThatOmitsHosts, sharedAddress?.address ?? null);

  // 4. Offer to declare an address that all servers share, such as that of kube-vip.
  if (sharedAddress !== undefined) {
    const endpoint = await offerEndpoint(sharedAddress, joinUrls, questions);
    if (endpoint !== null) variablesEdit = await planVariables(project, leftOut, endpoint);
  }

  // 5. Draft the workflow.
  const workflow = workflowNames && (await draftWorkflow(session, github, project, workflowNames, givenChoices));
  if (correction !== null && !workflow?.isGenerated) rejectStaleWorkflow(project, correction);
  if (correction !== null) say(`${correction.inventory} lists the same machines, so it no longer enables fleet-role.`);
  const inventoryEdits = [...(correction?.edits ?? []), variablesEdit].filter((edit) => edit !== null);
  const edits = [...(workflow?.edits ?? []), ...inventoryEdits];
  const workflowPaths = workflowNames === null ? [] : [workflowNames.path, workflowNames.nightlyPath];
  const paths = [...workflowPaths, ...filesWithVariables(project), ...edits.map(({ path }) => path)];
  const showsDetails = !usesGitHub || settings.dryRun;
  const ownLines = linesOf(...(workflow?.edits ?? []).map(({ after }) => after));
  if (showsDetails) show(edits.flatMap((edit) => editBlocks(edit, (lines) => withoutPlainSecrets(lines, ownLines))));
  show(await selectionBlocks(project, others, inventoryEdits));
  const aboutUpgrades = showsDetails ? await upgradeBlocks(project) : [];

  // 6. Do the whole set-up, or only write the files and say what remains.
  if (workflow !== null && github !== null) {
    await setUp(session, github, workflow, paths, edits);
  } else if (!settings.dryRun) {
    const commit = planCommit(project, paths, workflow, edits);
    await confirmAndWrite(session, edits, usesGitHub);
    show([{ kind: 'heading', text: 'Next steps' }, ...stepBlocks(listNextSteps(session, project, workflow, commit))]);
  } else if (workflow !== null) {
    await showSetUp(session, workflow, planCommit(project, paths, workflow, edits));
  }
  show(aboutUpgrades);
  if (settings.dryRun) say('This was a dry run. Nothing was written.');
}

function listNextSteps(
  session: InitSession,
  project: Project,
  workflow: DraftedWorkflow | null,
  commit: Commit,
): readonly Step[] {
  if (commit.refusal !== null) return [[`${commit.refusal} Then run "${withGivenOptions('fleet-role init')}" again.`]];
  return workflow ? stepsAfterFiles(session, workflow, commit) : terminalSteps(project, commit, session.options);
}

/** Returns null after saying why GitHub cannot be used, and what init can do without it. */
async function openGitHub({ checkout, progress }: InitSession, fallback: string): Promise<GitHubRepository | null> {
  try {
    return await progress.during('Contacting GitHub', () => GitHubRepository.open(checkout));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    say(`${error.message} Until then, init can only ${fallback}`);
    return null;
  }
}

function rejectUnsupportedOptions(options: Options): void {
  const unsupported = ['ref', 'base-ref', 'json'].find((name) => name in options);
  if (unsupported !== undefined) throw new UserError(`The init command does not accept --${unsupported}. Remove it.`);
  const workflowOptions = ['network', 'runs-on', 'plan-runs-on', 'action', 'comment', 'overwrite'];
  const workflowOption = workflowOptions.find((name) => name in options);
  if (options.remove && workflowOption !== undefined)
    throw new UserError(`init --remove writes no workflow. Remove --${workflowOption}.`);
  if (options.workflow === 'false' && workflowOption !== undefined)
    throw new UserError(`The option --${workflowOption} concerns the workflow. Remove it or --no-workflow.`);
}

function showDiscovery(
  { io, checkout }: InitSession,
  project: Project,
  workflowNames: Names | null,
  blocks: readonly Block[],
): void {
  const confidential = new Confidential(audienceOf(io)).add(project);
  show(withCodeReference(confidential.hide(blocks)));
  if (workflowNames === null || workflowNames === DEFAULT_NAMES) return;
  if (checkout.read(workflowNames.path) === null)
    say(`${DEFAULT_NAMES.path} serves another inventory, so this one gets its own workflow, key and secrets.`);
}

async function confirmAndWrite(session: InitSession, edits: readonly FileEdit[], lacksGitHub: boolean): Promise<void> {
  if (edits.length === 0) return say('No file needs to be written.');
  const files = formatList(edits.map(({ path }) => path));
  const question = lacksGitHub ? `Write these files, without setting up GitHub: ${files}?` : 'Write these changes?';
  await requireConfirmation(session, question, !lacksGitHub, 'written');
  session.checkout.write(edits);
  say(`Wrote ${files}.`);
}
