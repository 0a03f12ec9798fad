// What init tells a user of the workflow: the doubts before it acts, and what remains afterwards.

import { quote } from 'shlex';
import { ENABLED } from '#core/fleet/variables.js';
import { manualLink } from '#core/messages/manual.js';
import { withGivenOptions } from '#core/messages/option-names.js';
import { formatList, namesOf } from '#core/text/lists.js';
import type { Options } from '#workstation/environment/options.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { listCredentials } from '../access/credentials.js';
import { reads } from '../access/secret-store.js';
import { clustersLeftOff } from '../inventory/disabled-clusters.js';
import type { Commit } from '../pull-request/commit.js';
import type { InitSession } from '../session.js';
import { isUnpushed, PLACEHOLDER_ACTION } from '../workflow/action-reference.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import type { WorkflowSpec } from '../workflow/render-workflow.js';
import { hostsLabels } from '../workflow/runners.js';
import {
  adoptionRestarts,
  composeFileSteps,
  describeSwitches,
  directorySteps,
  rolloutSteps,
  type Step,
} from './common-steps.js';
import { policySteps, registrationStep, routeDoubts } from './network-steps.js';
import { pinSteps } from './pin-actions.js';
import { sopsSteps } from './sops-steps.js';
import { applyCommand } from './terminal-steps.js';

/** The reasons why the workflow may not work, or may not be safe. */
export function listDoubts(workflow: DraftedWorkflow, options: Options, isPrivate = true): readonly Step[] {
  const { project, spec, access } = workflow;
  const steps = [...otherRemoteSteps(project, spec), ...sopsSteps(workflow)];
  if (spec.network === 'terminal') return steps;
  for (const warning of access.warnings) steps.push([`${warning} Then run init again.`]);
  if (!('ssh-user' in options)) steps.push(...assumedUserSteps(project, access.sshUser));
  return [...steps, ...routeDoubts(workflow, isPrivate)];
}

/** What remains if init has only written the files. */
export function stepsAfterFiles({ options }: InitSession, workflow: DraftedWorkflow, commit: Commit): readonly Step[] {
  const { project, spec, names, text, isGenerated } = workflow;
  const steps = [
    ...listDoubts(workflow, options),
    ...actionSteps(workflow),
    ...pinSteps(text, names.path),
    ...composeFileSteps(project),
    ...commit.checks,
    ...policySteps(workflow),
  ];
  if (isGenerated && spec.network === 'self-hosted') steps.push(registrationStep(hostsLabels(spec)));
  const known = [...Object.values(names.keys), ...namesOf(listCredentials(project, names))];
  const needed = known.filter((name) => reads(text, name));
  if (needed.length > 0) {
    const finish: Step = [
      `The workflow needs ${formatList(needed, needed.length)}. To store what is missing and open the pull request, follow ${manualLink('docs/reference/workflow.md#set-up-by-hand')}, or run this on a terminal where gh is logged in:`,
      withGivenOptions('fleet-role init'),
    ];
    return [...steps, ...switchSteps(project), finish, ...laterRolloutSteps(workflow, options)];
  }
  if (commit.commands.length > 0)
    steps.push(...directorySteps(project), ['Commit the files, and open a pull request:', ...commit.commands]);
  return [...steps, ...mergeSteps(workflow, options, 'the pull request')];
}

export function mergeSteps(
  workflow: DraftedWorkflow,
  options: Options,
  pullRequest: string,
  isAdoption = false,
): readonly Step[] {
  const { project, spec } = workflow;
  const [pull, apply] = [pullCommand(spec), applyCommand(project, options)];
  const adopts =
    isAdoption && describeSwitches(project) === null && !workflow.access.logins.some(({ isLost }) => isLost);
  const effect = `${adopts ? 'adopts the cluster with its current roles' : 'does what the check run shows'}.${adoptionRestarts(project)}`;
  const merge: readonly Step[] =
    spec.network === 'terminal'
      ? [...directorySteps(project), [`Merge ${pullRequest}, and then pull and apply. That ${effect}`, pull, apply]]
      : [[`Merge ${pullRequest} when you are ready. Its apply ${effect}`]];
  return [...switchSteps(project), ...merge, ...laterRolloutSteps(workflow, options)];
}

function laterRolloutSteps({ project, spec }: DraftedWorkflow, options: Options): readonly Step[] {
  const command = `${pullCommand(spec)} && ${applyCommand(project, options)} --rollout all`;
  return rolloutSteps(project, 'After the first apply and before', command);
}

function pullCommand({ branch }: WorkflowSpec): string {
  return `git switch ${quote(branch)} && git pull`;
}

function switchSteps(project: Project): readonly Step[] {
  const switches = describeSwitches(project);
  const leftOff = clustersLeftOff(project);
  const steps: Step[] = [];
  if (switches !== null) steps.push([`To adopt the cluster, set ${switches} to true.`]);
  if (leftOff.length > 0) steps.push([`To adopt ${formatList(leftOff)} too, set ${ENABLED} to true for those hosts.`]);
  return steps;
}

function otherRemoteSteps({ checkout }: Project, { branch }: WorkflowSpec): readonly Step[] {
  const remote = checkout.git('config', '--get', `branch.${branch}.remote`) ?? 'origin';
  if (remote === 'origin') return [];
  const text = `init uses the remote origin (${checkout.originName() ?? 'not on GitHub'}), but ${branch} tracks ${remote}. If origin is not your own repository, rename your remotes so that it is, and run init again.`;
  return [[text]];
}

/** If GitHub cannot download the action, the job fails before fleet-role starts and could explain why. */
export function actionAccessAdvice({ action }: WorkflowSpec): string {
  const repository = action === PLACEHOLDER_ACTION ? 'that repository' : action.split('@')[0];
  return `If ${repository} is private, allow access under its Settings > Actions > General > Access. Only its owner's private repositories can then use it.`;
}

function actionSteps({ spec, names, text }: DraftedWorkflow): readonly Step[] {
  if (!text.includes(spec.action)) return [];
  const [repository = '', ref = ''] = spec.action.split('@');
  let fix = '';
  if (spec.action === PLACEHOLDER_ACTION)
    fix = `Replace ${PLACEHOLDER_ACTION} in ${names.path} with fleet-role's repository on GitHub and the full SHA of any commit that has been pushed there, or run init again with --action. `;
  else if (isUnpushed(repository, ref))
    fix = `Push commit ${ref.slice(0, 12)} to ${repository}, or run init again with --action and any pushed commit. The workflow uses that commit, but your clone of fleet-role shows it on no branch of origin. `;
  return [[fix + actionAccessAdvice(spec)]];
}

/** The SSH user comes from this workstation's defaults. Ansible may find another in an encrypted file or a plugin. */
function assumedUserSteps({ inventory }: Project, sshUser: string | null): readonly Step[] {
  const fixes: string[] = [];
  if (inventory.locked.size > 0)
    fixes.push(`If another user is set in ${formatList([...inventory.locked])}, run init again with -J.`);
  if (inventory.exports.size > 0)
    fixes.push('If your plugin or script sets another user, set ansible_user in group_vars and run init again.');
  if (sshUser === null || fixes.length === 0) return [];
  return [[`The SSH user ${sshUser} is assumed. ${fixes.join(' ')}`]];
}
