// Reads a workflow that is in the repository already. When init runs again, it keeps the choices that it finds there,
// and replaces the file without asking only if the user has not edited it.

import { isSeq, parseDocument } from 'yaml';
import { inventoryAt } from '#core/inventory/paths.js';
import type { Checkout } from '#workstation/inventory-editor/checkout.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { matchesDigestLine, withoutDigestLine } from './digest-line.js';
import type { Network } from './network.js';
import {
  type Job,
  PASSWORD_SECRETS,
  type Password,
  PLANS_ONLY,
  renderWorkflow,
  SOPS_SECRET,
  WORKFLOW_PATH,
  type WorkflowSpec,
} from './render-workflow.js';
import { defaultLabels, HOSTED, isHosted, type Labels } from './runners.js';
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

/** Whether the workflow of `spec` can replace this text without discarding something that the user has set. */
export function isReplaceable(text: string, spec: WorkflowSpec, names: Names): boolean {
  // An earlier init may have had an option such as --cluster-groups, which this one lacks.
  const { ownStep } = readJob(text, 'plan');
  if (Object.entries(spec.inputs).some(([name, value]) => !value && ownStep('with', name))) return false;
  if (matchesDigestLine(text)) return true;
  // The user may have edited only choices that init keeps, such as a job's runner.
  const reproduced = renderWorkflow({ ...spec, ...choicesIn(text), earlierText: text }, names);
  return withoutDigestLine(text) === withoutDigestLine(reproduced);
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
    environment: hosts.environment,
    recordsDeployments: hosts.environment === undefined ? undefined : !/\bdeployment: *false/.test(text),
    sshUser: hostsInput('ssh-user') || null,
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
  readonly environment: string | undefined;
  /** fleet-role's step, which is the one with the host keys, or else the first action other than Tailscale's. */
  readonly ownStep: StepReader;
  readonly tailscaleStep: StepReader;
}

function readJob(text: string, job: Job): JobReader {
  const document = parseDocument(text);
  const steps = document.getIn(['jobs', job, 'steps']);
  const readers = (isSeq(steps) ? steps.items : []).map(
    (_, index): StepReader =>
      (...path) =>
        String(document.getIn(['jobs', job, 'steps', index, ...path]) ?? ''),
  );
  const findStep = (action: RegExp): StepReader => readers.find((read) => action.test(read('uses'))) ?? (() => '');
  const environment = ['jobs', job, 'environment'];
  return {
    labels: readLabels(document.getIn(['jobs', job, 'runs-on'])),
    environment: [document.getIn(environment), document.getIn([...environment, 'name'])].find(
      (each) => typeof each === 'string',
    ),
    ownStep: readers.find((read) => read('with', 'ssh-known-hosts') !== '') ?? findStep(/^(?!tailscale\/)./),
    tailscaleStep: findStep(/^tailscale\//),
  };
}

function readLabels(runsOn: unknown): Labels | undefined {
  if (typeof runsOn === 'string') return [runsOn];
  return isSeq(runsOn) ? runsOn.items.map(String) : undefined;
}
