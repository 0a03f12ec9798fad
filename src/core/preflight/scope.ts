import { needsGuardsBeforeInstallation } from '#core/diagnosis/host/installation.js';
import type { Host } from '#core/fleet/fleet.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Refusal } from '#core/operations/refusal.js';
import { APPLY, type FleetRoleCommand, type Switches } from '#core/operations/remedy.js';
import { ROLLOUT_SWITCHES } from '#core/operations/rollout.js';
import type { Step } from '#core/operations/step.js';
import { displacesPods, isPrerequisite, restartsService, startsService } from '#core/operations/step-properties.js';
import { isAboutToAdopt } from '#core/state/adoption.js';
import type { ClusterState, Intent } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import { type HostFacts, isUnprovisionedServer } from '#core/state/host-facts.js';
import type { NodeChange } from '#core/state/pods/node-changes.js';
import type { DisruptedNode } from '#core/state/pods/workloads.js';
import { currentMaintenance } from '#core/state/restart/maintenance-progress.js';
import { runOf } from '#core/state/run-kind.js';
import { PlannedSteps } from './planned-steps.js';
import { listDisruptedNodes, listNodeChanges } from './pods/disrupted-nodes.js';
import { proceedsWhileBlocked } from './repairs.js';

type PrepareStep = Step & { readonly action: 'prepare-service' };

/**
 * What the preflight checks examine: a plan, and the hosts that it affects. For example, in a plan that replaces the
 * server n3 with the agent n4, n3 and n4 are `changing`, n4 is `joining`, and n1, n2 and n3 are the `servers`.
 *
 * `PlannedSteps` provides `stepsOf(host)` and `has(host, ...selectors)`. The latter is true if any step of the host
 * matches any selector, which is the name of an action or a predicate on steps.
 */
export class Scope extends PlannedSteps {
  readonly facts: Facts;
  readonly refusals: readonly Refusal[];
  /** The hosts that are drained, stopped, started or removed. */
  readonly changing: readonly HostFacts[];
  readonly joining: readonly HostFacts[];
  /** The healthy servers, including those that leave later in the plan. */
  readonly servers: readonly HostFacts[];

  constructor(state: ClusterState, plan: { readonly steps: readonly Step[]; readonly refusals: readonly Refusal[] }) {
    super(plan.steps);
    this.facts = new Facts(state);
    this.refusals = plan.refusals;
    const { hosts } = this.facts;
    this.changing = hosts.filter((host) => this.has(host, displacesPods, startsService, 'confirm-removed'));
    // A host that is a member already joins anew only in a rejoin.
    const getsNewMember = (host: HostFacts): boolean => !host.isMember || host.needsRejoin;
    this.joining = this.changing.filter((host) => this.has(host, 'await-voter') && getsNewMember(host));
    this.servers = hosts.filter((host) => host.isHealthyVoter || (host.isOnSqlite && isRunning(host, 'server')));
  }

  get command(): FleetRoleCommand | undefined {
    return commandOf(this.facts.state);
  }

  /**
   * The servers that a restart of the whole cluster has already restarted. Empty in any other run, and if the restart
   * runs a shell command from the operator, which may leave k3s running.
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
   * Whether the host must come back with the k3s version that it runs now, unless its step names another. That holds
   * for every host in a restart or an upgrade, and for a working node that an apply restarts, so that none is upgraded
   * by accident. When an apply repairs a node that is down, any version that suits the servers will do.
   */
  keepsVersion(host: HostFacts): boolean {
    const isRestartOrUpgrade = this.facts.state.intent.maintenance !== undefined;
    return isRestartOrUpgrade || (host.isInService && this.has(host, restartsService));
  }

  /**
   * The host whose present configuration a `prepare-service` step would end up copying; null if there is none. That is
   * usually the host that the step names as `like`.
   *
   * For example, a plan prepares n4 as a server like n1, and then n5 as a server like n4. The checks run before either
   * step, when n4 has no server configuration yet, so the answer for n5 is n1.
   */
  findTemplateHost(step: PrepareStep): Host | null {
    const earlierSteps = this.steps.slice(0, this.steps.indexOf(step));
    const stepThatConfiguresTemplate = earlierSteps
      .filter((each) => each.action === 'prepare-service')
      // A step with `toEtcd` only switches a server from SQLite to etcd, so that host has its configuration already.
      .filter(({ toEtcd }) => !toEtcd)
      .find(({ host, role }) => host === step.like && role === step.role);
    if (stepThatConfiguresTemplate !== undefined) return this.findTemplateHost(stepThatConfiguresTemplate);
    return this.facts.hosts.find(({ name }) => name === step.like)?.host ?? null;
  }

  /** The changes to the taints, labels and roles of Nodes, in the order of the steps. */
  get nodeChanges(): readonly NodeChange[] {
    return listNodeChanges(this.facts, this.steps);
  }

  get disruptedNodes(): readonly DisruptedNode[] {
    return listDisruptedNodes(this.facts, this, this.changing, this.servers);
  }

  /** The hosts that the run may go on to repair, although a failed check blocks the rest of the plan. */
  get hostsAllowedToRepair(): readonly string[] {
    const { hosts } = this.facts;
    // An adoption is all or nothing, apart from a fence that precedes the installation of k3s.
    return (isAboutToAdopt(this.facts) ? hosts.filter(isUnprovisionedServer) : hosts)
      .filter((host) => this.#hasMoreThanHousekeeping(host) && proceedsWhileBlocked(this.facts, this, host))
      .map(({ name }) => name);
  }

  /**
   * Prerequisite steps are housekeeping, such as installing the guards, rewriting a join URL or saving a snapshot. They
   * repair nothing by themselves, so a host needs some other step for its plan to count as a repair.
   */
  #hasMoreThanHousekeeping(host: HostFacts): boolean {
    const steps = this.stepsOf(host);
    // The exception is a host without k3s, such as a freshly reinstalled n1. The apply stops and asks the
    // operator to install k3s there. Without a fence and the guards that enforce it, that could bootstrap a second
    // cluster, so even a step that only installs the guards has to run.
    if (needsGuardsBeforeInstallation(this.facts, host)) return steps.length > 0;
    return !steps.every(isPrerequisite);
  }

  /**
   * Whether an earlier run has fenced the host and stopped its container, and was interrupted before it started k3s
   * again, as can happen in a promotion. The checks that measure the host skip it: that run has already made them, and
   * they cannot be repeated without a container.
   */
  isStoppedForChange(host: HostFacts): boolean {
    const isChangeUnfinished = host.hasFenceFile && host.isUnverified;
    // A systemd host can always be probed, and a Compose host whenever one of its k3s containers is up.
    const areContainersDown = !canProbe(host);
    return isChangeUnfinished && areContainersDown;
  }
}

function collectSwitches(intent: Intent): Switches {
  const switches: { -readonly [Name in keyof Switches]: Switches[Name] } = { ...ROLLOUT_SWITCHES[intent.rollout] };
  for (const name of ['forceUnreachable', 'allowRollback'] as const) {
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

/**
 * The command that repeats this run, which a report prints after a failed check. Undefined for a restart or an
 * upgrade that runs a shell command from the operator on each host, because that may contain secrets.
 */
export function commandOf(state: ClusterState): Exclude<FleetRoleCommand, { readonly kind: 'status' }> | undefined {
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
