import {
  type ActiveHost,
  isRecordOf,
  type MaintenanceRecord,
  type NodeBeforeRestart,
} from '#core/operations/restart-record.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { listTaints } from '../observed/cluster.js';

// The progress of an unfinished restart or upgrade, which the cluster stores so that a later run can continue it. The
// active host is the one whose restart has begun.

/** The stored record; null if no restart or upgrade is unfinished. */
export function currentMaintenance({ members, state }: Facts): MaintenanceRecord | null {
  const record = members.record?.maintenance ?? null;
  const request = state.intent.maintenance;
  if (record === null || request === undefined) return record;
  // A run that continues a restart may be the first to allow unchanged nodes. The option is added to the record, so
  // that it is stored, and so that advice to continue includes it.
  const addsOption = isRecordOf(record, request) && record.usesCommand && request.allowsUnchanged;
  return addsOption ? { ...record, allowsUnchanged: true } : record;
}

/** The record in which this run stores its progress. An upgrade out of turn leaves the stored one alone. */
export function ownMaintenance(facts: Facts): MaintenanceRecord | null {
  const record = currentMaintenance(facts);
  const request = facts.state.intent.maintenance;
  return record && request && isRecordOf(record, request) ? record : null;
}

/** Whether an unfinished restart or upgrade is at this node. The run that continues it lifts the node's cordon. */
export function hasTurn(facts: Facts, { name }: HostFacts): boolean {
  const record = currentMaintenance(facts);
  return name === (record?.active?.host ?? record?.pending.find((each) => facts.host(each)?.current != null));
}

/** The time until which another run's command may be changing the active host; null if none can be. */
export function openDeadline(facts: Facts): number | null {
  const { active, usesCommand } = currentMaintenance(facts) ?? {};
  if (!active?.deadline || active.deadline <= (facts.state.observed.time ?? 0)) return null;
  // A server with SQLite gets many minutes for its backup, and cannot clear the deadline while it is down. The restart
  // ends with the start of k3s, so a new process that works shows that it is over.
  const host = facts.host(active.host);
  const hasRestarted = host?.isOnSqlite && host.isInService && host.service('server')?.instance !== active.instance;
  return hasRestarted && !usesCommand ? null : active.deadline;
}

export function hasActiveGuards(host: HostFacts): boolean {
  const isInstalled = host.current?.hasGuards === true || host.current?.hasEarlierGuards === true;
  return isInstalled && host.service(host.host.role)?.guarded === true;
}

/**
 * The host in progress. If it has another etcd member by now, and no command of the operator's can be the cause, it has
 * been rejoined. That makes it a new node, whose address may differ too, so only its earlier release still matters.
 */
export function findEarlierAttempt(facts: Facts, host: HostFacts): ActiveHost | undefined {
  const { active, usesCommand } = currentMaintenance(facts) ?? {};
  if (active?.host !== host.name) return undefined;
  const member = facts.members.memberOf(host.host)?.name;
  if (usesCommand || !member || !active.member || member === active.member) return active;
  return { ...active, member, address: host.node?.address, taints: listTaints(host.node) };
}

/** What a host is compared with after its restart. A second attempt must restore what the first one found. */
export function stateBeforeRestart(facts: Facts, host: HostFacts): ActiveHost {
  const instance = host.service(host.host.role)?.instance ?? '';
  const found = {
    host: host.name,
    member: facts.members.memberOf(host.host)?.name ?? null,
    guarded: hasActiveGuards(host),
    ...nodeBeforeRestart(host),
  };
  const newAttempt = { instance, deadline: null, failed: false, isLate: false, awaitsWorkloads: undefined };
  const earlier = findEarlierAttempt(facts, host);
  if (earlier === undefined) return { ...found, ...newAttempt };
  if (earlier.instance === instance) return { ...found, ...earlier, ...newAttempt };
  return { ...found, ...earlier, hasRestarted: true, ...newAttempt };
}

/** If a rollout has begun to restart the node and has not finished, a restart must restore what that rollout found. */
export function nodeBeforeRestart({ node }: HostFacts): NodeBeforeRestart {
  return (
    node?.beforeRestart ?? { version: node?.version ?? undefined, address: node?.address, taints: listTaints(node) }
  );
}
