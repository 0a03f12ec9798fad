import type { Inventory } from '#core/inventory/inventory.js';
import { bootstrapUrl, describeRoleReason, findRoleVariable } from './diff/causes.js';
import { type Cluster, type Fleet, type Host, type Source, withArticle } from './fleet.js';
import { assignRoles } from './topology/assign-roles.js';
import { isKnownVariable, PREFIX, ROLE_SOURCE, sourceOf } from './variables.js';

/** A host's role and variables, with their origins. */
export interface Explanation {
  readonly host: Host;
  readonly cluster: Cluster;
  /** Sentences that describe the role, the join URL and the TLS SANs. */
  readonly role: readonly string[];
  /** Only the variables that can affect a plan, sorted by name. */
  readonly variables: readonly ExplainedVariable[];
}

export interface ExplainedVariable extends ExplainedValue {
  readonly name: string;
  /** What a template yields. Null for any other value, and if the result is unknown or may be a secret. */
  readonly result: string | null;
  /** Overridden values, highest precedence first. */
  readonly overrides: readonly ExplainedValue[];
}

/** Omits the raw value, which may be a secret. */
type ExplainedValue = Omit<Source, 'value'>;

/** Explains one host; null if it is in no cluster. Decrypted values and possible secrets are omitted. */
export function explainHost(fleet: Fleet, inventory: Inventory, name: string): Explanation | null {
  const cluster = fleet.clusters.find(({ hosts }) => hosts.some((host) => host.name === name));
  const host = cluster?.hosts.find((candidate) => candidate.name === name);
  if (cluster === undefined || host === undefined) return null;
  const read = inventory
    .namesOf(name)
    .filter((each) => isKnownVariable(each) || each === host.k3sVersion?.variable)
    .sort();
  const variables = read.map((variable): ExplainedVariable => {
    const [winner, ...overrides] = inventory.valuesOf(name, variable).map((each): ExplainedValue => {
      const { value: _, ...source } = sourceOf(each);
      return source;
    });
    if (winner === undefined) throw new Error(`${variable} is listed but has no value`);
    const rendered = winner.shown === null ? undefined : inventory.renderPublic(name, winner.shown);
    const isResult = (typeof rendered === 'string' || typeof rendered === 'number') && rendered !== winner.shown;
    return { name: variable, ...winner, result: isResult ? String(rendered) : null, overrides };
  });
  return {
    host,
    cluster,
    role: [explainRole(cluster, host), explainJoinUrl(cluster, host), explainTlsSans(host)],
    variables,
  };
}

function explainRole(cluster: Cluster, host: Host): string {
  const reason = describeRoleReason(host);
  const source = host.sources.get(findRoleVariable(host) ?? ROLE_SOURCE);
  const sentence = `${host.name} is ${withArticle(host.role)} because of ${reason}${at(source)}`;
  if (source !== undefined || cluster.settings === null) return `${sentence}.`;
  const { forced, target } = assignRoles(cluster.hosts, cluster.settings);
  const free = cluster.hosts.filter(({ name }) => !forced.has(name));
  const serverSlots = Math.max(0, target - [...forced.values()].filter((role) => role === 'server').length);
  return `${sentence}: the first ${serverSlots} of ${free.length} hosts without an explicit role are servers, and ${host.name} is number ${free.indexOf(host) + 1}.`;
}

function explainJoinUrl(cluster: Cluster, host: Host): string {
  const { joinUrl } = host;
  if (joinUrl === null)
    return host.bootstrap ? 'It bootstraps the cluster, so the inventory gives it no join URL.' : 'It has no join URL.';
  const joins = `It joins the cluster through ${joinUrl}`;
  if (host.serverUrl !== null) return `${joins}, set by its server_url${at(host.sources.get(`${PREFIX}server_url`))}.`;
  if (joinUrl === bootstrapUrl(cluster)) return `${joins}, the address of ${cluster.bootstrap}.`;
  return `${joins}, the endpoint that all nodes share.`;
}

function explainTlsSans({ tlsSans }: Host): string {
  return `TLS SANs when it runs as a server: ${tlsSans.length === 0 ? 'none' : tlsSans.join(', ')}.`;
}

function at(source: Source | undefined): string {
  if (source === undefined || source.file === null) return '';
  return ` (${source.file}${source.line === null ? '' : `:${source.line}`})`;
}
