// The last check before a move is written. The edited inventory has been read back, and must differ from the original
// only as requested. This catches, for example, a YAML anchor through which the edit reaches another host.

import { isDeepStrictEqual } from 'node:util';
import { hasSameAccess } from '#core/fleet/diff/compare-clusters.js';
import { allHosts, type Fleet, type Host, withArticle } from '#core/fleet/fleet.js';
import { ENDPOINT_VARIABLES, LOST_HOSTS } from '#core/fleet/variables.js';
import { isOwn } from '#core/inventory/inventory.js';
import type { Warning } from '#core/messages/problem.js';
import { type ChangedVariable, changedVariables } from '#workstation/inventory-editor/changed-variables.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import { clusterOf } from '#workstation/inventory-editor/project.js';
import { isFirstServerFlag } from './first-server.js';
import type { Move } from './request.js';
import { isRoleVariable } from './role-variables.js';

/** One sentence for each difference from the request. `moved` are the hosts that changed groups. */
export function unwantedEffects(draft: Draft, move: Move, moved: readonly string[]): readonly string[] {
  const { from, to, first, addsLostHost, isDeclared } = move;
  const cluster = clusterOf(draft.after, to);
  const isRejection = ({ code }: Warning): boolean => code === 'collection-rejects';
  // A playbook that fails already is no reason to hold up the move.
  const wasRejected = move.cluster.warnings.some(isRejection);
  const newRejections = wasRejected ? [] : (cluster?.warnings.filter(isRejection) ?? []);
  const problems = [...draft.after.fleet.clusters.flatMap((each) => each.problems), ...newRejections];
  if (problems.length > 0) return problems.map(({ message, code }) => `${message} [${code}]`);

  const effects = [...hostEffects(draft, move), ...variableEffects(draft, move, moved)];
  if (!isDeclared && first !== to && cluster?.bootstrap === to)
    effects.push(`${to} would be the first server, on which a playbook bootstraps the cluster.`);

  const expectedLost = (move.cluster.lostHosts ?? []).filter((name) => name !== to);
  if (addsLostHost) expectedLost.push(from);
  if (!isDeepStrictEqual((cluster?.lostHosts ?? []).toSorted(), expectedLost.toSorted()))
    effects.push(`${LOST_HOSTS} would not be [${expectedLost.join(', ')}].`);
  return effects;
}

function hostEffects({ before, after }: Draft, { from, to }: Move): readonly string[] {
  const hostsBefore = hostsOf(before.fleet);
  const hostsAfter = hostsOf(after.fleet);
  const expectedRole = ({ name, role }: Host): Host['role'] => {
    if (name === from) return 'agent';
    return name === to ? 'server' : role;
  };
  const effects: string[] = [];
  for (const name of new Set([...hostsBefore.keys(), ...hostsAfter.keys()])) {
    const old = hostsBefore.get(name);
    const host = hostsAfter.get(name);
    if (old === undefined) effects.push(`${name} would join the cluster.`);
    else if (host === undefined) effects.push(`${name} would leave the cluster.`);
    else if (host.role !== expectedRole(old)) effects.push(`${name} would be ${withArticle(host.role)}.`);
    else if (!hasSameAccess(old, host) || old.nodeName !== host.nodeName)
      effects.push(`The connection settings or the node name of ${name} would change.`);
  }
  return effects;
}

function hostsOf(fleet: Fleet): ReadonlyMap<string, Host> {
  return new Map(allHosts(fleet).map((host) => [host.name, host]));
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
