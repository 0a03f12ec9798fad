import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { type Job, type JobOptions, OnGitHub } from '../../docs/on-github.js';
import { Operator } from '../../docs/samples/operator.js';
import { isGreen, OLD, textOf } from '../../engine/commands/upgrading-owner.js';
import type { Form } from '../../workstation/init/workflow/workflow-inputs.js';
import { restart } from '../events.js';
import { machineOf } from '../fleet.js';
import { withVersions } from '../maintenance.js';
import { Cluster } from './cluster.js';
import { connect } from './connect.js';
import { HostAgent } from './host-agent.js';
import { Lease } from './lease.js';
import { type ControllerSettings, RoleController } from './role-controller.js';
import { Scheduler } from './scheduler.js';
import type { SwapStep } from './swap.js';

// Adopted Macs with three servers, on which the collection's programs run. Their owner works from GitHub, and upgrades
// on merge.
//
//   const macs = await Macs.start({ hosts: 3 });
//   macs.failPlaybook('mini3');
//   macs.cluster.pass(5 * HOUR);
//   const { isGreen, text } = await macs.upgrade(PATCH);

export const PLAYBOOK_LEASE_SECONDS = 3120;

export interface Run extends Job {
  readonly isGreen: boolean;
  /** The title, and the text that needs no click. */
  readonly text: string;
  readonly startedAt: number;
  /** Undefined if the run has never had the lock. */
  readonly lockedAt: number | undefined;
  /** Each node, once for every time that it has stopped during the run while that had the lock. */
  readonly restarted: readonly string[];
}

const versionLine = (version: string): string => `github_runner_cluster_k3s_version: ${version.replace('+', '-')}`;

export class Macs {
  readonly operator: Operator;
  readonly on: OnGitHub;
  readonly cluster: Cluster;
  readonly lease: Lease;
  readonly scheduler: Scheduler;
  readonly controller: RoleController;
  readonly agents: Readonly<Record<string, HostAgent>>;
  #edits = 0;

  private constructor(operator: Operator, on: OnGitHub, settings: ControllerSettings) {
    this.operator = operator;
    this.on = on;
    this.cluster = new Cluster(operator.session);
    this.lease = new Lease(this.cluster);
    this.scheduler = new Scheduler(this.cluster);
    this.controller = new RoleController(this.cluster, this.scheduler, settings);
    this.agents = Object.fromEntries(this.cluster.nodes.map((node) => [node, new HostAgent(this.cluster, node)]));
  }

  static async start({ hosts = 5, ...settings }: ControllerSettings & { hosts?: number } = {}): Promise<Macs> {
    const operator = new Operator('on Macs');
    const variables = [
      'fleet_role_upgrade: true',
      versionLine(OLD),
      'github_runner_cluster_role_controller: true',
      'github_runner_cluster_voter_eligible: true',
      `github_runner_arc_role_controller_dry_run: ${settings.dryRun ?? true}`,
    ];
    await operator.start({ hosts, variables: variables.map((line) => `    ${line}\n`).join('') });
    // A swap needs room for a fourth server.
    operator.allowServers(4);
    operator.session.commit();
    operator.happen(withVersions, OLD);
    await operator.session.adopt();
    return new Macs(operator, await OnGitHub.of(operator.session), settings);
  }

  /** The servers according to the inventory, in which the first hosts without a role fill the places that are left. */
  get declaredServers(): string[] {
    const { hosts } = parse(readFileSync(this.operator.session.pathOf('inventory.yml'), 'utf8')).github_runner_cluster;
    const having = (role?: string) =>
      Object.keys(hosts).filter((name) => hosts[name]?.github_runner_cluster_node_role === role);
    return [...having('server'), ...having(undefined)].slice(0, 3).sort();
  }

  declare(version: string): void {
    this.operator.replace('inventory.yml', /\w*k3s_version: \S+/, versionLine(version));
  }

  /** Opens a pull request with the edit, and merges it. Returns the run of the merge. */
  async merge(edit: () => unknown, options?: JobOptions): Promise<Run> {
    const branch = `edit-${++this.#edits}`;
    await this.#run((all) => this.on.propose(branch, edit, all));
    return this.#run((all) => this.on.merge(branch, 'squash', all), options);
  }

  upgrade(version: string, options?: JobOptions): Promise<Run> {
    return this.merge(() => this.declare(version), options);
  }

  /** With a version, the same merge also upgrades k3s. */
  move(from: string, to: string, version?: string): Promise<Run> {
    return this.merge(async () => {
      await this.operator.session.run(`move ${from} ${to}`);
      if (version !== undefined) this.declare(version);
    });
  }

  manual(form: Form, options?: JobOptions): Promise<Run> {
    return this.#run((all) => this.on.manual(form, all), options);
  }

  nightly(): Promise<Run> {
    return this.#run((all) => this.on.nightly(all));
  }

  /** k3s restarts without fleet-role, as after a crash or a reboot. Returns when the Node is Ready again. */
  reboot(node: string): void {
    const { cluster } = this;
    cluster.state = restart(cluster.state, node, machineOf(cluster.state, node).roleFile as 'server' | 'agent');
    cluster.passUntil(() => cluster.isReady(node));
  }

  /** The playbook recreates a server, gives up waiting for it, and leaves its Lease to expire. */
  failPlaybook(server: string): void {
    if (this.lease.acquire(`server-turn/${server}/0a1b2c`, PLAYBOOK_LEASE_SECONDS)) this.reboot(server);
  }

  /** The owner asks for a swap, and the controller goes down once it has begun this step. False if it refuses. */
  interruptSwap(out: string, candidate: string, step: SwapStep = 'drain'): boolean {
    const { cluster, controller } = this;
    controller.request(out, candidate);
    cluster.pass(15);
    if (controller.swap === undefined) return false;
    cluster.passUntil(() => controller.swap.step === step);
    controller.isDown = true;
    return true;
  }

  /** The controller works again, and finishes any swap. */
  finishSwap(): void {
    this.controller.isDown = false;
    this.cluster.passUntil(() => this.controller.swap === undefined);
  }

  async #run(start: (options: JobOptions) => Promise<Job>, options: JobOptions = {}): Promise<Run> {
    const { cluster } = this;
    const startedAt = cluster.now;
    let lockedAt: number | undefined;
    const onLocked = () => {
      lockedAt ??= cluster.now;
    };
    const job = await start({ ...options, prepare: (simulation) => connect(cluster, simulation, onLocked) });
    cluster.renewingHolder = undefined;
    if (job.check === undefined) throw new Error(`The job has no check:\n${job.log}`);
    const restarted = cluster.nodes.flatMap((node) =>
      cluster.stops[node].filter((at) => at >= lockedAt).map(() => node),
    );
    return { ...job, isGreen: isGreen(job), text: textOf(job), startedAt, lockedAt, restarted };
  }
}
