import { UserError } from '../../errors.js';
import { CONNECTION_VARIABLES, PASSWORD_VARIABLES } from '../../fleet/variables.js';
import type { Settings } from '../../settings/settings.js';
import type { Options } from '../arguments.js';
import type { Project } from '../inventory-editor/project.js';
import type { Access } from './logins.js';
import { isNetwork, NETWORKS, readMesh, suggestNetwork } from './network.js';
import { isActionReference, ownAction, PLACEHOLDER_ACTION } from './own-action.js';
import type { Questions } from './questions.js';
import { isHosted, parseLabels } from './runners.js';
import { triggerPaths } from './trigger-paths.js';
import type { Password, WorkflowSpec } from './workflow.js';

/** The choices that the options make. */
export function readChoices(
  { action, network, comment, 'runs-on': runner, 'plan-runs-on': planRunner }: Options,
  { branch, sshUser }: Settings,
): Partial<WorkflowSpec> {
  if (action !== undefined && !isActionReference(action))
    throw new UserError(`The option --action is ${JSON.stringify(action)}. Use the form OWNER/REPOSITORY@REF.`);
  if (network !== undefined && !isNetwork(network))
    throw new UserError(
      `The option --network is ${JSON.stringify(network)}. Use one of ${Object.keys(NETWORKS).join(', ')}.`,
    );
  const runsOn = runner === undefined ? undefined : parseLabels('runs-on', runner);
  return {
    ...(runsOn !== undefined && { runsOn }),
    ...(planRunner !== undefined && { planRunsOn: parseLabels('plan-runs-on', planRunner) }),
    // The user's own runner has its own route. On a fleet host, Tailscale's action would replace that host's login.
    ...(runsOn !== undefined && !isHosted(runsOn) && { network: 'self-hosted' }),
    ...(action !== undefined && { action }),
    ...(network !== undefined && { network }),
    ...(comment !== undefined && { comment: comment === 'true' }),
    ...(branch !== null && { branch: branch.replace(/^refs\/heads\//, '') }),
    ...(sshUser !== null && { sshUser }),
  };
}

/** The runner and the route belong together, so a new kind of one discards the earlier choice of the other. */
export function withEarlierChoices(
  given: Partial<WorkflowSpec>,
  { network, runsOn, ...earlier }: Partial<WorkflowSpec>,
): Partial<WorkflowSpec> {
  const keepsNetwork = network !== undefined && (network !== 'self-hosted' || given.runsOn === undefined);
  return {
    ...earlier,
    ...(keepsNetwork && { network }),
    ...((given.network ?? network) === network && { runsOn }),
    ...given,
  };
}

/** Completes `chosen` from the repository and, on a terminal, by asking. */
export async function completeChoices(
  chosen: Partial<WorkflowSpec>,
  project: Project,
  access: Access,
  settings: Settings,
  questions: Questions | null,
  workflowPath: string,
): Promise<WorkflowSpec> {
  const { checkout, inputs } = project;
  const branch = chosen.branch ?? checkout.defaultBranch();
  if (branch === null) throw new UserError('The default branch is unknown. Name the fleet branch with --branch.');
  const mesh = readMesh(project);
  const suggested = suggestNetwork(
    access.logins.filter(({ jumps }) => jumps.length === 0).map(({ host }) => host),
    mesh,
  );
  const passwords = new Set<Password>(chosen.passwords);
  if (settings.vaultPassword !== null || logsInWithVault(project)) passwords.add('vault-password');
  if (settings.becomePassword !== null) passwords.add('become-password');
  const network = chosen.network ?? (await questions?.network(suggested)) ?? suggested;
  if (network === 'self-hosted' && chosen.runsOn !== undefined && isHosted(chosen.runsOn))
    throw new UserError(
      `${chosen.runsOn} is a GitHub-hosted runner. Name its route to the hosts with --network tailscale, headscale or public.`,
    );
  // A workstation without the key cannot see what depends on it, so it keeps the earlier choice.
  const usesSops = project.sops.connects || (project.sops.isLocked && chosen.sopsJobs?.includes('hosts'));
  const plansWithSops = project.sops.plans || (project.sops.isLocked && chosen.sopsJobs?.includes('plan'));
  return {
    network,
    runsOn: chosen.runsOn,
    planRunsOn: chosen.planRunsOn,
    sopsJobs: plansWithSops ? ['plan', 'hosts'] : usesSops ? ['hosts'] : [],
    action: chosen.action || ownAction() || (await questions?.action()) || PLACEHOLDER_ACTION,
    loginServer: mesh.loginServer,
    branch,
    paths: triggerPaths(project, workflowPath),
    inputs: {
      inventory: inputs.inventory ?? '',
      'playbook-dir': inputs.playbookDir ?? '',
      'cluster-groups': inputs.clusterGroups.join(','),
    },
    sshUser: access.sshUser,
    comment: chosen.comment ?? false,
    passwords: [...passwords].sort(),
    plansWithVault: settings.vaultPassword === null ? (chosen.plansWithVault ?? false) : project.needsVault,
  };
}

/** Whether a login needs a Vault password that init was not given: for an inline value, or one from a file it skipped. */
function logsInWithVault({ fleet, inventory }: Project): boolean {
  const isVaulted = (host: string, name: string): boolean => {
    const found = inventory.resolve(host, name);
    if (found?.kind !== 'unresolved' || !found.isLocked) return false;
    return found.code === 'unresolved-template' || inventory.inlineVaultOf(host, name) !== null;
  };
  const names = [...CONNECTION_VARIABLES, ...PASSWORD_VARIABLES];
  return fleet.clusters.some(({ hosts }) => hosts.some((host) => names.some((name) => isVaulted(host.name, name))));
}
