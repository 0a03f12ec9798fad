import { type Role, withArticle } from '../../fleet/fleet.js';
import { roleEdit } from '../../fleet/topology/role-edit.js';
import { PREFIX } from '../../fleet/variables.js';
import type { Refusal } from '../../operations/refusal.js';
import { absenceOf } from '../../state/absence.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { rejoinTarget } from '../../state/run.js';

// Rules for sharing a cluster with the collection exadev.github_runner. Each one stops the whole cluster.

export function checkHeadscale(facts: Facts): readonly Refusal[] {
  const refusals = checkHeadscaleServer(facts);
  return refusals.length > 0 ? refusals : checkHeadscalePlacement(facts);
}

/** By default the playbook sets Headscale up on whichever server bootstraps the cluster, and moves no data there. */
function checkHeadscalePlacement(facts: Facts): readonly Refusal[] {
  const { hosts, state } = facts;
  const next = hosts.find(({ host, entry }) => host.bootstrap && !entry.leaving);
  const former = state.desired.base?.hosts.find(({ bootstrap }) => bootstrap);
  const [from, to] = [former?.headscale, next?.host.headscale];
  if (!former || !next || !from || !to || to.host !== null || from.isInCluster !== to.isInCluster) return [];
  const oldName = from.host ?? former.name;
  const owner = hosts.find(({ entry }) => entry.before?.name === oldName);
  const isLost = owner !== undefined && absenceOf(facts, owner)?.reason === 'lost';
  if (owner === next || next.current?.hostsHeadscale || isLost) return [];
  const name = owner?.name ?? oldName;
  const fix = to.isInCluster
    ? `Set ${PREFIX}bootstrap: true for ${name} only`
    : `Keep ${name} in the inventory, and set ${PREFIX}headscale_host: ${name} for the whole cluster`;
  const message = `${name} runs Headscale, but the next playbook run would set Headscale up on the bootstrap server ${next.name}, away from its data and its DNS name. ${fix}.`;
  return [{ code: 'hosts-headscale', message, hosts: [name] }];
}

/** An in-cluster Headscale is a static pod of one server, and its data does not move with the role. */
function checkHeadscaleServer(facts: Facts): readonly Refusal[] {
  const { hosts, state } = facts;
  return hosts.flatMap((host): readonly Refusal[] => {
    const { name, current, entry, desiredRole } = host;
    const isHost = entry.before?.hostsHeadscale === true || current?.hostsHeadscale === true;
    const isServer =
      current === null ? absenceOf(facts, host)?.reason !== 'lost' : host.isMember || host.isUp('server');
    if (!isHost || !isServer || desiredRole === 'server') return [];
    const isMoved =
      entry.before?.hostsHeadscale === true &&
      !state.desired.cluster.hosts.some(({ headscale }) => headscale?.isInCluster);
    const fix = isMoved
      ? `Merge the change of ${PREFIX}mesh first, as a separate commit in which ${name} stays a server, and complete that move`
      : `Keep it a server, or first move Headscale elsewhere (${PREFIX}mesh) and apply that in a separate commit`;
    const message = `${name} runs the in-cluster Headscale, and the mesh would lose its control server if ${name} stopped being a k3s server. ${fix}.`;
    return [{ code: 'hosts-headscale', message, hosts: [name] }];
  });
}

/** On an eligible host, the collection's role controller may override the inventory. fleet-role does not undo that. */
export function checkSwaps({ hosts, state, isAdopted }: Facts): readonly Refusal[] {
  const target = rejoinTarget(state.intent);
  const swapped = hosts.flatMap((host) => {
    const role = isAdopted ? swappedRole(host) : null;
    return role === null ? [] : [{ host: host.host, role }];
  });
  // A rejoin changes the role of no host but its target.
  if (!swapped.some(({ host }) => target === null || host.name === target)) return [];
  const roles = swapped.map(({ host, role }) => `${host.name} is ${withArticle(role)}`);
  const edits = swapped.map(({ host, role }) => {
    const { file, line, text } = roleEdit(state.desired.cluster, host, role);
    const bootstrap = host.declaredBootstrap === true ? `, and move ${PREFIX}bootstrap to a server` : '';
    return `${host.name}${file === null ? '' : ` (${file}:${line})`}: ${text}${bootstrap}`;
  });
  const message = `Roles were swapped outside fleet-role, probably by the collection's role controller: ${roles.join(' and ')}. To accept the swap, commit this edit: ${edits.join('; ')}. To undo the swap, apply that commit and then revert it.`;
  return [{ code: 'swapped', message, hosts: swapped.map(({ host }) => host.name) }];
}

/** The role that an eligible host runs although neither the inventory nor fleet-role assigned it; otherwise null. */
function swappedRole({ host, entry, current, desiredRole, runningRole }: HostFacts): Role | null {
  if (host.eligible !== true || current === null || runningRole === desiredRole) return null;
  const isUnedited = (entry.before?.role ?? current.appliedRole) === desiredRole;
  return isUnedited && current.roleFile === runningRole && current.appliedRole !== runningRole ? runningRole : null;
}
