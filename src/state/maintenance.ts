import type { ActiveHost, MaintenanceRecord, NodeBeforeRestart } from '../operations/maintenance-record.js';
import type { Facts } from './facts.js';
import type { HostFacts } from './host-facts.js';

/** The run that continues a restart may be the first to allow unchanged nodes. Its writes and its advice keep that. */
export function maintenanceOf({ members, state }: Facts): MaintenanceRecord | null {
  const record = members.record?.maintenance ?? null;
  const request = state.intent.maintenance;
  const adds =
    request?.allowsUnchanged && record?.usesCommand && record.mode === request.mode && record.host === request.host;
  return adds ? { ...record, allowsUnchanged: true } : record;
}

/** The time until which another run's command may be changing the active host; null if none can be. */
export function openDeadline(facts: Facts): number | null {
  const deadline = maintenanceOf(facts)?.active?.deadline ?? null;
  return deadline !== null && deadline > (facts.state.observed.time ?? 0) ? deadline : null;
}

export function hasActiveGuards(host: HostFacts): boolean {
  const isInstalled = host.current?.hasGuards === true || host.current?.hasEarlierGuards === true;
  return isInstalled && host.service(host.host.role)?.guarded === true;
}

/** What a host is compared with after its restart. A second attempt must restore what the first one found. */
export function stateBeforeRestart(facts: Facts, host: HostFacts): ActiveHost {
  const earlier = maintenanceOf(facts)?.active;
  const instance = host.service(host.host.role)?.instance ?? '';
  return {
    host: host.name,
    member: facts.members.memberOf(host.host)?.name ?? null,
    guarded: hasActiveGuards(host),
    ...nodeBeforeRestart(host),
    ...(earlier?.host === host.name && earlier),
    ...(earlier?.host === host.name && earlier.instance !== instance && { hasRestarted: true }),
    instance,
    deadline: null,
    failed: false,
    isLate: false,
  };
}

/** If a rollout has left the node's turn open, a restart must restore what that rollout found. */
export function nodeBeforeRestart({ node }: HostFacts): NodeBeforeRestart {
  return node?.beforeRestart ?? { version: node?.version ?? undefined, address: node?.address };
}
