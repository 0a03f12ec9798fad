import type { Host } from '../fleet/fleet.js';
import { versionsDiffer } from '../fleet/k3s-version.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { Refusal } from '../operations/refusal.js';
import { APPLY, type FleetRoleCommand } from '../operations/remedy.js';
import { type Step, stopsIdleService } from '../operations/step.js';
import {
  displacesPods,
  isPrerequisite,
  matchesAny,
  restartsService,
  type StepSelector,
  startsService,
} from '../operations/step-properties.js';
import { absenceOf } from '../state/absence.js';
import { awaitedReplacements } from '../state/dead-servers.js';
import { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isBareServer } from '../state/host-facts.js';
import { maintenanceOf } from '../state/maintenance.js';
import type { NodeChange } from '../state/node-changes.js';
import { isMaintenance, runOf } from '../state/run.js';
import type { ClusterState } from '../state/state.js';
import type { DisruptedNode } from '../state/workloads.js';

/** The hosts that a plan affects, grouped as the preflight checks need them. */
export class Scope {
  readonly facts: Facts;
  readonly steps: readonly Step[];
  readonly refusals: readonly Refusal[];
  /** The hosts that are drained, stopped, started or removed. */
  readonly changing: readonly HostFacts[];
  /** The hosts that join etcd. */
  readonly joining: readonly HostFacts[];
  /** The healthy servers, including those that leave later in the plan. */
  readonly servers: readonly HostFacts[];
  readonly #stepsByHost: ReadonlyMap<string, readonly Step[]>;

  constructor(state: ClusterState, plan: { readonly steps: readonly Step[]; readonly refusals: readonly Refusal[] }) {
    this.facts = new Facts(state);
    this.steps = plan.steps;
    this.refusals = plan.refusals;
    this.#stepsByHost = Map.groupBy(plan.steps, ({ host }) => host);
    const { hosts } = this.facts;
    this.changing = hosts.filter((host) => this.has(host, displacesPods, startsService, 'confirm-removed'));
    this.joining = this.changing.filter(
      (host) => this.has(host, 'await-voter') && (!host.isMember || host.needsRejoin),
    );
    this.servers = hosts.filter((host) => host.isHealthyVoter || (host.isOnSqlite && isRunning(host, 'server')));
  }

  stepsOf({ name }: HostFacts): readonly Step[] {
    return this.#stepsByHost.get(name) ?? [];
  }

  /** Whether the plan has any such step for the host. */
  has(host: HostFacts, ...selectors: readonly StepSelector[]): boolean {
    return this.stepsOf(host).some((step) => matchesAny(step, selectors) && !stopsIdleService(step));
  }

  /** The command of this run. Undefined for one that runs the operator's own, which may have secrets. */
  get command(): FleetRoleCommand | undefined {
    const { state } = this.facts;
    const run = runOf(state);
    const { forceUnreachable, allowRollback, ignorePreflight = [], rollout, rolloutAgents } = state.intent;
    const switches = {
      ...(rollout && { rollout }),
      ...(rolloutAgents && { rolloutAgents }),
      ...(forceUnreachable && { forceUnreachable }),
      ...(allowRollback && { allowRollback }),
      ...(ignorePreflight.length > 0 && { ignorePreflight }),
    };
    if (run.kind === 'rejoin' || run.kind === 'drain' || run.kind === 'uncordon')
      return { kind: run.kind, host: run.host ?? '', ...switches };
    if (run.kind !== 'maintenance') return { ...APPLY, ...switches };
    const { mode, host, usesCommand } = run.request;
    return usesCommand ? undefined : { kind: 'maintenance', mode, ...(host !== null && { host }), ...switches };
  }

  /** The servers whose turn is over, in a restart of the whole cluster. A command may leave k3s running. */
  get restartedServers(): readonly HostFacts[] {
    const request = this.facts.state.intent.maintenance;
    if (request === undefined || COMMANDS[request.mode].upgrades || request.host !== null || request.usesCommand)
      return [];
    const record = maintenanceOf(this.facts);
    return this.servers.filter(({ name }) => record?.finished.includes(name));
  }

  /** A restart must not upgrade a node in passing. An apply's repair starts any version that suits the servers. */
  keepsVersion(host: HostFacts): boolean {
    return this.facts.state.intent.maintenance !== undefined || (host.isInService && this.has(host, restartsService));
  }

  /**
   * The peer that a `prepare-service` step derives its configuration from. If that peer gets the role only during this
   * plan, its own template stands in for it.
   */
  templateOf(step: Step & { readonly action: 'prepare-service' }): Host | null {
    const earlier = this.steps
      .slice(0, this.steps.indexOf(step))
      .filter((each) => each.action === 'prepare-service')
      .find(({ host, role, toEtcd }) => host === step.like && role === step.role && !toEtcd);
    if (earlier !== undefined) return this.templateOf(earlier);
    return this.facts.hosts.find(({ name }) => name === step.like)?.host ?? null;
  }

  /** In the order of the steps. */
  get nodeChanges(): readonly NodeChange[] {
    return this.steps.flatMap((step) => this.#changeOf(step) ?? []);
  }

  #changeOf(step: Step): NodeChange | null {
    if (step.action !== 'sync-taints' && step.action !== 'sync-labels' && step.action !== 'start-service') return null;
    const host = this.facts.hosts.find(({ name }) => name === step.host);
    const node = host?.host.nodeName ?? step.host;
    if (step.action === 'sync-taints') return { node, add: step.add, remove: step.remove };
    if (step.action !== 'start-service') return { node, labels: step };
    return host?.node?.hasServerMetadata === (step.role === 'server') ? null : { node, role: step.role };
  }

  get disruptedNodes(): readonly DisruptedNode[] {
    const changesAt = this.steps.flatMap((step, index) => (this.#changeOf(step) === null ? [] : index));
    const countEarlierChanges = ({ name }: HostFacts): number => {
      const turn = this.steps.findIndex((step) => step.host === name && displacesPods(step));
      return changesAt.filter((index) => index < turn).length;
    };
    const isNewRelease = (step: Step): boolean =>
      'version' in step && this.servers.every(({ node }) => versionsDiffer(node?.version ?? '', step.version ?? ''));
    const down = this.facts.hosts.filter(({ node }) => node?.ready === false);
    const deadNodesAt = ({ name }: HostFacts): readonly string[] => {
      if (down.length === 0) return [];
      const earlier = this.steps.slice(
        0,
        this.steps.findIndex((step) => step.host === name && displacesPods(step)),
      );
      // Their pods return when k3s starts, and are replaced when the Node is deleted.
      const released = earlier.filter((step) => matchesAny(step, [startsService, 'await-ready', 'delete-node']));
      return down.flatMap(({ host }) =>
        released.some((step) => step.host === host.name) ? [] : (host.nodeName ?? []),
      );
    };
    return this.changing
      .filter((host) => host.node !== null && this.has(host, displacesPods))
      .map((host) => ({
        host: host.name,
        node: host.host.nodeName ?? host.name,
        isDrained: this.has(host, 'drain'),
        keepsPods: this.stepsOf(host).some((step) => 'keepsPods' in step),
        keepsDns: this.stepsOf(host).some((step) => 'keepsDns' in step),
        podsSurvive:
          host.runsUnderSystemd &&
          !this.has(host, 'run-command', 'take-out', 'delete-node', (step) => 'stopsPods' in step),
        upgradesServer: host.desiredRole === 'server' && this.stepsOf(host).some(isNewRelease),
        earlierChanges: countEarlierChanges(host),
        isRemoved: this.has(host, 'delete-node'),
        deadNodes: deadNodesAt(host),
      }));
  }

  /**
   * Whether the host's steps finish or revert a half-done change, restore a stopped node or remove a failed server.
   * Blocking them would protect nothing, and would leave the node or its etcd member out of service.
   */
  isRepair(host: HostFacts): boolean {
    const { current, node, member, desiredRole } = host;
    if (this.facts.state.intent.maintenance !== undefined)
      return (
        maintenanceOf(this.facts)?.active?.host === host.name && !(host.isInService && this.has(host, displacesPods))
      );
    if (isMaintenance(this.facts.state.intent)) return !this.has(host, 'take-out');
    if (current === null) return absenceOf(this.facts, host)?.reason === 'lost';
    if (host.isSuperseded || isBareServer(host)) return true;
    if (host.hasFenceFile && (node !== null || host.isMember)) return true;
    // A second cluster keeps out the runs that would clear the check, so it is stopped even if its server cannot join.
    if (this.facts.members.servesForeignCluster(host.name) && !this.has(host, 'await-voter')) return true;
    if (host.needsRejoin) return false;
    // A server whose k3s still runs has pods and volumes to lose, so only its removal counts as a repair.
    if (host.isMember && !host.isHealthyVoter && host.unknownReadiness === null)
      return host.needsMemberRemoval || !host.isSteady || !this.has(host, displacesPods);
    if (host.isCordonedByUs && !isRunning(host)) return true;
    // A promotion that has not joined, or a server whose member was removed.
    if (member === 'none' && current.roleFile === 'server' && node !== null) return true;
    // A server that waits to join must stop before an unhealthy member can be removed.
    if (member === 'none' && host.isUp('server')) return true;
    if (desiredRole === 'agent' && host.runningRole === 'agent' && !host.isInService) return true;
    if (this.has(host, displacesPods) && host.runningRole !== null) return false;
    return desiredRole === 'agent' ? this.has(host, 'start-service', 'uncordon') : this.#onlyCompletes(host);
  }

  /**
   * An interrupted promotion has stopped the host's container, so nothing can be measured there. The run that stopped it
   * has made the checks, and the operator could not act on a warning that they are missing now.
   */
  isStoppedForChange(host: HostFacts): boolean {
    return host.hasFenceFile && host.isUnverified && !canProbe(host);
  }

  #onlyCompletes(host: HostFacts): boolean {
    return !this.has(host, displacesPods, 'await-voter') && this.has(host, 'uncordon', 'cancel-removal');
  }

  /** The hosts whose steps may run although a check blocks the plan. */
  get repairedHosts(): readonly string[] {
    // The refusal for a server without k3s says that this run has fenced it, which may take nothing but the guards.
    const hasOwnSteps = (host: HostFacts): boolean =>
      this.stepsOf(host).some((step) => !isPrerequisite(step) || isBareServer(host));
    return this.facts.hosts
      .filter((host) => hasOwnSteps(host) && this.isRepair(host) && awaitedReplacements(this.facts, host).length === 0)
      .map(({ name }) => name);
  }
}

/** Whether k3s has started, in the given role or in either. */
export function isRunning(host: HostFacts, role = host.runningRole): boolean {
  return role !== null && host.service(role)?.state === 'running';
}

/** A Compose host is probed inside a k3s container, because its network and volumes may differ from the machine's. */
export function canProbe(host: HostFacts): boolean {
  const services = [host.service('server'), host.service('agent')];
  return services.some((each) => each?.program !== undefined || each?.state === 'running' || each?.state === 'held');
}
