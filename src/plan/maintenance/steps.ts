import { checkEndState } from '../../diagnosis/views/end-state.js';
import { COMMANDS } from '../../operations/command-properties.js';
import type { ActiveHost, MaintenanceRecord } from '../../operations/maintenance-record.js';
import type { Refusal } from '../../operations/refusal.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { maintenanceOf, openDeadline } from '../../state/maintenance.js';
import type { MaintenanceRequest } from '../../state/maintenance-request.js';
import { batch, type NextSteps, stop } from '../host-plan.js';
import { checkHealth, checkUncordoned, refuseVersion } from '../turn/checks.js';
import { endTurn } from '../turn/end.js';
import { beginTurn, type Turn, verifyTurn } from '../turn/turn.js';
import {
  checkConverged,
  checkOwnMachine,
  checkPreserved,
  checkQueue,
  checkUnchanged,
  isUnchanged,
  maintenanceBlockers,
} from './checks.js';
import {
  continuesRecord,
  invocationOf,
  isLeftForLater,
  needsMaintenance,
  needsUpgrade,
  queueOf,
  selectHosts,
  stillListed,
  targetOf,
} from './selection.js';
import { describeDeferred, describeUnfinished } from './unfinished.js';

/**
 * Gives each selected node its turn. The record in the cluster says whose turn it is, so the same invocation continues
 * an interrupted run.
 */
export function planMaintenance(facts: Facts, contacted: readonly HostFacts[], request: MaintenanceRequest): NextSteps {
  const record = maintenanceOf(facts);
  if (record !== null && request.abandons) return planAbandonment(facts, record);
  const { done } = facts.state.observed;
  const blockers = maintenanceBlockers(facts);
  if (blockers.length > 0) return stop(blockers);
  if (request.abandons) return stop([]);
  if (record !== null) return planContinuation(facts, request, record);
  return done.length === 0 ? planBeginning(facts, contacted, request) : stop(checkFinished(facts, request));
}

/** The host of the steps that concern the whole cluster. */
function anyServer({ members }: Facts): string {
  return members.apiServers[0]?.name ?? '';
}

function reasonFor(host: HostFacts, { mode }: MaintenanceRequest): string {
  return COMMANDS[mode].upgrades ? `The inventory declares k3s ${targetOf(host)}.` : 'A restart was requested.';
}

function planBeginning(facts: Facts, contacted: readonly HostFacts[], request: MaintenanceRequest): NextSteps {
  // The named host may be the sick one that this run is to cure. `checkQueue` checks its role.
  const unconverged = checkConverged(
    facts,
    contacted.filter(({ name }) => name !== request.host),
  );
  const queue = selectHosts(facts, request);
  const awake = queue.filter((host) => !isLeftForLater(facts, host));
  const refused = unconverged.length > 0 ? unconverged : checkQueue(facts, request, awake.length > 0 ? awake : queue);
  const [first] = awake;
  if (refused.length > 0 || first === undefined) return stop(refused);
  const record: MaintenanceRecord = {
    ...invocationOf(facts, request),
    ...(request.allowsUnchanged && { allowsUnchanged: true }),
    clusters: request.clusters,
    snapshot: null,
    finished: [],
    pending: queue.map(({ name }) => name),
    active: null,
  };
  // Only five snapshots are kept, so neither a retry nor an agent may displace the one from before an upgrade.
  const saver = first.isMember ? [first, ...facts.hosts].find((host) => host.isHealthyVoter) : undefined;
  const why = reasonFor(first, request);
  return batch((saver ?? first).name, why, saver !== undefined && { action: 'snapshot' }, {
    action: 'record-maintenance',
    record,
  });
}

function planContinuation(facts: Facts, request: MaintenanceRequest, record: MaintenanceRecord): NextSteps {
  if (!continuesRecord(facts, request, record)) return stop([describeUnfinished(facts, record)]);
  const { true: deferred = [], false: queue = [] } = Object.groupBy(
    queueOf(facts, record),
    (each) => `${isLeftForLater(facts, each)}`,
  );
  const [host] = queue;
  if (host === undefined) return planEnd(facts, record, deferred);
  const { active } = record;
  const deadline = openDeadline(facts);
  if (deadline !== null)
    return batch(host.name, 'Work on a host can outlive the run that began it.', {
      action: 'await-deadline',
      deadline,
    });
  if (active?.host === host.name && !needsRepeat(host, request, { ...record, active }))
    return planVerification(facts, request, host, { ...record, active });
  if (active?.host !== host.name && !needsMaintenance(host, request) && host.isInService)
    return planCompletion(facts, request, host, record);
  // The runner and the inventory may differ from those of the run that began. A node that is down waits for no other.
  const isEarly = facts.hosts.filter((each) => each.wasStarted).length <= 1;
  const found = isEarly ? checkQueue(facts, request, queue) : checkOwnMachine(request, host);
  const ahead = found.filter(({ hosts }) => host.isInService || hosts.includes(host.name));
  return ahead.length > 0 ? stop(ahead) : beginTurn(facts, turnOf(host, request));
}

function turnOf(host: HostFacts, request: MaintenanceRequest): Turn {
  const { mode, usesCommand, timeoutSeconds } = request;
  const version = COMMANDS[mode].upgrades ? targetOf(host) : null;
  const service = { role: host.host.role, ...(version !== null && { version }) };
  return {
    host,
    why: reasonFor(host, request),
    restart: usesCommand
      ? { action: 'run-command', ...service, timeoutSeconds }
      : { action: 'restart-service', ...service },
  };
}

/** Whether an earlier run's attempt fell short. A run makes one attempt for each host. */
function needsRepeat(
  host: HostFacts,
  request: MaintenanceRequest,
  { active, allowsUnchanged }: MaintenanceRecord & { readonly active: ActiveHost },
): boolean {
  if (host.wasStarted) return false;
  // Such a command has other work than the restart. If it was cut short, a new k3s process does not show that it is done.
  if (allowsUnchanged && (active.deadline !== null || active.isLate)) return true;
  const { role } = host.host;
  if (active.failed || isUnchanged(host, active) || !host.isUp(role) || host.service(role)?.isCrashLooping) return true;
  if (active.isLate && !host.isInService && !host.did('await-ready')) return true;
  // The Node shows the old version until the new kubelet has reported.
  return host.did('await-ready') && needsUpgrade(host, request);
}

function planVerification(
  facts: Facts,
  request: MaintenanceRequest,
  host: HostFacts,
  record: MaintenanceRecord & { readonly active: ActiveHost },
): NextSteps {
  // This comes before the wait, or the heartbeat could be that of the old process.
  const unaccepted = isUnchanged(host, record.active) ? checkUnchanged(host, request, record) : [];
  if (unaccepted.length > 0) return stop(unaccepted);
  // A playbook can cut a node off without restarting it, so an unchanged node must show a new heartbeat too.
  const unverified = verifyTurn(facts, turnOf(host, request), record.active);
  if (unverified !== null) return unverified;
  const refused = checkPreserved(facts, host, record);
  return refused.length > 0 ? stop(refused) : planCompletion(facts, request, host, record);
}

function planCompletion(
  facts: Facts,
  request: MaintenanceRequest,
  host: HostFacts,
  record: MaintenanceRecord,
): NextSteps {
  const pending = stillListed(facts, record.pending).filter((name) => name !== host.name);
  const { active, finished, unchanged = [] } = record;
  const keptRunning = active?.host === host.name && !active.hasRestarted && isUnchanged(host, active);
  return batch(host.name, reasonFor(host, request), ...endTurn(facts, host), {
    action: 'record-maintenance',
    record: {
      ...record,
      pending,
      finished: [...finished, host.name],
      ...(keptRunning && { unchanged: [...unchanged, host.name] }),
      active: null,
    },
  });
}

/** Without the record, the next run would restart every node again, so it stays until the whole cluster is healthy. */
function planEnd(facts: Facts, record: MaintenanceRecord, deferred: readonly HostFacts[]): NextSteps {
  const unhealthy = checkHealth(facts);
  const refused = unhealthy.length > 0 ? unhealthy : checkUncordoned(facts.hosts);
  if (refused.length > 0) return stop(refused);
  return deferred.length > 0
    ? stop([describeDeferred(record, deferred)])
    : batch(anyServer(facts), 'No node remains.', { action: 'end-maintenance' });
}

function checkFinished(facts: Facts, request: MaintenanceRequest): readonly Refusal[] {
  if (!facts.hosts.some((host) => host.did('end-maintenance'))) {
    const message = `The record of this ${request.mode} has disappeared from the ConfigMap kube-system/fleet-role. Find out what removed it, then run this again.`;
    return [{ code: 'not-verified', message, hosts: [] }];
  }
  const outdated = selectHosts(facts, request).filter((host) => needsUpgrade(host, request));
  return [...checkEndState(facts), ...outdated.flatMap((host) => refuseVersion(host, targetOf(host)))];
}

/** A node that is down, or that a command may still be changing, stays cordoned until an apply has seen it work. */
function planAbandonment(facts: Facts, record: MaintenanceRecord): NextSteps {
  const [host] = queueOf(facts, record);
  const uncordons = host?.isCordonedByUs === true && host.isInService && openDeadline(facts) === null;
  const why = `The ${record.mode} is abandoned.`;
  const forgets = host?.node?.hasBaseline === true && !host.isCordonedByUs;
  return batch(
    host?.name ?? anyServer(facts),
    why,
    uncordons && { action: 'uncordon' },
    forgets && { action: 'await-workloads', ifUnready: 'skips' },
    { action: 'end-maintenance' },
  );
}
