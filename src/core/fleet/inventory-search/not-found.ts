// The errors for a commit in which no single inventory with a k3s cluster can be selected.

import { quoteExportCommand } from '#core/inventory/exports.js';
import { adviseOnVaultPassword, bareOptionValue, option, optionNoun } from '#core/messages/option-names.js';
import type { Problem } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import { likelyCollectionGroups } from '../discovery/collection-groups.js';
import { parseRoleGroupName } from '../discovery/group-names.js';
import { isOneTypo } from '../topology/intended-variable.js';
import type { Candidate } from './candidates.js';

/** Why no inventory could be selected. */
export interface NotFound extends Pick<Problem, 'code' | 'message' | 'file' | 'namesFile'> {
  /** The files that this result depends on. It becomes `ReadFleet.paths`, and is absent if there are none to add. */
  readonly paths?: readonly string[];
}

export function isNotFound(result: Candidate | NotFound): result is NotFound {
  return 'code' in result;
}

export function noInventoryProblem(): NotFound {
  const message = `No inventory with a k3s cluster was found in this commit. Expected server and agent groups (such as master and node), hosts with k3s_control_node, or the group github_runner_cluster. Set the ${option('inventory', 'server-groups', 'agent-groups')}. Files that .gitignore excludes are not searched. For an inventory plugin or script, run ${quoteExportCommand('PATH')}.`;
  return { code: 'no-inventory', message, file: null };
}

export function missingConfiguredInventory(path: string): NotFound {
  const message = `ansible.cfg refers to the inventory ${path}, which is not in this commit. Add the file (with "git add --force" if it is ignored), or set the ${option('inventory')}.`;
  return { code: 'no-inventory', message, file: null };
}

export function ambiguousInventories(candidates: readonly Pick<Candidate, 'location' | 'clusters'>[]): NotFound {
  const lines = candidates.map(({ location, clusters }) => {
    const servers = clusters.flatMap((cluster) => cluster.servers).join(', ');
    return `"${bareOptionValue('inventory', location.path)}" (servers: ${servers === '' ? 'not readable' : servers})`;
  });
  const message = `${candidates.length} inventories in this commit contain a k3s cluster. Choose one with the ${optionNoun()} ${lines.join(', or ')}.`;
  // No file is reported. In a base commit, it would become the `previousPath` of the search in the head commit, and
  // bias that search.
  return { code: 'several-inventories', message, file: null };
}

const MAX_LISTED_GROUPS = 20;

const SERVER_GROUP_NAMES = ['server', 'master', 'servers', 'masters'];

/** The inventory at `path` has no recognized cluster. The message gives the most specific likely cause. */
export function noClusterProblem(path: string, candidate: Candidate | null): NotFound {
  const named = candidate?.inventory.groups.named ?? [];
  const names = ['all', ...named.map(({ name }) => name)];
  const withCount = (name: string): string => `${name} (${candidate?.inventory.groups.namesOf(name).length ?? 0})`;
  const shown = listNames(names, MAX_LISTED_GROUPS, withCount);
  const isTypo = (name: string): boolean =>
    parseRoleGroupName(name) === null && SERVER_GROUP_NAMES.some((word) => isOneTypo(name, word));
  const typo = named.find(({ name }) => isTypo(name));
  if (typo !== undefined) {
    const message = `No server group was found in ${path}. Did you mean ${SERVER_GROUP_NAMES.find((word) => isOneTypo(typo.name, word))} instead of ${typo.name}?`;
    return { code: 'no-cluster', message, namesFile: true, file: path };
  }
  const sites = candidate === null ? [] : likelyCollectionGroups(candidate.inventory);
  if (sites.length > 0) {
    const message = `${path} has variables of exadev.github_runner, but no group github_runner_cluster. Name each cluster's group with the ${optionNoun()} "${bareOptionValue('cluster-groups', sites.join(','))}". Groups and host counts: ${shown}.`;
    return { code: 'no-cluster', message, namesFile: true, file: path };
  }
  const message = `No server group with hosts was found in ${path}. Groups and host counts: ${shown}. Set the ${option('server-groups', 'agent-groups')}, or set k3s_control_node: true on each server.`;
  const locked = [...(candidate?.inventory.locked ?? [])].join(', ');
  const hint = locked === '' ? '' : ` The roles may be in ${locked}, which is encrypted. ${adviseOnVaultPassword()}.`;
  return { code: 'no-cluster', message: message + hint, namesFile: true, file: path };
}
