import type { Host } from '../fleet/fleet.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { Refusal } from '../operations/refusal.js';
import { APPLY, type FleetRoleCommand, type Switches } from '../operations/remedy.js';
import type { Step } from '../operations/step.js';
import { displacesPods, isPrerequisite, restartsService, startsService } from '../operations/step-properties.js';
import type { ClusterState, Intent } from '../state/cluster-state.js';
import { Facts } from '../state/facts.js';
import { type HostFacts, isUnprovisionedServer } from '../state/host-facts.js';
import { listPendingReplacements } from '../state/lost-hosts/dead-voters.js';
import type { NodeChange } from '../state/pods/node-changes.js';
import type { DisruptedNode } from '../state/pods/workloads.js';
import { currentMaintenance } from '../state/restart/maintenance-progress.js';
import { runOf } from '../state/run-kind.js';
import { PlannedSteps } from './planned-steps.js';
import { listDisruptedNodes, listNodeChanges } from './pods/disrupted-nodes.js';
import { isRepair } from './repairs.js';

/**
 * What the preflight checks examine: a plan, and the hosts that it affects. For example, in a plan that replaces the
 * server n3 with the agent n4, n3 and n4 are `changing`, n4 is `joining`, and n1, n2 and n3 are the `servers`.
 */
export class Scope extends PlannedSteps {
  readonly facts: Facts;
  readonly refusals: readonly Refusal[];
  /** The hosts that are drained, stopped, started or removed. */
  readonly changing: readonly HostFacts[];
  /** The hosts that join etcd. */
  readonly joining: readonly HostFacts[];
  /** The healthy servers, including those that leave later in the plan. */
  readonly servers: readonly HostFacts[];

  constructor(state: ClusterState, plan: { readonly steps: readonly Step[]; readonly refusals: readonly Refusal[] }) {
    super(plan.steps);
    this.facts = new Facts(state);
    this.refusals = plan.refusals;
    const { hosts } = this.facts;
    this.changing = hosts.filter((host) => this.has(host, displacesPods, startsService, 'confirm-removed'));
    this.joining = this.changing.filter(
      (host) => this.has(host, 'await-voter') && (!host.isMember || host.needsRejoin),
    );
    this.servers = hosts.filter((host) => host.isHealthyVoter || (host.isOnSqlite && isRunning(host, 'server')));
  }

  /**
   * The command that repeats this run, for a remedy. Undefined for a restart or an upgrade that runs the operator's own
   * command, because that may contain secrets.
   */
  get command(): FleetRoleCommand | undefined {
    const { state } = this.facts;
    const run = runOf(state);
    const switches = collectSwitches(state.intent);
    if (run.kind === 'rejoin' || run.kind === 'drain' || run.kind === 'uncordon')
      return { kind: run.kind, host: run.host ?? '', ...switches };
    if (run.kind !== 'maintenance') return { ...APPLY, ...switches };
    const { mode, host, usesCommand } = run.request;
    if (usesCommand) return undefined;
    if (host === null) return { kind: 'maintenance', mode, ...switches };
    return { kind: 'maintenance', mode, host, ...switches };
  }

  /**
   * The servers that a restart of the whole cluster has already restarted. Empty in any other run, and if the restart
   * uses the operator's own command, which may leave k3s running.
   */
  get restartedServers(): readonly HostFacts[] {
    const request = this.facts.state.intent.maintenance;
    if (request === undefined) return [];
    const restartsAllNodes = !COMMANDS[request.mode].upgrades && request.host === null;
    if (!restartsAllNodes || request.usesCommand) return [];
    const record = currentMaintenance(this.facts);
    return this.servers.filter(({ name }) => record?.finished.includes(name));
  }

  /**
   * Whether the host must come back with the k3s version that it runs, unless its step names another. A restart must
   * not upgrade a node by accident. When an apply repairs a node, any version that suits the servers will do.
   */
  keepsVersion(host: HostFacts): boolean {
    return this.facts.state.intent.maintenance !== undefined || (host.isInService && this.has(host, restartsService));
  }

  /**
   * The host from which a `prepare-service` step derives its configuration. The step names it as `like`. If that host
   * gets the role only earlier in this plan, it has no such configuration yet, so its own template is used.
   */
  findTemplateHost(step: Step & { readonly action: 'prepare-service' }): Host | null {
    const templatePreparation = this.steps
      .slice(0, this.steps.indexOf(step))
      .filter((each) => each.action === 'prepare-service')
      .find(({ host, role, toEtcd }) => host === step.like && role === step.role && !toEtcd);
    if (templatePreparation !== undefined) return this.findTemplateHost(templatePreparation);
    return this.facts.hosts.find(({ name }) => name === step.like)?.host ?? null;
  }

  /** The changes to the taints, labels and roles of Nodes, in the order of the steps. */
  get nodeChanges(): readonly NodeChange[] {
    return listNodeChanges(this.facts, this.steps);
  }

  /** The Nodes whose pods the plan displaces. */
  get disruptedNodes(): readonly DisruptedNode[] {
    return listDisruptedNodes(this.facts, this, this.changing, this.servers);
  }

  /** Whether the host's steps only repair it, so that a failed check does not block them. */
  isRepair(host: HostFacts): boolean {
    return isRepair(this.facts, this, host);
  }

  /** The hosts whose steps may run although a check blocks the plan. */
  get repairedHosts(): readonly string[] {
    // Prerequisites alone are no repair, except on a server without k3s. Its refusal says that this run has fenced it,
    // and installing the guards may be all that the fence needs.
    const hasOwnSteps = (host: HostFacts): boolean =>
      this.stepsOf(host).some((step) => !isPrerequisite(step) || isUnprovisionedServer(host));
    // The removal of a failed voter cannot be undone, so it waits until its replacement has passed the checks.
    const awaitsReplacement = (host: HostFacts): boolean => listPendingReplacements(this.facts, host).length > 0;
    return this.facts.hosts
      .filter((host) => hasOwnSteps(host) && this.isRepair(host) && !awaitsReplacement(host))
      .map(({ name }) => name);
  }

  /**
   * An interrupted promotion has stopped the host's container, so nothing can be measured there. The run that stopped
   * it has made the checks, and the operator could not act on a warning that they are missing now.
   */
  isStoppedForChange(host: HostFacts): boolean {
    return host.hasFenceFile && host.isUnverified && !canProbe(host);
  }
}

/** The switches that the operator has set for this run. */
function collectSwitches(intent: Intent): Switches {
  const switches: { -readonly [Name in keyof Switches]: Switches[Name] } = {};
  for (const name of ['rollout', 'rolloutAgents', 'forceUnreachable', 'allowRollback'] as const) {
    if (intent[name]) switches[name] = true;
  }
  if (intent.ignorePreflight?.length) switches.ignorePreflight = intent.ignorePreflight;
  return switches;
}

/** Whether k3s has finished starting in the given role, or by default in the role that it runs. */
export function isRunning(host: HostFacts, role = host.runningRole): boolean {
  return role !== null && host.service(role)?.state === 'running';
}

/**
 * Whether the preflight probes can run on the host. A Compose host is probed inside a k3s container, because its
 * network and volumes may differ from the machine's. It therefore needs a container that is up, if only held by its
 * guards.
 */
export function canProbe(host: HostFacts): boolean {
  return [host.service('server'), host.service('agent')].some((service) => {
    const isSystemdUnit = service?.program !== undefined;
    return isSystemdUnit || service?.state === 'running' || service?.state === 'held';
  });
}
