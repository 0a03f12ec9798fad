import type { HostFacts } from './host-facts.js';
import { metricsOf, type StatusEvidence } from './status-evidence.js';
import { isCrashing } from './voters.js';

/** Why a server cannot vote although it has a datastore. A crash may have a cause that can be fixed; damage has not. */
export type ServerFault = 'damaged' | 'crashing';

/** Only a status has `evidence`. */
export function faultOf(host: HostFacts, evidence: StatusEvidence | undefined): ServerFault | null {
  if (evidence?.datastores.get(host.name)?.isDamaged) return 'damaged';
  return isCrashing(host, evidence !== undefined && metricsOf(evidence, host.name) !== null) ? 'crashing' : null;
}
