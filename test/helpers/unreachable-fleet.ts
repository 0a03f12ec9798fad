import { expect } from 'vitest';
import { type ActionResult, type RunActionOptions, runAction } from './action.js';
import type { ActionEvent } from './events.js';
import { type GitRepository, GitServer } from './git-server.js';
import { GitHubServer } from './github-server.js';
import { type PlanJson, validPlan } from './plan-schema.js';

/**
 * An inventory whose hosts refuse every connection immediately. macOS answers on no loopback address but 127.0.0.1, so
 * the hosts differ in their ports, which are privileged and unused.
 */
export function inventory(hosts: readonly string[], controller = false): string {
  return [
    'github_runner_cluster:',
    `  vars: { github_runner_cluster_role_controller: ${controller}, ansible_host: 127.0.0.1 }`,
    '  hosts:',
    ...hosts.map((host, index) => `    ${host}: { ansible_port: ${index + 1} }`),
    '',
  ].join('\n');
}

/** An apply requires known hosts before it connects. */
export const KNOWN_HOSTS = { 'ssh-known-hosts': 'node1 ssh-ed25519 AAAA' };

/** A fleet repository and a GitHub API without reachable hosts, for testing a run's requests to GitHub. */
export class UnreachableFleet {
  readonly git: GitServer;
  readonly repository: GitRepository;
  readonly github: GitHubServer;

  private constructor(git: GitServer, repository: GitRepository, github: GitHubServer) {
    this.git = git;
    this.repository = repository;
    this.github = github;
  }

  static async create(): Promise<UnreachableFleet> {
    const git = await GitServer.start({ tokens: ['full-token', 'read-token'] });
    return new UnreachableFleet(git, await git.createRepository('octo/fleet'), await GitHubServer.start());
  }

  /** Runs the bundle and checks the invariants of every run. */
  async run(event: ActionEvent, options: Omit<RunActionOptions, 'event'> = {}): Promise<ActionResult> {
    const result = await runAction({ serverUrl: this.git.url, apiUrl: this.github.url, ...options, event });
    expect(this.github.violations, `GitHub would reject: ${this.github.violations}`).toEqual([]);
    expect(result.leftInTemp, `left in RUNNER_TEMP: ${result.leftInTemp}`).toEqual([]);
    return result;
  }

  async close(): Promise<void> {
    await Promise.all([this.git.close(), this.github.close()]);
  }
}

/** The `plan` output, validated against its schema. */
export function planOf({ outputs }: ActionResult): PlanJson {
  return validPlan(outputs.plan);
}

/** Expects every check run to be completed, with a conclusion that matches the job's result. */
export function expectAgreement(github: GitHubServer, result: ActionResult, conclusion: 'success' | 'failure'): void {
  expect(result.exitCode, result.log).toBe(conclusion === 'success' ? 0 : 1);
  for (const { conclusion: said, status } of github.checkRuns) {
    expect({ status, said }).toEqual({ status: 'completed', said: conclusion });
  }
}
