import type { HostFacts } from './host-facts.js';
import type { RecoveryEvidence } from './recovery-request.js';
import { metricsOf, type StatusEvidence } from './status-evidence.js';
import { isCrashing } from './voters.js';

/** Why a server cannot vote although it has a datastore. A crash may have a cause that can be fixed; damage has not. */
export type ServerFault = 'damaged' | 'crashing';

/** Only a status has `evidence`. */
export function faultOf(host: HostFacts, evidence: StatusEvidence | undefined): ServerFault | null {
  if (evidence?.datastores.get(host.name)?.isDamaged) return 'damaged';
  return isCrashing(host, evidence !== undefined && metricsOf(evidence, host.name) !== null) ? 'crashing' : null;
}

/** `isCrashing`, with a recovery's probe of the etcd member. */
export function isCrashingInRecovery(host: HostFacts, { etcd }: RecoveryEvidence): boolean {
  return isCrashing(host, etcd.get(host.name)?.kind === 'known');
}
