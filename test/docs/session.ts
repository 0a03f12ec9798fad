import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import * as loggerModule from '#adapters/github/logger.js';
import * as releaseModule from '#adapters/github/own-release.js';
import * as hostsModule from '#adapters/hosts/hosts.js';
import { loginFailure } from '#adapters/hosts/ssh/failures.js';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import * as runningTimeModule from '#adapters/os/running-time.js';
import * as waitModule from '#adapters/os/wait.js';
import { runCli } from '#cli/main.js';
import { setManualRoot } from '#core/messages/manual.js';
import { setFrontEnd } from '#core/messages/option-names.js';
import { readSettings } from '#core/settings/settings.js';
import { known, unknown } from '#core/state/observed/known.js';
import { INTERRUPTS } from '#engine/commands/invocation/io.js';
import * as questionsModule from '#workstation/init/questions.js';
import * as progressModule from '#workstation/terminal/live-progress.js';
import * as promptModule from '#workstation/terminal/prompt.js';
import { USER_PATH } from '../helpers/command.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { advance, type Hooks, Simulation } from '../model/clients.js';
import { machineAt, machineOf, type State } from '../model/fleet.js';
import { snapshotOf } from '../model/snapshots.js';
import { reuseGitAnswers, reuseHead } from './git-answers.js';
import { applyDiff } from './markdown.js';

// Runs the real CLI in this process against the model's hosts, and returns what stays on the screen of a terminal.
// Everything that could vary between two runs is fixed: the environment, the dates of the commits, the width and the
// release whose manual is linked.

const COLUMNS = 80;
const DATE = '2026-03-01T12:00:00Z';
const NOW = Date.parse(DATE);
const SNAPSHOTS = '/var/lib/rancher/k3s/server/db/snapshots';
const { createClusterApi } = clusterModule;
const { phaseView } = progressModule;

/** What `init` wrote, and what the first apply left on the hosts and in the cluster. */
const adoptions = new Map<string, { readonly patch: string; readonly cluster }>();

interface RunOptions extends Hooks {
  readonly exitCode?: number | 'any';
  /** Further environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** Runs before the command, for example to put a stand-in for a program in place. */
  readonly prepare?: (simulation: Simulation) => void;
  /** It may change the hosts while the prompt waits. */
  readonly answer?: (simulation: Simulation, prompt: string) => string;
}

/** An operator's clone of a fleet repository, and the hosts that it describes. */
export class Session {
  /** The hosts. A test may replace them between two commands. */
  state: State;
  #record: Simulation['configMap'] = null;
  /** The paths of the snapshots that commands have saved, by host. */
  #savedSnapshots = new Map<string, string[]>();
  #snapshotContents: Simulation['snapshots'] = new Map();
  readonly #home: string;
  readonly #clone: string;
  readonly #env: Readonly<Record<string, string>>;

  private constructor(home: string, state: State) {
    this.state = state;
    this.#home = home;
    this.#clone = join(home, 'fleet');
    this.#env = {
      PATH: USER_PATH,
      HOME: home,
      ANSIBLE_CONFIG: join(home, 'ansible.cfg'),
      GIT_CONFIG_GLOBAL: devNull,
      GH_TELEMETRY: '0',
      GIT_CONFIG_NOSYSTEM: '1',
      GIT_AUTHOR_DATE: DATE,
      GIT_COMMITTER_DATE: DATE,
    };
  }

  static async start(inventory: string, state: State): Promise<Session> {
    const session = new Session(await temporaryFolder('docs'), state);
    writeFileSync(join(session.#home, 'ansible.cfg'), '');
    mkdirSync(session.#clone);
    session.#git('init', '--quiet', '--template=', '--initial-branch=main', '--object-format=sha1');
    writeFileSync(join(session.#clone, 'inventory.yml'), inventory);
    session.commit();
    return session;
  }

  #git(...args: readonly string[]): string {
    const identity = ['-c', 'user.name=docs', '-c', 'user.email=docs@example.org'];
    return execFileSync('git', [...identity, '-c', 'maintenance.auto=false', ...args], {
      cwd: this.#clone,
      env: this.#env,
      encoding: 'utf8',
    }).trim();
  }

  get #head(): string {
    return reuseHead(this.#clone, () => this.#git('rev-parse', 'HEAD'));
  }

  /** Applies a documented diff to the inventory in the working tree. */
  edit(diff: string): void {
    const path = join(this.#clone, 'inventory.yml');
    writeFileSync(path, applyDiff(readFileSync(path, 'utf8'), diff));
  }

  pathOf(file: string): string {
    return join(this.#clone, file);
  }

  commit(): void {
    this.#git('add', '.');
    this.#git('commit', '--quiet', '--message=Edit the inventory');
  }

  /** Runs a pasted command in a real shell. */
  shell(command: string): string {
    const identity = { NAME: 'docs', EMAIL: 'docs@example.org' };
    const env = Object.entries(identity).flatMap(([key, value]) =>
      ['AUTHOR', 'COMMITTER'].map((role) => [`GIT_${role}_${key}`, value]),
    );
    return execFileSync('sh', ['-ec', command], {
      cwd: this.#clone,
      env: { ...this.#env, ...Object.fromEntries(env) },
      encoding: 'utf8',
    });
  }

  /**
   * Runs `init` and commits, unless `runsInit` is false, and applies. Many tests start like that, and nothing in a
   * session varies, so a session with the same commit and hosts as an earlier one takes over its result.
   */
  async adopt({ runsInit = true } = {}): Promise<void> {
    const key = JSON.stringify([this.#head, this.state, runsInit]);
    const earlier = adoptions.get(key);
    if (earlier !== undefined) {
      if (runsInit) {
        this.shell(`git apply <<'END'\n${earlier.patch}\nEND`);
        this.commit();
      }
      [this.state, this.#record, this.#savedSnapshots, this.#snapshotContents] = structuredClone(earlier.cluster);
      return;
    }
    if (runsInit) {
      await this.run('init --no-workflow --no-observe');
      this.commit();
    }
    await this.run('apply');
    const cluster = structuredClone([this.state, this.#record, this.#savedSnapshots, this.#snapshotContents]);
    adoptions.set(key, { patch: runsInit ? this.shell('git diff HEAD^ HEAD') : '', cluster });
  }

  /** Saves an etcd snapshot with this file name, as k3s does on its schedule. */
  saveSnapshot(name: string): void {
    this.#snapshotContents.set(name, snapshotOf(this.state, this.#record));
  }

  revert(): void {
    this.#git('revert', '--no-edit', 'HEAD');
  }

  /** Checks out a commit or a branch. */
  switchTo(ref: string): void {
    this.#git('checkout', '--quiet', ref);
  }

  close(): void {
    rmSync(this.#home, { recursive: true, force: true });
  }

  /** Runs `fleet-role WORDS`, and answers every question, by default with yes. Throws if the exit code is not the expected one. */
  async run(
    words: string | readonly string[],
    { exitCode = 0, env = {}, answer = () => 'yes', prepare, ...hooks }: RunOptions = {},
  ): Promise<string> {
    const simulation = new Simulation(this.state, { onWait: advance, ...hooks });
    simulation.configMap = this.#record;
    simulation.snapshots = this.#snapshotContents;
    const args = typeof words === 'string' ? words.split(' ') : words;
    let screen = `$ fleet-role ${args.join(' ')}\n`;
    const print = (text: string | Uint8Array): boolean => {
      screen += String(text);
      return true;
    };
    const restore = this.#enter(env);
    try {
      simulateHosts(simulation, this.#head, this.#savedSnapshots);
      vi.spyOn(releaseModule, 'ownRelease').mockReturnValue({ repository: 'OWNER/fleet-role', ref: 'v1.0.0' });
      reuseGitAnswers(this.#clone);
      simulateTerminal(print, (prompt) => answer(simulation, prompt));
      prepare?.(simulation);
      const code = await runCli(args);
      if (exitCode !== 'any' && code !== exitCode) throw new Error(`The exit code is ${code}:\n${screen}`);
    } finally {
      restore();
    }
    this.state = simulation.state;
    this.#record = simulation.configMap;
    // The durations of simulated phases mean nothing.
    return screen.replace(/^([✔✖] .*?) +(?:\d+m)?\d+[ms]$/gm, '$1').trimEnd();
  }

  /** Makes this process look like the operator's. Returns the function that undoes that. */
  #enter(added: Readonly<Record<string, string>>): () => void {
    const [directory, env, isTerminal] = [process.cwd(), process.env, process.stdin.isTTY];
    const listeners = INTERRUPTS.map((name) => [name, process.listeners(name)] as const);
    process.chdir(this.#clone);
    // Only the CLI has this option, and the Action would refuse it as an input.
    const isCli = added.GITHUB_EVENT_NAME === undefined;
    process.env = { ...this.#env, ...(isCli && { 'INPUT_SSH-CONFIG': 'none' }), ...added };
    process.stdin.isTTY = true;
    return () => {
      vi.restoreAllMocks();
      setFrontEnd('action');
      setManualRoot('');
      process.chdir(directory);
      process.env = env;
      process.stdin.isTTY = isTerminal;
      for (const [name, before] of listeners)
        for (const own of process.listeners(name).filter((each) => !before.includes(each))) process.off(name, own);
    };
  }
}

/** Connects the CLI to the model. Where the model has a placeholder, a reader gets what a host would report. */
function simulateHosts(simulation: Simulation, commit: string, savedSnapshots: Map<string, string[]>): void {
  vi.spyOn(Date, 'now').mockImplementation(() => NOW + simulation.now);
  // The simulated clock jumps, which is no sleep.
  vi.spyOn(runningTimeModule, 'watchForSleep').mockReturnValue({ timeAsleep: () => 0, stop() {} });
  const { stepTimeout: stepTimeoutSeconds } = readSettings(() => '');
  const factory = vi
    .spyOn(clusterModule, 'createClusterApi')
    .mockImplementation((kubectl, options) => createClusterApi(kubectl, { ...options, stepTimeoutSeconds }));
  const { hosts, cluster, sleep } = simulation.clients({ commit, repository: 'fleet' });
  vi.spyOn(waitModule, 'realSleep').mockReturnValue(sleep);
  factory.mockReturnValue({
    ...cluster,
    async snapshot(host, ...rest) {
      const result = await cluster.snapshot(host, ...rest);
      if (result.kind !== 'saved') return result;
      const earlier = savedSnapshots.get(host.name) ?? [];
      const name = `fleet-role-${host.name}-${NOW / 1000 + earlier.length}`;
      const location = `${SNAPSHOTS}/${name}`;
      savedSnapshots.set(host.name, [...earlier, location]);
      simulation.snapshots.set(name, snapshotOf(simulation.state, simulation.configMap));
      return { ...result, location };
    },
  });
  vi.spyOn(hostsModule, 'createHosts').mockReturnValue({
    ...hosts,
    metrics: async () => unknown('not simulated'),
    async probeDatastore(host) {
      const createdAt = NOW - 3 * 3_600_000;
      const path = `${SNAPSHOTS}/etcd-snapshot-${host.name}-${createdAt / 1000}`;
      const saved = savedSnapshots.get(host.name)?.at(-1);
      const snapshots = [{ path, createdAt }, ...(saved === undefined ? [] : [{ path: saved, createdAt: NOW }])];
      return { ...(await hosts.probeDatastore(host)), snapshots: known(snapshots) };
    },
    async probe(host, ...rest) {
      const probed = await hosts.probe(host, ...rest);
      const { k3s } = machineOf(simulation.state, machineAt(simulation.state, host.name));
      return probed.kind === 'known' && k3s ? known({ ...probed.value, version: known(k3s.installed) }) : probed;
    },
    async observe(host) {
      const observed = await hosts.observe(host);
      if (observed.kind === 'unreachable')
        return observed.answersSsh
          ? observed
          : loginFailure(`ssh: connect to host ${host.name} port 22: Connection timed out`);
      const reached = { ...observed, dataDir: observed.dataDir || host.dataDir };
      if (observed.engine?.state !== 'hung') return reached;
      return { ...reached, engine: { ...observed.engine, command: 'colima restart --force' } };
    },
  });
}

function simulateTerminal(print: (text: string | Uint8Array) => boolean, answer: (prompt: string) => string): void {
  vi.spyOn(process.stdout, 'write').mockImplementation(print);
  vi.spyOn(process.stderr, 'write').mockImplementation(print);
  vi.spyOn(loggerModule, 'terminalOptions').mockReturnValue({ columns: COLUMNS, colours: false });
  // A terminal erases the live line, so only the finished phases stay.
  vi.spyOn(progressModule, 'phaseView').mockImplementation((logger) => ({
    ...phaseView(logger, { isTTY: false, columns: COLUMNS } as NodeJS.WriteStream),
    wait() {},
    tick() {},
  }));
  vi.spyOn(promptModule, 'ask').mockImplementation(async (prompt) => {
    const text = answer(prompt);
    print(`${prompt}${text}\n\n`);
    return text;
  });
  vi.spyOn(promptModule, 'askPassword').mockImplementation(async (label) => answer(label));
  vi.spyOn(questionsModule, 'createQuestions').mockResolvedValue({
    confirm: async (question) => answer(question) !== 'no',
    network: async (suggested) => suggested,
    action: async () => 'OWNER/fleet-role@v1.0.0',
  });
}
