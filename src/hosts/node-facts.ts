import { asset } from '../assets.js';

export interface NodeFacts {
  readonly trustedCa: string | undefined;
  readonly serverCa: string | undefined;
  /** The port in the admin kubeconfig, which a server writes at each start. */
  readonly apiPort: number | undefined;
  /** NaN if it is not known. */
  readonly uptimeSeconds: number;
}

/** Defines the shell function `node_facts DATA_DIR`. */
export function nodeFactsFunction(): string {
  return `node_facts() {\n${asset('hosts/node-facts.sh')}}\n`;
}

export function parseNodeFacts(output: string): NodeFacts {
  const field = (key: string): string | undefined => new RegExp(`^${key} (\\S+)`, 'm').exec(output)?.[1];
  return {
    trustedCa: field('trusted-ca'),
    serverCa: field('server-ca'),
    apiPort: Number(field('api-port')) || undefined,
    uptimeSeconds: Number(field('uptime')),
  };
}
