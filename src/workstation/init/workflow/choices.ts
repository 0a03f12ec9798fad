// Decides what goes into the workflow. Each choice comes from the first of these that has it: the options, the workflow
// that init wrote earlier, and the repository or a question on the terminal.

import { branchName } from '#adapters/git/refs.js';
import { UserError } from '#core/messages/errors.js';
import type { Settings } from '#core/settings/settings.js';
import type { GitHubRepository } from '#workstation/environment/github-cli.js';
import type { Options } from '#workstation/environment/options.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { type Access, directConnections } from '../access/logins.js';
import type { InitSession } from '../session.js';
import { ACTION_FORMS, ownAction, PLACEHOLDER_ACTION, parseActionReference } from './action-reference.js';
import type { Decryption } from './decryption.js';
import { findOwnRunner } from './existing-workflow.js';
import { isNetwork, NETWORKS, type Network, readMesh, suggestNetwork } from './network.js';
import type { WorkflowSpec } from './render-workflow.js';
import { defaultLabels, isHosted, parseLabels } from './runners.js';
import { triggerPaths } from './trigger-paths.js';

type Choices = { -readonly [Key in keyof WorkflowSpec]?: WorkflowSpec[Key] };

export function readChoices(options: Options, { branch, sshUser }: Settings): Partial<WorkflowSpec> {
  const { network, comment, 'runs-on': runner, 'plan-runs-on': planRunner } = options;
  const action = options.action === undefined ? undefined : parseActionReference(options.action);
  if (action === null) throw new UserError(`The option --action is ${JSON.stringify(options.action)}. ${ACTION_FORMS}`);
  if (network !== undefined && !isNetwork(network))
    throw new UserError(
      `The option --network is ${JSON.stringify(network)}. Use one of ${Object.keys(NETWORKS).join(', ')}.`,
    );
  if (network === 'terminal' && runner !== undefined)
    throw new UserError('With --network terminal, no job logs in. Remove --runs-on, or use --plan-runs-on.');

  const choices: Choices = {};
  if (runner !== undefined) {
    choices.runsOn = parseLabels('runs-on', runner);
    // The user's own runner has its own route. On a fleet host, Tailscale's action would replace that host's login.
    if (!isHosted(choices.runsOn)) choices.network = 'self-hosted';
  }
  if (planRunner !== undefined) choices.planRunsOn = parseLabels('plan-runs-on', planRunner);
  if (action !== undefined) choices.action = action;
  if (network !== undefined) choices.network = network;
  if (comment !== undefined) choices.comment = comment === 'true';
  if (branch !== null) choices.branch = branchName(branch);
  if (sshUser !== null) choices.sshUser = sshUser;
  return choices;
}

/** Fills in what the options leave open from the choices of the earlier workflow. */
export function withEarlierChoices(
  given: Partial<WorkflowSpec>,
  earlier: Partial<WorkflowSpec>,
): Partial<WorkflowSpec> {
  const { network, runsOn, ...others } = earlier;
  const kept: Choices = others;
  // The runner and the network belong together. A new runner discards the earlier choice of a self-hosted one, and
  // another network discards the earlier runner.
  const replacesOwnRunner = network === 'self-hosted' && given.runsOn !== undefined;
  if (network !== undefined && !replacesOwnRunner) kept.network = network;
  if (given.network === undefined || given.network === network) kept.runsOn = runsOn;
  return { ...kept, ...given };
}

/** Completes `chosen` from the repository and, on a terminal, by asking. */
export async function completeChoices(
  chosen: Partial<WorkflowSpec>,
  project: Project,
  access: Access,
  { questions }: InitSession,
  github: GitHubRepository | null,
  workflowPath: string,
): Promise<Omit<WorkflowSpec, keyof Decryption>> {
  const { checkout, inputs } = project;
  const branch = chosen.branch ?? github?.defaultBranch ?? checkout.defaultBranch();
  if (branch === null) throw new UserError('The default branch is unknown. Name the fleet branch with --branch.');
  const mesh = readMesh(project);
  const directAddresses = directConnections(access.logins).map(({ host }) => host);
  const suggested = suggestNetwork(directAddresses, mesh);
  const ownRunner = findOwnRunner(checkout.read(workflowPath) ?? '');
  // A private address needs a runner of the user's own. Only a question suggests doing without one, because scripts
  // rely on the default.
  const suggestOnTerminal = async (): Promise<Network> => {
    if (suggested !== 'self-hosted' || ownRunner !== undefined) return suggested;
    return github?.isPrivate && (await github.hasRunner(defaultLabels(suggested))) ? suggested : 'terminal';
  };
  const network = chosen.network ?? (await questions?.network(await suggestOnTerminal())) ?? suggested;
  // `--yes` may have left the placeholder, with which no job can start.
  const action = questions !== null && chosen.action === PLACEHOLDER_ACTION ? undefined : chosen.action;
  if (network === 'self-hosted' && chosen.runsOn !== undefined && isHosted(chosen.runsOn))
    throw new UserError(
      `${chosen.runsOn} is a GitHub-hosted runner. Name its route to the hosts with --network tailscale, headscale or public.`,
    );
  // The earlier workflow has the Vault password, so it may read a user in a file that this init cannot.
  const mayHideUsers = chosen.passwords?.includes('vault-password') && project.inventory.locked.size > 0;
  return {
    network,
    runsOn: chosen.runsOn ?? (network === 'self-hosted' ? ownRunner : undefined),
    planRunsOn: chosen.planRunsOn,
    action: action || ownAction() || (await questions?.action()) || PLACEHOLDER_ACTION,
    loginServer: mesh.loginServer,
    branch,
    paths: triggerPaths(project, workflowPath),
    inputs: {
      inventory: inputs.inventory ?? '',
      'playbook-dir': inputs.playbookDir ?? '',
      'cluster-groups': inputs.clusterGroups.join(','),
    },
    sshUser: mayHideUsers ? (chosen.sshUser ?? null) : access.sshUser,
    comment: chosen.comment ?? false,
  };
}
