import type { Host } from '../fleet/fleet.js';
import type { HostObservation } from '../state/observation.js';
import { waitFor } from '../wait.js';
import { type Assessment, factsOf } from './assess.js';
import type { Clients } from './observe.js';

/** How long each part may take to start. Docker may not be set to start at all, and a longer wait would delay that advice. */
const BOOT_SECONDS = { SSH: 300, Docker: 90 } as const;
const BOOT_POLL_SECONDS = 5;

/** The host of an uncordon, if it is taken out and may not have finished booting. */
export function bootingHost(assessment: Assessment): Host | null {
  const host = factsOf(assessment).host(assessment.intent.host ?? '');
  if (!host?.isTakenOut || host.observation === null || host.host.connectionProblem !== null) return null;
  return missingPart(host.observation) === null ? null : host.host;
}

/** What has yet to start; null if the host can be inspected, or has a fault that no wait would end. */
function missingPart(observation: HostObservation): keyof typeof BOOT_SECONDS | null {
  if (observation.kind === 'reached') return observation.engine === undefined ? null : 'Docker';
  return observation.answersSsh && !observation.isBooting ? null : 'SSH';
}

/** Returns once the host has booted, or the time is over. The next observation shows which. */
export async function awaitBoot(host: Host, clients: Clients, limitSeconds: number): Promise<void> {
  let awaited: string | null = null;
  let deadline = 0;
  const isOver = async (): Promise<boolean> => {
    const missing = missingPart(await clients.hosts.observe(host));
    if (missing !== null && missing !== awaited) {
      const seconds = Math.min(BOOT_SECONDS[missing], limitSeconds);
      deadline = clients.clock() + seconds * 1000;
      clients.onWait?.(`Waiting for ${missing} on ${host.name}.`, seconds);
    }
    awaited = missing;
    return missing === null || clients.clock() >= deadline;
  };
  await waitFor(isOver, { ...clients, pauseSeconds: BOOT_POLL_SECONDS, until: Boolean });
}
