// A workflow on any branch can read a repository's secrets, so a writer who cannot push to the fleet branch could still
// take the key. If that branch is protected, init therefore stores the secrets in an environment that admits no other.

import { isWorkflowPath } from '#adapters/github/merge-effect.js';
import { UserError } from '#core/messages/errors.js';
import { formatList } from '#core/text/lists.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import type { Step } from '../next-steps/common-steps.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import { listCredentials } from './credentials.js';
import { environmentOf, environmentPath, jobsOf, reads, type SecretStore } from './secret-store.js';

/** `unfinished` is what an interrupted init leaves: an environment without a branch policy, and without a secret. */
type EnvironmentState = 'missing' | 'unfinished' | 'restricted' | 'open';

/**
 * Whether init has to create the workflow's environment, or to finish creating it.
 * @throws UserError if the secrets cannot be confined to the fleet branch.
 */
export async function needsEnvironment(workflow: DraftedWorkflow, store: SecretStore): Promise<boolean> {
  const { names, spec } = workflow;
  const { github } = store;
  const { branch } = spec;
  const name = store.environmentFor(names.keys.privateKey);
  if (name === null)
    throw new UserError(
      `${branch} is protected, but with your ${names.path}, every branch can read the SSH key. Add "${environmentLine(workflow, store)}" to each job that uses the key, and run this again.`,
    );
  const state = await readState(store, name, branch);
  if (state === 'open') throw openEnvironment(name, branch);
  if (state !== 'restricted' && !github.isAdministrator)
    throw new UserError(
      `${branch} is protected, so the SSH key belongs in an environment, which only an administrator of ${github.name} can create. Nothing was changed. Ask one to run init, or to create the environment ${name} and restrict it to the branch ${branch}.`,
    );
  return state !== 'restricted';
}

/** The other workflows that read this secret outside an environment of init's, and so need the repository's own copy. */
export function listReadersOutside({ files, checkout }: Project, store: SecretStore, name: string): readonly string[] {
  return [...files.entries.keys()].filter(isWorkflowPath).filter((path) => {
    const text = checkout.read(path) ?? '';
    if (path === store.names.path || !reads(text, name)) return false;
    const readers = jobsOf(text).filter((job) => reads(JSON.stringify(job), name));
    // init gives the environment of each inventory a copy of its own.
    const hasOwnCopy = (environment = ''): boolean =>
      environment === store.environment || /^fleet(?:-|$)/.test(environment);
    return readers.length === 0 || !readers.every((job) => hasOwnCopy(environmentOf(job)));
  });
}

export function environmentLine({ names, spec }: DraftedWorkflow, { environment }: SecretStore): string {
  return `environment: { name: ${environment ?? names.environment}${spec.recordsDeployments ? '' : ', deployment: false'} }`;
}

/**
 * The doubts about secrets that a job outside the environment reads, and that every writer can therefore read.
 * @throws UserError if no plan needs such a secret. That happens only with a workflow of the user's own.
 */
export function exposureDoubts(workflow: DraftedWorkflow, store: SecretStore): readonly Step[] {
  const { project, names, spec, text, isProtected } = workflow;
  if (!isProtected) return [];
  const steps: Step[] = [];
  for (const { name, isVariable, hidesRoles } of listCredentials(project, names)) {
    if (isVariable || !reads(text, name) || store.environmentFor(name) !== null) continue;
    if (!hidesRoles)
      throw new UserError(
        `${spec.branch} is protected, but with your ${names.path}, every branch can read ${name}. Nothing was changed. Remove it from the job that plans pull requests, add "${environmentLine(workflow, store)}" to any other job that uses it, and run this again.`,
      );
    steps.push([
      `Every writer can read ${name}, because the job plan cannot tell the hosts' roles without it. To avoid that, decrypt the inventory's groups and the variables that set roles or node names, merge that, and run init again.`,
    ]);
  }
  // The user may have a further workflow with the key, such as one for a recovery.
  const readers = listReadersOutside(project, store, names.keys.privateKey);
  if (readers.length > 0)
    steps.push([
      `Only a job with this line gets the SSH key, so add it in ${formatList(readers)}:`,
      environmentLine(workflow, store),
    ]);
  return steps;
}

/** Each request follows a new look, because a PUT would replace the rules of an environment that exists by now. */
export async function createEnvironment(store: SecretStore, name: string, branch: string): Promise<void> {
  const path = environmentPath(name);
  // `protected_branches` would admit every branch of a repository that has only rulesets. Any further field needs
  // GitHub Enterprise in a private repository.
  const policy = { protected_branches: false, custom_branch_policies: true };
  if ((await readState(store, name, branch)) === 'missing')
    await store.github.send('PUT', path, { deployment_branch_policy: policy });
  if ((await readState(store, name, branch)) === 'unfinished')
    await store.github.send('POST', `${path}/deployment-branch-policies`, { name: branch, type: 'branch' });
  if ((await readState(store, name, branch)) !== 'restricted') throw openEnvironment(name, branch);
}

async function readState({ github }: SecretStore, name: string, branch: string): Promise<EnvironmentState> {
  type Environment = { readonly deployment_branch_policy?: { readonly custom_branch_policies: boolean } | null };
  type Policy = { readonly name: string; readonly type?: string };
  const path = environmentPath(name);
  const environment = await github.find<Environment>(path);
  if (environment === null) return 'missing';
  if (!environment.deployment_branch_policy?.custom_branch_policies) return 'open';
  const policies = await github.list<Policy>(`${path}/deployment-branch-policies`, 'branch_policies');
  if (policies.length === 0)
    return (await github.list(`${path}/secrets`, 'secrets')).length === 0 ? 'unfinished' : 'open';
  return policies.every((policy) => policy.name === branch && policy.type !== 'tag') ? 'restricted' : 'open';
}

function openEnvironment(name: string, branch: string): UserError {
  return new UserError(
    `The environment ${name} is not restricted to ${branch}, so init stores no secret there. Under the repository's Settings > Environments, choose "Selected branches and tags" with only the branch ${branch}, and run this again.`,
  );
}
