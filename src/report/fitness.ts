import { type Fitness, suggestSwap } from '../fitness/fitness.js';
import { quoteCommands } from '../operations/remedy.js';
import { optionValue } from '../options.js';
import type { ClusterPlan } from '../plan/plan.js';
import type { Warning } from '../problem.js';
import type { Block } from './block.js';

/** Adds a warning for each declared server that is unfit. */
export function withFitness(plan: ClusterPlan, all: readonly Fitness[]): ClusterPlan {
  const { cluster } = plan;
  const better = suggestSwap(cluster, all);
  const warnings = all.flatMap((fitness): readonly Warning[] => {
    const host = cluster.hosts.find(({ name }) => name === fitness.host);
    if (host?.role !== 'server' || fitness.verdict !== 'unfit') return [];
    const instead =
      better?.leaves === fitness && better.joins !== null
        ? ` To replace it, run ${quoteCommands({ kind: 'move', host: host.name, to: better.joins.host })}.`
        : '';
    const message = `${host.name} is unfit as a server: ${fitness.reasons.join('; ')}.${instead}`;
    return [{ code: 'unfit-server', message, ...host.location, hosts: [host.name] }];
  });
  return { ...plan, cluster: { ...cluster, warnings: [...cluster.warnings, ...warnings] } };
}

/** Each host's measurements. */
export function fitnessBlocks({ cluster }: ClusterPlan, all: readonly Fitness[]): readonly Block[] {
  if (all.length === 0) return [];
  const items = all.map(({ host, isServer, verdict, reasons, metrics }) => {
    const why = reasons.length === 0 ? '' : ` Reason: ${reasons.join('; ').replace(/\.$/, '')}.`;
    const measured = metrics.length === 0 ? '' : ` Measurements: ${metrics.join(', ')}.`;
    return { code: null, text: `${host} (${isServer ? 'server' : 'agent'}): ${verdict}.${why}${measured}` };
  });
  return [{ kind: 'list', title: 'Server fitness', items }, ...noSwapBlocks(cluster, all)];
}

function noSwapBlocks(cluster: ClusterPlan['cluster'], all: readonly Fitness[]): readonly Block[] {
  const swap = suggestSwap(cluster, all);
  if (swap === null || swap.joins !== null) return [];
  const isUnknown = all.some(({ isServer, verdict }) => !isServer && verdict === 'unknown');
  const hint = isUnknown ? ` Run this with ${optionValue('measure', true)} to measure the agents.` : '';
  return [{ kind: 'text', lines: [`No agent is known to be a better server than ${swap.leaves.host}.${hint}`] }];
}
