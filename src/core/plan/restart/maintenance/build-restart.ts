import { COMMANDS } from '#core/operations/command-properties.js';
import type { Step } from '#core/operations/step.js';
import type { MaintenanceRequest } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { runsVersion, targetVersionOf } from '#core/state/upgrade/progress.js';
import { step } from '../../host-plan.js';
import type { NodeRestart, RestartAction } from '../node-restart.js';
import { needsUpgrade } from './select-hosts.js';

// The node restart that `restart` or `upgrade` makes on a host, and the backup that precedes it.

export function describeReason(
  host: HostFacts,
  { mode, onlyOutdated }: Pick<MaintenanceRequest, 'mode' | 'onlyOutdated'>,
): string {
  if (onlyOutdated) return 'The node lacks a declared k3s setting.';
  if (!COMMANDS[mode].upgrades) return 'A restart was requested.';
  const running = host.nodeVersion;
  const isOther = running && !runsVersion(host);
  const source = host.entry.isOutOfTurn ? 'The host needs' : 'The inventory declares';
  return `${source} k3s ${targetVersionOf(host)}${isOther ? `, and the node runs ${running}` : ''}.`;
}

export function buildRestart(host: HostFacts, request: MaintenanceRequest): NodeRestart {
  const { mode, usesCommand, timeoutSeconds } = request;
  const { role } = host.host;
  const version = COMMANDS[mode].upgrades ? targetVersionOf(host) : '';
  const service = version === '' ? { role } : { role, version };
  const action: RestartAction = usesCommand
    ? { action: 'run-command', ...service, timeoutSeconds }
    : { action: 'restart-service', ...service };
  // A node whose new release does not start gets another one even while a role change is pending, because the apply of
  // that change would be refused until the node works.
  const isRepair = version !== '' && !usesCommand && host.keepsExiting;
  const backsUp = host.isOnSqlite && needsUpgrade(host, request);
  return { host, why: describeReason(host, request), action, isRepair, backsUp };
}

/**
 * The etcd snapshot before the restarts of `queue`. Only five snapshots are kept. So that the one from before an upgrade
 * is not displaced, none is saved for agents, or for a server that returns to the last release that ran there.
 */
export function planSnapshot(
  facts: Facts,
  request: Pick<MaintenanceRequest, 'mode'>,
  queue: readonly HostFacts[],
): readonly Step[] {
  const { upgrades } = COMMANDS[request.mode];
  // A server whose join has failed is no member, but becomes one as soon as its k3s starts.
  const opensDatastore = (host: HostFacts): boolean => host.isMember || host.runningRole === 'server';
  const first = queue.find((host) => opensDatastore(host) && !(upgrades && runsVersion(host)));
  if (first === undefined || facts.hosts.some((host) => host.did('snapshot'))) return [];
  const server = [first, ...facts.hosts].find((host) => host.isHealthyVoter);
  return server === undefined ? [] : [step(server, { action: 'snapshot' }, describeReason(first, request))];
}
