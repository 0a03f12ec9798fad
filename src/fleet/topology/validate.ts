import { show } from '../../inventory/value.js';
import type { Problem, ProblemCode } from '../../problem.js';
import { isPinActive } from '../deprecated.js';
import type { DiscoveredCluster } from '../discovery/discovered-cluster.js';
import type { ClusterSettings, Role } from '../fleet.js';
import { isLoopback, parseJoinUrl } from '../join-url.js';
import { ENABLED, PREFIX } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';

/** What the topology rule made of a cluster, for the problems that only the whole shows. */
export interface Outcome {
  readonly found: DiscoveredCluster;
  readonly declared: readonly DeclaredHost[];
  readonly settings: ClusterSettings;
  readonly roles: ReadonlyMap<string, Role>;
  readonly bootstrap: DeclaredHost | null;
  readonly servers: readonly DeclaredHost[];
  readonly joinUrl: (host: DeclaredHost) => string | null;
}

/** Every problem of a cluster's hosts, of their values first, then of roles, join URLs and names. */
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

/** One line that is wrong for many hosts is one problem. */
export function mergeByLocation(problems: readonly Problem[]): readonly Problem[] {
  const lines = new Map<string, Problem>();
  for (const problem of problems) {
    const key = JSON.stringify([problem.code, problem.file, problem.line]);
    const known = lines.get(key);
    lines.set(key, known === undefined ? problem : { ...known, hosts: [...known.hosts, ...problem.hosts] });
  }
  return [...lines.values()];
}

const SETTINGS: { readonly [K in keyof ClusterSettings]: readonly string[] } = {
  controller: [ENABLED, `${PREFIX}role_controller`, `${PREFIX}controller`],
  maxServers: [`${PREFIX}max_servers`],
  apiPort: [`${PREFIX}api_port`, 'api_port'],
  datastore: [`${PREFIX}datastore`],
};

/** A setting of the whole cluster with two values in one cluster, on the line of the odd one. */
function settingProblems({ declared }: Outcome): readonly Problem[] {
  return Object.entries(SETTINGS).flatMap(([key, names]): readonly Problem[] => {
    const settingOf = (host: DeclaredHost): unknown => host.read.settings[key as keyof ClusterSettings];
    const first = declared[0];
    const odd = declared.filter((host) => first !== undefined && settingOf(host) !== settingOf(first));
    const isSet = (host: DeclaredHost): boolean => names.some((name) => host.read.reader.isSet(name));
    const culprit = odd.find(isSet) ?? odd[0];
    if (culprit === undefined || first === undefined) return [];
    // Where the odd hosts only have the default, the line that sets it for the first host is the one to look at.
    const { reader } = (isSet(culprit) ? culprit : first).read;
    const variable = reader.nameOf(...names);
    const place = reader.place(variable);
    const message = `${variable} is ${settingOf(first)} for ${first.name} and ${settingOf(culprit)} for ${culprit.name}; it belongs to the whole cluster: set it for all of its hosts, such as in a group that holds them all.`;
    return [{ code: 'setting-differs', message, ...place, hosts: odd.map((host) => host.name) }];
  });
}

function bootstrapProblems({ declared }: Outcome): readonly Problem[] {
  const problems: Problem[] = [];
  const marked = declared.filter((host) => host.declaredBootstrap === true);
  const names = marked.map((host) => host.name);
  if (marked[1] !== undefined) {
    const message = `${names.join(', ')} all have ${PREFIX}bootstrap: true; leave it to one host, since a cluster is begun once.`;
    problems.push(problemOf(marked[1], 'many-bootstraps', 'bootstrap', message, names));
  }
  for (const host of marked) {
    if (host.nodeRole === 'agent') {
      const message = `${host.name} is an agent and has ${PREFIX}bootstrap: true; only a server begins a cluster: set it for a server, or leave it out.`;
      problems.push(problemOf(host, 'agent-bootstraps', 'bootstrap', message));
    }
    if (host.serverUrl !== null) {
      const message = `${host.name} begins the cluster and joins ${show(host.serverUrl)}; it can do only one of the two: remove ${PREFIX}bootstrap or ${PREFIX}server_url.`;
      problems.push(problemOf(host, 'bootstrap-joins-elsewhere', 'server_url', message));
    }
  }
  return problems;
}

function serverProblems({ found, declared, settings, roles, servers }: Outcome): readonly Problem[] {
  const problems = declared
    .filter((host) => isPinActive(host, settings.controller) && roles.get(host.name) === 'agent')
    .map((host) => {
      const variable = host.sources.has(`${PREFIX}voter_pinned`) ? 'voter_pinned' : 'server_pinned';
      const message = `${host.name} is pinned as a server (${PREFIX}${variable}) and would be an agent; make it a server again, or remove the pin.`;
      return problemOf(host, 'pinned-agent', variable, message);
    });
  const last = servers.at(-1);
  if (last === undefined && !declared.every((host) => host.serverUrl !== null)) {
    const message = `No host of ${found.name} is a server; make one a server, or give every host ${PREFIX}server_url.`;
    problems.push({ code: 'no-servers', message, ...found.place, hosts: [] });
  } else if (last !== undefined && settings.datastore === 'sqlite' && servers.length !== 1) {
    const names = servers.map((host) => host.name);
    const message = `A cluster on SQLite has one server, and ${names.join(', ')} are ${servers.length}; leave one, or set ${PREFIX}datastore: etcd.`;
    problems.push(problemOf(last, 'sqlite-servers', 'node_role', message, names));
  }
  return problems;
}

function joinProblems({ declared, settings, bootstrap, servers, joinUrl }: Outcome): readonly Problem[] {
  const problems: Problem[] = [];
  const stranded = servers.length === 0 ? [] : declared.filter((host) => host !== bootstrap && joinUrl(host) === null);
  if (stranded[0] !== undefined) {
    const hosts = stranded.map((host) => host.name);
    const message = `${hosts.join(', ')} have nothing to join, since no server begins the cluster; remove ${PREFIX}bootstrap: false or ${PREFIX}server_url from a server, or give these hosts ${PREFIX}server_url.`;
    problems.push({ code: 'nothing-to-join', message, ...stranded[0].place, hosts });
  }
  const hidden = servers.find(({ address }) => isLoopback(address));
  const lost = declared.filter((host) => host !== hidden && isLoopback(parseJoinUrl(joinUrl(host) ?? '')?.host ?? ''));
  if (hidden !== undefined && lost.length > 0) {
    const message = `${lost.map(({ name }) => name).join(', ')} would look for the cluster at ${hidden.address}, where each finds itself; give ${hidden.name} a ${PREFIX}node_address that the others can reach.`;
    problems.push({ code: 'joins-itself', message, ...hidden.read.reader.place('ansible_host'), hosts: [hidden.name] });
  }
  for (const host of declared) {
    const target = host.serverUrl === null ? null : parseJoinUrl(host.serverUrl);
    const names = [host.address, host.connection.host, host.nodeName].map((name) => name?.toLowerCase());
    if (target === null || target.port !== settings.apiPort || !names.includes(target.host)) continue;
    const message = `${host.name} would join ${show(host.serverUrl)}, which is itself; name another server, or remove ${PREFIX}server_url.`;
    problems.push(problemOf(host, 'joins-itself', 'server_url', message));
  }
  return problems;
}

function nodeNameProblems(declared: readonly DeclaredHost[]): readonly Problem[] {
  const problems: Problem[] = [];
  const byName = new Map<string, DeclaredHost>();
  for (const host of declared) {
    // What only the host knows is neither good, bad, nor the same as another's.
    if (host.nodeName === null) continue;
    if (!isDnsName(host.nodeName)) {
      const lower = host.nodeName.toLowerCase();
      const message = isDnsName(lower)
        ? `k3s registers ${show(host.nodeName)} as ${lower}; give ${host.name} ${PREFIX}node_name: ${lower}, so that it is found.`
        : `${show(host.nodeName)} is no name of a Kubernetes node (lower-case letters, digits, "-" and "."): k3s would run and never register it; give ${host.name} a ${PREFIX}node_name.`;
      problems.push(problemOf(host, 'bad-node-name', 'node_name', message));
    }
    const other = byName.get(host.nodeName.toLowerCase());
    if (other === undefined) byName.set(host.nodeName.toLowerCase(), host);
    else {
      const message = `${other.name} and ${host.name} have the node name ${show(host.nodeName)}; k3s knows a node by its name: change ${PREFIX}node_name of one of them.`;
      problems.push(problemOf(host, 'duplicate-node-name', 'node_name', message, [other.name, host.name]));
    }
  }
  return problems;
}

/** A lower-case DNS name (RFC 1123 subdomain): what Kubernetes takes as the name of a Node. */
export function isDnsName(text: string): boolean {
  const isLabel = (part: string): boolean => part.length <= 63 && /^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/.test(part);
  return text.length <= 253 && text.split('.').every(isLabel);
}

function problemOf(
  host: DeclaredHost,
  code: ProblemCode,
  short: string,
  message: string,
  hosts: readonly string[] = [host.name],
): Problem {
  return { code, message, ...host.read.reader.place(PREFIX + short), hosts };
}
