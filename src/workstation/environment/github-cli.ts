// Calls GitHub with the user's login to the GitHub CLI. Every call names the server and the repository, because in a
// fork gh would choose the parent. Values go to gh's standard input, since other users can read a process's arguments.
// Only `gh api` and `gh secret set` are used, which the old versions of gh in Linux distributions have too.

import { oneLine } from '#adapters/hosts/remote/output.js';
import { execute } from '#adapters/hosts/ssh/process.js';
import { UserError } from '#core/messages/errors.js';
import type { Checkout } from '#workstation/inventory-editor/checkout.js';

const TIMEOUT_SECONDS = 60;
const NOT_LOGGED_IN = 4;

/** The rules that every writer can meet alone, with an ordinary push. Any other counts as protection, also a new one. */
const LETS_WRITERS_PUSH =
  /^(?:creation|deletion|non_fast_forward|required_(?:linear_history|signatures)|copilot_code_review|max_file_\w+|\w+_pattern)$/;

interface Details {
  readonly full_name: string;
  readonly private: boolean;
  readonly default_branch: string;
  readonly owner?: { readonly type: string };
  readonly permissions?: { readonly push: boolean; readonly admin: boolean };
}

export class GitHubRepository {
  readonly server: string;
  /** `owner/name` as GitHub spells it, which after a renaming differs from the remote's URL. */
  readonly name: string;
  readonly defaultBranch: string;
  readonly isPrivate: boolean;
  readonly isInOrganization: boolean;
  readonly isAdministrator: boolean;

  private constructor(server: string, details: Details) {
    this.server = server;
    this.name = details.full_name;
    this.defaultBranch = details.default_branch;
    this.isPrivate = details.private;
    this.isInOrganization = details.owner?.type === 'Organization';
    this.isAdministrator = details.permissions?.admin === true;
  }

  /** @throws UserError unless the user can write to the repository of the remote `origin`. */
  static async open(checkout: Checkout): Promise<GitHubRepository> {
    const origin = locateOrigin(checkout);
    const path = `repos/${origin.name}`;
    const [details] = await api<Details>(origin.server, path).catch(ignoreStatus([404], []));
    if (details?.permissions?.push) return new GitHubRepository(origin.server, details);
    throw new UserError(
      `Your gh login cannot write to ${origin.name}. Ask for write access, or change the account with "gh auth login".`,
    );
  }

  /** Whether this repository had that `owner/name` before a renaming or a transfer. GitHub redirects such a name. */
  async wasNamed(name: string): Promise<boolean> {
    const [details] = await api<Details>(this.server, `repos/${name}`).catch(ignoreStatus([403, 404], []));
    return details?.full_name === this.name;
  }

  /** Reads all pages of a list. `key` names it if the response is an object. */
  list<T>(path: string, key = ''): Promise<readonly T[]> {
    return api<T>(this.server, `repos/${this.name}/${path}`, ['--paginate'], `.${key}[]`);
  }

  /** Null if GitHub answers with one of these statuses. */
  find<T>(path: string, statuses: readonly number[] = [404]): Promise<T | null> {
    return this.send<T>('GET', path).catch(ignoreStatus(statuses, null));
  }

  async send<T>(method: 'GET' | 'PUT' | 'POST' | 'PATCH' | 'DELETE', path: string, body?: object): Promise<T> {
    const flags = ['--method', method, ...(body === undefined ? [] : ['--input', '-'])];
    const [response] = await api<T>(this.server, `repos/${this.name}/${path}`, flags, '.', JSON.stringify(body));
    return response as T;
  }

  async setSecret(name: string, value: string, environment: string | null): Promise<void> {
    const scope = environment === null ? [] : [`--env=${environment}`];
    await gh(this.server, ['secret', 'set', name, '--repo', `${this.server}/${this.name}`, ...scope], value);
  }

  /** GitHub's own servers are github.com and, for an enterprise with data residency, those under ghe.com. */
  get isEnterpriseServer(): boolean {
    return this.server !== 'github.com' && !this.server.endsWith('.ghe.com');
  }

  /** Whether a ruleset or a classic rule may keep a writer from pushing to the branch. */
  async isProtected(branch: string): Promise<boolean> {
    type Branch = { readonly protected: boolean; readonly protection?: { readonly enabled?: boolean } };
    const path = `branches/${encodeURIComponent(branch)}`;
    const details = await this.find<Branch>(path);
    if (!details?.protected) return false;
    type Rules = readonly { readonly type: string }[];
    const rules = await this.find<Rules>(`rules/${path}?per_page=100`).catch((error: Error) => {
      if (error.message.includes('Upgrade to GitHub')) return 'ignored' as const;
      throw error;
    });
    // A private repository on the Free plan may still list the protection that it had as a public one.
    if (rules === 'ignored') return false;
    // Only an administrator can read what a classic rule demands, and a writer must get the same answer.
    return details.protection?.enabled !== false || (rules ?? []).some(({ type }) => !LETS_WRITERS_PUSH.test(type));
  }

  /** Whether the commit of a `uses:` value is missing. An Enterprise Server may get it from github.com instead. */
  async lacksAction(action: string): Promise<boolean> {
    if (this.server !== 'github.com') return false;
    const [path = '', ref] = action.split('@');
    const commit = `repos/${path.split('/', 2).join('/')}/commits/${ref}`;
    return api(this.server, commit, [], '.sha').then(() => false, ignoreStatus([404, 409, 422], true));
  }

  /** Whether a runner with these labels is known to be online. Only an administrator may list the runners. */
  async hasRunner(wanted: readonly string[]): Promise<boolean> {
    type Runner = { readonly status: string; readonly labels: readonly { readonly name: string }[] };
    const runners = await this.list<Runner>('actions/runners', 'runners').catch(ignoreStatus([403, 404], []));
    const hasLabels = ({ labels }: Runner): boolean =>
      wanted.every((label) => labels.some(({ name }) => name.toLowerCase() === label.toLowerCase()));
    return runners.some((runner) => runner.status === 'online' && hasLabels(runner));
  }
}

export function locateOrigin(checkout: Checkout): { readonly server: string; readonly name: string } {
  const parts = checkout.originName()?.split('/');
  if (parts === undefined) throw new UserError('This clone has no remote origin on GitHub. Add one, and push to it.');
  return { server: parts.at(-3) ?? 'github.com', name: parts.slice(-2).join('/') };
}

export function ignoreStatus<T>(statuses: readonly number[], fallback: T): (error: Error) => T {
  return (error) => {
    if (statuses.some((status) => error.message.includes(`HTTP ${status}`))) return fallback;
    throw error;
  };
}

/** The values that the jq expression `select` finds in the response. */
export async function api<T>(
  server: string,
  path: string,
  flags: readonly string[] = [],
  select = '.',
  body = '',
  signal?: AbortSignal,
): Promise<readonly T[]> {
  const output = await gh(
    server,
    ['api', path, '--hostname', server, ...flags, '--jq', `${select} | @json`],
    body,
    signal,
  );
  return output.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as T]));
}

async function gh(
  server: string,
  args: readonly string[],
  input: string,
  signal: AbortSignal = new AbortController().signal,
): Promise<string> {
  // gh shares the terminal's process group, so Ctrl-C ends it too.
  const { code, stdout, stderr, timedOut } = await execute(['gh', ...args], {
    input: Buffer.from(input),
    seconds: TIMEOUT_SECONDS,
    signal,
    cwd: undefined,
    inheritsEnvironment: true,
  });
  if (code === 0) return stdout;
  const logIn = server === 'github.com' ? '"gh auth login"' : `"gh auth login --hostname ${server}"`;
  if (code === null && !timedOut)
    throw new UserError(
      `The GitHub CLI gh could not be run. Install it from https://cli.github.com, and run ${logIn}.`,
    );
  if (code === NOT_LOGGED_IN || stderr.includes('HTTP 401')) throw new UserError(`gh is not logged in. Run ${logIn}.`);
  const fix = stderr.includes('HTTP 403') ? "Check the permissions of gh's token, and run" : 'Run';
  const cause = timedOut ? 'GitHub did not answer' : oneLine(stderr).replace(/^gh: |\.$/g, '');
  throw new UserError(`"gh ${args.slice(0, 2).join(' ')}" failed: ${cause}. ${fix} this again.`);
}
