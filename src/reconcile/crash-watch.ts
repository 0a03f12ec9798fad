import type { Host } from '../fleet/fleet.js';
import type { Hosts } from '../hosts/hosts.js';
import { type HostObservation, valueOr } from '../state/observation.js';

interface Watcher {
  readonly hosts: Pick<Hosts, 'observe'>;
  readonly clock: () => number;
  readonly sleep: (milliseconds: number) => Promise<void>;
  readonly onWait?: (text: string) => void;
}

const POLL_MILLISECONDS = 5000;
/** More than a service needs to prove stable. */
const MAX_POLLS = 15;

/**
 * Observes a host. One look cannot tell a slow crash loop from a recent repair, so a service that has crashed lately is
 * watched until it exits again or has proved stable.
 */
export async function observeSettled(host: Host, { hosts, clock, sleep, onWait }: Watcher): Promise<HostObservation> {
  let observed = await hosts.observe(host);
  for (let polls = 0; polls < MAX_POLLS && isOnProbation(observed); polls++) {
    onWait?.(`k3s has crashed lately on ${host.name}. Checking that it keeps running.`);
    const started = clock();
    await sleep(POLL_MILLISECONDS);
    const isCancelled = clock() - started < POLL_MILLISECONDS / 2;
    if (isCancelled) break;
    observed = await hosts.observe(host);
  }
  return observed;
}

function isOnProbation(observed: HostObservation): boolean {
  const services = observed.kind === 'reached' ? valueOr(observed.services, null) : null;
  return services?.server.isOnProbation === true || services?.agent.isOnProbation === true;
}
