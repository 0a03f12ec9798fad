// Builds and parses node-facts.sh, which reads what k3s recorded at its last start. Both runtimes use it.

import { asset } from '#assets.js';
import { quote } from '#core/text/quoting.js';
import { RENEWED_CERTIFICATES, SERVER_CA, TRUSTED_CA } from './certificates.js';

export interface NodeFacts {
  /** The SHA-256 of the CA that the node trusts, and of the one that it serves with as a server. */
  readonly trustedCa: string | undefined;
  readonly serverCa: string | undefined;
  readonly hasAgentToken: boolean | undefined;
  /** The port in the admin kubeconfig, which a server writes at each start. */
  readonly apiPort: number | undefined;
  /** In milliseconds since 1970, rounded down to a second. */
  readonly time: number | undefined;
  /** NaN if it is not known. */
  readonly uptimeSeconds: number;
}

/** Defines the shell function `node_facts DATA_DIR`. */
export function nodeFactsFunction(): string {
  const constants = { LEAF_CERTIFICATES: Object.values(RENEWED_CERTIFICATES).flat().join(' '), TRUSTED_CA, SERVER_CA };
  const assignments = Object.entries(constants).map(([name, value]) => `${name}=${quote(value)}\n`);
  return `node_facts() {\n${assignments.join('')}${asset('adapters/hosts/probes/node-facts.sh')}}\n`;
}

export function parseNodeFacts(output: string): NodeFacts {
  const field = (key: string): string | undefined => new RegExp(`^${key} (\\S+)`, 'm').exec(output)?.[1];
  return {
    trustedCa: field('trusted-ca'),
    serverCa: field('server-ca'),
    hasAgentToken: field('agent-login') === undefined ? undefined : field('agent-login') === 'own',
    apiPort: Number(field('api-port')) || undefined,
    time: Number(field('time')) * 1000 || undefined,
    uptimeSeconds: Number(field('uptime')),
  };
}
