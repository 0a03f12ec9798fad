import { keepsNodeName } from '#core/fleet/diff/host-pairs.js';
import { addsLostHost } from '#core/fleet/diff/lost-hosts.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import type { DesiredHost } from '#core/state/desired.js';
import { Facts } from '#core/state/facts.js';
import { assumedNodeName } from '#core/state/node-names/host-to-node-mapping.js';
import { THE_ROLE_CONTROLLER } from '#core/state/role-controller.js';
import { listMarked, type StateRecord } from '#core/state/state-record.js';
import { formatList } from '#core/text/lists.js';
import { renameBlocker } from './host-blockers.js';

/** The refusals of an edit that cannot be planned from the state that an offline plan assumes. */
export function offlineRefusals(state: ClusterState, record?: StateRecord): readonly Refusal[] {
  return [...serverRenameRefusals(state), ...totalLossRefusals(state), ...swapRefusals(state, record)];
}

/** No apply runs during a swap of the role controller, and none afterwards unless its edit accepts that swap. */
function swapRefusals({ desired }: ClusterState, record?: StateRecord): readonly Refusal[] {
  if (!desired.cluster.isEnabled && !desired.base?.isEnabled) return [];
  if (record?.isSwapping) {
    const message = `The cluster is locked, because ${THE_ROLE_CONTROLLER} has not finished a swap. To see how it can end, run ${commandFor('status')}.`;
    return [{ code: 'swapped', message, hosts: [] }];
  }
  const unedited = desired.hosts.flatMap(({ host, before }) => (before?.role === host.role ? host.name : []));
  const hosts = listMarked(record, 'swapped').filter((name) => unedited.includes(name));
  if (hosts.length === 0 || !desired.cluster.isEnabled) return [];
  const message = `Roles were swapped outside fleet-role on ${formatList(hosts)}. For the edit that accepts the swap, run ${commandFor('status')}.`;
  return [{ code: 'swapped', message, hosts }];
}

/**
 * Refuses an edit that declares every server of the base commit lost. An apply does not go by the base commit here,
 * because an unfinished or refused run may have left other servers.
 */
function totalLossRefusals({ desired: { base, cluster } }: ClusterState): readonly Refusal[] {
  if (!base?.valid) return [];
  const hosts = base.servers;
  if (hosts.length === 0 || !hosts.every((name) => addsLostHost(base, cluster, name))) return [];
  const message = `Every server of ${cluster.name} is declared lost, so none could pass on the cluster's data. Bring one back, or restore a snapshot: see ${manualLink('docs/trouble/backups.md#restore-after-lost-quorum')}. If the previous commit was never applied, revert it first, in a separate commit.`;
  return [{ code: 'no-majority', message, hosts }];
}

/**
 * The refusals of an edit that takes a node name from a server or gives it to another host; empty for any other edit.
 * The assumed members then match the wrong hosts, so the planner would find faults in a cluster that it has not seen.
 */
function serverRenameRefusals(state: ClusterState): readonly Refusal[] {
  const { hosts, base, cluster } = state.desired;
  const members = new Set(base?.hosts.filter(({ role }) => role === 'server').map(assumedNodeName));
  const renamesMember = ({ host, before }: DesiredHost): boolean =>
    before !== null &&
    !keepsNodeName(before, host) &&
    [before, host].some((each) => members.has(assumedNodeName(each)));
  if (cluster.isEnabled !== true || !hosts.some(renamesMember)) return [];
  const facts = new Facts(state);
  return facts.hosts.flatMap((host) => renameBlocker(facts, host) ?? []);
}
