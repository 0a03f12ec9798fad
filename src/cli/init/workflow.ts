import { isSeq, parseDocument, type YAMLSeq } from 'yaml';
import { asset } from '../../assets.js';
import { UserError } from '../../errors.js';
import { inventoryAt } from '../../inventory/paths.js';
import type { Project } from '../inventory-editor/project.js';
import { DEFAULT_NAMES, type Names, namesFor } from './names.js';
import type { Network } from './network.js';
import { defaultLabels, HOSTED, isHosted, type Labels } from './runners.js';
import { literal } from './trigger-paths.js';

export const WORKFLOW_PATH = DEFAULT_NAMES.path;

/** The secret for each password input. */
export const PASSWORD_SECRETS = {
  'vault-password': 'FLEET_VAULT_PASSWORD',
  'become-password': 'FLEET_BECOME_PASSWORD',
} as const;
export type Password = keyof typeof PASSWORD_SECRETS;

export const SOPS_SECRET = 'FLEET_SOPS_AGE_KEY';

type Job = 'plan' | 'hosts';

export interface WorkflowSpec {
  /** `OWNER/REPOSITORY@REF`. */
  readonly action: string;
  readonly network: Network;
  /** Headscale's URL. Without it, the workflow reads the repository variable HEADSCALE_URL. */
  readonly loginServer?: string | null;
  /** The runner of the job `hosts`, unless it is the network's default. */
  readonly runsOn?: Labels | undefined;
  readonly planRunsOn?: Labels | undefined;
  readonly branch: string;
  /** Filter patterns for the pushes that are applied. */
  readonly paths: readonly string[];
  /** The inputs of both jobs. Empty ones are omitted. */
  readonly inputs: Readonly<Record<string, string>>;
  readonly sshUser: string | null;
  readonly comment: boolean;
  readonly passwords: readonly Password[];
  /** The plan job gets the Vault password only if roles or addresses depend on it. */
  readonly plansWithVault: boolean;
  /** The jobs that install sops and get its key. */
  readonly sopsJobs: readonly Job[];
}

/** A further inventory gets its own workflow, key and secrets, so that the first keeps working. */
export function chooseNames({ checkout, files, source }: Project, overwrite: boolean): Names {
  const own = namesFor(source.path);
  if (checkout.read(own.path) !== null) return own;
  const path = readJob(checkout.read(WORKFLOW_PATH) ?? '', 'plan').own('with', 'inventory');
  const served = path === '' ? null : inventoryAt(files.entries, path);
  return !overwrite && served?.files.every((file) => !source.files.includes(file)) ? own : DEFAULT_NAMES;
}

/** Fills in workflow.yml. */
export function renderWorkflow(spec: WorkflowSpec, names: Names = DEFAULT_NAMES): string {
  const { action, network, branch, paths, sshUser } = spec;
  const expression = [branch, sshUser, ...Object.values(spec.inputs)].find((text) => text?.includes('${{'));
  if (expression) throw new UserError(`GitHub would evaluate ${expression} as an expression. Rename it.`);
  const template = asset('cli/init/workflow.yml')
    .replace(/(?<=(?:name|concurrency): |')fleet-role/g, names.name)
    .replace(/(?:secrets|vars)\.FLEET_\w+/g, `$&${names.suffix}`);
  const document = parseDocument(template);
  const fill = (job: Job, labels: Labels, inputs: object, passwords: readonly Password[]): void => {
    const { items } = document.getIn(['jobs', job, 'steps']) as YAMLSeq;
    document.setIn(
      ['jobs', job, 'runs-on'],
      labels.length === 1 ? labels[0] : document.createNode(labels, { flow: true }),
    );
    const usesSops = spec.sopsJobs.includes(job);
    if (usesSops)
      items.unshift(
        document.createNode({
          name: 'Install sops',
          shell: 'bash',
          run: asset('cli/init/install-sops.sh').replace(/^#!.*\n/, ''),
        }),
      );
    const step = ['jobs', job, 'steps', items.length - 1];
    if (usesSops) document.setIn([...step, 'env', 'SOPS_AGE_KEY'], `\${{ secrets.${SOPS_SECRET}${names.suffix} }}`);
    document.setIn([...step, 'uses'], action);
    const secrets = passwords.map((name) => [name, `\${{ secrets.${PASSWORD_SECRETS[name]}${names.suffix} }}`]);
    for (const [name, value] of [...Object.entries({ ...spec.inputs, ...inputs }), ...secrets]) {
      if (value) document.setIn([...step, 'with', name], value);
    }
  };
  document.addIn(['on', 'push', 'branches'], literal(branch));
  document.setIn(['on', 'push', 'paths'], paths);
  if (spec.comment)
    document.setIn(['jobs', 'plan', 'permissions'], { contents: 'read', checks: 'write', 'pull-requests': 'write' });
  // Headscale has no OAuth clients.
  if (network === 'headscale')
    document.setIn(['jobs', 'hosts', 'steps', 0, 'with'], {
      authkey: `\${{ secrets.HEADSCALE_AUTHKEY${names.suffix} }}`,
      args: `--login-server=${spec.loginServer ?? `\${{ vars.HEADSCALE_URL${names.suffix} }}`}`,
    });
  else if (network !== 'tailscale') document.deleteIn(['jobs', 'hosts', 'steps', 0]);
  fill('plan', spec.planRunsOn ?? HOSTED, { comment: spec.comment }, spec.plansWithVault ? ['vault-password'] : []);
  fill('hosts', spec.runsOn ?? defaultLabels(network), { branch, 'ssh-user': sshUser }, spec.passwords);
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/** Whether init wrote this text and the user has not edited it. */
export function isGenerated(text: string, spec: WorkflowSpec, names: Names): boolean {
  const generated = renderWorkflow({ ...spec, ...choicesIn(text) }, names);
  // Earlier releases had no drift issue, and the first of them named Tailscale's action by its tag.
  const earlier = generated.replace(
    /^ {4}permissions:\n(?: {6}.*\n){2} {6}issues: write\n|^ +drift-issue: true\n/gm,
    '',
  );
  const withTag = (each: string): string => each.replace(/(?<=tailscale\/github-action@).*/, 'v4');
  return [generated, earlier].some((each) => text === each || text === withTag(each));
}

/** The choices in a workflow that init wrote earlier. Empty for any other text. */
export function choicesIn(text: string): Partial<WorkflowSpec> {
  const jobs = { plan: readJob(text, 'plan'), hosts: readJob(text, 'hosts') };
  const { plan, hosts } = jobs;
  const input = (name: string): string => hosts.own('with', name);
  if (input('branch') === '') return {};
  const loginServer = /^--login-server=(.*)$/.exec(hosts.tailscale('with', 'args'))?.[1];
  const onMesh = loginServer === undefined ? 'tailscale' : 'headscale';
  const direct = hosts.labels !== undefined && isHosted(hosts.labels) ? 'public' : 'self-hosted';
  const network = hosts.tailscale('uses') === '' ? direct : onMesh;
  const unless = (usual: Labels, labels?: Labels): Labels | undefined =>
    `${labels}` === `${usual}` ? undefined : labels;
  return {
    action: plan.own('uses'),
    ...(loginServer?.includes('${{') === false && { loginServer }),
    network,
    runsOn: unless(defaultLabels(network), hosts.labels),
    planRunsOn: unless(HOSTED, plan.labels),
    branch: input('branch'),
    sshUser: input('ssh-user') || null,
    comment: plan.own('with', 'comment') === 'true',
    passwords: (Object.keys(PASSWORD_SECRETS) as Password[]).filter(input).sort(),
    plansWithVault: plan.own('with', 'vault-password') !== '',
    sopsJobs: (['plan', 'hosts'] as const).filter((job) => jobs[job].own('env', 'SOPS_AGE_KEY').includes(SOPS_SECRET)),
  };
}

/** Reads a value of one step; empty if the step or the value is missing. */
type StepReader = (...path: readonly string[]) => string;

/** `own` is fleet-role's step: the first action other than Tailscale's. */
function readJob(text: string, job: Job): { labels: Labels | undefined; own: StepReader; tailscale: StepReader } {
  const document = parseDocument(text);
  const [runsOn, steps] = ['runs-on', 'steps'].map((key) => document.getIn(['jobs', job, key]));
  const readers = (isSeq(steps) ? steps.items : []).map(
    (_, index): StepReader =>
      (...path) =>
        String(document.getIn(['jobs', job, 'steps', index, ...path]) ?? ''),
  );
  const using = (action: RegExp): StepReader => readers.find((read) => action.test(read('uses'))) ?? (() => '');
  const list = isSeq(runsOn) ? runsOn.items.map(String) : undefined;
  return {
    labels: typeof runsOn === 'string' ? [runsOn] : list,
    own: using(/^(?!tailscale\/)./),
    tailscale: using(/^tailscale\//),
  };
}
