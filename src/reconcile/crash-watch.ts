import type { Host } from '../fleet/fleet.js';
import type { Hosts } from '../hosts/hosts.js';
import { type HostObservation, valueOr } from '../state/observation.js';
import { type WaitOptions, waitFor } from '../wait.js';

interface Watcher extends Pick<WaitOptions, 'sleep' | 'signal'> {
  readonly hosts: Pick<Hosts, 'observe'>;
  readonly onWait?: (text: string) => void;
}

/** Longer than a service needs to prove stable. */
const PROBATION = { attempts: 16, pauseSeconds: 5 };

/**
 * Observes a host. One look cannot tell a slow crash loop from a recent repair, so a service that has crashed lately is
 * watched until it exits again or has proved stable.
 */
export async function observeSettled(host: Host, { hosts, sleep, signal, onWait }: Watcher): Promise<HostObservation> {
  let observed: HostObservation | undefined;
  const look = async (attempt: number): Promise<HostObservation> => {
    if (observed !== undefined && signal.aborted) return observed;
    observed = await hosts.observe(host);
    if (isOnProbation(observed) && attempt < PROBATION.attempts)
      onWait?.(`k3s has crashed lately on ${host.name}. Checking that it keeps running.`);
    return observed;
  };
  return waitFor(look, { ...PROBATION, sleep, signal, until: (last) => !isOnProbation(last) });
}

function isOnProbation(observed: HostObservation): boolean {
  const services = observed.kind === 'reached' ? valueOr(observed.services, null) : null;
  return services?.server.isOnProbation === true || services?.agent.isOnProbation === true;
}
