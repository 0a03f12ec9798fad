import { type Host, type Role, withArticle } from '#core/fleet/fleet.js';
import { roleEdit } from '#core/fleet/topology/role-edit.js';
import { PREFIX } from '#core/fleet/variables.js';
import { commandFor } from '#core/messages/option-names.js';
import type { Refusal } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isGivenUp } from '#core/state/lost-hosts/absence.js';
import { swappedRole } from '#core/state/role-controller.js';
import { rejoinTarget } from '#core/state/run-kind.js';

// Rules for sharing a cluster with the collection exadev.github_runner. Each one stops the whole cluster.
//
// The collection can run Headscale, the control server of the nodes' mesh network, on a k3s server. It also has a role
// controller, which can swap the roles of two eligible hosts by itself.

export function checkHeadscale(facts: Facts): readonly Refusal[] {
  const refusals = checkHeadscaleServer(facts);
  return refusals.length > 0 ? refusals : checkHeadscalePlacement(facts);
}

/**
 * Unless the inventory names a host for Headscale, the playbook sets it up on whichever server bootstraps the cluster,
 * and moves no data there. An edit that changes the bootstrap server is therefore refused.
 */
function checkHeadscalePlacement(facts: Facts): readonly Refusal[] {
  const { hosts, state } = facts;
  const oldBootstrap = state.desired.base?.hosts.find(({ bootstrap }) => bootstrap);
  const newBootstrap = hosts.find(({ host, entry }) => host.bootstrap && !entry.leaving);
  if (!oldBootstrap?.headscale || !newBootstrap?.host.headscale) return [];
  const before = oldBootstrap.headscale;
  const after = newBootstrap.host.headscale;
  // An edit that names a host, or moves Headscale into or out of the cluster, places it on purpose.
  if (after.host !== null || before.isInCluster !== after.isInCluster) return [];

  const nameAtBase = before.host ?? oldBootstrap.name;
  const currentHost = hosts.find(({ entry }) => entry.before?.name === nameAtBase);
  if (currentHost === newBootstrap || newBootstrap.current?.hostsHeadscale) return [];
  // The data on a lost machine is gone, whatever the edit does.
  if (currentHost !== undefined && isGivenUp(facts, currentHost)) return [];

  const name = currentHost?.name ?? nameAtBase;
  const fix = after.isInCluster
    ? `Set ${PREFIX}bootstrap: true for ${name} only`
    : `Keep ${name} in the inventory, and set ${PREFIX}headscale_host: ${name} for the whole cluster`;
  const message = `${name} runs Headscale, but the next playbook run would set Headscale up on the bootstrap server ${newBootstrap.name}, away from its data and its DNS name. ${fix}.`;
  return [{ code: 'hosts-headscale', message, hosts: [name] }];
}

/** An in-cluster Headscale is a static pod of one server, and its data does not move with the role. */
function checkHeadscaleServer(facts: Facts): readonly Refusal[] {
  const { hosts, state } = facts;
  return hosts.flatMap((host): readonly Refusal[] => {
    const { name, current, entry, desiredRole } = host;
    const wasDeclaredThere = entry.before?.hostsHeadscale === true;
    const runsHeadscale = wasDeclaredThere || current?.hostsHeadscale === true;
    // An unreachable host is assumed to be a server still, unless it has been given up.
    const isServer = current === null ? !isGivenUp(facts, host) : host.hasServer;
    if (!runsHeadscale || !isServer || desiredRole === 'server') return [];
    const editMovesHeadscale =
      wasDeclaredThere && !state.desired.cluster.hosts.some(({ headscale }) => headscale?.isInCluster);
    const fix = editMovesHeadscale
      ? `Merge the change of ${PREFIX}mesh first, as a separate commit in which ${name} stays a server, and complete that move`
      : `Keep it a server, or first move Headscale elsewhere (${PREFIX}mesh) and apply that in a separate commit`;
    const message = `${name} runs the in-cluster Headscale, and the mesh would lose its control server if ${name} stopped being a k3s server. ${fix}.`;
    return [{ code: 'hosts-headscale', message, hosts: [name] }];
  });
}

/** On an eligible host, the collection's role controller may override the inventory. fleet-role does not undo that. */
export function checkSwaps({ hosts, members, state, isAdopted }: Facts): readonly Refusal[] {
  const target = rejoinTarget(state.intent);
  const swapped = hosts.flatMap((host) => {
    const role = isAdopted ? swappedRole(host) : null;
    return role === null ? [] : [{ host: host.host, role }];
  });
  // A rejoin changes the role of no host but its target.
  const wouldUndoSwap = swapped.some(({ host }) => target === null || host.name === target);
  if (!wouldUndoSwap) return [];
  const roles = swapped.map(({ host, role }) => `${host.name} is ${withArticle(role)}`);
  // In the middle of a swap, the new server has joined and the old one has not left.
  const isHalfway = members.voters.length > state.desired.cluster.servers.length;
  // An unapplied move may cover one half of the swap. The other half alone would change the number of servers, so the
  // edit then takes that move back too.
  const isBalanced = swapped.filter(({ role }) => role === 'server').length * 2 === swapped.length;
  const accepted = isBalanced || isHalfway ? swapped : hosts.flatMap(withOtherRunningRole);
  const edits = accepted.map(({ host, role }) => {
    const { file, line, text } = roleEdit(state.desired.cluster, host, role);
    const bootstrap = host.declaredBootstrap === true ? `, and move ${PREFIX}bootstrap to a server` : '';
    const location = file === null ? '' : ` (${file}:${line})`;
    return `${host.name}${location}: ${text}${bootstrap}`;
  });
  const accept = isHalfway
    ? `The swap is not finished, so run this again once ${commandFor('status')} shows the lock as free. If it does already, declare another server as an agent, and commit that with this edit`
    : 'To accept the swap, commit this edit';
  const message = `Roles were swapped outside fleet-role, probably by exadev.github_runner's role controller: ${roles.join(' and ')}. ${accept}: ${edits.join('; ')}. To undo the swap, apply that commit and then revert it.`;
  return [{ code: 'swapped', message, hosts: swapped.map(({ host }) => host.name) }];
}

function withOtherRunningRole({
  host,
  entry,
  desiredRole,
  runningRole: role,
}: HostFacts): readonly { host: Host; role: Role }[] {
  return role === null || role === desiredRole || entry.leaving ? [] : [{ host, role }];
}
