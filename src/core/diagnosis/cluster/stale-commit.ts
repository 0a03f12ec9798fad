import { byFrontEnd, optionValue } from '#core/messages/option-names.js';
import { type Advice, advise, withFallback } from '#core/operations/advice.js';
import { APPLY, git, rejoin } from '#core/operations/remedy.js';
import type { Intent, Supersession } from '#core/state/cluster-state.js';
import { rejoinTarget } from '#core/state/run-kind.js';
import { namesOf } from '#core/text/lists.js';
import type { ClusterDetector, Finding } from '../finding.js';

// The commit of this run does not descend from the last applied one, so applying it could undo a change. Usually a
// clone has not pulled, is on an old branch, or has amended the commit. The advice therefore brings the applied commit
// into the clone's history, and `allow-rollback` is only its fallback.
//
// The commit of a workflow's event is also stale if the fleet branch has got another inventory since.

const ROLL_BACK = { ...APPLY, allowRollback: true };

type AppliedCommit = NonNullable<Intent['appliedCommit']>;

export const staleCommit: ClusterDetector = ({ members, state, hosts }) => {
  const { intent, observed, desired } = state;
  if (!observed.isLive || !members.isApiUp || intent.allowRollback) return [];
  if (!isCommitStale(intent)) {
    // A run that has drained a node finishes its change, which leaves the next run less to repair than stopping would.
    if (intent.supersession === undefined || hosts.some((host) => host.did('drain'))) return [];
    return [{ ...explainSupersession(intent.supersession, rejoinTarget(intent)), hosts: namesOf(hosts) }];
  }
  const { cause, fix } =
    intent.appliedCommit === undefined
      ? explainUnreadRecord(desired.cluster.name)
      : explain(intent, intent.appliedCommit);
  return [{ cause, fix: withFallback(fix, ROLL_BACK), hosts: namesOf(hosts) }];
};

export function isCommitStale({ relation }: Pick<Intent, 'relation'>): boolean {
  return relation === 'behind' || relation === 'diverged' || relation === 'unknown';
}

function explainSupersession(supersession: Supersession, rejoinHost: string | null): Finding {
  const again = rejoinHost === null ? APPLY : rejoin(rejoinHost);
  if ('why' in supersession) {
    const cause = `The fleet branch could not be checked for a newer inventory. ${supersession.why}`;
    return { cause, fix: advise('To try again, run:', again) };
  }
  const cause = `Commit ${supersession.commit.slice(0, 12)} has superseded this one, and has another inventory.`;
  return {
    cause,
    fix: advise(again === APPLY ? 'If no run applies that commit, run:' : 'To use that commit, run:', again),
  };
}

function explainUnreadRecord(cluster: string): Finding {
  return {
    cause: `The last applied commit of ${cluster} could not be read from the ConfigMap kube-system/fleet-role.`,
    fix: advise(`Run this again. If the error persists, set ${optionValue('allow-rollback', true)} for one run.`),
  };
}

function explain({ relation }: Intent, applied: AppliedCommit): Finding {
  const id = applied.commit.slice(0, 12);
  const noun =
    applied.relationToCompleted === undefined ? 'the last applied commit' : 'the commit of an unfinished apply';
  if (applied.place.kind === 'missing')
    return { cause: `This clone lacks ${noun}, ${id}.`, fix: adviseFetching(applied.place.canPull) };
  if (applied.place.kind === 'shallow') {
    const cause = `This clone is shallow, so it cannot show whether this commit follows ${noun}, ${id}.`;
    const text = byFrontEnd({
      action: 'Set fetch-depth: 0 on actions/checkout, or run:',
      cli: 'To get its history, run:',
    });
    return { cause, fix: advise(text, git('fetch', '--unshallow')) };
  }
  const last = `${noun} (${id} of ${applied.repository})`;
  if (relation === 'behind') {
    const cause = `This commit is older than ${last}, so applying it would undo later changes.`;
    return { cause, fix: adviseCatchingUp(applied, id) };
  }
  // An ordinary merge of a rewritten commit would make its changes a second time, and so cancel an edit that undoes them.
  if (applied.place.kind === 'rewritten') {
    const cause = `This branch has the changes of ${last} under another ID, as after a rebase, a squash or an amendment.`;
    const merge = git('merge', '--no-edit', '--strategy=ours', id);
    return { cause, fix: advise('To add that commit to the history without changing a file, run:', merge) };
  }
  const risk = 'applying it could undo changes that its history lacks';
  const cause = `This commit is not known to descend from ${last}, so ${risk}.`;
  if (applied.place.kind === 'replaced') {
    const text =
      `This branch used to have that commit. If you replaced it on purpose, ${describeOverride()}. ` +
      'Otherwise merge it, and check that your edit survives. To see what differs, run:';
    return { cause, fix: advise(text, git('diff', id, 'HEAD')) };
  }
  if (applied.place.kind === 'no-checkout')
    return { cause, fix: advise(`Apply a descendant of that commit. ${adviseIfSquashed()}`) };
  return {
    cause,
    fix: advise(`${adviseIfSquashed()} Otherwise, add that commit to this branch:`, git('merge', '--no-edit', id)),
  };
}

function describeOverride(): string {
  return `set ${optionValue('allow-rollback', true)} for one apply`;
}

export function adviseIfSquashed(): string {
  return `If that commit was squashed or replaced on purpose, ${describeOverride()}.`;
}

/** git refuses to pull into a detached HEAD, a branch without an upstream, or one with commits of its own. */
function adviseFetching(canPull: boolean): Advice {
  const ifNoRemoteHasIt = `${adviseIfSquashed()} If it was never pushed, push it from the clone that applied it.`;
  if (canPull) return advise(`${ifNoRemoteHasIt} To get the commit, run:`, git('pull'));
  return advise(`${ifNoRemoteHasIt} To get the commit before you run this again, run:`, git('fetch'));
}

/** The clone has the applied commit, and `place` says where. */
function adviseCatchingUp({ place }: AppliedCommit, id: string): Advice {
  switch (place.kind) {
    case 'upstream':
      return advise('To catch up, run:', git('pull'));
    case 'branch':
      return advise('To return to the branch that has the applied commit, run:', git('switch', place.name));
    case 'unreferenced':
      return advise(
        'To undo a change, revert it in a new commit. To return to the applied commit, run:',
        git('merge', id),
      );
    default:
      return advise(
        `Run this on the newest commit. If the applied one is on another branch, merge that branch without squashing. To undo a change, revert it in a new commit, or ${describeOverride()}.`,
      );
  }
}
