import type { HostFacts } from '../host-facts.js';
import { metricsOf, type StatusEvidence } from '../observed/status-evidence.js';
import type { RecoveryEvidence } from '../recovery/request.js';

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

/**
 * Whether the server keeps exiting for a reason of its own. k3s also exits on a healthy server that has no quorum, but
 * that server's etcd member answers between the exits. `etcdAnswers` is false if it was not asked.
 */
export function isCrashing(host: HostFacts, etcdAnswers = false): boolean {
  return host.service('server')?.isCrashLooping === true && !etcdAnswers;
}
