import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { answerGraphql, type GraphqlRequest, mergedAtOf } from './github-graphql.js';

// A stand-in for the GitHub endpoints that fleet-role uses. It enforces GitHub's limits and permissions, and leaves the
// shape of requests to Octokit's types. Its responses have only fields that REST API versions 2022-11-28 and 2026-03-10
// share, because a client that names no version gets the oldest one that GitHub still supports.

type Permission = 'checks' | 'contents' | 'issues' | 'pull-requests';

/** The permissions of a normal job token, and of the token for a pull request from a fork. */
const TOKENS: ReadonlyMap<string, { readonly writes: boolean }> = new Map([
  ['full-token', { writes: true }],
  ['read-token', { writes: false }],
]);

const ACTIONS_APP = { id: 15368, slug: 'github-actions' };

export interface PullRequest {
  readonly number: number;
  /** The name of the base branch. */
  readonly base: string;
  /** The last commit. */
  readonly head: string;
  /** Null while the pull request is open. */
  readonly mergeCommit: string | null;
  /** The commits that the merge put on the base branch, which are several after a rebase. */
  readonly commits?: readonly string[];
  /** The commits of its own branch. By default, only `head`. */
  readonly ownCommits?: readonly string[];
  /** By commit. By default, no two commits are alike. */
  readonly authorship?: Readonly<Record<string, { readonly authoredDate: string; readonly messageHeadline: string }>>;
  readonly mergedAt?: string;
}

interface Annotation {
  readonly path: string;
  readonly start_line: number;
  readonly end_line: number;
  readonly title: string;
  readonly message: string;
}

/** The request bodies for check runs and issues. */
interface CheckRunBody {
  readonly name?: string;
  readonly head_sha?: string;
  readonly external_id?: string;
  readonly details_url?: string;
  readonly status?: string;
  readonly conclusion?: string;
  readonly output: {
    readonly title: string;
    readonly summary: string;
    readonly text?: string;
    readonly annotations?: readonly Annotation[];
  };
}
interface IssueBody {
  readonly title?: string;
  readonly body?: string;
  readonly state?: string;
  readonly labels?: readonly string[];
}

export interface CheckRun {
  readonly id: number;
  readonly repository: string;
  readonly headSha: string | undefined;
  readonly name: string | undefined;
  readonly detailsUrl: string | undefined;
  readonly startedAt: string;
  status: string | undefined;
  conclusion: string | null;
  completedAt?: string;
  title: string;
  summary: string;
  app: typeof ACTIONS_APP;
  /** Accumulated over all requests, because GitHub appends annotations. */
  readonly annotations: Annotation[];
  /** The body of each request, in order. */
  readonly history: CheckRunBody[];
}

export interface Issue {
  readonly number: number;
  title: string;
  body: string;
  state: string;
  readonly labels: readonly string[];
  readonly comments: string[];
}

export interface Comment {
  readonly id: number;
  readonly pullRequest: number;
  readonly user: { readonly login: string };
  body: string;
}

interface Answer {
  readonly status: number;
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export class GitHubServer {
  readonly requests: { readonly method: string; readonly path: string; readonly body: unknown }[] = [];
  readonly checkRuns: CheckRun[] = [];
  readonly pulls: PullRequest[] = [];
  readonly issues: Issue[] = [];
  /** Comments on pull requests. */
  readonly comments: Comment[] = [];
  /** The account of the tokens. That of an app ends in `[bot]`. */
  login = 'github-actions[bot]';
  /** The permissions that the job's `permissions` leave out. The repository is private, so reading needs them too. */
  readonly withheld = new Set<Permission>();
  /** Requests that GitHub would have rejected. */
  readonly violations: string[] = [];
  /** GitHub indexes a merge some seconds late. So many look-ups of each of its new commits find no pull request. */
  indexLag = 0;
  #seconds = 0;
  #faults: { readonly method: string; readonly answer: Answer; left: number }[] = [];
  #isEnterprise = false;
  readonly #server = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const text = Buffer.concat(chunks).toString();
    const { pathname: path, searchParams: query } = new URL(request.url ?? '', 'http://localhost');
    const method = request.method ?? '';
    const body = text === '' ? undefined : JSON.parse(text);
    this.requests.push({ method, path, body });
    const fault = this.#faults.find((each) => each.left > 0 && each.method === method);
    if (fault !== undefined) fault.left -= 1;
    const token = TOKENS.get(request.headers.authorization?.replace(/^\S+ /, '') ?? '');
    const answer =
      fault?.answer ??
      (token === undefined ? BAD : this.#route(method, path, method === 'GET' ? query : body, token.writes));
    response
      .writeHead(answer.status, { 'content-type': 'application/json', ...answer.headers })
      .end(JSON.stringify(await answer.body));
  });

  /** `isEnterprise` selects the paths of GitHub Enterprise Server. */
  static async start({ isEnterprise = false } = {}): Promise<GitHubServer> {
    const server = new GitHubServer();
    server.#isEnterprise = isEnterprise;
    await new Promise<void>((resolve) => server.#server.listen(0, '127.0.0.1', resolve));
    return server;
  }

  /** The value of GITHUB_API_URL. */
  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}${this.#restPrefix}`;
  }

  get #restPrefix(): string {
    return this.#isEnterprise ? '/api/v3' : '';
  }

  /** The time of an event, which is later than that of every earlier one. */
  tick(): string {
    return new Date(Date.UTC(2026, 1, 1, 0, 0, ++this.#seconds)).toISOString().replace('.000', '');
  }

  /** The next `times` requests with this method get this response and have no effect. */
  fail(method: string, status: number, message: string, times = 1, headers: Answer['headers'] = {}): void {
    this.#faults.push({ method, answer: { status, body: { message }, headers }, left: times });
  }

  /** The next POST request finds the GraphQL quota used up, until `seconds` from now. */
  limitGraphql(seconds: number): void {
    const reset = String(Math.floor(Date.now() / 1000) + seconds);
    const headers = { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': reset };
    const body = { errors: [{ type: 'RATE_LIMITED', message: 'API rate limit exceeded for installation ID 1.' }] };
    this.#faults.push({ method: 'POST', answer: { status: 200, body, headers }, left: 1 });
  }

  /** Clears the recorded requests and the created objects. */
  reset(): void {
    for (const list of [this.requests, this.checkRuns, this.pulls, this.issues, this.comments, this.violations])
      list.length = 0;
    this.withheld.clear();
    this.indexLag = 0;
    this.#faults = [];
  }

  async close(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #route(method: string, path: string, body: unknown, writes: boolean): Answer {
    if (method === 'POST' && path === (this.#isEnterprise ? '/api/graphql' : '/graphql')) {
      const mayRead = (permission: Permission) => !this.withheld.has(permission);
      const state = { login: this.login, pulls: this.pulls, mayRead };
      return { status: 200, body: answerGraphql(body as GraphqlRequest, state) };
    }
    if (!path.startsWith(`${this.#restPrefix}/`)) return GONE;
    const permission = this.#permissionFor(path);
    if (permission !== null && this.withheld.has(permission)) return DENIED;
    return this.#answer(method, path.slice(this.#restPrefix.length), body, writes);
  }

  #permissionFor(path: string): Permission | null {
    if (path.includes('/check-runs')) return 'checks';
    if (path.endsWith('/pulls')) return 'pull-requests';
    if (!path.includes('/issues')) return null;
    const isOnIssue = this.issues.some(({ number }) => path.endsWith(`/issues/${number}/comments`));
    return path.includes('/comments') && !isOnIssue ? 'pull-requests' : 'issues';
  }

  // biome-ignore lint/suspicious/noExplicitAny: Octokit's types check the request body
  #answer(method: string, path: string, body: any, writes: boolean): Answer {
    if (path === '/user') return this.login.endsWith('[bot]') ? DENIED : { status: 200, body: { login: this.login } };
    const [, commit, list] = /^\/repos\/[^/]+\/[^/]+\/commits\/(\w+)\/(pulls|check-runs)$/.exec(path) ?? [];
    if (list === 'pulls') {
      const isIndexed = this.requests.filter((each) => each.path.endsWith(path)).length > this.indexLag;
      const pulls = this.pulls
        .filter(
          ({ head, mergeCommit, commits = [] }) =>
            head === commit || (isIndexed && [mergeCommit, ...commits].includes(commit)),
        )
        .map((pull) => ({
          number: pull.number,
          merged_at: mergedAtOf(pull),
          base: { ref: pull.base },
          head: { sha: pull.head },
        }));
      return this.#page(path, body, pulls);
    }
    if (list === 'check-runs') {
      const runs = this.checkRuns
        .filter(({ headSha }) => headSha === commit)
        .map(({ id, name, app, status, conclusion, history, startedAt, completedAt = null }) => ({
          completed_at: completedAt,
          started_at: startedAt,
          id,
          name,
          app,
          status,
          conclusion,
          external_id: history[0]?.external_id ?? '',
          output: { text: null, ...history.at(-1)?.output },
        }));
      return { status: 200, body: { total_count: runs.length, check_runs: runs } };
    }
    const [, owner, repo, kind, id, part] =
      /^\/repos\/([^/]+)\/([^/]+)\/([^/]+)(?:\/(\d+))?(?:\/(\w+))?$/.exec(path) ?? [];
    const done = { status: method === 'POST' ? 201 : 200 };
    if (method !== 'GET' && !writes) return DENIED;
    if (body?.body?.length > 65_536) return { status: 422, body: { message: 'Body is too long' } };
    const edited = this.comments.find((each) => path.endsWith(`/issues/comments/${each.id}`));
    if (edited !== undefined && method === 'PATCH') return { ...done, body: Object.assign(edited, body) };
    // Issues and pull requests share their numbers.
    if (part === 'comments' && !this.issues.some(({ number }) => `${number}` === id)) {
      if (method === 'GET')
        return this.#page(
          path,
          body,
          this.comments.filter(({ pullRequest }) => `${pullRequest}` === id),
        );
      return { ...done, body: this.addComment(Number(id), this.login, body.body) };
    }
    if (kind === 'check-runs') {
      const run =
        id === undefined
          ? this.#newCheckRun(`${owner}/${repo}`, body)
          : this.checkRuns.find((each) => `${each.id}` === id);
      if (run === undefined) return GONE;
      this.#update(run, body);
      return {
        ...done,
        body: { id: run.id, app: run.app, html_url: `https://github.com/${owner}/${repo}/runs/${run.id}` },
      };
    }
    if (kind !== 'issues') return GONE;
    if (method === 'GET')
      return {
        ...done,
        body: this.issues.filter(({ state, labels }) => state === 'open' && labels.includes(body.get('labels'))),
      };
    if (id === undefined) return { ...done, body: this.#newIssue(body) };
    const issue = this.issues.find(({ number }) => `${number}` === id);
    if (issue === undefined) return GONE;
    if (part === 'comments') issue.comments.push(body.body);
    else Object.assign(issue, body);
    return { ...done, body: {} };
  }

  addComment(pullRequest: number, login: string, body: string): Comment {
    const comment = { id: 5000 + this.comments.length, pullRequest, user: { login }, body };
    this.comments.push(comment);
    return comment;
  }

  #page(path: string, query: URLSearchParams, all: readonly unknown[]): Answer {
    const size = Math.min(100, Number(query.get('per_page') ?? 30));
    const page = Number(query.get('page') ?? 1);
    const link = `<${this.url}${path}?per_page=${size}&page=${page + 1}>; rel="next"`;
    return {
      status: 200,
      body: all.slice((page - 1) * size, page * size),
      headers: all.length > page * size ? { link } : {},
    };
  }

  #newCheckRun(repository: string, { name, head_sha: headSha, details_url: detailsUrl }: CheckRunBody): CheckRun {
    const id = 1000 + this.checkRuns.length;
    const given = {
      id,
      repository,
      headSha,
      name,
      detailsUrl,
      app: ACTIONS_APP,
      startedAt: new Date().toISOString().replace(/\.\d+/, ''),
    };
    const run = { ...given, status: 'queued', conclusion: null, title: '', summary: '', annotations: [], history: [] };
    this.checkRuns.push(run);
    return run;
  }

  #update(run: CheckRun, body: CheckRunBody): void {
    const { status, conclusion, output } = body;
    run.history.push(body);
    if (conclusion !== undefined) run.completedAt = this.tick();
    run.status = status ?? run.status;
    run.conclusion = conclusion ?? run.conclusion;
    Object.assign(run, { title: output.title, summary: output.summary });
    run.annotations.push(...(output.annotations ?? []));
    const isWrong = {
      'completed without a conclusion': status === 'completed' && conclusion === undefined,
      'over 65,535 characters': [output.summary, output.text ?? ''].some((text) => [...text].length > 65_535),
      'more than 50 annotations': (output.annotations ?? []).length > 50,
      'an annotation on no line': output.annotations?.some(({ path, start_line: line }) => path === '' || line < 1),
    };
    for (const [what, is] of Object.entries(isWrong)) if (is === true) this.violations.push(`${run.name}: ${what}`);
  }

  #newIssue({ title = '', body = '', labels = [] }: IssueBody): Issue {
    const issue = { number: this.issues.length + 1, title, body, state: 'open', labels, comments: [] };
    this.issues.push(issue);
    return issue;
  }
}

const BAD: Answer = { status: 401, body: { message: 'Bad credentials' } };
const DENIED: Answer = { status: 403, body: { message: 'Resource not accessible by integration' } };
const GONE: Answer = { status: 404, body: { message: 'Not Found' } };
