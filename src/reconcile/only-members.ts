import type { Host } from '../fleet/fleet.js';
import type { Hosts } from '../hosts/hosts.js';
import { holdsServerData } from '../state/host-signs.js';
import { type Observation, type ReachedHost, valueOr } from '../state/observation.js';
import { recoveryFilesOf } from '../state/recovery-history.js';

const TIMEOUT_SECONDS = 60;

/**
 * Starting a stopped server is harmless if it needs its peers for quorum. But a disk image from before the cluster grew
 * lists only its own server, which would then serve that old data alone. So in an outage, this reads the member list
 * from the database of each stopped server that has no join URL, as the only server of a cluster has none.
 */
export async function withOnlyMembers(
  entries: readonly Host[],
  { hosts, servers }: Pick<Observation, 'hosts' | 'servers'>,
  client: Pick<Hosts, 'inspectDatastore'>,
): Promise<Observation['hosts']> {
  const responds = [...servers.values()].some(({ identity }) => identity.kind === 'known');
  // A recovery makes its survivor the only member on purpose.
  if (responds || [...hosts.values()].some((host) => recoveryFilesOf(host).marker !== null)) return hosts;
  const holders = entries.flatMap((host) => {
    const current = hosts.get(host.name);
    return current?.kind === 'reached' && holdsEtcd(current) ? [{ host, current }] : [];
  });
  if (holders.length < 2) return hosts;
  const inspected = await Promise.all(
    holders
      .filter(({ current }) => current.isOnlyMember === undefined && current.joinUrl === '' && !runsServer(current))
      .map(async ({ host, current }) => {
        const query = { snapshot: null, identity: null, timeoutSeconds: TIMEOUT_SECONDS };
        const found = valueOr(await client.inspectDatastore(host, query), null);
        return [host.name, { ...current, isOnlyMember: found?.members?.length === 1 }] as const;
      }),
  );
  return new Map([...hosts, ...inspected]);
}

function holdsEtcd(host: ReachedHost): boolean {
  return holdsServerData(host, false) && valueOr(host.datastore, null) === 'etcd';
}

function runsServer({ services }: ReachedHost): boolean {
  return valueOr(services, null)?.server.state === 'running';
}
