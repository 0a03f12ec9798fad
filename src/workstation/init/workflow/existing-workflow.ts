// Reads a workflow that is in the repository already. When init runs again, it keeps the choices that it finds there,
// and replaces the file without asking only if the user has not edited it.

import { createHash } from 'node:crypto';
import { isSeq, parseDocument } from 'yaml';
import { inventoryAt } from '#core/inventory/paths.js';
import type { Checkout } from '#workstation/inventory-editor/checkout.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import type { Network } from './network.js';
import {
  type Job,
  PASSWORD_SECRETS,
  type Password,
  PLANS_ONLY,
  renderWorkflow,
  SOPS_SECRET,
  USES,
  WORKFLOW_PATH,
  type WorkflowSpec,
} from './render-workflow.js';
import { defaultLabels, HOSTED, isHosted, type Labels } from './runners.js';
import { triggerPaths } from './trigger-paths.js';
import { DEFAULT_NAMES, type Names, namesFor } from './workflow-names.js';

/**
 * A further inventory gets its own workflow, key and secrets, so that the first keeps working.
 * @param mistaken the inventory that this one replaces, and whose workflow it takes over.
 */
export function chooseNames({ checkout, files, source }: Project, overwrite: boolean, mistaken?: string): Names {
  const ownNames = namesFor(source.path);
  if (checkout.read(ownNames.path) !== null) return ownNames;
  const servedPath = findServedInventory(checkout);
  const served = servedPath === '' || servedPath === mistaken ? null : inventoryAt(files.entries, servedPath);
  const servesOtherInventory = served?.files.every((file) => !source.files.includes(file));
  return servesOtherInventory && !overwrite ? ownNames : DEFAULT_NAMES;
}

/** The input `inventory` of the first workflow; empty if there is none. */
export function findServedInventory(checkout: Checkout): string {
  return readJob(checkout.read(WORKFLOW_PATH) ?? '', 'plan').ownStep('with', 'inventory');
}

/** The lines for the drift issue: the permissions of the job `hosts`, and the input. */
const DRIFT_ISSUE_LINES = /^ {4}permissions:\n(?: {6}.*\n){2} {6}issues: write\n|^ +drift-issue: true\n/gm;

/** The form for manual runs, and the lines that pass its fields to the action. */
const FORM_LINES = /^ {2}workflow_dispatch:\n(?: {4}.*\n)+|^ {10}[\w-]+: \$\{\{.*\binputs\..*\n/gm;

/** The `formDigest` of each workflow in test/workstation/init/workflow/released-workflows. */
const RELEASED_FORMS: readonly string[] = [
  '1d9915c02c61f86f',
  '37d640c860653f9f',
  '20fedef8c3b53660',
  'aa4ce1c3709e6846',
  'd11dd164b07a34bf',
];

/** The first releases named Tailscale's action by its tag. */
const FIRST_TAILSCALE_ACTION = 'tailscale/github-action@v4';

export function pinsIn(text: string): readonly string[] {
  return text.match(USES)?.filter((uses) => uses !== FIRST_TAILSCALE_ACTION) ?? [];
}

/** Identifies a version of the form. The workflow's name is part of `check-name`, and does not count. */
export function formDigest(text: string, { name }: Names): string {
  const form = (text.match(FORM_LINES) ?? []).join('').replace(`'${name} `, `'${DEFAULT_NAMES.name} `);
  return createHash('sha256').update(form).digest('hex').slice(0, 16);
}

/** Whether init wrote this text and the user has not edited it. If so, its own choices reproduce it. */
export function isGenerated(text: string, spec: WorkflowSpec, names: Names): boolean {
  const generated = renderWorkflow({ ...spec, ...choicesIn(text), pins: pinsIn(text) }, names);
  // Earlier releases had no drift issue.
  const withoutDriftIssue = generated.replace(DRIFT_ISSUE_LINES, '');
  const withTag = (each: string): string => each.replace(/tailscale\/github-action@.*/, FIRST_TAILSCALE_ACTION);
  // They also had the schedule in this file.
  const withSchedule = (each: string): string =>
    each.replace(/^ {2}#.*\n {2}workflow_call:$/m, '  schedule:\n    - cron: "17 4 * * *"');
  const candidates = [generated, withoutDriftIssue]
    .flatMap((each) => [each, withTag(each)])
    .flatMap((each) => [each, withSchedule(each)]);
  if (!RELEASED_FORMS.includes(formDigest(text, names))) return candidates.includes(text);
  // The form is as a release wrote it, so only the other lines can have been edited.
  const withoutForm = (each: string): string => each.replace(FORM_LINES, '');
  return candidates.map(withoutForm).includes(withoutForm(text));
}

/**
 * The workflow that init would have written for the inventory, playbook directory and clusters that `text` selects, so
 * that a second init can correct those. It is `spec` itself if that would drop one of them.
 */
export function withEarlierSelection(spec: WorkflowSpec, text: string, project: Project, names: Names): WorkflowSpec {
  const { ownStep } = readJob(text, 'plan');
  const inputs = Object.fromEntries(Object.keys(spec.inputs).map((name) => [name, ownStep('with', name)]));
  const path = inputs.inventory;
  // An inventory that has been moved since is taken to have been one file.
  const source = path ? (inventoryAt(project.files.entries, path) ?? { path, files: [path] }) : null;
  if (source === null || Object.keys(inputs).some((name) => inputs[name] && !spec.inputs[name])) return spec;
  const earlier = { ...project, source, inputs: { ...project.inputs, playbookDir: inputs['playbook-dir'] || null } };
  return { ...spec, inputs, paths: triggerPaths(earlier, names.path) };
}

/** The choices in a workflow that init wrote earlier. Empty for any other text. */
export function choicesIn(text: string): Partial<WorkflowSpec> {
  const jobs = { plan: readJob(text, 'plan'), hosts: readJob(text, 'hosts') };
  const { plan, hosts } = jobs;
  const hostsInput = (name: string): string => hosts.ownStep('with', name);
  const hasSopsKey = (job: Job): boolean => jobs[job].ownStep('env', 'SOPS_AGE_KEY').includes(SOPS_SECRET);
  const forPlan: Partial<WorkflowSpec> = {
    action: plan.ownStep('uses'),
    planRunsOn: unlessDefault(plan.labels, HOSTED),
    comment: plan.ownStep('with', 'comment') === 'true',
    plansWithVault: plan.ownStep('with', 'vault-password') !== '',
    sopsJobs: (['plan', 'hosts'] as const).filter(hasSopsKey),
  };
  // init always sets this input in the job `hosts`.
  if (hostsInput('branch') === '') return text.includes(PLANS_ONLY) ? { ...forPlan, network: 'terminal' } : {};

  const loginServer = /^--login-server=(.*)$/.exec(hosts.tailscaleStep('with', 'args'))?.[1];
  const network = inferNetwork(hosts, loginServer);
  const choices: Partial<WorkflowSpec> = {
    ...forPlan,
    network,
    runsOn: unlessDefault(hosts.labels, defaultLabels(network)),
    branch: hostsInput('branch'),
    sshUser: hostsInput('ssh-user') || null,
    requiresReview: hostsInput('require-reviewed-plan') === 'merges',
    passwords: (Object.keys(PASSWORD_SECRETS) as Password[]).filter((name) => hostsInput(name) !== '').sort(),
  };
  // An expression means that the URL comes from a repository variable.
  if (loginServer === undefined || loginServer.includes('${{')) return choices;
  return { ...choices, loginServer };
}

/** The labels of the self-hosted runner of the job `hosts`, also in a workflow of the user's own. */
export function findOwnRunner(text: string): Labels | undefined {
  const { labels } = readJob(text, 'hosts');
  return labels?.includes('self-hosted') ? labels : undefined;
}

function inferNetwork({ labels, tailscaleStep }: JobReader, loginServer: string | undefined): Network {
  const joinsMesh = tailscaleStep('uses') !== '';
  if (joinsMesh) return loginServer === undefined ? 'tailscale' : 'headscale';
  return labels !== undefined && isHosted(labels) ? 'public' : 'self-hosted';
}

function unlessDefault(labels: Labels | undefined, defaults: Labels): Labels | undefined {
  return labels?.join() === defaults.join() ? undefined : labels;
}

/** Reads a value of one step by its path of keys; empty if the step or the value is missing. */
type StepReader = (...path: readonly string[]) => string;

interface JobReader {
  /** The job's `runs-on`. */
  readonly labels: Labels | undefined;
  /** fleet-role's step, which is the first action other than Tailscale's. */
  readonly ownStep: StepReader;
  readonly tailscaleStep: StepReader;
}

function readJob(text: string, job: Job): JobReader {
  const document = parseDocument(text);
  const steps = document.getIn(['jobs', job, 'steps']);
  const stepCount = isSeq(steps) ? steps.items.length : 0;
  const findStep = (action: RegExp): StepReader => {
    for (let index = 0; index < stepCount; index++) {
      const read: StepReader = (...path) => String(document.getIn(['jobs', job, 'steps', index, ...path]) ?? '');
      if (action.test(read('uses'))) return read;
    }
    return () => '';
  };
  return {
    labels: readLabels(document.getIn(['jobs', job, 'runs-on'])),
    ownStep: findStep(/^(?!tailscale\/)./),
    tailscaleStep: findStep(/^tailscale\//),
  };
}

function readLabels(runsOn: unknown): Labels | undefined {
  if (typeof runsOn === 'string') return [runsOn];
  return isSeq(runsOn) ? runsOn.items.map(String) : undefined;
}
