// The numbered steps that init prints after it has written a workflow. They take the user from the new files to an
// adopted cluster: finish the files, give the workflow access to the hosts, test and merge, and protect the secrets.

import { basename } from 'node:path';
import { quote } from 'shlex';
import { ENABLED } from '../../fleet/variables.js';
import type { Block } from '../../report/block.js';
import { formatList } from '../../text/lists.js';
import type { Options } from '../arguments.js';
import type { Project } from '../inventory-editor/project.js';
import {
  adoptionRestarts,
  composeFileSteps,
  describeSwitches,
  directorySteps,
  numbered,
  planCommit,
  rolloutSteps,
  type Step,
} from './common-steps.js';
import { headscalePolicySteps } from './headscale-steps.js';
import { keyCommands } from './key-commands.js';
import type { Access } from './logins.js';
import { networkSteps } from './network-steps.js';
import { isUnpushed, PLACEHOLDER_ACTION } from './own-action.js';
import { pinSteps, protectionSteps } from './security-steps.js';
import { sopsSteps } from './sops-steps.js';
import { applyCommand } from './terminal-steps.js';
import { clustersLeftOff } from './variables.js';
import { PASSWORD_SECRETS, type WorkflowSpec } from './workflow.js';
import type { Names } from './workflow-names.js';

/** What remains after init, as numbered steps with commands to paste. `paths` are the files to commit. */
export function nextSteps(
  project: Project,
  spec: WorkflowSpec,
  names: Names,
  access: Access,
  paths: readonly string[],
  options: Options,
): readonly Block[] {
  const { checkout } = project;
  const repository = checkout.originName();
  const workflow = checkout.read(names.path) ?? '';

  const steps: Step[] = access.warnings.map((warning) => [`${warning} Then run init again.`]);
  if (!('ssh-user' in options)) steps.push(...assumedUserSteps(project, spec));
  steps.push(
    ...otherRemoteSteps(project, spec, repository),
    ...directorySteps(project),
    actionStep(spec, names),
    ...pinSteps(workflow, names.path),
    ...sopsSteps(project, spec, names),
    ...composeFileSteps(project),
  );

  const connecting = accessSteps(project, spec, names, access, options);
  // If the workflow is merged already, init may be running on another workstation, where these steps would replace a
  // working key.
  if (connecting.length > 0 && checkout.git('ls-tree', spec.branch, '--', names.path)) {
    const thisStep = steps.length + 1;
    const stepAfterConnecting = thisStep + connecting.length + 1;
    steps.push([
      `The workflow is on ${spec.branch} already. If it reaches the hosts, go on to step ${stepAfterConnecting}.`,
    ]);
  }

  const rollOut = rolloutCommand(project, spec, names, applyCommand(project, options));
  steps.push(
    ...connecting,
    ...mergeSteps(project, spec, names, access, paths),
    ...rolloutSteps(project, "After the merge's apply and before", rollOut),
    ...protectionSteps(workflow, spec.branch),
  );
  return numbered(steps.map(([text, ...lines]) => [text, ...lines.map((line) => forRepository(line, repository))]));
}

function otherRemoteSteps({ checkout }: Project, { branch }: WorkflowSpec, repository: string | null): readonly Step[] {
  const remote = checkout.git('config', '--get', `branch.${branch}.remote`) ?? 'origin';
  if (remote === 'origin') return [];
  const text = `The commands below use the remote origin (${repository ?? 'not on GitHub'}), but ${branch} tracks ${remote}. If origin is not your own repository, rename your remotes so that it is, and run init again.`;
  return [[text]];
}

/** If GitHub cannot download the action, the job fails before fleet-role starts and could explain why. */
function actionStep({ action }: WorkflowSpec, { path }: Names): Step {
  const allowAccess = (repository: string): string =>
    `If ${repository} is private, allow access under its Settings > Actions > General > Access. Only its owner's private repositories can then use it.`;
  if (action === PLACEHOLDER_ACTION) {
    return [
      `Replace ${PLACEHOLDER_ACTION} in ${path} with fleet-role's repository on GitHub and the full SHA of any commit that has been pushed there, or run init again with --action. ${allowAccess('that repository')}`,
    ];
  }
  const [repository = '', ref = ''] = action.split('@');
  if (!isUnpushed(repository, ref)) return [allowAccess(repository)];
  return [
    `Push commit ${ref.slice(0, 12)} to ${repository}, or run init again with --action and any pushed commit. The workflow uses that commit, but your clone of fleet-role shows it on no branch of origin. ${allowAccess(repository)}`,
  ];
}

/** The SSH user comes from this workstation's defaults. Ansible may find another in an encrypted file or a plugin. */
function assumedUserSteps({ inventory }: Project, { sshUser }: WorkflowSpec): readonly Step[] {
  const fixes: string[] = [];
  if (inventory.locked.size > 0)
    fixes.push(`If another user is set in ${formatList([...inventory.locked])}, run init again with -J.`);
  if (inventory.exports.size > 0)
    fixes.push('If your plugin or script sets another user, set ansible_user in group_vars and run init again.');
  if (sshUser === null || fixes.length === 0) return [];
  return [[`The SSH user ${sshUser} is assumed. ${fixes.join(' ')}`]];
}

/**
 * Adds `--repo` to a gh command, before any `< file`. In a fork with a second remote, gh would otherwise send the hosts
 * and the pull request to the upstream project.
 */
function forRepository(command: string, repository: string | null): string {
  return repository === null ? command : command.replace(/^gh .*?(?= <|$)/, (words) => `${words} --repo ${repository}`);
}

/** The steps that let the workflow reach the hosts. */
function accessSteps(
  project: Project,
  spec: WorkflowSpec,
  names: Names,
  { logins }: Access,
  options: Options,
): readonly Step[] {
  const steps: Step[] = [];
  if (logins.length > 0) {
    const keys = keyCommands(basename(project.checkout.root), names, logins, options);
    steps.push(
      ['Create a key for the workflow and authorise it on the hosts:', ...keys.authorise],
      ['Collect the host keys. Check that every host is listed, with its true fingerprint:', ...keys.scan],
      [
        'Store the private key and the host keys on GitHub. Anyone with write access to the repository can then use the private key:',
        ...keys.store,
      ],
    );
  }
  for (const name of spec.passwords)
    steps.push([`Enter the ${name.replace('-', ' ')}:`, `gh secret set ${PASSWORD_SECRETS[name]}${names.suffix}`]);
  return [...steps, ...networkSteps(project, spec, names, logins)];
}

/** The steps that commit the files, test the workflow's access, and merge. */
function mergeSteps(
  project: Project,
  { branch, network }: WorkflowSpec,
  names: Names,
  { logins }: Access,
  paths: readonly string[],
): readonly Step[] {
  const { checks, commands } = planCommit(project, paths, 'The workflow');
  const currentBranch = project.checkout.currentBranch() ?? branch;
  const needsNewBranch = currentBranch === branch && commands.length > 0;
  const head = needsNewBranch ? unusedBranch(project) : currentBranch;
  const hasPullRequest = head !== branch;

  const steps = [...checks];
  if (hasPullRequest) {
    const lines = [...commands, 'git push -u origin HEAD', `gh pr create --fill --base ${quote(branch)}`];
    if (needsNewBranch) lines.unshift(`git switch -c ${head}`);
    steps.push(['Open a pull request:', ...lines]);
  }
  if (network === 'headscale') steps.push(...headscalePolicySteps(project, logins, hasPullRequest ? branch : null));
  steps.push([
    `${hasPullRequest ? "Once the pull request's plan has run, test" : 'Test'} the runner's access. The result is in the Actions tab:`,
    `gh workflow run ${basename(names.path)} --ref ${quote(head)} -f mode=status`,
  ]);
  return [...steps, ...adoptionSteps(project, hasPullRequest)];
}

function adoptionSteps(project: Project, hasPullRequest: boolean): readonly Step[] {
  const switches = describeSwitches(project);
  const leftOff = clustersLeftOff(project);
  const steps: Step[] = [];
  if (switches !== null) steps.push([`To adopt the cluster, set ${switches} to true, and merge.`]);
  if (leftOff.length > 0)
    steps.push([`Merge. To adopt ${formatList(leftOff)} too, set ${ENABLED} to true for those hosts.`]);
  if (steps.length === 0 && hasPullRequest)
    steps.push([
      `Merge the pull request. Its apply adopts the cluster with its current roles.${adoptionRestarts(project)}`,
    ]);
  return steps;
}

function rolloutCommand({ checkout }: Project, { branch }: WorkflowSpec, names: Names, apply: string): string {
  // A workflow from an earlier release, or the user's own, may roll out only the servers.
  const coversAgents = checkout.read(names.path)?.includes("inputs.rollout && 'all'") === true;
  return coversAgents
    ? `gh workflow run ${basename(names.path)} --ref ${quote(branch)} -f mode=apply -f rollout=true`
    : `git switch ${quote(branch)} && git pull && ${apply} --rollout all`;
}

function unusedBranch({ checkout }: Project): string {
  for (let attempt = 1; ; attempt++) {
    const name = `fleet-role-init${attempt === 1 ? '' : `-${attempt}`}`;
    if (!checkout.git('branch', '--all', '--list', name, `origin/${name}`)) return name;
  }
}
