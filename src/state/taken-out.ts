import { keepsNodeName } from '../fleet/diff/host-pairs.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';
import { memoize } from './memoize.js';

export const takenOutHosts = memoize(({ hosts }: Facts) => hosts.filter((host) => host.isTakenOut));

/**
 * The host is taken out and does not work, which the operator's work on it explains. Runs leave it alone, because a
 * start of k3s could catch that work half way. That does not cover an edit of the host, a command that is
 * meant for it, or a server without the cluster's datastore, which could start a second cluster.
 */
export function isDownForWork(facts: Facts, host: HostFacts): boolean {
  if (!host.isTakenOut || host.isInService || host.wasStarted || !facts.isAdopted || !keepsRole(host)) return false;
  const { state, members, ties } = facts;
  const { run } = COMMANDS[state.intent.mode];
  const takesAnyState = run === 'rejoin' || run === 'uncordon' || (run === 'drain' && host.service('server') !== null);
  if (state.intent.host === host.name && takesAnyState) return false;
  if (state.desired.cluster.isEnabled !== true || ties.conflicts.has(host.name)) return false;
  if (host.desiredRole === 'agent' || host.current === null || host.unknownState !== null) return true;
  return host.hasEtcdDatastore && !members.servesForeignCluster(host.name);
}

function keepsRole({ desiredRole, runningRole, member, isMember, node, entry, host }: HostFacts): boolean {
  if (entry.before !== null && !keepsNodeName(entry.before, host)) return false;
  if ((runningRole ?? desiredRole) !== desiredRole || node?.removalRequested) return false;
  return desiredRole === 'server'
    ? member === 'voter'
    : desiredRole === 'agent' && !isMember && !node?.hasServerMetadata;
}
