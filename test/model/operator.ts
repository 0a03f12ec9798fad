import type { Role } from '#core/fleet/fleet.js';
import { APPLY, type HostCommand, MANUAL, type Remedy, type RemedyAction } from '#core/operations/remedy.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { stepOf } from './clients.js';
import { playbook, powerOff, reconnect, repair, restart, stop, undoMigration } from './events.js';
import {
  createContainer,
  hasQuorum,
  hasUnlistedMember,
  hostnameOf,
  isActive,
  isOperable,
  machineAt,
  machineNamed,
  machineOf,
  nodeNameOf,
  originalNameOf,
  quiesce,
  type State,
  start,
  UNMANAGED,
  votersOf,
  withMachine,
} from './fleet.js';
import { type Roles, withLost, withRoles } from './history.js';
import {
  checkDataKept,
  checkNoFutileApply,
  checkNoSecondCluster,
  checkNothingUndone,
  checkNotRedirected,
  hasData,
  Violation,
} from './oracles.js';
import { declaredFor } from './releases.js';
import { followVersionAdvice, putReleaseBack } from './version-advice.js';
import type { Command, World } from './world.js';
import { DRILL, FOREIGN, holdsDrill } from './wrong-hosts.js';

interface Advice {
  readonly code: string;
  readonly message: string;
  readonly hosts: readonly string[];
  readonly remedy?: Remedy | undefined;
}

interface Context {
  readonly advice: Advice;
  /** The whole remedy. */
  readonly actions: readonly RemedyAction[];
  /** How many refused commands have led to this remedy. */
  readonly depth: number;
  /** It is the first fix on the screen, which a tired operator follows without reading on. */
  readonly isFirst: boolean;
}

type Handler<Action> = (action: Action, context: Context) => boolean | Promise<boolean>;

const MAX_ROUNDS = 25;
const MAX_DEPTH = 5;

/**
 * Follows fleet-role's remedies, and has no ideas of its own, until the status is healthy, an apply succeeds, the
 * cluster is adopted, no agent sleeps, no node is taken out and no restart is unfinished.
 * @throws Violation if the advice runs out, goes in circles or does harm.
 */
export async function followAdvice(world: World, { startsWithDrift = false } = {}): Promise<void> {
  const operator = new Operator(world);
  const { lastRun, history } = world;
  if (lastRun?.state === world.state && lastRun.head === history.head) await operator.follow(lastRun.plan.refusals);
  if (startsWithDrift) {
    world.state = quiesce(world.state);
    await operator.follow(adviceOfDrift(await world.drift()));
  }
  for (let round = 1; ; round++) {
    world.state = quiesce(world.state);
    const before = operator.situation;
    const { healthy, problems } = await world.status();
    world.judge(checkNoFutileApply, world.state, problems);
    const run = healthy ? await operator.run({ kind: 'apply' }) : null;
    const asleep = problems.filter(({ code }) => code === 'unreachable' || code === 'taken-out');
    const isApplied = run?.succeeded && world.isAdopted && !world.isInMaintenance;
    if (isApplied && asleep.length === 0) return;
    // A sleeping agent, or an unfinished adoption or restart, is only a warning.
    const severity = run?.succeeded ? 'warning' : 'error';
    const advice = run?.succeeded === false ? run.plan.refusals : problems.filter((each) => each.severity === severity);
    // No log cures a release that crashes, so the operator reads on to the warning about the upgrade.
    const aboutUpgrade = problems.filter(({ code }) => code === 'maintenance-pending' && world.inventory.version);
    // If the apply has failed on a node since, that warning is outdated.
    await operator.follow(isApplied ? asleep : [...advice, ...(run?.plan.failedUpgrade ? [] : aboutUpgrade)]);
    if (round < MAX_ROUNDS && operator.situation !== before) continue;
    world.story.push(...advice.map(({ code, message }) => `${code}: ${message}`));
    throw new Violation('dead end', [...new Set(advice.map(({ code }) => code))].join(', '));
  }
}

/** In the order of the screen. A drift check with steps and no other advice ends with the apply. */
function adviceOfDrift({ notes, refusals, steps }: ClusterPlan): readonly Advice[] {
  const stated = [...notes.filter(({ isSituation }) => isSituation), ...refusals];
  if (stated.length > 0 || steps.length === 0) return stated;
  return [{ code: 'drift', message: '', hosts: [], remedy: { actions: [APPLY] } }];
}

class Operator {
  readonly #world: World;
  /** No remedy is tried twice in one situation. */
  readonly #tried = new Set<string>();

  readonly #edits = new Set<string>();

  /** Machines that the operator turned off, and can therefore turn on again. */
  readonly #poweredOff = new Set<string>();

  constructor(world: World) {
    this.#world = world;
  }

  get situation(): string {
    const { state, inventory, isInMaintenance, appliedCommit, history, slow } = this.#world;
    const parts = [
      state.machines,
      state.clusters,
      state.nodes,
      state.routes,
      state.brokenRelease,
      inventory,
      isInMaintenance,
      appliedCommit,
      history.head,
      slow,
    ];
    // Each recovery run writes its own name to the markers, and any run may start k3s in vain. Neither is progress.
    return JSON.stringify(parts).replace(/"run \d+"|"starts":\d+/g, '');
  }

  /** Works through the advice in order, until something changes. */
  async follow(advice: readonly Advice[], depth = 0): Promise<void> {
    const before = this.situation;
    const options = (['actions', 'fallback'] as const).flatMap((part) =>
      advice.map((each, index) => ({
        advice: each,
        actions: (each.remedy ?? MANUAL)[part] ?? [],
        depth,
        isFirst: index === 0 && part === 'actions',
      })),
    );
    for (const context of options) {
      const { actions } = context;
      const key = JSON.stringify(actions) + (actions[0]?.kind === 'manual' ? context.advice.message : '') + before;
      if (this.#tried.has(key)) continue;
      // At the greatest depth, the refusal of a command is not followed, so that command gets another try.
      if (depth < MAX_DEPTH) this.#tried.add(key);
      if (await followVersionAdvice(this.#world, context.advice.message, () => this.#pullsFirst())) return;
      for (const action of actions) if (!(await this.#perform(action, context))) break;
      if (actions !== context.advice.remedy?.actions) await this.#declareMembersLost(context);
      if (this.situation !== before) return;
    }
  }

  /** The fallback for etcd members that match no host powers them off. Only its message says to list their names too. */
  async #declareMembersLost({ advice, actions }: Context): Promise<void> {
    if (!advice.message.includes('add those names to fleet_role_lost_hosts') || this.#pullsFirst()) return;
    const names = actions.flatMap((each) => (each.kind === 'power-off' ? each.host : []));
    const { inventory } = this.#world;
    if (names.some((name) => !inventory.lost?.includes(name)))
      await this.#world.commit(names.reduce(withLost, inventory));
  }

  /** A failed run shows the k3s log of the host, and says to fix the cause. */
  async run(command: Command): ReturnType<World['run']> {
    const world = this.#world;
    const run = await world.run(command);
    for (const name of run.failures.flatMap((each) => stepOf(each)?.host ?? []))
      if (machineOf(world.state, name).crashes) this.#change(`fix ${name}`, repair(world.state, name));
    // The report of a failed upgrade has choices of its own.
    if (run.plan.failedUpgrade === undefined) for (const { reason } of run.failures) putReleaseBack(world, reason);
    // A server's release has to work in both roles, so the operator corrects what has broken it on that agent.
    const { host, restored } = run.plan.failedUpgrade ?? {};
    if (restored && world.state.breaksOnlyAgents && world.inventory.servers.includes(host))
      this.#change('fix the error in the log', { ...world.state, brokenRelease: undefined });
    // A join URL that does not answer makes the operator check the addresses, as the same words in a refusal do.
    if (world.state.routes !== undefined && run.failures.some(({ reason }) => reason.includes('node_address')))
      this.#change('correct the addresses', { ...world.state, routes: undefined });
    // The operator's playbook has installed the declared release on a node whose restart was unfinished.
    if (run.plan.refusals.some(({ message }) => message.includes('To accept this version and continue')))
      await world.run({ ...command, ignorePreflight: ['version-skew'] });
    if (run.plan.cluster.problems.some(({ code }) => code === 'new-first-server'))
      await this.#keepFirstServer(run.plan.base ?? undefined);
    world.state = quiesce(world.state);
    return run;
  }

  /** An inventory error has no structured remedy. This one says to list one of the base commit's servers first. */
  #keepFirstServer(commit: string | undefined): Promise<boolean> {
    const world = this.#world;
    const { servers, agents } = world.inventory;
    const base = world.history.inventory(commit);
    const first = servers.find((name) => base.servers.includes(name));
    if (first !== undefined) return world.commit({ servers: [...new Set([first, ...servers])], agents });
    const others = [...agents, ...servers].filter((name) => !base.servers.includes(name));
    return world.commit({ servers: base.servers, agents: others }, commit);
  }

  /** git rejects the push of an edit from a clone that is behind, and after the pull the operator starts again. */
  #pullsFirst(): boolean {
    const { history, story } = this.#world;
    if (history.head === history.tip) return false;
    story.push('The push is rejected.');
    for (const command of ['pull', 'switch']) history.git([command]);
    return true;
  }

  /** Returns whether the remedy's next action applies. */
  #perform(action: RemedyAction, context: Context): boolean | Promise<boolean> {
    if (['declare', 'move'].includes(action.kind) && this.#pullsFirst()) return false;
    const perform = this.#actions[action.kind] as Handler<RemedyAction> | undefined;
    if (perform === undefined) throw new Error(`The model's operator cannot follow the remedy ${action.kind}.`);
    return perform(action, context);
  }

  readonly #actions: { readonly [K in RemedyAction['kind']]: Handler<RemedyAction & { kind: K }> } = {
    apply: (action, context) => this.#runAndFollow(action, context),
    rejoin: (action, context) => this.#runAndFollow(action, context),
    recover: (action, context) => this.#runAndFollow(action, context),
    maintenance: (action, context) => this.#runAndFollow(action, context),
    uncordon: (action, context) => this.#runAndFollow(action, context),
    drain: (action, context) => this.#runAndFollow(action, context),
    git: ({ args }) => {
      this.#world.story.push(`git ${args.join(' ')}`);
      this.#world.history.git(args);
      return true;
    },
    status: () => true,
    wait: () => true,
    enable: () => true,
    'purge-keys': () => true,
    manual: (_action, { advice, actions }) => {
      if (advice.code !== 'stray-recovery' && actions.some(({ kind }) => kind === 'remove-files'))
        return this.#recognisesForeignHosts(actions);
      if (advice.code === 'new-first-server') return this.#keepFirstServer(this.#world.appliedCommit);
      if (advice.code === 'two-identities') return this.#chooseCluster(advice);
      if (advice.message.includes("add the cluster's servers to the inventory"))
        return this.#pullsFirst() || this.#declareVoters();
      if (advice.code === 'stray-recovery') return this.#recognisesStrayFiles(advice);
      if (advice.message.includes('node_address') && this.#world.state.routes !== undefined)
        return this.#change('correct the addresses', { ...this.#world.state, routes: undefined });
      const taken = /another machine.* runs as node (\S+)\./.exec(advice.message)?.[1];
      const mayRenameHost = advice.message.includes('rename one of the two');
      if (taken !== undefined) return (mayRenameHost && this.#correctNames(advice)) || this.#renameHolder(taken);
      const isAboutNames =
        advice.code === 'unknown-node' || /hostname changed|but the cluster has it as/.test(advice.message);
      return isAboutNames
        ? this.#correctNames(advice) || this.#confirmName(advice)
        : this.#recognisesDatastores(actions);
    },
    reconnect: ({ host }, { advice }) => {
      const { state } = this.#world;
      const machine = machineAt(state, this.#hostCalled(host));
      const isMisaddressed = machine !== this.#hostCalled(host) && machineOf(state, machine).at === 'dead';
      if (isMisaddressed && advice.message.includes('correct its ansible_host'))
        return this.#change('correct the addresses', { ...state, routes: undefined });
      // Where the message offers nothing else, the operator looks into the host key, and finds the other device.
      if (machineOf(state, machine).death === 'other host key' && advice.remedy?.fallback === undefined)
        return this.#change(`free the address of ${machine}`, powerOff(state, machine));
      // For a host that has been given up, a stopped engine is the error that the message says to fix.
      return this.#reconnect(machine, advice.message.includes(`The Docker engine on ${host} is`));
    },
    'power-off': (action, { advice }) => {
      const { state } = this.#world;
      // The member may run on another machine than the one at the host's address.
      const member = advice.message.includes('still talks')
        ? votersOf(state, 0).find(({ host }) => nodeNameOf(state, host) === action.host)
        : undefined;
      const host = member?.host ?? machineAt(state, this.#hostCalled(action.host));
      if (machineOf(state, host).at !== 'dead') this.#poweredOff.add(host);
      return this.#change(`power-off ${host}`, powerOff(state, host));
    },
    install: ({ host }, { advice }) => {
      const { state, inventory } = this.#world;
      // Unless the advice names the inventory to use, the clone may be one in which the host is the first server.
      if (hasData(state) && !/only from (?:the )?commit/.test(advice.message)) {
        const fromOldClone = playbook(state, { servers: [machineAt(state, host)], agents: [] });
        checkNoSecondCluster(state, fromOldClone, `the advice install ${host}, followed from an old clone`);
      }
      // The playbook connects to the same addresses as fleet-role.
      const at = (names: readonly string[]) => names.map((name) => machineAt(state, name));
      const reached = {
        servers: at(inventory.servers),
        agents: at(inventory.agents),
        version: declaredFor(inventory, host),
      };
      return this.#change(`install ${host}`, playbook(state, reached, at([host])));
    },
    declare: (_action, { actions, advice }) => {
      const roles = actions.flatMap((each) =>
        each.kind === 'declare' ? [[this.#hostCalled(each.host), each.role]] : [],
      );
      const lost = actions.flatMap((each) => (each.kind === 'declare' && each.lost ? each.host : []));
      return this.#declare(Object.fromEntries(roles), /permanently lost, [^.]*_node_name/.test(advice.message), lost);
    },
    move: ({ host, to, lost }) => {
      const { inventory } = this.#world;
      const roles: Roles = { ...(inventory.servers.includes(host) && { [host]: 'agent' }), [to]: 'server' };
      const moved = withRoles(inventory, roles);
      return this.#world.commit(lost ? withLost(moved, host) : moved);
    },
    start: this.#onHost(start),
    stop: this.#onHost((state, host, role) => stop(state, host, [role])),
    restart: this.#onHost(restart),
    'read-log': this.#onHost((state, host, role) =>
      machineOf(state, host).crashes === role ? repair(state, host) : state,
    ),
    'create-container': this.#onHost(createContainer),
    'start-services': this.#onHost((state, host) => withMachine(state, host, { lacksServices: false })),
    'start-engine': ({ host }) => this.#reconnect(machineAt(this.#world.state, host), true),
    'remove-guards': this.#onHost((state, host) => {
      const { guarded, lacksGuards } = machineOf(state, host);
      return withMachine(state, host, { ...UNMANAGED, guarded, lacksGuards });
    }),
    'set-hostname': this.#onHost((state, host, role, command) => {
      const renamed = withMachine(state, host, { hostname: /set-hostname (\S+)/.exec(command)?.[1] });
      return command.includes('restart') ? restart(renamed, host, role) : renamed;
    }),
    'remove-files': this.#onHost((state, host, _role, command) =>
      command.includes(' cluster') && machineOf(state, host).written !== FOREIGN
        ? state
        : withMachine(state, host, {
            ...(command.includes('recovered') && { record: null }),
            ...(command.includes(' cluster') && { written: null, wasOnSqlite: undefined }),
            ...(command.includes('recovering') && { marker: null }),
          }),
    ),
    'undo-migration': this.#onHost((state, host) => undoMigration(stop(state, host, ['server']), host)),
    'delete-node': this.#onHost((state) => state),
    // The model has no pods or volumes.
    'delete-pods': () => true,
    'move-volumes': () => true,
    'scale-dns': () => true,
    'save-snapshot': this.#onHost((state) => state),
    'create-directory': this.#onHost((state) => state),
  };

  /** A message gives the node name of a machine that is tied to no host. The operator knows which machine that is. */
  #hostCalled(name: string): string {
    const { state } = this.#world;
    if (name in state.machines) return name;
    return (
      machineNamed(state, name) ?? Object.keys(state.machines).find((each) => nodeNameOf(state, each) === name) ?? name
    );
  }

  #onHost(effect: (state: State, host: string, role: Role, command: string) => State): Handler<HostCommand> {
    return ({ kind, host, role, command }, { advice }) => {
      const { state } = this.#world;
      const machine = machineAt(state, host);
      // Removing files needs only SSH, which still answers while the Docker engine does not.
      const { engine, death } = machineOf(state, machine);
      const needsNoEngine = kind === 'remove-files' && (engine !== undefined || death === 'broken engine');
      if (!isOperable(state, machine) && !needsNoEngine) return false;
      const after = effect(state, machine, role, command);
      if (hasQuorum(state, 0) && !hasQuorum(after, 0) && !/quorum|API/.test(advice.message))
        throw new Violation('lost quorum', `the advice ${kind} ${host} costs quorum without a warning`);
      return this.#change(`${kind} ${host}`, after);
    };
  }

  async #runAndFollow(command: Command, { advice, actions, depth, isFirst }: Context): Promise<boolean> {
    // To skip a preflight check is to accept its harm, which the operator does only for an advised downgrade.
    if ('ignorePreflight' in command && !['maintenance-pending', 'version-skew'].includes(advice.code)) return false;
    // The command line accepts only a declared server.
    const needsServer = command.kind === 'rejoin' || (command.kind === 'recover' && !command.abandon);
    if (needsServer && !this.#world.inventory.servers.includes(command.host)) return false;
    const { isStale: wasStale, appliedCommit } = this.#world;
    const outcome = await this.run(command);
    const { succeeded, plan } = outcome;
    if (wasStale) this.#world.judge(checkNothingUndone, command, outcome);
    // An action ahead of the command, such as waking a machine, may have failed or have brought a new fault to light.
    // An apply that records its commit has done what it was advised for, even if its upgrade is then refused.
    const hasRecorded = this.#world.appliedCommit !== appliedCommit;
    if (isFirst && actions[0] === command && !hasRecorded) this.#world.judge(checkNotRedirected, command, outcome);
    if (!succeeded && depth < MAX_DEPTH) await this.follow(plan.refusals, depth + 1);
    return succeeded;
  }

  /** A cluster that was running behind the partition, or until its engine stopped, is not one that this advice started. */
  #reconnect(host: string, startsEngine = false): true {
    const world = this.#world;
    const { at, engine } = machineOf(world.state, host);
    const applies =
      engine === undefined ? !startsEngine && (at === 'cut' || this.#poweredOff.delete(host)) : startsEngine;
    if (!applies) return true;
    world.story.push(`${startsEngine ? 'start-engine' : 'reconnect'} ${host}`);
    world.state = quiesce(reconnect(world.state, host));
    return true;
  }

  /** fleet-role leaves the choice between two clusters to the operator, who knows which one has the data. */
  #chooseCluster({ message }: Advice): boolean {
    const { state } = this.#world;
    const answersSsh = (name: string) => isOperable(state, name) || machineOf(state, name).death !== undefined;
    const isNamedLeftover = (name: string) =>
      message.includes(`does not list ${name}`) && hasUnlistedMember(state, name);
    const wrong = Object.entries(state.machines).flatMap(([name, { data }]) =>
      data !== null && (data.cluster !== 0 || isNamedLeftover(name)) && answersSsh(name) ? name : [],
    );
    const movesData = /move server\/db.* aside/.test(message);
    // On a machine with a failed disk, the only way to stop k3s for good is to power it off.
    const discard = (before: State, name: string) =>
      isOperable(before, name)
        ? withMachine(stop(before, name, ['server']), name, movesData ? { data: null, tombstone: false } : {})
        : powerOff(before, name);
    return wrong.length > 0 && this.#change(`give up the cluster on ${wrong}`, wrong.reduce(discard, state));
  }

  /** The operator knows each machine's address and node name, and restores them on the hosts that the message names. */
  #correctNames({ hosts }: Advice): boolean {
    const { state } = this.#world;
    if (hosts.some((host) => machineAt(state, host) !== host))
      return this.#change('correct the addresses', { ...state, routes: undefined });
    const isShared = (name: string) =>
      Object.keys(state.machines).some(
        (other) => other !== name && hostnameOf(state, other) === hostnameOf(state, name),
      );
    // Another server may have joined under the machine's original name, and a member cannot be renamed.
    const unusedName = (name: string, original = originalNameOf(state, name)) =>
      votersOf(state, 0).some(({ host }) => nodeNameOf(state, host) === original) ? `${original}-new` : original;
    const rightName = (name: string) =>
      isShared(name) && !state.clusters[0]?.some(({ host }) => host === name)
        ? unusedName(name)
        : nodeNameOf(state, name);
    const wrong = hosts.filter((name) => isOperable(state, name) && hostnameOf(state, name) !== rightName(name));
    const restore = (before: State, name: string) => {
      const renamed = withMachine(before, name, { hostname: rightName(name) });
      return isActive(machineOf(before, name).agent) ? restart(renamed, name, 'agent') : renamed;
    };
    return wrong.length > 0 && this.#change(`restore the hostname of ${wrong}`, wrong.reduce(restore, state));
  }

  /** The operator declares a node name that the message asks about, if the machine really has it. */
  async #confirmName({ message }: Advice): Promise<boolean> {
    const { state, inventory } = this.#world;
    const [, host, node] = /If (\S+) really is node (\S+), set/.exec(message) ?? [];
    if (host === undefined || nodeNameOf(state, host) !== node || this.#pullsFirst()) return false;
    return this.#world.commit({ ...inventory, nodeNames: { ...inventory.nodeNames, [host]: node } });
  }

  /** The message gives the address of the machine that has registered under this name. */
  #renameHolder(node: string): boolean {
    const { state } = this.#world;
    const holder = machineNamed(state, node);
    if (holder === undefined || !isOperable(state, holder)) return false;
    return this.#change(
      `rename ${holder}`,
      restart(withMachine(state, holder, { hostname: originalNameOf(state, holder) }), holder, 'agent'),
    );
  }

  /** The operator knows where the cluster runs, even if an edit has deleted those hosts. */
  #declareVoters(): Promise<boolean> {
    const voters = votersOf(this.#world.state, 0);
    return this.#declare(Object.fromEntries(voters.map(({ host }) => [host, 'server'])));
  }

  /** The operator knows which machines came from another cluster. */
  #recognisesForeignHosts(actions: readonly RemedyAction[]): boolean {
    const { state } = this.#world;
    return actions.some(
      (each) => each.kind === 'remove-files' && machineOf(state, machineAt(state, each.host)).written === FOREIGN,
    );
  }

  /** The operator knows which recoveries were drills, and whether a server still holds the cluster that a real one made. */
  #recognisesStrayFiles({ hosts, message }: Advice): boolean {
    const { state, inventory } = this.#world;
    const drill = /If the datastore on (\S+) is from a drill/.exec(message)?.[1];
    const machine = drill === undefined ? undefined : machineAt(state, drill);
    if (machine !== undefined && holdsDrill(state, machine))
      this.#change(
        `give up the drill on ${machine}`,
        withMachine(stop(state, machine, ['server']), machine, { data: null }),
      );
    const files = hosts.map((host) => machineOf(state, machineAt(state, host)));
    const isDrill = files.some(({ record, marker }) => [record, marker].some((each) => each?.snapshot === DRILL));
    // An abandoned recovery may have undone its reset while a host with its record was away.
    const wasReset = files.some(({ record }) => record != null) && (state.original ?? 0) !== 0;
    return isDrill || !wasReset || !hasData(state) || hasData(state, { ...inventory, agents: [] });
  }

  /** The operator knows whether the hosts that the advice would make servers again have the cluster's data. */
  #recognisesDatastores(actions: readonly RemedyAction[]): boolean {
    const hosts = actions.flatMap((each) => (each.kind === 'declare' && each.role === 'server' ? each.host : []));
    const { state } = this.#world;
    return hosts.length > 0 && hosts.every((name) => machineOf(state, machineAt(state, name)).data?.cluster === 0);
  }

  #change(label: string, changed: State): true {
    const world = this.#world;
    const after = quiesce(changed);
    world.story.push(label);
    checkNoSecondCluster(world.state, after, `the advice ${label}`);
    checkDataKept(world.state, after, `the advice ${label}`);
    world.state = after;
    return true;
  }

  /**
   * If the edit is rejected, one more host keeps the server count odd, preferably by keeping the role that it has. With
   * `namesLostHosts`, the edit also declares the node names of those machines that are lost.
   */
  async #declare(roles: Roles, namesLostHosts = false, declaredLost: readonly string[] = []): Promise<boolean> {
    const { state, inventory: current } = this.#world;
    const { servers, agents } = current;
    if (Object.keys(roles).some((name) => !(name in state.machines))) return false;
    const lost = Object.keys(roles).filter((name) => namesLostHosts && machineOf(state, name).at === 'dead');
    const nodeNames = Object.fromEntries(lost.map((name) => [name, nodeNameOf(state, name)]));
    const named = lost.length === 0 ? current : { ...current, nodeNames: { ...current.nodeNames, ...nodeNames } };
    // Only a name that is added since the last applied commit counts, so the advice is to list an older one once more.
    const applied = this.#world.history.inventory(this.#world.appliedCommit);
    const count = ({ lost = [] }, name: string) => lost.filter((each) => each === name).length;
    const added = declaredLost.filter((name) => count(named, name) <= count(applied, name));
    const inventory = added.length === 0 ? named : { ...named, lost: [...(named.lost ?? []), ...added] };
    if (JSON.stringify(withRoles(inventory, roles)) === JSON.stringify(current)) return true;
    const isUp = (name: string) => machineOf(state, name).at === 'up';
    const isVoter = (name: string) => votersOf(state, 0).some(({ host }) => host === name);
    const others = [...agents, ...Object.keys(state.machines)].filter((name) => !servers.includes(name) && isUp(name));
    const as = (role: Roles[string], names: readonly string[]) => names.map((name) => ({ [name]: role }));
    // Before adoption, an apply promotes no host.
    const prefersFewer = Object.values(roles).includes('server') || !this.#world.isAdopted;
    const partners: readonly Roles[] = [
      {},
      ...as('server', others.filter(isVoter)),
      ...as('agent', prefersFewer ? servers.filter((name) => !isVoter(name)) : []),
      ...as('server', others),
      ...as('agent', [...servers.filter((name) => !isUp(name) || !isVoter(name)), ...servers.toReversed()]),
    ];
    for (const partner of partners) {
      const edited = withRoles(inventory, { ...partner, ...roles });
      // The partner is the operator's own choice, so one that has been tried is not chosen again.
      const key = JSON.stringify([edited.servers.toSorted(), edited.agents.toSorted(), edited.lost]);
      if (Object.keys(partner).length > 0 && this.#edits.has(key)) continue;
      this.#edits.add(key);
      if (edited.servers.length > 0 && (await this.#world.commit(edited))) return true;
    }
    return false;
  }
}
