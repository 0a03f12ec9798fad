import { unmetEndState } from '../diagnosis/views/end-state.js';
import { type Step, stopsIdleService } from '../operations/step.js';
import {
  joinsOrLeaves,
  type StepTest,
  startsOrStopsService,
  startsService,
  stopsService,
} from '../operations/step-properties.js';
import { isDeferred } from '../state/absence.js';
import { hasDeferredWork } from '../state/deferred-work.js';
import type { Facts } from '../state/facts.js';
import type { PendingWork } from '../state/observation.js';
import { NO_PENDING_WORK } from '../state/observation.js';

// What a run stores next to the last applied commit, so that the next run knows what this one began or left undone.

export function storedWork({ members }: Facts): PendingWork {
  return members.record?.pending ?? NO_PENDING_WORK;
}

/** Stored before the steps run, because a killed run stores nothing afterwards. */
export function workBefore(facts: Facts, steps: readonly Step[]): PendingWork {
  const stored = storedWork(facts);
  const { head } = facts.state.intent;
  const begun = head === facts.members.record?.commit ? null : head;
  const hostsOf = (...tests: readonly StepTest[]): readonly string[] =>
    steps.filter((step) => tests.some((test) => test(step)) && !stopsIdleService(step)).map(({ host }) => host);
  return {
    ...stored,
    commits: begun === null ? stored.commits : [...new Set([...stored.commits, begun])],
    latest: hostsOf(startsOrStopsService, joinsOrLeaves).length > 0 ? begun : stored.latest,
    unverified: [...new Set([...stored.unverified, ...hostsOf(startsService, stopsService)])],
  };
}

/** After an incomplete run. The Node of a `failed` host may still be Ready from before the failure. */
export function workAfterPartialRun(facts: Facts, failed: readonly string[]): PendingWork {
  const stored = storedWork(facts);
  const isVerified = (name: string): boolean => {
    const host = facts.host(name);
    if (host === undefined || failed.includes(name)) return false;
    return host.did('await-ready') && unmetEndState(facts, host) === null;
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
