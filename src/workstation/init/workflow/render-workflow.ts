// Writes the GitHub workflow, by filling in the template workflow.yml. It has two jobs: `plan` plans pull requests
// offline, and `hosts` does everything that logs in to the hosts.

import { type Document, parseDocument, type YAMLSeq } from 'yaml';
import { asset } from '#assets.js';
import { UserError } from '#core/messages/errors.js';
import { pinsIn, USES, withDigestLine } from './digest-line.js';
import type { Network } from './network.js';
import { INSTALL_SOPS, keepPlaybookLines } from './playbook-lines.js';
import { HOSTED, hostsLabels, type Labels } from './runners.js';
import { escapePattern } from './trigger-paths.js';
import { DEFAULT_NAMES, type Names } from './workflow-names.js';

export const WORKFLOW_PATH = DEFAULT_NAMES.path;

export const PASSWORD_SECRETS = {
  'vault-password': 'FLEET_VAULT_PASSWORD',
  'become-password': 'FLEET_BECOME_PASSWORD',
} as const;
export type Password = keyof typeof PASSWORD_SECRETS;

export const SOPS_SECRET = 'FLEET_SOPS_AGE_KEY';

/** The comment by which a later init recognises the route `terminal`. */
export const PLANS_ONLY = 'This workflow only plans. After a merge, pull and run "fleet-role apply".';

export type Job = 'plan' | 'hosts';

export interface WorkflowSpec {
  /** `OWNER/REPOSITORY@REF`. */
  readonly action: string;
  /** The workflow to replace. Its playbook's lines stay, as do the versions that Dependabot and Renovate maintain. */
  readonly earlierText?: string;
  readonly network: Network;
  /** Headscale's URL. Without it, the workflow reads the repository variable HEADSCALE_URL. */
  readonly loginServer?: string | null;
  /** The runner of the job `hosts`, unless it is the network's default. */
  readonly runsOn?: Labels | undefined;
  /** The runner of the job `plan`, unless it is GitHub's default. */
  readonly planRunsOn?: Labels | undefined;
  /** The fleet branch. */
  readonly branch: string;
  /** The environment of the job `hosts`. */
  readonly environment?: string | undefined;
  /** The environment's line lacks `deployment: false`, which an Enterprise Server rejects. */
  readonly recordsDeployments?: boolean | undefined;
  /** Filter patterns for the pushes that are applied. */
  readonly paths: readonly string[];
  /** The inputs of both jobs. Empty ones are omitted. */
  readonly inputs: Readonly<Record<string, string>>;
  /** The user for hosts that have none in the inventory. */
  readonly sshUser: string | null;
  /** Whether each plan is also posted as a comment on its pull request. */
  readonly comment: boolean;
  /** The passwords that the job `hosts` gets from secrets. */
  readonly passwords: readonly Password[];
  /** Whether the job `plan` gets the Vault password too. */
  readonly plansWithVault: boolean;
  /** The jobs that install sops and get its key. */
  readonly sopsJobs: readonly Job[];
}

export function renderWorkflow(spec: WorkflowSpec, names: Names = DEFAULT_NAMES): string {
  const { network, branch, sshUser, comment, earlierText = '' } = spec;
  const expression = [branch, sshUser, ...Object.values(spec.inputs)].find((text) => text?.includes('${{'));
  if (expression) throw new UserError(`GitHub would evaluate ${expression} as an expression. Rename it.`);

  const document = loadTemplate(names);
  document.addIn(['on', 'push', 'branches'], escapePattern(branch));
  document.setIn(['on', 'push', 'paths'], spec.paths);
  if (comment)
    document.setIn(['jobs', 'plan', 'permissions'], { contents: 'read', checks: 'write', 'pull-requests': 'write' });
  // Without `deployment: false`, GitHub would record a deployment every night.
  const deployment = spec.recordsDeployments ? undefined : false;
  const environment = document.createNode({ name: spec.environment, deployment }, { flow: true });
  if (spec.environment === undefined) document.deleteIn(['jobs', 'hosts', 'environment']);
  else document.setIn(['jobs', 'hosts', 'environment'], environment);
  fillNetworkStep(document, spec, names);
  fillJob(document, spec, names, {
    job: 'plan',
    labels: spec.planRunsOn ?? HOSTED,
    inputs: { comment },
    passwords: spec.plansWithVault ? ['vault-password'] : [],
  });
  fillJob(document, spec, names, {
    job: 'hosts',
    labels: hostsLabels(spec),
    inputs: { branch, 'ssh-user': sshUser },
    passwords: spec.passwords,
  });
  keepPlaybookLines(document, earlierText);
  if (network === 'terminal') {
    for (const event of ['push', 'workflow_call', 'workflow_dispatch']) document.deleteIn(['on', event]);
    document.deleteIn(['jobs', 'hosts']);
    document.commentBefore = ` ${PLANS_ONLY}`;
  }
  const text = document.toString({ lineWidth: 0, flowCollectionPadding: false });
  const pinned = text.replace(USES, (uses) => {
    // The version of Tailscale's action is not among init's options, so the earlier one stays.
    const start = uses.startsWith('tailscale/') ? uses.replace(/@.*/, '@') : `${uses} #`;
    return pinsIn(earlierText).find((each) => each.startsWith(start)) ?? uses;
  });
  return withDigestLine(pinned);
}

/** The workflow that calls the first one every night. */
export function renderNightly({ name }: Names): string {
  return asset('workstation/init/workflow/nightly.yml').replaceAll('fleet-role', name);
}

/** The template, with this inventory's names for the workflow, its concurrency groups and its secrets. */
function loadTemplate({ name, suffix }: Names): Document {
  // The comment at the top of the template is for its maintainers.
  const header = /^(?:#.*\s+)+/;
  const text = asset('workstation/init/workflow/workflow.yml')
    .replace(header, '')
    .replace(/(?<=(?:name|concurrency): |')fleet-role/g, name)
    .replace(/(?:secrets|vars)\.FLEET_\w+/g, `$&${suffix}`);
  return parseDocument(text);
}

/** In the template, the first step of the job `hosts` joins a tailnet. */
function fillNetworkStep(document: Document, { network, loginServer }: WorkflowSpec, { suffix }: Names): void {
  const step = ['jobs', 'hosts', 'steps', 0];
  if (network === 'headscale') {
    // Headscale has no OAuth clients, so the step logs in with a key.
    const url = loginServer ?? `\${{ vars.HEADSCALE_URL${suffix} }}`;
    document.setIn([...step, 'with'], {
      authkey: `\${{ secrets.HEADSCALE_AUTHKEY${suffix} }}`,
      args: `--login-server=${url}`,
    });
  } else if (network !== 'tailscale') {
    document.deleteIn(step);
  }
}

/** What differs between the two jobs. */
interface JobSpec {
  readonly job: Job;
  readonly labels: Labels;
  /** Empty and false ones are omitted. */
  readonly inputs: Readonly<Record<string, string | boolean | null>>;
  readonly passwords: readonly Password[];
}

function fillJob(document: Document, spec: WorkflowSpec, names: Names, jobSpec: JobSpec): void {
  const { job, labels, inputs, passwords } = jobSpec;
  const secret = (name: string): string => `\${{ secrets.${name}${names.suffix} }}`;
  const runsOn = labels.length === 1 ? labels[0] : document.createNode(labels, { flow: true });
  document.setIn(['jobs', job, 'runs-on'], runsOn);

  const steps = (document.getIn(['jobs', job, 'steps']) as YAMLSeq).items;
  const usesSops = spec.sopsJobs.includes(job);
  if (usesSops) {
    const run = asset('workstation/init/workflow/install-sops.sh').replace(/^#!.*\n/, '');
    steps.unshift(document.createNode({ name: INSTALL_SOPS, shell: 'bash', run }));
  }

  // fleet-role's step is the last one.
  const ownStep = ['jobs', job, 'steps', steps.length - 1];
  if (usesSops) document.setIn([...ownStep, 'env', 'SOPS_AGE_KEY'], secret(SOPS_SECRET));
  document.setIn([...ownStep, 'uses'], spec.action);
  for (const [name, value] of Object.entries({ ...spec.inputs, ...inputs }))
    if (value) document.setIn([...ownStep, 'with', name], value);
  for (const name of passwords) document.setIn([...ownStep, 'with', name], secret(PASSWORD_SECRETS[name]));
}
