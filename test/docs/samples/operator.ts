// An operator who follows a task of the manual. Each task runs in three ways: on the tutorial's Macs from a terminal, on
// those Macs from GitHub, and on systemd hosts from a terminal. The hosts are named mini1 to mini5 in all three.
//
//   testTask('a server is rejoined', async (operator) => {
//     await operator.adopt();
//     operator.happen(loseDatastore, 'mini2');
//     await operator.run('rejoin mini2');
//     await operator.expectRoles([1, 2, 3], [4, 5]);
//   });
//
// From GitHub, an edit is merged and a command is a manual run, so a step that needs a terminal fails there.

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Document, parseDocument, type YAMLMap } from 'yaml';
import type { Role } from '#core/fleet/fleet.js';
import type { Hooks } from '../../model/clients.js';
import { withContainers } from '../../model/containers.js';
import { type Inventory, playbook, wipe } from '../../model/events.js';
import { machineOf, type State, withMachine } from '../../model/fleet.js';
import type { Form } from '../../workstation/init/workflow/workflow-inputs.js';
import { blocks, read } from '../markdown.js';
import { type Job, OnGitHub } from '../on-github.js';
import type { Session } from '../session.js';
import { expectSamples, INVENTORY, MAC_INVENTORY, omit, unadopted } from './samples.js';

const WAYS = ['on Macs', 'on Macs from GitHub', 'under systemd'] as const;
type Way = (typeof WAYS)[number];

/** These commands contact no host, so a user of the workflow runs them in a clone too. */
const LOCAL_COMMANDS = ['init', 'move', 'plan', 'explain'];
const [RECOVERY_WORKFLOW = ''] = blocks('yaml', read('docs/trouble/recovery.md'));
/** The fields of the two workflows' forms whose names differ from the option's. */
const FIELDS = { 'force-unreachable': 'force', 'allow-rollback': 'rewind' };

export const minis = (...numbers: readonly number[]): string[] => numbers.map((number) => `mini${number}`);

interface Cluster {
  /** The first hosts are the servers, and the others are agents. */
  readonly servers?: number;
  readonly hosts?: number;
  /** Lines for the end of the inventory's `vars`. */
  readonly variables?: string;
}

interface Outcome extends Hooks {
  readonly fails?: boolean;
}

/** The lines from one that starts with the first text, up to one that starts with the second or to the end. */
type Omission = readonly [from: string, until?: string];

export class Operator {
  readonly isOnMacs: boolean;
  readonly isOnGitHub: boolean;
  /** The name of the cluster. */
  readonly cluster: string;
  readonly samples: Record<string, string> = {};
  session!: Session;
  github: OnGitHub | undefined;
  #pullRequests = 0;
  #unmerged: string | undefined;

  constructor(way: Way) {
    this.isOnMacs = way !== 'under systemd';
    this.isOnGitHub = way === 'on Macs from GitHub';
    this.cluster = this.isOnMacs ? 'github_runner_cluster' : 'k3s_cluster';
  }

  /** Starts with a new cluster, as the playbook has left it. */
  async start({ servers = 3, hosts = 5, variables = '' }: Cluster = {}): Promise<void> {
    const names = minis(1, 2, 3, 4, 5).slice(0, hosts);
    const list = (part: readonly string[], indent: string) => part.map((name) => `${indent}${name}:\n`).join('');
    const groups = [names.slice(0, servers), names.slice(servers)];
    const inventory = this.isOnMacs
      ? MAC_INVENTORY.replace(/( +mini\d:\n)+/, list(names, '    ')).replace('servers: 3', `servers: ${servers}`)
      : INVENTORY.replace(/( +node\d:\n)+/g, () => list(groups.shift() ?? [], '        '));
    const example = { prefix: 'mini', servers, agents: hosts - servers, systemd: !this.isOnMacs };
    this.session = await unadopted({ ...example, inventory: inventory + variables });
    if (this.isOnMacs) this.session.state = withContainers(this.session.state, names.slice(0, servers));
    if (this.isOnGitHub) this.github = await OnGitHub.of(this.session);
  }

  init(options = ''): Promise<string> {
    return this.run(`init ${this.isOnGitHub ? '--network self-hosted' : '--no-workflow'} ${options}`.trim());
  }

  /** Starts with a new cluster, and adopts it. */
  async adopt(cluster?: Cluster): Promise<void> {
    await this.start(cluster);
    await this.session.adopt();
  }

  happen<Details extends unknown[]>(event: (state: State, ...details: Details) => State, ...details: Details): void {
    this.session.state = event(this.session.state, ...details);
  }

  /** Runs `fleet-role WORDS`, or the manual run that stands for it. Returns the screen, or the check run's text. */
  async run(words: string, { fails = false, ...hooks }: Outcome = {}): Promise<string> {
    const [mode = ''] = words.split(' ');
    if (this.github === undefined || LOCAL_COMMANDS.includes(mode)) {
      const answer = (_: unknown, prompt: string): string => /^Type (\S+) to continue/m.exec(prompt)?.[1] ?? 'yes';
      return this.session.run(words, { ...hooks, answer, exitCode: fails ? 1 : 0 });
    }
    const form = formOf(words);
    const confirmed = ['purge-keys', 'recover'].includes(mode) ? { ...form, confirm: this.cluster } : form;
    if (mode !== 'recover') return reportOf(await this.github.manual({ mode, ...confirmed }, hooks), fails);
    // The recovery workflow has no dry run. Without a confirmation, it shows the plan and is refused.
    const { 'dry-run': isPreview = false, ...fields } = form;
    const job = await this.github.dispatch(RECOVERY_WORKFLOW, isPreview ? fields : confirmed, hooks);
    return reportOf(job, fails || isPreview === true);
  }

  /** Commits the working tree, or opens a pull request with it. */
  async commit({ fails = false }: Outcome = {}): Promise<void> {
    if (this.github === undefined) return this.session.commit();
    this.#unmerged = `edit-${++this.#pullRequests}`;
    reportOf(await this.github.propose(this.#unmerged, () => {}), fails);
  }

  /** Applies the last commit, or merges its pull request. */
  async apply({ fails = false, ...hooks }: Outcome = {}): Promise<string> {
    if (this.github === undefined) return this.run('apply', { fails, ...hooks });
    return reportOf(await this.github.merge(this.#unmerged ?? '', 'squash', hooks), fails);
  }

  async commitAndApply(outcome?: Outcome): Promise<string> {
    await this.commit();
    return this.apply(outcome);
  }

  /** Undoes the last commit in the working tree. */
  revert(): void {
    this.session.shell('git revert --no-commit HEAD && git revert --quit');
  }

  replace(file: string, text: string | RegExp, replacement: string): void {
    const before = readFileSync(this.session.pathOf(file), 'utf8');
    expect(before).toMatch(text);
    writeFileSync(this.session.pathOf(file), before.replace(text, replacement));
  }

  /** Gives hosts a role as docs/reference/inventory.md says for the layout, or deletes them from the inventory. */
  declare(role: Role | 'deleted', ...names: readonly string[]): void {
    const path = this.session.pathOf('inventory.yml');
    const inventory: Document = parseDocument(readFileSync(path, 'utf8'));
    const hostsOf = (group: string) =>
      inventory.getIn(this.isOnMacs ? [this.cluster, 'hosts'] : [this.cluster, 'children', group, 'hosts']) as YAMLMap;
    for (const name of names) {
      if (role === 'deleted' || !this.isOnMacs) for (const group of ['server', 'agent']) hostsOf(group).delete(name);
      if (role !== 'deleted') hostsOf(role).set(name, this.isOnMacs ? { github_runner_cluster_node_role: role } : {});
    }
    writeFileSync(path, String(inventory));
  }

  emptyLostHosts(): void {
    this.replace('group_vars/all.yml', /^fleet_role_lost_hosts.*\n/m, '');
  }

  /** Sets the limit that only the collection has. */
  allowServers(count: number): void {
    if (this.isOnMacs) this.replace('inventory.yml', /max_servers: \d/, `max_servers: ${count}`);
  }

  /** Adds a machine that answers SSH and has no k3s. */
  addMachine(name: string): void {
    const { state } = this.session;
    this.session.state = { ...state, machines: { ...state.machines, [name]: machineOf(state, 'mini5') } };
    this.wipe(name);
  }

  /** Reinstalls the operating system. */
  wipe(name: string): void {
    this.happen(wipe, name);
    this.happen(withMachine, name, { lacksProject: this.isOnMacs });
  }

  /** Runs the playbook with `--limit`. */
  install(name: string, inventory: Inventory): void {
    this.happen(withMachine, name, { systemd: !this.isOnMacs, lacksProject: false });
    this.happen(playbook, inventory, [name]);
  }

  /** Checks the etcd members and the running agents by their numbers, and that status is healthy. Returns that status. */
  async expectRoles(servers: readonly number[], agents: readonly number[]): Promise<string> {
    expectRunning(this.session.state, minis(...servers), minis(...agents));
    return this.run('status');
  }

  /** Keeps output for the page. Only the terminal's output on Macs is shown. */
  show(name: string, screen: string, ...omissions: readonly Omission[]): void {
    if (this.isOnMacs && !this.isOnGitHub)
      this.samples[name] = omissions.reduce((text, [from, until]) => omit(text, from, until), screen);
  }
}

/** The fields for a command's host and options. GitHub rejects a field that the form lacks. */
function formOf(words: string): Form {
  const [command = '', ...options] = words.split(' --');
  const [, host] = command.split(' ');
  const fields = options
    .map((option) => option.split(' '))
    .map(([name, value]) => [FIELDS[name] ?? name, value ?? true]);
  return Object.fromEntries(host === undefined ? fields : [['host', host], ...fields]);
}

function reportOf({ check, log }: Job, fails: boolean): string {
  expect(check?.conclusion, log).toBe(fails ? 'failure' : 'success');
  return `${check.title}\n${check.summary}`;
}

export function expectRunning(
  { clusters, machines }: State,
  servers: readonly string[],
  agents: readonly string[],
): void {
  const runningAgents = Object.entries(machines).filter(([, { at, agent }]) => at === 'up' && agent === 'runs');
  // After a recovery, the model keeps the old cluster for the sake of the machines that are off.
  const live = clusters.filter((_, index) =>
    Object.values(machines).some(({ at, server, data }) => at === 'up' && server === 'runs' && data?.cluster === index),
  );
  expect(live.map((members) => members.map(({ host }) => host).sort())).toEqual([servers]);
  expect(runningAgents.map(([name]) => name)).toEqual(agents);
}

/** Declares a test for each way. */
export function testTask(
  title: string,
  follow: (operator: Operator) => Promise<void>,
  ways: readonly Way[] = WAYS,
): void {
  test.each(ways)(`${title}, %s`, { timeout: 180_000 }, (way) => follow(new Operator(way)));
}

/** Declares the tests of a special case in which every step is one that a task's test takes from GitHub too. */
export function testSpecialCase(title: string, follow: (operator: Operator) => Promise<void>): void {
  testTask(title, follow, ['on Macs', 'under systemd']);
}

/** Like `testTask`, for the tasks whose output the page shows. `follow` also gets the page's text. */
export function testPage(page: string, follow: (operator: Operator, text: string) => Promise<void>): void {
  const followAndCompare = async (operator: Operator): Promise<void> => {
    await follow(operator, read(page));
    if (operator.isOnMacs && !operator.isOnGitHub) await expectSamples(page, operator.samples);
  };
  testTask(`${page} works as written`, followAndCompare);
}

/** Runs the git commands that `move` or `init` has printed. */
export function commitAsPrinted(session: Session, screen: string): void {
  session.shell(/^ {2}git add.*?(?<!\\)\n {2}git commit.*?(?<!\\)$/ms.exec(screen)?.[0] ?? 'false');
}
