import { findLikeliestLine, NO_MEMBERSHIP } from '#adapters/hosts/probes/logs.js';
import { memoize } from '#core/cache/memoize.js';
import type { Host } from '#core/fleet/fleet.js';
import type { Facts } from '#core/state/facts.js';
import type { ServiceObservation } from '#core/state/observed/host.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { type Clients, hostLimit } from '../clients.js';

const logsOfRun = memoize((_: Clients['hosts']['log']) => new Map<string, readonly string[]>());

/** A k3s that keeps exiting has logged its cause already, so a run reads that log once for each of its starts. */
async function readServiceLog(
  host: Host,
  service: ServiceObservation | null,
  { hosts }: Clients,
): Promise<readonly string[]> {
  const [logs, key] = [logsOfRun(hosts.log), `${host.name} ${service?.instance} ${service?.restarts}`];
  const lines = logs.get(key) ?? (await hosts.log(host, service?.name ?? ''));
  if (service?.isCrashLooping) logs.set(key, lines);
  return lines;
}

/** Reads the log of each k3s that keeps exiting, and of no other, for `Observation.exitLines`. */
export async function readExitLines({ hosts }: Facts, clients: Clients): Promise<Map<string, string | undefined>> {
  const exiting = hosts.filter(({ keepsExiting }) => keepsExiting);
  const entries = await hostLimit(clients).map(exiting, async (each) => {
    const lines = await readServiceLog(each.host, each.service(each.host.role), clients);
    return [each.name, findLikeliestLine(lines)] as const;
  });
  return new Map(entries);
}

/** A server whose address has changed is still in the member list, so only its own log shows why its API is down. */
export async function withMembershipLogs(
  contacted: readonly Host[],
  { hosts, servers }: Pick<Observation, 'hosts' | 'servers'>,
  clients: Clients,
): Promise<Observation['hosts']> {
  const answers = ({ name }: Host): boolean => servers.get(name)?.identity.kind === 'known';
  // A rejoin needs a cluster to join.
  if (!contacted.some(answers)) return hosts;
  const inspected = new Map(hosts);
  await hostLimit(clients).map(contacted, async (host) => {
    const own = hosts.get(host.name);
    if (host.role !== 'server' || answers(host) || own?.kind !== 'reached') return;
    const server = valueOr(own.services, null)?.server;
    if (server?.state !== 'running' && server?.state !== 'starting') return;
    const lines = await readServiceLog(host, server, clients);
    if (lines.some((line) => NO_MEMBERSHIP.test(line))) inspected.set(host.name, { ...own, logsNoMembership: true });
  });
  return inspected;
}
