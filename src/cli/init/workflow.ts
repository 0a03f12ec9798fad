import { parseDocument } from 'yaml';
import { asset } from '../../assets.js';
import { UserError } from '../../errors.js';
import { configPaths, folderOf, inventoryAt, joinPath, normalizePath } from '../../inventory/paths.js';
import { DEFAULT_NAMES, type Names, namesFor } from './names.js';
import type { Network } from './network.js';
import type { Project } from './project.js';

export const WORKFLOW_PATH = DEFAULT_NAMES.path;

/** The secret for each password input. */
export const PASSWORD_SECRETS = {
  'vault-password': 'FLEET_VAULT_PASSWORD',
  'become-password': 'FLEET_BECOME_PASSWORD',
} as const;
export type Password = keyof typeof PASSWORD_SECRETS;

export interface WorkflowSpec {
  /** `OWNER/REPOSITORY@REF`. */
  readonly action: string;
  readonly network: Network;
  /** Headscale's URL. Without it, the workflow reads the repository variable HEADSCALE_URL. */
  readonly loginServer?: string | null;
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
}

/** A further inventory gets its own workflow, key and secrets, so that the first keeps working. */
export function chooseNames({ checkout, files, source }: Project, overwrite: boolean): Names {
  const own = namesFor(source.path);
  if (checkout.read(own.path) !== null) return own;
  const first = parseDocument(checkout.read(WORKFLOW_PATH) ?? '');
  const path = first.getIn(['jobs', 'plan', 'steps', 0, 'with', 'inventory']);
  const served = typeof path === 'string' ? inventoryAt(files.entries, path) : null;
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
  const fill = (step: readonly (string | number)[], inputs: object, passwords: readonly Password[]): void => {
    document.setIn([...step, 'uses'], action);
    const secrets = passwords.map((name) => [name, `\${{ secrets.${PASSWORD_SECRETS[name]}${names.suffix} }}`]);
    for (const [name, value] of [...Object.entries({ ...spec.inputs, ...inputs }), ...secrets]) {
      if (value) document.setIn([...step, 'with', name], value);
    }
  };
  document.addIn(['on', 'push', 'branches'], literal(branch));
  document.setIn(['on', 'push', 'paths'], paths);
  fill(['jobs', 'plan', 'steps', 0], { comment: spec.comment }, spec.plansWithVault ? ['vault-password'] : []);
  fill(['jobs', 'hosts', 'steps', 1], { branch, 'ssh-user': sshUser }, spec.passwords);
  if (spec.comment)
    document.setIn(['jobs', 'plan', 'permissions'], { contents: 'read', checks: 'write', 'pull-requests': 'write' });
  // Headscale has no OAuth clients.
  if (network === 'headscale')
    document.setIn(['jobs', 'hosts', 'steps', 0, 'with'], {
      authkey: `\${{ secrets.HEADSCALE_AUTHKEY${names.suffix} }}`,
      args: `--login-server=${spec.loginServer ?? `\${{ vars.HEADSCALE_URL${names.suffix} }}`}`,
    });
  else if (network !== 'tailscale') document.deleteIn(['jobs', 'hosts', 'steps', 0]);
  if (network === 'self-hosted') document.setIn(['jobs', 'hosts', 'runs-on'], 'self-hosted');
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
  const document = parseDocument(text);
  const textAt = (...path: readonly (string | number)[]): string => String(document.getIn(['jobs', ...path]) ?? '');
  const usesTailscale = textAt('hosts', 'steps', 0, 'uses').startsWith('tailscale/');
  const input = (name: string): string => textAt('hosts', 'steps', usesTailscale ? 1 : 0, 'with', name);
  if (input('branch') === '') return {};
  const loginServer = /^--login-server=(.*)$/.exec(textAt('hosts', 'steps', 0, 'with', 'args'))?.[1];
  const onMesh = loginServer === undefined ? 'tailscale' : 'headscale';
  const direct = textAt('hosts', 'runs-on') === 'ubuntu-latest' ? 'public' : 'self-hosted';
  return {
    action: textAt('plan', 'steps', 0, 'uses'),
    ...(loginServer?.includes('${{') === false && { loginServer }),
    network: usesTailscale ? onMesh : direct,
    branch: input('branch'),
    sshUser: input('ssh-user') || null,
    comment: textAt('plan', 'steps', 0, 'with', 'comment') === 'true',
    passwords: (Object.keys(PASSWORD_SECRETS) as Password[]).filter(input).sort(),
  };
}

/** Every path that can affect a plan, including variables directories that do not exist yet. */
export function triggerPaths({ source, inputs, files }: Project, workflow: string = WORKFLOW_PATH): readonly string[] {
  const own = source.files.map(folderOf);
  const parents = own.flatMap((folder) =>
    folder === '' ? [] : folder.split('/').map((_, depth, names) => names.slice(0, depth).join('/')),
  );
  const playbooks =
    inputs.playbookDir == null
      ? parents.flatMap((parent) => [parent, joinPath(parent, 'playbooks')])
      : [normalizePath(inputs.playbookDir) ?? ''];
  const variables = [...own, ...playbooks].flatMap((folder) =>
    ['group_vars', 'host_vars'].map((name) => joinPath(folder, name)),
  );
  const isMerged = inputs.inventory === null;
  const isDirectory = !isMerged && !source.files.includes(source.path);
  const named = isDirectory ? [] : [...source.files, ...(isMerged ? configPaths(files.entries) : [])];
  const directories = isDirectory ? [source.path] : isMerged ? own.filter((folder) => folder !== '') : [];
  return [
    ...new Set([
      ...named.map(literal),
      ...[...directories, ...variables].map((path) => joinPath(literal(path), '**')),
      workflow,
    ]),
  ];
}

/** Escapes the characters that are special in GitHub's filter patterns. */
function literal(text: string): string {
  return text.replace(/[*?+[\\]|^!/g, '\\$&');
}
