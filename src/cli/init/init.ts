// `fleet-role init` sets up a fleet repository. It enables fleet-role in the inventory, writes the GitHub workflow, and
// prints the steps that remain. It changes no host.
//
// It also pins the groups: it records in `fleet_role_clusters` which groups hold the servers and the agents, so that
// later runs need not infer that from their names.

import { join } from 'node:path';
import type { FrontEnd } from '../../commands/shared/invoke.js';
import { audienceOf } from '../../commands/shared/io.js';
import { Confidential } from '../../loading/secrets/confidential.js';
import { UserError } from '../../messages/errors.js';
import type { Logger } from '../../messages/logger.js';
import type { Block } from '../../report/block.js';
import { withCodeReference } from '../../report/formats/code-reference.js';
import { readSettings } from '../../settings/settings.js';
import { formatList } from '../../text/lists.js';
import type { Options } from '../arguments.js';
import type { FileEdit } from '../inventory-editor/checkout.js';
import { editBlocks } from '../inventory-editor/edit-diff.js';
import { filesWithVariables } from '../inventory-editor/group-all.js';
import { type Project, withoutHosts } from '../inventory-editor/project.js';
import { readWorkspaceProject, withWorkspace } from '../inventory-editor/workspace.js';
import { say, show } from '../print.js';
import { applyFromTerminal, applyThroughWorkflow } from './apply-method.js';
import { readChoices } from './choices.js';
import { offerComparison } from './compare-with-cluster.js';
import { discoveryBlocks } from './discovery-report.js';
import { hostsToLeaveOut } from './doubted-hosts.js';
import { declarableAddress, offerEndpoint } from './endpoint.js';
import { chooseNames } from './existing-workflow.js';
import { withInventoryConfig } from './logins.js';
import { findOtherInventories, selectionBlocks } from './other-inventories.js';
import { createQuestions } from './questions.js';
import { planCorrection, protectCommittedPins, rejectStaleWorkflow, withPinnedGroups } from './second-init.js';
import type { InitSession } from './session.js';
import { upgradeBlocks } from './upgrade-advice.js';
import { planVariables } from './variables.js';
import { DEFAULT_NAMES, type Names } from './workflow-names.js';

/** Returns the exit code. */
export async function runInit(options: Options, { readInput, operator }: FrontEnd, logger: Logger): Promise<number> {
  rejectUnsupportedOptions(options);
  // If init contacts the hosts, it does so as `status` does.
  const settings = readSettings((name) => (name === 'mode' ? 'status' : readInput(name)));
  await withWorkspace('init', settings, operator, logger, async (workspace) => {
    const questions = workspace.io.isInteractive && !options.yes ? await createQuestions() : null;
    await setUpRepository(await withPinnedGroups({ ...workspace, options, questions }));
  });
  return 0;
}

async function setUpRepository(initial: InitSession): Promise<void> {
  const { options, settings, questions } = initial;
  const givenChoices = readChoices(options, settings);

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

  // 3. If the user agrees, compare the inventory with the running clusters.
  const editThatOmitsHosts = leftOut.length === 0 ? null : variablesEdit;
  const joinUrls = await offerComparison(session, project, editThatOmitsHosts, sharedAddress?.address ?? null);

  // 4. Offer to declare an address that all servers share, such as that of kube-vip.
  if (sharedAddress !== undefined) {
    const endpoint = await offerEndpoint(sharedAddress, joinUrls, questions);
    if (endpoint !== null) variablesEdit = await planVariables(project, leftOut, endpoint);
  }

  // 5. Draft the workflow, and show the edits.
  const method =
    workflowNames === null
      ? applyFromTerminal(session, project)
      : await applyThroughWorkflow(session, project, workflowNames, givenChoices);
  if (correction !== null && method.workflowEdit === null) rejectStaleWorkflow(project, correction);
  if (correction !== null) say(`${correction.inventory} lists the same machines, so it no longer enables fleet-role.`);
  const inventoryEdits = [...(correction?.edits ?? []), variablesEdit].filter((edit) => edit !== null);
  for (const edit of inventoryEdits) show(editBlocks(edit));
  show(await selectionBlocks(project, others, inventoryEdits));
  if (settings.dryRun) return say('This was a dry run. Nothing was written.');

  // 6. Write the files, and print what the user has to do next.
  const aboutUpgrades = await upgradeBlocks(project);
  const edits = [method.workflowEdit, ...inventoryEdits].filter((edit) => edit !== null);
  await confirmAndWrite(session, edits);
  show(method.nextSteps([...filesWithVariables(project), ...edits.map(({ path }) => path)]));
  show(aboutUpgrades);
}

function rejectUnsupportedOptions(options: Options): void {
  const unsupported = ['ref', 'base-ref', 'json'].find((name) => name in options);
  if (unsupported !== undefined) throw new UserError(`The init command does not accept --${unsupported}. Remove it.`);
  const workflowOptions = ['network', 'runs-on', 'plan-runs-on', 'action', 'comment', 'overwrite'];
  const workflowOption = workflowOptions.find((name) => name in options);
  if (options.workflow === 'false' && workflowOption !== undefined)
    throw new UserError(`The option --${workflowOption} concerns the workflow. Remove it or --no-workflow.`);
}

/** Adds the SSH defaults of the ansible.cfg that belongs to the discovered inventory. */
function withSshDefaults(session: InitSession, project: Project): InitSession {
  const inventoryPath = join(session.checkout.root, project.source.path);
  return { ...session, io: withInventoryConfig(session.io, inventoryPath, session.settings.sshUser) };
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

async function confirmAndWrite(
  { checkout, options, questions }: InitSession,
  edits: readonly FileEdit[],
): Promise<void> {
  if (edits.length === 0) return say('No file needs to be written.');
  const isConfirmed = options.yes || (await questions?.confirm('Write these changes?', true));
  if (!isConfirmed) {
    const hint = questions === null ? ' To confirm without a terminal, add --yes.' : '';
    throw new UserError(`Nothing was written.${hint}`);
  }
  checkout.write(edits);
  say(`Wrote ${formatList(edits.map(({ path }) => path))}.`);
}
