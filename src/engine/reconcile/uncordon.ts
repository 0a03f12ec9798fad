// An operator usually runs `uncordon` right after turning the machine on. Instead of refusing the host as unreachable,
// the command waits for it to boot: first for SSH, and then for Docker if the host uses it.

import { runningTime } from '#adapters/os/running-time.js';
import { waitFor } from '#adapters/os/wait.js';
import type { Host } from '#core/fleet/fleet.js';
import type { HostObservation } from '#core/state/observed/host.js';
import { type Assessment, factsOf } from './assess/assess.js';
import type { Clients } from './clients.js';

/** How long each service may take. Docker may not be set to start at all, and a longer wait would delay that advice. */
const BOOT_SECONDS = { SSH: 300, Docker: 90 } as const;
const BOOT_POLL_SECONDS = 5;

type BootService = keyof typeof BOOT_SECONDS;

/** The host of an uncordon, if it is taken out and may not have finished booting. */
export function findBootingHost(assessment: Assessment): Host | null {
  const host = factsOf(assessment).host(assessment.intent.host ?? '');
  if (!host?.isTakenOut || host.observation === null || host.host.connectionProblem !== null) return null;
  return findMissingService(host.observation) === null ? null : host.host;
}

/** What has yet to start. Null if the host can be inspected, or has a fault that no wait would end. */
function findMissingService(observation: HostObservation): BootService | null {
  if (observation.kind === 'reached') {
    const hasDockerFault = observation.engine !== undefined;
    return hasDockerFault ? 'Docker' : null;
  }
  const hasBooted = observation.answersSsh && !observation.isBooting;
  return hasBooted ? null : 'SSH';
}

/** Returns once the host has booted, or the time is over. The next observation shows which. */
export async function awaitBoot(host: Host, clients: Clients, limitSeconds: number): Promise<void> {
  let waitingFor: BootService | null = null;
  let deadline = 0;
  const isOver = async (): Promise<boolean> => {
    const missing = findMissingService(await clients.hosts.observe(host));
    if (missing === null) return true;
    // Each service gets a deadline of its own.
    if (missing !== waitingFor) {
      waitingFor = missing;
      const seconds = Math.min(BOOT_SECONDS[missing], limitSeconds);
      deadline = runningTime(clients) + seconds * 1000;
      clients.onWait?.(`Waiting for ${missing} on ${host.name}.`, seconds);
    }
    return runningTime(clients) >= deadline;
  };
  await waitFor(isOver, { ...clients, pauseSeconds: BOOT_POLL_SECONDS, until: Boolean });
}
