import { assertNever } from '#core/messages/errors.js';
import type { Step } from '#core/operations/step.js';
import { leavesNodeOut } from '#core/operations/step.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { NodeObservation } from '#core/state/observed/cluster.js';
import { listTaints } from '#core/state/observed/cluster.js';
import { known } from '#core/state/observed/known.js';
import { includesTaint, splitTaints } from '#core/state/role-change/taints.js';
import { changeApiResponses, changeNode, nodesWithout, recordWith } from './api.js';
import {
  afterAgentStart,
  afterAwaitReady,
  afterAwaitVoter,
  afterInstallGuards,
  afterMemberRemoval,
  afterPrepareService,
  afterRestart,
  afterServerStart,
  afterStop,
  afterWriteJoinUrl,
  type Effect,
} from './services.js';

// A model of k3s and of the executor: what will be observed after a step has succeeded. A plan alternates the planner
// and this model, where an apply alternates the planner and real observations.
//
// For example, `stop-service` on a server marks the service as stopped and the Node as not Ready, and the server no
// longer answers API requests. Only what the planner reads is modelled.

export function predict(step: Step, state: ClusterState): ClusterState {
  return predictTogether([step], state);
}

/** Each effect is predicted from `state`, so the steps must be on different hosts, and must not affect one another. */
export function predictTogether(steps: readonly Step[], state: ClusterState): ClusterState {
  const facts = new Facts(state);
  const hosts = new Map(facts.state.observed.hosts);
  const done = [...facts.state.observed.done, ...steps.map(({ action, host }) => ({ action, host }))];
  const observed = { ...facts.state.observed, hosts, done, nodeMapping: facts.nodeMapping };
  for (const step of steps) {
    const host = facts.host(step.host);
    if (host === undefined) continue;
    const { onHost, ...onCluster } = predictEffect(facts, host, step);
    if (host.current !== null) hosts.set(step.host, { ...host.current, ...onHost });
    Object.assign(observed, onCluster);
  }
  return { ...state, observed };
}

function predictEffect(facts: Facts, host: HostFacts, step: Step): Effect {
  const onNode = (change: Partial<NodeObservation>): Effect => ({ servers: changeNode(facts, host, change) });
  switch (step.action) {
    // Files on the host.
    case 'install-guards':
      return afterInstallGuards(host);
    case 'remove-guards':
      return { onHost: { hasGuards: false, roleFile: null, managedFiles: 'none' } };
    case 'write-role':
      return { onHost: { roleFile: step.role, containerAllowsServer: false, appliedRole: step.role ?? undefined } };
    case 'write-join-url':
      return afterWriteJoinUrl(host, step);
    case 'write-tls-sans':
      return { onHost: { tlsSans: undefined } };
    case 'write-identity':
      return { onHost: { clusterId: step.identity, wasOnSqlite: step.onSqlite === true, hasAgentBackup: false } };
    case 'clean-agent':
      return { onHost: { serverLeftovers: [] } };
    case 'protect-secrets':
      return { onHost: { readableSecrets: [] } };
    case 'carry-volumes':
      return { onHost: { storage: { holder: step.role, isSeparate: true, phase: null } } };
    case 'set-datastore-aside':
      return { onHost: { datastore: known('none'), tombstone: known(false) } };

    // The k3s service.
    case 'prepare-service':
      return afterPrepareService(facts, host, step);
    case 'stop-service':
      return afterStop(facts, host, step);
    case 'start-service':
      return step.role === 'agent' ? afterAgentStart(facts, host) : afterServerStart(facts, host);
    case 'run-command':
    case 'restart-service':
      return afterRestart(facts, host, step);
    case 'await-ready':
      return afterAwaitReady(facts, host, step.role);

    // etcd membership.
    case 'await-voter':
      return afterAwaitVoter(facts, host);
    case 'remove-member':
      return onNode({ removalRequested: true, previouslyRemoved: false });
    case 'cancel-removal':
      return onNode({ removalRequested: false });
    case 'confirm-removed':
      return afterMemberRemoval(facts, host);

    // The Node.
    case 'drain': {
      const keepsExistingCordon = host.node?.unschedulable && !step.takesCordon;
      return onNode(keepsExistingCordon ? {} : { unschedulable: true, cordonedBy: 'this run', takenOut: undefined });
    }
    case 'uncordon':
      return onNode({ unschedulable: false, cordonedBy: null });
    case 'take-out': {
      if (host.isTakenOut) return {};
      const keepsCordon = host.node?.unschedulable === true && !host.isCordonedByUs;
      return onNode({ unschedulable: true, cordonedBy: null, takenOut: { since: null, keepsCordon } });
    }
    case 'take-back':
      return onNode({ cordonedBy: host.node?.takenOut?.keepsCordon ? null : 'this run', takenOut: undefined });
    case 'record-node':
      return onNode({ beforeRestart: step.before });
    case 'await-workloads':
      // A node that is taken out keeps its baseline until it returns.
      if (host.node === null || leavesNodeOut(step)) return {};
      return onNode({ hasBaseline: false, beforeRestart: undefined });
    case 'sync-taints': {
      const current = listTaints(host.node);
      const untouched = current.filter((taint) => !includesTaint([...step.add, ...step.remove], taint));
      return onNode(splitTaints([...untouched, ...step.add]));
    }
    case 'reset-node-password':
      return onNode({ acceptsPassword: undefined });
    case 'clean-node': {
      const withoutRemoval = { removalRequested: false, previouslyRemoved: false };
      if (step.of === 'removal') return onNode(withoutRemoval);
      return onNode({ ...withoutRemoval, hasServerMetadata: false, isVoter: null });
    }
    case 'delete-node':
      return { servers: changeApiResponses(facts, { nodes: nodesWithout(facts, host) }) };

    // The record of a restart or an upgrade.
    case 'record-maintenance':
      return { servers: changeApiResponses(facts, { record: recordWith(facts, step.record) }) };
    case 'end-maintenance':
      return { servers: changeApiResponses(facts, { record: recordWith(facts, undefined) }) };
    case 'await-deadline':
      return { time: step.deadline };

    // A recovery.
    case 'mark-recovery':
      return { onHost: { recovery: known({ ...host.recovery, marker: step.marker }) } };
    case 'unmark-recovery':
      return { onHost: { recovery: known({ ...host.recovery, marker: null }) } };
    case 'record-recovery':
      return { onHost: { recovery: known({ ...host.recovery, record: step.record }) } };
    case 'reset-cluster':
      return { onHost: { datastore: known('etcd') } };

    // These have no effect in the model, beyond being listed as done.
    case 'sync-labels':
    case 'purge-keys':
    case 'back-up-datastore':
    case 'undo-reset':
    case 'snapshot':
    case 'settle':
      return {};
    default:
      return assertNever(step);
  }
}
