import type { Problem, Warning } from '#core/messages/problem.js';
import { PREFIX } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';

/** The port in a cluster's join URLs. */
interface ApiPort {
  readonly port: number;
  /** Null if the port is the default. */
  readonly variable: string | null;
  readonly problems: readonly Problem[];
  readonly warnings: readonly Warning[];
}

/**
 * `api_port` decides, because it may be the port of a load balancer. Otherwise the servers' `https-listen-port` does.
 * The first argument is any host of the cluster, which supplies the cluster-wide settings.
 */
export function determineApiPort({ read }: DeclaredHost, servers: readonly DeclaredHost[]): ApiPort {
  const variable = [`${PREFIX}api_port`, 'api_port'].find((name) => read.reader.isSet(name)) ?? null;
  const declared: ApiPort = { port: read.settings.apiPort, variable, problems: [], warnings: [] };
  const server = servers.find((each) => each.read.listenPort !== undefined);
  if (server?.read.listenPort === undefined) return declared;

  const { name, file, line } = server.read.listenPort.variable;
  const listenPortOf = (host: DeclaredHost): number =>
    host.read.listenPort === undefined ? declared.port : Number(host.read.listenPort.value);
  const port = listenPortOf(server);
  const isValidPort = Number.isInteger(port) && port >= 1 && port <= 65_535;
  const warn = (message: string): ApiPort => ({
    ...declared,
    warnings: [{ code: 'api-port', message, file, line, hosts: [] }],
  });
  if (variable !== null) {
    const hasLoadBalancer = read.endpoint !== null && !servers.some(({ address }) => address === read.endpoint);
    if (!isValidPort || port === declared.port || hasLoadBalancer) return declared;
    return warn(
      `${variable} is ${declared.port}, but https-listen-port in ${name} is ${port}. Join URLs use ${declared.port}. Make the two agree.`,
    );
  }
  if (!isValidPort) {
    return warn(
      `https-listen-port in ${name} cannot be resolved to a port, so ${declared.port} is assumed. Set api_port for the whole cluster.`,
    );
  }
  const differing = servers.filter((each) => listenPortOf(each) !== port).map((each) => each.name);
  if (differing.length === 0) return { ...declared, port, variable: name };
  const message = `https-listen-port in ${name} is ${port} for ${server.name}, but not for ${differing.join(', ')}. Set the same port for all servers.`;
  return { ...declared, problems: [{ code: 'setting-differs', message, file, line, hosts: differing }] };
}
