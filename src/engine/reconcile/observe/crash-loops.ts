import type { Hosts } from '#adapters/hosts/hosts.js';
import { type WaitOptions, waitFor } from '#adapters/os/wait.js';
import type { Host } from '#core/fleet/fleet.js';
import type { Desired } from '#core/state/desired.js';
import type { HostObservation } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { type Clients, hostLimit } from '../clients.js';

interface Watcher extends Pick<WaitOptions, 'sleep' | 'signal'> {
  readonly hosts: Pick<Hosts, 'observe'>;
  readonly onWait?: (text: string) => void;
}

/** In all, this is longer than a service has to run to count as stable. */
const PROBATION = { attempts: 16, pauseSeconds: 5 };

/**
 * Observes a host. One look cannot tell a crash loop from a single exit or a recent repair, so a service that has
 * exited lately is watched until it exits again or has proved stable.
 */
export async function observeUntilStable(
  host: Host,
  { hosts, sleep, signal, onWait }: Watcher,
): Promise<HostObservation> {
  let observed: HostObservation | undefined;
  const look = async (attempt: number): Promise<HostObservation> => {
    // A cancellation cuts the pause short. The last observation then stands.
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

/** While k3s keeps exiting on a host, its Node does not show which release that is. So the binary or image is asked. */
export async function withInstalledReleases(
  { cluster }: Desired,
  observed: Observation['hosts'],
  clients: Clients,
): Promise<Observation['hosts']> {
  const inspected = new Map(observed);
  const inspect = async (host: Host): Promise<void> => {
    const own = observed.get(host.name);
    if (!host.k3sVersion || own?.kind !== 'reached' || !valueOr(own.services, null)?.[host.role].isCrashLooping) return;
    const step = { action: 'restart-service', role: host.role, host: host.name, why: '' } as const;
    const request = { step, versions: [], builds: false, progress(): void {} };
    const { image, binary } = valueOr(await clients.hosts.inspectStart(host, request, null), null) ?? {};
    const version = image?.version ?? binary?.installed;
    if (version?.kind === 'known') inspected.set(host.name, { ...own, installedRelease: version.value });
  };
  await hostLimit(clients).map(cluster.hosts, inspect);
  return inspected;
}
