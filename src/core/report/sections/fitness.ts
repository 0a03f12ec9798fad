// How a plan reports whether its hosts are fast and large enough to run etcd.

import { type Fitness, suggestSwap } from '#core/etcd-fitness/fitness.js';
import { optionValue } from '#core/messages/option-names.js';
import type { Warning } from '#core/messages/problem.js';
import { introduceMove } from '#core/operations/advice.js';
import { quoteCommands } from '#core/operations/remedy.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import type { Block } from '../block.js';

/** Adds a warning for each declared server that is unfit. */
export function withFitnessWarnings(plan: ClusterPlan, all: readonly Fitness[]): ClusterPlan {
  const { cluster } = plan;
  const swap = suggestSwap(cluster, all);
  const warnings = all.flatMap((fitness): readonly Warning[] => {
    const host = cluster.hosts.find(({ name }) => name === fitness.host);
    if (host?.role !== 'server' || fitness.verdict !== 'unfit') return [];
    let message = `${host.name} is unfit as a server: ${fitness.reasons.join('; ')}.`;
    if (swap?.leaves === fitness && swap.joins !== null) {
      const move = { kind: 'move', host: host.name, to: swap.joins.host } as const;
      message += ` To replace it, ${introduceMove(cluster, move, 'run')} ${quoteCommands(move)}.`;
    }
    return [{ code: 'unfit-server', message, ...host.location, hosts: [host.name] }];
  });
  return { ...plan, cluster: { ...cluster, warnings: [...cluster.warnings, ...warnings] } };
}

/**
 * The ratings that a report lists. An unknown one tells the reader nothing, unless the run was asked to measure, or a
 * replacement for an unfit server is sought.
 */
export function selectRatings(
  { cluster }: ClusterPlan,
  all: readonly Fitness[],
  measures: boolean,
): readonly Fitness[] {
  if (measures || suggestSwap(cluster, all) !== null) return all;
  return all.filter(({ verdict }) => verdict !== 'unknown');
}

/** Lists each host's verdict and measurements. */
export function fitnessBlocks({ cluster }: ClusterPlan, all: readonly Fitness[]): readonly Block[] {
  if (all.length === 0) return [];
  const items = all.map(({ host, isServer, verdict, reasons, metrics }) => {
    const why = reasons.length === 0 ? '' : ` Reason: ${reasons.join('; ').replace(/\.$/, '')}.`;
    const measured = metrics.length === 0 ? '' : ` Measurements: ${metrics.join(', ')}.`;
    return { code: null, text: `${host} (${isServer ? 'server' : 'agent'}): ${verdict}.${why}${measured}` };
  });
  return [{ kind: 'list', title: 'Server fitness', items }, ...noReplacementBlocks(cluster, all)];
}

/** Says so if a server should be replaced, but no agent is known to be better. */
function noReplacementBlocks(cluster: ClusterPlan['cluster'], all: readonly Fitness[]): readonly Block[] {
  const swap = suggestSwap(cluster, all);
  if (swap === null || swap.joins !== null) return [];
  const hasUnmeasuredAgent = all.some(({ isServer, verdict }) => !isServer && verdict === 'unknown');
  const hint = hasUnmeasuredAgent ? ` Run this with ${optionValue('measure', true)} to measure the agents.` : '';
  return [{ kind: 'text', lines: [`No agent is known to be a better server than ${swap.leaves.host}.${hint}`] }];
}
