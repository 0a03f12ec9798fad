import { assertNever } from '../../src/errors.js';
import type { HostCommand, Remedy, RemedyAction } from '../../src/operations/remedy.js';
import { playbook, powerOff, reconnect, repair, restart, stop } from './events.js';
import { machineOf, quiesce, type State, start, UNMANAGED, votersOf, withMachine } from './fleet.js';
import { type Roles, withRoles } from './history.js';
import { checkNoSecondCluster, Violation } from './oracles.js';
import type { Command, World } from './world.js';

interface Advice {
  readonly code: string;
  readonly message: string;
  readonly remedy?: Remedy | undefined;
}

const MAX_ROUNDS = 25;

/**
 * Follows fleet-role's remedies, and has no ideas of its own, until the status is healthy and an apply succeeds.
 * @throws Violation if the advice runs out, goes in circles or does harm.
 */
export async function followAdvice(world: World): Promise<void> {
  const operator = new Operator(world);
  const { lastRun, history } = world;
  if (lastRun?.state === world.state && lastRun.head === history.head) await operator.follow(lastRun.plan.refusals);
  for (let round = 1; ; round++) {
    world.state = quiesce(world.state);
    const { healthy, problems } = await world.status();
    const before = operator.situation;
    const run = healthy ? await operator.run({ kind: 'apply' }) : null;
    if (run?.succeeded) return;
    const advice = run?.plan.refusals ?? problems.filter(({ severity }) => severity === 'error');
    await operator.follow(advice);
    if (round < MAX_ROUNDS && operator.situation !== before) continue;
    world.story.push(...advice.map(({ code, message }) => `${code}: ${message}`));
    throw new Violation('dead end', [...new Set(advice.map(({ code }) => code))].join(', '));
  }
}

class Operator {
  readonly #world: World;
  /** No remedy is tried twice in one situation. */
  readonly #tried = new Set<string>();

  /** Machines that the operator turned off, and can therefore turn on again. */
  readonly #poweredOff = new Set<string>();

  constructor(world: World) {
    this.#world = world;
  }

  get situation(): string {
    const { state, inventory } = this.#world;
    // Each recovery run writes its own name to the markers, which is no progress.
    return JSON.stringify([state.machines, state.clusters, state.nodes, inventory]).replace(/"run \d+"/g, '');
  }

  /** Works through the advice in order, until something changes. */
  async follow(advice: readonly Advice[], depth = 0): Promise<void> {
    const before = this.situation;
    const remedies = advice.flatMap(({ remedy }) => remedy ?? []);
    for (const actions of [...remedies.map((each) => each.actions), ...remedies.map((each) => each.fallback ?? [])]) {
      const key = JSON.stringify(actions) + before;
      if (this.#tried.has(key)) continue;
      this.#tried.add(key);
      for (const action of actions) if (!(await this.#perform(action, actions, depth))) break;
      if (this.situation !== before) return;
    }
  }

  /** A failed run shows the k3s log of the host, and says to fix the cause. */
  async run(command: Command): ReturnType<World['run']> {
    const world = this.#world;
    const run = await world.run(command);
    for (const name of run.failures.flatMap(({ step }) => step?.host ?? []))
      if (machineOf(world.state, name).crashes) this.#change(`fix ${name}`, repair(world.state, name));
    // An inventory error has no structured remedy. This one says to list one of the base commit's servers first.
    if (run.plan.cluster.problems.some(({ code }) => code === 'new-first-server')) {
      const { servers, agents } = world.inventory;
      const base = world.history.inventory(run.plan.base ?? undefined);
      const first = servers.find((name) => base.servers.includes(name));
      if (first !== undefined) await world.commit({ servers: [...new Set([first, ...servers])], agents });
      else {
        const others = [...agents, ...servers].filter((name) => !base.servers.includes(name));
        await world.commit({ servers: base.servers, agents: others }, run.plan.base ?? undefined);
      }
    }
    world.state = quiesce(world.state);
    return run;
  }

  /** Returns whether the remedy's next action applies. */
  async #perform(action: RemedyAction, all: readonly RemedyAction[], depth: number): Promise<boolean> {
    const world = this.#world;
    switch (action.kind) {
      case 'apply':
      case 'rejoin':
      case 'recover': {
        // The command line accepts only a declared server.
        if ('host' in action && !action.abandon && !world.inventory.servers.includes(action.host)) return false;
        const { succeeded, plan } = await this.run(action);
        if (!succeeded && depth < 5) await this.follow(plan.refusals, depth + 1);
        return succeeded;
      }
      case 'status':
      case 'wait':
      case 'enable':
        return true;
      case 'manual':
        return false;
      case 'reconnect':
        // A cluster that was running behind the partition is not one that this advice started.
        if (machineOf(world.state, action.host).at === 'cut' || this.#poweredOff.delete(action.host)) {
          world.story.push(`reconnect ${action.host}`);
          world.state = quiesce(reconnect(world.state, action.host));
        }
        return true;
      case 'power-off':
        if (machineOf(world.state, action.host).at !== 'dead') this.#poweredOff.add(action.host);
        return this.#change(`power-off ${action.host}`, powerOff(world.state, action.host));
      case 'install':
        return this.#change(`install ${action.host}`, playbook(world.state, world.inventory, [action.host]));
      case 'declare':
        return this.#declare(
          Object.fromEntries(all.flatMap((each) => (each.kind === 'declare' ? [[each.host, each.role]] : []))),
        );
      default:
        if (machineOf(world.state, action.host).at !== 'up') return false;
        return this.#change(`${action.kind} ${action.host}`, runOnHost(world.state, action));
    }
  }

  #change(label: string, changed: State): true {
    const world = this.#world;
    const after = quiesce(changed);
    world.story.push(label);
    checkNoSecondCluster(world.state, after, `the advice ${label}`);
    world.state = after;
    return true;
  }

  /** If the edit is rejected, one more host keeps the server count odd, preferably by keeping the role that it has. */
  async #declare(roles: Roles): Promise<boolean> {
    const { state, inventory } = this.#world;
    const { servers, agents } = inventory;
    if (JSON.stringify(withRoles(inventory, roles)) === JSON.stringify(inventory)) return true;
    const isUp = (name: string) => machineOf(state, name).at === 'up';
    const isVoter = (name: string) => votersOf(state, 0).some(({ host }) => host === name);
    const others = [...agents, ...Object.keys(state.machines)].filter((name) => !servers.includes(name) && isUp(name));
    const as = (role: Roles[string], names: readonly string[]) => names.map((name) => ({ [name]: role }));
    const partners: readonly Roles[] = [
      {},
      ...as('server', others.filter(isVoter)),
      ...as('agent', Object.values(roles).includes('server') ? servers.filter((name) => !isVoter(name)) : []),
      ...as('server', others),
      ...as('agent', [...servers.filter((name) => !isUp(name) || !isVoter(name)), ...servers.toReversed()]),
    ];
    for (const partner of partners) {
      const edited = withRoles(inventory, { ...partner, ...roles });
      if (edited.servers.length > 0 && (await this.#world.commit(edited))) return true;
    }
    return false;
  }
}

function runOnHost(state: State, { kind, host, role }: HostCommand): State {
  const { guarded, lacksGuards } = machineOf(state, host);
  switch (kind) {
    case 'start':
      return start(state, host, role);
    case 'stop':
      return stop(state, host, [role]);
    case 'restart':
      return restart(state, host, role);
    case 'read-log':
      return machineOf(state, host).crashes === role ? repair(state, host) : state;
    case 'remove-guards':
      return withMachine(state, host, { ...UNMANAGED, guarded, lacksGuards });
    case 'save-snapshot':
    case 'create-directory':
      return state;
    default:
      return assertNever(kind);
  }
}
