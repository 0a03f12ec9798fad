import { adviseOnVaultPassword, optionValue } from '#core/messages/option-names.js';
import type { Refusal } from '#core/operations/refusal.js';
import { APPLY, quoteCommands, remedyOf } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { isGivenUp } from '#core/state/lost-hosts/absence.js';
import { storedWork } from '#core/state/lost-hosts/deferred-work.js';
import { formatList, namesOf } from '#core/text/lists.js';

/** Refuses the role and membership changes that the run's review does not include, or that rest on a guess. */
export function checkPolicies(facts: Facts): readonly Refusal[] {
  const { state, hosts, members } = facts;
  if (!state.observed.isLive || !members.isApiUp) return [];
  const changing = hosts.filter(changesRoleOrMembership);
  return checkUnreadRoles(facts, changing) ?? changing.flatMap((host) => checkReviewed(facts, host) ?? []);
}

/**
 * The last apply may have had the Vault password that this run lacks, and so have given a host the role that is in an
 * encrypted file. This run would take that role for drift, and repair it.
 */
function checkUnreadRoles(facts: Facts, changing: readonly HostFacts[]): readonly Refusal[] | null {
  const { file } = facts.state.desired.cluster.warnings.find(({ code }) => code === 'encrypted-file') ?? {};
  const { commits, deferred } = storedWork(facts);
  const hosts = changing.filter(({ name, entry, desiredRole, runningRole, current }) => {
    const hasOtherRole = runningRole !== null && runningRole !== desiredRole && current?.roleFile === runningRole;
    return hasOtherRole && entry.before?.role === desiredRole && !deferred.includes(name);
  });
  if (!file || commits.length > 0 || hosts.length === 0) return null;
  const message = `No edit explains why ${formatList(namesOf(hosts))} would change role. The present roles may be in ${file}, which is encrypted. ${adviseOnVaultPassword()}.`;
  return [{ code: 'unknown-state', message, hosts: namesOf(facts.hosts) }];
}

/** The plan of a merged pull request must have shown the change, and that the host is treated as lost if it is. */
function checkReviewed(facts: Facts, host: HostFacts): Refusal | null {
  const { desired, intent } = facts.state;
  const { review } = intent;
  if (review === undefined) return null;
  const reliesOnLoss = host.isMember && isGivenUp(facts, host) && !intent.forceUnreachable;
  const wasShown = (what: HostFacts['desiredRole'] | 'lost'): boolean =>
    review.includes(desired.cluster.name, host.name, what);
  if (wasShown(host.desiredRole) && (!reliesOnLoss || wasShown('lost'))) return null;
  const cause = `${describeChange(host)}${reliesOnLoss ? ' as a lost machine' : ''}. ${review.reason}`;
  const refusal = { code: 'plan-differs', hosts: [host.name] } as const;
  if (review.exemptsManualRuns) {
    const message = `${cause} To accept this plan, run ${quoteCommands(APPLY)}. Otherwise, correct the inventory or revert the merge that declared it.`;
    return { ...refusal, message, remedy: remedyOf(APPLY) };
  }
  const message = `${cause} Apply the merge of a pull request whose plan shows this change, or let manual runs accept a plan with ${optionValue('require-reviewed-plan', 'merges')}.`;
  return { ...refusal, message };
}

function describeChange({ name, desiredRole }: HostFacts): string {
  const change = desiredRole === 'nobody' ? 'leave the cluster' : `get the ${desiredRole} role`;
  return `${name} would ${change}`;
}

/** Based on observed state, because an apply also makes changes that no inventory diff contains. */
function changesRoleOrMembership(host: HostFacts): boolean {
  const { desiredRole, node } = host;
  if (host.needsMemberRemoval) return true;
  if (desiredRole === 'nobody') return node !== null || host.isUp('server') || host.isUp('agent');
  if (!host.isProvisioned) return false;
  if (desiredRole === 'agent') {
    const startsAsNewAgent = !host.isUp('agent') && (node === null || node.hasServerMetadata);
    return host.isUp('server') || startsAsNewAgent;
  }
  // A running server is not listed as a member on SQLite, or while the member list is unavailable.
  const isUnlistedServer = host.isUp('server') && (host.isOnSqlite || host.member === 'unknown');
  return !host.isMember && !isUnlistedServer;
}
