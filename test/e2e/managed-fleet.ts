import { appendFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { type ActionResult, type RunActionOptions, runAction } from '../helpers/action.js';
import { command } from '../helpers/command.js';
import { type ActionEvent, plainEvent, pullRequestEvent, pushEvent } from '../helpers/events.js';
import { type CheckRun, GitHubServer } from '../helpers/github-server.js';
import { mergeCommands, testMergeCommand } from '../helpers/merges.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { ROOT } from '../helpers/workstation.js';
import { createFleet, type Fleet, type FleetOptions, type Roles } from '../test-fleet/fleet.js';

/** An open pull request, and the run that has checked it. */
export interface Proposal {
  readonly number: number;
  readonly branch: string;
  readonly run: ActionResult;
}

/** A test fleet, a repository with its inventory, and the bundle, run as a workflow of that repository runs it. */
export class ManagedFleet {
  readonly fleet: Fleet;
  readonly github: GitHubServer;
  /** The folder that holds the repository `octo/fleet`. */
  readonly #server: string;
  #pullRequests = 0;

  private constructor(fleet: Fleet, github: GitHubServer, server: string) {
    this.fleet = fleet;
    this.github = github;
    this.#server = server;
  }

  get #folder(): string {
    return join(this.#server, 'octo/fleet');
  }

  /** The inventory directory of the checkout, for a playbook run. */
  get inventory(): string {
    return join(this.#folder, 'inventory');
  }

  get lastCheckRun(): CheckRun {
    return this.github.checkRuns.at(-1) as CheckRun;
  }

  /** For one test: closed when the test ends. */
  static async create(options: FleetOptions): Promise<ManagedFleet> {
    const managed = await ManagedFleet.start(options);
    onTestFinished(() => managed.close());
    return managed;
  }

  /** For several tests: the caller closes it. */
  static async start(options: FleetOptions): Promise<ManagedFleet> {
    const managed = new ManagedFleet(
      await createFleet(options),
      await GitHubServer.start(),
      await temporaryFolder('managed'),
    );
    await command('git', ['init', '--quiet', '--initial-branch=main', managed.#folder]);
    await managed.shell('git config user.name a; git config user.email a@example.org');
    await managed.setController(true);
    return managed;
  }

  async close(): Promise<void> {
    await Promise.all([this.fleet.close(), this.github.close(), rm(this.#server, { recursive: true })]);
  }

  /** Turns the controller on or off in the next commit. */
  setController(isOn: boolean): Promise<void> {
    return this.#write('group_vars/all.yml', stringify({ github_runner_cluster_role_controller: isOn }));
  }

  /** Replaces a host's `host_vars` in the next commit. */
  setHostVariables(name: string, variables: object): Promise<void> {
    return this.#write(`host_vars/${this.fleet.calls(name)}.yml`, stringify(variables));
  }

  /** Adds a file outside the inventory in the next commit. */
  addFile(path: string, text: string): Promise<void> {
    return this.#write(join('..', path), text);
  }

  async git(...args: readonly string[]): Promise<string> {
    return (await command('git', ['-C', this.#folder, ...args])).trim();
  }

  /** Runs a shell script in the repository. */
  async shell(script: string): Promise<string> {
    return (await command('sh', ['-ec', script], { cwd: this.#folder })).trim();
  }

  /** Commits the inventory with these roles and returns the commit's SHA. */
  async commit(roles: Roles = {}): Promise<string> {
    const inventory = this.fleet.inventory(roles);
    await this.#write(inventory.startsWith('[') ? 'hosts.ini' : 'hosts.yml', inventory);
    return this.#commitAll();
  }

  /** Runs the CLI in the working tree, and commits what it has written. */
  async edit(args: readonly string[]): Promise<void> {
    await command(process.execPath, [join(ROOT, 'dist/index.js'), ...args], { cwd: this.#folder });
    await this.#commitAll();
  }

  async #commitAll(): Promise<string> {
    await this.git('add', '--all');
    await this.git('commit', '--quiet', '--allow-empty', '--message', 'Edit the inventory');
    return this.git('rev-parse', 'HEAD');
  }

  async #sshInputs(): Promise<Record<string, string>> {
    return {
      'ssh-known-hosts': await this.fleet.knownHosts(),
      'ssh-private-key': await readFile(this.fleet.privateKeyFile, 'utf8'),
    };
  }

  /** The inputs for a run outside GitHub. */
  async localInputs(): Promise<Record<string, string>> {
    return { repository: this.#folder, ...(await this.#sshInputs()) };
  }

  /** Runs the bundle with SSH access to the fleet. Its log is kept if FLEET_ROLE_E2E_LOGS names a directory. */
  async run(event: ActionEvent, options: RunActionOptions = {}): Promise<ActionResult> {
    const inputs = { ...(await this.#sshInputs()), ...options.inputs };
    const serverUrl = `file://${this.#server}`;
    const result = await runAction({ event, serverUrl, apiUrl: this.github.url, ...options, inputs });
    const logs = process.env.FLEET_ROLE_E2E_LOGS;
    if (logs) {
      await mkdir(logs, { recursive: true });
      await appendFile(join(logs, `${process.pid}.log`), `=== ${event.name}\n${result.log}exit ${result.exitCode}\n`);
    }
    return result;
  }

  /** Commits the edit on a branch, and runs the check of its pull request, which has no secret. */
  async propose(edit: () => Promise<unknown>): Promise<Proposal> {
    this.#pullRequests += 1;
    const number = this.#pullRequests;
    const branch = `edit-${number}`;
    const baseSha = await this.git('rev-parse', 'main');
    await this.git('switch', '--create', branch);
    await edit();
    const headSha = await this.#commitAll();
    await this.git('switch', 'main');
    const mergeSha = await this.shell(testMergeCommand(number, branch));
    const inputs = { 'ssh-known-hosts': '', 'ssh-private-key': '' };
    const run = await this.run(pullRequestEvent({ number, baseSha, headSha, mergeSha }), { inputs });
    return { number, branch, run };
  }

  /** Squashes the pull request into `main`, and runs the workflow for that push. */
  async merge({ number, branch }: Proposal, options: RunActionOptions = {}): Promise<ActionResult> {
    const before = await this.git('rev-parse', 'main');
    await this.shell(mergeCommands(number, branch, 'squash'));
    const [head, after] = [await this.git('rev-parse', branch), await this.git('rev-parse', 'main')];
    this.github.indexLag = 1;
    this.github.pulls.push({ number, base: 'main', head, mergeCommit: after });
    return this.run(pushEvent({ before, after }), options);
  }

  /** Commits these roles and dispatches an apply, which is killed once its log matches `diesAt`. */
  async dispatch(roles: Roles, inputs: Readonly<Record<string, string>> = {}, diesAt?: RegExp): Promise<ActionResult> {
    return this.run(plainEvent('workflow_dispatch', await this.commit(roles)), {
      inputs: { mode: 'apply', ...inputs },
      ...(diesAt === undefined ? {} : { killWhen: (text) => diesAt.test(text) }),
    });
  }

  /** Like `dispatch`, but returns the log followed by `exit STATUS`. */
  async apply(roles: Roles = {}, inputs: Readonly<Record<string, string>> = {}, diesAt?: RegExp): Promise<string> {
    const { log, exitCode } = await this.dispatch(roles, inputs, diesAt);
    return `${log}exit ${exitCode}`;
  }

  /** Saves the minute that the next run would wait for a killed run's locks to expire. */
  async deleteLocks(): Promise<void> {
    await this.fleet.kubectl('delete lease fleet-role fleet-regrade --namespace=kube-system --ignore-not-found');
  }

  async #write(path: string, text: string): Promise<void> {
    const file = join(this.inventory, path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
  }
}
