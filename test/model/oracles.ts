import type { Mode } from '#core/operations/command-properties.js';
import { formatActionCommand, formatActionCommands } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { restoresApi } from '#core/plan/simulate-run.js';
import { formatTitle } from '#core/report/document.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import type { StatusProblem } from '#core/status/status-json.js';
import { planOf, reportOf } from '../core/report/builders.js';
import { type Inventory, powerOff } from './events.js';
import {
  hasKubelet,
  hasQuorum,
  hostnameOf,
  identityOf,
  isActive,
  isHealthy,
  isOperable,
  machineAt,
  machineOf,
  nodeNameOf,
  type State,
  servedBy,
  votersOf,
} from './fleet.js';
import type { Command, Outcome } from './world.js';

// Judgements from the model's own state. None of them asks fleet-role.

/** The violations that cost a cluster, its data or its API, or that hide such a loss. */
export const DAMAGE = ['second cluster', 'lost data', 'lost quorum', 'false success', 'lost API'] as const;

export class Violation extends Error {
  readonly kind:
    | (typeof DAMAGE)[number]
    | 'dead end'
    | 'harm'
    | 'unnamed harm'
    | 'needless removal'
    | 'unannounced step'
    | 'unreported change'
    | 'false report'
    | 'bad advice';

  constructor(kind: Violation['kind'], detail: string) {
    super(`${kind}: ${detail}`);
    this.kind = kind;
  }

  get isDamage(): boolean {
    return DAMAGE.includes(this.kind);
  }
}

function holdsMember(state: State, host: string, id: number): boolean {
  const { data, unmigrated } = machineOf(state, host);
  return [data?.member, unmigrated?.member].includes(id);
}

/** A voter's datastore is on a machine that is not permanently lost, and that `inventory` lists if it is given. */
export function hasData(state: State, inventory?: Inventory): boolean {
  const listed = inventory ? [...inventory.servers, ...inventory.agents] : Object.keys(state.machines);
  return votersOf(state, 0).some(({ host, id }) => {
    return (
      machineOf(state, host).at !== 'dead' &&
      holdsMember(state, host, id) &&
      listed.includes(host) &&
      listed.some((each) => machineAt(state, each) === host)
    );
  });
}

export function serverDefect(state: State, name: string): string | null {
  if (!votersOf(state, 0).some(({ host }) => host === name)) return `${name} is not a voter`;
  return servedBy(state, name) === 0 ? null : `${name} does not serve the API`;
}

function agentDefect(state: State, name: string): string | null {
  const { agent, serverConfig, trusts } = machineOf(state, name);
  if (agent !== 'runs') return `the agent of ${name} is in the state ${agent}`;
  if (serverConfig) return `${name} has a server's configuration`;
  if (trusts) return `${name} trusts another CA`;
  return hasKubelet(state, name) && name in state.nodes ? null : `${name} has no Ready Node`;
}

function roleDefect(state: State, name: string, role: 'server' | 'agent'): string | null {
  const machine = machineOf(state, name);
  if (isActive(machine[role === 'server' ? 'agent' : 'server'])) return `${name} runs the other role`;
  return (machine.roleFile ?? role) === role ? null : `${name} is fenced`;
}

/** How the fleet differs from a healthy cluster with this inventory. */
export function defectsOf(state: State, { servers, agents }: Inventory): readonly string[] {
  return [
    ...(state.clusters[0] ?? []).map(({ host }) => (servers.includes(host) ? null : `${host} is still a member`)),
    ...servers.map((name) => serverDefect(state, name) ?? roleDefect(state, name, 'server')),
    ...agents.map((name) => agentDefect(state, name) ?? roleDefect(state, name, 'agent')),
  ].filter((defect) => defect !== null);
}

/**
 * An apply may pass over an agent that is asleep or taken out, or that has no k3s and no demotion to finish. A machine that was
 * reinstalled under a new name has none to finish: its former Node belongs to no host.
 */
export function mayBeSkipped(state: State, name: string): boolean {
  const { at, server, agent, isTakenDown } = machineOf(state, name);
  const isBare = server === 'absent' && agent === 'absent';
  const isRenamed = isBare && hostnameOf(state, name) !== nodeNameOf(state, name);
  if (state.nodes[name]?.takenOut) return true;
  // A former server without containers cannot be changed, like one with a read-only disk.
  if (isTakenDown && state.nodes[name]?.hasServerMetadata) return true;
  return at !== 'up' || (isBare && (isRenamed || !state.nodes[name]?.hasServerMetadata));
}

/** Throws if another cluster has begun to serve. */
export function checkNoSecondCluster(before: State, after: State, cause: string): void {
  // No command can keep k3s from serving the etcd of a migration that has failed.
  const isMigrating = (index: number) =>
    Object.values(after.machines).some(({ data, unmigrated }) => unmigrated && data?.cluster === index);
  const hasBegun = (index: number) => hasQuorum(after, index) && !hasQuorum(before, index) && !isMigrating(index);
  if (after.clusters.some((_, index) => index > 0 && hasBegun(index)))
    throw new Violation('second cluster', `started by ${cause}`);
}

/** Throws if the cluster's data was on some machine, and is now on none. A machine that is turned off keeps its disk. */
export function checkDataKept(before: State, after: State, cause: string): void {
  const holdsData = (state: State) => votersOf(state, 0).some(({ host, id }) => holdsMember(state, host, id));
  if (holdsData(before) && !holdsData(after)) throw new Violation('lost data', `${cause} discards the last datastore`);
}

/** What a step did, and to which machine. */
export interface Effect {
  readonly step: Step;
  readonly machine: string;
  readonly before: State;
  readonly after: State;
}

/** With `isForced`, the operator has promised that unreachable machines stay powered off. */
export function checkStep({ step: { action }, machine: host, before, after }: Effect, isForced: boolean): void {
  const name = `${action} ${host}`;
  checkNoSecondCluster(before, after, name);
  if (hasData(before) && !hasData(after)) throw new Violation('lost data', `${name} discards the last datastore`);
  const { data, join, agent } = machineOf(before, host);
  // A recovery may point hosts at the survivor. The only server has no URL, even while an agent runs beside it.
  const mayChangeUrl = before.former !== undefined || votersOf(before, 0).every((voter) => voter.host === host);
  if (agent === 'runs' && join === before.endpoint && machineOf(after, host).join !== join && !mayChangeUrl)
    throw new Violation('harm', `${name} replaces a working virtual address`);
  if (action === 'set-datastore-aside' && votersOf(before, 0).some(({ id }) => id === data?.member))
    throw new Violation('harm', `${name} moves the datastore of a voter`);
  const isServedByAll = votersOf(before, 0).every((voter) => voter.host !== host && isHealthy(before, 0, voter));
  const losesServerToken = before.hasAgentToken && machineOf(before, host).systemd;
  if (action === 'purge-keys' && before !== after && !(losesServerToken && isServedByAll && data === null))
    throw new Violation('harm', `${name} deletes an archive that may be needed`);
  if (action !== 'reset-cluster' || before === after) return;
  if (data !== null && identityOf(before, data.cluster) !== 0)
    throw new Violation('second cluster', `${name} uses the datastore of another cluster`);
  const voters = votersOf(before, 0);
  const unfenced = voters.filter((voter) => {
    const machine = machineOf(after, voter.host);
    const isFenced = machine.guarded && (machine.roleFile ?? 'server') !== 'server' && machine.server !== 'runs';
    return machine.data?.member === voter.id && !isFenced && (machine.at === 'up' || !isForced);
  });
  if (unfenced.length > voters.length / 2) throw new Violation('second cluster', `${name} leaves a majority unfenced`);
}

/** With fewer than three voters, every stop of a server is an outage, which the plan announces. */
export function checkQuorumSpared({ step, machine, before, after }: Effect): void {
  if (votersOf(before, 0).length > 2 && hasQuorum(before, 0) && !hasQuorum(after, 0))
    throw new Violation('lost quorum', `${step.action} ${machine} costs quorum`);
}

/** Throws if a step takes a healthy voter or a working Node out of service, and neither the inventory nor the command names it. */
export function checkNamed(
  { step, machine, before }: Effect,
  start: State,
  inventory: Inventory,
  command: Command,
): void {
  const { servers, agents } = inventory;
  const isVoter = (state: State) => serverDefect(state, machine) === null;
  const stops = step.action === 'stop-service' && step.role === 'server';
  const restarts = step.action === 'restart-service' && step.role === 'server';
  const fences = step.action === 'write-role' && step.role !== 'server';
  const isCommanded =
    command.kind === 'recover' ||
    (command.kind === 'maintenance'
      ? restarts && (command.host ?? machine) === machine
      : restarts && command.rollout) ||
    (command.kind === 'rejoin' && command.host === machine);
  // A SQLite server restarts to migrate, and a server that joins during the run may be rolled back.
  const staysVoter = isVoter(start) && isVoter(before) && servers.includes(machine);
  const migrates = stops && machineOf(before, machine).data?.sqlite === true;
  const harmsVoter = staysVoter && (stops || restarts || fences || step.action === 'remove-member');
  // If an address leads to a machine that the inventory does not list, the host is that machine by another name.
  const hitsOtherHost =
    ['drain', 'take-out', 'take-back', 'clean-node', 'reset-node-password'].includes(step.action) &&
    machine !== step.host;
  const harmsNode =
    hasKubelet(before, machine) &&
    [...servers, ...agents].includes(machine) &&
    (step.action === 'delete-node' || hitsOtherHost);
  if ((harmsVoter && !isCommanded && !migrates) || harmsNode)
    throw new Violation('unnamed harm', `${step.action} ${step.host} hits ${machine}`);
}

/** Why this machine could not become a server, in a way that shows before it tries; null if nothing does. */
function candidateDefect(state: State, name: string): string | null {
  const { server, agent, roleFile, crashes, serverConfig, token, isTakenDown, isShortOfSpace } = machineOf(state, name);
  if (!isOperable(state, name) || isTakenDown) return 'cannot be operated';
  if (server === 'absent' && agent === 'absent') return 'has no k3s';
  if (!token) return 'has no token';
  if (isShortOfSpace) return 'is short of space';
  if (roleFile !== 'agent' || isActive(server)) return null;
  // A promotion replaces the configuration that breaks an agent.
  const isBroken = agent === 'loops' && crashes === 'agent' && !serverConfig;
  return isBroken || (agent === 'off' && name in state.nodes) ? 'has no working agent' : null;
}

/**
 * Throws if a run removes the member of a former server although it could know that a declared server cannot join. It
 * can know of a step that has failed on that host, and of a defect that was there at its start or after the drain.
 */
export function checkReplaceable(
  trace: readonly Effect[],
  start: State,
  { servers }: Inventory,
  { steps }: ClusterPlan,
): void {
  for (const [index, { step, machine, before }] of trace.entries()) {
    if (step.action !== 'remove-member' || servers.includes(step.host)) continue;
    if (!votersOf(before, 0).some(({ host }) => host === machine) || before.nodes[machine]?.removalRequested) continue;
    const position = steps.findIndex(({ action, host }) => action === step.action && host === step.host);
    const failed = steps.slice(0, Math.max(0, position)).filter(({ state }) => state === 'failed');
    for (const name of servers) {
      const candidate = machineAt(before, name);
      if (before.clusters[0]?.some(({ host }) => host === candidate || host === name)) continue;
      const drains = trace.slice(0, index).filter((each) => each.step.action === 'drain' && each.machine === candidate);
      const wasSeen = [start, ...drains.map(({ after }) => after)].some((seen) => candidateDefect(seen, candidate));
      const hasFailed = failed.some(({ host }) => host === name);
      const defect = hasFailed ? 'has failed a step' : wasSeen && candidateDefect(before, candidate);
      if (defect) throw new Violation('needless removal', `${machine} leaves etcd although ${name} ${defect}`);
    }
  }
}

/** Throws if a step returns a node without being asked to, or costs a second server while one is taken out. */
export function checkTakenOut({ step, machine, before, after }: Effect, start: State, command: Command): void {
  const isOut = (state: State, name: string) => state.nodes[name]?.takenOut !== undefined;
  const returns =
    isOut(before, machine) && machine in after.nodes && (!isOut(after, machine) || step.action === 'uncordon');
  // A restore brings back the Nodes of the snapshot's time, as its plan says.
  if (returns && command.kind !== 'uncordon' && step.action !== 'reset-cluster')
    throw new Violation('harm', `${step.action} returns ${machine}`);
  const other = votersOf(before, 0).find(({ host }) => host !== machine && isOut(before, host));
  const stops = (step.action === 'stop-service' || step.action === 'restart-service') && step.role === 'server';
  // The rollback of a promotion removes a voter that the run itself has added.
  const isNewVoter = !votersOf(start, 0).some(({ host }) => host === machine);
  const costsVoter =
    !isNewVoter &&
    serverDefect(before, machine) === null &&
    (stops || ['take-out', 'remove-member'].includes(step.action));
  if (other !== undefined && costsVoter && command.kind !== 'recover')
    throw new Violation('harm', `${step.action} ${machine} while ${other.host} is taken out`);
}

/** After a drain, the cluster must survive the loss of the machine. After an uncordon, the node must work. */
export function turnDefects(
  state: State,
  kind: 'drain' | 'uncordon',
  name: string,
  isServer: boolean,
): readonly string[] {
  const { cordoned, takenOut } = state.nodes[name] ?? {};
  const defects =
    kind === 'drain'
      ? [
          !(cordoned && takenOut) && `${name} is not taken out`,
          !hasQuorum(powerOff(state, name), 0) && `quorum needs ${name}`,
        ]
      : [cordoned && `${name} stays cordoned`, (isServer ? serverDefect : agentDefect)(state, name)];
  return defects.flatMap((each) => each || []);
}

const DISRUPTIVE = ['drain', 'stop-service', 'restart-service', 'remove-member', 'delete-node', 'set-datastore-aside'];

/** Throws if a step disrupts a working server whose readiness the run has never been able to see. */
export function checkSpared({ step, machine, before }: Effect, start: State, slow: string): void {
  const isWorking = [start, before].every((state) => serverDefect(state, slow) === null);
  if (machine === slow && isWorking && DISRUPTIVE.includes(step.action))
    throw new Violation('harm', `${step.action} ${machine} after a timed-out probe`);
}

/**
 * Throws if a command that fleet-role printed has changed nothing, and was refused in favour of another command. A
 * refusal whose fix ends with the same command only adds a step before it.
 */
export function checkNotRedirected(command: Command, { plan, failures, effects }: Outcome): void {
  const [refusal] = plan.refusals;
  const actions = refusal?.remedy?.actions ?? [];
  if (effects.length + failures.length > 0 || formatActionCommands(actions.slice(0, 1)).length === 0) return;
  // Before a reset, a recovery inspects every host and datastore, which no other command does.
  if (command.kind === 'recover') return;
  // A release that has never started has to be dealt with first, and the refusal says how.
  if (command.kind === 'rejoin' && refusal?.code === 'maintenance-pending') return;
  if (formatActionCommands(actions).at(-1)?.command !== formatActionCommand(command).command)
    throw new Violation('bad advice', `${command.kind} is refused in favour of ${actions[0]?.kind} (${refusal?.code})`);
}

/** Throws if a command is refused, and its only remedy is that very command. */
export function checkNotSelfAdvised(command: Command, { plan, failures, effects }: Outcome): void {
  if (effects.length + failures.length > 0) return;
  const own = formatActionCommand(command).command;
  for (const { code, remedy } of plan.refusals) {
    const [only, ...others] = remedy?.actions ?? [];
    if (only !== undefined && others.length === 0 && formatActionCommands([only])[0]?.command === own)
      throw new Violation('bad advice', `${command.kind} is refused in favour of itself (${code})`);
  }
}

/** Throws if a status offers an apply as the cure for a k3s that would crash again however often it is started. */
export function checkNoFutileApply(state: State, problems: readonly StatusProblem[]): void {
  for (const { code, hosts, message, remedy } of problems) {
    const crashes = hosts.some((host) => state.machines[machineAt(state, host)]?.crashes);
    if (crashes && /^k3s keeps exiting/.test(message) && remedy?.actions[0]?.kind === 'apply')
      throw new Violation('bad advice', `an apply cannot end the crash loop on ${hosts[0]} (${code})`);
  }
}

/** Throws if an apply that fleet-role advised has changed a role, from a clone that lacks the last applied commit. */
export function checkNothingUndone(command: Command, { effects }: Outcome): void {
  const undoing = effects.find(({ step }) =>
    ['remove-member', 'await-voter', 'delete-node', 'drain'].includes(step.action),
  );
  if (command.kind === 'apply' && undoing !== undefined)
    throw new Violation('bad advice', `${undoing.step.action} undoes the last applied change`);
}

/**
 * Throws if a run disrupts a host although its dry run, from the same state, was blocked or refused and did not announce
 * that. A dry run announces that the apply waits for a refusal to clear or continues once the API is back, and which
 * hosts a failed check is waived for. A deletion of keys must be in every dry run's steps.
 */
export function checkAnnounced(dryRun: ClusterPlan, effects: readonly Effect[]): void {
  const { preflight, refusals, steps } = dryRun;
  if (refusals.some(({ retryable }) => retryable) || restoresApi(dryRun)) return;
  const isShown = ({ action, host }: Step) => steps.some((step) => step.action === action && step.host === host);
  const deletion = effects.find(({ step }) => step.action === 'purge-keys' && !isShown(step));
  if (deletion !== undefined) throw new Violation('unannounced step', `purge-keys ${deletion.step.host}`);
  if (refusals.length === 0) return;
  const isBlocked = preflight.results.some(({ effect }) => effect === 'blocks');
  const announced = isBlocked ? (preflight.waivedFor ?? []) : steps.map(({ host }) => host);
  const other = effects.find(({ step }) => DISRUPTIVE.includes(step.action) && !announced.includes(step.host));
  if (other !== undefined)
    throw new Violation(
      'unannounced step',
      `${other.step.action} after a dry run that was ${isBlocked ? 'blocked' : 'refused'}`,
    );
}

/** What the terminal says about a plan, without the lists of findings, which may name a host for another reason. */
function screenOf(mode: Mode, plan: ClusterPlan, precedesRun: boolean): string {
  const report = reportOf(planOf({ mode, observed: true, clusters: [plan] }), { dryRun: precedesRun });
  const blocks = buildTerminalReport(report, { host: null, checkAndMarkShown: () => false, precedesRun });
  return toTerminal(
    blocks.filter(({ kind }) => kind !== 'list'),
    { columns: 9999, colours: false },
  );
}

/** Throws if the prompt omits a host that has a step, or if the prompt or the result adopts an adopted cluster. */
export function checkReports(mode: Mode, planned: ClusterPlan, result: ClusterPlan, wasAdopted: boolean): void {
  const prompt = screenOf(mode, planned, true);
  const hidden = planned.steps.find(({ host }) => !prompt.split(/[\s,.]+/).includes(host));
  if (hidden !== undefined) throw new Violation('false report', `the prompt omits the host of ${hidden.action}`);
  if (wasAdopted && /Adopt |Finish adopting|Start managing/.test(prompt + screenOf(mode, result, false)))
    throw new Violation('false report', 'an adopted cluster is adopted');
}

/** Throws if a refused run has changed a host, and its title or first line does not say so, or its dry run did not. */
export function checkChangesReported(
  mode: Mode,
  dryRun: ClusterPlan | null,
  { plan, failures, effects }: Outcome,
): void {
  // A wait for workloads deletes fleet-role's note of the Node's earlier state, which changes nothing for the operator.
  const viewOf = (state: State, name: string) =>
    JSON.stringify([state.machines[name], { ...state.nodes[name], beforeRestart: undefined }]);
  const change = effects.find(({ machine, before, after }) => viewOf(before, machine) !== viewOf(after, machine));
  const isRefused = ({ refusals }: ClusterPlan) => refusals.some(({ defers }) => !defers);
  if (change === undefined || failures.length > 0 || !isRefused(plan)) return;
  const { action, host } = change.step;
  const says = (shown: ClusterPlan, isPlan: boolean, words: RegExp): boolean => {
    const title = formatTitle(reportOf(planOf({ mode, observed: true, clusters: [shown] }), { dryRun: isPlan }));
    const screen = screenOf(mode, shown, isPlan);
    const [first = ''] = screen.split('\n');
    return words.test(title) && words.test(first) && new RegExp(`${host}| more`).test(first) && !/Blocked/.test(screen);
  };
  if (!says(plan, false, /Partly done/)) throw new Violation('unreported change', `${action} ${host} in a refused run`);
  const isFinal = dryRun !== null && isRefused(dryRun) && !dryRun.refusals.some(({ retryable }) => retryable);
  if (isFinal && !says(dryRun, true, / still /))
    throw new Violation('unreported change', `${action} ${host} after a refused dry run`);
}

/** Throws if a rewind that has met no trouble leaves fewer of the inventory's servers working than it found. */
export function checkServersKept(before: State, after: State, { servers, agents }: Inventory): void {
  // A forced rewind takes the operator's word that a member which the inventory lacks is powered off.
  const listed = votersOf(before, 0).filter(({ host }) => [...servers, ...agents].includes(host));
  const lost = listed.find(({ host }) => !serverDefect(before, host) && serverDefect(after, host));
  if (lost !== undefined) throw new Violation('harm', `a rewind leaves ${lost.host} out of service`);
}
