import { parseJoinUrl } from '#core/fleet/join-urls.js';
import type { HostFacts } from '../host-facts.js';
import { valueOr } from '../observed/known.js';
import type { JoinFacts } from './endpoints.js';

// A k3s server that joins verifies the name in its join URL, and exits if the servers' certificate lacks it. Agents and
// restarting members do not, so a wrong name stays unnoticed until a promotion, a rejoin or a recovery.
//
// The certificate has each server's node name, node address and `tls-san` values. For example, it has "n2" and
// "10.0.0.2", but not the name "n2.example.net" under which Ansible logs in.

/** Whether the host will verify its join URL: it is to be a server, and cannot start from a datastore of its own. */
export function mustJoinAsServer(host: HostFacts): boolean {
  if (host.desiredRole !== 'server' || host.current === null || host.unknownState !== null) return false;
  if (host.member === 'voter') return host.needsRejoin || !host.hasEtcdDatastore;
  return host.member !== 'unknown' && !host.isOnSqlite;
}

/** Judges the names in the join URLs of one cluster. */
export class CertificateNames {
  readonly #facts: JoinFacts;

  constructor(facts: JoinFacts) {
    this.#facts = facts;
  }

  /** The address on which the other servers reach this one, and which its certificate has. Undefined if unknown. */
  nodeAddressOf({ host, node }: HostFacts): string | undefined {
    const { members, state } = this.#facts;
    return state.observed.isLive ? (node?.address ?? members.memberOf(host)?.addresses[0]) : undefined;
  }

  /** Whether the certificate has the name in a URL that leads to `server`, or to an endpoint. Null if not known. */
  has(url: string, server?: HostFacts): boolean | null {
    const name = parseJoinUrl(url)?.host;
    if (name === undefined) return null;
    if (server !== undefined && [server.host.nodeName, this.nodeAddressOf(server)].includes(name)) return true;
    const verified = this.#facts.state.observed.certificateNames?.get(name);
    return verified === undefined ? null : valueOr(verified, null);
  }
}
