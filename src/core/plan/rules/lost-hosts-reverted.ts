import { finding, findingToNotice } from '#core/diagnosis/finding.js';
import { type Advice, advise } from '#core/operations/advice.js';
import type { Refusal } from '#core/operations/refusal.js';
import { git } from '#core/operations/remedy.js';
import type { CommitPlace } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import { listOf, namesOf } from '#core/text/lists.js';
import { sentence } from '#core/text/sentences.js';

/**
 * Refuses to remove a server as lost if the fleet branch has since withdrawn that declaration.
 *
 * A workflow run applies the commit of its event, however long it was queued and however often it is repeated.
 * Meanwhile, the operator may have found that the server only sleeps, and reverted the edit. The apply of that revert
 * is refused while the server sleeps, so the cluster's record does not show the revert, and only the branch does.
 */
export function checkWithdrawal({ state, hosts }: Facts): readonly Refusal[] {
  const { withdrawal, forceUnreachable } = state.intent;
  if (withdrawal === undefined || forceUnreachable) return [];
  const members = hosts.filter((host) => host.isMember && withdrawal.hosts.includes(host.name));
  if (members.length === 0) return [];
  const declares = `This commit declares ${listOf(members)} lost`;
  if (withdrawal.kind === 'unknown') {
    const cause = `${declares}, and the fleet branch could not be checked for a revert of that edit. ${sentence(withdrawal.why)}`;
    return [
      findingToNotice('unknown-state', {
        ...finding(cause, 'When that is fixed, run this again.'),
        hosts: namesOf(members),
      }),
    ];
  }
  const cause = `${declares}, but the fleet branch (${withdrawal.commit.slice(0, 12)}) has withdrawn that declaration.`;
  return [findingToNotice('rollback', { cause, fix: adviseNewestCommit(withdrawal.place), hosts: namesOf(members) })];
}

function adviseNewestCommit(place: CommitPlace): Advice {
  if (place.kind === 'upstream') return advise('To catch up, run:', git('pull'));
  if (place.kind === 'branch') return advise('To return to that branch, run:', git('switch', place.name));
  return advise('Apply its newest commit instead.');
}
