import { show } from '#core/inventory/value.js';
import type { Problem, ProblemCode } from '#core/messages/problem.js';
import type { DiscoveredCluster } from '../discovery/discovered-cluster.js';
import type { ClusterSettings, Role } from '../fleet.js';
import { isLoopback, parseJoinUrl } from '../join-urls.js';
import { ENABLED, PREFIX, ROLLOUT, UPGRADE } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';

/** The result of role assignment, as input for cluster-wide validation. */
export interface Outcome {
  readonly found: DiscoveredCluster;
  readonly declared: readonly DeclaredHost[];
  readonly settings: ClusterSettings;
  readonly roles: ReadonlyMap<string, Role>;
  readonly bootstrap: DeclaredHost | null;
  readonly servers: readonly DeclaredHost[];
  readonly joinUrl: (host: DeclaredHost) => string | null;
}

/** All problems of a cluster, in this order: values, roles, join URLs, node names. */
export function clusterProblems(outcome: Outcome): readonly Problem[] {
  return [
    ...settingProblems(outcome),
    ...mergeByLocation(outcome.declared.flatMap((host) => host.read.reader.problems)),
    ...bootstrapProblems(outcome),
    ...serverProblems(outcome),
    ...joinProblems(outcome),
    ...nodeNameProblems(outcome.declared),
  ];
}

/** Merges problems with the same code and line, so that a line affecting many hosts is reported once. */
export function mergeByLocation(problems: readonly Problem[]): readonly Problem[] {
  const lines = Map.groupBy(problems, ({ code, file, line }) => JSON.stringify([code, file, line]));
  return [...lines.values()].map((same) => ({ ...(same[0] as Problem), hosts: same.flatMap(({ hosts }) => hosts) }));
}

/** The variables that can set each cluster-wide setting. */
const SETTINGS: { readonly [K in keyof ClusterSettings]: readonly string[] } = {
  isEnabled: [ENABLED, `${PREFIX}role_controller`],
  rollsOut: [ROLLOUT],
  upgradesOnApply: [UPGRADE],
  maxServers: [`${PREFIX}max_servers`],
  apiPort: [`${PREFIX}api_port`, 'api_port'],
  datastore: [`${PREFIX}datastore`],
};

/** Reports cluster-wide settings that differ between hosts. */
function settingProblems({ declared }: Outcome): readonly Problem[] {
  return Object.entries(SETTINGS).flatMap(([key, names]): readonly Problem[] => {
    const settingOf = (host: DeclaredHost): unknown => host.read.settings[key as keyof ClusterSettings];
    const first = declared[0];
    const differing = declared.filter((host) => first !== undefined && settingOf(host) !== settingOf(first));
    const isSet = (host: DeclaredHost): boolean => names.some((name) => host.read.reader.isSet(name));
    const example = differing.find(isSet) ?? differing[0];
    if (example === undefined || first === undefined) return [];
    // If the differing hosts use the default, point to the line that sets the first host's value.
    const { reader } = (isSet(example) ? example : first).read;
    const variable = reader.nameOf(...names);
    const location = reader.location(variable);
    const message = `${variable} is ${settingOf(first)} for ${first.name} and ${settingOf(example)} for ${example.name}. This setting must be the same on all hosts. Set it in a group that contains the whole cluster.`;
    return [{ code: 'setting-differs', message, ...location, hosts: differing.map((host) => host.name) }];
  });
}

function bootstrapProblems({ declared }: Outcome): readonly Problem[] {
  const problems: Problem[] = [];
  const marked = declared.filter((host) => host.declaredBootstrap === true);
  const names = marked.map((host) => host.name);
  if (marked[1] !== undefined) {
    const message = `${PREFIX}bootstrap is true for ${names.join(', ')}, but only one host can bootstrap a cluster. Set it on one host only.`;
    problems.push(problemAtVariable(marked[1], 'many-bootstraps', 'bootstrap', message, names));
  }
  for (const host of marked) {
    if (host.nodeRole === 'agent') {
      const message = `${PREFIX}bootstrap is true for the agent ${host.name}, but only a server can bootstrap a cluster. Move the variable to a server or remove it.`;
      problems.push(problemAtVariable(host, 'agent-bootstraps', 'bootstrap', message));
    }
    if (host.serverUrl !== null) {
      const message = `${host.name} cannot both bootstrap the cluster and join ${show(host.serverUrl)}. Remove ${PREFIX}bootstrap or ${PREFIX}server_url.`;
      problems.push(problemAtVariable(host, 'bootstrap-joins-elsewhere', 'server_url', message));
    }
  }
  return problems;
}

function serverProblems({ found, declared, settings, roles, servers }: Outcome): readonly Problem[] {
  const problems = declared
    .filter((host) => host.pinned && roles.get(host.name) === 'agent')
    .map((host) => {
      const message = `${host.name} would become an agent, but ${PREFIX}voter_pinned says that it must stay a server. Make it a server again, or remove that variable.`;
      return problemAtVariable(host, 'pinned-agent', 'voter_pinned', message);
    });
  const last = servers.at(-1);
  if (last === undefined && !declared.every((host) => host.serverUrl !== null)) {
    const message = `${found.name} has no servers. Make one host a server, or set ${PREFIX}server_url on every host.`;
    problems.push({ code: 'no-servers', message, ...found.location, hosts: [] });
  } else if (last !== undefined && settings.datastore === 'sqlite' && servers.length !== 1) {
    const names = servers.map((host) => host.name);
    const message = `SQLite supports only one server, but the inventory declares ${servers.length} (${names.join(', ')}). Keep one server, or set ${PREFIX}datastore: etcd.`;
    problems.push(problemAtVariable(last, 'sqlite-servers', 'node_role', message, names));
  }
  return problems;
}

function joinProblems({ declared, settings, bootstrap, servers, joinUrl }: Outcome): readonly Problem[] {
  const problems: Problem[] = [];
  const withoutJoinUrl =
    servers.length === 0 ? [] : declared.filter((host) => host !== bootstrap && joinUrl(host) === null);
  if (withoutJoinUrl[0] !== undefined) {
    const hosts = withoutJoinUrl.map((host) => host.name);
    const message = `There is no join URL for ${hosts.join(', ')}, because no server bootstraps the cluster. Remove ${PREFIX}bootstrap: false or ${PREFIX}server_url from one server, or set ${PREFIX}server_url on these hosts.`;
    problems.push({ code: 'nothing-to-join', message, ...withoutJoinUrl[0].location, hosts });
  }
  const loopbackServer = servers.find(({ address }) => isLoopback(address));
  const affected = declared.filter(
    (host) =>
      loopbackServer !== undefined &&
      host !== loopbackServer &&
      isLoopback(parseJoinUrl(joinUrl(host) ?? '')?.host ?? ''),
  );
  if (loopbackServer !== undefined && affected.length > 0) {
    const message = `${affected.map(({ name }) => name).join(', ')} would join through the loopback address ${loopbackServer.address}. Set ${PREFIX}node_address of ${loopbackServer.name} to an address that other nodes can reach.`;
    problems.push({
      code: 'joins-itself',
      message,
      ...loopbackServer.read.reader.location('ansible_host'),
      hosts: [loopbackServer.name],
    });
  }
  for (const host of declared) {
    const target = host.serverUrl === null ? null : parseJoinUrl(host.serverUrl);
    const names = [host.address, host.connection.host, host.nodeName].map((name) => name?.toLowerCase());
    if (target === null || target.port !== settings.apiPort || !names.includes(target.host)) continue;
    const message = `The join URL ${show(host.serverUrl)} of ${host.name} points to the host itself. Set ${PREFIX}server_url to another server or remove it.`;
    problems.push(problemAtVariable(host, 'joins-itself', 'server_url', message));
  }
  return problems;
}

function nodeNameProblems(declared: readonly DeclaredHost[]): readonly Problem[] {
  const problems: Problem[] = [];
  const byName = new Map<string, DeclaredHost>();
  for (const host of declared) {
    // An unknown node name cannot be validated or compared.
    if (host.nodeName === null) continue;
    if (!isDnsName(host.nodeName)) {
      const lower = host.nodeName.toLowerCase();
      const message = isDnsName(lower)
        ? `k3s registers ${show(host.nodeName)} in lower case, so fleet-role would not find the node. Set ${PREFIX}node_name: ${lower} on ${host.name}.`
        : `${show(host.nodeName)} is not a valid Kubernetes node name, so k3s could not register it. Set ${PREFIX}node_name on ${host.name}, using lower-case letters, digits, "-" and ".".`;
      problems.push(problemAtVariable(host, 'bad-node-name', 'node_name', message));
    }
    const other = byName.get(host.nodeName.toLowerCase());
    if (other === undefined) byName.set(host.nodeName.toLowerCase(), host);
    else {
      const message = `${other.name} and ${host.name} have the same node name, ${show(host.nodeName)}. Set a unique ${PREFIX}node_name on one of them.`;
      problems.push(problemAtVariable(host, 'duplicate-node-name', 'node_name', message, [other.name, host.name]));
    }
  }
  return problems;
}

/** Whether the text is a lower-case RFC 1123 subdomain, as Kubernetes requires for node names. */
function isDnsName(text: string): boolean {
  const isLabel = (part: string): boolean => part.length <= 63 && /^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/.test(part);
  return text.length <= 253 && text.split('.').every(isLabel);
}

/** A problem at the line that sets one of the collection's variables. `short` is its name without the prefix. */
function problemAtVariable(
  host: DeclaredHost,
  code: ProblemCode,
  short: string,
  message: string,
  hosts: readonly string[] = [host.name],
): Problem {
  return { code, message, ...host.read.reader.location(PREFIX + short), hosts };
}
