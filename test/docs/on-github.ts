import { writeFileSync } from 'node:fs';
import { context } from '@actions/github';
import { expect, onTestFinished, vi } from 'vitest';
import { runAction } from '#action/main.js';
import * as clientModule from '#adapters/github/client.js';
import * as cliModule from '#cli/main.js';
import { known } from '#core/state/observed/known.js';
import {
  type ActionEvent,
  environmentOf,
  plainEvent,
  pullRequestEvent,
  pushEvent,
  scheduleEvent,
} from '../helpers/events.js';
import { type CheckRun, GitHubServer } from '../helpers/github-server.js';
import { type MergeMethod, mergeCommands, testMergeCommand } from '../helpers/merges.js';
import { KNOWN_HOSTS } from '../helpers/unreachable-fleet.js';
import { type Hooks, Simulation } from '../model/clients.js';
import { type Form, inputsOf } from '../workstation/init/workflow/workflow-inputs.js';
import { read } from './markdown.js';
import type { Session } from './session.js';

// Runs the jobs of the workflow that `init` writes on a session's simulated hosts, as `Session.run` does for the CLI.
// The session's clone is the repository `octo/fleet` on GitHub, so a commit on its branch `main` counts as pushed.
//
//   const on = await OnGitHub.of(await adopted(MACS));
//   await on.propose('move', () => on.session.run('move mini3 mini4'));
//   const { check } = await on.merge('move');

const { connectGitHub } = clientModule;
const { clients } = Simulation.prototype;
const inputsFor = inputsOf(read('src/workstation/init/workflow/workflow.yml'));

export interface JobOptions extends Hooks {
  /** The job runs in a pod on this node. */
  readonly podOn?: string;
  /** Inputs that replace those of the workflow. */
  readonly inputs?: Readonly<Record<string, string>>;
  readonly prepare?: (simulation: Simulation) => void;
  /** Further environment variables. */
  readonly env?: Readonly<Record<string, string>>;
}

export interface Job {
  readonly log: string;
  readonly check: CheckRun;
}

export class OnGitHub {
  readonly session: Session;
  readonly github: GitHubServer;
  /** The branch of each pull request, in the order of their numbers. */
  readonly #branches: string[] = [];

  private constructor(session: Session, github: GitHubServer) {
    this.session = session;
    this.github = github;
  }

  /** The stand-in for GitHub ends with the current test. */
  static async of(session: Session): Promise<OnGitHub> {
    const github = await GitHubServer.start();
    onTestFinished(() => github.close());
    const redirect = `[url "file://${session.pathOf('.')}"]\ninsteadOf = https://github.com/octo/fleet\n`;
    writeFileSync(session.pathOf('../runner.gitconfig'), redirect);
    session.shell('git config uploadpack.allowAnySHA1InWant true; git config uploadpack.allowFilter true');
    return new OnGitHub(session, github);
  }

  sha(ref = 'HEAD'): string {
    return this.session.shell(`git rev-parse ${ref}`).trim();
  }

  /** Commits the edit to a new branch from `main`, and runs the job of its pull request. */
  async propose(branch: string, edit: () => unknown, options?: JobOptions): Promise<Job> {
    this.session.shell(`git switch -qc ${branch} main`);
    await edit();
    this.session.commit();
    this.session.switchTo('main');
    return this.pullRequest(branch, options);
  }

  /** Runs the job of the branch's pull request, on a test merge with the current `main`. */
  pullRequest(branch: string, options?: JobOptions): Promise<Job> {
    const number = this.#numberOf(branch);
    const sha = this.session.shell(testMergeCommand(number, branch)).trim();
    const event = pullRequestEvent({ number, baseSha: this.sha('main'), headSha: this.sha(branch), mergeSha: sha });
    return this.run(event, {}, options);
  }

  /** Presses the merge button. Returns the event of that push, whose job has not run. */
  mergeWithoutJob(branch: string, method: MergeMethod = 'merge'): ActionEvent {
    const [before, head] = [this.sha('main'), this.sha(branch)];
    const number = this.#numberOf(branch);
    this.session.shell(mergeCommands(number, branch, method));
    const after = this.sha('main');
    const commits = this.session.shell(`git rev-list ${before}..${after}`).split('\n');
    const ownCommits = this.session.shell(`git rev-list --reverse ${before}..${head}`).trim().split('\n');
    const log = this.session.shell(`git log --format='%H %aI %s' ${head} ${after} ^${before}`);
    const authorship = Object.fromEntries(
      [...log.matchAll(/^(\S+) (\S+) (.*)$/gm)].map(([, oid, authoredDate, messageHeadline]) => [
        oid,
        { authoredDate, messageHeadline },
      ]),
    );
    const merge = { mergeCommit: after, commits, mergedAt: this.github.tick() };
    this.github.pulls.push({ number, base: 'main', head, ownCommits, authorship, ...merge });
    return pushEvent({ before, after });
  }

  /** Presses the merge button, and runs the job of that push. */
  merge(branch: string, method?: MergeMethod, options?: JobOptions): Promise<Job> {
    return this.start(this.mergeWithoutJob(branch, method), options);
  }

  /** Runs the job for a direct push of the commit that is checked out. */
  push(options?: JobOptions): Promise<Job> {
    return this.start(pushEvent({ before: this.sha('HEAD^'), after: this.sha() }), options);
  }

  nightly(options?: JobOptions): Promise<Job> {
    return this.start(scheduleEvent(this.sha('main')), options);
  }

  /** Fills in the form of another workflow, and runs its last job on `main`. */
  dispatch(workflow: string, form: Form, options?: JobOptions): Promise<Job> {
    return this.run(plainEvent('workflow_dispatch', this.sha('main')), inputsOf(workflow)(form), options);
  }

  /** Fills in the workflow's form, and runs that job on `main`. */
  manual(form: Form, options?: JobOptions): Promise<Job> {
    return this.run(plainEvent('workflow_dispatch', this.sha('main')), inputsFor(form), options);
  }

  /** Starts the job `hosts` for an event that has no form. */
  start(event: ActionEvent, options?: JobOptions): Promise<Job> {
    return this.run(event, inputsFor(null), options);
  }

  async run(event: ActionEvent, given: object, { podOn, inputs, env, ...hooks }: JobOptions = {}): Promise<Job> {
    const variables: Record<string, string> = {
      ...environmentOf(event),
      GIT_CONFIG_GLOBAL: this.session.pathOf('../runner.gitconfig'),
      GITHUB_ACTION_REPOSITORY: 'OWNER/fleet-role',
      GITHUB_ACTION_REF: 'v1.0.0',
      ...env,
    };
    for (const [name, value] of Object.entries({ ...given, ...KNOWN_HOSTS, token: 'full-token', ...inputs }))
      variables[`INPUT_${name.toUpperCase()}`] = value;
    vi.spyOn(cliModule, 'runCli').mockImplementation(runAction);
    vi.spyOn(clientModule, 'connectGitHub').mockImplementation((token, options) =>
      connectGitHub(token, { ...options, baseUrl: this.github.url, throttle: false }),
    );
    vi.spyOn(Simulation.prototype, 'clients').mockImplementation(function (this: Simulation, target) {
      const all = clients.call(this, target);
      return { ...all, cluster: { ...all.cluster, ownNodes: async () => known(podOn ? [podOn] : []) } };
    });
    const { payload, ref } = context;
    const earlier = this.github.checkRuns.length;
    Object.assign(context, { payload: event.payload, ref: event.ref });
    try {
      const screen = await this.session.run([], { ...hooks, env: variables, exitCode: 'any' });
      expect(this.github.violations).toEqual([]);
      return { log: screen.replace(/^.*\n/, ''), check: this.github.checkRuns[earlier] };
    } finally {
      Object.assign(context, { payload, ref });
    }
  }

  #numberOf(branch: string): number {
    if (!this.#branches.includes(branch)) this.#branches.push(branch);
    // Issues take the low numbers.
    return 101 + this.#branches.indexOf(branch);
  }
}
