import { COMMANDS } from '../operations/command-properties.js';
import type { Refusal, RefusalCode } from '../operations/refusal.js';
import { MANUAL } from '../operations/remedy.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { isDriftCheck } from '../state/run.js';
import { isSleepingAgent } from '../state/sleeping-agents.js';
import { trustsForeignCa } from '../state/trust.js';
import { faultOf, repairOf } from './repairs.js';

// What "the cluster is right" means. The check does not depend on the planner, so a host that the planner has no step
// for cannot pass unnoticed. A plan applies it to the predicted state, and a run to the observed one.

/** How a host falls short of its declared role. */
export interface Shortfall {
  readonly code: RefusalCode;
  /** A whole sentence. */
  readonly cause: string;
  /** k3s may get there by itself. */
  readonly mayClear?: true;
  /** It does not fail a run whose change leaves the host alone. */
  readonly isMinor?: true;
}

/**
 * Why a run that ends in this state has not succeeded; empty if it has. The etcd voters must be the declared servers,
 * each server's own API must be ready, and the nodes that the change concerns must be Ready in their roles. `hosts` are
 * those that the run is responsible for. The cluster's member and Node lists must have been read.
 */
export function checkEndState(facts: Facts, hosts: readonly HostFacts[] = facts.hosts): readonly Refusal[] {
  return [...checkHosts(facts, hosts), ...checkUnlistedMembers(facts)];
}

/** The part of the check that concerns single hosts. */
export function checkHosts(facts: Facts, hosts: readonly HostFacts[]): readonly Refusal[] {
  return hosts.flatMap((host): readonly Refusal[] => {
    const shortfall = shortfallOf(facts, host);
    return shortfall === null || isTolerated(facts, host, shortfall) ? [] : [refuseShortfall(facts, host, shortfall)];
  });
}

/** Null if the host is observed to work in its declared role, or to have left. */
export function shortfallOf(facts: Facts, host: HostFacts): Shortfall | null {
  const { name, desiredRole: role, runningRole, node } = host;
  if (role !== 'server' && host.isMember) return { code: 'pending-change', cause: `${name} is still an etcd member.` };
  if (role === 'nobody')
    return runningRole === null && node === null
      ? null
      : { code: 'pending-change', cause: `${name} has not left the cluster.` };
  if (host.service(role) === null) return { code: 'unreachable', cause: `${name} could not be observed.` };
  if (!host.isProvisioned) {
    const awaitsPlaybook = role === 'agent' && node === null && ({ isMinor: true } as const);
    return { code: 'not-provisioned', cause: `k3s is not installed on ${name}.`, ...awaitsPlaybook };
  }
  const code = host.member === 'voter' ? 'unhealthy-voter' : 'not-ready';
  if (runningRole !== role) return { code, cause: `The k3s ${role} is not running on ${name}.` };
  if (host.service(role)?.isCrashLooping)
    return { code, cause: `The k3s ${role} on ${name} keeps exiting.`, mayClear: true };
  if (!host.isSteady) return { code, cause: `The k3s ${role} on ${name} has not finished starting.`, mayClear: true };
  const ofRole = role === 'server' ? serverShortfall(host) : agentShortfall(facts, host);
  if (ofRole !== null || node?.ready) return ofRole;
  const cause = `The Node of ${name} is not ${node === null ? 'registered' : 'Ready'}.`;
  return { code: 'not-ready', cause, mayClear: true, isMinor: true };
}

function serverShortfall({ name, member, isOnSqlite, isApiReady }: HostFacts): Shortfall | null {
  if (member !== 'voter' && !isOnSqlite)
    return {
      code: 'pending-change',
      cause: `${name} is declared as a server, but is not an etcd voter.`,
      mayClear: true,
    };
  return isApiReady
    ? null
    : { code: 'unhealthy-voter', cause: `The API server on ${name} is not ready.`, mayClear: true };
}

function agentShortfall(facts: Facts, host: HostFacts): Shortfall | null {
  const { name, current, node } = host;
  const leftovers = current?.serverLeftovers ?? [];
  if (trustsForeignCa(facts, host)) return { code: 'not-ready', cause: `${name} trusts the CA of another cluster.` };
  if (leftovers.length > 0)
    return { code: 'not-ready', cause: `The agent ${name} has a server's configuration: ${leftovers.join('; ')}.` };
  return node?.hasServerMetadata ? { code: 'not-ready', cause: `The Node of ${name} still has server labels.` } : null;
}

/** Whether the run may succeed regardless. A drift check reports everything. */
export function isTolerated(facts: Facts, host: HostFacts, { isMinor }: Shortfall): boolean {
  if (isDriftCheck(facts.state.intent)) return false;
  return isSleepingAgent(facts, host) || (isMinor === true && !host.isConcerned);
}

export function refuseShortfall(facts: Facts, host: HostFacts, { code, cause, mayClear }: Shortfall): Refusal {
  const { fix, remedy } = repairOf(facts, host);
  // A run that has changed nothing has no reason to expect an improvement.
  const waits = mayClear && facts.state.observed.done.length > 0 && ({ retryable: true } as const);
  return {
    code,
    message: faultOf(facts, host) === null ? `${cause} ${fix}` : fix,
    hosts: [host.name],
    remedy,
    ...waits,
  };
}

function checkUnlistedMembers({ members, state }: Facts): readonly Refusal[] {
  // Such an inventory declares that it lists only a part of the cluster.
  if (state.desired.cluster.bootstrap === null) return [];
  return members.voters
    .filter((member) => members.hostOf(member) === null)
    .map(({ nodeName, name }) => ({
      code: 'ghost-member',
      message: `${nodeName ?? name} is an etcd voter, but is not in the inventory. To keep it, declare its host as a server. To remove it, declare its host as an agent, and set force-unreachable: true if the machine no longer exists.`,
      hosts: [],
      remedy:
        nodeName === null
          ? MANUAL
          : { actions: [{ kind: 'declare', host: nodeName, role: 'agent' }, { kind: 'apply' }] },
    }));
}

/** For a cluster on whose hosts k3s is not installed. A plan has no end state to miss. */
export function checkClusterExists({ state: { desired, intent, observed } }: Facts): readonly Refusal[] {
  if (!observed.isLive || COMMANDS[intent.mode].report === 'proposal') return [];
  const { name, servers } = desired.cluster;
  const message = `k3s is not installed on any host of ${name}, and fleet-role never bootstraps a cluster. Create it with your provisioning tool, then run this again.`;
  return [{ code: 'not-provisioned', message, hosts: servers }];
}
