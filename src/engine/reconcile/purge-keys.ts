// The executor's part of `purge-keys`. It tracks and executes steps as `applyCluster` does, but it does not plan again
// between them: a deletion cannot be undone, so the whole plan is made once under the lock, from the cluster's status.

import { sleptFromNow } from '#adapters/os/running-time.js';
import type { Note } from '#core/operations/refusal.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { DesiredHost } from '#core/state/desired.js';
import { Facts } from '#core/state/facts.js';
import { planPurge } from '#core/status/purge-keys/plan.js';
import type { Assessment } from './assess/assess.js';
import type { Clients } from './clients.js';
import type { ApplyOptions, ApplyResult } from './executor/apply-options.js';
import { executeStep } from './executor/execute-step.js';
import { RunLock } from './executor/run-lock.js';
import { RunOutcome } from './executor/run-outcome.js';
import type { StepContext } from './executor/step-context.js';
import { StepTracker } from './executor/step-tracker.js';
import { type Health, readHealth } from './status/read-status.js';

interface Purge {
  /** The state that the plan was made from. */
  readonly facts: Facts;
  readonly plan: ClusterPlan;
}

export interface PurgeOptions extends Clients, Pick<ApplyOptions, 'signal' | 'progress'> {
  /** The inventory name. */
  readonly host: string;
  /** Set if the inventory no longer lists the host: its entry in an earlier commit. */
  readonly removed?: DesiredHost | undefined;
  /** Observes the cluster through the given clients. */
  readonly assess: (clients: Clients) => Promise<Assessment>;
}

/** Observes the cluster and plans the purge. Writes nothing. */
export async function assessPurge(options: PurgeOptions): Promise<Purge> {
  const health = await readHealth(options.assess, options);
  const { facts, status, evidence } = await withRemovedHost(health, options);
  return { facts, plan: planPurge(options.host, facts, status, evidence) };
}

/** A removed host has no part in the cluster's status, so it is observed apart from it. */
async function withRemovedHost(health: Health, { removed, hosts }: PurgeOptions): Promise<Health> {
  if (removed === undefined) return health;
  const { host } = removed;
  const { state } = health.facts;
  const observation = await hosts.observe(host);
  const facts = new Facts({
    ...state,
    desired: {
      ...state.desired,
      hosts: [...state.desired.hosts.filter((each) => each.host.name !== host.name), removed],
    },
    observed: { ...state.observed, hosts: new Map(state.observed.hosts).set(host.name, observation) },
  });
  const keys = new Map(observation.kind === 'reached' ? [[host.name, await hosts.listKeys(host)]] : []);
  return { ...health, facts, evidence: { ...health.evidence, keys } };
}

/** Deletes the confirmed files if a new observation under the lock still allows that. */
export async function executePurge(confirmed: Purge, options: PurgeOptions): Promise<ApplyResult> {
  const outcome = new RunOutcome(options.signal);
  const lock = new RunLock(options.cluster, outcome);
  const isLocked = await lock.acquire(() => confirmed.facts.members.apiServers);
  if (!isLocked) return { plan: confirmed.plan, failures: outcome.failures };
  try {
    const current = await assessPurge(options);
    const confirmedPaths = listPaths(confirmed.plan);
    const added = listPaths(current.plan).find((path) => !confirmedPaths.includes(path));
    if (added !== undefined) {
      const reason = `${added} appeared after the plan was confirmed. Nothing was deleted.`;
      outcome.fail({ kind: 'unconfirmed', reason });
    }
    const plan = await executeInOrder(current, lock, outcome, options);
    return { plan, failures: outcome.failures };
  } finally {
    // A failure is not reported, because the lock then expires within a minute.
    await lock.release();
  }
}

function listPaths({ steps }: ClusterPlan): readonly string[] {
  return steps.flatMap((step) => (step.action === 'purge-keys' ? (step.paths ?? []) : []));
}

/** Executes the snapshot, if the plan has one, and then the deletion. Returns the plan with their states and notes. */
async function executeInOrder(
  { facts, plan }: Purge,
  lock: RunLock,
  outcome: RunOutcome,
  options: PurgeOptions,
): Promise<ClusterPlan> {
  const steps = new StepTracker(plan, (change) => options.progress(currentPlan, change));
  const notes: Note[] = [...plan.notes];
  const currentPlan = (): ClusterPlan => ({ ...plan, steps: steps.listAll(), notes: [...notes] });
  const context: StepContext = {
    facts,
    // A purge does not write the duration of its steps to the debug log.
    clients: { ...options, debug: () => {} },
    holdsLock: true,
    verifyLock: () => lock.verify(),
    hasSlept: sleptFromNow(options),
    signal: options.signal,
    observations: new Map(facts.state.observed.hosts),
    notes,
    backups: [],
    taintsAtDrain: new Map(),
  };
  for (const step of plan.steps) {
    if (outcome.failures.length > 0 || options.signal.aborted) break;
    const running = steps.start(step);
    const held = await lock.verify();
    const result = held.ok ? await executeStep(step, context) : held;
    steps.finish(running, result);
    if (!result.ok) outcome.fail({ kind: 'step', step, reason: result.reason });
  }
  return currentPlan();
}
