// GitHub as a user sees it through the real gh: the secrets, variables, runners, pull requests and workflow runs of
// octo/fleet. gh's setting `http_unix_socket` sends every request here. Statuses and limits follow GitHub's REST API.

import { once } from 'node:events';
import { chmod } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import sodium from 'libsodium-wrappers';
import { parse } from 'yaml';
import { type ActionEvent, plainEvent, pullRequestEvent } from './events.js';
import { type Answer, NOT_FOUND, Protection, refusal } from './github-protection.js';
import type { UnreachableFleet } from './unreachable-fleet.js';
import { workflowProblems } from './workflow-schema.js';
import type { Workstation } from './workstation.js';

export const ACTION = `octo/fleet-role@${'a'.repeat(40)}`;
export const TOKEN = 'user-token';
const REMOTE = 'git@github.com:octo/fleet.git';

const now = (): string => new Date().toISOString().replace(/\.\d+/, '');

await sodium.ready;

export class GitHubAccount {
  role: 'read' | 'write' | 'admin' = 'admin';
  isPrivate = true;
  defaultBranch = 'main';
  /** GitHub redirects these names of the repository. */
  readonly formerNames: string[] = [];
  /** False in a new fork. An event that passes meanwhile is not replayed. */
  areWorkflowsEnabled = true;
  /** False while an organisation's policy forbids an action of the workflow. */
  canStartRuns = true;
  /** Whether a workflow that has run, but is not on the default branch, accepts a manual run. The documentation has both. */
  dispatchesFromBranches = true;
  /** The next request that matches gets a 502. */
  failsOnce: RegExp | null = null;
  /** The labels of each runner that is online. */
  readonly runners: string[][] = [];
  readonly secrets = new Map<string, string>();
  readonly variables = new Map<string, string>();
  readonly organizationSecrets = new Map<string, string>();
  readonly protection = new Protection();
  readonly pulls = [];
  readonly runs = [];
  /** Each as `METHOD path`. */
  readonly requests: string[] = [];
  /** Runs a workflow, and returns whether it succeeded. */
  runJob: (event: ActionEvent, inputs: Record<string, string>) => Promise<boolean> = async () => true;
  /** Called after a request has had its effect. The response waits for it. */
  onRequest: (request: string) => unknown = () => {};
  /** Whether a request that has had its effect gets a 502 instead of its answer. */
  losesAnswer: (request: string) => boolean = () => false;
  readonly #origin: UnreachableFleet;
  readonly #keys = sodium.crypto_box_keypair();
  readonly #updatedAt = new Map<string, string>();
  readonly #server = createServer(async (request, response) => {
    const url = new URL(request.url, `https://${request.headers.host}`);
    const body = JSON.parse((await readText(request)) || '{}');
    const actual =
      request.headers.authorization === `token ${TOKEN}`
        ? await this.#answer(request.method, url, body)
        : refusal(401, 'Bad credentials');
    this.requests.push(`${request.method} ${url.pathname}`);
    await this.onRequest(this.requests.at(-1));
    const [status, answer] = this.losesAnswer(this.requests.at(-1)) ? refusal(502, 'Bad Gateway') : actual;
    const headers = { 'content-type': 'application/json', 'x-oauth-scopes': 'repo, read:org, workflow' };
    response
      .writeHead(status, status === 301 ? { ...headers, location: answer.url } : headers)
      .end(JSON.stringify(answer));
  });

  private constructor(origin: UnreachableFleet) {
    this.#origin = origin;
  }

  /** Makes octo/fleet the origin of the user's clone, and points the user's gh at it. The user is not logged in yet. */
  static async serve(origin: UnreachableFleet, user: Workstation): Promise<GitHubAccount> {
    const account = new GitHubAccount(origin);
    const socket = join(user.home, 'github.sock');
    await once(account.#server.listen(socket), 'listening');
    await chmod(socket, 0o666);
    await user.write('../.config/gh/config.yml', `version: "1"\nhttp_unix_socket: ${socket}\n`);
    await user.write('../.gitconfig', '[user]\nname = test\nemail = test@example.org\n[safe]\ndirectory = *\n');
    await user.git('remote', 'add', 'origin', REMOTE);
    await user.git('config', `url.${origin.repository.dir}.insteadOf`, REMOTE);
    await user.git('push', '--quiet', '--set-upstream', 'origin', 'main');
    return account;
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /** The requests that change something, without the repository's prefix. */
  get writes(): readonly string[] {
    return this.requests
      .filter((each) => !/^GET|graphql/.test(each))
      .map((each) => each.replace('/repos/octo/fleet/', ''));
  }

  /** The secrets that some workflow on this branch can read. */
  secretsOn(branch: string): Map<string, string> {
    return new Map([...this.organizationSecrets, ...this.secrets, ...this.protection.secretsOn(branch)]);
  }

  /** Merges the last pull request, whose branch must contain its base. */
  async merge(): Promise<{ before: string; after: string }> {
    const pull = this.pulls.at(-1);
    const [before, after] = [await this.#tip(pull.base.ref), await this.#tip(pull.head.ref)];
    await this.#origin.repository.setBranch(pull.base.ref, after);
    pull.state = 'closed';
    return { before, after };
  }

  async #answer(method: string, { host, pathname, searchParams }: URL, body): Promise<Answer> {
    if (host !== 'api.github.com') return NOT_FOUND;
    if (this.failsOnce?.test(`${method} ${pathname}`)) {
      this.failsOnce = null;
      return refusal(502, 'Bad Gateway');
    }
    if (this.formerNames.some((name) => pathname === `/repos/${name}`))
      return [301, { message: 'Moved Permanently', url: 'https://api.github.com/repositories/1' }];
    if (pathname === '/') return [200, {}];
    if (pathname === '/graphql') return [200, { data: { viewer: { login: 'octo' } } }];
    if (pathname.startsWith('/repos/octo/fleet-role/commits/'))
      return pathname.endsWith(ACTION.slice(-40)) ? [200, { sha: ACTION.slice(-40) }] : refusal(422, 'No commit found');
    const permissions = { push: this.role !== 'read', admin: this.role === 'admin' };
    if (pathname === '/repos/octo/fleet' || pathname === '/repositories/1') {
      const details = { full_name: 'octo/fleet', private: this.isPrivate, default_branch: this.defaultBranch };
      return [200, { ...details, owner: { type: 'Organization' }, permissions }];
    }
    const path = /^\/repos\/octo\/fleet\/(.*)/.exec(pathname)?.[1];
    if (path === undefined) return NOT_FOUND;
    if (!permissions.push || (path === 'actions/runners' && !permissions.admin)) return refusal(403, 'Forbidden');
    if (/secrets|variables/.test(path)) return this.#store(method, path, body);
    const ofProtection = this.protection.answer(method, path, body, permissions.admin);
    if (ofProtection !== undefined) return ofProtection;

    const id = /\/(\d+|\w{40}|[^/]+\.yml)(?=\/|$)/.exec(path)?.[1];
    switch (`${method} ${path.replace(`/${id}`, '/ID')}`) {
      case 'GET actions/runners':
        return [
          200,
          { runners: this.runners.map((labels) => ({ status: 'online', labels: labels.map((name) => ({ name })) })) },
        ];
      case 'GET pulls':
        await this.#planPullRequests();
        return [200, this.pulls.filter(({ state }) => state === 'open')];
      case 'POST pulls':
        return this.#open(body);
      case 'PATCH pulls/ID':
        return this.#update(this.pulls[Number(id) - 1], body);
      case 'GET actions/runs': {
        const matches = (run) =>
          run.event === searchParams.get('event') && run.head_branch === searchParams.get('branch');
        const listed = this.runs.filter(matches).reverse();
        // A run appears only some time after its push.
        await this.#planPullRequests();
        return [200, { workflow_runs: listed }];
      }
      case 'POST actions/runs/ID/rerun':
        if (this.runs[Number(id) - 1].conclusion === 'startup_failure')
          return refusal(403, 'This workflow run cannot be retried');
        this.runs[Number(id) - 1].start();
        return [201, {}];
      case 'POST actions/workflows/ID/dispatches':
        return this.#dispatch(`.github/workflows/${id}`, body);
      case 'GET commits/ID/check-runs': {
        const headers = { authorization: 'token read-token' };
        return [200, await (await fetch(this.#origin.github.url + pathname, { headers })).json()];
      }
      default:
        return NOT_FOUND;
    }
  }

  #store(method: string, path: string, body): Answer {
    const [, list, kind, name = body.name] = /^(.*?(secrets|variables))(?:\/(.*))?$/.exec(path);
    const store =
      {
        'actions/secrets': this.secrets,
        'actions/variables': this.variables,
        'actions/organization-secrets': this.organizationSecrets,
      }[list] ?? this.protection.environments.get(list.split('/')[1])?.secrets;
    if (store === undefined) return NOT_FOUND;
    const { publicKey, privateKey } = this.#keys;
    if (name === 'public-key') return [200, { key_id: '1', key: Buffer.from(publicKey).toString('base64') }];
    if (method === 'GET') {
      const entries = [...store].map(([name, value]) => ({
        name,
        value: kind === 'variables' ? value : undefined,
        updated_at: this.#updatedAt.get(name) ?? '2026-01-01T00:00:00Z',
      }));
      return [200, { total_count: store.size, [kind]: entries }];
    }
    if (method === 'DELETE') return store.delete(name) ? [204] : NOT_FOUND;
    if (method === 'POST' && store.has(name)) return refusal(409, 'Already exists');
    if (method === 'PATCH' && !store.has(name)) return NOT_FOUND;
    const value =
      kind === 'variables'
        ? body.value
        : sodium.crypto_box_seal_open(Buffer.from(body.encrypted_value, 'base64'), publicKey, privateKey, 'text');
    if (!value || value.length > 48 * 1024 || !/^(?!GITHUB_|\d)\w+$/.test(name)) return refusal(422, 'Invalid request');
    const answer: Answer = store.has(name) ? [204] : [201, {}];
    store.set(name, value);
    this.#updatedAt.set(name, now());
    return answer;
  }

  async #open({ title, head, base }): Promise<Answer> {
    const commits = await this.#origin.repository.git('rev-list', `${base}..${head}`).catch(() => '');
    const isOpen = this.pulls.some((pull) => pull.state === 'open' && pull.head.ref === head);
    if (!title || commits === '' || isOpen) return refusal(422, 'Validation Failed');
    const number = this.pulls.length + 1;
    const branches = { base: { ref: base }, head: { ref: head, repo: { full_name: 'octo/fleet' } } };
    this.pulls.push({ number, state: 'open', html_url: `https://github.com/octo/fleet/pull/${number}`, ...branches });
    return [201, this.pulls.at(-1)];
  }

  #update(pull, { state = pull.state, base = pull.base.ref }): Answer {
    // Reopening is an event for `pull_request`, as a push is. A new base is not.
    if (pull.state === 'closed' && state === 'open') pull.head.sha = undefined;
    return [200, Object.assign(pull, { state, base: { ref: base } })];
  }

  async #planPullRequests(): Promise<void> {
    for (const pull of this.pulls.filter(({ state }) => state === 'open')) {
      const headSha = await this.#tip(pull.head.ref);
      if (pull.head.sha === headSha) continue;
      pull.head.sha = headSha;
      if (!this.areWorkflowsEnabled) continue;
      const event = pullRequestEvent({ baseSha: await this.#tip(pull.base.ref), headSha });
      const paths = await this.#origin.repository.git('ls-tree', '--name-only', headSha, '.github/workflows/');
      for (const path of paths.split('\n'))
        if ('pull_request' in (await this.#triggers(headSha, path)))
          this.#start(path, pull.head.ref, headSha, event, {});
    }
  }

  async #dispatch(path: string, { ref, inputs }): Promise<Answer> {
    const isOnDefault = Object.keys(await this.#triggers(this.defaultBranch, path)).length > 0;
    const isKnown = isOnDefault || (this.dispatchesFromBranches && this.runs.some((run) => run.path === path));
    if (!isKnown || !this.areWorkflowsEnabled) return NOT_FOUND;
    const fields = (await this.#triggers(ref, path)).workflow_dispatch?.inputs ?? {};
    const isAccepted = (name) => name in fields && fields[name].options?.includes(inputs[name]) !== false;
    if (!Object.keys(inputs).every(isAccepted)) return refusal(422, 'Unexpected inputs provided');
    const sha = await this.#tip(ref);
    this.#start(path, ref, sha, plainEvent('workflow_dispatch', sha, `refs/heads/${ref}`), inputs);
    return [204];
  }

  #start(path: string, branch: string, sha: string, event: ActionEvent, inputs): void {
    const id = this.runs.length + 1;
    const run = {
      id,
      path,
      event: event.name,
      head_branch: branch,
      head_sha: sha,
      html_url: `https://github.com/octo/fleet/actions/runs/${id}`,
      run_attempt: 0,
      conclusion: null,
      start: async () => {
        Object.assign(run, { run_attempt: run.run_attempt + 1, run_started_at: now(), conclusion: null });
        if (!this.canStartRuns) run.conclusion = 'startup_failure';
        else run.conclusion = (await this.runJob(event, inputs).catch(console.error)) ? 'success' : 'failure';
      },
    };
    this.runs.push(run);
    void run.start();
  }

  /** Empty for a missing or invalid workflow. */
  async #triggers(ref: string, path: string) {
    const text = await this.#origin.repository.git('show', `${ref}:${path}`).catch(() => null);
    return text === null || workflowProblems(text).length > 0 ? {} : parse(text).on;
  }

  #tip(branch: string): Promise<string> {
    return this.#origin.repository.git('rev-parse', `refs/heads/${branch}`);
  }
}
