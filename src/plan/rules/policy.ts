import type { Refusal } from '../../operations/refusal.js';
import { bareOption, optionNoun, optionValue } from '../../options.js';
import { absenceOf } from '../../state/absence.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';

/** Refusals that the operator opted into with `require-reviewed-plan` or `install-guards: never`. */
export function checkPolicies(facts: Facts): readonly Refusal[] {
  const { state, hosts, members } = facts;
  const { review, skipGuards } = state.intent;
  if (review === undefined && !skipGuards) return [];
  if (!state.observed.isLive || members.identity === null) return [];
  return hosts.filter(changesRoleOrMembership).flatMap((host): readonly Refusal[] => {
    const { name, desiredRole } = host;
    const change = `${name} would ${desiredRole === 'nobody' ? 'leave the cluster' : `get the ${desiredRole} role`}`;
    const reliesOnLoss = host.isMember && absenceOf(facts, host)?.reason === 'lost' && !state.intent.forceUnreachable;
    const isShown = (what: typeof desiredRole | 'lost'): boolean =>
      review?.includes(state.desired.cluster.name, name, what) === true;
    if (review !== undefined && !(isShown(desiredRole) && (!reliesOnLoss || isShown('lost')))) {
      const message = `${change}${reliesOnLoss ? ' as a lost machine' : ''}. ${review.reason} Apply the merge of a pull request whose plan shows this change, or run once with ${optionValue('require-reviewed-plan', false)}.`;
      return [{ code: 'plan-differs', message, hosts: [name] }];
    }
    if (skipGuards && lacksGuards(host)) {
      const message = `${change}, but its guards are not active and ${bareOption('install-guards')} is never. Activate the guards, or remove that ${optionNoun()}.`;
      return [{ code: 'guards', message, hosts: [name] }];
    }
    return [];
  });
}

/** Based on observed state, because an apply also makes changes that no inventory diff contains. */
function changesRoleOrMembership(host: HostFacts): boolean {
  const { desiredRole, node } = host;
  if (host.needsMemberRemoval) return true;
  if (desiredRole === 'nobody') return node !== null || host.isUp('server') || host.isUp('agent');
  if (!host.isProvisioned) return false;
  if (desiredRole === 'agent')
    return host.isUp('server') || (!host.isUp('agent') && (node === null || node.hasServerMetadata));
  // A running server is not listed as a member on SQLite, or while the member list is unavailable.
  return !host.isMember && !(host.isUp('server') && (host.isOnSqlite || host.member === 'unknown'));
}

function lacksGuards(host: HostFacts): boolean {
  const services = [host.service('server'), host.service('agent')];
  return (
    host.current?.hasGuards === false ||
    services.some((service) => service !== null && service.state !== 'absent' && !service.guarded)
  );
}
