import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isDriftCheck } from '#core/state/run-kind.js';
import { type HostPlan, proceed, refuseHost, step } from '../host-plan.js';

/** A SQLite server must migrate to etcd before other servers can join. */
export function needsEtcdMigration({ hosts }: Facts, host: HostFacts): boolean {
  return (
    host.isOnSqlite &&
    host.desiredRole === 'server' &&
    hosts.some((other) => other !== host && other.desiredRole === 'server')
  );
}

/**
 * Whether the host's record of SQLite can go, because the cluster has all its servers. Until then, that record tells a
 * later run that its report has to advise the restart of the pods.
 */
export function completesMigration({ hosts, state }: Facts, host: HostFacts): boolean {
  if (!host.current?.wasOnSqlite || isDriftCheck(state.intent)) return false;
  return hosts.every((each) => each.desiredRole !== 'server' || (each.isHealthyVoter && !each.isCordonedByUs));
}

/** Drains and restarts the only server. k3s migrates the data itself when it starts with `--cluster-init`. */
export function planEtcdMigration(host: HostFacts): HostPlan {
  const why =
    'The datastore must migrate from SQLite to etcd before other servers can join. The API is unavailable meanwhile.';
  const hasAttemptFailed = host.did('prepare-service') && host.did('start-service');
  if (hasAttemptFailed) {
    // The server works as before, so it returns to service before the run is refused.
    if (host.isCordonedByUs) return proceed([step(host, { action: 'uncordon' })]);
    const message = `${host.name} is still on SQLite after a restart to migrate it to etcd. Remove the setting that prevents the migration, such as cluster-init: false or K3S_DATASTORE, then run this again.`;
    return refuseHost({ code: 'obstacle', message, hosts: [host.name] });
  }
  if (!host.isDrained) return proceed([step(host, host.drainForRestart, why)]);
  const { tlsSans } = host.host;
  return proceed([
    // Once the server is prepared, any start migrates it, even that of a reboot. So the backup comes first.
    step(host, { action: 'stop-service', role: 'server', backsUp: true }, why),
    step(host, { action: 'prepare-service', role: 'server', like: null, joinUrl: '', tlsSans, toEtcd: true }, why),
    step(host, { action: 'start-service', role: 'server' }, why),
    step(host, { action: 'await-ready', role: 'server' }, why),
  ]);
}
