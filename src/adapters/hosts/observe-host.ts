// Observes one host, and finds out on the way whether its k3s runs under systemd or Docker Compose.
//
// For example, the inventory says nothing about how n1 runs k3s, so systemd is tried first. It finds no k3s unit, but
// Docker has a k3s container. n1 is then treated as a Compose host for the rest of the run.

import type { Host } from '#core/fleet/fleet.js';
import type { HostObservation, ReachedHost } from '#core/state/observed/host.js';
import type { Detection, HostCache } from './host-cache.js';
import type { Runtime } from './runtime.js';

/** The implementation of each runtime. `native` is systemd. */
export type Runtimes = Readonly<Record<Host['runtime'], Runtime>>;

interface Context {
  readonly cache: HostCache;
  readonly runtimes: Runtimes;
  /** Whether the observation also says if fleet-role itself runs on the host. */
  readonly findsOwnMachine: boolean;
}

export async function observeHost(host: Host, context: Context): Promise<HostObservation> {
  const { cache, findsOwnMachine } = context;
  // The inventory's connection settings are unusable, or could reach the wrong machine.
  if (host.connectionProblem !== null) return { kind: 'unreachable', message: host.connectionProblem.message };

  const own = cache.connect(host);
  const sentAt = Date.now();
  const { runtime } = own.host;
  let detection: Detection = { runtime, observed: await context.runtimes[runtime].observe(own) };
  // A host without a k3s unit may run k3s in Docker, although the inventory does not say so.
  if (detection.runtime === 'native' && hasK3sService(detection.observed) === false) {
    const inDocker = await context.runtimes.compose.observe({ ...own, host });
    if (isComposeNode(inDocker)) detection = { runtime: 'compose', observed: inDocker };
  }
  // If the services could not be read, the earlier detection stays in force.
  if (hasK3sService(detection.observed) !== null) cache.recordDetection(host, detection);

  let { observed } = detection;
  if (observed.kind !== 'reached') return observed;
  if (observed.time !== undefined) observed = { ...observed, clockOffset: boundClockOffset(observed.time, sentAt) };
  if (!findsOwnMachine) return observed;
  const isOwnMachine: ReachedHost['isOwnMachine'] = await cache.isOwnMachine(host);
  return { ...observed, isOwnMachine };
}

/** Whether the host has a k3s unit or container, running or not. Null if that is unknown. */
function hasK3sService(observed: HostObservation): boolean | null {
  if (observed.kind !== 'reached' || observed.services.kind === 'unknown') return null;
  const { server, agent } = observed.services.value;
  return server.state !== 'absent' || agent.state !== 'absent';
}

/** A Compose project with fleet-role's files has had a node, so it counts even if Docker shows none. */
function isComposeNode(observed: HostObservation): boolean {
  const wasAdopted = observed.kind === 'reached' && observed.managedFiles !== 'none';
  return hasK3sService(observed) === true || wasAdopted;
}

/**
 * By how many milliseconds the host's clock is ahead of ours, at least and at most. The host read its clock at some
 * moment between `sentAt` and now, and rounded it down to a second.
 */
function boundClockOffset(hostTime: number, sentAt: number): { readonly min: number; readonly max: number } {
  return { min: hostTime - Date.now(), max: hostTime + 1000 - sentAt };
}
