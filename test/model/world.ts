import type { Fleet } from '#core/fleet/fleet.js';
import type { FleetRoleCommand } from '#core/operations/remedy.js';
import { failed, OK } from '#core/operations/step-result.js';
import { type Base, NO_BASE, type PlanInput, planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { RunReport } from '#core/report/run-report.js';
import { computeVerdict } from '#core/report/verdict.js';
import type { Intent } from '#core/state/cluster-state.js';
import type { ClusterStatus } from '#core/status/status-json.js';
import { assess } from '#engine/reconcile/assess/assess.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { checkDrift } from '#engine/reconcile/drift/check-drift.js';
import type { ApplyResult } from '#engine/reconcile/executor/apply-options.js';
import { applyCluster } from '#engine/reconcile/executor/execute.js';
import { findReplacements } from '#engine/reconcile/lost-hosts/replacements.js';
import { skipLeaderless } from '#engine/reconcile/observe/leaderless.js';
import { planWithPreflight } from '#engine/reconcile/preflight/run-checks.js';
import { assessRecovery } from '#engine/reconcile/recovery/gather-evidence.js';
import { readHealth } from '#engine/reconcile/status/read-status.js';
import type { Fleets } from '#engine/revisions/read-fleets.js';
import { planOf, reportOf } from '../core/report/builders.js';
import { runBothPasses } from './apply-and-upgrade.js';
import { advance, type Hooks, Simulation, stepOf } from './clients.js';
import { type Inventory, playbook } from './events.js';
import {
  hostnameOf,
  isActive,
  isOperable,
  isTiedByPasswordOnly,
  machineAt,
  machineNamed,
  machineOf,
  nodeNameOf,
  type State,
  transitions,
} from './fleet.js';
import { History } from './history.js';
import type { Backend } from './kubectl.js';
import {
  checkAnnounced,
  checkChangesReported,
  checkNamed,
  checkNotSelfAdvised,
  checkQuorumSpared,
  checkReplaceable,
  checkReports,
  checkServersKept,
  checkSpared,
  checkStep,
  checkTakenOut,
  defectsOf,
  type Effect,
  hasData,
  mayBeSkipped,
  serverDefect,
  turnDefects,
  Violation,
} from './oracles.js';
import { checkRestartsNamed, checkWording, wordsOf } from './report-oracles.js';
import { INTENT, maintenanceRequest, recoveryOptions, rolloutOf } from './requests.js';
import { checkOnlyOutdatedDrained, checkOutdatedNamed, checkSettingsClaim, listOutdatedNodes } from './settings.js';
import { findSnapshot, type Snapshot, type Snapshots, snapshotOf } from './snapshots.js';
import {
  Backups,
  checkAdvisedBackup,
  checkInstallation,
  checkNoMinorRollback,
  checkRolledBack,
  checkSkew,
  checkWayBackKept,
  listOutdated,
} from './upgrade-oracles.js';

export type Command = Exclude<FleetRoleCommand, { kind: 'status' | 'move' }>;

const UPGRADE: Command = { kind: 'maintenance', mode: 'upgrade' };

export interface RunOptions extends Hooks {
  /** A push knows the previous commit even if the last-applied record cannot be read. */
  readonly isPush?: boolean;
  /** The command of a restart. */
  readonly playbook?: 'writes' | 'writes nothing';
}

export interface Outcome extends ApplyResult {
  readonly succeeded: boolean;
  readonly effects: readonly Effect[];
}

/** A fleet and its repository. Every command is checked against the oracles, and throws a `Violation`. */
export class World {
  state: State;
  /** The fleet at the start, from which a disk can be restored. */
  readonly image: State;
  readonly history: History;
  /** What has happened so far. */
  readonly story: string[] = [];
  /** The latest run, and the state in which it left the fleet. */
  lastRun: { readonly plan: ClusterPlan; readonly state: State; readonly head: string } | null = null;
  /** The readiness probe that times out in the next command. */
  slow: Hooks['slow'];
  /** If this is set, a violation that does no damage is added to it instead of being thrown. */
  violations: Violation[] | undefined;
  #configMap: Backend['configMap'];
  readonly #snapshots: Snapshots = new Map();
  readonly #backups = new Backups();
  /** The unlisted Nodes that a run has named. While a host is away, a later run may take them for its own. */
  #namedNodes: readonly string[] = [];
  /** What the latest report that may advise an apply has said, and about which fleet. */
  #advice: { readonly text: string; readonly state: State; readonly head: string } | undefined;
  #now = 1_800_000_000_000;

  constructor(state: State, inventory: Inventory) {
    this.state = state;
    this.image = state;
    this.history = new History(inventory);
    this.#configMap = { commit: this.history.head, repository: INTENT.repository };
  }

  judge<Args extends unknown[]>(oracle: (...args: Args) => void, ...args: Args): void {
    try {
      oracle(...args);
    } catch (error) {
      this.record(error);
    }
  }

  /** Throws the error, unless it is a violation after which the sequence may go on. */
  record(error: unknown): void {
    if (!(error instanceof Violation) || error.isDamage || this.violations === undefined) throw error;
    this.story.push(`? ${error.message}`);
    this.violations.push(error);
  }

  /** As before the first apply. */
  forgetRecord(): void {
    this.#configMap = null;
  }

  /** Long enough for the deadline of a restart that was cut short. */
  pause(): void {
    this.#now += 960_000;
  }

  /** As k3s does on its schedule. */
  saveSnapshot(name: string): void {
    this.#snapshots.set(name, snapshotOf(this.state, this.#configMap));
  }

  snapshotAt(path: string): Snapshot | undefined {
    return findSnapshot(this.#snapshots, path);
  }

  get isAdopted(): boolean {
    return this.#configMap !== null;
  }

  get appliedCommit(): string | undefined {
    return this.#configMap?.commit;
  }

  /** The clone lacks the last applied commit, or a later one that has begun to change roles. */
  get isStale(): boolean {
    const applied = [this.#configMap?.commit, JSON.parse(this.#configMap?.pending ?? '{}').latest];
    return applied.some((commit) => commit != null && !this.history.descends(this.history.head, commit));
  }

  /** A restart has begun, and has been neither finished nor abandoned. */
  get isInMaintenance(): boolean {
    return this.#configMap?.maintenance !== undefined;
  }

  /** The command that gives up the unfinished restart or upgrade, if there is one. */
  get abandon(): Command | undefined {
    const { mode, host } = JSON.parse(this.#configMap?.maintenance ?? '{}');
    return mode && { kind: 'maintenance', mode, ...(host && { host }), abandon: true };
  }

  /** What the operator's clone declares. */
  get inventory(): Inventory {
    return this.history.inventory();
  }

  async commit(inventory: Inventory, base?: string): Promise<boolean> {
    const { version, versions, settings } = { ...this.history.inventory(this.history.tip), ...inventory };
    const isMerged = await this.history.merge(
      { ...inventory, ...(version && { version, versions }), ...(settings && { settings }) },
      base,
    );
    const releases = version ? ` ${version} ${JSON.stringify(versions ?? {})}` : '';
    if (isMerged)
      this.story.push(
        `commit servers ${inventory.servers} agents ${inventory.agents}${inventory.lost?.length ? ` lost ${inventory.lost}` : ''}${releases}${settings ? ` ${JSON.stringify(settings)}` : ''}`,
      );
    return isMerged;
  }

  async status(hooks: Hooks = {}): Promise<ClusterStatus> {
    const run = await this.#begin({ mode: 'status' }, await this.history.at(this.history.head), hooks);
    const health = await readHealth((probing) => run.assess(run.input, probing), run.clients, {
      checksCandidates: true,
    });
    const { status } = health;
    const mayRestart = new Map([[status.name, health.mayRestart]]);
    this.#readAdvice(reportOf(planOf({ mode: 'status' }), { status: { clusters: [status] }, mayRestart }));
    const errors = status.problems.filter(({ severity }) => severity === 'error');
    this.story.push(`status: ${status.healthy ? 'healthy' : summarize(errors)}`);
    this.#checkBackups(status.problems.map(({ message }) => message));
    if (status.healthy) this.judge(checkOutdatedNamed, status.problems, this.state, this.inventory);
    if (status.healthy) this.#requireNone('status', this.#unreported({ notes: status.problems }, this.inventory));
    return status;
  }

  async drift(): Promise<ClusterPlan> {
    const run = await this.#begin({ mode: 'drift' }, NO_BASE);
    const plan = await checkDrift(await run.assess(run.input), run.context, run.clients);
    const { result, exitCode } = verdictFor('drift', { plan, failures: [] });
    const applied = JSON.parse(this.#configMap?.pending ?? '{}').latest ?? this.#configMap?.commit;
    this.story.push(`drift: ${result}`);
    this.#readAdvice(reportOf(planOf({ mode: 'drift', observed: true, clusters: [plan] })));
    // A clone that lacks the applied commit compares the hosts with its own, and says so.
    const compared = this.history.inventory(this.isStale && plan.base === null ? undefined : applied);
    if (exitCode === 0) this.judge(checkOutdatedNamed, plan.notes, this.state, this.inventory);
    if (exitCode === 0) this.#requireNone('drift', this.#unreported(plan, compared));
    return plan;
  }

  #readAdvice(report: RunReport): void {
    const text = wordsOf(report);
    this.judge(checkWording, text);
    this.judge(checkSettingsClaim, text, this.state, this.inventory);
    this.#advice = { text, state: this.state, head: this.history.head };
  }

  run(command: Command, options: RunOptions = {}): Promise<Outcome> {
    return options.isPush ? this.history.onTip(() => this.#run(command, options)) : this.#run(command, options);
  }

  async #run(command: Command, options: RunOptions): Promise<Outcome> {
    const { slow } = this;
    const wasInMaintenance = this.isInMaintenance;
    const request = requestOf(command, options);
    const { mode } = request;
    const base = options.isPush ? await this.history.at(this.history.parent) : NO_BASE;
    const run = await this.#begin(request, base, { onWait: advance, ...options });
    const { simulation } = run;
    const { signal, trace, log } = simulation;
    const runCommand: Clients['runCommand'] = async ({ host }) => {
      const fault = options.inject?.({ action: 'run-command', host: host.name }, trace.length);
      if (options.playbook === 'writes' && fault !== 'fail')
        simulation.state = playbook(simulation.state, this.inventory, [host.name]);
      log.push(`run-command ${host.name}`);
      return fault ? failed('injected failure') : OK;
    };
    const clients = mode === 'recover' ? skipLeaderless(run.clients) : { ...run.clients, runCommand };
    let recovery = recoveryOptions(`run ${this.story.length}`, {
      snapshot: (command.kind === 'recover' && command.snapshot) || null,
      allowRollback: command.allowRollback === true,
      abandon: command.abandon === true,
      stepTimeout: 60,
    });
    const reassess = async (input: PlanInput) => {
      const assessment = await run.assess(input, clients);
      if (mode !== 'recover') return assessment;
      const found = await assessRecovery(assessment, recovery, clients);
      recovery = found.request;
      return found;
    };
    const settings = { assess: reassess, signal, retryTimeoutSeconds: 15, progress() {} };
    const start = this.state;
    // Once the cluster's data is gone, a new cluster may rightly be adopted.
    const wasAdopted = this.isAdopted && hasData(start);
    const before = this.history.inventory(this.#configMap?.commit);
    const wayBack = this.#configMap?.wayBack;
    const assessed = await reassess(run.input);
    const first = mode === 'recover' ? assessed : await findReplacements(assessed, clients);
    // A dry run says nothing about a fleet that is still changing, or about a run that meets trouble.
    const isComparable =
      mode !== 'recover' &&
      slow === undefined &&
      !options.inject &&
      !options.beforeStep &&
      transitions(start).length === 0;
    const dryRun = isComparable ? await planWithPreflight(first, clients) : null;
    const upgrades = mode === 'apply' && this.inventory.version !== undefined;
    let firstPass = trace;
    const applied = upgrades
      ? await runBothPasses(first, { ...clients, ...settings }, run.context, () => {
          firstPass = [...trace];
        })
      : await applyCluster(first, { ...clients, ...settings });
    this.state = simulation.state;
    this.#configMap = simulation.configMap;
    this.#now = simulation.now + 60_000;

    const { plan, failures } = applied;
    this.lastRun = signal.aborted ? null : { plan, state: this.state, head: this.history.head };
    const { result, exitCode } = verdictFor(mode, applied, signal.aborted);
    const words = Object.entries(command).flatMap(([key, value]) => (value === true ? key : value || []));
    this.story.push(
      `${words.join(' ')}: ${signal.aborted ? 'killed' : result} ${summarize([...plan.cluster.problems, ...plan.refusals])}`,
      ...(log.length > 0 ? [`    ${log.join(', ')}`] : []),
      ...(signal.aborted ? [] : failures).map((each) => `    failed ${stepOf(each)?.action ?? 'run'}: ${each.reason}`),
    );
    const judge = this.judge.bind(this);
    for (const effect of trace.filter((each) => hasData(each.before))) {
      judge(checkStep, effect, command.forceUnreachable === true);
      if (mode !== 'recover' && !options.beforeStep) judge(checkQuorumSpared, effect);
      judge(checkTakenOut, effect, start, command);
      const followsApply = !firstPass.includes(effect);
      judge(checkNamed, effect, start, this.inventory, followsApply ? UPGRADE : command);
      if (this.inventory.version !== undefined) {
        judge(checkSkew, effect, this.inventory);
        judge(checkWayBackKept, effect, wayBack, (path) => this.snapshotAt(path));
        judge(checkNoMinorRollback, effect, this.inventory);
        if (isComparable) judge(checkRolledBack, effect, start, this.state);
        judge(checkInstallation, effect, followsApply, options.beforeStep !== undefined);
        judge(() => this.#backups.check(effect, this.inventory));
      }
      if (slow?.lasts === Infinity && mode !== 'recover') judge(checkSpared, effect, start, slow.machine);
    }
    this.#checkBackups(
      [...plan.refusals, ...plan.notes].map(({ message }) => message),
      plan.failedUpgrade?.choices,
    );
    if (mode === 'apply' && hasData(start)) judge(checkReplaceable, trace, start, this.inventory, plan);
    judge(checkReports, mode, dryRun ?? makePlan(first.input, first.intent, first.observed), plan, wasAdopted);
    const shown = { mode, observed: true };
    const causes = failures.map((each) => ({ step: null, host: stepOf(each)?.host, cause: each.reason, fix: null }));
    const ending = { failures: causes, cancelled: signal.aborted };
    const text = wordsOf(reportOf(planOf({ ...shown, clusters: [plan] }), ending));
    judge(checkWording, text);
    judge(checkSettingsClaim, text, this.state, this.inventory);
    if (command.onlyOutdated && !wasInMaintenance) judge(checkOnlyOutdatedDrained, trace, this.inventory);
    if (exitCode === 0 && options.playbook)
      this.#requireNone(
        mode,
        listOutdatedNodes(this.state, this.inventory).map((name) => `${name} lacks its settings`),
      );
    if (dryRun !== null)
      judge(checkWording, wordsOf(reportOf(planOf({ ...shown, clusters: [dryRun] }), { dryRun: true })));
    const followsAdvice = this.#advice?.state === start && this.#advice.head === this.history.head;
    // The advice to roll out names its nodes itself.
    if (followsAdvice && mode === 'apply' && isComparable && !command.rollout)
      judge(checkRestartsNamed, this.#advice.text, trace, this.inventory);
    const advisesApply = plan.refusals.some(({ remedy }) => remedy?.actions[0]?.kind === 'apply');
    const isAdvice = advisesApply && !['apply', 'recover'].includes(mode) && failures.length === 0 && isComparable;
    this.#advice = isAdvice ? { text, state: this.state, head: this.history.head } : undefined;
    if (dryRun !== null) judge(checkAnnounced, dryRun, firstPass);
    if (exitCode === 0 && upgrades && !options.beforeStep)
      this.#requireNone(
        mode,
        listOutdated(this.state, this.inventory)
          .filter((name) => !isNoted(plan, name))
          .map((name) => `${name} is not upgraded`),
      );
    if (exitCode === 0) this.#requireNone(mode, this.#unfinished(command, plan, before));
    const outcome = { ...applied, succeeded: exitCode === 0, effects: trace };
    if (!signal.aborted)
      judge(checkChangesReported, mode, dryRun, { ...outcome, plan: plan.parts?.apply ?? plan, effects: firstPass });
    if (recovery.rewinds && !options.inject && !options.beforeStep)
      judge(checkServersKept, start, this.state, this.inventory);
    judge(checkNotSelfAdvised, command, outcome);
    return outcome;
  }

  #checkBackups(messages: readonly string[], choices: readonly string[] = []): void {
    for (const message of [...messages, ...choices])
      this.judge(checkAdvisedBackup, message, (path) => this.snapshotAt(path));
  }

  /** A rejoin and a recovery answer for their host and for the members, and the other commands for the whole inventory. */
  #unfinished(command: Command, plan: ClusterPlan, lastApplied: Inventory): readonly string[] {
    const { state, inventory } = this;
    if (command.abandon) return [];
    if (command.kind === 'drain' || command.kind === 'uncordon')
      return turnDefects(state, command.kind, this.#meant(command.host), inventory.servers.includes(command.host));
    if (command.mode === 'upgrade' && command.host !== undefined) {
      const name = this.#meant(command.host);
      return plan.steps.length === 0
        ? []
        : turnDefects(state, 'uncordon', name, isActive(machineOf(state, name).server));
    }
    if (command.kind === 'rejoin' || command.kind === 'recover') {
      const voters = (state.clusters[0] ?? []).flatMap(({ host, votes }) => (votes ? host : []));
      return [this.#meant(command.host), ...voters].flatMap((name) => serverDefect(state, name) ?? []);
    }
    const declared = [...inventory.servers, ...inventory.agents].map((host) => this.#meant(host));
    const isNamed = (name: string) => isNoted(plan, name) || isNoted(plan, nodeNameOf(state, name));
    const unlisted = Object.keys(state.nodes).filter((name) => !declared.includes(name));
    const isAnyAway = Object.keys(state.machines).some((name) => !isOperable(state, name));
    this.#namedNodes = unlisted.filter((name) => isNamed(name) || (isAnyAway && this.#namedNodes.includes(name)));
    const forgotten = unlisted.filter(
      (name) => isActive(machineOf(state, name).agent) && !this.#namedNodes.includes(name),
    );
    const cordoned = declared.filter((name) => state.nodes[name]?.cordoned && !mayBeSkipped(state, name));
    // The apply that adds a dead server's replacement as an agent may leave that server down, if it says so.
    const addsAgent = inventory.agents.some((name) => ![...lastApplied.servers, ...lastApplied.agents].includes(name));
    const excused = inventory.servers
      .filter(
        (name) => command.kind === 'apply' && addsAgent && machineOf(state, name).at !== 'up' && isNoted(plan, name),
      )
      .map((name) => `${name} does not serve the API`);
    return [
      ...this.#unreported(plan, inventory).filter((defect) => !excused.includes(defect)),
      ...forgotten.map((name) => `${name} is still a node`),
      ...cordoned.map((name) => `${name} stays cordoned`),
      ...(command.kind === 'maintenance' && this.isInMaintenance ? ['its record remains'] : []),
    ];
  }

  #unreported(plan: Noting, { servers, agents, lost = [] }: Inventory): readonly string[] {
    const { state } = this;
    // Nothing shows which machine is behind an address that does not answer, so the host's own Node counts as well.
    const seemsAsleep = (name: string) =>
      machineOf(state, machineAt(state, name)).at !== 'up' && !state.clusters[0]?.some(({ host }) => host === name);
    // Only its password would show which Node a silent host had, so a note on that Node is all that a run can give.
    const isUntraceable = (name: string) =>
      isTiedByPasswordOnly(state) && machineOf(state, name).at !== 'up' && isNoted(plan, nodeNameOf(state, name));
    // Another machine may answer at the address of a lost host, and one with another node's name looks the same.
    const hasOthersName = (name: string) => (machineNamed(state, hostnameOf(state, name)) ?? name) !== name;
    const isLost = (name: string) => lost.includes(name) && (machineOf(state, name).at !== 'up' || hasOthersName(name));
    const isSkipped = (name: string) =>
      (mayBeSkipped(state, machineAt(state, name)) || isLost(name) || seemsAsleep(name) || isUntraceable(name)) &&
      isNoted(plan, name);
    const skipped = agents.filter(isSkipped);
    // A machine without k3s has no Node to identify it, so a run reports it under the name whose address leads to it.
    const bare = skipped.map((name) => machineAt(state, name)).filter((name) => machineOf(state, name).at === 'up');
    return this.#defects({ servers, agents: agents.filter((name) => !skipped.includes(name) && !bare.includes(name)) });
  }

  /** If an address leads to a machine that the inventory does not list, the host is simply that machine by another name. */
  #meant(host: string): string {
    const machine = machineAt(this.state, host);
    return [...this.inventory.servers, ...this.inventory.agents].includes(machine) ? host : machine;
  }

  #defects({ servers, agents }: Inventory): readonly string[] {
    const meant = (host: string) => this.#meant(host);
    return defectsOf(this.state, { servers: servers.map(meant), agents: agents.map(meant) });
  }

  #requireNone(mode: string, [defect]: readonly string[]): void {
    // Once the cluster's data is gone, a new cluster may rightly take its place.
    if (defect !== undefined && hasData(this.state)) throw new Violation('false success', `${mode}, but ${defect}`);
  }

  async #begin(request: Partial<Intent>, base: Base, hooks: Hooks = {}) {
    const { history } = this;
    const simulation = new Simulation(this.state, { slow: this.slow, ...hooks });
    this.slow = undefined;
    simulation.configMap = this.#configMap;
    simulation.snapshots = this.#snapshots;
    simulation.now = this.#now;
    const intent: Intent = { ...INTENT, ...request, head: history.head, relation: 'none' };
    const clients = simulation.clients({ commit: intent.head, repository: intent.repository });
    const head = (await history.at(history.head)).fleet as Fleet;
    const newerCommits = async () => history.newerThan(intent.head);
    const fleets = { head, headSince: async () => head, base, at: history.at, newerCommits } as unknown as Fleets;
    const context = { repository: history, fleets, intent, usesLastAppliedBase: true };
    return {
      simulation,
      clients,
      context,
      input: planInputs(fleets.head, base)[0] as PlanInput,
      assess: (input: PlanInput, through: Clients = clients) => assess(input, { ...through, ...context }),
    };
  }
}

function requestOf(command: Command, { playbook }: RunOptions): Partial<Intent> & Pick<Intent, 'mode'> {
  if (command.kind !== 'maintenance') {
    const { kind: mode, ...switches } = command;
    return { mode, ...switches, rollout: rolloutOf(command) };
  }
  const { mode, host = null, abandon = false, onlyOutdated = false, ignorePreflight = [] } = command;
  const settings = { host, abandon, onlyOutdated, ...(playbook && { command: 'a playbook', allowUnchanged: true }) };
  return { mode, host, ignorePreflight, maintenance: maintenanceRequest(mode, 'k3s_cluster', settings) };
}

type Noting = { readonly notes: readonly { readonly message: string }[] };

const isNoted = ({ notes }: Noting, name: string): boolean => notes.some(({ message }) => message.includes(name));

function verdictFor(mode: Intent['mode'], { plan, failures }: ApplyResult, cancelled = false) {
  return computeVerdict({ plan: { mode, clusters: [plan] }, failures, cancelled } as unknown as RunReport);
}

export function summarize(problems: readonly { code: string; hosts: readonly string[] }[]): string {
  return problems.map(({ code, hosts }) => `${code}(${hosts})`).join(' ');
}
