// The secrets and variables that a workflow has on GitHub. init keeps no state of its own, and reads from these what an
// earlier run has done.

import { parseDocument } from 'yaml';
import { type GitHubRepository, ignoreStatus } from '#workstation/environment/github-cli.js';
import type { Names } from '../workflow/workflow-names.js';

interface Entry {
  readonly name: string;
  /** GitHub never returns a secret's value. */
  readonly value?: string;
  readonly updated_at: string;
}

/** Whether the text of a workflow reads this secret or variable. */
export function reads(workflow: string, name: string): boolean {
  return new RegExp(`\\b(?:secrets|vars)\\.${name}\\b`, 'i').test(workflow);
}

type Job = { readonly environment?: string | { readonly name?: string } } | null | undefined;

export function environmentOf(job: Job): string | undefined {
  return typeof job?.environment === 'string' ? job.environment : job?.environment?.name;
}

export function jobsOf(workflow: string): readonly Job[] {
  return Object.values(parseDocument(workflow).toJS()?.jobs ?? {});
}

const SECRETS = 'actions/secrets';
const VARIABLES = 'actions/variables';
const ORGANIZATION_SECRETS = 'actions/organization-secrets';

export class SecretStore {
  /** The environment of the job that reads the key, if it has one. */
  readonly environment: string | null;
  readonly github: GitHubRepository;
  readonly names: Names;
  /** The text of the jobs outside that environment, whose secrets have to stay in the repository. */
  readonly #otherJobs: string;
  /** What `load` has found, by the path of its list in GitHub's API. */
  readonly #lists = new Map<string, readonly Entry[]>();

  constructor(github: GitHubRepository, workflow: string, names: Names) {
    const jobs = jobsOf(workflow);
    this.environment = environmentOf(jobs.find((job) => reads(JSON.stringify(job), names.keys.privateKey))) ?? null;
    this.#otherJobs = JSON.stringify(jobs.filter((job) => !job?.environment));
    this.github = github;
    this.names = names;
  }

  /** @param optional an environment that may not exist yet, which is read in place of the workflow's. */
  async load(optional: string | null = null): Promise<this> {
    const paths = new Set([VARIABLES, SECRETS]);
    // A private repository on the Free plan has no environments.
    const absent = this.environment === null ? [403, 404] : [404];
    if (optional === null || (await this.github.find(environmentPath(optional), absent)) !== null)
      paths.add(secretsPath(optional ?? this.environment));
    if (this.github.isInOrganization) paths.add(ORGANIZATION_SECRETS);
    for (const path of paths)
      this.#lists.set(path, await this.github.list<Entry>(path, path === VARIABLES ? 'variables' : 'secrets'));
    return this;
  }

  /** When any entry was last written, in milliseconds on GitHub's clock. */
  get updatedAt(): number {
    return Math.max(0, ...[...this.#lists.values()].flat().map((entry) => Date.parse(entry.updated_at)));
  }

  variable(name: string): string | undefined {
    return this.#find(VARIABLES, name)?.value?.trim();
  }

  /** A new secret would hide the organisation's, so that counts too. */
  hasSecret(name: string): boolean {
    return [secretsPath(this.environmentFor(name)), ORGANIZATION_SECRETS].some((path) => this.#find(path, name));
  }

  /** The paths of the repository's own secrets and variables with this name. */
  pathsOf(name: string): readonly string[] {
    const lists = [...this.#lists.keys()].filter((path) => path !== ORGANIZATION_SECRETS && this.#find(path, name));
    return lists.map((path) => `${path}/${name}`);
  }

  /** Whether the repository has this secret for the workflows of every branch. */
  hasOpenCopy(name: string): boolean {
    return this.#find(SECRETS, name) !== undefined;
  }

  isInEnvironment(name: string): boolean {
    return this.environment !== null && this.#find(secretsPath(this.environment), name) !== undefined;
  }

  async deleteOpenCopy(name: string): Promise<void> {
    // The replacement of a key has deleted its copies already.
    await this.github.send('DELETE', `${SECRETS}/${name}`).catch(ignoreStatus([404], null));
  }

  setSecret(name: string, value: string): Promise<void> {
    return this.github.setSecret(name, value, this.environmentFor(name));
  }

  setVariable(name: string, value: string): Promise<void> {
    if (this.variable(name) === undefined) return this.github.send('POST', VARIABLES, { name, value });
    return this.github.send('PATCH', `${VARIABLES}/${name}`, { value });
  }

  async delete(name: string): Promise<void> {
    for (const path of this.pathsOf(name)) await this.github.send('DELETE', path);
  }

  /** Null for a secret that belongs in the repository. */
  environmentFor(name: string): string | null {
    return reads(this.#otherJobs, name) ? null : this.environment;
  }

  #find(path: string, name: string): Entry | undefined {
    return this.#lists.get(path)?.find((entry) => entry.name === name);
  }
}

export function environmentPath(environment: string): string {
  return `environments/${encodeURIComponent(environment)}`;
}

function secretsPath(environment: string | null): string {
  return environment === null ? SECRETS : `${environmentPath(environment)}/secrets`;
}
