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
import type { Names } from './names.js';
import { networkSteps } from './network-steps.js';
import { PLACEHOLDER_ACTION } from './own-action.js';
import { pinSteps, protectionSteps } from './security-steps.js';
import { sopsSteps } from './sops-steps.js';
import { applyCommand } from './terminal-steps.js';
import { clustersLeftOff } from './variables.js';
import { PASSWORD_SECRETS, type WorkflowSpec } from './workflow.js';

/** What remains after init, as numbered steps with commands to paste. `paths` are the files to commit. */
export function nextSteps(
  project: Project,
  spec: WorkflowSpec,
  names: Names,
  access: Access,
  paths: readonly string[],
  options: Options,
): readonly Block[] {
  const steps: Step[] = access.warnings.map((warning) => [`${warning} Then run init again.`]);
  if (!('ssh-user' in options)) steps.push(...assumedUserSteps(project, spec));
  const repository = project.checkout.originName();
  const tracked = project.checkout.git('config', '--get', `branch.${spec.branch}.remote`) ?? 'origin';
  if (tracked !== 'origin') {
    steps.push([
      `The commands below use the remote origin (${repository ?? 'not on GitHub'}), but ${spec.branch} tracks ${tracked}. If origin is not your own repository, rename your remotes so that it is, and run init again.`,
    ]);
  }
  steps.push(...directorySteps(project));
  if (spec.action === PLACEHOLDER_ACTION) {
    steps.push([
      `Replace ${PLACEHOLDER_ACTION} in ${names.path} with fleet-role's repository and the full commit SHA of a release, or run init again with --action.`,
    ]);
  }
  const workflow = project.checkout.read(names.path) ?? '';
  steps.push(...pinSteps(workflow, names.path));
  steps.push(...sopsSteps(project, spec, names));
  steps.push(...composeFileSteps(project));
  const connecting = accessSteps(project, spec, names, access, options);
  const merging = mergeSteps(project, spec, names, access, paths);
  // On another workstation, these steps would replace a working key.
  if (connecting.length > 0 && project.checkout.git('ls-tree', spec.branch, '--', names.path)) {
    const next = steps.length + connecting.length + 2;
    steps.push([`The workflow is on ${spec.branch} already. If it reaches the hosts, go on to step ${next}.`]);
  }
  const rollout = rolloutSteps(
    project,
    "After the merge's apply and before",
    rolloutCommand(project, spec, names, applyCommand(project, options)),
  );
  steps.push(...connecting, ...merging, ...rollout, ...protectionSteps(workflow, spec.branch));
  return numbered(steps.map(([text, ...lines]) => [text, ...lines.map((line) => forRepository(line, repository))]));
}

/** The user comes from this workstation's defaults, although Ansible may find another where init cannot look. */
function assumedUserSteps({ inventory }: Project, { sshUser }: WorkflowSpec): readonly Step[] {
  const fixes = [
    ...(inventory.locked.size > 0
      ? [`If ${formatList([...inventory.locked])} sets another, run init again with -J.`]
      : []),
    ...(inventory.exports.size > 0
      ? ['If your plugin or script sets another, set ansible_user in group_vars and run init again.']
      : []),
  ];
  return sshUser === null || fixes.length === 0 ? [] : [[`The SSH user ${sshUser} is assumed. ${fixes.join(' ')}`]];
}

/** In a fork with a second remote, gh would otherwise send the hosts and the pull request to the upstream project. */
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
      ['Store both on GitHub. Anyone with write access to the repository can then use the key:', ...keys.store],
    );
  }
  for (const name of spec.passwords)
    steps.push([`Enter the ${name.replace('-', ' ')}:`, `gh secret set ${PASSWORD_SECRETS[name]}${names.suffix}`]);
  return [...steps, ...networkSteps(project, spec, names, logins)];
}

function mergeSteps(
  project: Project,
  { branch, network }: WorkflowSpec,
  names: Names,
  { logins }: Access,
  paths: readonly string[],
): readonly Step[] {
  const { checks, commands } = planCommit(project, paths, 'The workflow');
  const current = project.checkout.currentBranch() ?? branch;
  const head = current === branch && commands.length > 0 ? unusedBranch(project) : current;
  const steps = [...checks];
  if (head !== branch) {
    steps.push([
      'Open a pull request:',
      ...(head === current ? [] : [`git switch -c ${head}`]),
      ...commands,
      'git push -u origin HEAD',
      `gh pr create --fill --base ${quote(branch)}`,
    ]);
  }
  if (network === 'headscale') steps.push(...headscalePolicySteps(project, logins, head === branch ? null : branch));
  steps.push([
    `${head === branch ? 'Test' : "Once the pull request's plan has run, test"} the runner's access. The result is in the Actions tab:`,
    `gh workflow run ${basename(names.path)} --ref ${quote(head)} -f mode=status`,
  ]);
  const switches = describeSwitches(project);
  const leftOff = clustersLeftOff(project);
  if (switches !== null) steps.push([`To adopt the cluster, set ${switches} to true, and merge.`]);
  if (leftOff.length > 0)
    steps.push([`Merge. To adopt ${formatList(leftOff)} too, set ${ENABLED} to true for those hosts.`]);
  if (switches === null && leftOff.length === 0 && head !== branch)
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
