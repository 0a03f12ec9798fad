// What a run stores next to the last applied commit, so that the next run knows what this one began or left undone.

import { findUnmetEndState } from '#core/diagnosis/views/end-state.js';
import { type Step, stopsIdleService } from '#core/operations/step.js';
import {
  joinsOrLeaves,
  type StepTest,
  startsOrStopsService,
  startsService,
  stopsService,
} from '#core/operations/step-properties.js';
import type { Facts } from '#core/state/facts.js';
import { isDeferred } from '#core/state/lost-hosts/absence.js';
import { hasDeferredWork, storedWork } from '#core/state/lost-hosts/deferred-work.js';
import { NO_PENDING_WORK, type PendingWork } from '#core/state/observed/last-applied-record.js';

/** What to store before the steps run, because a run that is killed can store nothing afterwards. */
export function workBefore(facts: Facts, steps: readonly Step[]): PendingWork {
  const stored = storedWork(facts);
  const { head } = facts.state.intent;
  // A run that only repairs the last applied commit begins no new one.
  const newCommit = head === facts.members.record?.commit ? null : head;
  const hostsWith = (...tests: readonly StepTest[]): readonly string[] =>
    steps.filter((step) => tests.some((test) => test(step)) && !stopsIdleService(step)).map(({ host }) => host);
  const changesRole = hostsWith(startsOrStopsService, joinsOrLeaves).length > 0;
  return {
    ...stored,
    commits: newCommit === null ? stored.commits : [...new Set([...stored.commits, newCommit])],
    latest: changesRole ? newCommit : stored.latest,
    unverified: [...new Set([...stored.unverified, ...hostsWith(startsService, stopsService)])],
  };
}

/**
 * What to store after an incomplete run: the hosts that it has seen working are no longer unverified. A `failed` host
 * stays so, because its Node may still be Ready from before the failure.
 */
export function workAfterPartialRun(facts: Facts, failed: readonly string[]): PendingWork {
  const stored = storedWork(facts);
  const isVerified = (name: string): boolean => {
    const host = facts.host(name);
    if (host === undefined || failed.includes(name)) return false;
    return host.did('await-ready') && findUnmetEndState(facts, host) === null;
  };
  return { ...stored, unverified: stored.unverified.filter((name) => !isVerified(name)) };
}

/** After a complete run, only unreachable hosts have work left. `force-unreachable` gives up the removed ones. */
export function workAfterSuccess(facts: Facts, baseCommit: string | null): PendingWork {
  const { hosts, state } = facts;
  const deferred = hosts.filter((host) => isDeferred(facts, host) && hasDeferredWork(facts, host));
  const removed = hosts.flatMap(({ name, entry, observation }) => {
    const commit = entry.listedAt ?? baseCommit;
    const isUnreached = entry.leaving && observation?.kind === 'unreachable' && !state.intent.forceUnreachable;
    return isUnreached && commit !== null && entry.addressTakenBy === undefined ? [{ host: name, commit }] : [];
  });
  return { ...NO_PENDING_WORK, deferred: deferred.map(({ name }) => name), removed };
}
