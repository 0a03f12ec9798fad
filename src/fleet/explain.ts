import type { Inventory } from '../inventory/inventory.js';
import { bootstrapUrl, roleReason } from './diff/causes.js';
import { type Cluster, type Fleet, type Host, type Source, withArticle } from './fleet.js';
import { assignRoles } from './topology/assign-roles.js';
import { ROLE_SOURCE } from './topology/declared-host.js';
import { isRead, PREFIX, sourceOf } from './variables.js';

/** Why one host is what it is: its variables, where they stand, and how its role came about. */
export interface Explanation {
  readonly host: Host;
  readonly cluster: Cluster;
  /** Sentences: its role, what it joins, and the names in its certificate. */
  readonly role: readonly string[];
  /** Those that a plan can depend on, by name; what else a host has is nobody's business here. */
  readonly variables: readonly ExplainedVariable[];
}

export interface ExplainedVariable extends ExplainedValue {
  readonly name: string;
  /** What it overrides, the strongest first. */
  readonly overrides: readonly ExplainedValue[];
}

/** Without the value itself, which may be a secret. */
export type ExplainedValue = Omit<Source, 'value'>;

/**
 * Explains one host of the fleet; null when no cluster has it. What looks like a secret, and what was decrypted, is
 * not in the result.
 */
export function explainHost(fleet: Fleet, inventory: Inventory, name: string): Explanation | null {
  const cluster = fleet.clusters.find(({ hosts }) => hosts.some((host) => host.name === name));
  const host = cluster?.hosts.find((candidate) => candidate.name === name);
  if (cluster === undefined || host === undefined) return null;
  const read = inventory.namesOf(name).filter(isRead).sort();
  const variables = read.map((variable): ExplainedVariable => {
    const [winner, ...overrides] = inventory.valuesOf(name, variable).map((each): ExplainedValue => {
      const { value: _, ...source } = sourceOf(inventory, each);
      return source;
    });
    if (winner === undefined) throw new Error(`${variable} has a name and no value`);
    return { name: variable, ...winner, overrides };
  });
  return { host, cluster, role: [roleOf(cluster, host), joinOf(cluster, host), namesOf(host)], variables };
}

function roleOf(cluster: Cluster, host: Host): string {
  const reason = roleReason(host);
  const source = host.sources.get(reason.replace(/^its /, '')) ?? host.sources.get(ROLE_SOURCE);
  const is = `${host.name} is ${withArticle(host.role)} by ${reason}${at(source)}`;
  if (source !== undefined || cluster.settings === null) return `${is}.`;
  const { forced, target } = assignRoles(cluster.hosts, cluster.settings);
  if (forced.has(host.name)) {
    const variable = PREFIX + (host.role === 'server' ? 'server_pinned' : 'server_eligible');
    return `${host.name} is ${withArticle(host.role)} because of ${variable}${at(host.sources.get(variable))}.`;
  }
  const free = cluster.hosts.filter(({ name }) => !forced.has(name));
  const room = Math.max(0, target - [...forced.values()].filter((role) => role === 'server').length);
  return `${is}: the first ${room} of ${free.length} hosts without a role of their own are servers, and it is number ${free.indexOf(host) + 1} of them.`;
}

function joinOf(cluster: Cluster, host: Host): string {
  const { joinUrl } = host;
  if (joinUrl === null) return host.bootstrap ? 'It begins the cluster and joins nobody.' : 'It has nothing to join.';
  const why =
    host.serverUrl !== null
      ? `its own${at(host.sources.get(`${PREFIX}server_url`))}`
      : joinUrl === bootstrapUrl(cluster)
        ? `the address of ${cluster.bootstrap}`
        : 'the address that the inventory gives for all nodes';
  return `It joins the cluster through ${joinUrl}, ${why}.`;
}

function namesOf({ tlsSans }: Host): string {
  return `The certificate of a server here names ${tlsSans.length === 0 ? 'nobody' : tlsSans.join(', ')}.`;
}

function at(source: Source | undefined): string {
  if (source === undefined || source.file === null) return '';
  return ` (${source.file}${source.line === null ? '' : `:${source.line}`})`;
}
