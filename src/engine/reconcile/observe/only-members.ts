// In an outage, the planner starts the stopped servers. That is harmless for a server that needs its peers for quorum.
// But a server whose database lists no other member would serve that data alone.
//
// For example, n1 is restored from a disk image from before the cluster grew to three servers. Once started, it would
// serve that old data as a cluster of one. So its member list is read from its database first.

import type { Hosts } from '#adapters/hosts/hosts.js';
import type { Host } from '#core/fleet/fleet.js';
import { holdsServerData, type ReachedHost, recoveryFilesOf } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';

/** Inspects the database itself, with no snapshot and no expected cluster identity. */
export const DATABASE_QUERY = { snapshot: null, identity: null, timeoutSeconds: 60 };

/** Returns the hosts' observations. In an outage, it sets `isOnlyMember` on each stopped server that may be one. */
export async function detectOnlyMembers(
  contacted: readonly Host[],
  { hosts, servers }: Pick<Observation, 'hosts' | 'servers'>,
  client: Pick<Hosts, 'inspectDatastore'>,
): Promise<Observation['hosts']> {
  const isApiUp = [...servers.values()].some(({ identity }) => identity.kind === 'known');
  if (isApiUp) return hosts;
  // A recovery makes its survivor the only member on purpose.
  if ([...hosts.values()].some((host) => recoveryFilesOf(host).marker !== null)) return hosts;

  const withEtcdData = contacted.flatMap((host) => {
    const current = hosts.get(host.name);
    return current?.kind === 'reached' && hasEtcdData(current) ? [{ host, current }] : [];
  });
  if (withEtcdData.length < 2) return hosts;

  const inspected = await Promise.all(
    withEtcdData
      .filter(({ current }) => needsInspection(current))
      .map(async ({ host, current }) => {
        const database = valueOr(await client.inspectDatastore(host, DATABASE_QUERY), null);
        return [host.name, { ...current, isOnlyMember: database?.members?.length === 1 }] as const;
      }),
  );
  return new Map([...hosts, ...inspected]);
}

function hasEtcdData(host: ReachedHost): boolean {
  return holdsServerData(host, false) && valueOr(host.datastore, null) === 'etcd';
}

/** The only server of a cluster has no join URL. A reused observation may have been inspected already. */
function needsInspection({ isOnlyMember, joinUrl, services }: ReachedHost): boolean {
  const isRunning = valueOr(services, null)?.server.state === 'running';
  return isOnlyMember === undefined && joinUrl === '' && !isRunning;
}
