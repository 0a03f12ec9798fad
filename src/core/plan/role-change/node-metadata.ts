import type { Role } from '#core/fleet/fleet.js';
import { changedValues } from '#core/fleet/node-flags.js';
import { DESIRED_ROLE } from '#core/fleet/tools/collection.js';
import { takesPartInController } from '#core/fleet/tools/collection-override.js';
import type { ClusterAction } from '#core/operations/step.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { roleFlags } from './flags.js';
import { awaitsDemotion, isMovedByEdit } from './taints.js';

// k3s never removes a label from a Node, and sets taints only when it creates one. A role change therefore edits the
// Node itself. It does so while the host is drained and fenced, so a run that resumes the change repeats the edit.

/** The edits to the Node of a stopped host that is about to start in `role`. */
export function metadataBeforeStart(facts: Facts, host: HostFacts, role: Role): readonly ClusterAction[] {
  if (host.node === null) return [];
  const actions = [...labelActions(facts, host, role)];
  if (takesPartInController(host.host)) actions.push({ action: 'sync-labels', add: [], remove: [DESIRED_ROLE] });
  const taints = changedValues(roleFlags(facts.state.desired, host.name, role), 'node-taint');
  // A new server may be the only node that accepts pods for now. `nextTaintAction` then adds its taints later.
  const staysUntainted = role === 'server' && isMovedByEdit(host) && awaitsDemotion(facts, host);
  const add = staysUntainted ? [] : taints.add;
  if (add.length > 0 || taints.remove.length > 0) actions.push({ action: 'sync-taints', add, remove: taints.remove });
  return actions;
}

/**
 * If a playbook has started the new role before the apply, the host is never stopped, so its labels change while it
 * runs.
 */
export function labelsAfterStart(facts: Facts, host: HostFacts, role: Role): readonly ClusterAction[] {
  return host.node !== null && isMovedByEdit(host) && !host.did('sync-labels') ? labelActions(facts, host, role) : [];
}

function labelActions({ state }: Facts, host: HostFacts, role: Role): readonly ClusterAction[] {
  const { add, remove } = changedValues(roleFlags(state.desired, host.name, role), 'node-label');
  return add.length + remove.length === 0 ? [] : [{ action: 'sync-labels', add, remove }];
}
