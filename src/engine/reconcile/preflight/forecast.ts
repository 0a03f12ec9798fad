import { takesPartInController } from '#core/fleet/tools/collection-override.js';
import { checkPlansForK3s } from '#core/preflight/cluster.js';
import { forecastPods, selectLasting } from '#core/preflight/forecast.js';
import { listPathUses } from '#core/preflight/volumes.js';
import type { ClusterState } from '#core/state/cluster-state.js';
import { Facts } from '#core/state/facts.js';
import type { FailedCheck } from '#core/state/observed/forecast.js';
import { valueOr } from '#core/state/observed/known.js';
import type { Workloads } from '#core/state/pods/workloads.js';
import type { Clients } from '../clients.js';
import { withBriefMeasuring, withSharedQueries } from '../status/shared-queries.js';
import { checkStorage } from './volumes.js';

/** Adds what stands in the way of later runs to the observation, unless the API is down. */
export async function withForecast(state: ClusterState, clients: Clients): Promise<ClusterState> {
  const facts = new Facts(state);
  const { isApiUp, apiServers } = facts.members;
  if (!isApiUp || !state.desired.cluster.valid) return state;
  const { cluster } = withSharedQueries(clients, facts);
  const [workloads, { upgrades }, lock] = await Promise.all([
    state.observed.workloads ?? cluster.observeWorkloads(apiServers),
    cluster.probe(apiServers),
    apiServers.some(takesPartInController) ? cluster.lockState(apiServers) : null,
  ]);
  const failedChecks = [
    ...(await forecastStorage(facts, workloads, withBriefMeasuring(clients))),
    ...forecastPods(facts, workloads, clients.clock()),
    ...selectLasting(facts, 'upgrade', checkPlansForK3s(valueOr(upgrades, []), true)),
  ];
  const forecast = { failedChecks, isSwapping: lock?.kind === 'known' && lock.value.isSwap };
  return { ...state, observed: { ...state.observed, forecast } };
}

/** Asks each Compose host on which a pod keeps files what a new container would lose. */
async function forecastStorage(facts: Facts, workloads: Workloads, clients: Clients): Promise<readonly FailedCheck[]> {
  const changes = facts.hosts.flatMap((host) => {
    const role = host.current?.storage?.holder;
    return role && host.isInService && listPathUses(workloads, host).length > 0 ? { host, role, isRestart: true } : [];
  });
  const restarts = selectLasting(facts, 'restart', await checkStorage(changes, workloads, clients));
  const ofRoles = (['server', 'agent'] as const).map(async (role) => {
    const moves = changes.filter((each) => each.role !== role).map(({ host }) => ({ host, role, isRestart: false }));
    return selectLasting(
      facts,
      role === 'server' ? 'promotion' : 'demotion',
      await checkStorage(moves, workloads, clients),
    );
  });
  return [...restarts, ...(await Promise.all(ofRoles)).flat()];
}
