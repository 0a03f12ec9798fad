import { failed, OK, type StepResult } from '../operations/step-result.js';
import type { ClusterPlan, PlannedStep, StepState } from '../plan/plan.js';
import type { Facts } from '../state/facts.js';
import { planPurge } from '../status/purge-plan.js';
import type { Assessment } from './assess.js';
import type { RunFailure } from './ending.js';
import type { ApplyOptions, ApplyResult } from './execute.js';
import type { Clients } from './observe.js';
import { readHealth } from './status.js';

export interface Purge {
  readonly facts: Facts;
  readonly plan: ClusterPlan;
}

export interface PurgeOptions extends Clients, Pick<ApplyOptions, 'signal' | 'progress'> {
  /** The inventory name of the agent. */
  readonly host: string;
  readonly assess: (clients: Clients) => Promise<Assessment>;
}

/** Observes the cluster and plans the purge. Writes nothing. */
export async function assessPurge(options: PurgeOptions): Promise<Purge> {
  const { facts, status, evidence } = await readHealth(options.assess, options);
  return { facts, plan: planPurge(options.host, facts, status, evidence) };
}

/** Deletes the confirmed files if a new observation under the lock still allows that. */
export async function executePurge(confirmed: Purge, options: PurgeOptions): Promise<ApplyResult> {
  const acquired = await options.cluster.acquire(() => confirmed.facts.members.apiServers);
  if (acquired.kind === 'cancelled') return { plan: confirmed.plan, failures: [] };
  if (acquired.kind !== 'held')
    return { plan: confirmed.plan, failures: [{ kind: 'lock-unavailable', reason: acquired.message }] };
  const failures: RunFailure[] = [];
  try {
    const { facts, plan: planned } = await assessPurge(options);
    let plan = planned;
    const added = pathsIn(plan).find((path) => !pathsIn(confirmed.plan).includes(path));
    if (added !== undefined)
      failures.push({
        kind: 'unconfirmed',
        reason: `${added} appeared after the plan was confirmed. Nothing was deleted.`,
      });
    for (const [index, step] of planned.steps.entries()) {
      if (failures.length > 0 || options.signal.aborted) break;
      const report = (state: StepState): void => {
        plan = { ...plan, steps: plan.steps.with(index, { ...step, state }) };
        options.progress(plan);
      };
      report('running');
      const held = await acquired.lock.verify();
      const result = held.ok ? await execute(step, facts, options) : held;
      report(result.ok ? 'done' : 'failed');
      if (!result.ok) failures.push({ kind: 'step', step, reason: result.reason });
    }
    return { plan, failures };
  } finally {
    // If this fails, the lock expires within a minute.
    await acquired.lock.release();
  }
}

function pathsIn({ steps }: ClusterPlan): readonly string[] {
  return steps.flatMap((step) => (step.action === 'purge-keys' ? step.paths : []));
}

async function execute(step: PlannedStep, facts: Facts, { hosts, cluster }: Clients): Promise<StepResult> {
  const target = facts.host(step.host);
  if (target?.current == null) throw new Error(`A step targets ${step.host}, which was not observed.`);
  const { host, current } = target;
  if (step.action !== 'purge-keys') {
    const saved = await cluster.snapshot(host, host.nodeName ?? host.name);
    return saved.kind === 'saved' ? OK : failed(saved.reason);
  }
  const result = await hosts.executeStep(host, step, current, null);
  if (!result.ok) return result;
  const left = await hosts.listKeys(host);
  if (left.kind === 'unknown') return failed(`The result could not be checked: ${left.why}.`);
  return left.value.paths.length === 0 ? OK : failed(`These remain: ${left.value.paths.join(', ')}.`);
}
