import type { HostFacts } from './host-facts.js';
import type { RecoveryEvidence } from './recovery-request.js';
import { metricsOf, type StatusEvidence } from './status-evidence.js';
import { isCrashing } from './voters.js';

/**
 * Why a server cannot vote although it has a datastore.
 * - `damaged`: its database is corrupt, which cannot be fixed.
 * - `crashing`: k3s keeps exiting, for a cause that the operator may be able to fix.
 */
export type ServerFault = 'damaged' | 'crashing';

/** Null if the server has neither fault. Only `status` gathers the `evidence`. */
export function findServerFault(host: HostFacts, evidence: StatusEvidence | undefined): ServerFault | null {
  if (evidence?.datastores.get(host.name)?.isDamaged) return 'damaged';
  const etcdAnswers = evidence !== undefined && metricsOf(evidence, host.name) !== null;
  return isCrashing(host, etcdAnswers) ? 'crashing' : null;
}

/** `isCrashing`, with a recovery's probe of the etcd member. */
export function isCrashingInRecovery(host: HostFacts, { etcd }: RecoveryEvidence): boolean {
  return isCrashing(host, etcd.get(host.name)?.kind === 'known');
}
