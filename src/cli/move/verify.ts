import { isDeepStrictEqual } from 'node:util';
import { hasSameAccess } from '../../fleet/diff/compare-clusters.js';
import { type Fleet, type Host, withArticle } from '../../fleet/fleet.js';
import { ENDPOINT_VARIABLES, LOST_HOSTS } from '../../fleet/variables.js';
import { isOwn } from '../../inventory/inventory.js';
import type { Warning } from '../../problem.js';
import { type ChangedVariable, changedVariables } from '../inventory-editor/changed-variables.js';
import type { Draft } from '../inventory-editor/draft.js';
import { isFirstServerFlag } from './first-server.js';
import type { Move } from './request.js';
import { isRoleVariable } from './role-variables.js';

/** How the edited inventory, as it is read back, differs from the request. `moved` are the hosts that changed groups. */
export function unwantedEffects(draft: Draft, move: Move, moved: readonly string[]): readonly string[] {
  const { from, to, first, addsLostHost, isDeclared } = move;
  const cluster = draft.clusterOf(to);
  const isRejection = ({ code }: Warning): boolean => code === 'collection-rejects';
  // A playbook that fails already is no reason to hold up the move.
  const rejections = move.cluster.warnings.some(isRejection) ? [] : (cluster?.warnings.filter(isRejection) ?? []);
  const problems = [...draft.after.fleet.clusters.flatMap((each) => each.problems), ...rejections];
  if (problems.length > 0) return problems.map(({ message, code }) => `${message} [${code}]`);
  const lost = [...(move.cluster.lostHosts ?? []).filter((name) => name !== to), ...(addsLostHost ? [from] : [])];
  return [
    ...hostEffects(draft, move),
    ...variableEffects(draft, move, moved),
    ...(!isDeclared && first !== to && cluster?.bootstrap === to
      ? [`${to} would be the first server, on which a playbook bootstraps the cluster.`]
      : []),
    ...(isDeepStrictEqual((cluster?.lostHosts ?? []).toSorted(), lost.toSorted())
      ? []
      : [`${LOST_HOSTS} would not be [${lost.join(', ')}].`]),
  ];
}

function hostEffects({ before, after }: Draft, { from, to }: Move): readonly string[] {
  const [known, current] = [hostsOf(before.fleet), hostsOf(after.fleet)];
  return [...new Set([...known.keys(), ...current.keys()])].flatMap((name) => {
    const [old, host] = [known.get(name), current.get(name)];
    if (old === undefined || host === undefined) return `${name} would ${old ? 'leave' : 'join'} the cluster.`;
    if (host.role !== (name === from ? 'agent' : name === to ? 'server' : old.role))
      return `${name} would be ${withArticle(host.role)}.`;
    return hasSameAccess(old, host) && old.nodeName === host.nodeName
      ? []
      : `The connection settings or the node name of ${name} would change.`;
  });
}

function hostsOf({ clusters }: Fleet): ReadonlyMap<string, Host> {
  return new Map(clusters.flatMap(({ hosts }) => hosts.map((host) => [host.name, host])));
}

function variableEffects(
  { before, after }: Draft,
  { from, to, first }: Move,
  moved: readonly string[],
): readonly string[] {
  const edited = [LOST_HOSTS, ...ENDPOINT_VARIABLES];
  const isIntended = ({ host, name, old }: ChangedVariable): boolean => {
    if (edited.includes(name) || ([from, to].includes(host) && isRoleVariable(name))) return true;
    if ([from, to, first].includes(host) && isFirstServerFlag(name)) return true;
    // A host that changes groups inherits other variables.
    return moved.includes(host) && (old === undefined || !isOwn(old));
  };
  return changedVariables(before.inventory, after.inventory)
    .filter((change) => !isIntended(change))
    .map(({ host, name }) => `${name} of ${host} would change.`);
}
